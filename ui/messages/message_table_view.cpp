// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/message_table_view.h"

#include "engine/base/literals.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/patient_search.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/theme/tool_tips.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/header_state.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/text.h"

#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QDateTime>
#include <QHeaderView>
#include <QHelpEvent>
#include <QMenu>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSettings>
#include <QToolTip>

namespace millrace::ui {

namespace {

using Column = MessageListModel::Column;

constexpr double messageRowHeight = 22; // Less than in other tables, to leave room for the panes.

// The destination chips of a row, with the connector of each. An empty place has null.
struct Chips
{
    ChainChips chains;
    std::vector<std::vector<const ConnectorSummary *>> connectors;
};

// Returns nothing if `channel` does not have all of `destinations`, or if none is missing before
// them.
std::optional<Chips> chipsWithEmptyPlaces(const std::vector<const ConnectorSummary *> &destinations,
                                          const ChannelConfig &channel)
{
    Chips chips;
    size_t placed = 0;
    bool hasEmptyPlace = false;
    for (const ConnectorConfig &config : channel.destinations) {
        if (!config.enabled || placed == destinations.size())
            continue;
        if (chips.chains.empty() || !config.waitForPrevious) {
            chips.chains.emplace_back();
            chips.connectors.emplace_back();
        }
        const bool isNext = destinations[placed]->metaDataId == config.metaDataId;
        const ConnectorSummary *connector = isNext ? destinations[placed++] : nullptr;
        chips.chains.back().push_back(connector ? std::optional(connector->status) : std::nullopt);
        chips.connectors.back().push_back(connector);
        hasEmptyPlace |= !isNext;
    }
    return hasEmptyPlace && placed == destinations.size() ? std::optional(chips) : std::nullopt;
}

// `channel` is empty in a list of several channels, whose rows have no places in common.
Chips destinationChips(const MessageSummary &message, const ChannelConfig &channel)
{
    std::vector<const ConnectorSummary *> destinations;
    for (const ConnectorSummary &connector : message.connectors) {
        if (connector.metaDataId != sourceMetaDataId)
            destinations.push_back(&connector);
    }
    std::sort(destinations.begin(), destinations.end(), [](const auto *a, const auto *b) {
        return std::pair(a->chainId, a->orderId) < std::pair(b->chainId, b->orderId);
    });
    if (const std::optional<Chips> spaced = chipsWithEmptyPlaces(destinations, channel))
        return *spaced;

    Chips chips;
    for (const ConnectorSummary *destination : destinations) {
        if (chips.connectors.empty()
            || chips.connectors.back().back()->chainId != destination->chainId) {
            chips.chains.emplace_back();
            chips.connectors.emplace_back();
        }
        chips.chains.back().push_back(destination->status);
        chips.connectors.back().push_back(destination);
    }
    return chips;
}

QRect chipsRect(const QRect &cell, const QFont &font)
{
    return cell.adjusted(scaled(8, font), 0, -scaled(4, font), 0);
}

// Paints each status once with its count, worst first, for a cell that has no room for all chips.
void paintStatusCounts(QPainter *painter, QRect rect, const ChainChips &chains, const QFont &font,
                       const Tokens &tokens)
{
    using enum MessageStatus;
    const QSize chip = statusChipSize(font);
    painter->setFont(font);
    for (const MessageStatus status :
         {Error, Queued, Pending, Received, Transformed, Sent, Filtered}) {
        qint64 count = 0;
        for (const auto &chain : chains)
            count += std::ranges::count(chain, status);
        if (count == 0)
            continue;
        const int width = chip.width() + scaled(2, font)
            + painter->fontMetrics().horizontalAdvance(grouped(count));
        if (width > rect.width())
            return;
        paintStatusChip(painter, {rect.left(), rect.top() + (rect.height() - chip.height()) / 2},
                        status, font, tokens);
        painter->setPen(tokens[Token::Text]);
        painter->drawText(QRect(rect.topLeft(), QSize(width, rect.height())),
                          Qt::AlignRight | Qt::AlignVCenter, grouped(count));
        rect.setLeft(rect.left() + width + scaled(6, font));
    }
}

template<typename Base>
class RowDelegate : public Base
{
public:
    using Base::Base;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {Base::sizeHint(option, index).width(), scaled(messageRowHeight, option.font)};
    }
};

class ChipDelegate : public RowDelegate<TextDelegate>
{
public:
    ChipDelegate(const ChannelConfig &channel, QObject *parent)
        : RowDelegate(parent), m_channel(channel)
    {}

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const auto *model = static_cast<const MessageListModel *>(index.model());
        const bool isSourceColumn = model->kindOf(index.column()) == Column::Source;
        RowDelegate::paint(painter, option, index);
        const MessageSummary *message = model->summary(index);
        if (!message)
            return;

