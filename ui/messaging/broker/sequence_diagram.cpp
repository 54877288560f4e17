// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/sequence_diagram.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"

#include <QHeaderView>
#include <QLocale>
#include <QPainter>

namespace millrace::ui {

namespace {

// The columns that have a lifeline.
enum Lifeline { ProducerLine = 2, BrokerLine, StoreLine, LibraryLine, ConsumerLine };

std::pair<Lifeline, Lifeline> endsOf(broker::Step step)
{
    using enum broker::Step;
    switch (step) {
    case Sent: return {ProducerLine, BrokerLine};
    case Stored:
    case Deleted: return {BrokerLine, StoreLine};
    case ConfirmedToProducer: return {BrokerLine, ProducerLine};
    case WrittenOut:
    case ConfirmedToConsumer: return {BrokerLine, LibraryLine};
    case HandedOver: return {LibraryLine, ConsumerLine};
    case Acknowledged: return {LibraryLine, BrokerLine};
    case Placed:
    case Routed: break;
    }
    return {BrokerLine, BrokerLine};
}

// Centers the titles above the lifelines.
class LifelineHeader : public QHeaderView
{
public:
    explicit LifelineHeader(QWidget *parent) : QHeaderView(Qt::Horizontal, parent) {}

protected:
    void initStyleOptionForIndex(QStyleOptionHeader *option, int section) const override
    {
        QHeaderView::initStyleOptionForIndex(option, section);
        if (section >= ProducerLine)
            option->textAlignment = Qt::AlignCenter;
    }
};

} // namespace

SequenceDiagram::SequenceDiagram(QWidget *parent)
    : RowTable(u"brokerSteps"_s, tr("Steps of the delivery"),
               {{tr("Step"), 320},
                {tr("Elapsed"), 110, Column::Number},
                {tr("Producer"), 104},
                {tr("Broker"), 104},
                {tr("Store"), 104},
                {tr("Client library"), 104},
                {tr("Consumer"), 104}},
               parent)
{
    QList<int> widths;
    for (int column = 0; column <= ConsumerLine; ++column)
        widths << columnWidth(column);
    setHorizontalHeader(new LifelineHeader(this));
    for (int column = 0; column <= ConsumerLine; ++column)
        setColumnWidth(column, widths[column]);
    setSelectionMode(ContiguousSelection);
    // Arrows cross columns, so the whole view must be repainted.
    connect(horizontalHeader(), &QHeaderView::sectionResized, viewport(),
            qOverload<>(&QWidget::update));
    setTrace({});
}

QString SequenceDiagram::stepText(broker::Step step)
{
    using enum broker::Step;
    switch (step) {
    case Sent: return tr("Sent to the broker");
    case Placed: return tr("Placed in its queue or topic");
    case Stored: return tr("Written to the store");
    case ConfirmedToProducer: return tr("Confirmed to the producer");
    case Routed: return tr("Routed");
    case WrittenOut: return tr("Sent to the client library");
    case HandedOver: return tr("Handed to the consumer");
    case Acknowledged: return tr("Acknowledged");
    case Deleted: return tr("Deleted from the store");
    case ConfirmedToConsumer: break;
    }
    return tr("Acknowledgement confirmed");
}

QString SequenceDiagram::timeText(const Arrow &arrow) const
{
    if (arrow.event)
        return u"%1 ms"_s.arg(QLocale().toString(double(arrow.event->microseconds) / 1e3, 'f', 3));
    const bool isSkipped = !m_trace.events.empty() && !m_trace.isPersistent
        && endsOf(arrow.step).second == StoreLine;
    return isSkipped ? tr("Not persistent") : u"–"_s;
}

void SequenceDiagram::setTrace(const broker::MessageTrace &trace)
{
    m_trace = trace;
    m_arrows.clear();
    for (const broker::TraceEvent &event : m_trace.events)
        m_arrows.push_back({event.step, &event});
    for (int number = 1; number <= int(broker::Step::ConfirmedToConsumer); ++number) {
        const auto step = broker::Step(number);
        if (std::ranges::count(m_arrows, step, &Arrow::step) > 0)
            continue;
        const auto earlier = std::find_if(m_arrows.rbegin(), m_arrows.rend(),
                                          [step](const Arrow &arrow) { return arrow.step < step; });
        m_arrows.insert(earlier.base(), {step, nullptr});
    }

    std::vector<StateRow> rows;
    for (const Arrow &arrow : m_arrows) {
        QString text = u"%1. %2"_s.arg(int(arrow.step)).arg(stepText(arrow.step));
        if (arrow.event && arrow.event->consumer != 0)
            text = tr("%1 (consumer %2)").arg(text).arg(arrow.event->consumer);
        rows.push_back({QString::number(rows.size()), {text, timeText(arrow)}});
    }

    setRows(std::move(rows));
    viewport()->update();
}

double SequenceDiagram::lifeline(int column) const
{
    const int middle = columnViewportPosition(column) + columnWidth(column) / 2;
    return middle + 0.5;
}

void SequenceDiagram::paintArrow(QPainter &painter, const Arrow &arrow, double y) const
{
    const QColor ink = Tokens::of(palette())[arrow.event ? Token::Accent : Token::Disabled];
    const auto [from, to] = endsOf(arrow.step);
    const double unit = scaled(5, this);
    QPolygonF shaft{QList<QPointF>{{lifeline(from), y}, {lifeline(to), y}}};
    if (from == to) {
        const double x = lifeline(from);
        shaft = QList<QPointF>{
            {x, y - unit}, {x + 5 * unit, y - unit}, {x + 5 * unit, y + unit}, {x, y + unit}};
    }
    painter.setPen(QPen(ink, 1.5, arrow.event ? Qt::SolidLine : Qt::DashLine));
    painter.drawPolyline(shaft);
    const QPointF tip = shaft.back();
    const double back = (to > from ? -1.6 : 1.6) * unit;
    painter.setPen(Qt::NoPen);
    painter.setBrush(ink);
    painter.drawPolygon(QPolygonF(
        QList<QPointF>{tip, tip + QPointF(back, -0.8 * unit), tip + QPointF(back, 0.8 * unit)}));
}

void SequenceDiagram::paintEvent(QPaintEvent *event)
{
    RowTable::paintEvent(event);
    QPainter painter(viewport());
    painter.setRenderHint(QPainter::Antialiasing);
    const int last = int(m_arrows.size()) - 1;
    const double bottom = rowViewportPosition(last) + rowHeight(last);
    painter.setPen(Tokens::of(palette())[Token::Control]);
    for (int column = ProducerLine; column <= ConsumerLine; ++column)
        painter.drawLine(QPointF(lifeline(column), 0), QPointF(lifeline(column), bottom));
    for (int row = 0; row <= last; ++row)
        paintArrow(painter, m_arrows[size_t(row)], rowViewportPosition(row) + rowHeight(row) / 2.0);
}

} // namespace millrace::ui

#include "moc_sequence_diagram.cpp"
