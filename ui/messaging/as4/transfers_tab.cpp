// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/transfers_tab.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/messaging/as4/as4_text.h"
#include "ui/messaging/as4/transfer_delegates.h"
#include "ui/messaging/as4/transfer_view.h"

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QHeaderView>
#include <QSplitter>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int transferIdColumn = 2;
constexpr int transferStateColumn = 3;
constexpr int transferProgressColumn = 4;

} // namespace

TransfersTab::TransfersTab(const As4Context &context, QWidget *parent)
    : AdminTab(u"as4"_s, context.feed, context.bar, parent), m_context(context)
{
    m_search = new FilterEdit(u"search"_s, tr("Message ID"), tools());
    m_search->setObjectName(u"as4Search"_s);
    m_search->setMinimumWidth(scaled(120, this));
    m_search->setMaximumWidth(scaled(240, this));
    tools()->layout()->addWidget(m_search);
    connect(m_search, &QLineEdit::textChanged, this, [this] {
        m_pageStarts.clear();
        applyQuery();
    });

    m_direction = addFilter(tr("Direction"), tr("In and out"), As4Text::directions());
    m_state = addFilter(tr("State"), tr("All states"), As4Text::transferStates());
    m_profile = addFilter(tr("Profile"), tr("All profiles"), {});
    m_retry = addCommand(u"retryNow"_s, tr("Retry now"), u"refresh"_s, [this] {
        const auto retried = m_context.service.retryNow();
        await(retried, tr("The transfers were not retried."));
        whenReady(this, retried, [this](const Result<qint64> &count) {
            if (count && *count > 0) {
                m_context.bar.show(
                    MessageBar::Kind::Good,
                    tr("Messages, receipts and pull requests retried: %1").arg(*count));
            } else if (count) {
                m_context.bar.show(
                    MessageBar::Kind::Info, tr("There is nothing to retry."),
                    tr("If a transfer waits for its receipt, the partner has to send it."));
            }
        });
    });
    m_retry->setToolTip(
        tr("Retry now: sends all waiting messages, receipts and pull requests at once"));
    m_resubmit = addCommand(u"resubmit"_s, tr("Resubmit…"), u"reprocess"_s, [this] { resubmit(); });
    QAction *resubmitAll = addCommand(u"resubmitFailed"_s, tr("Resubmit all…"), u"stack"_s,
                                      [this] { resubmitFailed(); });
    m_cancel = addCommand(u"cancel"_s, tr("Cancel transfer"), u"halt"_s, [this] { cancel(); });
    m_remove = addCommand(u"removeTransfer"_s, tr("Remove"), u"trash"_s, [this] { remove(); });

    QWidget *list = makeList();
    m_view = new TransferView(context, this);
    addActions(m_view->actions());
    setBody(split(Qt::Vertical, {{list, 2}, {m_view, 5}}));
    m_emptyState = addEmptyState(u"globe"_s, tr("No transfers yet"), {});
    addExampleLink();
    hideWhileEmpty({m_retry, m_resubmit, resubmitAll, m_cancel, m_remove},
                   {m_search, m_direction, m_state, m_profile});
    m_table->setPlaceholder(tr("No transfers match the filters."));
    connect(m_view, &TransferView::profileRequested, this, &TransfersTab::profileRequested);
    connect(m_view, &TransferView::navigationRequested, this, &TransfersTab::navigationRequested);
    connect(m_table, &RowTable::keysChanged, this, [this] {
        m_context.feed.watch(m_table->selectedKey().toLongLong());
        showSelection();
    });
    onMaskChanged(this, [this] { refresh(); });
}

QComboBox *TransfersTab::addFilter(const QString &name, const QString &all,
                                   const QStringList &items)
{
    auto *filter = new QComboBox(tools());
    filter->setAccessibleName(name);
    filter->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    filter->setMinimumContentsLength(10);
    filter->setMinimumWidth(scaled(104, this));
    filter->setMaxVisibleItems(20);
    filter->addItems(QStringList{all} + items);
    tools()->layout()->addWidget(filter);
    connect(filter, &QComboBox::currentIndexChanged, this, [this] {
        m_pageStarts.clear();
        applyQuery();
    });
    return filter;
}