        const Tokens &tokens = Tokens::of(option.palette);
        const QRect rect = chipsRect(option.rect, option.font);
        const QSize chip = statusChipSize(option.font);
        const QPoint topLeft(rect.left(), rect.top() + (rect.height() - chip.height()) / 2);
        if (const ConnectorSummary *child = model->connector(index)) {
            if ((child->metaDataId == sourceMetaDataId) != isSourceColumn)
                return;
            paintStatusChip(painter, topLeft, child->status, option.font, tokens);
            if (!isSourceColumn) {
                painter->setFont(option.font);
                painter->setPen(tokens[Token::Text]);
                const QRect text = rect.adjusted(chip.width() + scaled(8, option.font), 0, 0, 0);
                painter->drawText(text, Qt::AlignVCenter | Qt::AlignLeft | Qt::TextSingleLine,
                                  option.fontMetrics.elidedText(child->connectorName,
                                                                Qt::ElideRight, text.width()));
            }
        } else if (isSourceColumn) {
            if (!message->connectors.empty()
                && message->connectors.front().metaDataId == sourceMetaDataId)
                paintStatusChip(painter, topLeft, message->connectors.front().status, option.font,
                                tokens);
        } else {
            const ChainChips chains = destinationChips(*message, m_channel).chains;
            painter->save();
            if (chainChipsWidth(chains, option.font) <= rect.width())
                paintChainChips(painter, rect, chains, option.font, tokens);
            else
                paintStatusCounts(painter, rect, chains, option.font, tokens);
            painter->restore();
        }
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        RowDelegate::initStyleOption(option, index);
        option->text.clear(); // the text is for copying and screen readers
    }

private:
    const ChannelConfig &m_channel;
};

// Aligns the first column's title with its text instead of the expand arrows, and gives the
// column of a field a button that closes it.
class Header : public QHeaderView
{
public:
    explicit Header(MessageTableView *view) : QHeaderView(Qt::Horizontal, view), m_view(view)
    {
        setSectionsClickable(true);
    }
    QSize sizeHint() const override
    {
        return {QHeaderView::sizeHint().width(), scaled(messageRowHeight, this)};
    }

protected:
    void paintSection(QPainter *painter, const QRect &rect, int section) const override
    {
        const bool isFirst = visualIndex(section) == 0;
        if (isFirst) {
            const Tokens &tokens = Tokens::of(palette());
            painter->fillRect(rect, tokens[Token::Header]);
            painter->fillRect(QRect(rect.left(), rect.bottom(), rect.width(), 1),
                              tokens[Token::Line]);
        }
        painter->save();
        QHeaderView::paintSection(
            painter, isFirst ? rect.adjusted(m_view->indentation(), 0, 0, 0) : rect, section);
        painter->restore();
        if (const QRect button = closeButton(section); button.isValid()) {
            const Tokens &tokens = Tokens::of(palette());
            painter->fillRect(button, tokens[Token::Header]);
            painter->setPen(tokens[Token::Text2]);
            painter->drawText(button, Qt::AlignCenter, u"×"_s);
        }
    }
    // The names of two fields often differ only in their stage or in the code at their end.
    void initStyleOptionForIndex(QStyleOptionHeader *option, int section) const override
    {
        QHeaderView::initStyleOptionForIndex(option, section);
        if (closeButton(section).isValid())
            option->text = fontMetrics().elidedText(option->text, Qt::ElideMiddle,
                                                    sectionSize(section) - scaled(30, this));
    }
    void mousePressEvent(QMouseEvent *event) override
    {
        const int section = logicalIndexAt(event->pos());
        if (event->button() == Qt::LeftButton && closeButton(section).contains(event->pos()))
            Q_EMIT m_view->fieldColumnClosed(m_view->messages()->fieldAt(section));
        else
            QHeaderView::mousePressEvent(event);
    }

private:
    QRect closeButton(int section) const
    {
        const QString field = m_view->messages() ? m_view->messages()->fieldAt(section) : QString();
        if (field.isEmpty() || field == patientField)
            return {};
        const int afterTitle = fontMetrics().horizontalAdvance(field) + scaled(12, this);
        const int left = std::min(afterTitle, sectionSize(section) - scaled(22, this));
        return {sectionViewportPosition(section) + left, 1, scaled(18, this), height() - 2};
    }

    MessageTableView *m_view;
};

// Takes the text of a Patient cell, as in "Doe, Jane · 4711 · …". Any of its parts can be missing.
QString identifierOrNameIn(const QString &patientCell)
{
    QStringList parts = patientCell.split(u" · "_s);
    parts.removeAll(u"…"_s);
    return parts.value(parts.size() - 1);
}

