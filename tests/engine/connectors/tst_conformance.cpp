// SPDX-License-Identifier: GPL-3.0-or-later
// What every registered connector must do. See "Add a connector" in CONTRIBUTING.md.
#include "engine/base/literals.h"
#include "engine/channel/validation/setting_check.h"
#include "engine/connectors/builtin_connectors.h"
#include "engine/model/message/message_document.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/settings/property_values.h"
#include "engine/net/socket.h"
#include "tests/engine/connectors/connector_fixture.h"
#include "tests/engine/connectors/faulty_peer.h"
#include "tests/engine/connectors/hostile_clients.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/paths.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace tst_conformance {

using namespace millrace;
using namespace millrace::test;

// What the suite cannot learn from a descriptor; see conformance/README.md.
struct Participant
{
    explicit Participant(const QString &transportName)
    {
        QFile file(sourcePath("tests/engine/connectors/conformance/")
                   + transportName.toLower().replace(u' ', u'_') + u".json"_s);
        if (!file.open(QIODevice::ReadOnly))
            return;
        const QJsonDocument json = QJsonDocument::fromJson(file.readAll());
        const auto texts = [&json](const QString &name) {
            QByteArrayList list;
            for (const QString &text : json[name].toVariant().toStringList())
                list.append(text.toUtf8());
            return list;
        };
        isValid = json.isObject();
        settings = texts(u"settings"_s);
        blocking = texts(u"blocking"_s);
        closedTables = texts(u"closedTables"_s);
        testedElsewhere = json[u"testedElsewhere"_s].toObject().keys();
        request = json[u"request"_s].toString().toLatin1();
        received = json[u"received"_s].toString(u"good"_s).toUtf8();
        maxConnections = json[u"maxConnections"_s].toInt();
        sendsAtOnce = json[u"sendsAtOnce"_s].toBool();
        failing = texts(u"failing"_s);
    }

    bool isValid = false;
    QByteArrayList settings;
    QByteArrayList blocking;
    QByteArrayList closedTables;
    QStringList testedElsewhere;
    QByteArray request;
    QByteArray received;
    int maxConnections = 0;
    bool sendsAtOnce = false;
    QByteArrayList failing;
};

constexpr char secret[] = "marked-s3cret";

// A template that uses ${value}, and values that must be refused in it.
struct Attack
{
    QByteArray text;
    QByteArrayList values;
};

Attack attackOn(TemplateTarget target)
{
    const QByteArray nul("a\0b", 3);
    const QByteArray lines = "a\r\nInjected: 1";
    switch (target) {
    case TemplateTarget::Folder: return {"@DIR@/a/${value}", {"..", "b/../..", nul}};
    case TemplateTarget::RemoteFolder: return {"127.0.0.1${value}", {"0/a", "/a/..", nul, lines}};
    case TemplateTarget::FileName:
        return {
            "a/${value}.hl7",
            {"../x", nul, QByteArray(300, 'x'), "${ATTACH:0f8fad5b-d9cb-469f-a165-70867728950e}"}};
    case TemplateTarget::Url:
        return {"http://127.0.0.1:@PORT@${value}",
                {"@localhost/", "/a/../b", "/a?b", "/a#", nul, lines}};
    case TemplateTarget::Host: return {"127.0.0.${value}", {"1.localhost", "1@localhost", nul}};
    case TemplateTarget::MailAddresses: return {"${value}@a.test", {"x@b.test, y", lines, nul}};
    case TemplateTarget::Port:
    case TemplateTarget::Number: return {"${value}", {"1@localhost", "-1", "99999999999"}};
    case TemplateTarget::Line:
    case TemplateTarget::UserName:
    case TemplateTarget::Password:
    case TemplateTarget::Headers:
    case TemplateTarget::Channel: return {"${value}", {lines, nul}};
    case TemplateTarget::Undeclared:
    case TemplateTarget::Content:
    case TemplateTarget::Sql:
    case TemplateTarget::Parameters: break;
    }
    return {};
}

