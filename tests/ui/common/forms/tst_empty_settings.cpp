// SPDX-License-Identifier: GPL-3.0-or-later
// Empties each visible setting of each connector in the registry. Either the form, `validate` and
// `deploy` report the same problem, or the setting is optional: OIE's Administrator does not
// require it, and a message still arrives. data/empty_settings.json describes the connectors.

#include "engine/api/broker_service.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "engine/model/settings/property_values.h"
#include "tests/support/nightly.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/theme/theme.h"
#include "ui/editor/channel/connector_pane.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QScopeGuard>
#include <QTcpServer>
#include <QTcpSocket>

#include <deque>

namespace tst_empty_settings {

using namespace millrace;
using namespace millrace::ui;
using ui::test::await;

namespace {

// A connector with complete settings, or with one of them emptied.
struct Case
{
    const ConnectorTypeInfo *type;
    PropertyTree properties;
    QStringList switches = {}; // The names of the settings that were changed to reveal others.
    PropertySpec emptied = {};
    size_t complete = 0; // The index of the case in which nothing is emptied.

    MetaDataId connector() const { return type->mode == ConnectorMode::Source ? 0 : 1; }
    QString title() const
    {
        return u"%1 [%2] %3"_s.arg(type->transportName, switches.join(u' '),
                                   QString::fromUtf8(emptied.key));
    }
};

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString nameOf(const PropertySpec &spec)
{
    return QString::fromUtf8(spec.key).section(u'/', -1);
}

// Connectors get these from the same descriptions, so only the nightly run repeats them for each.
bool isShared(const PropertySpec &spec)
{
    const QByteArray parent = spec.key.left(spec.key.indexOf('/'));
    return QByteArrayList{"sourceConnectorProperties", "destinationConnectorProperties",
                          "pollConnectorProperties", "pluginProperties"}
        .contains(parent);
}

QByteArrayList positionsOf(const PropertySpec &spec)
{
    if (spec.kind == PropertyKind::Flag)
        return {"true", "false"};
    QByteArrayList values;
    if (spec.kind == PropertyKind::Choice || spec.kind == PropertyKind::ElementChoice) {
        for (const PropertyChoice &choice : spec.choices)
            values << choice.value;
    }
    return values;
}

std::vector<PropertySpec> visibleSettings(const Case &one)
{
    std::vector<PropertySpec> specs = editableSpecs(*one.type, one.properties);
    std::erase_if(specs, [&one](const PropertySpec &spec) {
        return spec.kind == PropertyKind::Hidden || !isInUse(spec, *one.type, one.properties);
    });
    return specs;
}

// Accepts any mail, and appends it to a file.
class MailServer : public QTcpServer
{
public:
    explicit MailServer(const QString &path)
    {
        connect(this, &QTcpServer::newConnection, this, [this, path] {
            QTcpSocket *client = nextPendingConnection();
            client->write("220 ready\r\n");
            connect(client, &QIODevice::readyRead, client,
                    [client, path, mail = std::optional<QByteArray>()]() mutable {
                        while (client->canReadLine())
                            answer(*client, client->readLine(), mail, path);
                    });
        });
    }

private:
    static void answer(QTcpSocket &client, const QByteArray &line, std::optional<QByteArray> &mail,
                       const QString &path)
    {
        if (!mail && line == "DATA\r\n") {
            mail.emplace();
            client.write("354 go on\r\n");
        } else if (mail && line != ".\r\n") {
            *mail += line + QByteArray::fromBase64(line);
        } else {
            if (QFile file(path); mail && file.open(QIODevice::Append))
                file.write(*std::exchange(mail, {}));
            client.write("250 ok\r\n");
        }
    }
};

} // namespace

class TestEmptySettings : public QObject
{
    Q_OBJECT

    QJsonObject factsOf(const ConnectorTypeInfo &type) const
    {
        return m_facts[u"connectors"_s].toObject().value(type.transportName).toObject();
    }
    // What is said of all connectors applies too.
    bool isListed(const Case &one, const QString &list, const QString &name) const
    {
        return factsOf(*one.type).value(list).toArray().contains(name)
            || m_facts[list].toArray().contains(name);
    }

