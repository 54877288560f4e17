// SPDX-License-Identifier: GPL-3.0-or-later
// Tests recording and replaying the outside calls of scripts, in a real workspace.
#include "engine/base/jvm/java_installation.h"
#include "engine/model/testing/call_recording.h"
#include "tests/engine/testing/lab_workspace.h"
#include "tests/support/http_peer.h"
#include "tests/support/test_main.h"

namespace tst_recorded_calls {

using namespace millrace;
using namespace millrace::test;

const QByteArray helpers =
    "var mrn = msg['PID']['PID.3']['PID.3.1'].toString();"
    "function connect(url) { return DatabaseConnectionFactory.createDatabaseConnection('', url); }"
    "function http(url, headers, body) {"
    "    var connection = new java.net.URL(url).openConnection();"
    "    for (var name in headers)"
    "        connection.setRequestProperty(name, headers[name]);"
    "    if (body) {"
    "        connection.setDoOutput(true);"
    "        connection.getOutputStream().write(new java.lang.String(body).getBytes());"
    "    }"
    "    return String(org.apache.commons.io.IOUtils.toString(connection.getInputStream(), "
    "'UTF-8'));"
    "}";

class RecordedCallsTest : public QObject
{
    Q_OBJECT

    // In `script`, DIR stands for a folder.
    ChannelConfig channel(QByteArray script, const std::map<QByteArray, QByteArray> &settings = {})
    {
        return m_lab->channel(helpers + script.replace("DIR", m_lab->path("").toUtf8()), settings);
    }
    PreviewResult preview(const PreviewSetup &setup, int number = 1)
    {
        RawMessage input;
        input.content = LabWorkspace::message(number);
        return need(m_lab->engine().services().preview.preview({setup, {input}}).result());
    }
    // Returns the channel map's entry "r", or else what went wrong.
    static QString resultOf(const PreviewResult &result)
    {
        if (!result.problems.empty())
            return result.problems.front().sentence();
        if (!result.errors.empty())
            return result.errors.front().text;
        return result.outputs.at(0)
            .messages.at(0)
            .connectorMessages.at(0)
            .channelMap[u"r"_s]
            .toText();
    }
    static QStringList namesOf(const PreviewResult &result, ListedCall::Handling handling)
    {
        QStringList names;
        for (const ListedCall &call : result.calls) {
            if (call.handling == handling)
                names += call.name;
        }
        return names;
    }
    ChannelTest record(const PreviewSetup &setup, ChannelTest test = admission())
    {
        const TestRecording recording = need(m_lab->tests().recordTest(setup, test).result());
        if (!recording.obstacle.text.isEmpty())
            qFatal("%s", qPrintable(recording.obstacle.text));
        test.calls = recording.calls;
        test.expected = recording.results;
        test.ignored += recording.proposedRules;
        return test;
    }
    QStringList failures(const ChannelConfig &channel, const ChannelTest &test)
    {
        const TestOutcome outcome = outcomeOfTest(m_lab->tests(), {channel}, test);
        QStringList found;
        for (const TestDifference &each : outcome.differences) {
            if (!each.isIgnored)
                found += each.path();
        }
        return outcome.obstacle.text.isEmpty() ? found : QStringList(outcome.obstacle.text);
    }
    void runForReal(const QByteArray &script)
    {
        QCOMPARE(resultOf(preview({.channel = channel(script), .allowed = SideEffect::Files})),
                 u"null"_s);
    }
    void configure(const QByteArray &properties)
    {
        const auto prepared = need(authoring::prepareImport(u".properties"_s, properties));
        need(m_lab->engine().channels().importXml(prepared.xml).result());
    }
    static ChannelTest admission()
    {
        return {.name = u"Admission"_s, .input = LabWorkspace::message(1)};
    }

    std::unique_ptr<LabWorkspace> m_lab;

private Q_SLOTS:
    void init() { m_lab = std::make_unique<LabWorkspace>(); }
    void cleanup() { m_lab.reset(); }

