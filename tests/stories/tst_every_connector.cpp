// SPDX-License-Identifier: GPL-3.0-or-later
// For each connector, the user starts from a blank channel, enters only what cannot be guessed,
// adds a step and deploys. The receiver must get each message once and unharmed, unless the
// channel's problems have said why it will not.
#include "engine/api/as4_service.h"
#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "engine/authoring/as4_example.h"
#include "engine/authoring/connector_types.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/dicom_samples.h"
#include "tests/support/http_peer.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/mock_kafka.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/connector_pane.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProcess>
#include <QXmlStreamReader>
#include <QtNetwork/QTcpServer>
#include <QtNetwork/QTcpSocket>
#include <QtSql/QSqlDatabase>
#include <QtSql/QSqlQuery>

namespace tst_every_connector {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

enum class Payload { Hl7, Json, Pdf, Dicom, Name };

// A setting's key and what the user types or chooses there. Words such as @IN@ are replaced.
using Entries = std::vector<std::pair<QByteArray, QString>>;

struct Connector
{
    QString type;
    Entries entries = {};
};

struct Story
{
    const char *name;
    Payload payload;
    // The source and destination of each channel. If there are two, the first sends to the second.
    std::vector<std::pair<Connector, Connector>> channels;
    QString problem = {}; // The code that says why the story cannot work.
    QByteArray mediaType = {}; // What an HTTP server must be told.
};

Connector with(Connector connector, const Entries &more)
{
    connector.entries.insert(connector.entries.end(), more.begin(), more.end());
    return connector;
}

std::vector<Story> stories()
{
    using enum Payload;
    const auto typed = [](const Connector &source, const QString &dataType) {
        return with(source, {{"transformer/inboundDataType", dataType}});
    };
    const auto listener = [](const QString &type) {
        return Connector{type, {{"listenerConnectorProperties/port", u"@PORT@"_s}}};
    };
    // The interval only saves the test's time.
    const Entries often{{"pollConnectorProperties/pollingFrequency", u"50"_s}};
    const QString escaped = u"${XmlUtil.encode($message.encodedData)}"_s;

    const Connector channelReader{u"Channel Reader"_s};
    const Connector fileReader = with({u"File Reader"_s, {{"host", u"@IN@"_s}}}, often);
    const Connector leavingReader = with(fileReader, {{"afterProcessingAction", u"None"_s}});
    const Connector movingReader = with(fileReader, {{"moveToDirectory", u"@IN@"_s}});
    const Connector pdfReader = with(fileReader, {{"binary", u"on"_s}});
    const Connector unmarkedRows = with(
        {u"Database Reader"_s,
         {{"url", u"jdbc:sqlite:@DB@"_s},
          {"select", u"SELECT id, name FROM inbox WHERE done = 0"_s}}},
        often);
    const Connector repeatingRows = with(unmarkedRows, {{"updateMode", u"Never"_s}});
    const Connector rowReader = with(unmarkedRows,
                                     {{"update", u"UPDATE inbox SET done = 1 WHERE id = ${id}"_s}});
    const Connector scriptReader = with(
        {u"JavaScript Reader"_s,
         {{"script",
           u"var file = new java.io.File('@IN@/next'); if (!file.exists()) return; "
           "var text = FileUtil.read('@IN@/next'); file['delete'](); return text;"_s}}},
        often);

    const Connector fileWriter{u"File Writer"_s, {{"host", u"@OUT@"_s}}};
    const Connector httpSender{u"HTTP Sender"_s, {{"host", u"http://127.0.0.1:@HTTP@/"_s}}};
    const Connector tcpSender{u"TCP Sender"_s, {{"remotePort", u"@MLLP@"_s}}};
    const Connector dicomSender{u"DICOM Sender"_s, {{"port", u"@PORT@"_s}}};
    const Connector mailSender{u"SMTP Sender"_s,
                               {{"smtpHost", u"127.0.0.1"_s},
                                {"smtpPort", u"@SMTP@"_s},
                                {"to", u"ward@a.test"_s},
                                {"from", u"lab@a.test"_s}}};
    const Connector rowWriter{u"Database Writer"_s,
                              {{"url", u"jdbc:sqlite:@DB@"_s},
                               {"query", u"INSERT INTO outbox VALUES (${message.encodedData})"_s}}};
    const Connector scriptWriter{
        u"JavaScript Writer"_s,
        {{"script",
          u"FileUtil.write('@OUT@/' + connectorMessage.getMessageId(), false, "
          "connectorMessage.getEncodedData());"_s}}};
    const Connector documentWriter{
        u"Document Writer"_s,
        {{"host", u"@OUT@"_s}, {"template", u"<html><body>%1</body></html>"_s.arg(escaped)}}};
    const Connector soapSender{u"Web Service Sender"_s,
                               {{"wsdlUrl", u"http://127.0.0.1:@PORT@/services/Mirth?wsdl"_s},
                                {"action.get-operations", {}},
                                {"envelope", escaped}}};
    const Entries queue{{"destinationName", u"admissions"_s}};
    const Connector kafkaListener{
        u"Kafka Listener"_s,
        {{"servers", u"@KAFKA@"_s}, {"topics", u"adt"_s}, {"groupId", u"ward"_s}}};
    const Entries unqueued{{"destinationConnectorProperties/queueEnabled", u"never"_s}};
    // Choosing a topic also makes the subscription durable.
    const Connector subscriber{
        u"JMS Listener"_s,
        {{"destinationName", u"doc.order"_s}, {"topic", u"on"_s}, {"clientId", u"ward"_s}}};

    return {
        {"HL7 over MLLP", Hl7, {{listener(u"TCP Listener"_s), tcpSender}}},
        {"JSON over HTTP",
         Json,
         {{typed(listener(u"HTTP Listener"_s), u"JSON"_s), httpSender}},
         {},
         "application/json"},
        {"HL7 from file to mail", Hl7, {{fileReader, mailSender}}},
        {"files that stay", Hl7, {{leavingReader, fileWriter}}, u"file-read-again"_s},
        {"files that move nowhere", Hl7, {{movingReader, fileWriter}}, u"file-read-again"_s},
        {"PDF from file to file", Pdf, {{pdfReader, fileWriter}}},
        {"PDF from file to HTTP", Pdf, {{pdfReader, httpSender}}, {}, "application/octet-stream"},
        {"rows to files", Name, {{rowReader, fileWriter}}},
        {"rows that stay", Name, {{repeatingRows, fileWriter}}, u"rows-read-again"_s},
        {"JSON from script to script", Json, {{typed(scriptReader, u"JSON"_s), scriptWriter}}},
        {"HL7 to a document", Hl7, {{channelReader, documentWriter}}},
        {"HL7 through a channel to rows",
         Hl7,
         {{channelReader, {u"Channel Writer"_s, {{"channelId", u"@NEXT@"_s}}}},
          {channelReader, rowWriter}}},
        {"DICOM from file to file",
         Dicom,
         {{typed(fileReader, u"DICOM"_s), dicomSender},
          {listener(u"DICOM Listener"_s), fileWriter}}},
        {"DICOM from file to HTTP",
         Dicom,
         {{typed(fileReader, u"DICOM"_s), httpSender}},
         {},
         "application/dicom"},
        {"DICOM as HL7", Dicom, {{fileReader, dicomSender}}, u"data-type-mismatch"_s},
        {"HL7 over SOAP",
         Hl7,
         {{channelReader, soapSender}, {listener(u"Web Service Listener"_s), fileWriter}}},
        {"HL7 over JMS",
         Hl7,
         {{channelReader, {u"JMS Sender"_s, queue}}, {{u"JMS Listener"_s, queue}, fileWriter}}},
        {"HL7 over Kafka",
         Hl7,
         {{channelReader, {u"Kafka Sender"_s, {{"servers", u"@KAFKA@"_s}, {"topic", u"adt"_s}}}},
          {kafkaListener, fileWriter}}},
        {"Kafka without a queue",
         Hl7,
         {{kafkaListener, with(fileWriter, unqueued)}},
         u"kafka-order"_s},
        {"HL7 as a published document",
         Hl7,
         {{channelReader, {u"Document Publisher"_s, {{"documentType", u"order"_s}}}},
          {subscriber, fileWriter}}},
        {"HL7 over AS4",
         Hl7,
         {{channelReader, {u"AS4 Sender"_s, {{"exchangeProfile", u"Example: to archive"_s}}}},
          {listener(u"AS4 Listener"_s), fileWriter}}},
        {"AS4 without a profile",
         Hl7,
         {{listener(u"AS4 Listener"_s), fileWriter}},
         u"no-exchange-profile"_s},
    };
}

QByteArray pixelsOf(int number)
{
    return QByteArray("\0\xff\x1c\r\n\x80\xfe", 7).append(char(number)).repeated(16);
}

QByteArray contentOf(Payload payload, int number)
{
    const QByteArray id = QByteArray::number(number);
    switch (payload) {
    case Payload::Hl7:
        return "MSH|^~\\&|WARD|HOSP|LAB|HOSP|20260102||ADT^A01|" + id
            + "|P|2.5\rPID|1||7^^^HOSP&1.2.3&ISO||Müller^Jörg\r";
    case Payload::Json: return R"({"id":)" + id + R"(,"name":"Müller & Söhne"})";
    case Payload::Pdf: return "%PDF-1.4\n%\xe2\xe3\xcf\xd3\n" + pixelsOf(number) + "\n%%EOF\n";
    case Payload::Name: return "Müller & Söhne " + id;
    case Payload::Dicom: break;
    }
    DicomBytes image;
    image.element(0x00080016, "UI", padded("1.2.840.10008.5.1.4.1.1.7", '\0'))
        .element(0x00080018, "UI", padded("1.2.3." + id, '\0'))
        .element(0x00100010, "PN", "DOE^JANE")
        .element(0x00280100, "US", image.shorts({16})) // Bits Allocated
        .element(0x7fe00010, "OW", pixelsOf(number));
    return dicomFile(DicomUid::explicitLittle, image.bytes);
}

// Returns the part of `content` that must not change on the way.
QByteArray essenceOf(Payload payload, const QByteArray &content)
{
    if (payload == Payload::Dicom && content.mid(128, 4) == "DICM") // Not the meta information.
        return content.mid(content.indexOf(QByteArray("\x08\0\x16\0UI", 6)));
    QXmlStreamReader xml(content);
    while (payload == Payload::Name && !xml.atEnd()) {
        if (xml.readNext() == QXmlStreamReader::StartElement && xml.name() == u"name")
            return xml.readElementText().toUtf8();
    }
    return content;
}

// Accepts every mail, and keeps its decoded body.
class MailServer : public QTcpServer
{
public:
    MailServer()
    {
        listen(QHostAddress::LocalHost);
        connect(this, &QTcpServer::newConnection, this, [this] {
            QTcpSocket *client = nextPendingConnection();
            client->write("220 ready\r\n");
            connect(client, &QIODevice::readyRead, this, [this, client] {
                while (client->canReadLine())
                    client->write(answer(client->readLine()));
            });
        });
    }

