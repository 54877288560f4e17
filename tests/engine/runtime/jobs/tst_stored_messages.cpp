// SPDX-License-Identifier: GPL-3.0-or-later
// Tests searches by field, the stored verdict of filters, bad frames and archives in a real
// workspace.
#include "app/cli/message_json.h"
#include "engine/base/literals.h"
#include "engine/services/engine.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/free_port.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>
#include <QtTest>

namespace tst_stored_messages {

using namespace millrace;
using namespace millrace::test;
using Archive = ExportRequest::Archive;

namespace {

QByteArray contentOfFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QByteArray rule(const char *name, const char *ruleOperator, const char *test, bool isEnabled = true)
{
    return u"<com.mirth.connect.plugins.javascriptrule.JavaScriptRule><name>%1</name>"
           "<sequenceNumber>0</sequenceNumber><enabled>%4</enabled><operator>%2</operator>"
           "<script>return %3;</script></com.mirth.connect.plugins.javascriptrule.JavaScriptRule>"_s
               .arg(QLatin1String(name), QLatin1String(ruleOperator), QLatin1String(test),
                    isEnabled ? "true"_L1 : "false"_L1)
               .toUtf8();
}

} // namespace

class TestStoredMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init();
    void cleanup() { m_engine.reset(); }

    void findsByField();
    void storesTheRejectingRules();
    void keepsBadFrames();
    void exportsAndImportsArchives();
    void exportsDeidentifiedMessages();
    void importsOieFolders();

private:
    void deploy(const QByteArray &xml);
    void send(const QByteArray &content)
    {
        RawMessage message;
        message.content = content;
        QVERIFY(messages().send(m_id, message).result());
    }
    MessageService &messages() { return m_engine->messages(); }
    MessageQuery everything() const
    {
        MessageQuery query;
        query.channelId = m_id;
        return query;
    }

    const QByteArray m_raw = contentOfFile(sourcePath("tests/cases/raw_raw/channel.xml"));
    TestDatabases m_databases;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
    ChannelId m_id;
};

void TestStoredMessages::init()
{
    NEW_DATABASE(m_databases);
    m_folder = std::make_unique<QTemporaryDir>();
    EngineOptions options;
    options.dataDir = m_folder->filePath(u"data"_s);
    options.database = m_databases.address();
    auto engine = Engine::open(options);
    QVERIFY(engine);
    m_engine = std::move(*engine);
}

void TestStoredMessages::deploy(const QByteArray &xml)
{
    m_id = m_engine->channels().importXml(xml).result()->channels.front();
    const auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, m_id).result();
    QVERIFY2(deployed, deployed ? "" : qPrintable(deployed.error().message));
}

void TestStoredMessages::findsByField()
{
    deploy(m_raw);
    send(
        "MSH|^~\\&|A||||||ADT^A01^ADT_A01\rPID|1||7~8^^^H&X||Müller^Pat\rOBX|1||||a\rOBX|2||||b\r");
    send("<HL7Message><PID><PID.5><PID.5.1>A&amp;B</PID.5.1><PID.5.3>C</PID.5.3></PID.5></PID></"
         "HL7Message>");
    send("<f:Patient xmlns:f='u'><f:id "
         "value='7'/><name><given>A</given><given>B</given></name></f:Patient>");
    send(QByteArray("{'name': [{'family': 'M\\u00fcller', 'given': ['A', 'B']}, {'family': 'C'}], "
                    "'age': 7}")
             .replace('\'', '"'));
    const std::tuple<const char *, const char *, const char *> rows[] = {
        {"PID-5.1", "müller", "1"},
        {"pid-5", "Müller", "1"},
        {"PID-5.1", "Müll", ""},
        {"PID-5.2", "Müller", ""},
        {"PID-5", "*", "21"},
        {"MSH-9", "ADT^A01", "1"},
        {"PID-3", "8", "1"},
        {"PID-3[1]", "8", ""},
        {"PID-3.4", "H&X", "1"},
        {"PID-3[2].4.2", "X", "1"},
        {"OBX-5", "b", "1"},
        {"OBX[1]-5", "b", ""},
        {"PID-5", "A&B^^C", "2"},
        {"/Patient/id/@value", "7", "3"},
        {"/id/@value", "7", ""},
        {"//given", "B", "3"},
        {"/f:Patient/*/given[1]", "B", ""},
        {"/Patient/name/given[2]", "B", "3"},
        {"$.name[0].family", "Müller", "4"},
        {"$.name[0].family", "C", ""},
        {"$.name.family", "C", "4"},
        {"$.name[*].given", "B", "4"},
        {"$.age", "7", "4"}};
    MessageQuery query = everything();
    for (const auto &[path, value, expected] : rows) {
        query.contents = {{.text = QString::fromUtf8(value), .field = QString::fromUtf8(path)}};
        const Result<MessagePage> page = messages().findMessages(query).result();
        QVERIFY2(page, path);
        QByteArray ids;
        for (const MessageSummary &message : page->messages)
            ids += QByteArray::number(message.messageId);
        QVERIFY2(ids == expected, (path + QByteArray("=") + value + " finds " + ids).constData());
    }
    query.contents.front().field = u"PID-"_s;
    QCOMPARE(messages().findMessages(query).result().error().code, ErrorCode::Invalid);
}

