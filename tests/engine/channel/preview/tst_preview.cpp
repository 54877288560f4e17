// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what a preview reports, and that it leaves no trace. The golden cases compare its messages
// with those of deployed channels.
#include "engine/base/jvm/java_installation.h"
#include "engine/script/portability/script_portability.h"
#include "tests/engine/services/preview_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDir>
#include <QTcpServer>

namespace tst_preview {

using namespace millrace;
using namespace millrace::test;
using Verdict = ElementOutcome::Verdict;

QStringList linesOf(const PreviewResult &result)
{
    QStringList lines;
    for (const LineValues &line : result.lines) {
        lines << u"%1 %2 %3"_s.arg(QString::number(line.position.location.line), line.name,
                                   line.values.join(u';'));
    }
    return lines;
}

class TestPreview : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { f = std::make_unique<PreviewFixture>(); }

    void reportsTheValuesOfLines()
    {
        f->setTemplate("function twice(x) {\n return x * 2 }");
        f->addStep(
            "var name = msg.PID['PID.5']['PID.5.1'].toString(), n = 1\n"
            "for each (var obx in msg.OBX)\n"
            "  if (obx['OBX.1']['OBX.1.1'] == 2) n = twice(n); else n += 4\n"
            "channelMap.put('k', [name, {n: n, get z() { throw 1; }}]);\n"
            "var list = java.util.Arrays.asList('a\\rb'), none = msg.ZZZ, pid = msg.PID['PID.3'];");
        QCOMPARE(
            linesOf(f->run()),
            QStringList({u"1 name \"Doe\""_s, u"3 if false;true"_s, u"3 n 5"_s, u"2 return 10"_s,
                         u"3 n 10"_s, u"4 'k' [\"Doe\", {n: 10, z: (getter)}]"_s,
                         u"5 list [a\\rb]"_s, u"5 none (empty XMLList)"_s,
                         u"5 pid <PID.3><PID.3.1>123</PID.3.1></PID.3>"_s}));
        QVERIFY(f->run(PreviewRequest::Detail::Results).lines.empty());
    }

    void warnsOfAssignmentsThatOieMisplaces()
    {
        f->addStep("for each (var obx in msg.OBX) {\n"
                   "  obx['OBX.11']['OBX.11.1'] = 'F';\n"
                   "  obx['OBX.8']['OBX.8.1'] = 'H';\n"
                   "}");
        const PreviewResult result = f->run();
        QCOMPARE(result.oieDifferences.size(), 1u);
        QCOMPARE(result.oieDifferences[0].position.location.line, 3);
        QCOMPARE(result.oieDifferences[0].diagnostic,
                 diagnostic("oie-field-order"_code, {u"OBX.8"_s}));
    }