    QByteArrayList bodies;

private:
    QByteArray answer(const QByteArray &line)
    {
        if (!m_mail && line.startsWith("DATA")) {
            m_mail.emplace();
            return "354 go on\r\n";
        }
        if (!m_mail)
            return line.startsWith("QUIT") ? "221 bye\r\n" : "250 ok\r\n";
        if (line != ".\r\n") {
            *m_mail += line;
            return {};
        }
        const QByteArray mail = *std::exchange(m_mail, std::nullopt);
        QByteArray body = mail.mid(mail.indexOf("\r\n\r\n") + 4);
        body = mail.contains("Encoding: base64")
            ? QByteArray::fromBase64(body)
            : QByteArray::fromPercentEncoding(body.replace("=\r\n", ""), '=');
        bodies << body.replace("\r\n", "\r"); // Mail has only one kind of line end.
        return "250 ok\r\n";
    }

    std::optional<QByteArray> m_mail;
};

// The systems around the channels of one story.
class Peers
{
public:
    Peers()
    {
        QDir(m_dir.path()).mkpath(u"in/done"_s);
        QDir(m_dir.path()).mkpath(u"out"_s);
        query(u"CREATE TABLE inbox (id INTEGER, name TEXT, done INTEGER)"_s);
        query(u"CREATE TABLE outbox (content TEXT)"_s);
        m_kafka.createTopic("adt");
    }

