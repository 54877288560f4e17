// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/lane.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"

#include <system_error>

namespace millrace::kafka {

namespace {

// A listener that cannot commit may have lost its partitions, so it must not get far ahead.
constexpr std::chrono::seconds maxUncommittedTime{1};

bool isWholeRecord(const AwaitedInput &input)
{
    return input.sourceMap.value(MapKey::batchComplete).toText() != u"false";
}

} // namespace

Lane::Lane(Position start, Known known, RecordIntake &intake, std::stop_token halted)
    : m_start(std::move(start)), m_intake(intake), m_halted(std::move(halted)),
      m_known(std::move(known))
{}

Lane::~Lane()
{
    m_closing.request_stop();
    m_givingUp.request_stop();
}

Result<void> Lane::add(Record record)
{
    const qint64 next = record.position.offset + 1;
    return append({std::move(record), next});
}

Result<void> Lane::addEnd(qint64 next)
{
    return append({std::nullopt, next});
}

Result<void> Lane::append(Entry entry)
{
    std::unique_lock lock(m_mutex);
    m_bytes += bytesOf(entry);
    m_entries.push_back(std::move(entry));
    const bool mayBeIdle = m_entries.size() == 1;
    lock.unlock();
    if (mayBeIdle)
        m_changed.notify_all();
    if (m_thread.joinable())
        return {};

    try {
        m_thread = std::jthread([this] { run(); });
    } catch (const std::system_error &error) {
        return Error{ErrorCode::Busy,
                     u"No thread can be started: "_s + QString::fromLocal8Bit(error.what())};
    }
    return {};
}

Lane::Progress Lane::progress() const
{
    const std::lock_guard lock(m_mutex);
    Progress progress{std::nullopt, m_bytes, m_failure};
    if (!m_finished.empty())
        progress.toCommit = Position{m_start.topic, m_start.partition, m_finished.back().next};
    return progress;
}

void Lane::confirm(qint64 next)
{
    {
        const std::lock_guard lock(m_mutex);
        while (!m_finished.empty() && m_finished.front().next <= next)
            m_finished.pop_front();
    }
    m_changed.notify_all();
}

void Lane::close(Clock::time_point deadline)
{
    beginClosing();
    if (!m_thread.joinable())
        return;
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait_until(lock, m_halted, deadline, [this] { return m_hasEnded; });
    }
    m_givingUp.request_stop();
    m_thread.join();

    // After a halt, the next start of the channel finds it in the store.
    DeliveryWatch *const watch = m_intake.watch();
    if (!watch || m_current.messages.empty() || m_halted.stop_requested())
        return;
    const bool isHeld = watch->hold(m_current, m_halted);
    if (!isHeld && isWholeRecord(m_current) && !m_halted.stop_requested()) {
        const std::lock_guard lock(m_mutex);
        m_finished.push_back({positionIn(m_current.sourceMap).offset + 1, m_current.key(), {}});
    }
}

std::set<QString> Lane::finishedKeys() const
{
    const std::lock_guard lock(m_mutex);
    std::set<QString> keys = m_known.finished;
    for (const Finished &each : m_finished)
        keys.insert(each.key);
    return keys;
}

void Lane::run()
{
    const ThreadName name(u"Kafka Receiver for partition %1 of %2"_s.arg(
        QString::number(m_start.partition), m_start.topic));
    const Result<void> outcome = unlessOutOfMemory([this]() -> Result<void> {
        while (const std::optional<Entry> entry = nextEntry()) {
            const Clock::time_point begun = Clock::now();
            const QString key = entry->record ? m_intake.keyOf(*entry->record) : QString();
            RETURN_IF_ERROR(take(*entry, key));
            const std::lock_guard lock(m_mutex);
            m_bytes -= bytesOf(*entry);
            m_finished.push_back({entry->next, key, begun});
        }
        return {};
    });

    const std::lock_guard lock(m_mutex);
    m_failure = outcome;
    m_hasEnded = true;
    m_changed.notify_all();
}

std::optional<Lane::Entry> Lane::nextEntry()
{
    std::unique_lock lock(m_mutex);
    m_changed.wait(lock, m_closing.get_token(), [this] {
        const bool isFarAhead = !m_finished.empty()
            && Clock::now() - m_finished.front().begun > maxUncommittedTime;
        return !m_entries.empty() && !isFarAhead;
    });
    if (m_closing.stop_requested())
        return std::nullopt;
    Entry entry = std::move(m_entries.front());
    m_entries.pop_front();
    return entry;
}

Result<void> Lane::take(const Entry &entry, const QString &key)
{
    // A held input that is not this record has been compacted away, so no other engine can send it.
    while (!m_known.held.empty() && m_known.held.begin()->first < entry.next) {
        m_current = std::move(m_known.held.extract(m_known.held.begin()).mapped());
        m_intake.watch()->release(m_current);
        if (m_current.key() == key && isWholeRecord(m_current))
            m_known.finished.insert(key);
        if (const Result<void> delivered = awaitCurrent(); !delivered) {
            m_known.finished.erase(key);
            return delivered;
        }
    }
    if (!entry.record || m_known.finished.erase(key) > 0)
        return {};

    RETURN_IF_ERROR(m_intake.store(*entry.record, key, m_current, m_closing.get_token()));
    return awaitCurrent();
}

Result<void> Lane::awaitCurrent()
{
    DeliveryWatch *const watch = m_intake.watch();
    const QString waiter = u"Partition %1 of the topic %2"_s.arg(QString::number(m_start.partition),
                                                                 m_start.topic);
    const bool isDelivered = !watch
        || watch->waitForDelivery(m_current, waiter, m_givingUp.get_token());
    if (!isDelivered || m_halted.stop_requested()) // A halt leaves the message unfinished.
        return Error{ErrorCode::Stopped, {}};
    m_current = {};
    return {};
}

qint64 Lane::bytesOf(const Entry &entry)
{
    qint64 bytes = 256; // For the entry itself.
    if (!entry.record)
        return bytes;
    for (const auto &[name, value] : entry.record->headers)
        bytes += name.size() + value.size();
    return bytes + entry.record->value.size() + entry.record->key.value_or(QByteArray()).size();
}

} // namespace millrace::kafka
