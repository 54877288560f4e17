// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/channel/queue/thread_assignment.h"
#include "tests/support/test_main.h"

#include <QtTest>

#include <set>

namespace tst_thread_assignment {

using namespace millrace;

namespace {

DestinationSettings settings(int threads, const QString &variable)
{
    DestinationSettings settings;
    settings.queueEnabled = true;
    settings.threadCount = threads;
    settings.threadAssignmentVariable = variable;
    return settings;
}

ConnectorMessage withKey(const QString &value)
{
    ConnectorMessage message;
    message.channelMap.insert(u"key"_s, value);
    return message;
}

} // namespace

class TestThreadAssignment : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hashIsMurmur3_data();
    void hashIsMurmur3();
    void firstValuesTakeThreadsInOrderAndKeepThem();
    void laterValuesAreSpreadByTheirHash();
    void valuesAreFoundInTheMapsInOrder();
    void theVariableIsThatOfThenUnlessRegenerated();
    void withoutAVariableThereIsNothingToAssign();
};

void TestThreadAssignment::hashIsMurmur3_data()
{
    QTest::addColumn<QByteArray>("data");
    QTest::addColumn<quint32>("seed");
    QTest::addColumn<quint32>("hash");
    QTest::newRow("empty") << QByteArray() << 0u << 0u;
    QTest::newRow("empty, seed") << QByteArray() << 1u << 0x514e28b7u;
    QTest::newRow("five bytes") << QByteArray("hello") << 0u << 0x248bfa47u;
    QTest::newRow("twelve bytes") << QByteArray("hello, world") << 0u << 0x149bbb7fu;
    QTest::newRow("long, seed") << QByteArray("The quick brown fox jumps over the lazy dog")
                                << 0x9747b28cu << 0x2fa826cdu;
}

void TestThreadAssignment::hashIsMurmur3()
{
    QFETCH(QByteArray, data);
    QFETCH(quint32, seed);
    QFETCH(quint32, hash);
    QCOMPARE(murmur3(data, seed), hash);
}

void TestThreadAssignment::firstValuesTakeThreadsInOrderAndKeepThem()
{
    const ThreadAssignment assignment(settings(3, u"key"_s), {});
    QCOMPARE(assignment.threads(), 3);
    for (int round = 0; round < 2; ++round) {
        QCOMPARE(assignment.threadOf(withKey(u"a"_s)), 0);
        QCOMPARE(assignment.threadOf(withKey(u"b"_s)), 1);
        QCOMPARE(assignment.threadOf(withKey(u"a"_s)), 0);
        QCOMPARE(assignment.threadOf(withKey(u"c"_s)), 2);
    }
}

void TestThreadAssignment::laterValuesAreSpreadByTheirHash()
{
    const ThreadAssignment assignment(settings(4, u"key"_s), {});
    std::set<int> used;
    for (int i = 0; i < 200; ++i) {
        const ConnectorMessage message = withKey(QString::number(i));
        const int thread = assignment.threadOf(message);
        QVERIFY(thread >= 0 && thread < 4);
        QCOMPARE(assignment.threadOf(message), thread);
        if (i >= 4)
            used.insert(thread);
    }
    QCOMPARE(used.size(), size_t(4));
}

void TestThreadAssignment::valuesAreFoundInTheMapsInOrder()
{
    const ThreadAssignment assignment(settings(5, u"key"_s), [](const QString &key) {
        return key == QLatin1String("key") ? Value(u"shared"_s) : Value();
    });
    const QString key = u"key"_s;
    ConnectorMessage message;
    QCOMPARE(assignment.threadOf(message), 0); // "shared"
    message.sourceMap.insert(key, u"source"_s);
    QCOMPARE(assignment.threadOf(message), 1);
    message.channelMap.insert(key, u"channel"_s);
    QCOMPARE(assignment.threadOf(message), 2);
    message.connectorMap.insert(key, u"connector"_s);
    QCOMPARE(assignment.threadOf(message), 3);
    message.responseMap.insert(key, u"response"_s);
    QCOMPARE(assignment.threadOf(message), 4);

    const ThreadAssignment nowhere(settings(2, key), {});
    QCOMPARE(nowhere.threadOf(withKey(u"null"_s)), 0);
    QCOMPARE(nowhere.threadOf(ConnectorMessage()), 0); // A missing value is treated as "null".
}

void TestThreadAssignment::theVariableIsThatOfThenUnlessRegenerated()
{
    ConnectorMessage message = withKey(u"now"_s);
    message.channelMap.insert(u"before"_s, u"then"_s);
    message.sent = Content{"<c><destinationConnectorProperties><threadAssignmentVariable>before</"
                           "threadAssignmentVariable>"
                           "</destinationConnectorProperties></c>",
                           {}};
    DestinationSettings current = settings(2, u"key"_s);
    const ThreadAssignment asBuilt(current, {});
    QCOMPARE(asBuilt.threadOf(withKey(u"then"_s)), 0);
    QCOMPARE(asBuilt.threadOf(message), 0);
    current.regenerateTemplate = true;
    const ThreadAssignment anew(current, {});
    QCOMPARE(anew.threadOf(withKey(u"then"_s)), 0);
    QCOMPARE(anew.threadOf(message), 1);
}

void TestThreadAssignment::withoutAVariableThereIsNothingToAssign()
{
    QCOMPARE(ThreadAssignment(settings(8, {}), {}).threads(), 1);
    QCOMPARE(ThreadAssignment(settings(1, u"key"_s), {}).threads(), 1);
}

MILLRACE_TEST(TestThreadAssignment)

} // namespace tst_thread_assignment

#include "tst_thread_assignment.moc"