    QString filled(QString text) const
    {
        return text.replace(u"@IN@"_s, m_dir.filePath(u"in"_s))
            .replace(u"@OUT@"_s, m_dir.filePath(u"out"_s))
            .replace(u"@DB@"_s, m_dir.filePath(u"db"_s))
            .replace(u"@PORT@"_s, QString::number(port))
            .replace(u"@HTTP@"_s, QString::number(http.port()))
            .replace(u"@KAFKA@"_s, QString::fromLatin1(m_kafka.servers()))
            .replace(u"@MLLP@"_s, QString::number(m_mllp.port()))
            .replace(u"@SMTP@"_s, QString::number(m_mail.serverPort()));
    }

    bool send(const QString &sourceType, const QByteArray &content, int number)
    {
        if (sourceType == u"TCP Listener")
            return MllpClient(port).ask(content).value_or("").contains("MSA|AA");
        if (sourceType == u"Database Reader") {
            query(u"INSERT INTO inbox VALUES (%1, '%2', 0)"_s.arg(number).arg(
                QString::fromUtf8(content)));
            return true;
        }
        if (sourceType == u"HTTP Listener") {
            MllpClient client(port);
            return client.sendRaw("POST / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n"
                                  "Content-Type: application/json\r\nContent-Length: "
                                  + QByteArray::number(content.size()) + "\r\n\r\n" + content)
                && client.waitForClose();
        }
        QFile file(m_dir.filePath(u"new"_s));
        const QString name = sourceType == u"File Reader" ? QString::number(number) : u"next"_s;
        return file.open(QIODevice::WriteOnly | QIODevice::Unbuffered)
            && file.write(content) == content.size()
            && file.setFileTime(QDateTime::currentDateTime().addSecs(-60),
                                QFileDevice::FileModificationTime)
            && file.rename(m_dir.filePath(u"in/"_s + name));
    }

