// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the outcome of a message covers its whole path, also after parts of it are removed.
#include "engine/store/outcomes/failures.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"

namespace tst_message_paths {

using namespace millrace;
using test::need;
using enum MessageOutcome;
using Ids = std::vector<MessageId>;

const ChannelId channelC = u"cccccccc-0000-4000-8000-000000000003"_s;

struct Row
{
    MessageStatus status;
    SendResult result;
    UnconfirmedReason doubt = UnconfirmedReason::None;
    int routes = 0;
};
constexpr Row routed{MessageStatus::Sent, SendResult::Routed};
constexpr Row routedWithNack{MessageStatus::Error, SendResult::Routed};
constexpr Row sent{MessageStatus::Sent, SendResult::Accepted};
constexpr Row refused{MessageStatus::Error, SendResult::Refused};
constexpr Row ignoredNack{MessageStatus::Sent, SendResult::Refused, UnconfirmedReason::IgnoredNack};
constexpr Row queued{MessageStatus::Queued, SendResult::NotSent};
constexpr Row filtered{MessageStatus::Filtered, SendResult::NotSent};

class tst_MessagePaths : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init()
    {
        NEW_DATABASE(m_databases);
        auto opened = SqlMessageStore::open(m_databases.options());
        QVERIFY_OK(opened);
        m_store = std::move(*opened);
        for (const ChannelId &id : {channelA, channelB, channelC})
            QVERIFY_OK(m_store->openChannel(id, {}));
    }
    void cleanup() { m_store.reset(); }

    void takesTheWorstOfTheFinalReceivers()
    {
        MessageId id = 0;
        for (const auto &[last, expected] : {std::pair(sent, Delivered),
                                             {refused, Failed},
                                             {queued, Waiting},
                                             {ignoredNack, Unconfirmed},
                                             {filtered, Filtered}}) {
            addPath(++id, routed, last);
            QCOMPARE(outcome(channelA, id), expected);
            QCOMPARE(outcome(channelB, id), expected);
            QCOMPARE(find(channelA, expected), Ids{id});
        }
        add(channelA, 6, {routed, sent});
        add(channelB, 6, {sent}, MessageOrigin{channelA, 6, 1});
        add(channelB, 7, {refused}, MessageOrigin{channelA, 6, 1});
        const Message message = *m_store->openReader()->load(channelA, 6);
        QCOMPARE(message.outcome(), Failed);
        QCOMPARE(message.continuations.size(), 1u);
        const Continuation::Place &place = message.continuations.front().place;
        QCOMPARE(std::tuple(place.channelId, place.messageId, place.sendResult, place.error),
                 std::tuple(channelB, 7, SendResult::Refused, u"No such ward"_s));
    }

    void countsAndRepairsAFailureWhereItHappened()
    {
        addPath(1, routedWithNack, refused);
        QCOMPARE(failureCounts(), (std::map<ChannelId, qint64>{{channelC, 1}}));
        QCOMPARE(*m_store->openReader()->routedFailures(channelA, Ids{1}, {}),
                 (MessagesByChannel{{channelC, {1}}}));
        QVERIFY(m_store->openReader()->routedFailures(channelA, Ids{1}, {2})->empty());

        addRepair(channelC, 2, 1, refused);
        QCOMPARE(find(channelA, Failed), Ids{1});
        QCOMPARE(failureCounts(), (std::map<ChannelId, qint64>{{channelC, 1}}));
        addRepair(channelC, 3, 2, sent);
        QCOMPARE(find(channelA, Resolved), Ids{1});
        QVERIFY(failureCounts().empty());
    }