QWidget *TransfersTab::makeList()
{
    auto *list = new QWidget(this);
    m_table = new RowTable(u"as4Transfers"_s, tr("Transfers"),
                           {{tr("Direction"), 84},
                            {tr("Profile"), 160},
                            {tr("Message ID"), 150},
                            {tr("State"), 160},
                            {tr("Fragments"), 150},
                            {tr("Size"), 76, RowTable::Column::Number},
                            {tr("Time"), 116},
                            {tr("Error"), 80}},
                           list);

    // The message ID and the error share the space that is left.
    m_table->horizontalHeader()->setMinimumSectionSize(scaled(76, this));
    m_table->horizontalHeader()->setSectionResizeMode(transferIdColumn, QHeaderView::Stretch);
    m_table->setItemDelegateForColumn(transferStateColumn,
                                      new TransferStateDelegate(m_context.feed, this));
    m_table->setItemDelegateForColumn(transferProgressColumn,
                                      new TransferProgressDelegate(m_context.feed, this));
    m_pager = new QWidget(list);
    m_newer = new LinkButton(tr("Newer transfers"), m_pager);
    m_older = new LinkButton(tr("Older transfers"), m_pager);
    auto *links = new QHBoxLayout(m_pager);
    links->setContentsMargins(scaled(8, this), 0, scaled(8, this), 0);
    links->addStretch();
    links->addWidget(m_newer);
    links->addWidget(m_older);
    auto *layout = new QVBoxLayout(list);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_pager);
    connect(m_newer, &LinkButton::clicked, this, [this] {
        if (!m_pageStarts.isEmpty())
            m_pageStarts.removeLast();
        applyQuery();
    });

    connect(m_older, &LinkButton::clicked, this, [this] {
        const As4Feed &feed = m_context.feed;
        if (feed.hasOlder() && !m_pageStarts.contains(feed.transfers().back().id))
            m_pageStarts << feed.transfers().back().id;
        applyQuery();
    });
    return list;
}

void TransfersTab::applyQuery()
{
    as4::TransferQuery query;
    if (m_direction->currentIndex() > 0)
        query.direction = as4::Direction(m_direction->currentIndex() - 1);
    if (m_state->currentIndex() > 0)
        query.state = as4::TransferState(m_state->currentIndex() - 1);
    if (m_profile->currentIndex() > 0)
        query.profile = m_profile->currentText();
    query.messageId = m_search->text().trimmed();
    query.before = m_pageStarts.isEmpty() ? 0 : m_pageStarts.last();
    m_context.feed.setQuery(query);
}

void TransfersTab::select(as4::TransferId id)
{
    selectNew(id);
    m_pageStarts = {id + 1};
    applyQuery();
}

void TransfersTab::selectNew(as4::TransferId id)
{
    for (QComboBox *filter : {m_direction, m_state, m_profile})
        filter->setCurrentIndex(0);
    m_search->clear();
    m_table->selectWhenListed(QString::number(id));
    m_pageStarts.clear();
    applyQuery();
}

// A removed profile stays in the list, because its transfers do too.
void TransfersTab::updateProfileFilter()
{
    for (const as4::Profile &profile : m_context.feed.configuration().profiles) {
        if (m_profile->findText(profile.name) < 0)
            m_profile->addItem(profile.name);
    }
}

StateRow TransfersTab::rowOf(const as4::Transfer &transfer) const
{
    const QString total = transfer.fragmentCount > 0 ? grouped(transfer.fragmentCount) : u"?"_s;
    return {QString::number(transfer.id),
            {As4Text::directions().at(int(transfer.direction)), transfer.profile,
             transfer.messageId, As4Text::transferStates().at(int(transfer.state)),
             u"%1 / %2"_s.arg(grouped(transfer.fragmentsDone), total),
             transfer.size > 0 ? byteSize(transfer.size) : QString(),
             As4Text::time(transfer.created),
             isMaskOn() ? As4Text::maskedDetail(transfer.error) : transfer.error}};
}

void TransfersTab::explainEmptiness()
{
    const std::vector<as4::Profile> &profiles = m_context.feed.configuration().profiles;
    const bool pulls = std::ranges::any_of(profiles, [](const as4::Profile &profile) {
        return profile.direction == as4::Direction::Inbound
            && profile.binding == as4::Binding::Pull;
    });
    if (profiles.empty()) {
        m_emptyState->setText(
            m_emptyState->title(),
            tr("AS4 exchanges signed files of any size with a partner. An exchange "
               "profile describes what goes to or comes from one partner."));
        m_emptyState->setButton(tr("New exchange profile…"), [this] {
            Q_EMIT navigationRequested(
                {PageId::As4, {}, TabPlace{.tab = AdminTabId::Profiles, .addsItem = true}});
        });
    } else {
        m_emptyState->setText(m_emptyState->title(),
                              tr("They appear when a channel sends or receives an AS4 message. A "
                                 "message from an unknown partner appears only in the log."));
        m_emptyState->setButton(pulls ? tr("Pull now") : QString(), [this] { m_retry->trigger(); });
    }
}