    QByteArrayList received() const
    {
        QByteArrayList all = m_mail.bodies + query(u"SELECT content FROM outbox"_s);
        for (const QByteArray &frame : m_mllp.received())
            all << frame;
        for (const HttpPeer::Request &request : http.requests())
            all << request.body;
        for (const QFileInfo &each : QDir(m_dir.filePath(u"out"_s)).entryInfoList(QDir::Files)) {
            if (QFile file(each.filePath()); file.open(QIODevice::ReadOnly))
                all << file.readAll();
        }
        return all;
    }

    const quint16 port = freePort();
    const HttpPeer http{HttpPeer::always(HttpPeer::reply("200 OK", {}, {}))};

private:
    QByteArrayList query(const QString &sql) const
    {
        QByteArrayList values;
        {
            QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, m_dir.path());
            database.setDatabaseName(m_dir.filePath(u"db"_s));
            database.open();
            for (QSqlQuery rows(sql, database); rows.next();)
                values << rows.value(0).toString().toUtf8();
        }
        QSqlDatabase::removeDatabase(m_dir.path());
        return values;
    }

    QTemporaryDir m_dir;
    MailServer m_mail;
    MockKafka m_kafka;
    const MllpResponder m_mllp{[](const QByteArray &content) {
        return MllpResponder::Answer{mllpFrame("MSH|^~\\&|||||20260102||ACK|1|P|2.5\rMSA|AA|"
                                               + content.split('|').value(9) + '\r')};
    }};
};

QByteArray textOfPdf(const QByteArray &pdf)
{
    QProcess reader;
    reader.start(u"pdftotext"_s, {u"-"_s, u"-"_s});
    reader.write(pdf);
    reader.closeWriteChannel();
    reader.waitForFinished();
    return reader.readAllStandardOutput();
}

class TestEveryConnector : public QObject
{
    Q_OBJECT

    Engine &engine() { return m_workspace->engine(); }

    void start()
    {
        m_peers = std::make_unique<Peers>();
        m_workspace = std::make_unique<Workspace>();
        m_user = std::make_unique<SimulatedUser>(engine());
    }

