// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/timings_panel.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/text.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QLocale>
#include <QScrollBar>
#include <QTableView>

#include <algorithm>
#include <map>

namespace millrace::ui {

namespace {

bool isWholeStage(const ChannelTiming &timing)
{
    return timing.element.kind == SourceLocation::Kind::Script;
}

qint64 averageOf(const ChannelTiming &timing)
{
    return timing.totalNanoseconds / timing.count;
}

QString millisecondsText(qint64 nanoseconds)
{
    return QLocale().toString(double(nanoseconds) / 1e6, 'f', 3);
}

NavigationTarget editorTargetOf(const ChannelTiming &timing, int hiddenSteps)
{
    using enum ChannelTiming::Stage;
    const auto inChannel = [&timing](const Place &place) {
        return NavigationTarget{PageId::Channel, timing.channelId, place};
    };

    switch (timing.stage) {
    case AttachmentHandler:
    case Storage: return inChannel(SummaryPlace());
    case Preprocessor: return inChannel(ScriptPlace{u"preprocessor"_s});
    case Postprocessor: return inChannel(ScriptPlace{u"postprocessor"_s});
    case Sending: return inChannel(ConnectorPlace{timing.metaDataId});
    case Transformer:
    case ResponseTransformer: break;
    }

    const StepPart part = timing.stage == ResponseTransformer ? StepPart::ResponseTransformer
        : timing.element.kind == SourceLocation::Kind::Rule   ? StepPart::Filter
                                                              : StepPart::Transformer;
    return {PageId::Steps, timing.channelId,
            StepPlace{timing.metaDataId, part,
                      isWholeStage(timing) ? QString()
                                           : QString::number(timing.element.index + hiddenSteps)}};
}

// Leaves out a text that equals the one above. The model keeps it, so that the filter finds it.
class DittoDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const bool isAtTop = option.rect.top() <= 0;
        if (isAtTop || index.data() != index.siblingAtRow(index.row() - 1).data())
            TextDelegate::paint(painter, option, index);
        else
            option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter,
                                                  option.widget);
    }
};

} // namespace

TimingsPanel::TimingsPanel(MonitorService &monitorService, const ChannelList &channels,
                           QWidget *parent)
    : StatePanel({u"timings"_s,
                  tr("Timings"),
                  {u"clock"_s, tr("No timings yet"),
                   tr("When a deployed channel processes a message, this page shows how long each "
                      "stage and step takes.")},
                  {tr("Channel"), tr("Connector"), tr("Stage or step"), tr("Share"),
                   tr("Average (ms)"), tr("Longest (ms)"), tr("Runs")},
                  {240, 130, 220, 64, 104, 104},
                  {3, 4, 5, 6}},
                 parent),
      m_monitorService(monitorService), m_channels(channels),
      m_slowestFirst(new QCheckBox(tr("Slowest first"), this))
{
    view()->setItemDelegateForColumn(0, new DittoDelegate(this));
    m_slowestFirst->setObjectName(u"timingsSlowestFirst"_s);
    head()->addWidget(m_slowestFirst);
    connect(view()->verticalScrollBar(), &QScrollBar::valueChanged, view()->viewport(),
            qOverload<>(&QWidget::update));
    connect(m_slowestFirst, &QCheckBox::toggled, this, &TimingsPanel::read);
}

void TimingsPanel::read()
{
    readOnce([this] { return m_monitorService.timings(); },
             [this](const auto &timings) { showTimings(timings); });
}

QString TimingsPanel::labelOf(const ChannelTiming &timing)
{
    if (!isWholeStage(timing) && timing.element.index < 0)
        return u"    "_s + timing.element.name;
    if (!isWholeStage(timing)) {
        const QString label = timing.element.kind == SourceLocation::Kind::Rule ? tr("Rule %1")
                                                                                : tr("Step %1");
        return u"    %1  %2"_s.arg(label.arg(timing.element.index + 1), timing.element.name);
    }
    switch (timing.stage) {
    case ChannelTiming::Stage::AttachmentHandler: return tr("Attachment handler");
    case ChannelTiming::Stage::Preprocessor: return tr("Preprocessor");
    case ChannelTiming::Stage::Transformer: return tr("Filter and transformer");
    case ChannelTiming::Stage::Sending: return tr("Sending");
    case ChannelTiming::Stage::ResponseTransformer: return tr("Response transformer");
    case ChannelTiming::Stage::Postprocessor: return tr("Postprocessor");
    case ChannelTiming::Stage::Storage: break;
    }
    return tr("Waiting for storage");
}

void TimingsPanel::showTimings(std::vector<ChannelTiming> timings)
{
    if (m_slowestFirst->isChecked())
        std::ranges::stable_sort(timings, std::greater(), averageOf);
    std::map<ChannelId, qint64> totals;
    for (const ChannelTiming &timing : timings)
        totals[timing.channelId] += isWholeStage(timing) ? timing.totalNanoseconds : 0;
    // The editor also counts the hidden step of a mapping table; see model/hidden_steps.h.
    const auto listOf = [](const ChannelTiming &timing) {
        return std::tuple(timing.channelId, timing.metaDataId, timing.stage, timing.element.kind);
    };
    std::map<decltype(listOf({})), int> hiddenSteps;
    for (const ChannelTiming &timing : timings)
        hiddenSteps[listOf(timing)] += timing.element.index < 0 ? 1 : 0;

    std::vector<StateRow> rows;
    for (const ChannelTiming &timing : timings) {
        const ChannelSnapshot *channel = m_channels.find(timing.channelId);
        if (!channel)
            continue;
        const auto connector = std::ranges::find(channel->connectors, timing.metaDataId,
                                                 &ConnectorSnapshot::metaDataId);
        const bool isOfConnector = timing.stage != ChannelTiming::Stage::Storage
            && connector != channel->connectors.end();
        const double share = double(timing.totalNanoseconds)
            / double(std::max(totals[timing.channelId], timing.totalNanoseconds + 1));
        rows.push_back(
            {u"%1/%2/%3/%4"_s.arg(timing.channelId, QString::number(timing.metaDataId),
                                  timing.stageName(), timing.element.label()),
             {channel->name,
              isOfConnector ? connectorLabel(timing.metaDataId, connector->name) : QString(),
              labelOf(timing), tr("%1%").arg(qRound(share * 100)),
              millisecondsText(averageOf(timing)), millisecondsText(timing.longestNanoseconds),
              grouped(timing.count)},
             editorTargetOf(timing, hiddenSteps[listOf(timing)])});
    }
    setRows(std::move(rows));
}

} // namespace millrace::ui

#include "moc_timings_panel.cpp"
