// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/diagnostics/stored_warnings.h"
#include "engine/model/message/message_document.h"
#include "tests/support/test_main.h"

#include <QtTest>

#include <limits>

namespace tst_message_document {

using namespace millrace;

class TestMessageDocument : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void warningsOfVersion13KeepTheirTextAndTheirSecrets()
    {
        const QByteArray stored = "Script: %1 has no value.\nPossible duplicate: again.\n"
                                  "The message replaces a file of the same batch. File: Doe %1.pdf";
        const Diagnostics warnings = warningsFromStored(stored);
        QCOMPARE(textsOf(warnings).join(u'\n').toUtf8(), stored);
        QVERIFY(warnings[0].is("unclassified"_code));
        QVERIFY(warnings[1].is("possible-duplicate"_code));
        QVERIFY(!storedWarnings({warnings[2].withoutConfidential()}).contains("Doe"));
        QCOMPARE(warningsFromStored(storedWarnings(warnings)), warnings);
    }

    void storedWarningsOfDeletedCodesKeepTheirText()
    {
        const QStringList texts = textsOf(warningsFromStored(
            "{\"code\":\"mapping-table\",\"variant\":\"row\",\"arguments\":[\"PID-7\",\"No "
            "date\"]}\n"
            "{\"code\":\"object-became-text\",\"variant\":\"xml\"}\n"
            "{\"code\":\"unavailable-in-script\",\"variant\":\"class\",\"arguments\":[\"a.B\"]}"));
        QCOMPARE(texts.value(0), u"PID-7: No date"_s);
        QVERIFY(texts.value(1).contains(u"text of XML"));
        QVERIFY(texts.value(2).contains(u"class a.B was not found"));
    }

    void nothingIsLost();
    void rejectsInvalidDocuments_data();
    void rejectsInvalidDocuments();
};

