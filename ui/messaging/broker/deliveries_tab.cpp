// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/deliveries_tab.h"

#include "engine/base/literals.h"
#include "engine/model/settings/broker_settings.h"
#include "ui/common/core/message_text.h"
#include "ui/messaging/broker/sequence_diagram.h"

#include <QAction>
#include <QSplitter>

namespace millrace::ui {

namespace {

QString stateText(const broker::MessageTrace &trace)
{
    if (trace.deathReason == broker::noSubscriber)
        return DeliveriesTab::tr("Discarded: no matching subscriber");
    if (const QString &reason = trace.deathReason; !reason.isEmpty())
        return DeliveriesTab::tr("Not delivered: %1").arg(reason.toLower().replace(u'_', u' '));
    broker::Step reached = broker::Step::Sent;
    for (const broker::TraceEvent &event : trace.events)
        reached = std::max(reached, event.step);
    return reached == broker::Step::ConfirmedToConsumer ? DeliveriesTab::tr("Delivered")
                                                        : SequenceDiagram::stepText(reached);
}

} // namespace

DeliveriesTab::DeliveriesTab(const BrokerContext &shared, QWidget *parent)
    : BrokerTab(shared, parent), m_table(new RowTable(u"brokerTraces"_s, tr("Recent messages"),
                                                      {{tr("Number"), 72, RowTable::Column::Number},
                                                       {tr("Time"), 140},
                                                       {tr("Queue or topic"), 200},
                                                       {tr("Producer"), 280},
                                                       {tr("State"), 200}},
                                                      this)),
      m_diagram(new SequenceDiagram(this))
{
    m_follow = addCommand(u"followDeliveries"_s, tr("Follow"), u"follow"_s, [this] { refresh(); });
    m_follow->setCheckable(true);
    m_follow->setChecked(true);
    m_follow->setToolTip(tr("Turn this off to keep the list as it is"));
    setBody(split(Qt::Vertical, {{m_table, 2}, {m_diagram, 3}}));
    m_emptyState = addEmptyState(u"trace"_s, {}, {});
    hideWhileEmpty({m_follow});
    connect(m_table, &RowTable::keysChanged, this, &DeliveriesTab::showSelection);
}

void DeliveriesTab::refresh()
{
    explain(*m_emptyState, tr("No deliveries yet"),
            tr("Each message that arrives appears here, with the steps from its producer to its "
               "consumers."));
    if (isStopped())
        return setEmpty(m_traces.empty());
    if (!m_follow->isChecked() && !m_traces.empty())
        return;
    whenReady(this, context().broker.traces(),
              [this](const Result<std::vector<broker::MessageTrace>> &traces) {
                  setEmpty(traces && traces->empty());
                  if (!traces)
                      return m_table->setPlaceholder(traces.error().message);
                  m_traces = *traces;
                  showTraces();
              });
}

void DeliveriesTab::showTraces()
{
    std::vector<StateRow> rows;
    for (const broker::MessageTrace &trace : m_traces) {
        const QString key = QString::number(trace.sequence);
        rows.push_back({key,
                        {key, shortTime(trace.arrival), trace.destination.address(), trace.producer,
                         stateText(trace)}});
    }
    m_table->setRows(std::move(rows));
    showSelection();
}

void DeliveriesTab::showSelection()
{
    const auto trace = std::ranges::find(m_traces, m_table->selectedKey().toLongLong(),
                                         &broker::MessageTrace::sequence);
    m_diagram->setTrace(trace == m_traces.end() ? broker::MessageTrace() : *trace);
}

} // namespace millrace::ui

#include "moc_deliveries_tab.cpp"
