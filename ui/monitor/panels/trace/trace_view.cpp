// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/trace/trace_view.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/column_width.h"
#include "ui/common/widgets/text.h"

#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <map>

namespace millrace::ui {

namespace {

enum TraceRole { TracedChannelRole = Qt::UserRole, TracedMessageRole, TracedRowRole, StatusRole };

// Paints the status chip before its label.
class TraceStatusDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        TextDelegate::paint(painter, option, index);
        const QVariant status = index.data(StatusRole);
        if (!status.isValid())
            return;
        const Tokens &tokens = Tokens::of(option.palette);
        const QSize chip = statusChipSize(option.font);
        QRect rect = option.rect.adjusted(scaled(8, option.font), 0, 0, 0);
        paintStatusChip(painter, {rect.left(), rect.center().y() - chip.height() / 2 + 1},
                        MessageStatus(status.toInt()), option.font, tokens);
        rect.setLeft(rect.left() + chip.width() + scaled(6, option.font));
        painter->save();
        painter->setPen(tokens[Token::Text]);
        painter->drawText(
            rect, Qt::AlignVCenter,
            option.fontMetrics.elidedText(index.data().toString(), Qt::ElideRight, rect.width()));
        painter->restore();
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        TextDelegate::initStyleOption(option, index);
        option->text.clear();
    }
};

bool isUnfinished(MessageStatus status)
{
    return status == MessageStatus::Received || status == MessageStatus::Queued
        || status == MessageStatus::Pending;
}

// Returns the latest time that is stored for the work of a connector.
Timestamp endOfWork(const MessageSummary &message, const ConnectorSummary &connector, Timestamp now)
{
    if (isUnfinished(connector.status))
        return std::max(now, connector.receivedDate);
    Timestamp end = std::max(connector.receivedDate, connector.responseDate);
    if (connector.metaDataId != sourceMetaDataId)
        return end;
    // A source is done when its first destination begins. Its response comes later.
    std::optional<Timestamp> handedOver;
    for (const ConnectorSummary &other : message.connectors) {
        if (other.metaDataId != sourceMetaDataId && other.receivedDate >= connector.receivedDate)
            handedOver = std::min(handedOver.value_or(other.receivedDate), other.receivedDate);
    }
    return handedOver.value_or(end);
}

// Unlike durationText(), this has a second unit, so that the rows add up.
QString traceDuration(qint64 milliseconds)
{
    constexpr qint64 minute = 60'000;
    constexpr qint64 hour = 60 * minute;
    if (milliseconds < minute || milliseconds >= 48 * hour)
        return durationText(milliseconds);
    if (milliseconds < hour)
        return TraceView::tr("%1 min %2 s")
            .arg(milliseconds / minute)
            .arg(milliseconds % minute / 1000);
    return TraceView::tr("%1 h %2 min").arg(milliseconds / hour).arg(milliseconds % hour / minute);
}

bool isAboutHandover(const TraceGap &gap)
{
    return gap.kind == TraceGap::Kind::Broker || gap.kind == TraceGap::Kind::As4;
}

bool isAboutSender(const TraceGap &gap)
{
    return gap.kind == TraceGap::Kind::SenderNotStored || gap.kind == TraceGap::Kind::SenderRemoved;
}

bool isAboutConnector(const TraceGap &gap)
{
    return gap.kind == TraceGap::Kind::TargetNotStored || gap.kind == TraceGap::Kind::TargetMissing
        || isAboutHandover(gap);
}

