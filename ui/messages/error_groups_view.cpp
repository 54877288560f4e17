// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/error_groups_view.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/text.h"

#include <QHeaderView>

namespace millrace::ui {

// Empty for an imported message without a date.
static QString toTheSecond(Timestamp time)
{
    QString text = shortTime(time);
    text.chop(4);
    return text;
}

// The remarks come first, since a long reason is cut off.
static QString errorTextOf(const ErrorGroup &group)
{
    QStringList parts;
    if (group.hasEnded)
        parts += ErrorGroupsView::tr("No longer failing");
    if (group.texts > 1)
        parts += ErrorGroupsView::tr("1 of %1 error texts").arg(grouped(group.texts));
    return (parts << shownReason(group.example)).join(u" · "_s);
}

ErrorGroupsView::ErrorGroupsView(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(u"errorGroups"_s);
    setAccessibleName(tr("Errors by cause"));
    setHeaderLabels({tr("Unresolved"), tr("Messages"), tr("Channel"), tr("Connector"), tr("Where"),
                     tr("First"), tr("Last"), tr("Newest error")});
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    setFrameShape(QFrame::NoFrame);
    setMouseTracking(true);
    setItemDelegate(new TextDelegate(this));
    auto *counts = new CountDelegate(this);
    setItemDelegateForColumn(Unresolved, counts);
    setItemDelegateForColumn(Count, counts);
    keepSelectionHighlighted(this);
    connect(this, &QTreeWidget::currentItemChanged, this, &ErrorGroupsView::currentGroupChanged);
    connect(this, &QTreeWidget::itemClicked, this,
            [this](QTreeWidgetItem *, int column) { openCell(column); });
    connect(this, &QTreeWidget::itemActivated, this, [this](QTreeWidgetItem *item, int column) {
        if (column != Where || !item->data(column, LinkRole).toBool())
            Q_EMIT messagesRequested();
    });
    onMaskChanged(this, [this] { showErrorTexts(); });
}

void ErrorGroupsView::setGroups(std::vector<ErrorGroup> groups,
                                const QHash<ChannelId, QString> &channelNames)
{
    constexpr size_t maxRows = 500;
    const ErrorGroup before = currentGroup() ? *currentGroup() : ErrorGroup();
    {
        const QSignalBlocker quiet(this);
        clear();
        m_groups = std::move(groups);
        m_groups.resize(std::min(m_groups.size(), maxRows));
        for (const ErrorGroup &group : m_groups) {
            auto *item = new QTreeWidgetItem(this,
                                             {grouped(group.unresolved), grouped(group.count),
                                              channelNames.value(group.channelId),
                                              connectorLabel(group.metaDataId, group.connectorName),
                                              group.location.toString(), toTheSecond(group.first),
                                              toTheSecond(group.last)});
            const Token openColor = group.warning ? Token::Warning : Token::Error;
            item->setData(Unresolved, LinkRole, group.unresolved > 0);
            item->setData(Unresolved, BoldRole, group.unresolved > 0);
            item->setData(Unresolved, TextColorTokenRole,
                          int(group.unresolved > 0 ? openColor : Token::Text2));
            item->setData(Count, LinkRole, true);
            item->setData(Where, LinkRole, group.location.line > 0);
            item->setData(Where, TextColorTokenRole, int(Token::Accent));
            item->setToolTip(Where, group.location.toString());
            if (!currentItem()
                || (group.cause == before.cause && group.channelId == before.channelId))
                setCurrentItem(item);
        }
    }

    showErrorTexts();
    setColumnHidden(Channel, channelNames.isEmpty());
    for (int column = 0; column < Error; ++column) {
        resizeColumnToContents(column);
        setColumnWidth(column, std::min(columnWidth(column), scaled(180, this)));
    }
    Q_EMIT currentGroupChanged();
}

const ErrorGroup *ErrorGroupsView::currentGroup() const
{
    const int row = indexOfTopLevelItem(currentItem());
    return row < 0 ? nullptr : &m_groups[size_t(row)];
}

void ErrorGroupsView::showErrorTexts()
{
    for (int row = 0; row < topLevelItemCount(); ++row) {
        const ErrorGroup &group = m_groups[size_t(row)];
        const QString example = isMaskOn() ? masked(group.example) : group.example;
        const QString text = group.warning
            ? tr("Warning [%1]: %2").arg(QString::fromUtf8(group.warning->code), example)
            : errorTextOf(group);
        topLevelItem(row)->setText(Error, text);
        topLevelItem(row)->setToolTip(Error, text);
    }
}

void ErrorGroupsView::openCell(int column)
{
    if (!currentItem() || !currentItem()->data(column, LinkRole).toBool())
        return;
    if (column == Where)
        Q_EMIT lineRequested();
    else if (column == Unresolved)
        Q_EMIT failuresRequested();
    else
        Q_EMIT messagesRequested();
}

} // namespace millrace::ui

#include "moc_error_groups_view.cpp"
