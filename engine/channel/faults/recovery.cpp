// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/faults/recovery.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/faults/crash_limit.h"
#include "engine/channel/faults/store_outage.h"
#include "engine/channel/faults/unfinished_message.h"
#include "engine/channel/message_processor.h"
#include "engine/channel/queue/queue_correction.h"
#include "engine/channel/reprocessing/stored_content_sender.h"
#include "engine/channel/warnings/late_warnings.h"
#include "engine/model/message/run_record.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <limits>
#include <memory>

namespace millrace {

namespace {

constexpr int unfinishedPage = 10, pendingPage = 10, receivedPage = 100;
constexpr MessageId nothing = std::numeric_limits<MessageId>::max();

MessageId idOf(MessageId id)
{
    return id;
}
MessageId idOf(const ConnectorMessage &message)
{
    return message.messageId;
}

// Iterates over items in message ID order, a page at a time.
template<typename Item>
class Cursor
{
public:
    using Page = std::function<Result<std::vector<Item>>(MessageId after, int limit)>;
    Cursor(Page page, int firstLimit, int limit)
        : m_page(std::move(page)), m_limit(firstLimit), m_nextLimit(limit)
    {}

    // Moves to the first item with an ID greater than `after`.
    Result<void> advance(MessageId after)
    {
        while (!m_items.empty() && idOf(m_items.front()) <= after)
            m_items.pop_front();
        if (!m_items.empty() || m_exhausted)
            return {};
        ASSIGN_OR_RETURN(auto page, m_page(after, m_limit));
        m_limit = m_nextLimit;
        m_items.assign(std::make_move_iterator(page.begin()), std::make_move_iterator(page.end()));
        m_exhausted = m_items.empty();
        return {};
    }
    bool isExhausted() const { return m_items.empty(); }
    MessageId id() const { return m_items.empty() ? nothing : idOf(m_items.front()); }
    Item take() { return std::move(m_items.front()); } // its id stays known until advance()

private:
    const Page m_page;
    int m_limit;
    const int m_nextLimit;
    std::deque<Item> m_items;
    bool m_exhausted = false;
};

class Recovery
{
public:
    // Recovers messages with IDs up to `upTo`. m_received starts with a page of one row, because
    // with a source queue usually only the first row is needed.
    Recovery(const CompiledChannel &compiled, WorkerPool &pool, std::stop_token halted,
             std::unique_ptr<MessageReader> reader, MessageId upTo)
        : m_compiled(compiled), m_pool(pool), m_halted(std::move(halted)),
          m_reader(std::move(reader)), m_upTo(upTo),
          m_received([this](MessageId after, int limit) { return receivedAfter(after, limit); }, 1,
                     receivedPage),
          m_unfinished(
              [this](MessageId after, int limit) {
                  return m_reader->unfinishedIds(m_compiled.config.id, after, m_upTo, limit);
              },
              unfinishedPage, unfinishedPage),
          m_pending(
              [this](MessageId after, int limit) {
                  return m_reader->pendingIds(m_compiled.config.id, after, m_upTo, limit);
              },
              pendingPage, pendingPage)
    {}

    Result<void> run(const std::function<void()> &beforeEach)
    {
        RETURN_IF_ERROR(recoverCorrections(beforeEach));

        MessageId last = 0;
        for (;;) {
            if (m_halted.stop_requested())
                return Error{ErrorCode::Stopped,
                             u"Channel \"%1\" was halted during message recovery"_s.arg(
                                 m_compiled.config.name)};
            if (auto advanced = m_compiled.storeOutage->outlast(m_halted,
                                                                [&] { return advance(last); });
                !advanced)
                return advanced;
            const bool queueContinues = m_receivedLeft <= 0 && m_unfinished.isExhausted()
                && m_pending.isExhausted();
            const MessageId received = queueContinues ? nothing : m_received.id();
            last = std::min({received, m_unfinished.id(), m_pending.id()});
            if (last == nothing)
                break;
            beforeEach();
            recover(last);
        }

        // The interrupted input has proved harmless, so the crash had another cause.
        CrashCounts *const counts = m_compiled.crashCounts;
        if (counts && m_recovered > 0 && !counts->isSourceExhausted(m_compiled.config.id))
            counts->resetSource(m_compiled.config.id);

        if (m_attempted > 0) {
            Log::info("channel", u"Messages were recovered"_s,
                      {{"channel", m_compiled.config.name},
                       {"interruptedBy",
                        m_followsCrash ? u"a crash or a takeover"_s
                                       : u"a halt, a database error or an earlier crash"_s},
                       {"attempted", QString::number(m_attempted)},
                       {"recovered", QString::number(m_recovered)}});
        }
        return {};
    }

private:
    // These cannot be left to the source queue, because the destination queues start before it.
    Result<void> recoverCorrections(const std::function<void()> &beforeEach)
    {
        const auto read = [this] {
            return interruptedCorrections(*m_reader, m_compiled.config.id);
        };
        ASSIGN_OR_RETURN(const auto corrections, m_compiled.storeOutage->outlast(m_halted, read));
        for (const ConnectorMessage &source : corrections) {
            beforeEach();
            const auto process = [&source](MessageProcessor &path) { return path.process(source); };
            count(source.messageId, attempt(source, process));
        }
        return {};
    }