// Stands in for the AS4 message service handler, and delivers each request's body as a payload.
As4Access plainAs4()
{
    const auto attached = std::make_shared<as4::Consumer>();
    const auto handle = [attached](const as4::Request &request) {
        if (const Result<QByteArray> body = readAll(request.body)) {
            as4::Delivery delivery;
            delivery.message.payloads.push_back({{}, u"text/plain"_s, {}, Blob(*body)});
            (void)attached->deliver(delivery);
        }
        (void)request.respond({});
    };
    return {.attach = [attached](const as4::Consumer &consumer) { *attached = consumer; },
            .detach = [](const ChannelId &) {},
            .handle = handle};
}

// A channel around one connector. A source gets a destination that fails for the message "bad".
class Subject
{
public:
    explicit Subject(const ConnectorType &connectorType)
        : type(connectorType), pipeline(std::vector<ConnectorType>{connectorType})
    {
        pipeline.addDestination(u"Out"_s, [](const OutgoingMessage &message, std::stop_token) {
            return message.value("template") == "bad"
                ? PipelineHarness::failed(MessageStatus::Error, u"bad"_s)
                : PipelineHarness::sent();
        });
        reset();
    }

    bool isSource() const { return type.mode == ConnectorMode::Source; }
    const Participant &participant() const { return m_participant; }
    ConnectorConfig &config()
    {
        return isSource() ? pipeline.config.source : pipeline.config.destinations.front();
    }

    // Restores the participant's settings, with the marked password wherever one can be.
    void reset()
    {
        config().transportName = type.transportName;
        config().properties = defaultProperties(
            QString::fromLatin1(type.propertiesClass.split('.').last()));
        config().properties.attributes = {{"class", type.propertiesClass}};
        apply(participant().settings);
        for (const PropertySpec &spec : type.properties) {
            if (spec.kind != PropertyKind::Password && spec.kind != PropertyKind::NameValues
                && spec.kind != PropertyKind::StringMap)
                continue;
            if (participant().closedTables.contains(spec.key))
                continue;
            if (reveal(spec) || !isOptionalSetting(type, spec))
                set(spec, secret);
        }
        for (const char *name : {"good", "bad"}) {
            QFile input(folder.filePath(QLatin1String(name)));
            QVERIFY(input.open(QIODevice::WriteOnly));
            input.write(name);
        }
    }

    void apply(const QByteArrayList &settings)
    {
        for (const QByteArray &setting : settings) {
            const qsizetype equals = setting.indexOf('=');
            config().properties.set(setting.first(equals), expanded(setting.mid(equals + 1)));
        }
    }

    void set(const PropertySpec &spec, const QByteArray &text)
    {
        if (spec.kind == PropertyKind::NameValues) {
            apply({spec.key + "/entry/string=X-Api-Key", spec.key + "/entry/list/string=" + text});
        } else if (spec.kind == PropertyKind::StringMap) {
            const QByteArray entry = spec.key + "/entry";
            config().properties.set(entry, {});
            config().properties.find(entry)->children = {{"string", {}, "X-Api-Key", {}},
                                                         {"string", {}, expanded(text), {}}};
        } else if (spec.kind == PropertyKind::TextList) {
            apply({spec.key + "/string=" + text});
        } else {
            setPropertyValue(spec, config().properties, expanded(text));
        }
    }

    // Turns on the settings that `spec` depends on. Returns false if the connector offers no way,
    // or if that would select another protocol or plugin than the participant's.
    bool reveal(const PropertySpec &spec)
    {
        if (isShown(spec, type.properties, config().properties))
            return true;
        if (std::ranges::count(type.optionalElements, spec.shownWhenKey, &OptionalElement::whenKey)
            > 0)
            return false;
        const auto other = std::ranges::find(type.properties, spec.shownWhenKey,
                                             &PropertySpec::key);
        for (const QByteArray &value : spec.shownWhenValues) {
            if (other->choices.empty()
                || std::ranges::count(other->choices, value, &PropertyChoice::value) > 0) {
                if (!reveal(*other))
                    return false;
                set(*other, value);
                return true;
            }
        }
        return false;
    }

    bool uses(ExternalResource::Kind kind)
    {
        return type.externalResources
            && std::ranges::count(type.externalResources(config().properties), kind,
                                  &ExternalResource::kind)
            > 0;
    }

    // Returns the error, if any.
    QString deploy()
    {
        const Result<void> deployed = pipeline.deploy();
        return deployed ? QString() : deployed.error().message;
    }

