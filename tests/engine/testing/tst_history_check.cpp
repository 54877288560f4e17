// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the check against history in a real workspace.
#include "engine/model/testing/replay_verdict.h"
#include "engine/testing/code_units.h"
#include "tests/engine/testing/lab_workspace.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

namespace tst_history_check {

using namespace millrace;
using namespace millrace::test;
using Reason = UncheckedMessages::Reason;

const QByteArray stamping = "channelMap.put('uuid', UUIDGenerator.getUUID());"
                            "channelMap.put('object', {z: 1, a: [new Date(0)]});"
                            "msg['MSH']['MSH.7']['MSH.7.1'] ="
                            "    DateUtil.getCurrentDate('yyyyMMddHHmmss.SSS');";

class HistoryCheckTest : public QObject
{
    Q_OBJECT

    // Returns the fields that are not ignored, with their counts.
    QStringList check(const ChannelConfig &channel, int count = 1000, const QStringList &rules = {})
    {
        m_report = need(m_lab->tests().checkHistory({{channel}, count, rules}).result());
        QStringList fields;
        for (const HistoryDifference &each : m_report.differences) {
            if (!each.isIgnored)
                fields += u"%1 %2"_s.arg(each.field).arg(each.count);
        }
        return fields;
    }
    std::vector<MessageId> unchecked(Reason reason) const
    {
        const auto found = std::ranges::find(m_report.unchecked, reason,
                                             &UncheckedMessages::reason);
        return found == m_report.unchecked.end() ? std::vector<MessageId>() : found->examples;
    }

    std::unique_ptr<LabWorkspace> m_lab;
    HistoryCheckReport m_report;

private Q_SLOTS:
    void init() { m_lab = std::make_unique<LabWorkspace>(); }
    void cleanup() { m_lab.reset(); }

    void groupsDifferencesByField()
    {
        QCOMPARE(check(m_lab->channel(stamping)), QStringList());
        QCOMPARE(m_report.checked, 0);
        m_lab->deploy(m_lab->channel(stamping));
        for (int number = 1; number <= 60; ++number)
            m_lab->send(LabWorkspace::message(number, number % 20 ? "Doe" : "O'Neil"));
        // The file names have the message IDs, which do not start at 1 here.
        QCOMPARE(check(m_lab->channel(stamping), 55), QStringList());
        QCOMPARE(m_report.checked, 55);
        QCOMPARE(m_report.changed, 0);

        const ChannelConfig edited = m_lab->channel(
            stamping
            + "var name = msg['PID']['PID.5']['PID.5.1'].toString();"
              "msg['PID']['PID.5']['PID.5.1'] = name.replace(/\\W/g, '');"
              "for each (var obx in msg.OBX) obx['OBX.5']['OBX.5.1'] = '0';"
              "if (msg['MSH']['MSH.10']['MSH.10.1'] == 'N7') throw 'seven';");
        QCOMPARE(check(edited),
                 (QStringList{u"OBX[*]-5 59"_s, u"PID-5.1 3"_s, u"source/error 1"_s,
                              u"source/response/MSA-1 1"_s, u"source/response/MSA-3 1"_s,
                              u"source/status 1"_s}));
        QCOMPARE(m_report.changed, 60);
        const HistoryDifference &names = m_report.differences[1];
        QCOMPARE(names.parts, (QStringList{u"source/encoded"_s, u"d1/encoded"_s, u"d1/sent"_s}));
        QCOMPARE(names.examples[1].messageId, 40);
        QCOMPARE(names.examples[1].difference.expected, u"O'Neil"_s);
        QCOMPARE(names.examples[1].difference.actual, u"ONeil"_s);
        QCOMPARE(check(edited, 50, {u"OBX[*]-5"_s}), QStringList(u"PID-5.1 3"_s));
        QCOMPARE(m_report.changed, 3);

        const QByteArray pattern = "destinationConnectors/connector/properties/outputPattern";
        QCOMPARE(check(m_lab->channel(stamping, {{pattern, "all.hl7"}}), 2),
                 QStringList(u"d1/settings/outputPattern 2"_s));
        const QByteArray queue = "destinationConnectors/connector/properties/"
                                 "destinationConnectorProperties/queueEnabled";
        QCOMPARE(check(m_lab->channel(stamping, {{queue, "true"}}), 2), QStringList());
        QCOMPARE(m_lab->engine().channels().snapshots().at(0).statistics.lifetime.received, 60);
        QVERIFY(!QFile::exists(m_lab->path("out/all.hl7")));

        m_lab->engine().flushEvents();
        QStringList read;
        for (const ServerEvent &event : need(m_lab->engine().monitor().serverEvents({}).result())) {
            if (event.name == u"Check against history")
                read += event.attributes[u"messageIds"_s];
        }
        QVERIFY(read.contains(u"6-60"_s) && read.contains(u"59-60"_s));
    }