void TestStoredMessages::storesTheRejectingRules()
{
    QString xml = QString::fromUtf8(m_raw);
    const QRegularExpressionMatch filter =
        QRegularExpression(u"(?s)<filter .*?</filter>"_s).match(xml);
    xml.replace(filter.capturedStart(), filter.capturedLength(),
                QString::fromUtf8("<filter><elements>" + rule("Off", "NONE", "false", false)
                                  + rule("Always", "AND", "true")
                                  + rule("Apples", "AND", "msg == 'a'")
                                  + rule("Berries", "OR", "msg == 'b'") + "</elements></filter>"));
    deploy(xml.toUtf8());
    send("b");
    send("c");
    deploy(m_raw);
    QVERIFY(messages().loadMessage(m_id, 1).result()->connectorMessages[0].filteredBy.empty());
    const Message rejected = *messages().loadMessage(m_id, 2).result();
    const std::vector<SourceLocation> &rules = rejected.connectorMessages[0].filteredBy;
    QCOMPARE(rules.size(), 2u);
    QCOMPARE(rules[0].label(), u"rule 3 'Apples'"_s);
    QCOMPARE(rules[1].label(), u"rule 4 'Berries'"_s);
    MessageQuery query = everything();
    QCOMPARE(messages().findMessages(query).result()->messages[0].connectors[0].filteredBy, rules);

    query.contents = {{u"Apples"_s}};
    QVERIFY(messages().findMessages(query).result()->messages.empty());
    const QString path = m_folder->filePath(u"out"_s);
    QCOMPARE(messages().exportMessages({{MessageSelection{everything()}}, path}).result()->written,
             2);
    QVERIFY(!contentOfFile(path).contains("Apples"));
    QVERIFY(!QJsonDocument(messageToJson(rejected, PrintedCredentials::Shown))
                 .toJson()
                 .contains("Apples"));

    const ReprocessRequest again{{everything()}, {}, ReprocessRequest::Target::Overwrite};
    QCOMPARE(messages().reprocess(again).result()->done, 2);
    QVERIFY(messages().loadMessage(m_id, 2).result()->connectorMessages[0].filteredBy.empty());
}