QString traceGapText(const TraceGap &gap)
{
    const QString other = gap.otherChannel.isEmpty() ? TraceView::tr("another channel")
                                                     : gap.otherChannel;
    switch (gap.kind) {
    case TraceGap::Kind::SenderNotStored:
        return TraceView::tr("Sent by %1, either from a script that ran without a message, or with "
                             "the storage mode Disabled.")
            .arg(other);
    case TraceGap::Kind::SenderRemoved:
        return TraceView::tr("Sent by a message of %1 that has been pruned or removed.").arg(other);
    case TraceGap::Kind::TargetNotStored:
        return TraceView::tr("Sent to %1, whose storage mode is Disabled.").arg(other);
    case TraceGap::Kind::TargetMissing:
        return TraceView::tr("Sent to %1, where it has been pruned or removed, or was stored "
                             "without a link.")
            .arg(other);
    case TraceGap::Kind::ScriptTargets:
        return TraceView::tr("Messages that scripts routed appear only while they are stored.");
    case TraceGap::Kind::Broker:
        return TraceView::tr("A trace does not follow messages through the broker.");
    case TraceGap::Kind::As4:
        return TraceView::tr("A trace does not follow messages through an AS4 transfer.");
    case TraceGap::Kind::TooMany: break;
    }
    return TraceView::tr("More messages are linked to this one than a trace can show.");
}

void addGapRow(QTreeWidgetItem *parent, const TraceGap &gap)
{
    auto *item = new QTreeWidgetItem(parent, QStringList{traceGapText(gap)});
    const bool isHint = gap.kind == TraceGap::Kind::ScriptTargets || isAboutHandover(gap);
    item->setData(TraceView::Name, IconRole, isHint ? u"info"_s : u"warning"_s);
    item->setData(TraceView::Name, IconColorTokenRole, int(isHint ? Token::Text2 : Token::Warning));
    item->setData(TraceView::Name, TextColorTokenRole, int(Token::Text2));
    item->setFirstColumnSpanned(true);
}

QTreeWidgetItem *addTraceRow(QTreeWidgetItem *parent, const TracedMessage &message,
                             const QString &name, Timestamp start, Timestamp end)
{
    auto *item = new QTreeWidgetItem(parent, QStringList{name});
    item->setData(TraceView::Name, TracedChannelRole, message.channelId);
    item->setData(TraceView::Name, TracedMessageRole, message.summary.messageId);
    item->setData(TraceView::Name, TracedRowRole,
                  u"%1/%2/%3"_s.arg(message.channelId).arg(message.summary.messageId).arg(name));
    item->setToolTip(TraceView::Name, name);
    item->setText(TraceView::Received, shortTime(start));
    item->setToolTip(TraceView::Received, utcTime(start));
    item->setData(TraceView::Received, TextColorTokenRole, int(Token::Text2));
    item->setText(TraceView::Duration, traceDuration(end - start));
    return item;
}

} // namespace

TraceView::TraceView(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(u"traceView"_s);
    setAccessibleName(tr("Messages and connectors of the trace"));
    setHeaderLabels({tr("Message and connector"), tr("Chain"), tr("Status"), tr("Received"),
                     tr("Duration"), tr("Timeline")});
    headerItem()->setTextAlignment(Duration, Qt::AlignRight | Qt::AlignVCenter);
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setTextElideMode(Qt::ElideMiddle); // The ID of a message follows the name of its channel.
    setRootIsDecorated(false);
    setItemsExpandable(false);
    setIndentation(scaled(12, this));
    setItemDelegate(new TextDelegate(this));
    setItemDelegateForColumn(Status, new TraceStatusDelegate(this));
    setItemDelegateForColumn(Duration, new CountDelegate(this));
    header()->setSectionsMovable(false);
    const QList<int> widths{300, 56, 128, 112, 96};
    for (int column = 0; column < widths.size(); ++column)
        setColumnWidth(column, titledColumnWidth(widths[column], header(), column));
    const auto open = [this](const QTreeWidgetItem *item) {
        if (const MessageId id = item->data(Name, TracedMessageRole).toLongLong(); id > 0)
            Q_EMIT messageRequested(item->data(Name, TracedChannelRole).toString(), id);
    };

    connect(this, &QTreeWidget::itemClicked, this, open);
    connect(this, &QTreeWidget::itemActivated, this, open);
    // The bars depend on the width of their column, so the whole view must be repainted.
    connect(header(), &QHeaderView::sectionResized, viewport(), qOverload<>(&QWidget::update));
}

