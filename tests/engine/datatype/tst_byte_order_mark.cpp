// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "engine/model/message/response.h"
#include "engine/model/values/value.h"
#include "engine/text/byte_order_mark.h"
#include "tests/support/test_main.h"

namespace tst_byte_order_mark {

using namespace millrace;

const QByteArray mark = byteOrderMark.toByteArray();
const QByteArray adt = "MSH|^~\\&|A|B|C|D|20260102||ADT^A01|1|P|2.5\rPID|1||7\r";

class TestByteOrderMark : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isIgnoredByParsers_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("HL7V2") << adt;
        QTest::newRow("HL7V3") << QByteArray("<a/>");
        QTest::newRow("XML") << QByteArray("\n<?xml version='1.0'?><a/>");
        QTest::newRow("JSON") << QByteArray("{\"a\":1}");
        QTest::newRow("DELIMITED") << QByteArray("\"a,b\",c\n");
        QTest::newRow("EDI") << QByteArray("ST*1*2~");
        QTest::newRow("X12") << QByteArray(
            "ISA|00|          |00|          |ZZ|SENDER         |ZZ|RECEIVER       "
            "|260102|0304|U|00401|000000001|0|P|>!ST|837|1!");
        QTest::newRow("NCPDP")
            << QByteArray("123456D0B1").leftJustified(56, '1').append("\036\034AM04\034C2123");
    }

    void isIgnoredByParsers()
    {
        QFETCH(const QByteArray, content);
        const auto type =
            DataTypeRegistry().create(QString::fromUtf8(QTest::currentDataTag()), {}).value();
        QCOMPARE(type->serialize(mark + content).value(), type->serialize(content).value());
        QCOMPARE(type->describe(mark + content).type, type->describe(content).type);
        QCOMPARE(type->describe(mark + content).source, type->describe(content).source);
        const auto nodes = [&](const QByteArray &text) {
            return type->outline(text, ContentDirection::Inbound, 1000).nodes.size();
        };
        QCOMPARE(nodes(mark + content), nodes(content));
    }

    void isIgnoredInAcknowledgments()
    {
        const auto type = DataTypeRegistry().create(u"HL7V2"_s, {}).value();
        const auto unchanged = [](const QString &text) { return text; };
        Response ack =
            type->acknowledge(mark + adt, MessageStatus::Sent, unchanged).value().value();
        QVERIFY(ack.message.endsWith("\rMSA|AA|1\r"));
        ack.message = mark + "MSA|AA|1\r";
        QVERIFY(type->validateResponse(ack, mark + adt, {}, unchanged).status
                == MessageStatus::Sent);
    }

    void isFilteredOnlyAtTheStart()
    {
        const auto filtered = [](const QByteArray &text) {
            MemorySource source(text);
            ByteOrderMarkFilter filter(source);
            return readAll(filter).value();
        };
        QCOMPARE(filtered(mark), "");
        QCOMPARE(filtered(mark.first(2)), mark.first(2));
        const QByteArray text = QByteArray(100'000, 'a') + mark;
        QCOMPARE(filtered(mark + text), text);
    }

    void staysInTheTextOfAResponse()
    {
        Response response;
        response.message = "\uFEFFx";
        QCOMPARE(Value(response).toText().toUtf8(), response.message);
    }
};

MILLRACE_TEST(TestByteOrderMark)

} // namespace tst_byte_order_mark

#include "tst_byte_order_mark.moc"
