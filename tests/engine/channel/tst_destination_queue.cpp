// SPDX-License-Identifier: GPL-3.0-or-later
// Tests destination queues: when messages are queued, the order of sending, and stopping a channel.
#include "engine/base/literals.h"
#include "engine/channel/queue/retry_interval.h"
#include "tests/support/forwarding_store.h"
#include "tests/support/nightly.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "tests/support/wait.h"

#include <QtTest>

#include <algorithm>
#include <atomic>
#include <numeric>
#include <thread>

namespace tst_destination_queue {

using namespace millrace;
using namespace millrace::test;

namespace {

const QString queuedText = u"Message queued successfully"_s;

// A peer that notes what it gets, and answers as the test says. Declare it before the harness,
// whose queue threads use it until the harness is destroyed.
class Peer
{
public:
    Send send()
    {
        return [this](const OutgoingMessage &message, std::stop_token stop) {
            {
                const std::lock_guard lock(m_mutex);
                m_attempts.push_back(message.message->messageId);
                threads.insert(ThreadName::current());
            }
            ++attemptCount;
            Response response = answer ? answer(message, stop)
                : isUp                 ? PipelineHarness::sent()
                                       : down();
            if (response.status == MessageStatus::Sent) {
                const std::lock_guard lock(m_mutex);
                m_got.push_back(message.value("template"));
            }
            return response;
        };
    }
    static Response down()
    {
        return PipelineHarness::failed(MessageStatus::Queued, u"unreachable"_s);
    }

    std::vector<QByteArray> got() const
    {
        const std::lock_guard lock(m_mutex);
        return m_got;
    }
    std::vector<MessageId> attempts() const
    {
        const std::lock_guard lock(m_mutex);
        return m_attempts;
    }

    std::atomic<bool> isUp = true;
    Waitable<int> attemptCount;
    Send answer; // before deploy()
    std::set<QString> threads;

private:
    mutable std::mutex m_mutex;
    std::vector<QByteArray> m_got;
    std::vector<MessageId> m_attempts;
};

// Notes the transactions of a channel, and fails some.
class WatchedStore : public ForwardingStore
{
public:
    using ForwardingStore::ForwardingStore;
    CommitTicket submit(WriteBatch batch, Durability durability) override
    {
        {
            const std::lock_guard lock(m_mutex);
            m_seen.push_back(batch.transaction());
        }
        if (batch.transaction() == fails && left.fetch_sub(1) > 0)
            return {};
        return ForwardingStore::submit(std::move(batch), durability);
    }
    Result<void> wait(const CommitTicket &ticket) override
    {
        return ticket.isValid() ? ForwardingStore::wait(ticket)
                                : Result<void>(Error{ErrorCode::Io, u"database or disk is full"_s});
    }
    qsizetype count(Transaction transaction) const
    {
        const std::lock_guard lock(m_mutex);
        return std::count(m_seen.begin(), m_seen.end(), transaction);
    }

    Transaction fails = Transaction::Other;
    std::atomic<int> left = 0;

private:
    mutable std::mutex m_mutex;
    std::vector<Transaction> m_seen;
};

struct QueueHarness : PipelineHarness
{
    using Settings = std::vector<std::pair<QByteArray, QByteArray>>;

    // A destination whose queue is on: "always", unless the settings say otherwise; tried again at
    // once.
    ConnectorConfig &addQueue(Peer &peer, const Settings &settings = {})
    {
        addDestination(u"queue%1"_s.arg(config.destinations.size() + 1), peer.send());
        set(config.destinations.back(), {{"queueEnabled", "true"}, {"retryIntervalMillis", "0"}});
        set(config.destinations.back(), settings);
        return config.destinations.back();
    }
    static void set(ConnectorConfig &destination, const Settings &settings)
    {
        for (const auto &[name, value] : settings)
            destination.properties.set("destinationConnectorProperties/" + name, value);
    }
    ConnectorMessage row(MessageId id, MetaDataId md = 1)
    {
        const Message message = load(id);
        const ConnectorMessage *found = connectorMessage(message, md);
        return found ? *found : ConnectorMessage{};
    }
    MessageStatus status(MessageId id, MetaDataId md = 1) { return row(id, md).status; }
    qint64 queued(MetaDataId md = 1)
    {
        return store().statistics(config.id).connectors[md].lifetime.queued;
    }
    bool isEmpty() { return channel().compiled().destinations[0]->queue()->isEmpty(); }
    DestinationQueue::Retries retries()
    {
        return channel().compiled().destinations[0]->queue()->retries();
    }
    WatchedStore &watch()
    {
        useStore([this](MessageStore &real) {
            auto watched = std::make_unique<WatchedStore>(real);
            m_watched = watched.get();
            return watched;
        });
        return *m_watched;
    }

private:
    WatchedStore *m_watched = nullptr;
};

} // namespace

class TestDestinationQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void alwaysQueuesAndSendsFromItsThread();
    void onFailureTriesFirstAndDoesNotJumpTheQueue();
    void afterADirectAttemptTheQueueWaits();
    void allDirectAttemptsAreStoredAtOnce();
    void anErrorIsNotQueued();
    void aQueueThatTriesAgainWarnsOnce();
    void aQueuedMessageDoesNotStopTheChain();
    void sendsContentBuiltWhenQueued();
    void regeneratedTemplatesAreThoseOfNow();
    void anotherTypeOfConnectorCannotSendIt();
    void cannotSendUntransformedMessage();
    void filterAndTransformerRunAtEachAttempt();
    void aFilterMayRejectOnARetry();
    void clearsErrorOfEarlierAttempt();
    void pendingIsCommittedBeforeTheResponseTransformer();
    void aResponseTransformerMayQueue();
    void doesNotRetryDeletedMessage();
    void doublesIntervalOnlyForBackoff();
    void retriesAfterStoreFailure();
    void doesNotResendPendingAfterFailure();
    void theHeadBlocksWithoutRotation();
    void rotationSkipsFailuresAndWaitsAfterEachPass();
    void messageBeyondTheBufferIsSent();
    void stopWakesAThreadThatWaits();
    void retryNowSendsEachMessageOnceAndInOrder();
    void retryNowDuringAnAttemptIsNotLost_data();
    void retryNowDuringAnAttemptIsNotLost();
    void retryNowEndsOnlyOneInterval();
    void retryNowWakesEveryThread();
    void retryNowNeedsARunningQueue();
    void listsTheSendInProgress();
    void haltCutsASendAndLeavesItQueued();
    void keepsSendingWhilePaused();
    void restartResumesInOrder();
    void aDestinationStopsAndStartsAlone();
    void withoutAQueueADestinationDoesNotStopAlone();
    void backlogOfASwitchedOffQueueStays();
    void orderPerKeyWithSeveralThreads_data();
    void orderPerKeyWithSeveralThreads();
    void removesContentOnCompletion_data();
    void removesContentOnCompletion();
    void aPartialRepairKeepsTheContentForTheOtherDestination();
    void aStorageModeThatKeepsTooLittleIsRefused_data();
    void aStorageModeThatKeepsTooLittleIsRefused();
};

