// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/value_codec.h"
#include "tests/engine/net/amqp/running_broker.h"
#include "tests/support/test_main.h"

#include <QTimeZone>
#include <QUuid>

#include <proton/codec.h>
#include <proton/message.h>

namespace tst_message_codec {

using namespace millrace;
using namespace millrace::amqp;
using namespace millrace::test;

QByteArray hex(const char *digits)
{
    return QByteArray::fromHex(digits);
}

AmqpMessage fullMessage()
{
    return {.header = {true, 9, 5000, 2, true},
            .annotations = {{u"x-opt-a"_s, qint64(-1)}},
            .messageId = u"ID:1"_s,
            .correlationId = quint64(7),
            .to = u"orders"_s,
            .subject = u"ADT"_s,
            .replyTo = u"replies"_s,
            .contentType = u"text/plain"_s,
            .groupId = u"g"_s,
            .creationTime = 1'700'000'000'000,
            .absoluteExpiryTime = 1'700'000'005'000,
            .properties = {{u"bool"_s, true},
                           {u"bytes"_s, QByteArray("\0\xff", 2)},
                           {u"double"_s, 1.5},
                           {u"list"_s, QVariantList{qint64(1), QVariantMap{{u"a"_s, u"b"_s}}}},
                           {u"long"_s, QString(300, u'x')},
                           {u"null"_s, QVariant()},
                           {u"time"_s, QDateTime::fromMSecsSinceEpoch(-5, QTimeZone::utc())},
                           {u"uuid"_s, QUuid::createUuidV5(QUuid(), QByteArray("a"))}},
            .bodyKind = AmqpMessage::BodyKind::Text,
            .body = "Zoë\r😀"};
}

class TestMessageCodec : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsDataWithATextualTypeAsText()
    {
        const auto read = [](const char *type, const QByteArray &body,
                             const QVariantMap &annotations = {}) {
            const AmqpMessage message = *decodeMessage(
                *encodeMessage({.annotations = annotations,
                                .contentType = QString::fromLatin1(type),
                                .bodyKind = AmqpMessage::BodyKind::Binary,
                                .body = body}));
            return QByteArray((message.bodyKind == AmqpMessage::BodyKind::Text ? "text " : "bytes ")
                              + message.body);
        };
        QCOMPARE(read("text/plain", "MSH|Zoë\r"), "text MSH|Zoë\r");
        QCOMPARE(read("application/fhir+json", "{}"), "text {}");
        QCOMPARE(read("Text/XML; charset=\"ISO-8859-1\"", "Zo\xEB"), "text Zoë");
        QCOMPARE(read("text/plain", "Zo\xEB"), "bytes Zo\xEB");
        QCOMPARE(read("text/plain; charset=unknown", "a"), "bytes a");
        QCOMPARE(read("application/octet-stream", "a"), "bytes a");
        QCOMPARE(read("", "a"), "bytes a");
        QCOMPARE(read("text/plain", "a", {{u"x-opt-jms-msg-type"_s, 3}}), "bytes a");
    }

    void writesTextAsData()
    {
        AmqpMessage message = fullMessage();
        const QByteArray converted = *withTextAsData(*encodeMessage(message));
        QVERIFY(converted.endsWith(hex("005375a009") + message.body));
        QVERIFY(*decodeMessage(converted) == message);
        QCOMPARE(*withTextAsData(converted), converted);
        QCOMPARE(decodeMessage(*withTextAsData(hex("005377a10161")))->contentType,
                 u"text/plain; charset=utf-8");
    }

    void roundTrips()
    {
        AmqpMessage message = fullMessage();
        QVERIFY(valueOf(decodeMessage(valueOf(encodeMessage(message)))) == message);
        message.bodyKind = AmqpMessage::BodyKind::Binary;
        message.contentType = u"application/octet-stream"_s;
        for (const int size : {0, 254, 255, 256}) {
            message.body = QByteArray(size, '\xff');
            QVERIFY(valueOf(decodeMessage(valueOf(encodeMessage(message)))) == message);
        }
        QVERIFY(valueOf(decodeMessage(valueOf(encodeMessage({})))) == AmqpMessage());
    }

    void agreesWithProton()
    {
        const std::unique_ptr<pn_message_t, decltype(&pn_message_free)> other(pn_message(),
                                                                              pn_message_free);
        const QByteArray ours = valueOf(encodeMessage(fullMessage()));
        QCOMPARE(pn_message_decode(other.get(), ours.constData(), size_t(ours.size())), 0);
        QCOMPARE(pn_message_get_ttl(other.get()), 5000U);
        QCOMPARE(pn_message_get_reply_to(other.get()), "replies");
        QCOMPARE(pn_message_get_expiry_time(other.get()), fullMessage().absoluteExpiryTime);
        QByteArray theirs(4096, Qt::Uninitialized);
        size_t size = size_t(theirs.size());
        QCOMPARE(pn_message_encode(other.get(), theirs.data(), &size), 0);
        QVERIFY(valueOf(decodeMessage(theirs.first(qsizetype(size)))) == fullMessage());
    }

