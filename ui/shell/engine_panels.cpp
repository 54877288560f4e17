// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/engine_panels.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/core/message_text.h"
#include "ui/core/value_text.h"
#include "ui/messages/browser/messages_page.h"
#include "ui/messages/viewer/display_text.h"
#include "ui/messages/viewer/patient_mask.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/text.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QRegularExpression>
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

// Keeps `isReading` set until the request ends. After an error, the panel keeps its old rows.
template<typename Panel, typename T>
void showWhenReady(Panel *panel, const QFuture<Result<T>> &future, void (Panel::*show)(const T &),
                   bool &isReading)
{
    isReading = true;
    const auto onResult = [panel, show, &isReading](const Result<T> &result) {
        isReading = false;
        if (result)
            (panel->*show)(*result);
    };
    whenReady(panel, future, onResult, [&isReading] { isReading = false; });
}

} // namespace

QueuesPanel::QueuesPanel(MonitorService &monitorService, const ChannelList &channels,
                         QWidget *parent)
    : StatePanel(
          {u"queues"_s,
           tr("Queues"),
           tr("No messages are queued."),
           {tr("Channel"), tr("Connector"), tr("Queued"), tr("Oldest"), tr("Oldest message")},
           {200, 200, 96, 96},
           {2, 3},
           2},
          parent),
      m_monitorService(monitorService), m_channels(channels)
{
    const auto count = [this] {
        qint64 queued = 0;
        for (const ChannelSnapshot &channel : m_channels.all())
            queued += channel.statistics.current.queued;
        Q_EMIT countChanged(queued);
    };
    connect(&channels, &ChannelList::channelsChanged, this, count);
    connect(&channels, &ChannelList::listChanged, this, count);
}

void QueuesPanel::read()
{
    if (!m_isReading)
        showWhenReady(this, m_monitorService.queues(), &QueuesPanel::show, m_isReading);
}

void QueuesPanel::show(const std::vector<QueueState> &queues)
{
    const Timestamp now = QDateTime::currentMSecsSinceEpoch();
    std::vector<StateRow> rows;
    for (const QueueState &queue : queues) {
        const ChannelSnapshot *channel = m_channels.find(queue.channelId);
        if (!channel)
            continue;
        QString connector;
        for (const ConnectorSnapshot &candidate : channel->connectors) {
            if (candidate.metaDataId == queue.metaDataId)
                connector = candidate.name;
        }
        const MessageStatus status = queue.metaDataId == sourceMetaDataId ? MessageStatus::Received
                                                                          : MessageStatus::Queued;
        rows.push_back(
            {u"%1/%2"_s.arg(queue.channelId).arg(queue.metaDataId),
             {channel->name, connectorLabel(queue.metaDataId, connector), grouped(queue.count),
              age(queue.received, now), queue.oldest > 0 ? grouped(queue.oldest) : QString()},
             targetForMessages(queue.channelId, status, queue.metaDataId, connector)});
    }
    setRows(std::move(rows));
}

MapsPanel::MapsPanel(ConfigurationService &configurationService, MonitorService &monitorService,
                     const ChannelList &channels, QWidget *parent)
    : StatePanel({u"maps"_s,
                  tr("Maps"),
                  tr("The global maps and the configuration map are empty."),
                  {tr("Map"), tr("Key"), tr("Type"), tr("Value")},
                  {200, 200, 80}},
                 parent),
      m_configurationService(configurationService), m_monitorService(monitorService),
      m_channels(channels), m_value(new QPlainTextEdit(body()))
{
    m_value->setObjectName(u"mapsValue"_s);
    m_value->setAccessibleName(tr("Selected value"));
    m_value->setReadOnly(true);
    m_value->setFont(editorFont());
    m_value->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_value->setPlaceholderText(tr("Select a row to view its value."));
    m_value->setFrameShape(QFrame::NoFrame);
    auto *line = new QWidget(body());
    line->setFixedWidth(1);
    line->setBackgroundRole(QPalette::Mid);
    line->setAutoFillBackground(true);
    auto *row = static_cast<QHBoxLayout *>(body()->layout());
    row->setStretch(0, 3);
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
    if (!m_isReading)
        showWhenReady(this, m_monitorService.sharedMaps(), &MapsPanel::showMaps, m_isReading);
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
                  tr("No engine threads are running."),
                  {tr("Thread"), tr("Channel"), tr("Count")},
                  {320, 240}},
                 parent),
      m_monitorService(monitorService), m_channels(channels)
{}

void ThreadsPanel::read()
{
    if (!m_isReading)
        showWhenReady(this, m_monitorService.threadNames(), &ThreadsPanel::showThreads,
                      m_isReading);
}

// Threads with the same name share a row.
void ThreadsPanel::showThreads(const std::vector<QString> &names)
{
    static const QRegularExpression idInName(u"\\s+on\\s.*?\\(([0-9a-fA-F-]{36})\\)"_s);
    std::map<QString, int> counts;
    for (const QString &name : names)
        ++counts[name];
    std::vector<StateRow> rows;
    for (const auto &[name, count] : counts) {
        const QRegularExpressionMatch match = idInName.match(name);
        const QString channel = match.hasMatch() ? m_channels.name(match.captured(1)) : QString();
        const QString thread = channel.isEmpty()
            ? name
            : name.left(match.capturedStart()) + name.mid(match.capturedEnd());
        rows.push_back({name, {thread.simplified(), channel, grouped(count)}});
    }
    setRows(std::move(rows));
}

} // namespace millrace::ui

#include "moc_engine_panels.cpp"
