// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/prune_scheduler.h"

#include "engine/base/cron_schedule.h"
#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/base/thread_name.h"
#include "engine/channel/channel.h"
#include "engine/model/message/message_document.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/jobs/document_lines.h"
#include "engine/runtime/jobs/message_files.h"
#include "engine/store/data_pruner.h"
#include "engine/store/message_cursor.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/event_log.h"

#include <QDateTime>
#include <QDir>
#include <QElapsedTimer>
#include <QTimeZone>

#include <cerrno>
#include <sys/stat.h>

namespace millrace {

namespace {

constexpr int attempts = 4; // Includes three retries.
constexpr int minBlockSize = 50;
constexpr int maxBlockSize = 10'000;
constexpr qint64 dayMilliseconds = 86'400'000;
const QString prunerCategory = u"pruner"_s;

QString flagText(bool flag)
{
    return flag ? u"true"_s : u"false"_s;
}

std::map<QString, QString> prunerValues(const PrunerSettings &settings)
{
    return {
        {u"enabled"_s, flagText(settings.enabled)},
        {u"schedule"_s, settings.schedule},
        {u"blockSize"_s, QString::number(settings.blockSize)},
        {u"archives"_s, flagText(settings.archives)},
        {u"archiveFolder"_s, settings.archiveFolder},
        {u"eventDays"_s, settings.eventDays ? QString::number(*settings.eventDays) : QString()}};
}

Result<void> check(const PrunerSettings &settings)
{
    if (const auto schedule = CronSchedule::parse(settings.schedule); !schedule)
        return Error{ErrorCode::Invalid, u"The pruner's schedule: "_s + schedule.error().message};
    if (settings.blockSize < minBlockSize || settings.blockSize > maxBlockSize)
        return Error{ErrorCode::Invalid,
                     u"The pruner's block size must be from %1 to %2, not %3"_s.arg(minBlockSize)
                         .arg(maxBlockSize)
                         .arg(settings.blockSize)};
    if (settings.archives && settings.archiveFolder.isEmpty())
        return Error{ErrorCode::Invalid, u"The pruner's archive needs a folder"_s};
    if (settings.eventDays.value_or(0) < 0)
        return Error{ErrorCode::Invalid,
                     u"Events can't be kept for %1 days"_s.arg(*settings.eventDays)};
    return {};
}

// Returns a folder that nobody else has created. The time in `runFolder` does not ensure that:
// clocks are set back, runs and their attempts share a second, and workspaces share an archive.
Result<QString> createArchiveFolder(const QString &runFolder, const ChannelId &channelId)
{
    const QString name = confinedFileName(channelId);
    for (int number = 1;; ++number) {
        const QDir run(number == 1 ? runFolder
                                   : u"%1-%2"_s.arg(runFolder, QString::number(number)));
        RETURN_IF_ERROR(createFolders(run.path(), FileAccess::OwnerOnly));
        const QString path = run.filePath(name);
        if (::mkdir(QFile::encodeName(path).constData(), 0700) == 0) {
            const Result<void> synced = syncFolderOf(path);
            return synced ? Result<QString>(path) : synced.error();
        }
        if (const int error = errno; error != EEXIST || name.isEmpty())
            return Error{ErrorCode::Io, u"%1: %2"_s.arg(path, qt_error_string(error))};
    }
}

// Writes the archive atomically and durably. A damaged message is archived with its intact parts.
Result<void> writeArchive(MessageReader &reader, const ChannelConfig &channel, const SecretKey &key,
                          const std::vector<MessageId> &ids, const QString &path,
                          const std::stop_token &stop)
{
    AtomicFile file(path, FileAccess::OwnerOnly);
    Result<void> state = file.open();
    const auto writeLine = [&](QByteArray plain) -> Result<void> {
        if (stop.stop_requested())
            return Error{ErrorCode::Stopped, u"Halted while archiving"_s};
        Result<QByteArray> line = std::move(plain);
        if (channel.encryption.isAnyEnabled())
            line = key.encryptText(*line);
        return line ? file.write(line->append('\n')) : line.error();
    };

    for (MessageCursor messages(reader, channel.id, ids); state && !messages.atEnd();) {
        const Result<MessageDocument> document = nextDocument(messages, reader);
        if (!document && document.error().code == ErrorCode::NotFound)
            continue; // Deleted in the meantime.
        if (!document)
            return document.error();
        state = writeDocumentLines(*document, writeLine);
    }

    if (state)
        state = file.commit();
    if (!state && state.error().code != ErrorCode::Stopped)
        return Error{ErrorCode::Io,
                     u"The archive %1 can't be written: %2"_s.arg(path, state.error().message)};
    return state;
}

} // namespace

PruneScheduler::PruneScheduler(const ChannelRepository &channels,
                               const DeploymentRegistry &deployments, const Stores &stores,
                               EventBus &bus)
    : m_channels(channels), m_deployments(deployments), m_stores(stores), m_bus(bus)
{}

PruneScheduler::~PruneScheduler()
{
    close();
    m_thread = {}; // Stops and joins the thread.
}

void PruneScheduler::start()
{
    m_thread = std::jthread([this](const std::stop_token &stop) { work(stop); });
}

Result<PrunerSettings> PruneScheduler::settings() const
{
    PrunerSettings settings;
    const auto stored = m_stores.configuration.settings(prunerCategory);
    if (!stored)
        return stored.error();
    const auto text = [&stored](const char *name, const QString &defaultValue) {
        const auto found = stored->find(QString::fromLatin1(name));
        return found == stored->end() ? defaultValue : found->second;
    };
    settings.enabled = text("enabled", {}) == flagText(true);
    settings.schedule = text("schedule", settings.schedule);
    settings.blockSize = text("blockSize", QString::number(settings.blockSize)).toInt();
    settings.archives = text("archives", {}) == flagText(true);
    settings.archiveFolder = text("archiveFolder", {});
    if (const QString days = text("eventDays", {}); !days.isEmpty())
        settings.eventDays = days.toInt();
    return settings;
}

QStringList PruneScheduler::changesTo(const PrunerSettings &wanted) const
{
    const Result<PrunerSettings> current = settings();
    return describeChanges(prunerValues(current ? *current : PrunerSettings()),
                           prunerValues(wanted), ChangedValues::Quoted);
}

Result<void> PruneScheduler::setSettings(const PrunerSettings &settings,
                                         const Original<PrunerSettings> &original)
{
    RETURN_IF_ERROR(check(settings));
    const std::lock_guard saving(m_saveMutex);
    if (original.isRequired()) {
        ASSIGN_OR_RETURN(const PrunerSettings stored, this->settings());
        RETURN_IF_ERROR(original.check(stored));
    }

    for (const auto &[name, value] : prunerValues(settings)) {
        RETURN_IF_ERROR(m_stores.configuration.saveSetting(prunerCategory, name, value));
    }
    {
        const std::lock_guard lock(m_mutex);
        ++m_settingsVersion;
    }
    m_changed.notify_all();
    return {};
}

Result<std::vector<PruneReport>> PruneScheduler::run()
{
    RETURN_IF_ERROR(m_stores.hold.check());
    ASSIGN_OR_RETURN(PrunerSettings settings, this->settings());
    if (settings.archives) {
        ASSIGN_OR_RETURN(const QString local, m_stores.pathMap().toLocal(settings.archiveFolder));
        settings.archiveFolder = local;
    }

    std::stop_token stop;
    {
        const std::lock_guard lock(m_mutex);
        if (m_isClosing)
            return Error{ErrorCode::Stopped, u"The engine is closing"_s};
        if (m_isRunning)
            return Error{ErrorCode::Busy, u"The Data Pruner is running already"_s};
        m_isRunning = true;
        m_halt = newStopSource();
        stop = m_halt.get_token();
    }

    const QString folder = !settings.archives
        ? QString()
        : QDir(settings.archiveFolder)
              .filePath(QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HH-mm-ss"_s));
    std::vector<PruneReport> reports;
    for (const ChannelId &id : m_channels.ids()) {
        // An imported retention period must not delete messages before the user deploys it.
        const ChannelRepository::ConfigPtr trusted = m_channels.trusted(id);
        if (!trusted || stop.stop_requested())
            continue;
        // As in OIE, a retention period applies once it is saved. What is stored depends on the
        // version that runs.
        ChannelConfig channel = *trusted;
        if (const auto deployed = m_deployments.channel(id)) {
            channel.storageMode = deployed->config().storageMode;
            if (deployed->config().encryption.isAnyEnabled())
                channel.encryption = deployed->config().encryption;
        }
        if (channel.storageMode == StorageMode::Disabled
            || (!channel.pruning.metadataDays && !channel.pruning.contentDays))
            continue;
        reports.push_back(
            pruneChannel(channel, settings, channel.pruning.archive ? folder : QString(), stop));
        report(reports.back());
    }

    if (settings.eventDays && !stop.stop_requested())
        pruneEvents(*settings.eventDays);
    const std::lock_guard lock(m_mutex);
    m_isRunning = false;
    return reports;
}

PruneReport PruneScheduler::pruneChannel(const ChannelConfig &channel,
                                         const PrunerSettings &settings,
                                         const QString &archiveFolder, const std::stop_token &stop)
{
    QElapsedTimer timer;
    timer.start();
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto daysAgo = [now](std::optional<int> days) {
        return days ? std::optional<Timestamp>(now - *days * dayMilliseconds) : std::nullopt;
    };
    PruneRules rules;
    rules.channelId = channel.id;
    rules.messagesBefore = daysAgo(channel.pruning.metadataDays);
    if (channel.storageMode != StorageMode::Metadata) // That mode stores no content.
        rules.contentsBefore = daysAgo(channel.pruning.contentDays);
    rules.pruneErrored = channel.pruning.pruneErrored;
    rules.blockSize = settings.blockSize;

    PruneReport report;
    report.channelId = channel.id;
    report.channelName = channel.name;
    report.messagesBefore = rules.messagesBefore;
    report.contentsBefore = rules.contentsBefore;
    PruneStatistics figures;
    DataPruner pruner(m_stores.messages);
    for (int attempt = 1; attempt <= attempts; ++attempt) {
        DataPruner::Archive archive;
        if (!archiveFolder.isEmpty()) {
            archive = [&](MessageReader &reader,
                          const std::vector<MessageId> &ids) -> Result<void> {
                const Result<QString> folder = createArchiveFolder(archiveFolder, channel.id);
                if (!folder)
                    return Error{ErrorCode::Io,
                                 u"The archive can't be written: "_s + folder.error().message};
                const QString path = *folder + u"/messages.jsonl"_s;
                const Result<void> written = writeArchive(reader, channel, m_stores.archiveKey, ids,
                                                          path, stop);
                if (written)
                    report.archives << path;
                else
                    QDir().rmdir(*folder);
                return written;
            };
        }
        const Result<void> pruned = pruner.prune(rules, archive, stop, figures);
        const bool hasNoMessages = !pruned && pruned.error().code == ErrorCode::NotFound;
        report.problem = pruned || hasNoMessages ? QString() : pruned.error().message;
        if (pruned || hasNoMessages || stop.stop_requested())
            break;
    }
    report.messages = figures.messages;
    report.contents = figures.contents;
    report.isHalted = stop.stop_requested();
    report.milliseconds = timer.elapsed();
    return report;
}

void PruneScheduler::report(const PruneReport &report)
{
    QMap<QString, QString> attributes{{u"channelId"_s, report.channelId},
                                      {u"channel"_s, report.channelName},
                                      {u"messages"_s, QString::number(report.messages)},
                                      {u"contents"_s, QString::number(report.contents)},
                                      {u"milliseconds"_s, QString::number(report.milliseconds)}};
    const auto threshold = [&attributes](const char *name, std::optional<Timestamp> time) {
        if (time)
            attributes.insert(QString::fromLatin1(name),
                              QDateTime::fromMSecsSinceEpoch(*time, Qt::UTC).toString(Qt::ISODate));
    };

    threshold("messagesBefore", report.messagesBefore);
    threshold("contentsBefore", report.contentsBefore);
    if (report.isHalted)
        attributes.insert(u"halted"_s, flagText(true));
    if (!report.archives.isEmpty())
        attributes.insert(u"archive"_s, report.archives.join(u';'));
    Result<void> outcome;
    if (!report.problem.isEmpty())
        outcome = Error{ErrorCode::Io, report.problem};
    m_bus.publish(auditEvent(u"Data Pruner"_s, outcome, attributes));
    if (!outcome)
        Log::error("pruner", u"Pruning failed: "_s + report.problem,
                   {{"channel", report.channelName}});
    else
        Log::info("pruner", u"Pruned"_s,
                  {{"channel", report.channelName},
                   {"messages", attributes[u"messages"_s]},
                   {"contents", attributes[u"contents"_s]}});
}

void PruneScheduler::pruneEvents(int days)
{
    const Result<int> pruned = m_stores.events.pruneEvents(QDateTime::currentMSecsSinceEpoch()
                                                           - days * dayMilliseconds);
    if (!pruned)
        Log::error("pruner", u"Events can't be pruned: "_s + pruned.error().message);
    else if (*pruned > 0)
        m_bus.publish(auditEvent(u"Data Pruner"_s, {}, {{u"events"_s, QString::number(*pruned)}}));
}

void PruneScheduler::halt()
{
    std::stop_source halt = newStopSource();
    {
        const std::lock_guard lock(m_mutex);
        halt = m_halt;
    }
    halt.request_stop();
}

void PruneScheduler::close()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isClosing = true;
    }
    halt();
}

