// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that a damaged or incomplete message ends as ERROR and does not hold up the others.
#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_damaged_messages {

using namespace millrace;
using namespace millrace::test;

class TestDamagedMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void othersAreDelivered_data();
    void othersAreDelivered();
};

void TestDamagedMessages::othersAreDelivered_data()
{
    QTest::addColumn<QString>("sql"); // Applied to three queued messages.
    QTest::addColumn<bool>("hasSourceQueue");
    QTest::addColumn<int>("connector");
    QTest::addColumn<QString>("error");

    const QString atSource =
        u"UPDATE d_m1 SET processed = FALSE; UPDATE d_mm1 SET status = 'R';"
        "DELETE FROM d_mm1 WHERE id = 1; DELETE FROM d_mc1 WHERE metadata_id = 1;"_s;
    const QString atDestination = u"UPDATE d_m1 SET processed = FALSE;"
                                  "UPDATE d_mm1 SET status = 'R' WHERE id = 1;"_s;
    for (const QString &kind : {u"damaged"_s, u"missing"_s}) {
        const auto spoil = [&kind](ContentType type) -> QString {
            return (kind == u"missing"_s ? u"DELETE FROM d_mc1"_s
                                         : u"UPDATE d_mc1 SET content = x'58'"_s)
                + u" WHERE message_id = 2 AND content_type = %1"_s.arg(int(type));
        };
        const auto row = [&kind](const char *name, const QString &sql) -> QTestData & {
            return QTest::addRow("%s, %s", name, qPrintable(kind)) << sql;
        };
        row("queue", spoil(ContentType::Sent)) << false << 1 << kind;
        row("source queue", atSource + spoil(ContentType::Raw)) << true << 0 << kind;
        row("recovered source", atSource + spoil(ContentType::Raw)) << false << 0 << kind;
        row("recovered chain", atDestination + spoil(ContentType::Encoded)) << false << 1 << kind;
    }
    QTest::newRow("attachment") << u"UPDATE d_ma1 SET content = x'58'"_s << false << 1
                                << u"damaged"_s;
}

void TestDamagedMessages::othersAreDelivered()
{
    QFETCH(QString, sql);
    QFETCH(bool, hasSourceQueue);
    QFETCH(int, connector);
    QFETCH(QString, error);
    const QTemporaryDir folder;
    QByteArrayList delivered;
    PipelineHarness h({}, folder.path());
    h.addDestination(u"queue"_s, [&delivered](const OutgoingMessage &message, std::stop_token) {
        delivered.append(message.value("template"));
        return PipelineHarness::sent();
    });
    h.config.destinations[0].properties.set("destinationConnectorProperties/queueEnabled", "true");
    QVERIFY(h.deploy());
    QVERIFY(h.channel().stopConnector(1));
    for (const char *content : {"1", "2 ${ATTACH:scan}", "3"})
        h.process(content);
    h.channel().stop();
    WriteBatch batch(h.config.id, StorageSettings{});
    batch.storeAttachment(2, {u"scan"_s, u"text/plain"_s, "A"});
    QVERIFY(h.store().commit(std::move(batch), Durability::Relaxed));

    const auto database = SqlConnection::open(folder.filePath(u"millrace.db"_s),
                                              DatabaseAccess::ReadWrite);
    QVERIFY(database);
    QVERIFY((*database)->execute(sql.toUtf8()));
    h.config.source.properties.set("sourceConnectorProperties/respondAfterProcessing",
                                   hasSourceQueue ? "false" : "true");
    QVERIFY(h.deploy());
    QVERIFY(h.waitForQueues());
    QCOMPARE(delivered, (QByteArrayList{"1", "3"}));
    const Message message = h.load(2);
    QVERIFY(message.processed);
    const ConnectorMessage &part = *h.connectorMessage(message, connector);
    QCOMPARE(part.status, MessageStatus::Error);
    QVERIFY2(part.processingError.contains(error), qPrintable(part.processingError));
}

MILLRACE_TEST(TestDamagedMessages)

} // namespace tst_damaged_messages

#include "tst_damaged_messages.moc"