void TestDestinationQueue::alwaysQueuesAndSendsFromItsThread()
{
    Peer peer;
    QueueHarness h;
    Waitable<bool> goOn = false;
    peer.answer = [&goOn](const OutgoingMessage &, std::stop_token stop) {
        goOn.waitFor(true, stop);
        return PipelineHarness::sent("thanks");
    };
    h.addQueue(peer);
    QVERIFY(h.deploy());
    const QString thread = u"Destination Queue Thread 1 on Test channel (%1), queue1 (1)"_s.arg(
        h.config.id);
    QTRY_COMPARE_WITH_TIMEOUT(std::ranges::count(ThreadName::all(), thread), 1, pollTimeoutMs);

    const Message message = h.process("hello"); // does not wait for the peer
    QVERIFY(message.processed);
    QCOMPARE(h.connectorMessage(message, 1)->status, MessageStatus::Queued);
    QCOMPARE(h.connectorMessage(message, 1)->sendAttempts, 0);
    QVERIFY(h.connectorMessage(message, 1)->sent->data.contains("<template>hello</template>"));
    QCOMPARE(h.connectorMessage(message, 1)->encoded->data, QByteArray("hello"));
    QVERIFY(!h.connectorMessage(message, 1)->response);
    const auto *response = h.connectorMessage(message, 0)->responseMap.value(u"d1"_s).response();
    QVERIFY(response);
    QCOMPARE(response->status, MessageStatus::Queued);
    QCOMPARE(response->statusMessage, queuedText);
    QCOMPARE(h.queued(), 1);
    QVERIFY(peer.attemptCount.waitForAtLeast(1));
    QCOMPARE(peer.attempts().size(), size_t(1));
    QVERIFY(peer.threads.contains(
        u"Test Destination Process Thread on Test channel (%1), queue1 (1)"_s.arg(h.config.id)));

    goOn = true;
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    const ConnectorMessage sent = h.row(1);
    QCOMPARE(sent.sendAttempts, 1);
    QCOMPARE(sent.response->message, QByteArray("thanks"));
    QVERIFY(sent.sendDate > 0 && sent.responseDate >= sent.sendDate);
    QCOMPARE(sent.responseMap.value(u"d1"_s).response()->status, MessageStatus::Sent);
    QCOMPARE(h.row(1, 0).responseMap.value(u"d1"_s).response()->status,
             MessageStatus::Queued); // is not revised
    QCOMPARE(h.queued(), 0);
    QCOMPARE(peer.got(), std::vector<QByteArray>{"hello"});
}

void TestDestinationQueue::onFailureTriesFirstAndDoesNotJumpTheQueue()
{
    Peer peer;
    QueueHarness h;
    h.addQueue(peer, {{"sendFirst", "true"}});
    QVERIFY(h.deploy());
    QCOMPARE(h.connectorMessage(h.process("1"), 1)->status, MessageStatus::Sent); // at once
    peer.isUp = false;
    h.process("2");
    h.process("3");
    QVERIFY(h.waitForCommit([&] { return h.row(2).sendAttempts > 2; }));
    QCOMPARE(h.status(2), MessageStatus::Queued);
    QCOMPARE(h.status(3), MessageStatus::Queued);
    QCOMPARE(h.row(3).sendAttempts, 0);
    QVERIFY(!h.row(3).response);
    peer.isUp = true;
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(3), MessageStatus::Sent);
    QCOMPARE(peer.got(), (std::vector<QByteArray>{"1", "2", "3"}));
    QCOMPARE(h.row(3).sendAttempts, 1);
    QVERIFY(h.waitForQueues());
    QVERIFY(h.isEmpty());
    QCOMPARE(h.connectorMessage(h.process("4"), 1)->status, MessageStatus::Sent); // at once again
}

void TestDestinationQueue::afterADirectAttemptTheQueueWaits()
{
    Peer peer;
    QueueHarness h;
    peer.answer = [&peer](const OutgoingMessage &, std::stop_token) {
        return peer.attempts().size() == 2 ? PipelineHarness::sent() : Peer::down();
    };
    h.addQueue(peer, {{"sendFirst", "true"}, {"retryIntervalMillis", "3600000"}});
    QVERIFY(h.deploy());
    h.process("1");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1),
             MessageStatus::Sent); // but not at the first message after a start (case resp_d2)
    QVERIFY(h.isEmpty());
    QCOMPARE(h.connectorMessage(h.process("2"), 1)->sendAttempts, 1);
    h.channel().stop();
    QCOMPARE(peer.attempts(), (std::vector<MessageId>{1, 1, 2}));
    QCOMPARE(h.row(2).sendAttempts, 1);
    QCOMPARE(h.row(2).response->status, MessageStatus::Queued);
}