    // Enters the values for the settings that have not been visible before.
    void fillIn(Case &one, std::set<QByteArray> filled) const
    {
        const QJsonObject own = factsOf(*one.type).value(u"values"_s).toObject();
        const QJsonObject common = m_facts[u"values"_s].toObject();
        for (size_t before = SIZE_MAX; std::exchange(before, filled.size()) != filled.size();) {
            for (const PropertySpec &spec : visibleSettings(one)) {
                const QJsonValue value = (own.contains(nameOf(spec)) ? own : common)[nameOf(spec)];
                if (!filled.insert(spec.key).second || !value.isString())
                    continue;
                const QByteArray text = value.toString().toUtf8();
                one.properties.set(spec.key, isListKind(spec.kind) ? QByteArray() : text);
                if (isListKind(spec.kind))
                    one.properties.find(spec.key)->children = {*authoring::readElement(text)};
                updateOptionalElements(*one.type, one.properties, spec.key);
            }
        }
    }

    Case newConnector(const ConnectorTypeInfo &type) const
    {
        Case one{&type, authoring::startingProperties(type)};
        fillIn(one, {});
        return one;
    }

    Case switched(const Case &from, const PropertySpec &spec, const QByteArray &value) const
    {
        Case next = from;
        next.switches << nameOf(spec);
        setPropertyValue(spec, next.properties, value);
        updateOptionalElements(*next.type, next.properties, spec.key);
        std::set<QByteArray> filled{spec.key};
        for (const PropertySpec &visible : visibleSettings(from))
            filled.insert(visible.key);
        fillIn(next, filled);

        const QJsonObject following =
            factsOf(*from.type).value(nameOf(spec) + u'=' + QString::fromUtf8(value)).toObject();
        for (const QString &key : following.keys())
            next.properties.set(key.toUtf8(), following[key].toString().toUtf8());
        return next;
    }

    // Tries all flags and choices, breadth first, as long as they reveal further settings.
    void addCasesOf(const ConnectorTypeInfo &type)
    {
        std::set<std::pair<QByteArray, PropertyKind>> seen;
        for (std::deque<Case> open{newConnector(type)}; !open.empty(); open.pop_front()) {
            Case current = open.front();
            std::vector<PropertySpec> revealed = visibleSettings(current);
            std::erase_if(revealed, [&seen](const PropertySpec &spec) {
                return !seen.emplace(spec.key, spec.kind).second;
            });
            std::erase_if(revealed, [this](const PropertySpec &spec) {
                return isShared(spec) && !m_sharedKeys.insert(spec.key).second
                    && !millrace::test::isNightly();
            });
            if (revealed.empty() && !current.switches.isEmpty())
                continue;

            current.complete = m_cases.size();
            m_cases.push_back(current);
            for (const PropertySpec &spec : revealed) {
                const QByteArrayList positions = positionsOf(spec);
                for (const QByteArray &value : positions)
                    open.push_back(switched(current, spec, value));
                if (!positions.isEmpty() || spec.kind == PropertyKind::WeekDays)
                    continue;
                Case &one = m_cases.emplace_back(current);
                one.emptied = spec;
                if (!propertyValue(spec, one.properties).isEmpty()
                    || one.properties.find(spec.key)) {
                    one.properties.set(spec.key, {});
                    one.properties.find(spec.key)->children.clear();
                }
            }
            if (m_cases.size() == current.complete + 1 && !current.switches.isEmpty())
                m_cases.pop_back();
        }
    }

    // A setting that starts empty gives the same channel as the complete case.
    size_t channelIndexOf(size_t index) const
    {
        const size_t complete = m_cases[index].complete;
        return m_cases[index].properties == m_cases[complete].properties ? complete : index;
    }
    static QString channelName(size_t index) { return u"case-%1"_s.arg(1000 + index); }

