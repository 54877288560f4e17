// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/connectors/as4/as4_listener.h"
#include "engine/connectors/as4/as4_sender.h"
#include "engine/connectors/as4/delivered_message.h"
#include "tests/engine/connectors/connector_fixture.h"
#include "tests/support/free_port.h"
#include "tests/support/test_main.h"

#include <future>

namespace tst_as4_connectors {

using namespace millrace;
using namespace millrace::test;

struct Sender
{
    Response send(ConnectorMessage message, const QString &workspace = u"w"_s)
    {
        const auto submit = [this](const as4::Submission &submission) {
            last = submission;
            return outcome;
        };
        OutgoingMessage outgoing;
        outgoing.properties = &properties;
        outgoing.message = &message;
        outgoing.splitAtAttachments = [this](const QByteArray &) { return parts; };
        ConnectorContext &context = host.context({}, destinationConfig({}, properties));
        return As4Sender(context, {workspace, submit}).send(outgoing, {});
    }

    RecordingHost host;
    PropertyTree properties = defaultProperties(u"As4SenderProperties"_s);
    std::vector<Attachment> parts;
    Result<as4::TransferId> outcome = 1;
    as4::Submission last;
};

struct Listener
{
    explicit Listener(std::function<void(const as4::Request &)> handle)
    {
        PropertyTree properties = defaultProperties(u"As4ListenerProperties"_s);
        properties.set("listenerConnectorProperties/host", "127.0.0.1");
        properties.set("listenerConnectorProperties/port", QByteArray::number(port));
        source.emplace(host.sourceContext(channelWithSource({}, properties)),
                       As4Access{.attach = [this](const as4::Consumer &) { ++attached; },
                                 .detach = [this](const ChannelId &) { --attached; },
                                 .handle = std::move(handle)});
    }
    Result<HttpResponse> request(const QByteArray &method, const QByteArray &path) const
    {
        HttpRequest request;
        request.method = method;
        request.url = "http://127.0.0.1:" + QByteArray::number(port) + path;
        request.body = "body";
        return HttpClient().send(request, {});
    }

    const quint16 port = testing::freePort();
    int attached = 0;
    RecordingHost host;
    std::optional<As4Listener> source;
};

RawMessage delivered(const std::vector<as4::Payload> &payloads,
                     SmallText smallText = SmallText::AsContent)
{
    return *deliveredMessage({u"d"_s, 7, {}, {.id = u"m"_s, .payloads = payloads}}, smallText);
}

class As4ConnectorsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void messageIdChangesOnlyWithTheMessage()
    {
        Sender sender;
        QSet<QString> ids;
        const auto add = [&](const auto &change, const QString &workspace = u"w"_s) {
            ConnectorMessage message;
            change(message);
            const Response response = sender.send(message, workspace);
            ids.insert(sender.last.messageId);
            return response.statusMessage.contains(sender.last.messageId) ? ids.size() : 0;
        };
        QCOMPARE(add([](auto &) {}), 1);
        QCOMPARE(add([](auto &m) { m.sendAttempts = 3, m.sendDate = 9; }), 1);
        QCOMPARE(add([](auto &) {}, u"other"_s), 2);
        QCOMPARE(add([](auto &m) { m.channelId = u"other"_s; }), 3);
        QCOMPARE(add([](auto &m) { m.messageId = 1; }), 4);
        QCOMPARE(add([](auto &m) { m.metaDataId = 1; }), 5);
        QCOMPARE(add([](auto &m) { m.receivedDate = 1; }), 6);
    }

    void sendsEachAttachmentAndTextAsAPayload()
    {
        Sender sender;
        sender.properties.set("payloadFileName", "a.txt");
        sender.parts = {{{}, {}, "text"},
                        {u"1"_s, u"image/png"_s, {}, Blob(QByteArray("png"))},
                        {{}, {}, " \n"},
                        {u"2"_s, {}, {}, Blob()}};
        QCOMPARE(sender.send({}).status, MessageStatus::Sent);
        QStringList seen;
        for (const as4::Payload &payload : sender.last.payloads)
            seen << payload.mimeType + u' ' + QString::fromUtf8(*payload.content.read(9));
        QCOMPARE(seen,
                 QStringList(
                     {u"text/plain text"_s, u"image/png png"_s, u"application/octet-stream "_s}));
        QCOMPARE(sender.last.payloads[0].properties.back().value, u"a.txt"_s);
    }