    void aReplayGivesWhatTheRealCallsGave_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *script, const char *expected) {
            QTest::newRow(name) << QByteArray(script) << QString::fromUtf8(expected);
        };
        row("types",
            "var r = connect('jdbc:sqlite:DIR/db').executeCachedQuery("
            "  'select 5, 5.0, 0.1, null, ?, 9007199254740993, x\\'00ff\\'', [mrn]); r.next();"
            "$c('r', [1, 2, 3, 4, 5, 6].map(i => String(r.getString(i))) + ' ' + "
            "r.getBytes(7)[1]);",
            "5,5.0,0.1,null,91,9007199254740993 -1");
        row("no rows",
            "var s = connect('jdbc:sqlite:DIR/db').getConnection().prepareStatement("
            "  'select v from codes where k = ?'); s.setInt(1, 7);"
            "var r = s.executeQuery(); $c('r', r.next() + ' ' + r.getMetaData().getColumnName(1));",
            "false v");
        row("refused query",
            "try { connect('jdbc:sqlite:DIR/db').executeCachedQuery('select * from nothing'); }"
            "catch (e) { $c('r', /SQLException/.test(e)); }",
            "true");
        row("lines", "$c('r', escape(FileUtil.read('DIR/lines')));", "a%0D%0Ab%0Dc%0A%E4");
        row("bytes", "$c('r', FileUtil.encode(FileUtil.readBytes('DIR/bytes')).trim());", "AP8=");
        row("missing file",
            "try { new java.io.FileInputStream('DIR/none'); }"
            "catch (e) { $c('r', /FileNotFound.*No such file/.test(e)); }",
            "true");
        row("questions",
            "var f = new java.io.File('DIR/bytes');"
            "$c('r', [f.length(), f.isFile(), new java.io.File('DIR/none').exists(),"
            "  new java.io.File('DIR/folder').list()[0]].join());",
            "2,true,false,inner");
        row("appended",
            "FileUtil.write('DIR/lines', true, '!');"
            "$c('r', FileUtil.read('DIR/lines').slice(-2));",
            "ä!");
        row("moved",
            "var f = new java.io.File('DIR/folder/inner'); f.renameTo(new java.io.File('DIR/b'));"
            "$c('r', f.exists() + FileUtil.read('DIR/b') + f.getParentFile().list().length);",
            "falsei0");
        row("refused request",
            "try { http('http://127.0.0.1:1/'); } catch (e) { $c('r', /ConnectException/.test(e)); "
            "}",
            "true");
    }
    void aReplayGivesWhatTheRealCallsGave()
    {
        QFETCH(QByteArray, script);
        QFETCH(QString, expected);
        runForReal("connect('jdbc:sqlite:DIR/db').executeUpdate('create table codes (k, v)');"
                   "FileUtil.write('DIR/lines', false, 'a\\r\\nb\\rc\\nä');"
                   "FileUtil.write('DIR/bytes', false, FileUtil.decode('AP8='));"
                   "FileUtil.write('DIR/folder/inner', false, 'i');");
        PreviewSetup setup{channel(script)};
        QCOMPARE(preview(setup).blocked.at(0).reason, BlockedCall::Reason::Unrecorded);
        setup.recorded = recordableEffects;
        const PreviewResult real = preview(setup);
        QCOMPARE(resultOf(real), expected);
        QCOMPARE(QFileInfo(m_lab->path("lines")).size(), 9);
        for (const char *name : {"db", "lines", "bytes", "folder/inner"})
            QVERIFY(QFile::remove(m_lab->path(name)));

        const PreviewResult replayed = preview({.channel = setup.channel, .calls = real.recording});
        QCOMPARE(resultOf(replayed), expected);
        QVERIFY(replayed.blocked.empty());
        QCOMPARE(replayed.recording, real.recording);
    }

    void repeatedCallsGetTheirAnswersInOrder()
    {
        std::atomic<int> count = 0;
        const HttpPeer peer([&count](const HttpPeer::Request &request) {
            const int next = request.target == "/next" ? std::min(++count, 2) : 0;
            return HttpPeer::reply("200 OK", {}, QByteArray::number(next));
        });
        const ChannelConfig asking = channel("$c('r', ['next', 'same', 'next', 'same', 'next']"
                                             ".map(p => http('"
                                             + peer.url() + "' + p)).join());");
        const QByteArray calls =
            preview({.channel = asking, .recorded = recordableEffects}).recording;
        QCOMPARE(calls.count("\"http\""), 3);
        QCOMPARE(resultOf(preview({.channel = asking, .calls = calls})), u"1,0,2,0,2"_s);
        QCOMPARE(peer.requests().size(), 5);
    }

    void onlyWhatChangesByItselfIsLeftOpen()
    {
        const HttpPeer peer(HttpPeer::always(HttpPeer::reply("200 OK", {}, "found")));
        const ChannelConfig asking = channel(
            "$c('r', http('" + peer.url()
            + "?key=Sampleson&t=' + Date.now(), {'X-Patient': mrn, 'X-Lab-Access': 'opensesame'},"
              " UUIDGenerator.getUUID() + ' ' + new Date().toISOString() + ' 19440211'));");
        PreviewSetup setup{asking};
        setup.calls = preview({.channel = asking, .recorded = recordableEffects}).recording;
        QVERIFY2(setup.calls.contains("?key=Sampleson&t={{any}}\""), setup.calls);
        QVERIFY2(setup.calls.contains("\"{{any}} {{any}}Z 19440211\""), setup.calls);
        QVERIFY(!setup.calls.contains("opensesame"));
        setup.clock = 1'000'000'000'000;
        QCOMPARE(resultOf(preview(setup)), u"found"_s);
        // Another patient must not get this answer.
        QVERIFY(preview(setup, 2).blocked.at(0).nearest.contains(u"X-Patient: 91"));
    }

    void aTestHasNoCredentialsAndPassesWithoutThem()
    {
        const HttpPeer peer([](const HttpPeer::Request &request) {
            if (request.body == "client_id=lab&client_secret=Zq7-client") {
                return HttpPeer::reply("200 OK", {"Set-Cookie: s=Zq7-cookie; Path=/"},
                                       R"({"access_token": "Zq7-token", "key": "GLU"})");
            }
            const bool isKnown = request.header("authorization") == "Bearer Zq7-token";
            return HttpPeer::reply("200 OK", {}, isKnown ? "for Zq7-token" : "denied");
        });
        configure("url=" + peer.url("/ws") + "\ns=Zq7-client\np=Zq7-db\nunused=Zq7-unused\n"
                  + "db=jdbc:sqlite:" + m_lab->path("db").toUtf8() + "\napi.token=Zq7-hook\n");
        const ChannelConfig asking = channel(
            "var login = JSON.parse(http($cfg('url') + '/token', {},"
            "  'client_id=lab&client_secret=' + $cfg('s').trim()));"
            "var answer = http($cfg('url') + '/a', {Authorization: 'Bearer ' + "
            "login.access_token});"
            "http($cfg('url') + '/hook/' + $cfg('api.token'));"
            "var r = DatabaseConnectionFactory.createDatabaseConnection('', $cfg('db'), 'u',"
            "  $cfg('p')).executeCachedQuery('select ? a, \\'Zq7\\' || \\'-row\\' password',"
            "  [$cfg('p')]); r.next();"
            "FileUtil.write('/log', true, login.access_token);"
            "$c('r', [login.key, answer, r.getString(1), r.getString(2)].join());");
        const ChannelTest test = record({.channel = asking, .recorded = recordableEffects});
        QCOMPARE(test.expected[u"source/channelMap/r"_s], "GLU,for ********,********,********");
        const QByteArray everything = test.calls + test.expected.values().join();
        QVERIFY2(!everything.contains("Zq7-"), everything);
        QCOMPARE(failures(asking, test), QStringList());

        m_lab = std::make_unique<LabWorkspace>(); // It has no configuration map.
        QCOMPARE(failures(asking, test), QStringList());
        QCOMPARE(peer.requests().size(), 3);
    }

    void resultsHaveNoCredentialsOfTheConfigurationMap()
    {
        configure("api.key=Zq7-hidden\n");
        const ChannelConfig copying = channel("$c('r', 'k=' + $cfg('api.key'));");
        const ChannelTest test = record({copying});
        QCOMPARE(test.expected[u"source/channelMap/r"_s], "k=********");
        QCOMPARE(failures(copying, test), QStringList());
    }

    void aTestHasNoValueOfTheConfigurationMap()
    {
        const HttpPeer peer([](const HttpPeer::Request &request) {
            return HttpPeer::reply("200 OK", {}, request.target);
        });
        configure("a=" + peer.url("/ws") + "\nb=Zq7-innocent\nward=Sampleson\n");
        const ChannelConfig asking = channel(
            "var echo = http($cfg('a') + '/' + $cfg('b'));"
            "$c('same', echo.endsWith('/' + $cfg('b'))); $c('r', 'x' + $cfg('b'));"
            "$c('login', 'Basic ' + FileUtil.encode(new java.lang.String('u:' + $cfg('b'))"
            "  .getBytes()).trim());");
        const ChannelTest test = record({.channel = asking, .recorded = recordableEffects});
        QCOMPARE(test.expected[u"source/channelMap/r"_s], "x${b}");
        QCOMPARE(test.expected[u"source/channelMap/same"_s], "true");
        QCOMPARE(QByteArray::fromBase64(test.expected[u"source/channelMap/login"_s].mid(6)),
                 "u:${b}");
        QVERIFY2(test.calls.contains("GET ${a}/${b}") && !test.calls.contains("Zq7"), test.calls);
        QVERIFY(!test.expected.values().join().contains("${ward}")); // The input has that value.
        QCOMPARE(failures(asking, test), QStringList());

        ChannelTest old = test;
        old.expected[u"source/channelMap/r"_s] = "xZq7-innocent";
        QCOMPARE(failures(asking, old), QStringList());

        m_lab = std::make_unique<LabWorkspace>(); // It has no configuration map.
        QCOMPARE(failures(asking, test), QStringList());
    }

    void aChangedCallNamesBothVersions()
    {
        ChannelTest test = admission();
        test.calls = R"({"calls": [)"
                     R"({"query": "select a from others"},)"
                     R"({"query": "select v from codes where k = ?", "parameters": [91],)"
                     R"("columns": ["v"], "rows": [["2345-7"]]}]})";
        const QByteArray script = "try { var r = connect('').executeCachedQuery('select v\\n from "
                                  "codes where k = ?', [mrn]);"
                                  "r.next(); $c('r', r.getString('v')); } catch (e) {}";
        const ChannelTest recorded = record({channel(script)}, test);
        QCOMPARE(recorded.expected[u"source/channelMap/r"_s], "2345-7");
        QCOMPARE(recorded.calls, test.calls);
        QCOMPARE(
            failures(channel(QByteArray(script).replace("k = ", "j = ")), recorded),
            QStringList(
                uR"(There is no recording of the call query "select v from codes where j = ?" )"
                uR"(with ["91"]. The nearest one is query "select v from codes where k = ?" )"
                uR"(with ["91"])"_s));
    }

    void writesAreSkippedAndExpected()
    {
        const QByteArray script =
            "new java.io.File('DIR/logs/a').mkdirs();"
            "FileUtil.write('D:/audit.log', true, 'seen ' + mrn);"
            "var db = connect('jdbc:sqlite:DIR/db'); db.setAutoCommit(false);"
            "$c('r', db.executeUpdate('insert into seen values (?)', [mrn])); db.commit();"
            "SMTPConnectionFactory.createSMTPConnection().send('a@b.test', '', 'Hello', mrn);"
            "router.routeMessage('Archive', connectorMessage.getRawData());";
        const ChannelTest test = record(
            {.channel = channel(script), .recorded = recordableEffects});
        QVERIFY(!QFile::exists(m_lab->path("logs")) && !QFile::exists(m_lab->path("db")));
        QCOMPARE(test.calls, "");
        QCOMPARE(test.expected[u"write2/call"_s], "append D:/audit.log");
        QCOMPARE(test.expected[u"write2/content"_s], "seen 91");
        QCOMPARE(test.expected[u"write3/content"_s], "[\"91\"]");
        QCOMPARE(test.expected[u"write4/call"_s], "mail a@b.test");
        QCOMPARE(failures(channel(script), test), QStringList());
        QCOMPARE(
            failures(channel(QByteArray(script).replace("Data())", "Data().replace('70', '71'))")),
                     test),
            QStringList(u"write5/content/OBX-5"_s));
        QCOMPARE(failures(channel(script + "new java.io.File('/a').delete();"), test),
                 QStringList(u"write6/call"_s));

        const auto passesWithFiles = [&](const QByteArray &edited) {
            const PreviewSetup setup{.channel = channel(edited), .allowed = SideEffect::Files};
            return outcomeOfTest(m_lab->tests(), setup, test).passed();
        };
        const QByteArray withoutFiles = "var db = connect('')"
            + script.mid(script.indexOf("; db."));
        QVERIFY(passesWithFiles(withoutFiles));
        QVERIFY(!passesWithFiles(QByteArray(withoutFiles).replace("Hello", "Bye")));

        // A test that expects no writes may be older than their list.
        const ChannelTest old = record({channel("")});
        QCOMPARE(failures(channel("router.routeMessage('Archive', 'x');"), old), QStringList());
        QCOMPARE(failures(channel("new java.io.File('/a').delete();"), old).size(), 1);
    }

    void routesOnlyForAResponseThatIsUsed()
    {
        const ChannelConfig target = m_lab->channel(
            "responseMap.put('answer', 'for ' + msg['PID']['PID.3']['PID.3.1']);",
            {{"id", "lookup"},
             {"name", "Lookup"},
             {"sourceConnector/properties/sourceConnectorProperties/responseVariable", "answer"}});
        need(m_lab->engine().channels().saveChannel(target, Unconditional()).result());
        const auto received = [this] {
            return need(m_lab->engine().messages().messageIds(u"lookup"_s, 1, 10).result()).size();
        };
        const QByteArray route = "router.routeMessage('Lookup', connectorMessage.getRawData())";
        const ChannelConfig asking = channel(route + "; $c('r', " + route + ".getMessage());");
        QVERIFY(resultOf(preview({asking})).contains(u"no recording of the call route \"Lookup\""));
        const PreviewSetup recording{.channel = asking, .recorded = recordableEffects};
        QCOMPARE(resultOf(preview(recording)), u"for 91"_s); // From a preview of the target.

        m_lab->deploy(target);
        const PreviewResult real = preview(recording);
        QCOMPARE(namesOf(real, ListedCall::Handling::Skipped), QStringList(u"route Lookup"_s));
        QCOMPARE(namesOf(real, ListedCall::Handling::Recorded), QStringList(u"route Lookup"_s));
        QCOMPARE(received(), 1u);
        QCOMPARE(resultOf(preview({.channel = asking, .calls = real.recording})), u"for 91"_s);

        const PreviewResult passed = preview({channel("responseMap.put('a', " + route + ");")});
        QVERIFY(passed.errors.empty());
        QCOMPARE(passed.blocked.size(), 1u);
        QCOMPARE(passed.blocked[0].reason, BlockedCall::Reason::Assumed);
        QCOMPARE(received(), 1u);
    }

    void aTestSetsTheClockAndTheGlobalMaps()
    {
        const ChannelConfig stamping = channel(
            "var start = Date.now(); java.lang.Thread.sleep(5);"
            "$c('r', [DateUtil.getCurrentDate('yyyyMMddHHmmss'), new Date().getFullYear(),"
            "  java.time.LocalDate.now(), new java.util.Date().getTime() - start, $g('site'),"
            "  $gc('n'), $gc('seen')].join());"
            "while (Date.now() < start + 20) {}",
            {{"deployScript", "$gc('seen', $g('site')); $gc('n', 0);"},
             {"destinationConnectors/connector/properties/outputPattern", "${date.get('yyyy')}"}});
        ChannelTest test = admission();
        test.clock = u"2001-02-03T04:05:06"_s;
        test.globalMap = {{u"site"_s, u"North"_s}};
        test.globalChannelMap = {{u"n"_s, 41}};
        m_lab->saveTest(stamping, test);
        const ChannelTest stored = need(m_lab->tests().tests(m_lab->id).result()).at(0);
        QCOMPARE(stored.expected[u"source/channelMap/r"_s],
                 "20010203040506,2001,2001-02-03,5,North,41,North");
        QCOMPARE(stored.expected[u"d1/settings/outputPattern"_s], "2001");
        QVERIFY(stored.expected[u"source/response"_s].contains("|20010203040506"));
        QCOMPARE(failures(stamping, stored), QStringList());
        test.clock = u"noon"_s;
        QVERIFY(!m_lab->tests().saveTest(m_lab->id, test, Unconditional()).result());
    }

    void thePreviewAndTheHistoryCheckReplayWhatIsSaved()
    {
        runForReal("FileUtil.write('DIR/91', false, 'a'); FileUtil.write('DIR/92', false, 'b');");
        const ChannelConfig reading = channel("$c('r', FileUtil.read('DIR/' + mrn));");
        m_lab->deploy(reading);
        for (const int number : {1, 2})
            m_lab->send(LabWorkspace::message(number));
        const auto check = [this](const PreviewSetup &setup) {
            return need(m_lab->tests().checkHistory({setup}).result());
        };
        QCOMPARE(check({reading}).obstacle.unrecorded, SideEffect::Files);
        const HistoryCheckReport real = check({.channel = reading, .recorded = recordableEffects});
        QCOMPARE(check({.channel = reading, .calls = real.recording}).checked, 2);

        need(m_lab->tests()
                 .saveTest(m_lab->id, record({.channel = reading, .recorded = recordableEffects}),
                           Unconditional())
                 .result());
        QCOMPARE(resultOf(preview({reading})), u"a"_s);
        QCOMPARE(check({reading}).checked, 1);
        need(m_lab->tests().saveRecordedCalls(m_lab->id, real.recording).result());
        QCOMPARE(check({reading}).checked, 2);
        QCOMPARE(check({reading}).changed, 0);

        // A new test takes only the calls that it needs, and then depends on no others.
        ChannelTest second = record({reading}, {.input = LabWorkspace::message(2)});
        QCOMPARE(second.calls.count("\"read\""), 1);
        second.calls.clear();
        QVERIFY(failures(reading, second).value(0).contains(u"no recording"));
    }

    void aRecordedTransactionIsRolledBack()
    {
        runForReal("connect('jdbc:sqlite:DIR/db').executeUpdate('create table t (a)');");
        const ChannelConfig inserting = channel(
            "var db = connect('jdbc:sqlite:DIR/db'); db.setAutoCommit(false);"
            "db.executeCachedQuery('insert into t values (1) returning a'); db.commit(); "
            "db.close();"
            "var r = connect('jdbc:sqlite:DIR/db').executeCachedQuery('select count(*) from t');"
            "r.next(); $c('r', r.getString(1));");
        QCOMPARE(resultOf(preview({.channel = inserting, .recorded = recordableEffects})), u"0"_s);
    }

    void masksCredentialsByName_data()
    {
        QTest::addColumn<QByteArray>("content");
        for (const char *content :
             {"<a:Password t='1'>Zq7</a:Password>", "<secret><![CDATA[Zq7]]></secret>",
              "{\"a\": \"{\\\"token\\\":\\\"Zq7\\\"}\"}", "name=\"password\"\r\n\r\nZq7\r\n",
              "db.password = Zq7", "<a apiKey=\"Zq7\"/>", "ftp://u:Zq7@a.test",
              "-----BEGIN PRIVATE KEY-----\nZq7\n-----END"})
            QTest::newRow(content) << QByteArray(content);
    }
    void masksCredentialsByName()
    {
        QFETCH(QByteArray, content);
        const PreviewResult result = preview({channel("router.routeMessage('a', unescape('"
                                                      + content.toPercentEncoding() + "'));")});
        QCOMPARE(QByteArray(result.calls.at(0).content).replace('\n', ""),
                 content.replace("Zq7", "********").replace('\n', ""));
    }

    void aRecordingKeepsToTheSandbox()
    {
        const PreviewResult result = preview(
            {.channel = channel("FileUtil.read('DIR/data/millrace.db');"),
             .recorded = recordableEffects});
        QVERIFY(resultOf(result).contains(u"restricted permissions"));
        QCOMPARE(result.recording, "");
    }

    void coversTheUserApiOnTheJvm()
    {
        if (!findJvm())
            QSKIP("No JRE is installed");
        const PreviewResult result = preview(
            {.channel = channel("new javax.naming.ldap.LdapName('CN=a');"
                                "var r = connect('jdbc:postgresql://127.0.0.1:1/x')"
                                "  .executeCachedQuery('select v'); r.next();"
                                "FileUtil.write('DIR/a', false, r.getString(1));"
                                "$c('r', FileUtil.read('DIR/a'));"),
             .allowed = SideEffect::Jvm,
             .calls = R"({"calls": [{"query": "select v", "columns": ["v"], "rows": [["x"]]}]})"});
        QCOMPARE(resultOf(result), u"x"_s);
        QVERIFY(!QFile::exists(m_lab->path("a")));
    }

    void deidentifiedCallsStillMatch()
    {
        const ChannelConfig asking = channel(
            "var r = connect('').executeCachedQuery('select * from p where name = ?',"
            "  [msg['PID']['PID.5']['PID.5.1'].toString()]); r.next(); $c('r', r.getString(1));");
        TestDraft draft{admission()};
        draft.test.calls = R"({"calls": [{"query": "select * from p where name = ?",)"
                           R"("parameters": ["Sampleson"], "columns": ["a", "b"],)"
                           R"("rows": [["Robin", {"date": "1944-02-11"}]]}]})";
        const Deidentified result = need(m_lab->tests().deidentify(draft).result());
        QVERIFY(result.unverified.contains(callRecordingFile));
        const ChannelTest test = record({asking}, result.draft.test);
        for (const char *known : {"Sampleson", "Robin", "1944-02-11"})
            QVERIFY2(!test.calls.contains(known), test.calls);
        QVERIFY(test.input.contains('^' + test.expected[u"source/channelMap/r"_s] + '|'));
    }

    void saysWhereAFileIsWrong_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("error");
        const auto row = [](const char *calls, const char *error) {
            QTest::newRow(error) << QByteArray("{\"calls\": [{\"read\": \"a\"},\n"
                                               + QByteArray(calls) + "]}")
                                 << QString::fromUtf8(error);
        };
        row("{", "line 2: ");
        row(R"({"sql": "a"})", "call 2: it needs one of");
        row(R"({"read": "a", "rows": []})", "call 2: \"rows\" is not known");
        row(R"({"query": "a", "rows": [[1]]})", "call 2: row 1 must");
        row(R"({"query": "a", "parameters": [[1]]})", "call 2: \"parameters\" must");
        row(R"({"http": "a.test"})", "call 2: \"http\" must");
        row(R"({"route": "a", "status": "OK"})", "call 2: \"status\" must");
        row(R"({"read": "a", "content": {"base64": "!"}})", "call 2: \"content\" must");
    }
    void saysWhereAFileIsWrong()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, error);
        const Result<CallRecording> read = CallRecording::read(text);
        QVERIFY(!read);
        QVERIFY2(read.error().message.startsWith(error), qPrintable(read.error().message));
    }
};

MILLRACE_TEST(RecordedCallsTest)

} // namespace tst_recorded_calls

#include "tst_recorded_calls.moc"