void TestDestinationQueue::allDirectAttemptsAreStoredAtOnce()
{
    Peer peer;
    QueueHarness h;
    WatchedStore &store = h.watch();
    peer.answer = [&peer](const OutgoingMessage &, std::stop_token) {
        return peer.attempts().size() == 4 ? PipelineHarness::sent() : Peer::down();
    };
    h.addQueue(peer, {{"sendFirst", "true"}, {"retryCount", "2"}});
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    QCOMPARE(h.row(1).sendAttempts, 4);
    QCOMPARE(store.count(Transaction::Destination), 1);
    QCOMPARE(store.count(Transaction::Queued), 1);
}

void TestDestinationQueue::aQueueThatTriesAgainWarnsOnce()
{
    Peer peer;
    QueueHarness h;
    peer.answer = [&peer](const OutgoingMessage &, std::stop_token) {
        Response unreached = Peer::down();
        unreached.failure = SendResult::NotSent;
        return peer.attempts().size() == 4 ? PipelineHarness::sent() : unreached;
    };
    h.addQueue(peer);
    QVERIFY(h.deploy());
    const std::vector<LogEntry> before = Log::after(0);
    h.process("x");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    std::vector<LogEntry> lines = Log::after(before.empty() ? 0 : before.back().number);
    std::erase_if(lines, [](const LogEntry &line) { return line.level < LogLevel::Warning; });
    QCOMPARE(lines.size(), size_t(1));
    QCOMPARE(lines[0].level, LogLevel::Warning);
    QCOMPARE(lines[0].text, u"A message could not be sent and remains queued"_s);
    QCOMPARE(lines[0].field(u"connector"), u"queue1"_s);
}

void TestDestinationQueue::anErrorIsNotQueued()
{
    Peer peer;
    QueueHarness h;
    peer.answer = [](const OutgoingMessage &, std::stop_token) {
        return PipelineHarness::failed(MessageStatus::Error, u"no"_s);
    };
    h.addQueue(peer, {{"sendFirst", "true"}});
    h.addQueue(peer);
    QVERIFY(h.deploy());
    QCOMPARE(h.connectorMessage(h.process("x"), 1)->status, MessageStatus::Error);
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1, 2), MessageStatus::Error);
    QCOMPARE(h.row(1, 2).processingError, u"no"_s);
}

void TestDestinationQueue::aQueuedMessageDoesNotStopTheChain()
{
    for (const QByteArray sendFirst : {"false", "true"}) {
        Peer peer;
        QueueHarness h;
        peer.isUp = false;
        h.addQueue(peer, {{"sendFirst", sendFirst}, {"retryIntervalMillis", "3600000"}});
        h.addDestination(u"next"_s, [](const OutgoingMessage &, std::stop_token) {
            return PipelineHarness::sent();
        });
        h.config.destinations[1].transformer.steps = {PipelineHarness::script(
            "channelMap.put('seen', String(responseMap.get('d1').getStatus()));")};
        QVERIFY(h.deploy());
        const Message message = h.process("x");
        QCOMPARE(h.connectorMessage(message, 1)->status, MessageStatus::Queued);
        QCOMPARE(h.connectorMessage(message, 2)->status, MessageStatus::Sent);
        QCOMPARE(h.connectorMessage(message, 2)->channelMap.value(u"seen"_s).toText(), u"QUEUED"_s);
    }
}

void TestDestinationQueue::sendsContentBuiltWhenQueued()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("x\ry");
    h.channel().stop();
    h.config.destinations[0].properties.set("template", "new ${message.encodedData}");
    peer.isUp = true;
    QVERIFY(h.deploy());
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    QCOMPARE(peer.got(), std::vector<QByteArray>{"x\ry"});
}

void TestDestinationQueue::regeneratedTemplatesAreThoseOfNow()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"regenerateTemplate", "true"}});
    QVERIFY(h.deploy());
    h.process("x");
    h.channel().stop();
    h.config.destinations[0].properties.set("template", "new ${message.encodedData}");
    peer.isUp = true;
    QVERIFY(h.deploy());
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    QCOMPARE(peer.got(), std::vector<QByteArray>{"new x"});
    QVERIFY(h.row(1).sent->data.contains("<template>new x</template>"));
}

void TestDestinationQueue::anotherTypeOfConnectorCannotSendIt()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("x");
    h.channel().stop();
    h.config.destinations[0].properties.attributes = {{"class", "test.Other"}};
    peer.isUp = true;
    QVERIFY(h.deploy());
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Error);
    const ConnectorMessage row = h.row(1);
    QVERIFY(row.processingError.startsWith(u"Mismatched connector properties"_s));
    QVERIFY(row.processingError.contains(u"test.Destination"_s)
            && row.processingError.contains(u"test.Other"_s));
    QVERIFY(peer.got().empty());
    QCOMPARE(h.queued(), 0);
}

void TestDestinationQueue::cannotSendUntransformedMessage()
{
    Peer peer;
    QueueHarness h;
    h.addQueue(peer, {{"regenerateTemplate", "true"}, {"includeFilterTransformer", "true"}});
    h.config.destinations[0].transformer.steps = {PipelineHarness::script("throw 'not reached';")};
    QVERIFY(h.deploy());
    QVERIFY(h.channel().stopConnector(1)); // so that it stays as it was queued
    const Message message = h.process("x");
    const ConnectorMessage &row = *h.connectorMessage(message, 1);
    QCOMPARE(row.status, MessageStatus::Queued);
    QVERIFY(!row.sent && !row.encoded && !row.transformed);
    QCOMPARE(row.raw->data, QByteArray("x"));
    h.channel().stop();
    QueueHarness::set(h.config.destinations[0], {{"includeFilterTransformer", "false"}});
    QVERIFY(h.deploy());
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Error);
    QVERIFY(h.row(1).processingError.startsWith(u"Queued message has not yet been transformed"_s));
}