// Returns whether the message needs attention, or its outcome was decided outside its channel.
bool noteExplainsOutcome(const MessageSummary &message)
{
    const MessageOutcome outcome = message.outcome();
    return outcome >= MessageOutcome::Unconfirmed
        || decidingContinuation(outcome, message.continuations);
}

} // namespace

MessageTableView::MessageTableView(QWidget *parent)
    : QTreeView(parent), m_chips(new ChipDelegate(m_channel, this)),
      m_figures(new RowDelegate<CountDelegate>(this))
{
    setObjectName(u"messageTable"_s);
    setAccessibleName(tr("Messages"));
    setItemDelegate(new RowDelegate<TextDelegate>(this));
    setHeader(new Header(this));
    setTreePosition(-1); // The arrows are in whichever column comes first.
    setUniformRowHeights(true);
    setAlternatingRowColors(true);
    setAllColumnsShowFocus(true);
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    setFrameShape(QFrame::NoFrame);
    setExpandsOnDoubleClick(true);
    header()->setSectionsMovable(true);
    header()->setFirstSectionMovable(false);
    header()->setStretchLastSection(true);
    header()->setMinimumSectionSize(24);
    header()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    viewport()->setMouseTracking(true);
    keepSelectionHighlighted(this); // it drives the panes below
    // Scrolling back to the top follows new messages again.
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this,
            [this] { m_isBeingRead = false; });
    connect(header(), &QHeaderView::sectionResized, this, [this](int column, int before, int now) {
        // The header also resizes a section when it hides, shows or stretches it.
        if (!m_isApplyingMetrics && before > 0 && now > 0 && !isStretched(column))
            m_hasUserWidths = true;
    });
}

bool MessageTableView::isStretched(int column) const
{
    int last = header()->count() - 1;
    while (last > 0 && isColumnHidden(header()->logicalIndex(last)))
        --last;
    return header()->visualIndex(column) == last;
}

void MessageTableView::setChannel(const ChannelConfig &channel)
{
    m_channel = channel;
    if (!m_hasUserWidths)
        applyMetrics();
}

int MessageTableView::heightForRows(int rows) const
{
    return (rows + 1) * scaled(messageRowHeight, this);
}

void MessageTableView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    if (m_hasUserWidths)
        restoreDroppedColumns();
    else
        applyMetrics();
}

void MessageTableView::addColumnActions(QMenu *menu)
{
    for (int column = 1; column < header()->count(); ++column) {
        const QString title = m_messages->headerData(column, Qt::Horizontal).toString();
        QAction *action = menu->addAction(title, this, [this, column](bool isShown) {
            restoreDroppedColumns();
            if (m_messages->kindOf(column) == Column::Field)
                Q_EMIT fieldColumnClosed(m_messages->fieldAt(column));
            else
                setColumnHidden(column, !isShown);
            if (!m_hasUserWidths)
                applyMetrics();
        });
        action->setCheckable(true);
        action->setChecked(isColumnWanted(column));
    }
    menu->addSeparator();
    menu->addAction(tr("Add a field…"), this, &MessageTableView::fieldColumnRequested);
    menu->addAction(tr("Reset columns"), this, [this] {
        Q_EMIT columnsReset();
        resetColumns();
    });
}

// Fields are the last columns of the model, so that the saved layout does not depend on them.
void MessageTableView::placeFieldColumns(int first)
{
    const QScopedValueRollback guard(m_isApplyingMetrics, true);
    for (int column = first; column >= 0 && column < m_messages->columnCount(); ++column) {
        header()->moveSection(header()->visualIndex(column),
                              header()->visualIndex(m_messages->columnOf(Column::Destinations)));
        header()->resizeSection(column, preferredWidth(column));
    }
}

void MessageTableView::resetColumns()
{
    restoreDroppedColumns();
    for (int column = 0; column < header()->count(); ++column) {
        const Column kind = m_messages->kindOf(column);
        setColumnHidden(column,
                        kind == Column::Source || kind == Column::Time || kind == Column::Size);
        header()->moveSection(header()->visualIndex(column), column);
    }
    // The ID follows the time and the channel.
    header()->moveSection(m_messages->columnOf(Column::Id),
                          m_messages->columnOf(Column::MetaData) - 1);
    placeFieldColumns(m_messages->columnOf(Column::Field));
    m_hasUserWidths = false;
    applyMetrics();
}

int MessageTableView::rowsUpTo(int limit) const
{
    int rows = 0;
    for (int row = 0; row < m_messages->rowCount() && rows < limit; ++row) {
        const QModelIndex message = m_messages->index(row, 0);
        rows += 1 + (isExpanded(message) ? m_messages->rowCount(message) : 0);
    }
    return std::min(rows, limit);
}

