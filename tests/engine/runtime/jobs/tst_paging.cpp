// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes, prunes and reprocesses messages between the reads of each paged operation. An operation
// is repeated, with the changes before its first SQL statement, then before its second, and so on.
#include "engine/api/message_search.h"
#include "engine/api/monitor_service.h"
#include "engine/api/test_service.h"
#include "engine/base/literals.h"
#include "engine/services/engine.h"
#include "tests/support/need.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QTemporaryDir>
#include <QtTest>

#include <sqlite3.h>

#include <atomic>

namespace tst_paging {

using namespace millrace;
using namespace millrace::test;

namespace {

using Ids = std::vector<MessageId>;

// Two jobs of these kinds never run at once, so one cannot be interrupted by another of its kind.
enum class Exclusive { None, Reprocessing, Pruning };

// SQLite passes no context to an extension.
std::atomic<int> readsUntilChange = 0;
std::function<void()> change;

int beforeStatement(unsigned, void *, void *statement, void *)
{
    auto *const current = static_cast<sqlite3_stmt *>(statement);
    sqlite3 *const connection = sqlite3_db_handle(current);
    const QByteArrayView sql(sqlite3_sql(current));
    // A statement within a snapshot would not see the changes.
    const bool takesSnapshot = sqlite3_txn_state(connection, nullptr) == SQLITE_TXN_NONE;
    if (takesSnapshot && sql.startsWith("SELECT") && sql.contains(" d_m")
        && --readsUntilChange == 0)
        change();
    return 0;
}

int traceConnection(sqlite3 *connection, const char **, const sqlite3_api_routines *)
{
    return sqlite3_trace_v2(connection, SQLITE_TRACE_STMT, beforeStatement, nullptr);
}

// The message "pruned" succeeds, and "deleted" fails for another cause than the rest. The pruner
// removes all messages that have not failed.
QByteArray channelXml(const QByteArray &name)
{
    QFile file(sourcePath("tests/cases/raw_raw/channel.xml"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no raw_raw");
    QByteArray xml = file.readAll();
    const qsizetype id = xml.indexOf("<id>");
    return xml.replace(id, xml.indexOf("</id>") - id, QByteArray("<id>" + name))
        .replace("<name>raw_raw<", QByteArray("<name>" + name + '<'))
        .replace("channelMap.put('len', msg.length);",
                 "channelMap.put('run', UUIDGenerator.getUUID());\n"
                 "if (msg == 'sender') ['routed', 'pruned'].forEach(function (part) {\n"
                 "    router.routeMessageByChannelId('main', part);\n"
                 "});\n"
                 "if (msg == 'deleted') throw 'deleted';\nif (msg != 'pruned') throw 'survived';")
        .replace("</channel>",
                 "<exportData><metadata><pruningSettings><pruneMetaDataDays>0"
                 "</pruneMetaDataDays></pruningSettings></metadata></exportData></channel>");
}

MessageQuery allOf(const ChannelId &channel)
{
    MessageQuery query;
    query.channelId = channel;
    return query;
}

} // namespace

class TestPaging : public QObject
{
    Q_OBJECT

    MessageService &messages() { return m_engine->messages(); }

    void deploy(const ChannelId &id)
    {
        need(m_engine->channels().importXml(channelXml(id.toUtf8())).result());
        need(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    }

    Ids send(const ChannelId &channel, const QByteArray &content, int count)
    {
        RawMessage raw;
        raw.content = content;
        Ids ids;
        while (std::ssize(ids) < count)
            ids.push_back(need(messages().send(channel, raw).result()).messageId);
        return ids;
    }

    JobOutcome overwrite(const MessageSelection &selection)
    {
        return need(
            messages().reprocess({selection, {}, ReprocessRequest::Target::Overwrite}).result());
    }

    // Before each run of `operation`, `pageSize` new messages hide the survivors. They vanish
    // during the run, as do all messages of the other channel.
    void interruptEachRead(int pageSize, const std::function<void()> &operation,
                           Exclusive kind = Exclusive::None)
    {
        for (int read = 1; !QTest::currentTestFailed(); ++read) {
            send(m_main.channelId, "pruned", pageSize - 1);
            const Ids deleted = send(m_main.channelId, "deleted", 1);
            send(m_other.channelId, "deleted", 1);
            Waitable<bool> isChanged;
            change = [&] {
                need(messages().deleteMessages({{m_main, deleted}}).result());
                if (kind != Exclusive::Reprocessing)
                    overwrite({m_main, m_survivors});
                need(messages()
                         .deleteAllMessages(
                             {m_other.channelId, DeleteAllRequest::WhenRunning::StopAndRestart})
                         .result());
                if (kind != Exclusive::Pruning)
                    need(messages().prune().result());
                isChanged = true;
            };

            readsUntilChange = read;
            operation();
            if (readsUntilChange.exchange(0) > 0) {
                QVERIFY2(read > 2, "The statements were not traced");
                return;
            }
            QVERIFY(isChanged.waitFor(true));
            QCOMPARE(need(messages().messageIds(m_main.channelId, 0, 1000).result()), m_survivors);
        }
    }

    // Returns the survivors among `newestFirst`, in ascending order.
    Ids survivorsIn(Ids newestFirst) const
    {
        std::erase_if(newestFirst, [this](MessageId id) { return id > m_survivors.back(); });
        return {newestFirst.rbegin(), newestFirst.rend()};
    }

    const MessageQuery m_main = allOf(u"main"_s);
    const MessageQuery m_other = allOf(u"other"_s);
    std::optional<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
    Ids m_survivors;

private Q_SLOTS:
    void initTestCase() { sqlite3_auto_extension(reinterpret_cast<void (*)()>(traceConnection)); }

    void init()
    {
        // With this lifetime, no monitor reads messages in the background.
        m_engine = need(Engine::open({.dataDir = m_folder.emplace().filePath(u"data"_s),
                                      .lifetime = EngineOptions::Lifetime::OneCommand}));
        deploy(m_main.channelId);
        deploy(m_other.channelId);
        // A repair would hold back the first of two equal messages.
        m_survivors = {send(m_main.channelId, "survived 1", 1).front(),
                       send(m_main.channelId, "survived 2", 1).front()};
    }

    void cleanup() { m_engine.reset(); }

    void pages_data()
    {
        QTest::addColumn<MessageQuery>("query");
        const auto add = [this](const char *name, const auto &edit) {
            MessageQuery query = m_main;
            query.limit = 1;
            edit(query);
            QTest::newRow(name) << query;
        };
        add("all", [](MessageQuery &) {});
        add("part of a page", [](MessageQuery &query) { query.limit = 3; });
        add("dates", [](MessageQuery &query) { query.receivedFrom = 1; });
        add("text", [](MessageQuery &query) { query.contents = {{u"ed"_s}}; });
        add("errors", [](MessageQuery &query) { query.hasError = true; });
        add("outcome", [](MessageQuery &query) { query.outcomes = {MessageOutcome::Failed}; });
        add("fields", [](MessageQuery &query) { query.fields = QStringList{u"PID-3"_s}; });
    }

    // The Message Browser and the commands page like this.
    void pages()
    {
        QFETCH(const MessageQuery, query);
        interruptEachRead(2, [&] {
            Ids found;
            for (MessageQuery next = query;; next.before = found.back()) {
                const MessagePage page = need(messages().findMessages(next).result());
                for (const MessageSummary &message : page.messages)
                    found.push_back(message.messageId);
                if (!page.more)
                    break;
                QCOMPARE(int(page.messages.size()), query.limit);
            }
            QCOMPARE(survivorsIn(found), m_survivors);
        });
    }

    void searchOfSeveralChannels()
    {
        interruptEachRead(200, [this] {
            MessageSearch search(messages(), {m_main, m_other});
            QSignalSpy failed(&search, &MessageSearch::failed);
            QSignalSpy finished(&search, &MessageSearch::finished);
            search.fetch(1000);
            QVERIFY(finished.wait(pollTimeoutMs));
            QVERIFY(failed.isEmpty());

            Ids found;
            for (const MessageSearch::Match &match : search.matches()) {
                if (match.channelId == m_main.channelId)
                    found.push_back(match.message.messageId);
            }
            QCOMPARE(survivorsIn(found), m_survivors);
        });
    }

    void errorGroups()
    {
        interruptEachRead(2, [this] {
            const auto groups = need(messages().errorGroups({m_other, m_main}).result());
            QVERIFY(std::ranges::any_of(groups, [](const ErrorGroup &group) {
                return group.example.contains(u"survived") && group.count == 2;
            }));
        });
    }

    void fieldStatistics()
    {
        interruptEachRead(2, [this] {
            FieldStatisticsRequest request;
            request.queries = {m_other, m_main};
            qint64 errors = 0;
            for (const VolumeInterval &each :
                 need(messages().fieldStatistics(request).result()).volume)
                errors += each.errors;
            QVERIFY(errors >= 2);
        });
    }

    void listedValues()
    {
        MessageQuery query = m_main;
        query.contents = {{.text = u"deleted|survived|absent"_s,
                           .kind = ContentCondition::Kind::Pattern,
                           .types = {ContentType::Raw}}};
        for (const QString &value : query.contents.front().text.split(u'|'))
            query.contents.front().listed.push_back({value, value});
        interruptEachRead(2, [&] {
            QStringList unmatched = need(messages().unmatchedValues({{query}}).result());
            unmatched.removeAll(u"deleted"_s);
            QCOMPARE(unmatched, QStringList{u"absent"_s});
        });
    }

    void exporting()
    {
        interruptEachRead(2, [this] {
            const QTemporaryDir target;
            need(messages()
                     .exportMessages(
                         {{{m_other}, {m_main}}, target.path(), ExportRequest::SingleContent()})
                     .result());
            for (const MessageId id : m_survivors)
                QVERIFY(QFile::exists(target.filePath(u"main-%1.txt"_s.arg(id))));
        });
    }

    void planningARepair()
    {
        const ReprocessRequest request{.messages = {m_main},
                                       .recipients = ReprocessRequest::Recipients::Undelivered};
        interruptEachRead(2, [&] {
            const auto plans = need(messages().planReprocess({request}).result());
            for (const MessageId id : m_survivors)
                QCOMPARE(std::ranges::count(plans.front().scriptsRunAgain.ids, id), 1);
        });
    }

    // interruptEachRead() checks that only the survivors are left.
    void deleting()
    {
        MessageQuery query = m_main;
        query.contents = {{.text = u"unwanted|pruned|deleted"_s,
                           .kind = ContentCondition::Kind::Pattern,
                           .types = {ContentType::Raw}}};
        interruptEachRead(2, [&] {
            send(m_main.channelId, "unwanted", 2);
            need(messages().deleteMessages({{query}}).result());
        });
    }

    void pruning()
    {
        interruptEachRead(3, [this] { need(messages().prune().result()); }, Exclusive::Pruning);
    }

    void reprocessing()
    {
        const auto lastRun = [this](MessageId id) {
            const Message message = need(messages().loadMessage(m_main.channelId, id).result());
            return message.connectorMessages.front().channelMap.value(u"run"_s).toText();
        };
        const auto reprocessAll = [&] {
            const std::array before{lastRun(m_survivors[0]), lastRun(m_survivors[1])};
            QCOMPARE(overwrite({m_main}).abortReason, QString());
            QVERIFY(lastRun(m_survivors[0]) != before[0]);
            QVERIFY(lastRun(m_survivors[1]) != before[1]);
        };
        interruptEachRead(2, reprocessAll, Exclusive::Reprocessing);
    }

    void resolving()
    {
        MessageQuery resolved = m_main;
        resolved.outcomes = {MessageOutcome::Resolved};
        interruptEachRead(2, [&] {
            // The survivors would not do, since they fail anew when they are reprocessed.
            resolved.ids = send(m_main.channelId, "failed", 2);
            need(messages().resolve({.messages = {m_main}, .note = u"Seen"_s}).result());
            QCOMPARE(need(messages().findMessages(resolved).result()).messages.size(), 2u);
            need(messages().deleteMessages({{m_main, resolved.ids}}).result());
        });
    }

    void tracing()
    {
        const ChannelId sender = u"sender"_s;
        deploy(sender);
        interruptEachRead(2, [&] {
            const MessageId routed = send(m_main.channelId, "pruned", 1).front() + 1;
            const MessageId id = send(sender, "sender", 1).front();
            const MessageTrace trace = need(
                m_engine->services().monitor.trace(sender, id).result());
            QVERIFY(std::ranges::any_of(trace.messages, [&](const TracedMessage &each) {
                return each.channelId == m_main.channelId && each.summary.messageId == routed;
            }));
            need(messages().deleteMessages({{m_main, Ids{routed}}}).result());
        });
    }

    void checkingAgainstHistory()
    {
        HistoryCheckRequest request;
        request.setup = need(m_engine->services().tests.deployedSetup(m_main.channelId).result());
        interruptEachRead(2, [&] {
            QVERIFY(need(m_engine->services().tests.checkHistory(request).result()).checked >= 2);
        });
    }
};

MILLRACE_TEST(TestPaging)

} // namespace tst_paging

#include "tst_paging.moc"
