// SPDX-License-Identifier: GPL-3.0-or-later
// Tests storage of the event log and named settings.
#include "engine/base/literals.h"
#include "tests/engine/store/store_samples.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/test_main.h"

namespace tst_event_store {

using namespace millrace;

class tst_EventStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init()
    {
        NEW_DATABASE(m_databases);
        open(DatabaseAccess::ReadWrite);
    }
    void cleanup() { m_store.reset(); }

    void eventsRoundTrip()
    {
        ServerEvent event = at(1000, EventLevel::Error);
        event.name = u"Deploy channel"_s;
        event.outcome = EventOutcome::Failure;
        event.attributes = {{u"channel"_s, u"Ä \"b\""_s}, {u"error"_s, u"two\nlines"_s}};
        event.userId = 3;
        event.ipAddress = u"::1"_s;
        QVERIFY(m_store->eventStore().appendEvents({event, at(2000)}));
        const auto events = m_store->eventStore().events({});
        QVERIFY(events);
        QCOMPARE(events->size(), size_t(2));
        const ServerEvent &stored = events->front();
        QCOMPARE(stored.id, qint64(1));
        QCOMPARE(stored.time, Timestamp(1000));
        QCOMPARE(stored.name, event.name);
        QCOMPARE(stored.level, EventLevel::Error);
        QCOMPARE(stored.outcome, EventOutcome::Failure);
        QCOMPARE(stored.attributes, event.attributes);
        QCOMPARE(stored.userId, 3);
        QCOMPARE(stored.ipAddress, event.ipAddress);
        QCOMPARE(stored.serverId,
                 m_store->configuration().setting(u"core"_s, u"server.id"_s)->value_or(QString()));
    }

    void queries_data()
    {
        QTest::addColumn<EventQuery>("query");
        QTest::addColumn<QList<qint64>>("ids");
        QTest::newRow("all") << EventQuery() << QList<qint64>{1, 2, 3, 4};
        QTest::newRow("warnings and worse")
            << EventQuery{.level = EventLevel::Warning} << QList<qint64>{2, 3};
        QTest::newRow("errors") << EventQuery{.level = EventLevel::Error} << QList<qint64>{3};
        QTest::newRow("since") << EventQuery{.since = 3000} << QList<qint64>{3, 4};
        QTest::newRow("a page") << EventQuery{.after = 1, .limit = 2} << QList<qint64>{2, 3};
        QTest::newRow("until") << EventQuery{.until = 3000} << QList<qint64>{1, 2};
        QTest::newRow("an older page")
            << EventQuery{.limit = 2, .before = 4, .order = EventQuery::Order::NewestFirst}
            << QList<qint64>{3, 2};
    }
    void queries()
    {
        QFETCH(EventQuery, query);
        QVERIFY(m_store->eventStore().appendEvents({at(1000), at(2000, EventLevel::Warning)}));
        QVERIFY(m_store->eventStore().appendEvents({at(3000, EventLevel::Error), at(4000)}));
        const auto events = m_store->eventStore().events(query);
        QVERIFY(events);
        QList<qint64> ids;
        for (const ServerEvent &event : *events)
            ids << event.id;
        QTEST(ids, "ids");
    }

    void searchesALongLog()
    {
        std::vector<ServerEvent> events(4500, at(1000));
        events[0].name = u"Deploy channel"_s;
        events[1999].attributes = {{u"path"_s, u"C:\\in \"100%\""_s}};
        events[2000].attributes = {{u"channel"_s, u"Redeployed"_s}};
        events[4499].name = u"Undeploy channel"_s;
        events[4499].outcome = EventOutcome::Failure;
        QVERIFY(m_store->eventStore().appendEvents(events));
        const auto ids = [this](const EventQuery &query) {
            QList<qint64> found;
            const auto page = m_store->eventStore().events(query);
            for (const ServerEvent &event : *page)
                found << event.id;
            return found;
        };
        constexpr auto newestFirst = EventQuery::Order::NewestFirst;
        QCOMPARE(ids({.text = u"DEPLOY"_s}), (QList<qint64>{1, 2001, 4500}));
        QCOMPARE(ids({.text = u"deploy"_s, .order = newestFirst}), (QList<qint64>{4500, 2001, 1}));
        QCOMPARE(ids({.limit = 2, .text = u"deploy"_s}), (QList<qint64>{1, 2001}));
        QCOMPARE(ids({.text = u"c:\\in \"100%"_s}), QList<qint64>{2000});
        QCOMPARE(ids({.text = u"%"_s}), QList<qint64>{2000});
        QCOMPARE(ids({.outcome = EventOutcome::Failure}), QList<qint64>{4500});
        QCOMPARE(ids({.limit = 5000}).size(), 4500);
        QCOMPARE(ids({.limit = 5000, .order = newestFirst}).size(), 4500);
    }

    void pruningKeepsNewestToPreserveIds()
    {
        QVERIFY(m_store->eventStore().appendEvents({at(1000), at(2000), at(3000)}));
        auto pruned = m_store->eventStore().pruneEvents(2000);
        QVERIFY(pruned);
        QCOMPARE(*pruned, 1);
        pruned = m_store->eventStore().pruneEvents(9000);
        QVERIFY(pruned);
        QCOMPARE(*pruned, 1);
        QVERIFY(m_store->eventStore().appendEvents({at(9000)}));
        const auto events = m_store->eventStore().events({});
        QVERIFY(events);
        QCOMPARE(events->size(), size_t(2));
        QCOMPARE(events->back().id, qint64(4));
    }

    void readOnlyReadsAndWritesNothing()
    {
        QVERIFY(m_store->eventStore().appendEvents({at(1000)}));
        open(DatabaseAccess::ReadOnly);
        QCOMPARE(m_store->eventStore().events({})->size(), size_t(1));
        QVERIFY(!m_store->eventStore().appendEvents({at(2000)}));
        QVERIFY(!m_store->eventStore().pruneEvents(2000));
    }

    void settingsByCategory()
    {
        QVERIFY(m_store->configuration().saveSetting(u"alert"_s, u"b"_s, u"2"_s));
        QVERIFY(m_store->configuration().saveSetting(u"alert"_s, u"a"_s, u"1"_s));
        QVERIFY(m_store->configuration().saveSetting(u"other"_s, u"c"_s, u"3"_s));
        using Settings = std::map<QString, QString>;
        QCOMPARE(*m_store->configuration().settings(u"alert"_s),
                 (Settings{{u"a"_s, u"1"_s}, {u"b"_s, u"2"_s}}));
        QVERIFY(m_store->configuration().removeSetting(u"alert"_s, u"a"_s));
        QCOMPARE(*m_store->configuration().settings(u"alert"_s), (Settings{{u"b"_s, u"2"_s}}));
        QVERIFY(m_store->configuration().settings(u"none"_s)->empty());
    }

private:
    static ServerEvent at(Timestamp time, EventLevel level = EventLevel::Information)
    {
        ServerEvent event;
        event.time = time;
        event.level = level;
        event.name = u"event"_s;
        return event;
    }
    void open(DatabaseAccess access)
    {
        m_store.reset(); // one engine at a time
        auto opened = SqlMessageStore::open(m_databases.options(access));
        if (!opened)
            qFatal("%s", qPrintable(opened.error().message));
        m_store = std::move(*opened);
    }

    TestDatabases m_databases;
    std::unique_ptr<SqlMessageStore> m_store;
};

MILLRACE_TEST(tst_EventStore)

} // namespace tst_event_store

#include "tst_event_store.moc"