void MessageTableView::restoreColumns(const QString &key)
{
    restoreDroppedColumns();
    restoreHeader(header(), key);
    m_hasUserWidths = QSettings().value(key + u"Resized"_s).toBool();
    if (!m_hasUserWidths)
        applyMetrics();
}

void MessageTableView::saveColumns(const QString &key)
{
    restoreDroppedColumns();
    saveHeader(header(), key);
    QSettings().setValue(key + u"Resized"_s, m_hasUserWidths);
    if (!m_hasUserWidths)
        applyMetrics();
}

void MessageTableView::setModel(QAbstractItemModel *model)
{
    m_messages = qobject_cast<MessageListModel *>(model);
    QTreeView::setModel(model);
    if (!m_messages)
        return;
    setDelegates();
    applyMetrics();
    connect(m_messages, &MessageListModel::pageLoaded, this, [this] {
        if (!m_hasUserWidths)
            applyMetrics();
    });

    connect(m_messages, &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex &parent) {
        // A new message may have a longer ID or value.
        const auto isCut = [this](int column) {
            const Column kind = m_messages->kindOf(column);
            return (kind == Column::Id || kind == Column::MetaData) && !isColumnHidden(column)
                && columnWidth(column) < preferredWidth(column);
        };
        for (int column = 0; column < header()->count() && !parent.isValid() && !m_hasUserWidths;
             ++column) {
            if (isCut(column))
                return applyMetrics();
        }
    });

    // The header resizes its last section while columns come and go. That is not the user's doing.
    const auto beginChange = [this] {
        restoreDroppedColumns();
        m_isApplyingMetrics = true;
    };
    const auto endChange = [this] {
        m_isApplyingMetrics = false;
        setDelegates();
        if (!m_hasUserWidths)
            applyMetrics();
    };
    connect(m_messages, &QAbstractItemModel::columnsAboutToBeInserted, this, beginChange);
    connect(m_messages, &QAbstractItemModel::columnsAboutToBeRemoved, this, beginChange);
    connect(m_messages, &QAbstractItemModel::columnsRemoved, this, endChange);
    connect(m_messages, &QAbstractItemModel::columnsInserted, this,
            [this, endChange](const QModelIndex &, int first) {
                placeFieldColumns(first);
                endChange();
            });

    connect(m_messages, &QAbstractItemModel::headerDataChanged, this, [this] {
        const int outcome = m_messages->columnOf(Column::Outcome);
        if (!m_hasUserWidths)
            applyMetrics();
        else if (!isColumnHidden(outcome))
            setColumnWidth(outcome,
                           std::max(columnWidth(outcome), header()->sectionSizeHint(outcome)));
    });
    connect(m_messages, &QAbstractItemModel::modelAboutToBeReset, this,
            &MessageTableView::restoreDroppedColumns);
    connect(m_messages, &QAbstractItemModel::modelReset, this,
            [this, columns = m_messages->metaDataColumns().size()]() mutable {
                const size_t now = m_messages->metaDataColumns().size();
                if (std::exchange(columns, now) == now && m_hasUserWidths)
                    return;
                setDelegates();
                applyMetrics();
            });
}

void MessageTableView::setDelegates()
{
    for (int column = 0; column < m_messages->columnCount(); ++column) {
        switch (m_messages->kindOf(column)) {
        case Column::Source:
        case Column::Destinations: setItemDelegateForColumn(column, m_chips); break;
        case Column::Time:
        case Column::Size: setItemDelegateForColumn(column, m_figures); break;
        default: setItemDelegateForColumn(column, nullptr);
        }
    }
}

int MessageTableView::preferredWidth(int column) const
{
    const auto text = [this](const QString &sample) {
        return fontMetrics().horizontalAdvance(sample) + scaled(18, this);
    };

    const int title = text(m_messages->headerData(column, Qt::Horizontal).toString());
    switch (m_messages->kindOf(column)) {
    case Column::Id: {
        MessageId highest = 0;
        for (int row = 0; row < m_messages->rowCount(); ++row)
            highest = std::max(highest, m_messages->idAt(row));
        return std::max(title, text(QString::number(highest) + u'0'));
    }
    case Column::Received:
        return text(m_messages->hasEarlierYears() ? u"0000-00-00 00:00:00"_s : u"00-00 00:00:00"_s);
    case Column::MetaData:
        return std::min(widthInView(column), std::max(title, text(QString(20, u'0'))));
    case Column::Field:
        if (m_messages->fieldAt(column) == patientField)
            return std::clamp(widthInView(column), text(u"Sampleson, Robin · 000123"_s),
                              text(QString(48, u'0')));
        return std::max(std::min(title + scaled(18, this), scaled(320, this)),
                        text(u"00000000000000+0000"_s));
    case Column::Source: break;
    case Column::Destinations: {
        int widest = 0;
        for (int row = firstVisibleRow(), end = std::min(row + 50, m_messages->rowCount());
             row < end; ++row) {
            if (const MessageSummary *message = m_messages->summary(m_messages->index(row, 0)))
                widest = std::max(
                    widest, chainChipsWidth(destinationChips(*message, m_channel).chains, font()));
        }
        return std::max(
            {title, scaled(100, this), std::min(widest + scaled(14, this), scaled(230, this))});
    }
    case Column::Time: return std::max(title, text(u"8 888 ms"_s));
    case Column::Size: return std::max(title, text(u"888.8 MB"_s));
    case Column::Channel: {
        int widest = title;
        for (const QString &name : m_messages->channelNames())
            widest = std::max(widest, text(name));
        return std::min(widest, scaled(220, this));
    }
    case Column::Outcome: {
        int widest = title;
        for (const MessageOutcome outcome : allMessageOutcomes)
            widest = std::max(widest, text(outcomeLabel(outcome)));
        return widest;
    }
    case Column::Note: break;
    }
    return title;
}