void TransfersTab::refresh()
{
    const As4Feed &feed = m_context.feed;
    updateProfileFilter();
    std::vector<StateRow> rows;
    for (const as4::Transfer &transfer : feed.transfers())
        rows.push_back(rowOf(transfer));
    explainEmptiness();
    setEmpty(rows.empty() && !feed.isFiltered());
    m_table->setRows(std::move(rows));

    m_table->viewport()->update(); // The delegates show more than the rows hold.
    m_newer->setVisible(!m_pageStarts.isEmpty());
    m_older->setVisible(feed.hasOlder());
    m_pager->setVisible(!m_pageStarts.isEmpty() || feed.hasOlder());
    showSelection();
}

as4::Transfer TransfersTab::selected() const
{
    const std::vector<as4::Transfer> &all = m_context.feed.transfers();
    const auto found = std::ranges::find(all, m_table->selectedKey().toLongLong(),
                                         &as4::Transfer::id);
    return found == all.end() ? as4::Transfer() : *found;
}

void TransfersTab::showSelection()
{
    const as4::Transfer transfer = selected();
    m_resubmit->setEnabled(transfer.state == as4::TransferState::Failed);
    m_remove->setEnabled(transfer.state == as4::TransferState::Failed);
    m_cancel->setEnabled(transfer.id != 0 && transfer.state < as4::TransferState::Acknowledged);
    m_view->setVisible(transfer.id != 0);
    m_view->refresh();
}

void TransfersTab::resubmit()
{
    const as4::Transfer transfer = selected();
    const auto with = [this, id = transfer.id](as4::Resubmission how) {
        return [this, id, how] {
            await(m_context.service.resubmit(id, how), tr("The transfer was not resubmitted."));
        };
    };
    if (transfer.direction == as4::Direction::Inbound)
        return with(as4::Resubmission::SameMessageId)();
    ask(tr("Resubmit %1?").arg(transfer.messageId),
        tr("A partner that has the message already recognizes the same ID and only repeats its "
           "receipt. With a new ID, it may process the message twice."),
        {{tr("Same message ID"), with(as4::Resubmission::SameMessageId)},
         {tr("New message ID"), with(as4::Resubmission::NewMessageId)}});
}

void TransfersTab::resubmitFailed()
{
    const QString profile = m_profile->currentIndex() > 0 ? m_profile->currentText() : QString();
    confirm(
        profile.isEmpty() ? tr("Resubmit all failed transfers?")
                          : tr("Resubmit all failed transfers of %1?").arg(profile),
        tr("They are sent in their original order and keep their message IDs. Canceled "
           "transfers are left out, and so are those whose message was sent again or resolved."),
        tr("Resubmit all"), [this, profile] {
            const auto resubmitted = m_context.service.resubmitFailed(profile);
            await(resubmitted, tr("Not all transfers were resubmitted."));
            whenReady(this, resubmitted, [this](const Result<qint64> &count) {
                if (count)
                    m_context.bar.show(MessageBar::Kind::Good,
                                       tr("Transfers resubmitted: %1").arg(*count));
            });
        });
}

void TransfersTab::cancel()
{
    const as4::Transfer transfer = selected();
    confirm(tr("Cancel %1?").arg(transfer.messageId),
            tr("The transfer fails and can be resubmitted. Later messages may then arrive before "
               "it, and the partner may have it already."),
            tr("Cancel transfer"), [this, id = transfer.id] {
                await(m_context.service.cancel(id), tr("The transfer was not canceled."));
            });
}

void TransfersTab::remove()
{
    const as4::Transfer transfer = selected();
    confirm(
        tr("Remove %1?").arg(transfer.messageId),
        transfer.direction == as4::Direction::Inbound
            ? tr("The channel has not received this message, and the partner will not send it "
                 "again. Its payload is deleted, so the message is lost.")
            : tr("The partner has not confirmed this message. Its payload is deleted, so it cannot "
                 "be resubmitted."),
        tr("Remove"), [this, id = transfer.id] {
            await(m_context.service.remove(id), tr("The transfer was not removed."));
        });
}

} // namespace millrace::ui

#include "moc_transfers_tab.cpp"