    void decodesOnlyWhatIsAskedFor()
    {
        const QByteArray encoded = valueOf(encodeMessage(fullMessage()));
        AmqpMessage expected = fullMessage();
        expected.body.clear();
        QVERIFY(valueOf(decodeMessage(encoded, Sections::AllButBody)) == expected);
        expected.annotations = expected.properties = {};
        expected.bodyKind = AmqpMessage::BodyKind::None;
        QVERIFY(valueOf(decodeMessage(encoded, Sections::Routing)) == expected);
    }

    void readsOtherBodies()
    {
        const auto body = [](const QByteArray &encoded) {
            return valueOf(decodeMessage(encoded)).body;
        };
        QCOMPARE(body(hex("005375a00161 005375a00162")), "ab");
        QCOMPARE(body('\0' + encodeSymbol("amqp:amqp-value:*") + encodeString("a")), "a");
        QCOMPARE(body(hex("005377 e004025401fe")), "[1,-2]");
        QCOMPARE(body(hex("005377 c10702 a10161 a001ff")), R"({"a":"/w=="})");
        QCOMPARE(body(hex("00537645 005376c0020141")), "[]\n[true]");
    }

    // Only a cut between two sections leaves a message.
    void refusesTruncatedMessages()
    {
        const QByteArray encoded = valueOf(encodeMessage(fullMessage()));
        int complete = 0;
        for (qsizetype size = 1; size < encoded.size(); ++size) {
            const std::vector<char> copy(encoded.begin(), encoded.begin() + size);
            const QByteArrayView part(copy.data(), size);
            const bool isComplete = decodeMessage(part, Sections::Routing).ok();
            QCOMPARE(decodeMessage(part).ok(), isComplete);
            QCOMPARE(withHeader(part, {}).ok(), isComplete);
            complete += isComplete;
        }
        QCOMPARE(complete, 4);
    }

    void editsWhatItDecodesAfterDamage()
    {
        const QByteArray encoded = valueOf(encodeMessage(fullMessage()));
        for (qsizetype i = 0; i < encoded.size(); ++i) {
            for (const char byte : hex("00 45 7f b1 d1 f0 ff")) {
                QByteArray damaged = encoded;
                damaged[i] = byte;
                if (!decodeMessage(damaged))
                    continue;
                for (const auto &edited :
                     {withHeader(damaged, {}), withoutBody(damaged), withoutExpiryTime(damaged),
                      withProperties(damaged, {{u"a"_s, 1}})})
                    QVERIFY(edited && decodeMessage(*edited));
            }
        }
    }

    void refusesHostileMessages_data()
    {
        QTest::addColumn<QByteArray>("encoded");
        QByteArray nested = encodeNull();
        for (int i = 0; i < 100; ++i)
            nested = encodeList({nested});
        QTest::newRow("nested lists") << hex("005377") + nested;
        QTest::newRow("nested descriptors") << QByteArray(100'000, '\0');
        QTest::newRow("huge array") << hex("005377 f0 00000005 ffffffff 40");
        QTest::newRow("many arrays")
            << hex("005377") + encodeList(QByteArrayList(3, hex("f0 00000005 0000ffff 40")));
        QTest::newRow("huge size") << hex("005375 b0 ffffffff");
        QTest::newRow("odd map") << hex("005374 c1020140");
        QTest::newRow("two headers") << hex("00537045 00537045");
        QTest::newRow("header after body") << hex("00537740 00537045");
        QTest::newRow("two kinds of body") << hex("005375a000 00537740");
        QTest::newRow("unknown section") << hex("00537940");
        QTest::newRow("wrong type") << hex("005370a100");
    }

    void refusesHostileMessages()
    {
        QFETCH(const QByteArray, encoded);
        QVERIFY(!decodeMessage(encoded));
    }

    void refusesWhatItCannotEncode()
    {
        QVERIFY(!encodeMessage(textMessage("\xff")));
        QVERIFY(!encodeMessage(textMessage("a", {{u"a"_s, QDate(2020, 1, 1)}})));
        QVERIFY(!encodeMessage({.bodyKind = AmqpMessage::BodyKind::Other}));
    }

    void editsKeepOtherBytes()
    {
        const QByteArray deliveryAnnotations = hex("005371 c10100");
        const QByteArray properties = hex("005374 c10b04 a10161 5001 a10162 5102");
        const QByteArray body = hex("005377 b1 00000001 78");
        const QByteArray footer = hex("005378 c10100");
        const QByteArray encoded = deliveryAnnotations + properties + body + footer;
        QCOMPARE(valueOf(withHeader(encoded, {.isDurable = true})),
                 hex("005370 c00604 41 5004 40 42") + properties + body + footer);
        QCOMPARE(valueOf(withProperties(encoded, {{u"0"_s, true}}, {u"b"_s})),
                 deliveryAnnotations + hex("005374 c10a04 a10161 5001 a10130 41") + body + footer);
        QCOMPARE(valueOf(withoutBody(encoded)),
                 deliveryAnnotations + properties + hex("00537740") + footer);
        QCOMPARE(valueOf(withoutExpiryTime(encoded)), encoded);

        AmqpMessage expected = fullMessage();
        expected.absoluteExpiryTime = 0;
        QCOMPARE(valueOf(withoutExpiryTime(valueOf(encodeMessage(fullMessage())))),
                 valueOf(encodeMessage(expected)));
    }
};

MILLRACE_TEST(TestMessageCodec)

} // namespace tst_message_codec

#include "tst_message_codec.moc"