    // The lines of this file that tst_Portability leaves to a run.
    void notesWhereOieDiffers()
    {
        QFile file(sourcePath("tests/engine/script/data/portability.txt"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QByteArrayList lines = file.readAll().trimmed().split('\n');
        lines.removeIf([](const QByteArray &line) { return line.startsWith('#'); });
        const auto scriptOf = [](const QByteArray &line) {
            return line.mid(line.indexOf('\t') + 1).replace("⏎", "\n");
        };
        // A feature test would silence the notes of later lines.
        const auto isLeftOut = [&](const QByteArray &line) {
            portability::Environment environment;
            return line.contains("Object.values ||")
                || !portability::checkScript(scriptOf(line), environment).findings.empty();
        };
        lines.removeIf(isLeftOut);
        QVERIFY(lines.size() > 100);
        for (const QByteArray &line : std::as_const(lines))
            f->addStep("(function () {" + scriptOf(line) + "\n})();");
        const PreviewResult result = f->run(PreviewRequest::Detail::Results);
        QCOMPARE(connectorOf(result).processingError, QString());
        QByteArrayList wrong;
        for (qsizetype step = 0; step < lines.size(); ++step) {
            const bool isNoted = std::ranges::any_of(result.oieDifferences, [&](const auto &each) {
                return each.position.location.index == step && each.position.location.line > 0;
            });
            if (isNoted == lines[step].startsWith("same"))
                wrong += lines[step];
        }
        QVERIFY2(wrong.isEmpty(), wrong.join('\n').constData());
    }

    void notesTheLineOfACodeTemplate()
    {
        f->setTemplate("function digits(text) {\n return text.replaceAll('-', '') }");
        f->addStep("$c('a', '1-2 3'); digits($c('a'));");
        QVERIFY(f->run().oieDifferences.empty());
        f->addStep("digits(String($c('a')).split(' ')[0]);");
        const SourceLocation location = f->run().oieDifferences.at(0).position.location;
        QCOMPARE(location.kind, SourceLocation::Kind::CodeTemplate);
        QCOMPARE(location.line, 2);
    }

    void notesWhereXmlEnteredAJsonMessage()
    {
        f->addStep("msg = {\n a: 1 };\nmsg.b = new XML('<b>1</b>');\nmsg.c = 2;");
        const PreviewResult result = f->run();
        QCOMPARE(result.oieDifferences.size(), 1u);
        QCOMPARE(result.oieDifferences[0].position.location.line, 3);
    }

    void showingAValueLeavesNoNote()
    {
        f->addStep("var p = new XML('<p><b>no</b> <i>table</i></p>');");
        const PreviewResult result = f->run();
        QVERIFY(result.lines.at(0).values.at(0).contains(u"</b> <i>"));
        QVERIFY(result.oieDifferences.empty());
    }

    void theTextOfAnAttributeHasAParent()
    {
        f->addStep("var a = new XML('<a b=\"1\"/>'), x = a.@b.children()[0];"
                   "x.parent().appendChild(x.copy());"
                   "$c('r', x.parent().name() + '=' + a.@b);");
        QCOMPARE(connectorOf(f->run()).channelMap.value(u"r"_s).toText(), u"b=1"_s);
    }

    void warnsOfAWholeNumberInAnSqlDivision()
    {
        f->setup.allowed = SideEffect::Files;
        f->addStep("var db = DatabaseConnectionFactory.createDatabaseConnection("
                   "'org.sqlite.JDBC', 'jdbc:sqlite::memory:');"
                   "db.executeCachedQuery(\"select ?, '/ ?', 7 / ?, ? / 2, 7 / ? /* / ? */\","
                   "[2, 2.5, new java.lang.Integer(7), new java.lang.Double(2)]);"
                   "var n = 'ab'.length;"
                   "db.executeCachedQuery('select ? / 2.0, 3450 / ?, ? / ?', [n, 100, n, 2]);");
        QCOMPARE(textsOf(connectorOf(f->run()).warnings), QStringList());
        f->addStep("db.executeCachedQuery('select ?, 7 / ?', ['a', 'ab'.length]);");
        QVERIFY(connectorOf(f->run()).warnings.value(0).is("sql-division"_code));
    }

    void keepsTheFirstValuesOfALoop()
    {
        f->addStep("for (var i = 0; i < 1000; i++) x = i;");
        const LineValues line = f->run().lines.at(0);
        QCOMPARE(line.count, 1000);
        QCOMPARE(line.values.join(u""_s), u"01234567"_s);
    }

    void reportsRulesAndSteps()
    {
        f->addRule("return false;");
        f->addRule("throw 'not reached';");
        f->addRule("$c('a', 1); return true;", "OR");
        f->addStep("msg.PID['PID.5']['PID.5.1'] = 'Roe'; channelMap.remove('a');");
        f->addStep("$g('list', [1]); logger.warn('one');\nalerts.sendAlert('two');\nnothing();");
        f->addStep("throw 'not reached';");
        const PreviewResult result = f->run();
        QCOMPARE(result.elements.size(), 4u);
        QCOMPARE(result.elements[0].verdict, Verdict::Rejected);
        QCOMPARE(result.elements[1].verdict, Verdict::Accepted);
        QCOMPARE(result.elements[1].position.location.index, 2);
        QCOMPARE(result.elements[1].mapChanges.at(0).value, u"1"_s);
        QCOMPARE(result.elements[2].verdict, Verdict::Completed);
        QVERIFY(!result.elements[2].mapChanges.at(0).value);
        QVERIFY(result.elements[2].before.contains("Doe"));
        QVERIFY(result.elements[2].after.contains("Roe"));
        QCOMPARE(result.elements[3].verdict, Verdict::Failed);
        QCOMPARE(result.elements[3].mapChanges.at(0).map, u"globalMap"_s);
        QVERIFY(result.elements[3].after.isEmpty());

        QCOMPARE(result.log.size(), 2u);
        QCOMPARE(result.log[1].text, u"Alert: two"_s);
        QCOMPARE(result.log[1].position.location.line, 2);
        QCOMPARE(result.errors.size(), 1u);
        QCOMPARE(result.errors[0].position.location.toString(), u"step 2, line 3"_s);
        QCOMPARE(connectorOf(result).processingError,
                 connectorOf(f->run(PreviewRequest::Detail::Results)).processingError);
    }

    void leavesNoTrace()
    {
        // The channel itself is deployed, and has put objects into the global maps.
        f->document.set("deployScript",
                        "if (!$g('object')) { $g('object', {n: [1]}); $g('xml', <a>1</a>);"
                        " $g('call', function() { $g('called', 1); }); $gc('n', 1); }");
        f->document.set("properties/clearGlobalChannelMap", "false");
        const ChannelConfig deployed = f->channel();
        QVERIFY(f->engine->channels().saveChannel(deployed, Unconditional()).result());
        QVERIFY(f->engine->deployment().apply(ChannelAction::Deploy, deployed.id).result());
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        const QString out = f->path(u"out"_s);
        QVERIFY(QDir().mkpath(out));

        const QByteArrayList blocked{
            "FileUtil.write(dir + '/a', false, 'x')",
            "new java.io.FileOutputStream(dir + '/b').write(1)",
            "new java.io.File(dir + '/c').mkdirs()",
            "new java.io.File(dir).delete()",
            "java.nio.file.Files.createFile(java.nio.file.Paths.get(dir + '/d'))",
            "java.io.File.createTempFile('abc', 'x', new java.io.File(dir)).setLastModified(1)",
            "DatabaseConnectionFactory.createDatabaseConnection('', 'jdbc:sqlite:' + dir + '/e')"
            ".executeUpdate('create table t (a)')",
            "DatabaseConnectionFactory.createDatabaseConnection('', 'jdbc:postgresql://' + host + "
            "'/x').executeCachedQuery('select 1')",
            "new java.net.URL('http://' + host).openConnection().getResponseCode()",
            "new SMTPConnection('127.0.0.1', port, false, 'none', '', '', "
            "'a@b.test').send('c@b.test', '', 's', 'b')",
            "java.lang.Runtime.getRuntime().exec(['touch', dir + '/f']).waitFor()",
            "router.routeMessageByChannelId(channelId, 'routed')",
            "router.routeMessage(channelName, 'routed')",
            "ChannelUtil.stopChannel(channelId).get()",
            "ChannelUtil.resetStatistics(channelId)"};
        QByteArray script = "var dir = '" + out.toUtf8() + "', port = '"
            + QByteArray::number(server.serverPort()) + "', host = '127.0.0.1:' + port;";
        for (const QByteArray &call : blocked)
            script += "\ntry { " + call + "; } catch (e) {}";
        script += "\n$g('object').n.push(2); $g('new', 1); $gc('n', $gc('n') + 1);"
                  "$c('objects', $g('xml') + ' ' + $g('call'));"
                  "logger.error('secret'); alerts.sendAlert('secret'); addAttachment('x', 'text');"
                  "java.lang.System.out.println('secret'); EncryptionUtil.encrypt('x');";
        f->addStep(script);
        f->setDestinationType("File Writer", "FileDispatcherProperties.xml");
        f->destination().set("properties/host", out.toUtf8());
        f->destination().set("properties/outputPattern", "g");
        PreviewFixture::addStep(f->destination(), "throw 'secret';", "responseTransformer");

        const auto state = [this] {
            f->engine->flushEvents();
            MonitorService &monitor = f->engine->monitor();
            QByteArray text = QByteArray::number(qsizetype(Log::after(0).size())) + ' '
                + QByteArray::number(qsizetype(monitor.serverEvents({}).result()->size()));
            const auto maps = monitor.sharedMaps().result();
            for (const SharedMapState &map : *maps)
                text += mapToStored(map.values);
            for (const QString &name : {u"millrace.db"_s, u"millrace.db-wal"_s}) {
                const QFileInfo file(f->path(u"data/"_s + name));
                text += ' ' + file.lastModified().toString(Qt::ISODateWithMs).toUtf8();
            }
            return std::pair(text, f->engine->channels().snapshots());
        };
        const auto before = state();
        const PreviewResult result = f->run();
        const auto after = state();
        QCOMPARE(after.first, before.first);
        QVERIFY(after.second == before.second);
        QCOMPARE(QDir(out).entryList(QDir::AllEntries), QStringList({u"."_s, u".."_s}));
        QVERIFY(!server.waitForNewConnection(0));

        QCOMPARE(connectorOf(result).processingError, QString());
        QList<int> lines, expected;
        QCOMPARE(result.blocked.back().target, u"$g('call')"_s);
        QCOMPARE(result.blocked.back().reason, BlockedCall::Reason::UncopiedObject);
        for (const BlockedCall &call : std::span(result.blocked).first(result.blocked.size() - 1))
            lines << call.position.location.line;
        QCOMPARE(lines, (QList<int>{9, 10, 12})); // The others are writes.
        for (const ListedCall &call : result.calls)
            lines << call.position.location.line;
        std::ranges::sort(lines);
        for (int i = 0; i < blocked.size(); ++i)
            expected << i + 2;
        QCOMPARE(lines, expected);
        QCOMPARE(result.globalMap.value(u"object"_s).toText(), u"{\"n\":[1,2]}"_s);
        QCOMPARE(result.globalChannelMap.value(u"n"_s).toText(), u"2.0"_s);
        QCOMPARE(connectorOf(result).channelMap.value(u"objects"_s).toText(), u"1 null"_s);
        QCOMPARE(result.outputs[0].attachments.at(1).at(0).content, "x");

        f->setup.maps = PreviewMaps::Empty;
        QCOMPARE(f->run().globalMap.value(u"xml"_s).toText(), u"1"_s);
    }

    void allowsWhatTheUserAndTheWorkspaceAllow()
    {
        const QString file = f->path(u"file"_s);
        f->addStep("FileUtil.write('" + file.toUtf8() + "', true, 'x');");
        f->setup.allowed = SideEffect::Network | SideEffect::Jvm;
        QCOMPARE(f->run().calls.at(0).name, u"append "_s + file);
        QVERIFY(!QFile::exists(file));
        f->setup.allowed = SideEffect::Files;
        QCOMPARE(connectorOf(f->run()).status, MessageStatus::Transformed);
        QCOMPARE(QFileInfo(file).size(), 1);
        f->engine->flushEvents();
        QCOMPARE(f->engine->monitor().serverEvents({}).result()->back().name,
                 u"Preview channel with side effects"_s);

        WorkspaceSettings settings = f->engine->configuration().workspaceSettings();
        settings.scriptsMayUseFiles = false;
        QVERIFY(
            f->engine->configuration().saveWorkspaceSettings(settings, Unconditional()).result());
        const PreviewResult result = f->run();
        QVERIFY(result.errors.at(0).text.contains(u"Scripts of this workspace may not"_s));
        QVERIFY(result.blocked.empty());
        QCOMPARE(QFileInfo(file).size(), 1);
    }

    void routesIfAllowed()
    {
        const ChannelConfig target = f->channel();
        QVERIFY(f->engine->channels().saveChannel(target, Unconditional()).result());
        QVERIFY(f->engine->deployment().apply(ChannelAction::Deploy, target.id).result());
        f->document.set("id", "other");
        f->addStep("router.routeMessage('" + target.name.toUtf8()
                   + "', connectorMessage.rawData);");
        QCOMPARE(f->run().calls.at(0).content, PreviewFixture::sample);
        f->setup.allowed = SideEffect::Channels;
        QVERIFY(f->run().calls.empty());
        QCOMPARE(f->engine->messages().messageIds(target.id, 1, 10).result()->size(), 1u);
    }

    void asksBeforeItStartsTheJvm()
    {
        if (!findJvm())
            QSKIP("No JRE is installed");
        f->setup.globalScripts.emplace().deploy = u"new javax.naming.ldap.LdapName('CN=a');"_s;
        QCOMPARE(f->run().blocked.at(0).kind, SideEffect::Jvm);
        f->setup.allowed = SideEffect::Jvm;
        f->document.set("deployScript", "FileUtil.read('/etc/hostname');");
        QCOMPARE(f->run().blocked.at(0).kind, SideEffect::Files);
        f->document.set("deployScript", "");
        f->setup.allowed = {};
        f->setup.globalScripts.reset();
        f->addStep("var name = new javax.naming.ldap.LdapName('CN=a');");
        const PreviewResult refused = f->run();
        QCOMPARE(refused.blocked.at(0).target, u"javax.naming.ldap.LdapName"_s);
        QVERIFY(refused.outputs.empty());
        f->setup.allowed = SideEffect::Jvm;
        QCOMPARE(linesOf(f->run()), QStringList(u"1 name CN=a"_s));
    }

    void endsAnEndlessLoop_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::newRow("busy") << QByteArray("for (var i = 0;;) try { i = i + 1; } catch (e) {}");
        QTest::newRow("asleep") << QByteArray("while (true) java.lang.Thread.sleep(50);");
    }
    void endsAnEndlessLoop()
    {
        QFETCH(QByteArray, script);
        f->addStep(script);
        // The engine's destructor waits for this run, which is far from its timeout.
        f->engine->preview().preview(f->request()).cancel();
        f->setup.timeout = std::chrono::seconds(2);
        const PreviewResult result = f->run();
        QVERIFY(connectorOf(result).processingError.contains(u"endless loop"_s));
        QCOMPARE(result.errors.at(0).position.location.line, 1);
        QCOMPARE(result.elements.at(0).verdict, Verdict::Failed);
    }

    void blamesAnEndlessLoopOnItsLine_data()
    {
        QTest::addColumn<QByteArray>("loop");
        QTest::addColumn<bool>("hasValues");
        QTest::newRow("while") << QByteArray("while(1){}") << true;
        QTest::newRow("without values") << QByteArray("while(1){}") << false;
        QTest::newRow("for") << QByteArray("if (true) for (;;); else a = 2;") << false;
        QTest::newRow("label") << QByteArray("again: do { continue again; } while (1);") << true;
    }
    void blamesAnEndlessLoopOnItsLine()
    {
        QFETCH(QByteArray, loop);
        QFETCH(bool, hasValues);
        f->addStep("var a = String(1);");
        f->addStep("a = String(2)\n\n" + loop + "\na = String(3);");
        f->setup.timeout = std::chrono::seconds(1);
        using Detail = PreviewRequest::Detail;
        const PreviewResult result = f->run(hasValues ? Detail::Values : Detail::Results);
        QCOMPARE(result.errors.at(0).position.location.index, 1);
        QCOMPARE(result.errors.at(0).position.location.line, 3);
    }

    void simulatesReplies_data()
    {
        using Kind = SimulatedReply::Kind;
        QTest::addColumn<Kind>("kind");
        QTest::addColumn<QByteArray>("queue");
        QTest::addColumn<MessageStatus>("status");
        QTest::addColumn<QByteArray>("reply");
        const auto row = [](const char *name, Kind kind, const char *queue, MessageStatus status,
                            const char *reply) {
            QTest::newRow(name) << kind << QByteArray(queue) << status << QByteArray(reply);
        };
        row("ack", Kind::Ack, "false", MessageStatus::Sent, "MSA|AA|7");
        row("ack from the queue", Kind::Ack, "true", MessageStatus::Sent, "MSA|AA|7");
        row("nack", Kind::Nack, "false", MessageStatus::Error, "MSA|AE|7");
        row("timeout", Kind::Timeout, "false", MessageStatus::Error, "");
        row("timeout with a queue", Kind::Timeout, "true", MessageStatus::Queued, "");
        row("junk", Kind::Text, "false", MessageStatus::Error, "junk");
    }
    void simulatesReplies()
    {
        QFETCH(SimulatedReply::Kind, kind);
        QFETCH(QByteArray, queue);
        QFETCH(MessageStatus, status);
        QFETCH(QByteArray, reply);
        f->setDestinationType("TCP Sender", "TcpDispatcherProperties.xml");
        PropertyTree &settings = *f->destination().find(
            "properties/destinationConnectorProperties");
        settings.set("queueEnabled", queue);
        settings.set("retryCount", "2");
        settings.set("retryIntervalMillis", "3600000");
        f->setup.replies[f->channel().destinations[0].metaDataId] = {kind, "junk"};
        PreviewRequest request = f->request();
        request.inputs.push_back(request.inputs.front());
        const PreviewResult result = *f->engine->preview().preview(request).result();
        QCOMPARE(result.outputs.size(), 2u);
        for (const PreviewOutput &output : result.outputs) {
            const ConnectorMessage &sent = output.messages.at(0).connectorMessages.at(1);
            QCOMPARE(sent.status, status);
            QVERIFY(sent.response->message.contains(reply));
            QVERIFY(sent.sent->data.contains("Doe^Jane"));
        }
    }

    void runsChannelsThatCannotDeploy()
    {
        f->document.set("sourceConnector/transportName", "Pigeon Listener");
        f->document.set("properties/messageStorageMode", "DISABLED");
        f->document.set("deployScript", "$gc('ran', true);\nFileUtil.read('/etc/hostname');");
        f->setDestinationType("TCP Sender", "TcpDispatcherProperties.xml");
        f->destination().set("properties/remotePort", "no port");
        f->destination().set("properties/sendTimeout", "${unset}");
        f->destination().set("properties/destinationConnectorProperties/queueEnabled", "true");
        QCOMPARE(connectorOf(f->run(), 1).status, MessageStatus::Sent);
        f->destination().set("transportName", "Pigeon Sender");
        const PreviewResult result = f->run();
        QVERIFY(connectorOf(result, 1).sent->data.contains("Doe^Jane"));
        QCOMPARE(result.errors.at(0).position.location.context, CodeContext::Deploy);
        QVERIFY(result.globalChannelMap.contains(u"ran"_s));
    }

    void splitsABatchButNotAStoredMessage()
    {
        f->document.set("sourceConnector/properties/sourceConnectorProperties/processBatch",
                        "true");
        PreviewRequest request = f->request();
        request.inputs.front().content += PreviewFixture::sample;
        request.inputs.push_back(request.inputs.front());
        request.inputs.back().sourceMap.insert(MapKey::batchId, qint64(1));
        const PreviewResult result = *f->engine->preview().preview(request).result();
        QCOMPARE(result.outputs.at(0).messages.size(), 2u);
        QCOMPARE(result.outputs.at(1).messages.size(), 1u);
    }

    void reportsASyntaxError()
    {
        f->addStep("var a;\nif (");
        const PreviewResult result = f->run();
        QCOMPARE(result.problems.at(0).location.line, 2);
        QVERIFY(result.outputs.empty());
    }

private:
    std::unique_ptr<PreviewFixture> f;
};

MILLRACE_TEST(TestPreview)

} // namespace tst_preview

#include "tst_preview.moc"