void PruneScheduler::work(const std::stop_token &stop)
{
    const ThreadName name(u"Data Pruner Thread"_s);
    std::unique_lock lock(m_mutex);
    while (!stop.stop_requested()) {
        const int version = m_settingsVersion;
        lock.unlock();
        const Result<PrunerSettings> current = settings();
        std::optional<Timestamp> next;
        if (current && current->enabled) {
            if (const auto schedule = CronSchedule::parse(current->schedule))
                next = schedule->next(QDateTime::currentMSecsSinceEpoch(),
                                      QTimeZone::systemTimeZone());
        }
        if (!current)
            Log::error("pruner",
                       u"The pruner's settings can't be read: "_s + current.error().message);
        lock.lock();
        const auto changed = [this, version] { return m_settingsVersion != version; };
        if (!next) {
            m_changed.wait(lock, stop, changed);
            continue;
        }
        const auto due = std::chrono::system_clock::time_point(std::chrono::milliseconds(*next));
        if (m_changed.wait_until(lock, stop, due, changed) || stop.stop_requested())
            continue; // The settings changed, or the engine is closing.
        lock.unlock();
        if (const auto reports = run(); !reports)
            Log::warning("pruner", u"A scheduled run was skipped: "_s + reports.error().message);
        lock.lock();
    }
}

} // namespace millrace
