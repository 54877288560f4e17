// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/engine_panels.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/value_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/text/display_text.h"
#include "ui/common/widgets/text.h"

#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QTableView>

#include <utility>

namespace millrace::ui {

namespace {

constexpr qsizetype valueLimit = 1 << 20; // For the detail view.
constexpr qsizetype cellLimit = 200;

QString oneLine(const QString &text)
{
    return text.left(cellLimit).simplified();
}

} // namespace

MapsPanel::MapsPanel(ConfigurationService &configurationService, MonitorService &monitorService,
                     const ChannelList &channels, QWidget *parent)
    : StatePanel({u"maps"_s,
                  tr("Maps"),
                  {u"braces"_s, tr("The maps are empty"),
                   tr("What scripts put into the global map or a global channel map appears here, "
                      "with the configuration map.")},
                  {tr("Map"), tr("Key"), tr("Type"), tr("Value")},
                  {260, 160, 70}},
                 parent),
      m_configurationService(configurationService), m_monitorService(monitorService),
      m_channels(channels), m_value(new QPlainTextEdit(body()))
{
    m_value->setObjectName(u"mapsValue"_s);
    m_value->setAccessibleName(tr("Selected value"));
    m_value->setReadOnly(true);
    showAsContent(*m_value);
    m_value->setPlaceholderText(tr("Select a row to view its value."));
    m_value->setFrameShape(QFrame::NoFrame);
    auto *line = new QWidget(body());
    line->setFixedWidth(1);
    line->setBackgroundRole(QPalette::Mid);
    line->setAutoFillBackground(true);
    auto *row = static_cast<QHBoxLayout *>(body()->layout());
    row->setStretch(0, 5);
    row->addWidget(line);
    row->addWidget(m_value, 2);
    connect(view()->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &MapsPanel::showValue);
    connect(model(), &QAbstractItemModel::dataChanged, this, &MapsPanel::showValue);
}

void MapsPanel::setMasked(bool isMasked)
{
    if (std::exchange(m_isMasked, isMasked) != isMasked)
        showMaps(m_maps);
}

void MapsPanel::read()
{
    readOnce([this] { return m_monitorService.sharedMaps(); },
             [this](const auto &maps) { showMaps(maps); });
}

void MapsPanel::showMaps(const std::vector<SharedMapState> &maps)
{
    std::vector<StateRow> rows;
    std::map<QString, Known> known;
    const auto add = [&](const QString &map, const QString &key, const Value &value) {
        const QString id = map + QLatin1Char('/') + key;
        const auto before = m_known.find(id);
        const bool isKnown = before != m_known.end()
            && before->second.value.variant() == value.variant();
        rows.push_back(isKnown ? before->second.row : row(id, map, key, value));
        known.emplace(id, Known{value, rows.back()});
    };

    for (const SharedMapState &map : maps) {
        const QString name = map.channelId.isEmpty()
            ? tr("Global map")
            : tr("%1 · Global channel map").arg(m_channels.name(map.channelId));
        for (auto entry = map.values.cbegin(); entry != map.values.cend(); ++entry)
            add(name, entry.key(), entry.value());
    }

    if (m_isMasked) {
        for (StateRow &each : rows)
            each.whole = each.cells.last() = masked(each.cells.last());
    }

    for (const ConfigurationEntry &entry : m_configurationService.configurationMap())
        add(tr("Configuration map"), entry.key, entry.value);
    m_known = std::move(known);
    m_maps = maps;
    setRows(std::move(rows));
}

StateRow MapsPanel::row(const QString &id, const QString &map, const QString &key,
                        const Value &value) const
{
    const QString text = valueText(value);
    return {id, {map, key, valueTypeLabel(value), oneLine(text)}, {}, text.left(valueLimit)};
}

void MapsPanel::showValue()
{
    const StateRow *row = current();
    const QByteArray utf8 = row ? row->whole.toUtf8() : QByteArray();
    const TextKind kind = authoring::textKindOf(utf8, {});
    const QString text = displayText(utf8, kind, Indent::On).text;
    if (text != m_value->toPlainText()) // else the caret would jump each second
        m_value->setPlainText(text);
}

ThreadsPanel::ThreadsPanel(MonitorService &monitorService, const ChannelList &channels,
                           QWidget *parent)
    : StatePanel({u"threads"_s,
                  tr("Threads"),
                  {u"lines"_s, tr("No channel is deployed"),
                   tr("This page shows what each thread of a deployed channel is doing.")},
                  {tr("Channel"), tr("Connector"), tr("Message"), tr("Duration"), tr("Activity"),
                   tr("Thread")},
                  {230, 140, 90, 90, 310},
                  {2, 3},
                  2},
                 parent),
      m_monitorService(monitorService), m_channels(channels)
{}

void ThreadsPanel::read()
{
    readOnce([this] { return m_monitorService.threadActivities(); },
             [this](const auto &activities) { showThreads(activities); });
}

QString ThreadsPanel::activityText(const ThreadActivity &activity)
{
    using enum ThreadActivity::State;
    switch (activity.state) {
    case WaitingForTurn:
        return activity.sender.isEmpty() ? tr("A sender is waiting for its turn")
                                         : tr("%1 is waiting for its turn").arg(activity.sender);
    case WaitingForRetry: return tr("Waiting to retry");
    case BetweenStages:
        return activity.work.metaDataId == sourceMetaDataId
            ? tr("Storing, or waiting for another chain")
            : tr("Preparing or storing");
    case InStage: break;
    }

    switch (activity.work.kind) {
    case ChannelWork::Kind::DeployScript: return tr("Deploy script");
    case ChannelWork::Kind::UndeployScript: return tr("Undeploy script");
    case ChannelWork::Kind::SourceConnector: return tr("Starting or stopping");
    case ChannelWork::Kind::AttachmentHandler: return tr("Attachment handler");
    case ChannelWork::Kind::Preprocessor: return tr("Preprocessor");
    case ChannelWork::Kind::Transformer: return tr("Filter and transformer");
    case ChannelWork::Kind::ResponseTransformer: return tr("Response transformer");
    case ChannelWork::Kind::Postprocessor: return tr("Postprocessor");
    case ChannelWork::Kind::Sending: break;
    }
    return tr("Sending");
}

StateRow ThreadsPanel::rowOf(const ChannelSnapshot &channel, const ThreadActivity &activity)
{
    const ChannelWork &work = activity.work;
    const auto connector = std::ranges::find(channel.connectors, work.metaDataId,
                                             &ConnectorSnapshot::metaDataId);
    const bool hasName = work.metaDataId != sourceMetaDataId
        && connector != channel.connectors.end();
    const bool hasMessage = work.messageId > 0;
    // The rest of a thread's name repeats the channel and the connector.
    const QString thread = activity.thread.section(u" on "_s, 0, 0);
    return {{},
            {channel.name, connectorLabel(work.metaDataId, hasName ? connector->name : QString()),
             hasMessage ? QString::number(work.messageId) : QString(),
             durationText(activity.milliseconds), activityText(activity), thread},
            hasMessage ? NavigationTarget{PageId::Messages, channel.id,
                                          MessagesPlace{.message = work.messageId}}
                       : NavigationTarget()};
}

// Busy channels come first, because a workspace may have hundreds of idle ones.
void ThreadsPanel::showThreads(const std::vector<ThreadActivity> &activities)
{
    std::vector<StateRow> rows;
    std::vector<StateRow> idle;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        int count = 0;
        for (const ThreadActivity &activity : activities) {
            if (activity.channelId != channel.id)
                continue;
            rows.push_back(rowOf(channel, activity));
            rows.back().key = channel.id + u'/' + QString::number(++count);
        }
        const QString state = channel.state == ChannelState::Started
            ? tr("Idle")
            : channelStateLabel(channel.state);
        if (count == 0 && channel.state != ChannelState::Undeployed)
            idle.push_back({channel.id, {channel.name, {}, {}, {}, state, {}}});
    }
    rows.insert(rows.end(), idle.begin(), idle.end());
    setRows(std::move(rows));
}

} // namespace millrace::ui

#include "moc_engine_panels.cpp"
