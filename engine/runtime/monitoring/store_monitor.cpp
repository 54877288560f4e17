// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/store_monitor.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/channel.h"
#include "engine/channel/faults/error_events.h"
#include "engine/db/statement_list.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/store/sql_message_store.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/event_log.h"

namespace millrace {

namespace {

// The sum of these three is below the ten seconds that docs/reference/operations.md promises.
constexpr std::chrono::milliseconds storeProbeInterval{2000};
constexpr std::chrono::milliseconds storeProbeTimeout{6000};
constexpr std::chrono::milliseconds storeRecheckInterval{250};
// Each costs 9 KB, which would be 380 MB a day if every probe made one.
constexpr std::chrono::minutes trialWriteInterval{5};

// Needs the connection, the lock and the permission that a message's commit needs, but leaves
// nothing to write to the disk.
Result<void> commitEmptyUpdate(WriterPool &writers)
{
    auto write = std::make_unique<StatementList>(u"trial write"_s);
    write->add("UPDATE schema_version SET version = version WHERE version < 0");
    return writers.wait(writers.submit(std::move(write)));
}

// Takes the path of a message's commit, and leaves the database as it was.
Result<void> commitTrialWrite(WriterPool &writers)
{
    auto write = std::make_unique<StatementList>(u"trial write"_s);
    // SQLite would skip a single update that changes nothing.
    write->add("UPDATE schema_version SET version = version + 1");
    write->add("UPDATE schema_version SET version = version - 1");
    return writers.wait(writers.submit(std::move(write)));
}

// Tasks, such as storing events, may use another connection, and are not retried if an outage has
// left it unusable. A failure here gets it replaced.
Result<void> runTrialTask(WriterPool &writers)
{
    return writers.write([](SqlConnection &connection) {
        return connection.execute("UPDATE schema_version SET version = version");
    });
}

// Millrace never runs ANALYZE on SQLite, but database tools do. Nothing would update its results,
// so a table that was nearly empty then would be scanned for each query from then on.
Result<void> discardPlannerStatistics(SqlConnection &connection)
{
    if (!connection.execute("SELECT 1 FROM sqlite_stat1 LIMIT 1"))
        return {};
    return connection.execute("DROP TABLE sqlite_stat1; PRAGMA writable_schema = RESET");
}

} // namespace

void StoreMonitor::start(std::optional<DiskReserve> disk)
{
    if (disk)
        m_disk.emplace(*disk);
    m_prober = std::jthread([this](const std::stop_token &token) {
        const ThreadName name(u"Store Probe Thread"_s);
        for (auto pause = storeProbeInterval; sleepUnlessStopped(pause, token);)
            pause = probe() ? storeProbeInterval : storeRecheckInterval;
    });
    m_watchdog = std::jthread([this](const std::stop_token &token) { watch(token); });
}

void StoreMonitor::stop()
{
    m_prober = {};
    m_watchdog = {};
}

QString StoreMonitor::problem() const
{
    const std::lock_guard lock(m_mutex);
    if (m_failures > 1) // One lost connection is not an outage.
        return u"The database cannot be written: "_s + m_lastError;
    return m_successDue.hasExpired() ? u"The database does not answer."_s : QString();
}

bool StoreMonitor::probe()
{
    std::unique_lock lock(m_mutex);
    const bool isRecovering = m_failures > 0;
    if (!isRecovering)
        m_successDue.setRemainingTime(storeProbeTimeout);
    lock.unlock();
    const bool writes = isRecovering || m_writeDue.hasExpired()
        || (m_disk && !m_disk->isWritable());
    if (writes)
        m_writeDue.setRemainingTime(trialWriteInterval);
    Result<void> written = writes ? commitTrialWrite(m_store.writers())
                                  : commitEmptyUpdate(m_store.writers());
    if (written && writes && m_disk)
        (void)m_store.writers().write(discardPlannerStatistics); // It affects only the speed.
    if (written && isRecovering)
        written = runTrialTask(m_store.writers());
    if (written)
        written = m_store.checkJournalAndSpool();
    lock.lock();
    if (written) {
        m_failures = 0;
        m_successDue = QDeadlineTimer(QDeadlineTimer::Forever);
    } else {
        ++m_failures;
        m_lastError = Log::withoutPasswords(written.error().message);
    }
    return written.ok();
}

void StoreMonitor::watch(const std::stop_token &token)
{
    const ThreadName name(u"Store Watchdog Thread"_s);
    for (bool isRunning = true, couldStore = true; isRunning;) {
        isRunning = sleepUnlessStopped(storeRecheckInterval, token);
        const QString reason = problem();
        if (std::exchange(couldStore, reason.isEmpty()) != reason.isEmpty())
            report(reason);
    }
}

void StoreMonitor::report(const QString &reason) const
{
    if (reason.isEmpty()) {
        Log::warning("engine", u"Database available"_s);
        return m_events.publish(auditEvent(u"Database available"_s, {}, {}));
    }
    Log::error("engine", u"Database unavailable"_s, {{"reason", reason}});
    m_events.publish(auditEvent(u"Database unavailable"_s, Error{ErrorCode::Io, reason}, {}));
    for (const ChannelId &id : m_repository.ids()) {
        const std::shared_ptr<Channel> channel = m_deployments.channel(id);
        // A channel whose messages are waiting has told its alerts already.
        if (channel && channel->state() == ChannelState::Started
            && channel->compiled().storeOutage->problem().isEmpty())
            publishSourceError(channel->compiled(), reason);
    }
}

} // namespace millrace