    void countsManyWarningsInParts()
    {
        const auto connection = need(
            SqlConnection::open(m_databases.current(), DatabaseAccess::ReadWrite));
        WarningCounter counter;
        const auto countAfter = [&](const QByteArray &sql) {
            need(connection->execute(sql));
            return need(counter.count(*connection, 1));
        };
        const QByteArray insert = "INSERT INTO d_mc1 (message_id, metadata_id, content_type) ";

        QCOMPARE(
            countAfter(
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 30010) "
                + insert + "SELECT i, 0, 17 FROM n"),
            30'010);
        QCOMPARE(countAfter(insert + "VALUES (40000, 0, 17), (40000, 1, 17)"), 30'011);
        QVERIFY(counter.takeHasReused());
        QCOMPARE(countAfter("DELETE FROM d_mc1 WHERE message_id = 1"), 30'010);

        qint64 count = countAfter("DELETE FROM d_mc1 WHERE message_id = 5");
        for (int call = 0; call < 2 && counter.takeHasReused(); ++call)
            count = need(counter.count(*connection, 1));
        QCOMPARE(count, 30'009);
    }

    void aRepairThatIsFilteredHasDeliveredNothing()
    {
        add(channelA, 1, {refused});
        addRepair(channelA, 2, 1, filtered);
        QCOMPARE(find(channelA, Filtered), (Ids{2, 1}));
    }

    void followsRepairsThatPointAtEachOther()
    {
        add(channelA, 1, {sent, refused});
        WriteBatch batch = batchOf(channelA, 2, {refused, refused}, 1, {});
        batch.resolveFailures({2, {1}, {2}, false});
        batch.resolveFailures({1, {2}, {1}, false});
        QVERIFY_OK(m_store->commit(std::move(batch), Durability::Relaxed));
        QCOMPARE(find(channelA, Failed), (Ids{2, 1}));
    }

    void ignoresASenderWhoseIdWasUsedAgain()
    {
        add(channelB, 1, {refused}, MessageOrigin{channelA, 1, 1});
        add(channelA, 1, {sent});
        QCOMPARE(outcome(channelA, 1), Delivered);
        QVERIFY_OK(m_store->removeMessages({channelB, {1}}));
        QCOMPARE(outcome(channelA, 1), Delivered);
    }

    void resolvesFromAnyPointOfAPath()
    {
        addPath(1, routed, refused);
        QCOMPARE(*m_store->resolveFailures({channelA, {1}, {}, u"Faxed"_s}), 1);
        QCOMPARE(outcome(channelC, 1), Resolved);
        QCOMPARE(outcome(channelA, 1), Resolved);
        QCOMPARE(*m_store->resolveFailures({channelB, {1}, {}, std::nullopt}), 1);
        QCOMPARE(outcome(channelA, 1), Failed);
    }

    void aRemovedLinkDoesNotCutThePath()
    {
        addPath(1, routed, refused);
        addPath(2, routed, queued);
        addPath(3, routed, sent);
        QVERIFY_OK(m_store->removeMessages(
            {.channelId = channelB, .ids = {1}, .cause = MessageRemoval::Cause::Pruner}));
        QVERIFY_OK(m_store->removeAllMessages(channelB));
        QCOMPARE(find(channelA, Failed), Ids{1});
        QCOMPARE(find(channelA, Waiting), Ids{2});
        QCOMPARE(find(channelA, Unconfirmed), Ids{3});
        addRepair(channelC, 4, 1, sent);
        QCOMPARE(outcome(channelA, 1), Resolved);
        QVERIFY_OK(m_store->removeChannel(channelC));
        QCOMPARE(find(channelA, Resolved), (Ids{2, 1}));
        QVERIFY_OK(m_store->removeMessages({channelA, {1, 2}}));
        QCOMPARE(m_databases.number(u"SELECT count(*) FROM path_entry"_s), 0);
    }

    void aPathWithAGapIsUnconfirmed()
    {
        addPath(1, routed, filtered);
        addPath(2, routed, sent);
        for (const ChannelId &channel : {channelC, channelB}) {
            QVERIFY_OK(m_store->removeMessages(
                {.channelId = channel, .ids = {1, 2}, .cause = MessageRemoval::Cause::Pruner}));
            QCOMPARE(find(channelA, Unconfirmed), (Ids{2, 1}));
            QCOMPARE(unconfirmedReason(channelA, 1), UnconfirmedReason::UnstoredTarget);
            QCOMPARE(m_databases.number(u"SELECT count(*) FROM path_entry"_s), 0);
        }

        // A script has routed twice, and only one target stores its messages.
        add(channelA, 3, {{MessageStatus::Sent, SendResult::Accepted, UnconfirmedReason::None, 2}});
        add(channelB, 3, {sent}, MessageOrigin{channelA, 3, 1});
        QCOMPARE(outcome(channelA, 3), Unconfirmed);
        add(channelC, 3, {sent}, MessageOrigin{channelA, 3, 1});
        QCOMPARE(outcome(channelA, 3), Delivered);
        QVERIFY(failureCounts().empty());
    }

    void anUnconfirmedReasonReachesTheStartOfThePath()
    {
        addPath(1, routed, ignoredNack);
        QCOMPARE(unconfirmedReason(channelA, 1), UnconfirmedReason::IgnoredNack);
        QVERIFY_OK(m_store->removeMessages({channelB, {1}}));
        QCOMPARE(unconfirmedReason(channelA, 1), UnconfirmedReason::IgnoredNack);
        QVERIFY_OK(m_store->removeMessages({channelC, {1}}));
        QCOMPARE(outcome(channelA, 1), Unconfirmed);

        add(channelA, 2, {ignoredNack, queued});
        add(channelA, 3, {ignoredNack, refused});
        QCOMPARE(std::pair(outcome(channelA, 2), outcome(channelA, 3)), std::pair(Waiting, Failed));
        QCOMPARE(*m_store->resolveFailures({channelA, {3}, {}, u"Faxed"_s}), 1);
        QCOMPARE(outcome(channelA, 3), Unconfirmed);
    }

    void aPrunedFailureStaysUntilItIsResolved()
    {
        addPath(1, routed, refused);
        for (const ChannelId &channel : {channelC, channelB}) {
            QVERIFY_OK(m_store->removeMessages(
                {.channelId = channel, .ids = {1}, .cause = MessageRemoval::Cause::Pruner}));
            QCOMPARE(find(channelA, Failed), Ids{1});
            QCOMPARE(failureCounts(),
                     (std::map<ChannelId, qint64>{{channel == channelC ? channelB : channelA, 1}}));
        }
        const MessageRemoval pruning{
            .channelId = channelA, .ids = {1}, .spare = MessageRemoval::Spare::WaitingOrErrored};
        QCOMPARE(m_store->removeMessages(pruning)->messages, 0);
        QCOMPARE(*m_store->resolveFailures({channelA, {1}, {}, u"Faxed"_s}), 1);
        QCOMPARE(outcome(channelA, 1), Resolved);
    }

    void aDeletedFailureIsNotDelivered()
    {
        add(channelA, 1, {sent, refused});
        add(channelA, 2, {sent, queued});
        QVERIFY_OK(m_store->removeMessages(
            {channelA, {1, 2}, MessageRemoval::Part::ConnectorMessages, {2}}));
        QCOMPARE(find(channelA, Resolved), (Ids{2, 1}));

        // The copy has the failure now, so it outlasts the original.
        addPath(3, routed, refused);
        addRepair(channelC, 4, 3, refused);
        QVERIFY_OK(m_store->removeMessages({channelC, {3}}));
        QCOMPARE(outcome(channelA, 3), Failed);
        QVERIFY_OK(m_store->removeMessages({channelC, {4}}));
        QCOMPARE(outcome(channelA, 3), Resolved);
    }

    void pagesThroughFailuresInAnotherChannel()
    {
        Ids expected;
        for (MessageId id = 1; id <= 560; ++id) {
            add(channelA, id, {routed});
            add(channelB, id, {id % 2 ? refused : sent}, MessageOrigin{channelA, id, 1});
            if (id % 2)
                expected.insert(expected.begin(), id);
        }
        MessageQuery query = everythingOf(channelA);
        query.outcomes = {Failed};
        query.limit = 270;
        Ids found = *m_store->openReader()->findIds(query);
        QCOMPARE(found.size(), 270u);
        query.before = found.back();
        const Ids rest = *m_store->openReader()->findIds(query);
        found.insert(found.end(), rest.begin(), rest.end());
        QCOMPARE(found, expected);
    }

private:
    WriteBatch batchOf(const ChannelId &channel, MessageId id, const std::vector<Row> &rows,
                       std::optional<MessageId> original, std::optional<MessageOrigin> origin)
    {
        WriteBatch batch(channel, {});
        batch.insertMessage(id, m_now += 10, original, origin);
        MetaDataId number = 0;
        for (const Row &row : rows) {
            ConnectorMessage destination = connectorMessage(id, ++number, channel);
            destination.receivedDate = m_now;
            batch.insertConnectorMessage(destination);
            destination.status = row.status;
            destination.sendResult = row.result;
            destination.doubt = row.doubt;
            destination.routes = row.routes;
            batch.updateUnconfirmedReason(destination);
            if (row.status == MessageStatus::Error) {
                destination.processingError = u"No such ward"_s;
                batch.storeErrors(destination);
            }
            batch.updateStatus(destination, MessageStatus::Received);
        }
        batch.markProcessed(id);
        return batch;
    }

    void add(const ChannelId &channel, MessageId id, const std::vector<Row> &rows,
             std::optional<MessageOrigin> origin = {})
    {
        QVERIFY_OK(m_store->commit(batchOf(channel, id, rows, {}, origin), Durability::Relaxed));
    }

    void addRepair(const ChannelId &channel, MessageId id, MessageId original, Row row)
    {
        WriteBatch batch = batchOf(channel, id, {row}, original, {});
        batch.resolveFailures({id, {original}, {1}, true});
        QVERIFY_OK(m_store->commit(std::move(batch), Durability::Relaxed));
    }

    // Adds a message that A has routed to B, and B to C.
    void addPath(MessageId id, Row link, Row last)
    {
        add(channelA, id, {link});
        add(channelB, id, {link}, MessageOrigin{channelA, id, 1});
        add(channelC, id, {last}, MessageOrigin{channelB, id, 1});
    }

    MessageOutcome outcome(const ChannelId &channel, MessageId id)
    {
        return m_store->openReader()->load(channel, id)->outcome();
    }

    UnconfirmedReason unconfirmedReason(const ChannelId &channel, MessageId id)
    {
        const Message message = *m_store->openReader()->load(channel, id);
        return unconfirmedReasonOf(message.connectorMessages, message.continuations);
    }

    Ids find(const ChannelId &channel, MessageOutcome wanted)
    {
        MessageQuery query = everythingOf(channel);
        query.outcomes = {wanted};
        return *m_store->openReader()->findIds(query);
    }

    std::map<ChannelId, qint64> failureCounts()
    {
        (void)m_store->applyJournal();
        const auto connection = SqlConnection::open(m_databases.current(),
                                                    DatabaseAccess::ReadOnly);
        WarningCounter warnings;
        const auto channels = countAttention(**connection, warnings);
        std::map<ChannelId, qint64> counts;
        for (const ChannelAttention &channel : *channels)
            counts[channel.channelId] = channel.failed;
        return counts;
    }

    TestDatabases m_databases;
    std::unique_ptr<SqlMessageStore> m_store;
    Timestamp m_now = someTime;
};

MILLRACE_TEST(tst_MessagePaths)

} // namespace tst_message_paths

#include "tst_message_paths.moc"