    // A source writes what it gets to the file "got".
    ChannelConfig channelWith(const Case &one, const QString &name, int port,
                              const QByteArray &state) const
    {
        PropertyTree tree = *authoring::readElement(
            contentOf(millrace::test::sourcePath("tests/cases/raw_raw/channel.xml")));
        tree.set("id", name.toUtf8());
        tree.set("name", name.toUtf8());
        tree.set("properties/initialState", state);
        tree.set("deployScript", factsOf(*one.type).value(u"deployScript"_s).toString().toUtf8());
        tree.find("sourceConnector/transformer/elements")->children.clear();
        const auto use = [&tree](const Case &each) {
            PropertyTree &connector = *connectorElement(tree, each.connector());
            connector.set("transportName", each.type->transportName.toUtf8());
            *connector.child("properties") = each.properties;
        };
        use(one);
        if (one.connector() == sourceMetaDataId) {
            Case writer = newConnector(typeNamed(u"File Writer"_s));
            writer.properties.set("host", "@DIR@");
            writer.properties.set("outputPattern", "got");
            writer.properties.set("template", "[${message.rawData}]");
            use(writer);
        }
        return *authoring::readChannelFile(writeProperties(tree)
                                               .replace("@DIR@", m_dir.path().toUtf8())
                                               .replace("@NAME@", name.toUtf8())
                                               .replace("@MAIL@", QByteArray::number(m_mailPort))
                                               .replace("@PORT@", QByteArray::number(port)));
    }
    // It is never started, so its port only has to differ from the others.
    ChannelConfig stoppedChannel(size_t index) const
    {
        return channelWith(m_cases[index], channelName(index), 20000 + int(index), "STOPPED");
    }
    static const ConnectorTypeInfo &typeNamed(const QString &name)
    {
        return *std::ranges::find(authoring::connectorTypes(), name,
                                  &ConnectorTypeInfo::transportName);
    }

    void start(QProcess &process, const QStringList &arguments)
    {
        process.start(QCoreApplication::applicationDirPath() + u"/../app/millrace-server"_s,
                      arguments + QStringList{u"--data-dir"_s, m_dir.filePath(u"data"_s)});
    }
    QByteArrayList run(const QStringList &arguments, QProcess::ProcessChannel output)
    {
        QProcess process;
        process.setReadChannel(output);
        start(process, arguments);
        process.waitForFinished(-1);
        return process.readAll().split('\n');
    }

    // Fills m_reported from `validate`, and notes what `deploy` does not say.
    void runCommands()
    {
        QByteArray channels;
        QStringList deploy{u"deploy"_s};
        for (size_t index = 0; index < m_cases.size(); ++index) {
            if (channelIndexOf(index) != index)
                continue;
            channels += writeProperties(stoppedChannel(index).document);
            deploy << u"--channel"_s << channelName(index);
        }
        run({u"import"_s, m_workspace->file(u"cases.xml"_s, "<list>" + channels + "</list>")},
            QProcess::StandardError);
        const QByteArrayList validated = run({u"validate"_s}, QProcess::StandardOutput);

        QProcess server;
        server.setStandardErrorFile(QProcess::nullDevice());
        start(server, {u"serve"_s});
        const auto stop = qScopeGuard([&server] {
            server.kill();
            server.waitForFinished();
        });
        QVERIFY(server.waitForReadyRead(-1));
        const QByteArrayList deployed = run(deploy, QProcess::StandardError);

        for (const QByteArray &line : validated) {
            const QJsonObject problem = QJsonDocument::fromJson(line).object();
            const QString code = problem[u"code"_s].toString();
            if (code.isEmpty() || code.startsWith(u"oie-"))
                continue;
            const QString text = problem[u"text"_s].toString();
            const bool isRepeated = std::ranges::any_of(deployed, [&](const QByteArray &said) {
                return said.contains(problem[u"channel"_s].toString().toUtf8())
                    && said.contains(text.toUtf8());
            });
            for (const auto name : problem[u"channels"_s].toArray()) {
                m_reported[name.toString()].insert(text);
                if (!isRepeated)
                    m_notDeployed[name.toString()].insert(text);
                if (problem[u"severity"_s].toString() == u"error")
                    m_errors[name.toString()] = text;
            }
        }
    }