// Returns the width at which the column's title and its texts in view are complete.
int MessageTableView::widthInView(int column) const
{
    const auto widthOf = [this](const QVariant &text) {
        return fontMetrics().horizontalAdvance(text.toString().left(100)) + scaled(18, this);
    };

    // Asking for a field of another row would make the engine read that message.
    const int rowsInView = viewport()->height() / std::max(1, sizeHintForRow(0)) + 1;
    const int end = std::min(firstVisibleRow() + rowsInView, m_messages->rowCount());
    int widest = widthOf(m_messages->headerData(column, Qt::Horizontal));
    for (int row = firstVisibleRow(); row < end; ++row)
        widest = std::max(widest, widthOf(m_messages->index(row, column).data()));
    return widest;
}

// Returns a width at which the start of each reason in view can be read.
int MessageTableView::leastNoteWidth(Reasons reasons) const
{
    constexpr int reasonLength = 42; // Eliding takes two of them.
    int widest = scaled(200, this);
    for (int row = firstVisibleRow(), end = std::min(row + 50, m_messages->rowCount()); row < end;
         ++row) {
        const QModelIndex note = m_messages->index(row, m_messages->columnOf(Column::Note));
        const MessageSummary *message = m_messages->summary(note);
        const bool isReason = note.data(MessageListModel::IsErrorRole).toBool()
            || (reasons == Reasons::All && message && noteExplainsOutcome(*message));
        if (!isReason)
            continue;
        const QString text = note.data().toString();
        const ConnectorSummary *failed = m_messages->notedConnector(note);
        const QString name = failed ? nameInNote(failed->connectorName) : QString();
        const qsizetype start = failed && text.startsWith(name)
            ? text.indexOf(u": ", name.size()) + 2
            : 0;
        widest = std::max(widest,
                          fontMetrics().horizontalAdvance(text.left(start + reasonLength))
                              + scaled(18, this));
    }
    return widest;
}

bool MessageTableView::isColumnWanted(int column) const
{
    return !isColumnHidden(column) || std::ranges::count(m_droppedColumns, column) > 0;
}

void MessageTableView::restoreDroppedColumns()
{
    const QScopedValueRollback guard(m_isApplyingMetrics, true);
    for (const int column : std::exchange(m_droppedColumns, {}))
        setColumnHidden(column, false);
}

// A narrow table drops whole columns, because a cut value is of no use. The note gets the rest.
void MessageTableView::applyMetrics()
{
    if (!m_messages || m_isApplyingMetrics)
        return;

    const QScopedValueRollback guard(m_isApplyingMetrics, true);
    const int note = m_messages->columnOf(Column::Note);
    std::map<int, int> widths;
    int rest = viewport()->width();
    for (int column = 0; column < m_messages->columnCount(); ++column) {
        if (!isColumnWanted(column))
            continue;
        widths[column] = preferredWidth(column)
            + (header()->visualIndex(column) == 0 ? indentation() : 0);
        rest -= column == note ? 0 : widths[column];
    }

    const std::vector<MetaDataColumn> &metaData = m_messages->metaDataColumns();
    const auto source = std::ranges::find(metaData, u"SOURCE"_s, &MetaDataColumn::name);
    const int sourceColumn = source == metaData.end()
        ? -1
        : m_messages->columnOf(Column::MetaData) + int(source - metaData.begin());
    // Messages wait only briefly in a live list, and SOURCE must not come and go with them.
    m_widestReason = std::max(m_widestReason, leastNoteWidth(Reasons::All));
    // A column goes if the note would otherwise be narrower than this. The chips show where a
    // message waits, so they give way only to an error.
    const std::pair<int, int> order[] = {
        {sourceColumn, m_widestReason},
        {m_messages->columnOf(Column::Channel), scaled(128, this)},
        {m_messages->columnOf(Column::Destinations), leastNoteWidth(Reasons::Errors)},
        {note, scaled(80, this)}};
    std::vector<int> dropped;
    for (const auto &[column, noteWidth] : order) {
        if (!widths.contains(column) || rest >= (widths.contains(note) ? noteWidth : 0))
            continue;
        rest += widths.extract(column).mapped();
        dropped.push_back(column);
    }
    if (widths.contains(note))
        widths[note] = rest;

    m_droppedColumns = dropped;
    for (const int column : dropped)
        setColumnHidden(column, true);
    for (const auto &[column, width] : widths) {
        setColumnHidden(column, false);
        header()->resizeSection(column, width);
    }
}