void TestDestinationQueue::filterAndTransformerRunAtEachAttempt()
{
    Peer peer;
    QueueHarness h;
    peer.answer = [&peer](const OutgoingMessage &, std::stop_token) {
        return peer.attempts().size() < 3 ? Peer::down() : PipelineHarness::sent();
    };
    h.addQueue(peer, {{"regenerateTemplate", "true"}, {"includeFilterTransformer", "true"}});
    h.config.destinations[0].transformer.steps = {PipelineHarness::script(
        "var n = (globalChannelMap.get('n') || 0) + 1; globalChannelMap.put('n', n); "
        "channelMap.put('n', n); msg = msg + n;")};
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    const ConnectorMessage row = h.row(1);
    QCOMPARE(peer.got(), std::vector<QByteArray>{"x3"}); // from raw each time
    QCOMPARE(row.encoded->data, QByteArray("x3"));
    QCOMPARE(row.channelMap.value(u"n"_s).toText(), u"3.0"_s);
    QCOMPARE(row.sendAttempts, 3);
}

void TestDestinationQueue::aFilterMayRejectOnARetry()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"regenerateTemplate", "true"}, {"includeFilterTransformer", "true"}});
    h.config.destinations[0].filter.rules = {
        PipelineHarness::script("var n = (globalChannelMap.get('n') || 0) + 1; "
                                "globalChannelMap.put('n', n); return n < 2;")};
    h.config.destinations[0].filter.rules[0].className =
        "com.mirth.connect.plugins.javascriptrule.JavaScriptRule";
    h.addQueue(peer, {{"regenerateTemplate", "true"}, {"includeFilterTransformer", "true"}});
    h.config.destinations[1].transformer.steps = {PipelineHarness::script("throw 'broken';")};
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Filtered);
    const ConnectorMessage row = h.row(1);
    QCOMPARE(row.sendAttempts, 1);
    QVERIFY(row.sent && row.response); // of the first attempt
    QVERIFY(row.processingError.isEmpty());
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1, 2), MessageStatus::Error);
    QVERIFY(h.row(1, 2).processingError.contains(u"broken"_s));
    QCOMPARE(h.row(1, 2).sendAttempts, 0);
}

void TestDestinationQueue::clearsErrorOfEarlierAttempt()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.waitForCommit([&] { return h.row(1).processingError == u"unreachable"_s; }));
    QCOMPARE(h.row(1).errorCode(), 1);
    peer.isUp = true;
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    QCOMPARE(h.row(1).processingError, QString());
    MessageQuery all;
    all.channelId = h.config.id;
    const auto page = h.store().openReader()->find(all);
    QVERIFY(page);
    QCOMPARE(page->messages.at(0).connectors.at(1).errorCode, 0); // the row's, not only the content
}

void TestDestinationQueue::pendingIsCommittedBeforeTheResponseTransformer()
{
    Peer peer;
    QueueHarness h;
    WatchedStore &store = h.watch();
    h.addQueue(peer);
    h.config.destinations[0].responseTransformer->steps = {
        PipelineHarness::script("channelMap.put('done', 'yes');")};
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    QCOMPARE(h.row(1).channelMap.value(u"done"_s).toText(), u"yes"_s);
    QCOMPARE(store.count(Transaction::QueuedPending), 1);
    QCOMPARE(store.count(Transaction::Queued), 1);
}

void TestDestinationQueue::aResponseTransformerMayQueue()
{
    Peer peer;
    QueueHarness h;
    h.addQueue(peer, {{"sendFirst", "true"}});
    h.config.destinations[0].responseTransformer->steps = {PipelineHarness::script(
        "var n = (globalChannelMap.get('n') || 0) + 1; globalChannelMap.put('n', n); if (n < 4) "
        "responseStatus = QUEUED;")};
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    QCOMPARE(h.row(1).sendAttempts, 4);
    QCOMPARE(h.queued(), 0);
}

void TestDestinationQueue::doesNotRetryDeletedMessage()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"retryIntervalMillis", "3600000"}});
    QVERIFY(h.deploy());
    h.process("1");
    h.process("2");
    h.channel().stop();

    std::vector<MessageId> attempts;
    DestinationQueue::Options options;
    options.channelId = h.config.id;
    options.metaDataId = 1;
    options.settings.retryIntervalMillis = 0;
    DestinationQueue queue(options);
    const auto attempt = [&](ConnectorMessage &message) {
        attempts.push_back(message.messageId);
        if (!h.store().removeMessages({h.config.id, {message.messageId}}))
            return DestinationQueue::Outcome::Failed;
        queue.buffer().invalidate();
        return attempts.size() == 1 ? DestinationQueue::Outcome::Queued
                                    : DestinationQueue::Outcome::Ended;
    };
    QVERIFY(queue.load(h.store()));
    QVERIFY(queue.start(h.store(), attempt, {}));
    QVERIFY(queue.buffer().waitUntilEmpty(std::chrono::steady_clock::now()
                                          + std::chrono::milliseconds(pollTimeoutMs)));
    queue.stop();
    QCOMPARE(attempts, (std::vector<MessageId>{1, 2}));
}