void TraceView::setTrace(const MessageTrace &trace, Timestamp now)
{
    const QVariant current = currentItem() ? currentItem()->data(Name, TracedRowRole) : QVariant();
    const int scrolled = verticalScrollBar()->value();
    m_lanes.clear();
    clear();
    if (trace.messages.empty())
        return;

    m_start = m_end = trace.messages.front().summary.receivedDate;
    for (const TraceGap &gap : trace.gaps) {
        if (isAboutSender(gap))
            addGapRow(invisibleRootItem(), gap);
    }

    addMessage(trace, 0, -1, now);
    expandAll();
    headerItem()->setText(Timeline, tr("Timeline (%1)").arg(traceDuration(m_end - m_start)));
    for (QTreeWidgetItemIterator row(this); *row && current.isValid(); ++row) {
        if ((*row)->data(Name, TracedRowRole) == current) {
            setCurrentItem(*row);
            verticalScrollBar()->setValue(scrolled);
            return;
        }
    }
    scrollToItem(currentItem());
}

void TraceView::addMessage(const MessageTrace &trace, int index, int senderLane, Timestamp now)
{
    const TracedMessage &message = trace.messages[size_t(index)];
    std::vector<ConnectorSummary> connectors = message.summary.connectors;
    std::ranges::sort(connectors, {}, [](const ConnectorSummary &connector) {
        return std::tuple(connector.chainId, connector.orderId, connector.metaDataId);
    });
    Timestamp end = message.summary.receivedDate;
    for (const ConnectorSummary &connector : connectors)
        end = std::max(end, endOfWork(message.summary, connector, now));
    m_start = std::min(m_start, message.summary.receivedDate);
    m_end = std::max(m_end, end);
    const int depth = senderLane < 0 ? 0 : m_lanes[size_t(senderLane)].depth + 1;
    QTreeWidgetItem *row = addTraceRow(
        senderLane < 0 ? invisibleRootItem() : m_lanes[size_t(senderLane)].item, message,
        tr("%1 · Message %2").arg(message.channelName, QString::number(message.summary.messageId)),
        message.summary.receivedDate, end);
    row->setData(Name, IconRole, u"channel"_s);
    row->setData(Name, BoldRole, true);
    if (index == trace.requested) {
        row->setData(Name, TextColorTokenRole, int(Token::Accent));
        setCurrentItem(row);
    }

    // If the connector that routed a message has been removed since, fall back to the source.
    const auto connectorOf = [&connectors](const TracedMessage &target) {
        const MetaDataId id = target.summary.origin->metaDataId;
        return std::ranges::count(connectors, id, &ConnectorSummary::metaDataId) > 0
            ? id
            : sourceMetaDataId;
    };
    std::map<int, size_t> chainStarts;
    for (const ConnectorSummary &connector : connectors) {
        const bool isSource = connector.metaDataId == sourceMetaDataId;
        Lane lane{nullptr,
                  connector,
                  endOfWork(message.summary, connector, now),
                  isSource ? senderLane : -1,
                  nullptr,
                  depth};
        lane.item = addTraceRow(row, message,
                                connectorLabel(connector.metaDataId, connector.connectorName),
                                connector.receivedDate, lane.end);
        lane.item->setText(Status, messageStatusLabel(connector.status));
        lane.item->setData(Status, StatusRole, int(connector.status));
        lane.item->setToolTip(Status, connectorNote(connector));
        const size_t at = m_lanes.size();
        m_lanes.push_back(lane);
        if (!isSource) {
            lane.item->setText(Chain, QString::number(connector.chainId));
            lane.item->setTextAlignment(Chain, Qt::AlignRight | Qt::AlignVCenter);
            m_lanes[chainStarts.try_emplace(connector.chainId, at).first->second].chainEnd =
                lane.item;
        }
        for (int target = index + 1; target < std::ssize(trace.messages); ++target) {
            const TracedMessage &routed = trace.messages[size_t(target)];
            if (routed.sender == index && connectorOf(routed) == connector.metaDataId)
                addMessage(trace, target, int(at), now);
        }
        for (const TraceGap &gap : trace.gaps) {
            if (gap.message == index && isAboutConnector(gap)
                && gap.metaDataId == connector.metaDataId)
                addGapRow(lane.item, gap);
        }
    }
    for (const TraceGap &gap : trace.gaps) {
        if (gap.message == index && !isAboutConnector(gap) && !isAboutSender(gap))
            addGapRow(row, gap);
    }
}