    void destinationsReplyAsTheyDid()
    {
        using Answer = MllpResponder::Answer;
        const MllpResponder peer([](const QByteArray &content) {
            if (content.contains("|N3|"))
                return Answer{{}, Answer::Then::Close};
            return Answer{mllpFrame("MSH|^~\\&|PEER||||2020||ACK|1|P|2.5\rMSA|"_qba
                                    + (content.contains("|N2|") ? "AE|N2|No bed\r" : "AA|N1\r"))};
        });
        QFile defaults(sourcePath("tests/engine/connectors/data/TcpDispatcherProperties.xml"));
        QVERIFY(defaults.open(QIODevice::ReadOnly));
        PropertyTree properties = need(authoring::readElement(defaults.readAll()));
        properties.attributes.emplace_back("class", std::exchange(properties.name, "properties"));
        properties.set("remotePort", QByteArray::number(peer.port()));
        properties.set("destinationConnectorProperties/validateResponse", "true");
        PropertyTree document = m_lab->channel({}).document;
        document.set("destinationConnectors/connector/transportName", "TCP Sender");
        *document.find("destinationConnectors/connector/properties") = properties;
        const ChannelConfig channel = need(authoring::readChannel(document));
        m_lab->deploy(channel);
        for (const int number : {1, 2, 3})
            m_lab->send(LabWorkspace::message(number));
        QCOMPARE(m_lab->engine().channels().snapshots().at(0).statistics.lifetime.error, 2);
        QCOMPARE(check(channel), QStringList());
        QCOMPARE(m_report.checked, 3);
        QCOMPARE(peer.received().size(), 3u);

        const auto withResponseStep = [&document](const QByteArray &script) {
            PropertyTree step;
            step.name = "com.mirth.connect.plugins.javascriptstep.JavaScriptStep";
            step.set("sequenceNumber", "0");
            step.set("script", script);
            document.find("destinationConnectors/connector/responseTransformer/elements")
                ->children = {step};
            return need(authoring::readChannel(document));
        };
        QCOMPARE(check(withResponseStep("var unused;")), QStringList());
        QVERIFY(!check(withResponseStep("msg['MSA']['MSA.2']['MSA.2.1'] = 'X';")).isEmpty());
    }

    void saysWhatCouldNotBeChecked()
    {
        const QByteArray mode = "properties/messageStorageMode";
        const QByteArray handler = "properties/attachmentProperties/type";
        const std::vector<std::map<QByteArray, QByteArray>> versions{
            {{mode, "METADATA"}},
            {{mode, "RAW"}},
            {{mode, "PRODUCTION"}},
            {{"properties/removeContentOnCompletion", "true"}},
            {{handler, "Entire Message"}, {"properties/storeAttachments", "false"}},
            {}};
        for (const auto &settings : versions) {
            m_lab->deploy(m_lab->channel(stamping, settings));
            m_lab->send(LabWorkspace::message(1));
        }
        QCOMPARE(check(m_lab->channel(stamping)), QStringList());
        QCOMPARE(m_report.checked, 3);
        QCOMPARE(m_report.statusesOnly, 1);
        QCOMPARE(unchecked(Reason::NoContent), (std::vector<MessageId>{1, 4}));
        QCOMPARE(unchecked(Reason::Attachments), std::vector<MessageId>{5});
        QCOMPARE(check(m_lab->channel(stamping + "destinationSet.removeAll();")).value(0),
                 u"d1/status 3"_s);

        check(m_lab->channel("FileUtil.read('/etc/hostname');"));
        QCOMPARE(unchecked(Reason::Blocked), (std::vector<MessageId>{2, 3, 6}));
        QCOMPARE(m_report.obstacle.blocked, SideEffect::Files);
        check(m_lab->channel("if ("));
        QVERIFY(!m_report.obstacle.text.isEmpty());
    }

    void namesTheMessagesThatDifferOnOie()
    {
        const ChannelConfig channel = m_lab->channel(
            "if (msg.PID['PID.3']['PID.3.1'] != '92')\n [1].at(0);");
        m_lab->deploy(channel);
        for (const int number : {1, 2, 3})
            m_lab->send(LabWorkspace::message(number));
        QCOMPARE(check(channel), QStringList());
        QCOMPARE(m_report.oieDifferences.size(), 1u);
        QCOMPARE(m_report.oieDifferences[0].difference.position.location.line, 2);
        QCOMPARE(m_report.oieDifferences[0].messages, (std::vector<MessageId>{1, 3}));
    }

    void comparesWhatScriptsWrite()
    {
        const QByteArray write = "FileUtil.write('" + m_lab->path("seen").toUtf8() + "', false, ";
        m_lab->deploy(m_lab->channel(write + "'a');"));
        m_lab->send(LabWorkspace::message(1));
        QCOMPARE(check(m_lab->channel(write + "'b');")), QStringList(u"write1/content 1"_s));
        QCOMPARE(m_report.otherOutput, 1);
        QCOMPARE(check(m_lab->channel(write + "'a'); // The same")), QStringList());
        QCOMPARE(m_report.uncomparedWrites, 1);
    }