    void queuesOnlyIfARetryMayHelp()
    {
        Sender sender;
        sender.outcome = Error{ErrorCode::Exhausted, {}};
        QCOMPARE(sender.send({}).status, MessageStatus::Queued);
        sender.outcome = Error{ErrorCode::Invalid, {}};
        QCOMPARE(sender.send({}).status, MessageStatus::Error);
    }

    void onlyASingleSmallTextBecomesTheContent()
    {
        const auto payload = [](const char *type, const QByteArray &bytes) {
            return as4::Payload{{}, QString::fromLatin1(type), {}, Blob(bytes)};
        };
        const as4::Payload text = payload("application/fhir+json", "Müller");
        QCOMPARE(delivered({text}).content, "Müller");
        QCOMPARE(delivered({payload("text/plain", "${ATTACH:c:1:id}")}).content,
                 "${ATTACH:c:1:id}");
        QCOMPARE(delivered({text}).inputId, u"d"_s);
        QCOMPARE(delivered({text}, SmallText::AsAttachment).attachments.size(), 1u);
        QCOMPARE(delivered({text, text}).attachments.size(), 2u);
        for (const as4::Payload &other : {payload("image/png", "a"), payload("text/plain", "\xfc"),
                                          payload("text/plain; charset=ISO-8859-1", "a"),
                                          payload("text/plain", QByteArray((1 << 20) + 1, 'a'))}) {
            const RawMessage message = delivered({other});
            QCOMPARE(message.attachments.size(), 1u);
            QCOMPARE(message.content, localAttachmentToken(message.attachments[0].id));
        }
    }

    void fileNamesCannotLeaveAFolder()
    {
        const std::pair<QString, QString> cases[] = {
            {u"Müller 1.pdf"_s, u"Müller 1.pdf"_s}, {u"../../etc/passwd"_s, u"passwd"_s},
            {u"a\n/..\\..\\b"_s, u"b"_s},           {u".."_s, u"as4-7"_s},
            {u".profile"_s, u"profile"_s},          {u"${ATTACH:a}\n"_s, u"$_ATTACH_a__"_s},
            {QString(300, u'a'), u"as4-7"_s}};
        for (const auto &[given, safe] : cases) {
            const RawMessage message = delivered({{{}, {}, {{u"filename"_s, given}}}});
            QCOMPARE(message.sourceMap.value(u"originalFilename"_s).toText(), safe);
        }
    }

    void listenerPassesOnOnlyPostsToItsPath()
    {
        Listener listener([](const as4::Request &request) {
            (void)request.respond({200, {"a/b", Blob(*readAll(request.body))}});
        });
        listener.source->halt(); // As for a connector that only validates a deployed channel.
        QCOMPARE(listener.attached, 0);
        QVERIFY(listener.source->start());
        QCOMPARE(listener.attached, 1);
        QCOMPARE(listener.request("POST", "/as4/")->body, "body");
        QCOMPARE(listener.request("PUT", "/as4")->statusCode, 405);
        QCOMPARE(listener.request("POST", "/as4/x")->statusCode, 404);
        listener.source->halt();
        QCOMPARE(listener.attached, 0);
    }

    void stopAbandonsALargeResponse()
    {
        Gate handling;
        Result<void> responded;
        Listener listener([&](const as4::Request &request) {
            Gate stopping;
            const std::stop_callback onStop(request.stop, [&] { stopping.open(); });
            handling.open();
            stopping.wait();
            responded = request.respond({200, {"a/b", Blob(QByteArray(4 << 20, 'a'))}});
        });
        QVERIFY(listener.source->start());
        auto client = std::async(std::launch::async,
                                 [&] { return listener.request("POST", "/as4"); });
        QVERIFY(handling.wait());
        listener.source->stop();
        QVERIFY(!responded);
        QVERIFY(!client.get());
    }
};

MILLRACE_TEST(As4ConnectorsTest)

} // namespace tst_as4_connectors

#include "tst_as4_connectors.moc"