MessageId MessageTableView::currentMessage() const
{
    return currentIndex().isValid()
        ? currentIndex().data(MessageListModel::MessageIdRole).toLongLong()
        : 0;
}

ChannelId MessageTableView::currentChannel() const
{
    return currentIndex().data(MessageListModel::ChannelIdRole).toString();
}

int MessageTableView::firstVisibleRow() const
{
    QModelIndex top = indexAt(QPoint(1, 1));
    if (top.parent().isValid())
        top = top.parent();
    return std::max(0, top.row());
}

int MessageTableView::lastWantedRow() const
{
    QModelIndex bottom = indexAt(QPoint(1, viewport()->height() - 1));
    int last = std::max(0, (bottom.parent().isValid() ? bottom.parent() : bottom).row());
    for (const QItemSelectionRange &range : selectionModel()->selection())
        last = std::max(last, range.parent().isValid() ? range.parent().row() : range.bottom());
    return last;
}

void MessageTableView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTreeView::currentChanged(current, previous);
    const MessageId id = currentMessage();
    if (id == 0)
        m_current = {}; // Selecting the same message again must emit the signal.
    else if (const std::pair now(currentChannel(), id); now != std::exchange(m_current, now))
        Q_EMIT currentMessageChanged(id);
    if (current.isValid() && current.parent().isValid())
        Q_EMIT connectorChosen(id, current.data(MessageListModel::MetaDataIdRole).toInt());
}

void MessageTableView::reset()
{
    QTreeView::reset();
    m_widestReason = 0;
    m_isBeingRead = false;
    m_current = {}; // The selection model emits nothing on reset.
}

void MessageTableView::rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end)
{
    // If the current message stops matching the filter, the panes must not switch to another.
    QModelIndex current = currentIndex();
    if (current.parent().isValid())
        current = current.parent();
    if (!parent.isValid() && current.isValid() && current.row() >= start && current.row() <= end)
        selectionModel()->clear();
    QTreeView::rowsAboutToBeRemoved(parent, start, end);
}

void MessageTableView::rowsInserted(const QModelIndex &parent, int start, int end)
{
    // Keep the visible rows still when new messages are inserted at the top.
    const int value = verticalScrollBar()->value();
    const bool isAbove = !parent.isValid() && start <= firstVisibleRow();
    const bool holdsStill = value > 0 || (m_isBeingRead && viewport()->underMouse());
    QTreeView::rowsInserted(parent, start, end);
    if (!isAbove || (!holdsStill && !m_isBeingRead))
        return;

    executeDelayedItemsLayout();
    if (holdsStill)
        verticalScrollBar()->setValue(value + end - start + 1);
    else
        scrollTo(currentIndex());
}

const ConnectorSummary *MessageTableView::chipAt(const QPoint &position) const
{
    const QModelIndex index = indexAt(position);
    const MessageSummary *message = m_messages ? m_messages->summary(index) : nullptr;
    if (!message || m_messages->connector(index))
        return nullptr;
    const Column kind = m_messages->kindOf(index.column());
    const QRect rect = chipsRect(visualRect(index), font());
    if (kind == Column::Source) {
        const bool hit = QRect(rect.topLeft(), QSize(statusChipSize(font()).width(), rect.height()))
                             .contains(position);
        return hit && !message->connectors.empty() ? &message->connectors.front() : nullptr;
    }
    if (kind != Column::Destinations)
        return nullptr;
    const Chips chips = destinationChips(*message, m_channel);
    if (chainChipsWidth(chips.chains, font()) > rect.width())
        return nullptr; // The cell shows counts.
    const auto [chain, place] = chainChipAt(position, rect, chips.chains, font());
    return chain < 0 ? nullptr : chips.connectors[size_t(chain)][size_t(place)];
}