    // Returns what the dashboard and the connection log show, and what is stored of `message`.
    QByteArray exposed(const Message &message = {})
    {
        const CompiledChannel &compiled = pipeline.channel().compiled();
        QStringList texts = pipeline.events();
        texts << compiled.source->endpoint()
              << compiled.destinations.front()->connector().endpoint();
        if (type.summary)
            texts << type.summary(config().properties);
        return texts.join(u'\n').toUtf8() + messageToDocument({message, {}});
    }

    const ConnectorType type;
    const quint16 port = freePort();
    QTemporaryDir folder;
    PipelineHarness pipeline;

private:
    QByteArray expanded(QByteArray text) const
    {
        return text.replace("@SECRET@", secret)
            .replace("@PORT@", QByteArray::number(port))
            .replace("@DIR@", folder.path().toUtf8());
    }

    const Participant m_participant{type.transportName};
};

class tst_Conformance : public QObject
{
    Q_OBJECT

    std::unique_ptr<Subject> m_subject;

    // A source reports the value. A destination fails the message instead of queueing it.
    void verifyRefused(const PropertySpec &spec, const Attack &attack)
    {
        PipelineHarness &pipeline = m_subject->pipeline;
        m_subject->set(spec, attack.text);
        if (m_subject->isSource()) {
            const auto reports = [&] { return pipeline.events().filter(u"message data"_s).size(); };
            const qsizetype before = reports();
            pipeline.globalMap().put(u"value"_s, QString::fromUtf8(attack.values.first()));
            QCOMPARE(m_subject->deploy(), QString());
            QTRY_VERIFY2_WITH_TIMEOUT(reports() > before, spec.key.constData(), pollTimeoutMs);
        } else {
            m_subject->apply({"destinationConnectorProperties/queueEnabled=true"});
            QCOMPARE(m_subject->deploy(), QString());
            for (const QByteArray &value : attack.values) {
                pipeline.globalMap().put(u"value"_s,
                                         QString::fromUtf8(value.constData(), value.size()));
                const ConnectorMessage result = pipeline.process("good").connectorMessages.back();
                const QByteArray what = spec.key + '=' + value;
                QVERIFY2(result.status == MessageStatus::Error, what.constData());
                QVERIFY2(result.processingError.contains(spec.label), what.constData());
                QCOMPARE(result.sendAttempts, 0);
            }
        }
        pipeline.channel().stop();
    }

    // Like any sender, this tries again if the listener closes the connection.
    void verifyDelivers(qsizetype number)
    {
        const QByteArray &request = m_subject->participant().request;
        const QDeadlineTimer deadline(pollTimeoutMs);
        for (bool isAnswered = false; !isAnswered;) {
            QVERIFY(!deadline.hasExpired());
            const StopSignal never;
            const Socket::Timeout patience(pollTimeoutMs);
            Socket client =
                Socket::connectTo(u"127.0.0.1"_s, m_subject->port, {}, 0, patience, never).value();
            client.send(request, patience, never);
            QByteArray buffer(1, '\0');
            QByteArrayView reply;
            isAnswered = client.receive(buffer, reply, patience, never) == SocketOutcome::Done;
            if (isAnswered)
                QVERIFY(m_subject->pipeline.waitForSends(number));
        }
    }

    // Deploys a listener that answers with `replyBytes`. Returns false for other connectors.
    bool deployListener(int replyBytes = 2)
    {
        if (!m_subject->isSource() || !m_subject->uses(ExternalResource::Kind::Listens))
            return false;
        m_subject->pipeline.globalMap().put(u"reply"_s, QString(replyBytes, u'x'));
        m_subject->pipeline.config.scripts.postprocessing = u"return $g('reply');"_s;
        m_subject->apply({"sourceConnectorProperties/responseVariable=Postprocessor"});
        return QTest::qCompare(m_subject->deploy(), QString(), "error", "none", __FILE__, __LINE__);
    }

private Q_SLOTS:
    // Each test function runs once for each registered connector.
    void initTestCase_data()
    {
        QTest::addColumn<int>("index");
        const ConnectorRegistry registry = builtinConnectors();
        for (size_t i = 0; i < registry.all().size(); ++i)
            QTest::newRow(qPrintable(registry.all()[i].transportName)) << int(i);
    }

