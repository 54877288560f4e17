// SPDX-License-Identifier: GPL-3.0-or-later
// Tests recording, running and keeping tests in a real workspace.
#include "tests/engine/testing/lab_workspace.h"
#include "tests/support/test_main.h"

#include <QDirIterator>

namespace tst_saved_tests {

using namespace millrace;
using namespace millrace::test;

const QByteArray upperCase =
    "msg['PID']['PID.5']['PID.5.1'] = msg['PID']['PID.5']['PID.5.1'].toString().toUpperCase();"
    "channelMap.put('mrn', msg['PID']['PID.3']['PID.3.1'].toString());";

class SavedTestsTest : public QObject
{
    Q_OBJECT

    QStringList failures(const ChannelConfig &channel, const ChannelTest &test)
    {
        m_outcome = outcomeOfTest(m_lab->tests(), {channel}, test);
        QStringList found;
        for (const TestDifference &each : m_outcome.differences) {
            if (!each.isIgnored)
                found += u"%1 %2>%3"_s.arg(each.path(), each.expected.value_or(u"-"_s),
                                           each.actual.value_or(u"-"_s));
        }
        return m_outcome.obstacle.text.isEmpty() ? found : QStringList(m_outcome.obstacle.text);
    }
    std::vector<ChannelTest> stored() { return need(m_lab->tests().tests(m_lab->id).result()); }

    std::unique_ptr<LabWorkspace> m_lab;
    TestOutcome m_outcome;
    const ChannelTest m_admission{.name = u"Admission"_s, .input = LabWorkspace::message(1)};

private Q_SLOTS:
    void init() { m_lab = std::make_unique<LabWorkspace>(); }
    void cleanup() { m_lab.reset(); }

    void namesTheChangedFieldAndAcceptsIt()
    {
        const ChannelConfig channel = m_lab->channel(upperCase);
        m_lab->saveTest(channel, m_admission);
        ChannelTest test = stored().at(0);
        QCOMPARE(test.expected[u"source/channelMap/mrn"_s], "91");
        QCOMPARE(test.expected[u"d1/settings/outputPattern"_s], "Lab-1.hl7");
        QCOMPARE(failures(channel, test), QStringList());
        QVERIFY(m_outcome.passed());

        const ChannelConfig broken = m_lab->channel(
            QByteArray(upperCase).replace("Upper", "Lower"));
        QCOMPARE(failures(broken, test),
                 (QStringList{u"source/encoded/PID-5.1 SAMPLESON>sampleson"_s,
                              u"d1/encoded/PID-5.1 SAMPLESON>sampleson"_s,
                              u"d1/sent/PID-5.1 SAMPLESON>sampleson"_s}));
        QVERIFY(!m_outcome.passed());
        // The acknowledgment has a new time, but need not be written again.
        QCOMPARE(m_outcome.actual[u"source/response"_s], test.expected[u"source/response"_s]);
        test.expected = m_outcome.actual;
        QCOMPARE(failures(broken, test), QStringList());
        test.ignored += u"PID-5"_s;
        QCOMPARE(failures(channel, test), QStringList());
        QVERIFY(!QFile::exists(m_lab->path("out")));
    }

    void invalidFhirFailsUntilItIsIgnored()
    {
        const auto writing = [this](const QByteArray &gender) {
            ChannelConfig channel = m_lab->channel("tmp.gender = '" + gender + "';");
            PropertyTree &transformer = *channel.document.find("sourceConnector/transformer");
            transformer.set("outboundTemplate", "{\"resourceType\": \"Patient\"}");
            transformer.child("outboundTemplate")->attributes.clear();
            transformer.set("outboundDataType", "JSON");
            transformer.child("outboundProperties")->children.clear();
            return need(authoring::readChannel(channel.document));
        };
        QCOMPARE(failures(writing("male"), m_lab->saveTest(writing("male"), m_admission)),
                 QStringList());
        ChannelTest test = m_lab->saveTest(writing("M"),
                                           {.name = u"Other"_s, .input = m_admission.input});
        QCOMPARE(
            failures(writing("M"), test),
            QStringList(
                u"source/fhir/Patient.gender valid FHIR R4>\"M\" is not male, female, other or unknown"_s));
        test.ignored << u"source/fhir"_s;
        QCOMPARE(failures(writing("M"), test), QStringList());
    }

    void changedStatusHidesItsConsequences()
    {
        ChannelTest test = m_lab->saveTest(m_lab->channel(upperCase), m_admission);
        const ChannelConfig failing = m_lab->channel("throw 'no ward';");
        const QStringList found = failures(failing, test);
        QCOMPARE(found.size(), 2);
        QCOMPARE(found[0], u"source/status TRANSFORMED>ERROR"_s);
        QVERIFY(found[1].startsWith(u"source/error ->") && found[1].contains(u"no ward"));
        test.expected = m_outcome.actual;
        QCOMPARE(failures(failing, test), QStringList());
    }