void TestStoredMessages::keepsBadFrames()
{
    const int port = testing::freePort();
    deploy(contentOfFile(sourcePath("tests/cases/adt_mllp_basic/channel.xml"))
               .replace("16661", QByteArray::number(port))
               .replace("@OUT@", m_folder->path().toUtf8()));
    auto read = [&, last = qint64(0)](const QByteArray &bytes) mutable {
        MllpClient client{quint16(port)};
        client.sendRaw(bytes);
        client.finishSending();
        client.waitForClose();
        std::vector<ByteExcerpt> frames;
        const auto events = m_engine->monitor().connectionEvents(last).result();
        for (const ConnectionEvent &event : *events) {
            last = event.number;
            if (event.badFrame.size > 0)
                frames.push_back(event.badFrame);
        }
        return frames;
    };
    const QByteArray good = mllpFrame("MSH|^~\\&|A|B|C|D|20260102||ADT^A01|1|P|2.5\rPID|1\r");
    QVERIFY(read(good + "\r\n" + good + '\n').empty());
    QCOMPARE(read("MSH|Unframed\x1c\r").at(0).head, QByteArray("MSH|Unframed\x1c\r"));
    QCOMPARE(read("\013MSH|Abandoned" + good).at(0).head, QByteArray("\013MSH|Abandoned"));
    const ByteExcerpt cut = read("\013Start" + QByteArray(100'000, 'x') + "End\x1c").at(0);
    QCOMPARE(cut.size, 100'010);
    QCOMPARE(cut.head.size() + cut.tail.size(), 2 * ByteExcerpt::maxPartBytes);
    QVERIFY(cut.head.startsWith("\013Startx") && cut.tail.endsWith("xEnd\x1c"));
    const auto log = m_engine->monitor().logEntries(0).result();
    for (const LogEntry &entry : *log) {
        QString text = entry.text;
        for (const LogField &field : entry.fields)
            text += field.value;
        QVERIFY(!text.contains(u"Unframed"_s) && !text.contains(u"Abandoned"_s));
    }
}

void TestStoredMessages::exportsAndImportsArchives()
{
    deploy(m_raw);
    send("one");
    send("two");
    ExportRequest request{{MessageSelection{everything(), std::vector<MessageId>{1, 2}}},
                          m_folder->filePath(u"out"_s)};
    const auto import = [&](const QString &password = {}) {
        MessageSelection earlier{everything()}; // These would keep it from importing them again.
        earlier.query.importId.from = 1;
        messages().deleteMessages({earlier}).waitForFinished();
        return *messages().importMessages(m_id, {request.path}, password).result();
    };
    request.existing = ExistingFile::Replace;
    for (const auto &[archive, magic] :
         {std::pair(Archive::TarGz, "\x1f\x8b"), {Archive::TarBz2, "BZh"}, {Archive::Zip, "PK"}}) {
        request.archive = archive;
        QCOMPARE(messages().exportMessages(request).result()->written, 2);
        QVERIFY(contentOfFile(request.path).startsWith(magic));
        QCOMPARE(import().done, 2);
    }
    QCOMPARE(messages().loadMessage(m_id, 8).result()->connectorMessages[0].raw->data,
             QByteArray("two"));

    request.password = u"sécret"_s;
    QCOMPARE(messages().exportMessages(request).result()->written, 2);
    QVERIFY(import().failures.at(0).reason.contains(u"needs a password"_s));
    const JobOutcome wrong = import(u"other"_s);
    QVERIFY(wrong.done == 0 && wrong.failed == 1);
    QCOMPARE(import(request.password).done, 2);
    QVERIFY(QFile::resize(request.path, QFileInfo(request.path).size() / 4));
    QCOMPARE(import(request.password).failed, 1);
    request.archive = Archive::TarGz;
    QCOMPARE(messages().exportMessages(request).result().error().code, ErrorCode::Invalid);
}

void TestStoredMessages::exportsDeidentifiedMessages()
{
    deploy(m_raw);
    send("Sampleson,Robin");
    ExportRequest request{{MessageSelection{everything()}}, m_folder->filePath(u"samples"_s)};
    request.patientData = ExportRequest::PatientData::Deidentified;
    QCOMPARE(messages().exportMessages(request).result().error().code, ErrorCode::NotFound);

    send("MSH|^~\\&|LAB||||||ORU^R01|1|P|2.5\rPID|1||481516||Sampleson^Robin\r");
    const Result<ExportOutcome> outcome = messages().exportMessages(request).result();
    QCOMPARE(outcome->written, 1);
    QCOMPARE(outcome->leftOut, 1);
    const QDir folder(request.path);
    QCOMPARE(folder.entryList(QDir::Files), QStringList(u"message-0001.hl7"_s));
    const QByteArray content = contentOfFile(folder.filePath(u"message-0001.hl7"_s));
    QVERIFY(content.contains("\rPID|1||"));
    QVERIFY(!content.contains("Sampleson") && !content.contains("481516"));
}

void TestStoredMessages::importsOieFolders()
{
    deploy(m_raw);
    const QByteArray xml = contentOfFile(sourcePath("tests/engine/channel_xml/data/message.xml"));
    const QDir folder(m_folder->filePath(u"export"_s));
    QVERIFY(folder.mkpath(u"channel"_s));
    for (const int id : {10, 9}) {
        QFile file(folder.filePath(u"channel/message_%1.xml"_s.arg(id)));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(xml).replace(">41<", '>' + QByteArray::number(id) + '<'));
    }
    QCOMPARE(messages().importMessages(m_id, {folder.path()}).result()->done, 2);
    QCOMPARE(messages().loadMessage(m_id, 1).result()->importId, std::optional<MessageId>(9));
}

MILLRACE_TEST(TestStoredMessages)

} // namespace tst_stored_messages

#include "tst_stored_messages.moc"