    Result<std::vector<ConnectorMessage>> receivedAfter(MessageId after, int limit)
    {
        ConnectorMessageQuery query;
        query.channelId = m_compiled.config.id;
        query.metaDataId = sourceMetaDataId;
        query.status = MessageStatus::Received;
        query.after = after;
        query.afterPlace = after * queuePlacesPerId;
        query.upTo = m_upTo;
        query.limit = limit;
        ASSIGN_OR_RETURN(auto page, m_reader->connectorMessages(query));
        // A repaired message is out of the order of IDs, so the source queue goes on from there.
        if (!page.empty() && page.front().queuePlace)
            page.clear();
        return page;
    }

    Result<Message> load(MessageId id)
    {
        return m_compiled.storeOutage->outlast(
            m_halted, [&] { return m_reader->load(m_compiled.config.id, id); });
    }

    Result<void> advance(MessageId last)
    {
        RETURN_IF_ERROR(m_received.advance(last));
        RETURN_IF_ERROR(m_unfinished.advance(last));
        return m_pending.advance(last);
    }

    // A message that is both unfinished and has a PENDING destination is recovered once, as
    // unfinished.
    void recover(MessageId id)
    {
        std::shared_ptr<LateWarnings> warnings; // Stored once the message is finished.
        Result<void> done;
        if (id == m_received.id()) {
            --m_receivedLeft;
            ConnectorMessage received = m_received.take();
            if (!canBeFinished(received))
                return markInterrupted(id);
            passCountToSource(received);
            warnings = warnOfUnconfirmedInput(received);
            done = attempt(received, [&](MessageProcessor &path) {
                return path.process(std::move(received));
            });
        } else if (auto message = load(id); !message) {
            done = message.error();
        } else if (!message->connectorMessages.empty()) {
            if (!canBeFinished(message->connectorMessages.front()))
                return markInterrupted(id);
            if (id == m_unfinished.id()) {
                passCountToSource(message->connectorMessages.front());
                warnings = warnOfUnconfirmedInput(message->connectorMessages.front());
            }
            done = finish(*message);
        }
        count(id, done);
    }

    void count(MessageId id, const Result<void> &done)
    {
        ++m_attempted;
        if (done)
            ++m_recovered;
        else
            logUnrecovered(id, done.error());
    }

    Result<void> finish(const Message &message)
    {
        const ConnectorMessage &source = message.connectorMessages.front();
        if (message.messageId != m_unfinished.id())
            return attempt(source,
                           [&](MessageProcessor &path) { return path.finishPending(message); });
        if (runOf(source).storedSends.empty())
            return attempt(source, [&](MessageProcessor &path) { return path.resume(message); });

        return runWithCrashLimit(
            m_compiled, source, m_halted, [&](std::shared_ptr<CrashCount> crashCount) {
                return StoredContentSender(m_compiled, message, m_halted, std::move(crashCount))
                    .recover();
            });
    }

    // Without a source queue, the reply or the removal of the input comes last. So the sender or
    // the reader will offer the message again.
    bool mayBeOfferedAgain(const ConnectorMessage &source) const
    {
        return m_compiled.sourceSettings.respondAfterProcessing
            && !source.sourceMap.contains(MapKey::reprocessed) && runOf(source).storedSends.empty();
    }

    // Setting a message aside does not end the crashes if its input comes back as a new one. This
    // precedes that commit, because another crash may follow at any moment.
    void passCountToSource(const ConnectorMessage &source) const
    {
        CrashCounts *const counts = m_compiled.crashCounts;
        if (counts && counts->isExhausted(source) && mayBeOfferedAgain(source)
            && m_compiled.source->hasOwnInput())
            counts->exhaustSource(m_compiled.config.id);
    }