    void countsByDirectionAndNamesUncheckedEdits()
    {
        using Kind = ReplayVerdict::Kind;
        const QByteArray start = "var id = msg.MSH['MSH.10']['MSH.10.1'].toString();\n"
                                 "if (id == 'N9') {\n    $c('rare', 1);\n}\n";
        const QByteArray failing = start + "if (id == 'N2') throw 'two';";
        m_lab->deploy(m_lab->channel(failing));
        for (const int number : {1, 2, 3})
            m_lab->send(LabWorkspace::message(number));
        const auto verdict = [this](const QByteArray &script,
                                    const std::map<QByteArray, QByteArray> &settings = {}) {
            const ChannelConfig channel = m_lab->channel(script, settings);
            check(channel);
            return verdictOn(m_report, channel);
        };
        const auto uncheckedEdits = [this] {
            QStringList texts;
            for (const UncheckedEdit &edit : m_report.uncheckedEdits)
                texts += uncheckedEditText(edit);
            return texts.join(u'\n');
        };

        QCOMPARE(verdict("// Why\n" + failing, {{"description", "new"}}).kind, Kind::Equal);
        QCOMPARE(verdict(start).kind, Kind::Repaired);
        QCOMPARE(verdict(start + "if (id == 'N3') throw 'three';").summary,
                 u"1 would now fail, 1 would now pass, 1 would not change"_s);
        QCOMPARE(harmOf(m_report).size(), 1);
        QCOMPARE(verdict(start + "if (id == 'N2') destinationSet.removeAll();").summary,
                 u"1 would change, 2 would not change"_s);
        QCOMPARE(verdict(start, {{"deployScript", "throw 'no';"}}).summary, u"3 would now fail"_s);

        QCOMPARE(verdict(QByteArray(start).replace("'rare', 1", "'rare', 2")).kind,
                 Kind::PartlyChecked);
        QCOMPARE(uncheckedEdits(),
                 u"Not checked: Source, step 1, line 3. No message has got through it.\n"
                 "Not checked: Source, step 1, deleted line 5. It ran without harming a "
                 "compared result, which it may do for other messages."_s);
        QCOMPARE(verdict("\n" + QByteArray(failing).replace("N9", "N8")).kind, Kind::PartlyChecked);
        QVERIFY2(uncheckedEdits().contains(u"line 3. It ran without"),
                 qPrintable(uncheckedEdits()));
        const QByteArray port = "sourceConnector/properties/listenerConnectorProperties/port";
        QCOMPARE(verdict(failing, {{port, "1"}}).kind, Kind::PartlyChecked);
        QVERIFY2(uncheckedEdits().contains(u"Local port"), qPrintable(uncheckedEdits()));
    }

    void onlyCommentsAndLayoutAreNoEdit()
    {
        QCOMPARE(bareCodeOf("if (a) /* b */\n  c(1,\n2); // d"), bareCodeOf("if(a)c(1,2);"));
        const std::pair<const char *, const char *> different[] = {
            {"return a", "return\na"},           {"a\n++\nb", "a++\nb"},
            {"a('b c')", "a('b  c')"},           {"a('// b')", "a('// c')"},
            {"a(/b c/)", "a(/b  c/)"},           {"a(`${b} c`)", "a(`${b} d`)"},
            {"a(<b>{c}d</b>)", "a(<b>{c}e</b>)"}};
        for (const auto &[first, second] : different)
            QVERIFY2(bareCodeOf(first) != bareCodeOf(second), first);
    }

    void putsAttachmentsBack()
    {
        const ChannelConfig channel = m_lab->channel(
            stamping,
            {{"properties/attachmentProperties/type", "JavaScript"},
             {"properties/attachmentProperties/properties/entry/string", "javascript.script"}});
        PropertyTree document = channel.document;
        document.find("properties/attachmentProperties/properties/entry")
            ->children.push_back({"string",
                                  {},
                                  "return message.replace('Robin', addAttachment('Robin', "
                                  "'text/plain').getAttachmentId());",
                                  {}});
        const ChannelConfig extracting = need(authoring::readChannel(document));
        m_lab->deploy(extracting);
        m_lab->send(LabWorkspace::message(1));
        QCOMPARE(check(extracting), QStringList());
        QCOMPARE(m_report.checked, 1);
        QCOMPARE(check(m_lab->channel(stamping)),
                 (QStringList{u"PID-5.2 1"_s, u"attachment1/content 1"_s}));
    }

    void cancelingInterruptsAnEndlessLoop()
    {
        m_lab->deploy(m_lab->channel({}));
        for (int number = 1; number <= 20; ++number)
            m_lab->send(LabWorkspace::message(number));
        // Without the interruption, this would take 20 script timeouts.
        QFuture<Result<HistoryCheckReport>> job = m_lab->tests().checkHistory(
            {{m_lab->channel("while (true) {}")}});
        QTRY_VERIFY_WITH_TIMEOUT(job.progressMaximum() > 0, pollTimeoutMs);
        job.cancel();
        job.waitForFinished();
        QCOMPARE(job.resultCount(), 0);
    }
};

MILLRACE_TEST(HistoryCheckTest)

} // namespace tst_history_check

#include "tst_history_check.moc"