void TestDestinationQueue::doublesIntervalOnlyForBackoff()
{
    using std::chrono::minutes;
    RetryInterval interval(minutes(3));
    for (const int expected : {6, 12, 15, 15}) {
        interval.backOff();
        QCOMPARE(interval.next(), RetryInterval::Duration(minutes(expected)));
    }
    QCOMPARE(interval.next(), RetryInterval::Duration(minutes(3)));
    interval.backOff();
    interval.reset();
    QCOMPARE(interval.next(), RetryInterval::Duration(minutes(3)));

    // A longest interval makes each failure a reason to back off.
    RetryInterval limited(minutes(3), minutes(40));
    for (const int expected : {3, 6, 12, 24, 40, 40})
        QCOMPARE(limited.next(), RetryInterval::Duration(minutes(expected)));
    limited.reset();
    for (const int expected : {3, 6})
        QCOMPARE(limited.next(), RetryInterval::Duration(minutes(expected)));
}

void TestDestinationQueue::retriesAfterStoreFailure()
{
    Peer peer;
    QueueHarness h;
    WatchedStore &store = h.watch();
    store.fails = Transaction::Queued;
    store.left = 2;
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("1");
    h.process("2");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(2), MessageStatus::Sent);
    QCOMPARE(peer.got(), (std::vector<QByteArray>{"1", "2"}));
    QCOMPARE(h.row(1).sendAttempts, 1);
}

// The response is stored but its transformation is not. Processing must resume without a restart
// when the disk recovers.
void TestDestinationQueue::doesNotResendPendingAfterFailure()
{
    for (const char *rotate : {"false", "true"}) {
        Peer peer;
        QueueHarness h;
        WatchedStore &store = h.watch();
        store.fails = Transaction::Queued;
        store.left = 2;
        h.addQueue(peer, {{"rotate", rotate}});
        h.config.destinations[0].responseTransformer->steps = {
            PipelineHarness::script("channelMap.put('done', 'yes');")};
        QVERIFY(h.deploy());
        h.process("1");
        h.process("2");
        QVERIFY(h.waitForQueues());
        QCOMPARE(h.status(2), MessageStatus::Sent);
        QCOMPARE(h.status(1), MessageStatus::Sent);
        QCOMPARE(peer.got(), (std::vector<QByteArray>{"1", "2"}));
        QCOMPARE(h.row(1).channelMap.value(u"done"_s).toText(), u"yes"_s);
        QCOMPARE(h.queued(), 0);
    }
}

void TestDestinationQueue::theHeadBlocksWithoutRotation()
{
    Peer peer;
    QueueHarness h;
    peer.answer = [&peer](const OutgoingMessage &m, std::stop_token) {
        return m.message->messageId == 1 && !peer.isUp ? Peer::down() : PipelineHarness::sent();
    };
    peer.isUp = false;
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("1");
    h.process("2");
    QVERIFY(h.waitForCommit([&] { return h.row(1).sendAttempts > 2; }));
    QCOMPARE(h.status(2), MessageStatus::Queued);
    peer.isUp = true;
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(2), MessageStatus::Sent);
    QCOMPARE(peer.got(), (std::vector<QByteArray>{"1", "2"}));
}

void TestDestinationQueue::rotationSkipsFailuresAndWaitsAfterEachPass()
{
    Peer peer;
    QueueHarness h;
    Waitable<bool> goOn = false;
    peer.answer = [&goOn](const OutgoingMessage &m, std::stop_token stop) {
        goOn.waitFor(true, stop);
        return m.message->messageId == 1 ? Peer::down() : PipelineHarness::sent();
    };
    h.addQueue(peer, {{"rotate", "true"}, {"retryIntervalMillis", "3600000"}});
    QVERIFY(h.deploy());
    for (const char *text : {"1", "2", "3"})
        h.process(text);
    goOn = true;
    QVERIFY(h.waitForCommit([&] { return h.status(3) == MessageStatus::Sent; })); // without waiting
    QCOMPARE(h.status(2), MessageStatus::Sent);
    QCOMPARE(h.status(1), MessageStatus::Queued);
    h.channel().stop(); // it waits now, and is woken
    QCOMPARE(peer.attempts(), (std::vector<MessageId>{1, 2, 3}));
}

void TestDestinationQueue::messageBeyondTheBufferIsSent()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"queueBufferSize", "3"}});
    QVERIFY(h.deploy());
    std::vector<QByteArray> all;
    for (int i = 1; i <= 11; ++i) {
        all.push_back(QByteArray::number(i));
        h.process(all.back());
    }
    QCOMPARE(h.queued(), 11);
    peer.isUp = true;
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.queued(), 0);
    QCOMPARE(peer.got(), all);
}

void TestDestinationQueue::retryNowSendsEachMessageOnceAndInOrder()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"retryIntervalMillis", "3600000"}});
    QVERIFY(h.deploy());
    std::vector<QByteArray> contents;
    for (int number = 1; number <= 30; ++number)
        h.process(contents.emplace_back(QByteArray::number(number)));
    QVERIFY(h.waitForSends(1));
    peer.isUp = true;
    {
        std::vector<std::jthread> users;
        for (int user = 0; user < 3; ++user) {
            users.emplace_back([&h](const std::stop_token &stop) {
                while (!stop.stop_requested() && h.channel().retryQueue(1))
                    std::this_thread::yield();
            });
        }
        QVERIFY(h.waitForQueues());
    }
    QCOMPARE(peer.got(), contents);
    QCOMPARE(peer.attempts().size(), contents.size() + 1);
    QVERIFY(!h.retries().isRetrying);
}

void TestDestinationQueue::retryNowDuringAnAttemptIsNotLost_data()
{
    QTest::addColumn<QByteArray>("rotates");
    QTest::addColumn<std::vector<MessageId>>("attempts");
    QTest::newRow("strict") << QByteArray("false") << std::vector<MessageId>{1, 1, 2};
    QTest::newRow("rotating") << QByteArray("true") << std::vector<MessageId>{1, 2, 1};
}