    bool enter(const QByteArray &key, QString text)
    {
        if (key.startsWith("action."))
            return m_user->click(key.constData()) && waitForIdle();
        const auto panes = m_user->page()->findChildren<ConnectorPane *>();
        const auto pane = std::ranges::find_if(panes, &QWidget::isVisible);
        if (!SimulatedUser::expect(QString::fromUtf8(key), [&] { return (*pane)->goTo(key); }))
            return false;

        if (key.endsWith("/queueEnabled")) {
            const QString part = text == u"never" ? QString() : u"."_s + text;
            return m_user->click(
                qPrintable(u"field.properties/%1%2"_s.arg(QLatin1String(key), part)));
        }

        QWidget *editor = QApplication::focusWidget();
        if (qobject_cast<QCheckBox *>(editor))
            return m_user->click(editor);
        if (const auto *box = qobject_cast<QComboBox *>(editor); box && !box->isEditable())
            return m_user->choose(qPrintable(box->objectName()), text);
        if (key == "envelope") // The user fills in the generated one.
            text = static_cast<QPlainTextEdit *>(editor)->toPlainText().replace(
                u">?<"_s, u">%1<"_s.arg(text));
        QGuiApplication::clipboard()->setText(text);
        m_user->press(Qt::Key_A, Qt::ControlModifier);
        m_user->press(Qt::Key_V, Qt::ControlModifier);
        return true;
    }

    bool fill(const Connector &connector, const QString &nextChannel)
    {
        return std::ranges::all_of(connector.entries, [&](const auto &entry) {
            return enter(entry.first,
                         m_peers->filled(entry.second).replace(u"@NEXT@"_s, nextChannel));
        });
    }

    bool build(const QString &name, const Connector &source, const Connector &destination,
               const QString &nextChannel)
    {
        m_user->window()->navigateTo({PageId::Start, {}, TemplatePlace{}});
        if (!m_user->click("template3") || !m_user->write("templateName", name))
            return false;
        m_user->press(Qt::Key_Return);
        const bool isBuilt = m_user->see("channelPage") && m_user->openSection({u"Source"_s})
            && m_user->choose("connectorType", source.type) && fill(source, {})
            && m_user->openSection({u"Destinations"_s})
            && m_user->chooseFromMenu("addDestination", {destination.type})
            && fill(destination, nextChannel)
            && m_user->openSection({u"Source"_s, u"Transformer"_s})
            && m_user->chooseFromMenu("stepsAdd", {u"Other step types"_s, u"Mapper"_s})
            && m_user->write("step.variable", u"n"_s) && m_user->write("step.mapping", u"1"_s);
        m_user->press(Qt::Key_S, Qt::ControlModifier);
        return isBuilt && waitForIdle();
    }

    QString problemsOf(const ChannelId &id)
    {
        QStringList sentences;
        ChannelService &channels = engine().channels();
        for (const ChannelProblem &problem :
             channels.checkChannel(*channels.channelConfig(id)).result()) {
            if (!problem.isAboutPortability())
                sentences << problem.sentenceWithCode();
        }
        return sentences.join(u'\n');
    }

    // Sets up what is not part of a channel.
    bool prepareWorkspace(const QString &senderType, const QString &receiver)
    {
        namespace example = authoring::as4_example;
        const EngineServices &services = engine().services();
        if (senderType == u"JMS Sender" || senderType == u"Document Publisher") {
            return await(services.broker.goOnline())
                && await(services.publisher.saveDocumentType({u"order"_s, publisher::Format::Text},
                                                             Unconditional()));
        }
        if (senderType != u"AS4 Sender")
            return true;
        for (const QString &alias : {example::hospital, example::archive}) {
            if (!await(services.configuration.createCertificate(alias, {alias + u".test"_s})))
                return false;
        }
        as4::Configuration exchange = example::missingConfiguration({}, Error(), Error());
        exchange.policies = {as4::Policy{exchange.policies.front().name}};
        for (as4::Profile &profile : exchange.profiles) {
            profile.url = m_peers->filled(u"http://127.0.0.1:@PORT@/as4"_s);
            profile.channel = profile.direction == as4::Direction::Inbound ? receiver : QString();
        }
        return await(services.as4.save(exchange.policies, exchange.profiles, Unconditional())).ok();
    }