    // A batch can resume, or has been answered early.
    std::shared_ptr<LateWarnings> warnOfUnconfirmedInput(const ConnectorMessage &source) const
    {
        if (!mayBeOfferedAgain(source) || source.sourceMap.contains(MapKey::batchId)
            || !source.damage.isEmpty())
            return {};

        std::shared_ptr<LateWarnings> warnings = m_compiled.lateWarnings->of(source.messageId);
        const Diagnostic warning = diagnostic("possible-duplicate/recovery"_code);
        if (!m_compiled.warningPolicy.isOff(warning))
            warnings->add({m_compiled.store,
                           storageToFinish(m_compiled, source),
                           {m_compiled.config.id, source.messageId, sourceMetaDataId},
                           warning});
        return warnings;
    }

    // The rows decide, because the storage mode may have been changed since they were stored.
    bool canBeFinished(const ConnectorMessage &source) const
    {
        if (!source.damage.isEmpty())
            return true; // The damage becomes its error.
        if (source.status == MessageStatus::Transformed)
            return source.encoded.has_value();
        if (source.status == MessageStatus::Received && source.raw)
            return true;
        // No destination follows, and the rows do not show whether the maps were stored.
        return m_compiled.storage.messageRecovery;
    }

    void markInterrupted(MessageId id)
    {
        const QString reason =
            u"The message was interrupted by a crash or a halt, and content that it needs is "
            u"missing "
            "from the database, as in the storage modes Raw and Metadata. Check which destinations "
            "have it before you send it again."_s;
        ConnectorMessage source;
        source.messageId = id;
        const Result<void> marked = m_compiled.storeOutage->outlast(
            m_halted, [&] { return failUnfinished(m_compiled, source, reason); });
        if (!marked)
            logUnrecovered(id, marked.error());
    }

    void logUnrecovered(MessageId id, const Error &error) const
    {
        if (!m_halted.stop_requested())
            Log::error("channel", u"A message could not be recovered"_s,
                       {{"channel", m_compiled.config.name},
                        {"message", QString::number(id)},
                        Log::reason(error)});
    }

    Result<void> attempt(const ConnectorMessage &source,
                         const std::function<Result<void>(MessageProcessor &)> &process)
    {
        m_followsCrash |= m_compiled.crashCounts && m_compiled.crashCounts->precedesCrash(source);
        return runWithCrashLimit(
            m_compiled, source, m_halted, [&](std::shared_ptr<CrashCount> crashCount) {
                MessageProcessor path(m_compiled, m_pool, m_halted, std::move(crashCount));
                const Result<void> done = process(path);
                return done && path.response() ? respond(path) : done;
            });
    }

    Result<void> respond(MessageProcessor &path)
    {
        const Delivery delivery = m_compiled.source->respondToRecovered(*path.response(),
                                                                        path.source(), m_halted);
        return path.storeDelivery(delivery).waitForAll();
    }

    const CompiledChannel &m_compiled;
    WorkerPool &m_pool;
    const std::stop_token m_halted;
    const std::unique_ptr<MessageReader> m_reader;
    const MessageId m_upTo;
    Cursor<ConnectorMessage> m_received; // (a) RECEIVED at the source
    Cursor<MessageId> m_unfinished; // (b) Unprocessed, but past the source.
    Cursor<MessageId> m_pending; // (c) with a PENDING destination
    // Without a source queue, each thread may have left one RECEIVED message. Any more are a
    // backlog, which the source queue works off after the channel has started.
    int m_receivedLeft = m_compiled.sourceSettings.respondAfterProcessing
        ? m_compiled.sourceSettings.processingThreads
        : 0;
    int m_attempted = 0;
    int m_recovered = 0;
    bool m_followsCrash = false;
};

} // namespace

Result<void> recoverMessages(const CompiledChannel &compiled, WorkerPool &pool,
                             std::stop_token halted, const std::function<void()> &beforeEach)
{
    if (!compiled.store->mayNeedRecovery(compiled.config.id))
        return {};
    auto reader = compiled.store->openReader();
    const auto highest = compiled.storeOutage->outlast(
        halted, [&] { return reader->highestId(compiled.config.id); });
    if (!highest)
        return highest.error();
    return Recovery(compiled, pool, std::move(halted), std::move(reader), *highest).run(beforeEach);
}

} // namespace millrace