void MessageTableView::mousePressEvent(QMouseEvent *event)
{
    QTreeView::mousePressEvent(event);
    m_isBeingRead = currentIndex().isValid();
    if (event->button() != Qt::LeftButton)
        return;
    if (const ConnectorSummary *connector = chipAt(event->pos()))
        Q_EMIT connectorChosen(currentMessage(), connector->metaDataId);
}

bool MessageTableView::viewportEvent(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        auto *help = static_cast<QHelpEvent *>(event);
        if (const ConnectorSummary *connector = chipAt(help->pos())) {
            const QString note = connectorNote(*connector);
            QString text = connectorLabel(connector->metaDataId, connector->connectorName) + u": "_s
                + messageStatusLabel(connector->status);
            if (!note.isEmpty()
                && (connector->status != MessageStatus::Filtered || !connector->filteredBy.empty()))
                text += u" · "_s + note;
            QToolTip::showText(help->globalPos(), plainToolTip(text), this);
            return true;
        }
    }
    return QTreeView::viewportEvent(event);
}

void MessageTableView::keyPressEvent(QKeyEvent *event)
{
    if (event == QKeySequence::Copy) {
        copyRows();
        return;
    }
    const QModelIndex before = currentIndex();
    QTreeView::keyPressEvent(event);
    m_isBeingRead |= currentIndex() != before;
}

void MessageTableView::copyCell() const
{
    QApplication::clipboard()->setText(currentIndex().data(Qt::EditRole).toString());
}

void MessageTableView::copyRows() const
{
    QModelIndexList rows = selectionModel()->selectedRows();
    if (rows.isEmpty())
        return;
    std::sort(rows.begin(), rows.end());

    const auto lineOf = [this](const auto &cellAt) {
        QStringList cells;
        for (int visual = 0; visual < header()->count(); ++visual) {
            if (const int column = header()->logicalIndex(visual); isColumnWanted(column))
                cells += cellAt(column).toString();
        }
        return cells.join(u'\t');
    };
    QStringList lines{
        lineOf([this](int column) { return m_messages->headerData(column, Qt::Horizontal); })};
    for (const QModelIndex &row : rows)
        lines += lineOf(
            [&row](int column) { return row.siblingAtColumn(column).data(Qt::EditRole); });
    QApplication::clipboard()->setText(lines.join(u'\n'));
}

void MessageTableView::copyId() const
{
    QApplication::clipboard()->setText(QString::number(currentMessage()));
}

std::map<ChannelId, std::vector<MessageId>> MessageTableView::selectionByChannel() const
{
    std::map<ChannelId, std::vector<MessageId>> selection;
    for (const QModelIndex &row : selectionModel()->selectedRows()) {
        selection[row.data(MessageListModel::ChannelIdRole).toString()].push_back(
            row.data(MessageListModel::MessageIdRole).toLongLong());
    }
    for (auto &[channel, ids] : selection) {
        std::ranges::sort(ids);
        ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
    }
    return selection;
}

std::vector<MessageId> MessageTableView::selectedMessages() const
{
    const auto selection = selectionByChannel();
    return selection.size() == 1 ? selection.begin()->second : std::vector<MessageId>();
}