    void init()
    {
        QFETCH_GLOBAL(int, index);
        const ConnectorType type = builtinConnectors({}, {}, {}, plainAs4()).all()[size_t(index)];
        QVERIFY2(Participant(type.transportName).isValid, "See conformance/README.md.");
        m_subject = std::make_unique<Subject>(type);
    }

    void cleanup() { m_subject.reset(); }

    void refusesHostileValues()
    {
        for (const PropertySpec &spec : m_subject->type.properties) {
            if (spec.use != PropertyUse::Template)
                continue;
            QVERIFY2(targetOf(spec) != TemplateTarget::Undeclared, spec.key.constData());
            if (m_subject->participant().testedElsewhere.contains(QString::fromUtf8(spec.key)))
                continue;
            const Attack attack = attackOn(targetOf(spec));
            m_subject->reset();
            if (!attack.values.isEmpty() && m_subject->reveal(spec))
                verifyRefused(spec, attack);
        }
    }

    void survivesFaultyPeers()
    {
        Subject &subject = *m_subject;
        const bool listens = subject.uses(ExternalResource::Kind::Listens);
        if (!listens && !subject.uses(ExternalResource::Kind::Connects))
            return;
        QCOMPARE(subject.deploy(), QString());
        qsizetype delivered = 0;
        for (const PeerFault fault :
             {PeerFault::Refuses, PeerFault::Stalls, PeerFault::Resets, PeerFault::SendsGarbage}) {
            FaultyPeer peer(fault);
            if (listens) {
                peer.connectTo(subject.port);
                MllpClient client(subject.port);
                QVERIFY(client.sendRaw(subject.participant().request));
                QVERIFY(subject.pipeline.waitForSends(++delivered));
                QCOMPARE(subject.pipeline.load(delivered).connectorMessages.front().raw->data,
                         subject.participant().received);
                continue;
            }
            peer.serve(subject.port);
            if (subject.isSource()) { // It must keep trying.
                QVERIFY(fault == PeerFault::Refuses || peer.waitForConnection());
                QVERIFY(!subject.exposed().contains(secret));
                continue;
            }
            const Message message = subject.pipeline.process("good");
            QVERIFY(message.connectorMessages.back().status == MessageStatus::Error);
            QVERIFY(!message.connectorMessages.back().processingError.isEmpty());
            QVERIFY(!subject.exposed(message).contains(secret));
            const bool mayHaveIt = fault != PeerFault::Refuses && subject.participant().sendsAtOnce;
            const SendResult result = message.connectorMessages.back().sendResult;
            // A reset can arrive before the connection is reported as made.
            if (fault != PeerFault::Resets || result != SendResult::NotSent)
                QCOMPARE(sendResultName(result), mayHaveIt ? u"may-have-arrived"_s : u"not-sent"_s);
        }
    }

    // A connector that does not say what it knows has the default result, and fails here.
    void saysThatItHasNotSent()
    {
        Subject &subject = *m_subject;
        if (subject.isSource())
            return;
        subject.apply(subject.participant().failing);
        QCOMPARE(subject.deploy(), QString());
        const ConnectorMessage failed = subject.pipeline.process("good").connectorMessages.back();
        QVERIFY2(failed.status == MessageStatus::Error, "See `failing` in conformance/README.md.");
        QCOMPARE(failed.sendAttempts, 1);
        QCOMPARE(sendResultName(failed.sendResult), u"not-sent"_s);
    }

    void servesDespiteAFloodOfSilentPeers()
    {
        if (!deployListener())
            return;
        QVERIFY(m_subject->participant().maxConnections > 0);
        const HostileClients silent(m_subject->port, m_subject->participant().maxConnections + 200);
        verifyDelivers(1);
    }

    void servesDespiteTricklingPeers()
    {
        if (!deployListener())
            return;
        const Participant &participant = m_subject->participant();
        HostileClients slow(
            m_subject->port, participant.maxConnections,
            participant.request.first(std::min<qsizetype>(participant.request.size() - 3, 8)));
        slow.trickle();
        verifyDelivers(1);
    }