void TestDestinationQueue::retryNowDuringAnAttemptIsNotLost()
{
    QFETCH(QByteArray, rotates);
    Peer peer;
    QueueHarness h;
    Waitable<bool> goOn = false;
    peer.answer = [&](const OutgoingMessage &, std::stop_token stop) {
        goOn.waitFor(true, stop);
        return peer.attemptCount.load() == 1 ? Peer::down() : PipelineHarness::sent();
    };
    h.addQueue(peer, {{"rotate", rotates}, {"retryIntervalMillis", "3600000"}});
    QVERIFY(h.deploy());
    h.process("1");
    h.process("2");
    QVERIFY(peer.attemptCount.waitFor(1));
    QVERIFY(h.channel().retryQueue(1));
    QCOMPARE(peer.attemptCount.load(), 1); // Nothing is sent beside the attempt in progress.
    goOn = true;
    QVERIFY(h.waitForQueues());
    QTEST(peer.attempts(), "attempts");
}

void TestDestinationQueue::retryNowEndsOnlyOneInterval()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"retryIntervalMillis", "3600000"}});
    QVERIFY(h.deploy());
    QVERIFY(h.channel().retryQueue(1)); // It does not apply to later failures.
    const Timestamp began = QDateTime::currentMSecsSinceEpoch();
    h.process("1");
    for (int attempts = 1; attempts <= 3; ++attempts) {
        QVERIFY(h.waitForSends(attempts));
        QTRY_VERIFY_WITH_TIMEOUT(h.retries().next >= began + 3'600'000, pollTimeoutMs);
        QVERIFY(h.retries().isRetrying);
        QCOMPARE(peer.attemptCount.load(), attempts);
        if (attempts < 3)
            QVERIFY(h.channel().retryQueue(1));
    }
    h.channel().stop();
    QCOMPARE(peer.attemptCount.load(), 3);
    QCOMPARE(h.retries().next, 0);
    QVERIFY(!h.retries().isRetrying);
}

void TestDestinationQueue::retryNowWakesEveryThread()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"threadCount", "3"}, {"retryIntervalMillis", "3600000"}});
    QVERIFY(h.deploy());
    for (const char *text : {"1", "2", "3"})
        h.process(text);
    QVERIFY(h.waitForSends(3));
    peer.isUp = true;
    QVERIFY(h.channel().retryQueue(1));
    QVERIFY(h.waitForQueues());
    std::vector<QByteArray> got = peer.got();
    std::ranges::sort(got);
    QCOMPARE(got, (std::vector<QByteArray>{"1", "2", "3"}));
}

void TestDestinationQueue::retryNowNeedsARunningQueue()
{
    Peer peer;
    QueueHarness h;
    h.addQueue(peer);
    h.addDestination(u"direct"_s, peer.send());
    QVERIFY(h.deploy());
    QCOMPARE(h.channel().retryQueue(2).error().message, u"Destination \"direct\" has no queue"_s);
    QCOMPARE(h.channel().retryQueue(3).error().code, ErrorCode::NotFound);
    QVERIFY(h.channel().stopConnector(1));
    QCOMPARE(h.channel().retryQueue(1).error().message, u"Destination \"queue1\" is stopped"_s);
    h.channel().stop();
    QCOMPARE(h.channel().retryQueue(1).error().code, ErrorCode::Invalid);
}

void TestDestinationQueue::listsTheSendInProgress()
{
    Peer peer;
    QueueHarness h;
    Waitable<bool> goOn = false;
    peer.answer = [&goOn](const OutgoingMessage &, std::stop_token stop) {
        goOn.waitFor(true, stop);
        return PipelineHarness::sent();
    };
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("1");
    QVERIFY(peer.attemptCount.waitFor(1));
    const WorkList &work = *h.channel().compiled().work;
    QVERIFY(work.runningFor({}) == (std::vector<ChannelWork>{{ChannelWork::Kind::Sending, 1, 1}}));
    QVERIFY(work.runningFor(std::chrono::hours(1)).empty());
    goOn = true;
    QVERIFY(h.waitForQueues());
    QVERIFY(work.runningFor({}).empty());
}

void TestDestinationQueue::stopWakesAThreadThatWaits()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"retryIntervalMillis", "3600000"}});
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.waitForCommit([&] { return h.row(1).sendAttempts == 1; }));
    h.channel().stop();
    QCOMPARE(h.status(1), MessageStatus::Queued);
    QVERIFY(std::ranges::none_of(ThreadName::all(), [](const QString &name) {
        return name.startsWith(QLatin1String("Destination Queue"));
    }));
}

void TestDestinationQueue::haltCutsASendAndLeavesItQueued()
{
    Peer peer;
    QueueHarness h;

    peer.answer = [&](const OutgoingMessage &, std::stop_token stop) {
        waitForStop(stop);
        return Peer::down();
    };
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(peer.attemptCount.waitForAtLeast(1));
    QCOMPARE(peer.attempts().size(), size_t(1));
    h.channel().halt();
    QCOMPARE(h.status(1), MessageStatus::Queued);
    QCOMPARE(h.row(1).sendAttempts, 1);
    QCOMPARE(h.row(1).sendResult, SendResult::MayHaveArrived);
    QCOMPARE(h.queued(), 1);
}

void TestDestinationQueue::keepsSendingWhilePaused()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.channel().pause());
    peer.isUp = true;
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
}

void TestDestinationQueue::restartResumesInOrder()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer, {{"sendFirst", "true"}});
    QVERIFY(h.deploy());
    for (const char *text : {"1", "2", "3"})
        h.process(text);
    h.channel().stop();
    const int attempts = h.row(1).sendAttempts;
    QVERIFY(h.channel().start());
    h.process("4"); // does not overtake the backlog
    QVERIFY(h.waitForCommit([&] { return h.row(1).sendAttempts > attempts; })); // goes on counting
    peer.isUp = true;
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(4), MessageStatus::Sent);
    QCOMPARE(peer.got(), (std::vector<QByteArray>{"1", "2", "3", "4"}));
}