    std::unique_ptr<Peers> m_peers;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_user;

private Q_SLOTS:
    void cleanup()
    {
        m_user.reset();
        m_workspace.reset();
        m_peers.reset();
    }

    void everyConnectorHasAStoryThatDelivers()
    {
        QStringList missing;
        for (const ConnectorTypeInfo &type : authoring::connectorTypes())
            missing << type.transportName;
        for (const Story &story : stories()) {
            for (const auto &[source, destination] : story.channels) {
                if (!story.problem.isEmpty())
                    continue;
                missing.removeAll(source.type);
                missing.removeAll(destination.type);
            }
        }
        QCOMPARE(missing, QStringList());
    }

    void anOpenedChannelGetsAnOffer()
    {
        start();
        QVERIFY(build(u"C1"_s, {u"Channel Reader"_s}, {u"File Writer"_s}, {}));
        const ChannelId id = m_user->page()->location().subject;
        m_user = std::make_unique<SimulatedUser>(engine());
        m_user->window()->resize(1280, 720);
        m_user->window()->navigateTo({PageId::Channel, id, ConnectorPlace{sourceMetaDataId}});
        QVERIFY(enter("transformer/inboundDataType", u"DICOM"_s));
        QCOMPARE(m_user->see<MessageBar>("followUpNotice")->text().section(u'?', 1).trimmed(),
                 u"Destination 1 · Template: ${DICOMMESSAGE}\nDestination 1 · Binary data: On\n"
                 "Destination 1 · File name: ${SYSTIME}-${message.messageId}.dcm\n"
                 "Attachment handler: DICOM"_s);
        m_user->keepScreen("offer");
        QVERIFY(m_user->clickLink(u"Change"_s) && m_user->openSection({u"Destinations"_s}));
        QVERIFY(m_user->see<QCheckBox>("field.properties/binary")->isChecked());
        QCOMPARE(m_user->see<QComboBox>("field.properties/outputAppend")->currentText(),
                 u"Error"_s);
        m_user->keepScreen("offer-accepted");
    }

    void aDicomSampleShowsNames()
    {
        start();
        QVERIFY(build(u"C1"_s, {u"Channel Reader"_s, {{"transformer/inboundDataType", u"DICOM"_s}}},
                      {u"Channel Writer"_s}, {}));
        const ChannelId id = m_user->page()->location().subject;
        QVERIFY(m_user->click("saveAndDeploy") && waitForIdle());
        RawMessage message;
        message.content = contentOf(Payload::Dicom, 1).toBase64();
        QVERIFY(await(engine().services().messages.send(id, message)));
        m_user = std::make_unique<SimulatedUser>(engine());
        m_user->window()->navigateTo({PageId::Steps, id, StepPlace{}});
        QTRY_VERIFY_WITH_TIMEOUT(SimulatedUser::row(m_user->find<QAbstractItemView>("sampleTree"),
                                                    u"PatientName (0010,0010)"_s, Qt::MatchContains)
                                     .isValid(),
                                 pollTimeoutMs);
        QVERIFY(m_user->see<QPlainTextEdit>("previewText")
                    ->toPlainText()
                    .contains(u"(0010,0010) PatientName  DOE^JANE"_s));
        m_user->keepScreen("dicom-names");
    }

    void aServerHasItsOwnField()
    {
        start();
        m_user->window()->resize(1280, 720);
        const Connector writer{u"File Writer"_s,
                               {{"scheme", u"FTP"_s},
                                {"username", u"lab"_s},
                                {"host", u"sftp://files.test:2222/in/hl7"_s}}};
        QVERIFY(build(u"C1"_s, {u"Channel Reader"_s}, writer, {}));
        const ChannelId id = m_user->page()->location().subject;
        const auto saved = [&](const char *key) {
            return engine().channels().channelConfig(id)->destinations.front().properties.value(
                key);
        };
        QCOMPARE(saved("scheme"), "SFTP");
        QCOMPARE(saved("anonymous"), "false");
        QVERIFY(m_user->openSection({u"Destinations"_s}));
        QCOMPARE(m_user->see<QLineEdit>("field.properties/host")->text(), u"files.test:2222"_s);
        QVERIFY(m_user->write("field.properties/host.directory", u"out/new"_s));
        m_user->press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(waitForIdle());
        QCOMPARE(saved("host"), "files.test:2222/out/new");
        QVERIFY(m_user->write("field.properties/host", u"sftp://other.test/"_s));
        m_user->press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(waitForIdle());
        QCOMPARE(saved("host"), "other.test/out/new");
        m_user->keepScreen("server-field");
    }

