// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/servers/server_channel_table.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/text.h"

#include <QHeaderView>
#include <QScrollBar>

namespace millrace::ui {
namespace {

enum Column { Name, Compared, RunState, Received, Sent, Errors, Queued, Pulled, ProofResult };

std::pair<QString, Token> verdictLabel(ReplayVerdict::Kind verdict)
{
    using enum ReplayVerdict::Kind;
    switch (verdict) {
    case Equal: return {ServerChannelTable::tr("Equal"), Token::Good};
    case Repaired: return {ServerChannelTable::tr("Would pass"), Token::Good};
    case PartlyChecked: return {ServerChannelTable::tr("Partly checked"), Token::Warning};
    case NotCheckable: return {ServerChannelTable::tr("Not checkable"), Token::Warning};
    case DiffersOnOie: return {ServerChannelTable::tr("Differs on OIE"), Token::Error};
    case Different: break;
    }
    return {ServerChannelTable::tr("Different"), Token::Error};
}

void showServerState(QTreeWidgetItem *item, const ServerChannel &channel)
{
    item->setText(RunState, channelStateLabel(channel.state));
    item->setData(RunState, ChannelStateRole, int(channel.state));
    if (channel.runsOtherVersion) {
        item->setText(RunState, item->text(RunState) + u" ≠"_s);
        item->setToolTip(
            RunState,
            ServerChannelTable::tr("The server runs an earlier version than its saved one."));
    }
    const Counters &counts = channel.statistics;
    for (const auto &[column, count, color] : {std::tuple(Received, counts.received, Token::Text),
                                               {Sent, counts.sent, Token::Text},
                                               {Errors, counts.error, Token::Error},
                                               {Queued, counts.queued, Token::Warning},
                                               {Pulled, channel.pulledMessages, Token::Text}}) {
        item->setText(column, grouped(count));
        item->setData(column, TextColorTokenRole, int(count > 0 ? color : Token::Text2));
        item->setData(column, BoldRole, count > 0 && color != Token::Text);
    }
}

} // namespace

ServerChannelTable::ServerChannelTable(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(u"serverChannels"_s);
    setAccessibleName(tr("Channels of the server"));
    setHeaderLabels({tr("Channel"), tr("Compared"), tr("State"), tr("Received"), tr("Sent"),
                     tr("Errors"), tr("Waiting"), tr("Pulled"), tr("Review")});
    setFrameShape(QFrame::NoFrame);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setSelectionMode(ExtendedSelection);
    setItemDelegate(new TextDelegate(this));
    setItemDelegateForColumn(RunState, new StateDelegate(this));
    for (const Column column : {Received, Sent, Errors, Queued, Pulled}) {
        setItemDelegateForColumn(column, new CountDelegate(this));
        headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
    }

    header()->setStretchLastSection(false);
    header()->setMinimumSectionSize(scaled(64, this));
    header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    header()->setSectionResizeMode(Name, QHeaderView::Stretch);
    header()->setSectionResizeMode(RunState,
                                   QHeaderView::Interactive); // Its glyph is not measured.
    setColumnWidth(RunState, scaled(170, this));
}

QString ServerChannelTable::syncText(SyncState state)
{
    switch (state) {
    case SyncState::Same: return tr("Same");
    case SyncState::ChangedHere: return tr("Changed here");
    case SyncState::ChangedThere: return tr("Changed there");
    case SyncState::ChangedBoth: return tr("Changed on both");
    case SyncState::OnlyHere: return tr("Only here");
    case SyncState::OnlyThere: return tr("Not pulled");
    case SyncState::Unreadable: break;
    }
    return tr("Invalid there");
}

void ServerChannelTable::setChannels(const std::vector<ServerChannel> &channels,
                                     const std::vector<ChannelProof> &proofs)
{
    const std::vector<ChannelId> selected = selectedIds();
    const int scrolled = verticalScrollBar()->value();
    {
        const QSignalBlocker blocker(this);
        clear();
        m_channels = channels;
        for (const ServerChannel &channel : channels) {
            auto *item = new QTreeWidgetItem(this,
                                             QStringList{channel.name,
                                                         isUnfinished(channel.push)
                                                             ? tr("Push unfinished")
                                                             : syncText(channel.sync)});
            item->setToolTip(Name, channel.name);
            const bool isProblem = isUnfinished(channel.push)
                || channel.sync == SyncState::Unreadable || channel.sync == SyncState::ChangedBoth;
            const bool isChanged = channel.sync == SyncState::ChangedHere
                || channel.sync == SyncState::ChangedThere;
            item->setData(Compared, TextColorTokenRole,
                          int(isProblem       ? Token::Error
                                  : isChanged ? Token::Warning
                                              : Token::Text2));
            if (channel.sync != SyncState::OnlyHere)
                showServerState(item, channel);
            if (const auto proof = std::ranges::find(proofs, channel.id, &ChannelProof::id);
                proof != proofs.end()) {
                const auto [text, color] = verdictLabel(proof->verdict.kind);
                item->setText(ProofResult, text);
                item->setData(ProofResult, TextColorTokenRole, int(color));
            }
            if (std::ranges::count(selected, channel.id) > 0 || channels.size() == 1)
                setCurrentItem(item, Name, QItemSelectionModel::Select | QItemSelectionModel::Rows);
        }
    }

    doItemsLayout();
    verticalScrollBar()->setValue(scrolled);
    Q_EMIT itemSelectionChanged();
}

std::optional<ServerChannel> ServerChannelTable::selectedChannel() const
{
    const QModelIndexList rows = selectionModel()->selectedRows();
    return rows.size() == 1 ? std::optional(m_channels.at(size_t(rows.first().row())))
                            : std::nullopt;
}

std::vector<ChannelId> ServerChannelTable::selectedIds() const
{
    std::vector<ChannelId> ids;
    for (const QModelIndex &row : selectionModel()->selectedRows())
        ids.push_back(m_channels.at(size_t(row.row())).id);
    return ids;
}

} // namespace millrace::ui