void TestDestinationQueue::aDestinationStopsAndStartsAlone()
{
    Peer peer;
    QueueHarness h;
    h.addQueue(peer, {{"sendFirst", "true"}});
    QVERIFY(h.deploy());
    QVERIFY(h.channel().stopConnector(1));
    QVERIFY(!h.channel().compiled().destinations[0]->isStarted());
    QCOMPARE(h.connectorMessage(h.process("1"), 1)->status, MessageStatus::Queued);
    QVERIFY(peer.attempts().empty());
    QVERIFY(h.channel().startConnector(1));
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
    QVERIFY(h.isEmpty());
    QCOMPARE(h.connectorMessage(h.process("2"), 1)->status, MessageStatus::Sent);

    QVERIFY(h.channel().stopConnector(0)); // as pause
    QCOMPARE(h.channel().state(), ChannelState::Paused);
    QVERIFY(h.channel().startConnector(0));
    QCOMPARE(h.channel().state(), ChannelState::Started);
    QCOMPARE(h.channel().stopConnector(7).error().code, ErrorCode::NotFound);
}

void TestDestinationQueue::withoutAQueueADestinationDoesNotStopAlone()
{
    QueueHarness h;
    h.addDestination(
        u"one"_s, [](const OutgoingMessage &, std::stop_token) { return PipelineHarness::sent(); });
    QVERIFY(h.deploy());
    const auto stopped = h.channel().stopConnector(1);
    QVERIFY(!stopped);
    QVERIFY(stopped.error().message.contains(u"\"one\""_s));
    QCOMPARE(h.connectorMessage(h.process("x"), 1)->status, MessageStatus::Sent);
}

void TestDestinationQueue::backlogOfASwitchedOffQueueStays()
{
    Peer peer;
    QueueHarness h;
    peer.isUp = false;
    h.addQueue(peer);
    QVERIFY(h.deploy());
    h.process("1");
    h.process("2");
    h.channel().stop();

    QueueHarness::set(h.config.destinations[0], {{"queueEnabled", "false"}});
    QVERIFY(h.deploy());
    const auto isWarned = [&h](const LogEntry &entry) {
        return entry.level == LogLevel::Warning && entry.field(u"channel") == h.config.name
            && entry.field(u"messages") == QLatin1String("2");
    };
    QVERIFY(std::ranges::any_of(Log::after(0), isWarned));
    QCOMPARE(h.connectorMessage(h.process("3"), 1)->status, MessageStatus::Error);
    peer.isUp = true;
    QCOMPARE(h.connectorMessage(h.process("4"), 1)->status, MessageStatus::Sent);
    QCOMPARE(h.status(1), MessageStatus::Queued);
    QCOMPARE(h.queued(), 2);
    h.channel().stop();
    QCOMPARE(peer.got(), std::vector<QByteArray>{"4"});

    QueueHarness::set(h.config.destinations[0], {{"queueEnabled", "true"}, {"sendFirst", "true"}});
    QVERIFY(h.deploy());
    h.process("5");
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(5), MessageStatus::Sent);
    QCOMPARE(peer.got(), (std::vector<QByteArray>{"4", "1", "2", "5"}));
    QCOMPARE(h.queued(), 0);
}

void TestDestinationQueue::orderPerKeyWithSeveralThreads_data()
{
    QTest::addColumn<QByteArray>("rotate");
    QTest::newRow("strict") << QByteArray("false");
    QTest::newRow("rotating") << QByteArray("true");
}

// Many keys of 50 messages each, 8 threads, a peer that fails every fifth time, and an orderly
// restart in the middle.
void TestDestinationQueue::orderPerKeyWithSeveralThreads()
{
    QFETCH(QByteArray, rotate);
    constexpr int perKey = 50, senders = 8;
    const int keys = isNightly() ? 200 : 40;
    Peer peer;
    QueueHarness h;
    std::atomic<unsigned> calls = 0;
    peer.answer = [&calls](const OutgoingMessage &, std::stop_token) {
        const unsigned call = ++calls;
        return call * 2654435761u % 5 == 0 ? Peer::down() : PipelineHarness::sent();
    };
    h.config.source.properties.set("sourceConnectorProperties/processingThreads",
                                   QByteArray::number(senders));
    h.addQueue(peer,
               {{"threadCount", "8"},
                {"threadAssignmentVariable", "MRN"},
                {"queueBufferSize", QByteArray::number(keys / 2)},
                {"rotate", rotate}});
    QVERIFY(h.deploy());
    const auto sendHalf = [&h, keys](int from, int to) {
        std::vector<std::jthread> threads;
        for (int sender = 0; sender < senders; ++sender) {
            threads.emplace_back([&h, keys, sender, from, to] {
                for (int n = from; n < to; ++n) {
                    for (int key = sender; key < keys; key += senders) {
                        RawMessage raw;
                        raw.content = QByteArray::number(key) + ' ' + QByteArray::number(n);
                        raw.sourceMap.insert(u"MRN"_s, QString::number(key));
                        const auto result = h.channel().dispatch(std::move(raw),
                                                                 Channel::Admission::Normal);
                        QVERIFY(result);
                    }
                }
            });
        }
    };
    sendHalf(0, perKey / 2);
    h.channel().stop();
    QVERIFY(h.deploy());
    sendHalf(perKey / 2, perKey);
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.queued(), 0);
    h.channel().stop();

    std::map<QByteArray, std::vector<int>> got;
    for (const QByteArray &text : peer.got())
        got[text.left(text.indexOf(' '))].push_back(text.mid(text.indexOf(' ') + 1).toInt());
    QCOMPARE(got.size(), size_t(keys));
    std::vector<int> all(perKey);
    std::iota(all.begin(), all.end(), 0);
    for (auto &[key, numbers] : got) {
        if (rotate == "true")
            std::sort(numbers.begin(), numbers.end());
        QVERIFY2(numbers == all, key.constData());
    }
}