    void aMissingItemCanBeCreated()
    {
        start();
        QVERIFY(
            await(engine().services().as4.save({as4::Policy{u"Plain"_s}}, {}, Unconditional())));
        QVERIFY(build(u"C1"_s, {u"AS4 Listener"_s}, {u"Document Publisher"_s}, {}));
        const ChannelId id = m_user->page()->location().subject;

        m_user->window()->navigateTo({PageId::Channel, id, ConnectorPlace{1}});
        QVERIFY(m_user->click("field.properties/documentType.new"));
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activeModalWidget(), pollTimeoutMs);
        QCOMPARE(QApplication::activeModalWidget()->windowTitle(), u"New document type"_s);
        QApplication::activeModalWidget()->close();

        // The form of a profile is a page.
        m_user->window()->navigateTo({PageId::Channel, id, ConnectorPlace{sourceMetaDataId}});
        QVERIFY(m_user->click("newExchangeProfile"));
        QTRY_VERIFY_WITH_TIMEOUT(m_user->find("policy.new"), pollTimeoutMs);
        QCOMPARE(m_user->page()->location().page, PageId::As4);
    }

    void fromABlankChannel_data()
    {
        QTest::addColumn<int>("index");
        int index = 0;
        for (const Story &story : stories())
            QTest::newRow(story.name) << index++;
    }
    void fromABlankChannel()
    {
        QFETCH(int, index);
        const Story story = stories()[size_t(index)];
        start();
        QVERIFY(prepareWorkspace(story.channels.front().second.type, u"C2"_s));

        ChannelId first;
        for (size_t number = story.channels.size(); number > 0; --number) {
            const auto &[source, destination] = story.channels[number - 1];
            QVERIFY(build(u"C%1"_s.arg(number), source, destination, u"C2"_s));
            first = m_user->page()->location().subject;
            const QString problems = problemsOf(first);
            if (!story.problem.isEmpty()) {
                QVERIFY2(problems.contains(story.problem), qPrintable(problems));
                return;
            }
            QVERIFY2(problems.isEmpty(), qPrintable(problems));
            QVERIFY(m_user->click("saveAndDeploy"));
            QCOMPARE(m_user->see<QAbstractButton>("channelState")->text(), u"Started"_s);
        }

        // A reader needs another poll for each message, which would also repeat the earlier ones.
        const QString sourceType = story.channels.front().first.type;
        const bool makesPdf = story.channels.back().second.type == u"Document Writer";
        QByteArrayList expected;
        for (int number = 1; number <= (makesPdf ? 1 : 3); ++number) {
            RawMessage message;
            message.content = contentOf(story.payload, number);
            expected << essenceOf(story.payload, message.content);
            if (sourceType == u"Channel Reader")
                QVERIFY(await(engine().services().messages.send(first, message)));
            else
                QVERIFY(m_peers->send(sourceType, message.content, number));
            QTRY_VERIFY_WITH_TIMEOUT(m_peers->received().size() >= number, pollTimeoutMs);
        }
        m_user.reset();
        QVERIFY(await(engine().services().deployment.apply(ChannelAction::Undeploy, first)));
        m_workspace.reset(); // Nothing is on its way any more.

        QByteArrayList received = m_peers->received();
        if (makesPdf) {
            QCOMPARE(received.size(), 1);
            QVERIFY(textOfPdf(received.front()).contains("HOSP&1.2.3&ISO||Müller^Jörg"));
            return;
        }
        for (QByteArray &content : received)
            content = essenceOf(story.payload, content);
        QCOMPARE(received, expected);
        for (const HttpPeer::Request &request : m_peers->http.requests())
            QCOMPARE(request.header("content-type").split(';').front(), story.mediaType);
    }
};

MILLRACE_GUI_TEST(TestEveryConnector)

} // namespace tst_every_connector

#include "tst_every_connector.moc"