    void proposesRulesOnlyForWhatChanges()
    {
        const ChannelTest test = m_lab->saveTest(
            m_lab->channel("channelMap.put('uuid', UUIDGenerator.getUUID());"
                           "channelMap.put('day', DateUtil.getCurrentDate('dd.MM.yyyy'));"
                           "channelMap.put('born', msg['PID']['PID.7']['PID.7.1'].toString());"
                           "channelMap.put('count', ($gc('n') || 0) + 1); $gc('n', 1);"),
            m_admission);
        QStringList rules = test.ignored;
        rules.sort();
        QCOMPARE(rules,
                 (QStringList{u"source/channelMap/day"_s, u"source/channelMap/uuid"_s,
                              u"source/response/MSH-10"_s, u"source/response/MSH-7"_s}));
    }

    void simulatesReplies()
    {
        const ChannelConfig channel = m_lab->channel(upperCase);
        ChannelTest test = m_admission;
        test.replies[1] = {SimulatedReply::Kind::Timeout};
        m_lab->saveTest(channel, test);
        test = stored().at(0);
        QCOMPARE(test.expected[u"d1/status"_s], "ERROR");
        QVERIFY(test.expected[u"source/response"_s].contains("MSA|AE"));
        QCOMPARE(failures(channel, test), QStringList());
        test.replies.clear();
        QCOMPARE(failures(channel, test).value(0), u"d1/status ERROR>SENT"_s);
        test.replies[7] = {SimulatedReply::Kind::Nack};
        QVERIFY(failures(channel, test).value(0).contains(u"no destination 7"));
    }

    void comparesEachMessageOfABatch()
    {
        const std::map<QByteArray, QByteArray> batch{
            {"sourceConnector/properties/sourceConnectorProperties/processBatch", "true"}};
        const ChannelTest test = m_lab->saveTest(
            m_lab->channel(upperCase, batch),
            {.name = u"Two"_s, .input = LabWorkspace::message(1) + LabWorkspace::message(2)});
        QCOMPARE(
            failures(m_lab->channel(upperCase + "if ($c('mrn') == '92') $c('mrn', '');", batch),
                     test),
            QStringList(u"message2/source/channelMap/mrn 92>-"_s));
    }

    void passesWithANoteIfOieDiffers()
    {
        const ChannelTest test = m_lab->saveTest(m_lab->channel(upperCase), m_admission);
        QCOMPARE(failures(m_lab->channel(upperCase + "[1].at(0);"), test), QStringList());
        QCOMPARE(m_outcome.oieDifferences.size(), 1u);
    }

    void failsIfTheChannelCannotRun()
    {
        ChannelTest test = m_lab->saveTest(m_lab->channel(upperCase), m_admission);
        QCOMPARE(failures(m_lab->channel("if ("), test).size(), 1);
        QVERIFY(!m_outcome.passed());

        const QByteArray starting = upperCase + "java.lang.Runtime.getRuntime().exec(['touch', '"
            + m_lab->path("trace").toUtf8() + "']).waitFor();";
        QVERIFY(failures(m_lab->channel(starting), test).value(0).contains(u"not allowed"));
        QCOMPARE(m_outcome.obstacle.blocked, SideEffect::Processes);
        QVERIFY(!QFile::exists(m_lab->path("trace")));
        const PreviewSetup allowing{.channel = m_lab->channel(starting),
                                    .allowed = SideEffect::Processes};
        QVERIFY(outcomeOfTest(m_lab->tests(), allowing, test).passed());

        // The message does not need what the deploy script is denied.
        QCOMPARE(
            failures(m_lab->channel(upperCase, {{"deployScript", "FileUtil.read('/x');"}}), test),
            QStringList());
        test.damage = u"broken"_s;
        QCOMPARE(failures(m_lab->channel(upperCase), test), QStringList(u"broken"_s));
    }

    void draftsFromAStoredMessage()
    {
        m_lab->deploy(m_lab->channel(upperCase,
                                     {{"properties/attachmentProperties/type", "Entire Message"}}));
        const MessageId id = m_lab->send(
            LabWorkspace::message(1),
            {{u"Authorization"_s, u"Bearer 0123456789"_s}, {u"ward"_s, u"W2"_s}});
        const TestDraft draft = need(m_lab->tests().draftTest(m_lab->id, id).result());
        QCOMPARE(draft.test.input, LabWorkspace::message(1));
        QCOMPARE(mapToStored(draft.test.sourceMap), R"({"Authorization":"********","ward":"W2"})");
        QCOMPARE(m_lab->tests().draftTest(m_lab->id, id + 1).result().error().code,
                 ErrorCode::NotFound);
    }

    void keepsTestsEncryptedAndRemovesThemWithTheChannel()
    {
        const ChannelConfig channel = m_lab->channel(upperCase);
        QCOMPARE(
            m_lab->tests().saveTest(m_lab->id, m_admission, Unconditional()).result().error().code,
            ErrorCode::NotFound);
        m_lab->saveTest(channel, m_admission);
        const ChannelTest second = m_lab->saveTest(channel, {.name = u"B"_s, .input = "x"});
        need(m_lab->tests().removeTest(m_lab->id, second.folder, Unconditional()).result());
        QCOMPARE(stored().size(), 1u);
        for (QDirIterator files(m_lab->path("data"), QDir::Files); files.hasNext();) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            QVERIFY2(!file.readAll().contains("admission/"), qPrintable(file.fileName()));
        }
        need(m_lab->engine().channels().removeChannel(m_lab->id).result());
        QCOMPARE(stored().size(), 0u);
    }
};

MILLRACE_TEST(SavedTestsTest)

} // namespace tst_saved_tests

#include "tst_saved_tests.moc"