void TestDestinationQueue::removesContentOnCompletion_data()
{
    QTest::addColumn<bool>("onlyFiltered");
    QTest::addColumn<bool>("attachments");
    QTest::addColumn<QByteArray>(
        "outcome"); // of the second destination; the first is queued, then sent
    for (const bool onlyFiltered : {false, true}) {
        for (const bool attachments : {false, true}) {
            for (const char *outcome : {"sent", "filtered", "error", "queued"}) {
                const QByteArray name = QByteArray(outcome)
                    + (onlyFiltered ? ", only filtered" : "")
                    + (attachments ? ", attachments" : "");
                QTest::newRow(name) << onlyFiltered << attachments << QByteArray(outcome);
            }
        }
    }
}

void TestDestinationQueue::removesContentOnCompletion()
{
    QFETCH(bool, onlyFiltered);
    QFETCH(bool, attachments);
    QFETCH(QByteArray, outcome);
    Peer first, second;
    QueueHarness h;
    WatchedStore &store = h.watch();
    first.isUp = false;
    second.answer = [&](const OutgoingMessage &, std::stop_token) {
        return outcome == "error" ? PipelineHarness::failed(MessageStatus::Error, u"no"_s)
            : outcome == "queued" && !first.isUp ? Peer::down()
                                                 : PipelineHarness::sent();
    };
    h.config.removeContentOnCompletion = true;
    h.config.removeOnlyFilteredOnCompletion = onlyFiltered;
    h.config.removeAttachmentsOnCompletion = attachments;
    h.addQueue(first);
    h.addQueue(second, {{"sendFirst", "true"}});
    if (outcome == "filtered") {
        h.config.destinations[1].filter.rules = {
            PipelineHarness::script("channelMap.put('k', 'v'); return false;")};
        h.config.destinations[1].filter.rules[0].className =
            "com.mirth.connect.plugins.javascriptrule.JavaScriptRule";
    }
    QVERIFY(h.deploy());
    h.process("x");
    QVERIFY(h.waitForCommit([&] { return h.row(1).sendAttempts > 1; }));
    QVERIFY(h.row(1, 0).raw); // Nothing is removed while one is queued.
    QVERIFY(outcome != "filtered" || h.row(1, 2).channelMap.contains(u"k"_s));
    first.isUp = true;
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.queued(), 0);
    QCOMPARE(h.queued(2), 0);
    h.channel().stop();

    const bool isComplete = outcome != "error";
    QCOMPARE(h.row(1, 0).raw.has_value(), !isComplete || onlyFiltered);
    QCOMPARE(h.row(1, 1).sent.has_value(), !isComplete || onlyFiltered);
    QCOMPARE(h.row(1, 2).channelMap.contains(u"k"_s),
             false); // Filtered content is removed either way.
    QCOMPARE(store.count(Transaction::Other), 0); // The removal has no commit of its own.
}

void TestDestinationQueue::aPartialRepairKeepsTheContentForTheOtherDestination()
{
    Peer first, second;
    first.isUp = second.isUp = false;
    QueueHarness h;
    h.config.removeContentOnCompletion = true;
    h.addDestination(u"first"_s, first.send());
    h.addDestination(u"second"_s, second.send());
    QVERIFY(h.deploy());
    h.process("x");
    const auto repairInPlace = [&h](MetaDataId destination) {
        RawMessage raw;
        raw.content = h.row(1, 0).raw->data;
        raw.destinationIds = {{destination}};
        raw.reprocessing = Reprocessing{1, Reprocessing::Target::Overwrite};
        return h.channel().dispatch(std::move(raw), Channel::Admission::Forced).ok();
    };

    first.isUp = true;
    QVERIFY(repairInPlace(1));
    QCOMPARE(h.row(1, 1).status, MessageStatus::Sent);
    QVERIFY(h.row(1, 0).raw);
    QVERIFY(h.row(1, 2).processingError.contains(u"unreachable"_s));

    second.isUp = true;
    QVERIFY(repairInPlace(2));
    QCOMPARE(second.got(), std::vector<QByteArray>{"x"});
    QVERIFY(!h.row(1, 0).raw);
    QVERIFY(!h.row(1, 1).sent);
}

void TestDestinationQueue::aStorageModeThatKeepsTooLittleIsRefused_data()
{
    QTest::addColumn<int>("mode");
    QTest::addColumn<bool>("allowed");
    for (const StorageMode mode : allStorageModes)
        QTest::newRow(qPrintable(storageModeName(mode)))
            << int(mode) << (mode == StorageMode::Development || mode == StorageMode::Production);
}

void TestDestinationQueue::aStorageModeThatKeepsTooLittleIsRefused()
{
    QFETCH(int, mode);
    QFETCH(bool, allowed);
    Peer peer;
    QueueHarness h;
    h.addQueue(peer);
    h.config.storageMode = StorageMode(mode);
    const auto deployed = h.deploy();
    QCOMPARE(deployed.ok(), allowed);
    if (!allowed) {
        QVERIFY(deployed.error().message.contains(u"\"queue1\""_s));
        QVERIFY(deployed.error().message.contains(storageModeName(StorageMode(mode))));
        return;
    }
    h.process("x"); // what is stored is enough to send it
    QVERIFY(h.waitForQueues());
    QCOMPARE(h.status(1), MessageStatus::Sent);
}

MILLRACE_TEST(TestDestinationQueue)

} // namespace tst_destination_queue

#include "tst_destination_queue.moc"