void TestMessageDocument::nothingIsLost()
{
    MessageDocument document;
    Message &message = document.message;
    message.messageId = 9'000'000'000'000'001;
    message.channelId = u"c"_s;
    message.processed = true;
    message.receivedDate = 1'700'000'000'123;
    message.originalId = 4;
    message.importId = std::numeric_limits<qint64>::max();
    for (const MetaDataId connector : {0, 2}) {
        ConnectorMessage row;
        row.messageId = message.messageId;
        row.channelId = message.channelId;
        row.metaDataId = connector;
        row.connectorName = u"M\u00fcller \u2603"_s;
        row.status = connector == 0 ? MessageStatus::Transformed : MessageStatus::Queued;
        row.chainId = 3;
        row.orderId = 1;
        row.sendAttempts = 7;
        row.receivedDate = 1;
        row.sendDate = 2;
        row.responseDate = 3;
        row.raw = Content{QByteArray("\xff\x00\x80", 3), u"RAW"_s};
        row.encoded = Content{"", u"HL7V2"_s};
        row.sent = Content{"<a>\r\n</a>", {}};
        row.processedRaw = Content{"\xef\xbb\xbfMSH", {}};
        row.response = Response{MessageStatus::Error, "\xfe", u"s"_s, u"e"_s};
        row.processedResponse = Response{MessageStatus::Sent, {}, u""_s, u""_s};
        row.responseDataType = u"XML"_s;
        row.sourceMap.insert(u"list"_s, ValueList{Value(qint32(1)), Value(2.5)});
        row.channelMap = {{u"int"_s, 5},
                          {u"long"_s, qint64(1) << 60},
                          {u"bytes"_s, QByteArray("\0\1", 2)},
                          {u"date"_s, DateValue{77}},
                          {u"null"_s, Value()}};
        row.metaData = {{u"MRN"_s, u"100001"_s}};
        row.processingError = u"it\nfailed"_s;
        row.warnings = {diagnostic("unclassified"_code, {u"one"_s}),
                        diagnostic("several-values"_code, {u"two"_s})};
        message.connectorMessages.push_back(std::move(row));
    }
    document.attachments = {{u"a"_s, u"image/png"_s, QByteArray("\x89PNG\0", 5)}, {u"b"_s, {}, {}}};

    const QByteArray line = messageToDocument(document);
    QVERIFY(!line.contains('\n'));
    const Result<MessageDocument> read = messageFromDocument(line);
    QVERIFY2(read, read ? "" : qPrintable(read.error().message));
    QCOMPARE(messageToDocument(*read), line);
    const Message &back = read->message;
    QCOMPARE(back.messageId, message.messageId);
    QCOMPARE(back.originalId, message.originalId);
    QCOMPARE(back.importId, message.importId);
    QCOMPARE(back.receivedDate, message.receivedDate);
    const ConnectorMessage &source = back.connectorMessages[0],
                           &destination = back.connectorMessages[1];
    QCOMPARE(source.raw->data, QByteArray("\xff\x00\x80", 3));
    QCOMPARE(source.sent->data, QByteArray("<a>\r\n</a>"));
    QVERIFY(source.encoded && source.encoded->data.isEmpty());
    QVERIFY(!source.transformed);
    QVERIFY(destination.warnings.value(1).is("several-values"_code));
    QCOMPARE(textsOf(destination.warnings), (QStringList{u"one"_s, u"two"_s}));
    QCOMPARE(source.processedRaw->data, QByteArray("\xef\xbb\xbfMSH"));
    const Response &empty = *source.processedResponse;
    QVERIFY(!empty.statusMessage.isNull() && !empty.error.isNull());
    QCOMPARE(valueToPlainJson(empty), valueToPlainJson(Response{MessageStatus::Sent, {}, {}, {}}));
    QCOMPARE(source.response->message, QByteArray("\xfe"));
    QCOMPARE(source.channelMap.value(u"long"_s).toText(), QString::number(qint64(1) << 60));
    QVERIFY(source.channelMap.value(u"int"_s).get<qint32>());
    QCOMPARE(source.channelMap.value(u"date"_s).get<DateValue>()->time, 77);
    QCOMPARE(*source.channelMap.value(u"bytes"_s).get<QByteArray>(), QByteArray("\0\1", 2));
    QCOMPARE(source.sourceMap.value(u"list"_s).list()->size(), 2u);
    QCOMPARE(destination.status, MessageStatus::Queued);
    QVERIFY(!destination.raw); // the source's Encoded, when it is stored again
    QVERIFY(destination.sourceMap.isEmpty());
    QCOMPARE(destination.processingError, u"it\nfailed"_s);
    QCOMPARE(read->attachments.size(), 2u);
    QCOMPARE(read->attachments[0].content, QByteArray("\x89PNG\0", 5));
    QCOMPARE(read->attachments[0].type, u"image/png"_s);
}

void TestMessageDocument::rejectsInvalidDocuments_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<int>("code");
    QTest::newRow("no JSON") << QByteArray("<message/>") << int(ErrorCode::Invalid);
    QTest::newRow("other JSON") << QByteArray("{\"messageId\":1}") << int(ErrorCode::Invalid);
    QTest::newRow("newer") << QByteArray("{\"millraceMessage\":2}") << int(ErrorCode::Newer);
    QTest::newRow("no source") << QByteArray(
        "{\"millraceMessage\":1,\"connectorMessages\":[{\"metaDataId\":1,\"status\":\"SENT\"}]}")
                               << int(ErrorCode::Invalid);
    QTest::newRow("bad status") << QByteArray(
        "{\"millraceMessage\":1,\"connectorMessages\":[{\"metaDataId\":0,\"status\":\"GONE\"}]}")
                                << int(ErrorCode::Invalid);
}

void TestMessageDocument::rejectsInvalidDocuments()
{
    QFETCH(QByteArray, line);
    QFETCH(int, code);
    const Result<MessageDocument> read = messageFromDocument(line);
    QVERIFY(!read);
    QCOMPARE(int(read.error().code), code);
}

MILLRACE_TEST(TestMessageDocument)

} // namespace tst_message_document

#include "tst_message_document.moc"