    // Returns the problems that `validate` has only because the setting is empty.
    QSet<QString> causedProblems(size_t index) const
    {
        return m_reported.value(channelName(channelIndexOf(index)))
            - m_reported.value(channelName(m_cases[index].complete));
    }

    QString textAtField(size_t index)
    {
        Engine &engine = m_workspace->engine();
        ChannelDocument document(engine.channels(), stoppedChannel(index));
        const ChannelList channels(engine.channels(), engine.configuration());
        ConnectorPane pane(document, authoring::connectorTypes(), channels);
        pane.setConnector(m_cases[index].connector());
        pane.setProblems(engine.channels().checkChannel(document.channel()).result());
        const auto *line = pane.findChild<QWidget *>(
            u"problem.properties/"_s + QString::fromUtf8(m_cases[index].emptied.key));
        return line && !line->isHidden() ? line->accessibleName() : QString();
    }

    bool hasPeer(const Case &one) const
    {
        return factsOf(*one.type).contains(u"peer"_s)
            && std::ranges::none_of(one.switches, [&](const QString &name) {
                   return isListed(one, u"switchesWithoutPeer"_s, name);
               });
    }

    Result<void> deploy(const ChannelConfig &channel)
    {
        Engine &engine = m_workspace->engine();
        RETURN_IF_ERROR(await(engine.channels().importXml(writeProperties(channel.document))));
        return await(engine.deployment().apply(ChannelAction::Deploy, channel.id));
    }

    Result<void> deliver(const Case &one)
    {
        const QJsonObject facts = factsOf(*one.type);
        const QString peerName = facts[u"peer"_s].toString();
        Case peer = newConnector(typeNamed(peerName.isEmpty() ? u"Channel Reader"_s : peerName));
        if (isListed(one, u"agreedWithPeer"_s, nameOf(one.emptied)))
            peer.properties.set(one.emptied.key, {});
        const bool isSource = one.connector() == sourceMetaDataId;
        const int port = ui::test::freePort();
        const ChannelConfig sender = channelWith(isSource ? peer : one, u"out"_s, port, "STARTED");
        const ChannelConfig receiver = channelWith(isSource ? one : peer, u"in"_s, port, "STARTED");

        Engine &engine = m_workspace->engine();
        const auto undeploy = qScopeGuard([&] {
            for (const ChannelId &id : {sender.id, receiver.id})
                (void)await(engine.deployment().apply(ChannelAction::Undeploy, id));
        });
        QFile::remove(m_dir.filePath(u"got"_s));
        const bool polls = receiver.source.properties.child("pollConnectorProperties");
        if (!polls)
            RETURN_IF_ERROR(deploy(receiver));
        RETURN_IF_ERROR(deploy(sender));
        RawMessage message;
        message.content = facts[u"message"_s].toString(u"Doe"_s).toUtf8();
        RETURN_IF_ERROR(await(engine.messages().send(sender.id, message)));
        if (polls)
            RETURN_IF_ERROR(deploy(receiver));

        // A request without content is still a request.
        const bool hasContent = isSource || one.emptied.key != one.type->payloadKey;
        const QByteArray expected = facts[u"arrives"_s].toString(u"Doe"_s).toUtf8();
        const auto hasArrived = [&] {
            const QByteArray got = contentOf(m_dir.filePath(u"got"_s));
            return hasContent ? got.contains(expected) : !got.isEmpty();
        };
        if (!QTest::qWaitFor(hasArrived, m_facts[u"timeoutMillis"_s].toInt()))
            return Error{ErrorCode::Timeout, u"the message has not arrived"_s};
        return {};
    }