    void servesDespiteFloodingPeers()
    {
        if (!deployListener())
            return;
        const QByteArray &request = m_subject->participant().request;
        HostileClients outsideAMessage(m_subject->port, 4);
        HostileClients insideAMessage(m_subject->port, 4, request.first(4));
        outsideAMessage.flood();
        insideAMessage.flood();
        verifyDelivers(1);
    }

    // The channel has one processing thread, and the reply is larger than the system's buffers.
    void servesDespiteAPeerThatDoesNotRead()
    {
        if (!deployListener(8 << 20))
            return;
        const auto halt = qScopeGuard([this] { m_subject->pipeline.channel().halt(); });
        const HostileClients deaf(m_subject->port, 1, m_subject->participant().request);
        QVERIFY(m_subject->pipeline.waitForSends(1));
        verifyDelivers(2);
        QCOMPARE(m_subject->pipeline.events().filter(u"not read"_s), QStringList());
    }

    // Nothing but the halt ends the wait, so a connector that ignores it hangs this test.
    void haltsAndRestarts()
    {
        Subject &subject = *m_subject;
        const bool connects = subject.uses(ExternalResource::Kind::Connects);
        QVERIFY(!connects || !subject.participant().blocking.isEmpty());
        subject.apply(subject.participant().blocking);
        FaultyPeer peer(PeerFault::Stalls);
        if (connects)
            peer.serve(subject.port);
        subject.pipeline.config.storageMode = StorageMode::Metadata; // Nothing to recover.
        QCOMPARE(subject.deploy(), QString());
        {
            const std::jthread sender([&subject] { (void)subject.pipeline.dispatch("good"); });
            const auto halt = qScopeGuard([&subject] { subject.pipeline.channel().halt(); });
            if (connects)
                QVERIFY(peer.waitForConnection());
            else if (subject.uses(ExternalResource::Kind::Listens))
                peer.connectTo(subject.port);
            else if (!subject.participant().blocking.isEmpty())
                QTRY_VERIFY_WITH_TIMEOUT(subject.pipeline.globalMap().contains(u"busy"_s),
                                         pollTimeoutMs);
        }
        QVERIFY(subject.pipeline.channel().state() == ChannelState::Stopped);
        QVERIFY(subject.pipeline.channel().start().ok());
        subject.pipeline.channel().halt();
    }

    void accountsForEverySetting()
    {
        const auto reports = [this](const QByteArray &key, DiagnosticLevel level) {
            ConnectorConfig config = m_subject->config();
            config.properties.set(key, "nonsense");
            return std::ranges::any_of(checkConnectorSettings(config, m_subject->type),
                                       [&](const ChannelProblem &problem) {
                                           return problem.diagnostic.type().level == level
                                               && problem.location.item == QString::fromUtf8(key);
                                       });
        };
        QVERIFY(checkConnectorSettings(m_subject->config(), m_subject->type).empty());
        QVERIFY(reports("futureSetting", DiagnosticLevel::Warn));
        for (const PropertySpec &spec : m_subject->type.properties) {
            if (spec.kind == PropertyKind::Flag && m_subject->reveal(spec))
                QVERIFY2(reports(spec.key, DiagnosticLevel::Fail), spec.key.constData());
        }
    }

    void exposesNoPassword()
    {
        for (const PropertySpec &spec : m_subject->type.properties) {
            if (spec.kind == PropertyKind::Text)
                QVERIFY2(!isCredentialName(spec.key), spec.key.constData());
        }
        m_subject->apply({"futureProperties/keyPassword=@SECRET@"});
        QCOMPARE(m_subject->deploy(), QString());
        const QByteArray exposed = m_subject->exposed(m_subject->pipeline.process("good"));
        QVERIFY(m_subject->isSource() || exposed.contains(credentialMask));
        QVERIFY2(!exposed.contains(secret), exposed.constData());

        for (const PropertySpec &spec : m_subject->type.properties) {
            if (!m_subject->participant().closedTables.contains(spec.key))
                continue;
            m_subject->reset();
            m_subject->set(spec, secret);
            const QString refusal = m_subject->deploy();
            QVERIFY2(refusal.contains("credentials"_L1), qPrintable(refusal));
            QVERIFY(!refusal.contains(QLatin1String(secret)));
        }
    }
};

MILLRACE_TEST(tst_Conformance)

} // namespace tst_conformance

#include "tst_conformance.moc"