std::vector<MessageTableView::CellFilter> MessageTableView::filtersFor(
    const QModelIndex &index, const ConnectorSummary *connector) const
{
    using enum Wanted;
    const MessageSummary *message = m_messages->summary(index);
    if (!message)
        return {};

    const Column kind = m_messages->kindOf(index.column());
    if (kind == Column::Note) {
        const ConnectorSummary *failed = connector ? connector : m_messages->notedConnector(index);
        const QString cause = failed ? failed->cause : QString();
        if (!cause.isEmpty())
            return {{tr("Only with this error"), causeTerm(cause, Present)},
                    {tr("Exclude this error"), causeTerm(cause, Absent), Absent}};
    }

    if (connector) {
        const QString status = QLatin1String("status:") + QLatin1Char(char(connector->status));
        const QString word = messageStatusLabel(connector->status);
        return {{tr("Only %1 at %2")
                     .arg(word, connectorLabel(connector->metaDataId, connector->connectorName)),
                 status + u' ' + connectorTerm(connector->metaDataId, m_channel)},
                {tr("Only %1 anywhere").arg(word), status + u" connector:"_s},
                {tr("Exclude %1").arg(word), u'-' + status, Absent}};
    }

    const QString text = index.data(Qt::DisplayRole).toString();
    switch (kind) {
    case Column::Id:
        return {{tr("From %1 on").arg(text), u"id:%1.."_s.arg(message->messageId)},
                {tr("Up to %1").arg(text), u"id:..%1"_s.arg(message->messageId)}};
    case Column::Received:
        return {{tr("Only from this time"), timeTerm(u"after"_s, message->receivedDate)},
                {tr("Only before this time"), timeTerm(u"before"_s, message->receivedDate), Absent},
                {tr("Only on that day"),
                 u"on:"_s
                     + QDateTime::fromMSecsSinceEpoch(message->receivedDate)
                           .date()
                           .toString(Qt::ISODate)}};
    case Column::Field: {
        // The cell names the patient, whom Mask must keep out of the search too.
        const bool isPatient = m_messages->fieldAt(index.column()) == patientField;
        // The name, like the other conditions, would hide some of the patient's messages.
        const QString key = identifierOrNameIn(text);
        if (!isPatient || isMaskOn() || PatientSearch(key).isEmpty())
            return {};
        return {{.label = tr("Search for this patient"),
                 .terms = patientTerm(key),
                 .replacesSearch = true}};
    }
    case Column::Channel: return {{tr("Only %1").arg(text), channelTerm(text)}};
    case Column::Outcome:
        return {{tr("Only %1").arg(text), outcomeTerm(message->outcome(), Present)},
                {tr("Exclude %1").arg(text), outcomeTerm(message->outcome(), Absent), Absent}};
    case Column::MetaData: {
        const MetaDataColumn &column = m_messages->metaDataColumns()[size_t(
            index.column() - m_messages->columnOf(Column::MetaData))];
        const Value value = message->metaData.value(column.name);
        // The cell shows the source's value, and a destination can have one where that has none.
        const QString where = text.isEmpty() ? u' ' + connectorTerm(sourceMetaDataId, QString())
                                             : QString();
        return {{text.isEmpty() ? tr("Only without %1").arg(column.name)
                                : tr("Only %1 = %2").arg(column.name, text),
                 columnTerm(column, value, Present) + where},
                {text.isEmpty() ? tr("Only with %1").arg(column.name)
                                : tr("Exclude %1 = %2").arg(column.name, text),
                 columnTerm(column, value, Absent) + where, Absent}};
    }
    default: return {};
    }
}

void MessageTableView::addRuleActions(QMenu *menu, const QModelIndex &index)
{
    const MessageSummary *message = m_messages->summary(index);
    if (!message)
        return;
    menu->addSeparator();
    for (const ConnectorSummary &connector : message->connectors) {
        for (const SourceLocation &rule : connector.filteredBy) {
            menu->addAction(
                tr("Open rule %1 of %2")
                    .arg(rule.index + 1)
                    .arg(connectorLabel(connector.metaDataId, connector.connectorName)),
                this, [this, id = connector.metaDataId, rule] { Q_EMIT ruleRequested(id, rule); });
        }
    }
}

void MessageTableView::contextMenuEvent(QContextMenuEvent *event)
{
    const bool isByKey = event->reason() == QContextMenuEvent::Keyboard;
    const QPoint position = viewport()->mapFromGlobal(event->globalPos());
    const QModelIndex index = isByKey ? currentIndex() : indexAt(position);
    if (!index.isValid())
        return;

    // The commands act on the selection and the current cell, so these must be what was clicked.
    using Flag = QItemSelectionModel;
    selectionModel()->setCurrentIndex(index,
                                      selectionModel()->isSelected(index)
                                          ? Flag::SelectionFlags(Flag::NoUpdate)
                                          : Flag::ClearAndSelect | Flag::Rows);
    QMenu *menu = newContextMenu(this);
    menu->addAction(tr("Copy cell"), this, &MessageTableView::copyCell);
    menu->addAction(tr("Copy rows"), this, &MessageTableView::copyRows)
        ->setShortcut(QKeySequence::Copy);
    menu->addAction(tr("Copy ID"), this, &MessageTableView::copyId);
    const ConnectorSummary *connector = isByKey ? nullptr : chipAt(position);
    menu->addSeparator();
    for (CellFilter &filter :
         filtersFor(index, connector ? connector : m_messages->connector(index))) {
        const auto apply = [this, filter] {
            if (filter.replacesSearch)
                Q_EMIT searchReplaced(filter.terms);
            else
                Q_EMIT filterRequested(filter.terms);
        };
        menu->addAction(filter.label.replace(u'&', "&&"_L1), this, apply)->setData(filter.terms);
    }

    addRuleActions(menu, index);
    if (!m_actions.isEmpty()) {
        menu->addSeparator();
        menu->addActions(m_actions);
    }

    menu->popup(isByKey ? viewport()->mapToGlobal(visualRect(index).bottomLeft())
                        : event->globalPos());
}

void MessageTableView::changeEvent(QEvent *event)
{
    QTreeView::changeEvent(event);
    if (event->type() != QEvent::FontChange)
        return;
    m_widestReason = 0;
    applyMetrics();
}

} // namespace millrace::ui

#include "moc_message_table_view.cpp"