    QTemporaryDir m_dir;
    std::unique_ptr<ui::test::Workspace> m_workspace;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MailServer> m_mailServer;
    int m_mailPort = 0;
    QJsonObject m_facts;
    std::vector<Case> m_cases;
    std::set<QByteArray> m_sharedKeys;
    // By channel name.
    QMap<QString, QSet<QString>> m_reported;
    QMap<QString, QSet<QString>> m_notDeployed;
    QMap<QString, QString> m_errors;

private Q_SLOTS:
    void initTestCase()
    {
        m_workspace = std::make_unique<ui::test::Workspace>();
        m_theme = std::make_unique<Theme>(*qApp);
        m_mailServer = std::make_unique<MailServer>(m_dir.filePath(u"got"_s));
        QVERIFY(m_mailServer->listen(QHostAddress::LocalHost));
        m_mailPort = m_mailServer->serverPort();
        QVERIFY(QDir(m_dir.path()).mkdir(u"files"_s));
        QVERIFY(await(m_workspace->engine().services().broker.goOnline()).ok());
        m_facts = QJsonDocument::fromJson(contentOf(millrace::test::sourcePath(
                                              "tests/ui/common/forms/data/empty_settings.json")))
                      .object();
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            QVERIFY2(!factsOf(type).isEmpty(), qPrintable(type.transportName));
            addCasesOf(type);
        }
        runCommands();
    }
    void cleanupTestCase()
    {
        m_mailServer.reset();
        m_workspace.reset();
    }

    void aProblemIsReportedEverywhere()
    {
        int count = 0;
        int faults = 0;
        const auto fault = [&faults](const Case &one, const QString &text) {
            qWarning().noquote() << one.title() << text;
            ++faults;
        };
        for (size_t index = 0; index < m_cases.size(); ++index) {
            const Case &one = m_cases[index];
            if (one.complete == index && m_errors.contains(channelName(index)))
                fault(one, u"is not complete: "_s + m_errors[channelName(index)]);

            const QSet<QString> problems = causedProblems(index);
            if (problems.isEmpty()) {
                if (isListed(one, u"requiredByAdministrator"_s, nameOf(one.emptied)))
                    fault(one, u"is required, but validate reports nothing"_s);
                continue;
            }

            ++count;
            if (problems.intersects(m_notDeployed.value(channelName(index))))
                fault(one, u"is not reported by deploy"_s);
            const QString shown = textAtField(index);
            const auto isShown = [&shown](const QString &text) {
                // Below the line of the address, a warning begins with the label of its field.
                return shown.compare(text, Qt::CaseInsensitive) == 0
                    || shown.endsWith(u": "_s + text, Qt::CaseInsensitive);
            };
            if (std::ranges::none_of(problems, isShown))
                fault(one, u"shows \"%1\" instead of \"%2\""_s.arg(shown, *problems.begin()));
        }
        qInfo() << count << "settings are reported";
        QCOMPARE(faults, 0);
        QVERIFY(count > 60);
    }

    void aMessageArrivesWithoutTheOtherSettings()
    {
        int delivered = 0;
        int withoutPeer = 0;
        int faults = 0;
        std::map<size_t, Result<void>> outcomes;
        for (size_t index = 0; index < m_cases.size(); ++index) {
            const Case &one = m_cases[index];
            if (one.complete == index || !causedProblems(index).isEmpty())
                continue;
            if (!hasPeer(one)) {
                ++withoutPeer;
                continue;
            }

            const size_t tried = channelIndexOf(index);
            if (!outcomes.contains(tried))
                outcomes.emplace(tried, deliver(m_cases[tried]));
            const Result<void> &outcome = outcomes.at(tried);
            ++(outcome ? delivered : faults);
            if (!outcome)
                qWarning().noquote() << one.title() << outcome.error().message;
        }
        qInfo() << delivered << "settings are optional, and" << withoutPeer << "have no peer here";
        QCOMPARE(faults, 0);
        QVERIFY(delivered > 100);
    }
};

MILLRACE_GUI_TEST(TestEmptySettings)

} // namespace tst_empty_settings

#include "tst_empty_settings.moc"