// Returns the part of the lane's bar that begins at `from`. Even an instant has some width.
QRectF TraceView::barOf(const Lane &lane, Timestamp from) const
{
    const double margin = scaled(16, this);
    const double height = scaled(10, this);
    const double left = columnViewportPosition(Timeline) + margin;
    const double scale = std::max(0.0, columnWidth(Timeline) - 2 * margin)
        / double(std::max<qint64>(1, m_end - m_start));
    return {left + double(from - m_start) * scale,
            visualItemRect(lane.item).center().y() + 1 - height / 2,
            std::max<double>(scaled(4, this), double(lane.end - from) * scale), height};
}

void TraceView::paintLane(QPainter &painter, const Lane &lane) const
{
    const Tokens &tokens = Tokens::of(palette());
    const ConnectorSummary &connector = lane.connector;
    const QColor ink = tokens[connector.status == MessageStatus::Error          ? Token::Error
                                  : isUnfinished(connector.status)              ? Token::Warning
                                  : connector.status == MessageStatus::Sent     ? Token::Good
                                  : connector.status == MessageStatus::Filtered ? Token::Text2
                                                                                : Token::Accent];
    const QRectF bar = barOf(lane, connector.receivedDate);
    // The outline covers the transformer, the queue and earlier attempts; the fill is the last one.
    painter.setPen(QPen(ink, 1, isUnfinished(connector.status) ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(bar, 2, 2);
    if (!isUnfinished(connector.status)) {
        painter.setBrush(ink);
        painter.drawRoundedRect(
            barOf(lane, std::clamp(connector.sendDate, connector.receivedDate, lane.end)), 2, 2);
    }

    const double step = scaled(4, this);
    painter.setPen(QPen(tokens[Token::Text2], 1));
    if (lane.sender >= 0) {
        const Lane &sender = m_lanes[size_t(lane.sender)];
        const QPointF tip(bar.left(), bar.top() - 1);
        painter.drawLine(QPointF(tip.x(), barOf(sender, sender.end).bottom()), tip);
        painter.setBrush(tokens[Token::Text2]);
        painter.drawPolygon(QPolygonF(QList<QPointF>{tip, tip + QPointF(-0.75, -1.5) * step,
                                                     tip + QPointF(0.75, -1.5) * step}));
    }
    if (lane.chainEnd) {
        const double x = columnViewportPosition(Chain) + 0.5 + step * (2 + std::min(lane.depth, 5));
        const double top = visualItemRect(lane.item).top() + step + 0.5;
        const double bottom = visualItemRect(lane.chainEnd).bottom() - step + 0.5;
        painter.drawPolyline(
            QPolygonF(QList<QPointF>{{x + step, top}, {x, top}, {x, bottom}, {x + step, bottom}}));
    }
}

void TraceView::paintEvent(QPaintEvent *event)
{
    QTreeWidget::paintEvent(event);
    QPainter painter(viewport());
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Lane &lane : m_lanes)
        paintLane(painter, lane);
}

} // namespace millrace::ui

#include "moc_trace_view.cpp"
