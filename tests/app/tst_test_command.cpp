// SPDX-License-Identifier: GPL-3.0-or-later
// Tests `millrace test` and `millrace check-history` as processes, beside a running engine.
#include "tests/engine/testing/lab_workspace.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QProcess>

namespace tst_test_command {

using namespace millrace;
using namespace millrace::test;

const QByteArray goodStep = "msg['PID']['PID.8']['PID.8.1'] = 'U';";
const QByteArray brokenStep = "msg['PID']['PID.8']['PID.8.1'] = '<';";

class TestCommandTest : public QObject
{
    Q_OBJECT

    // Returns the exit code.
    int run(const QStringList &arguments)
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(buildPath("app/millrace"),
                      arguments + QStringList{u"--data-dir"_s, m_lab->path("data")});
        const bool hasEnded = process.waitForFinished(60000);
        m_output = process.readAll();
        return hasEnded ? process.exitCode() : -1;
    }
    QString channelFile(const QByteArray &script)
    {
        QFile file(m_lab->path("channel.xml"));
        if (!file.open(QIODevice::WriteOnly))
            qFatal("no file");
        file.write(writeProperties(m_lab->channel(script).document));
        return file.fileName();
    }

    std::unique_ptr<LabWorkspace> m_lab;
    QByteArray m_output;

private Q_SLOTS:
    void init()
    {
        m_lab = std::make_unique<LabWorkspace>();
        m_lab->deploy(m_lab->channel(goodStep));
    }
    void cleanup() { m_lab.reset(); }

    void runsTests()
    {
        QCOMPARE(run({u"test"_s}), 1);
        QVERIFY(m_output.contains("no tests"));
        m_lab->saveTest(m_lab->channel(goodStep),
                        {.name = u"Admission"_s, .input = LabWorkspace::message(1)});
        QCOMPARE(run({u"test"_s}), 0);
        QCOMPARE(m_output, "PASS Lab: Admission\n1 passed, 0 failed\n");
        QCOMPARE(run({u"test"_s, u"--channel"_s, u"Other"_s}), 1);
        QCOMPARE(run({u"test"_s, u"--allow"_s, u"all"_s}), 2);
        QCOMPARE(run({u"test"_s, u"--channel-file"_s, channelFile(brokenStep)}), 1);

        need(m_lab->engine()
                 .channels()
                 .saveChannel(m_lab->channel(brokenStep), Unconditional())
                 .result());
        QCOMPARE(run({u"test"_s, u"--channel"_s, u"Lab"_s, u"--junit"_s, m_lab->path("junit.xml")}),
                 1);
        const QByteArray reason = "source/encoded/PID-8: expected 'U', got '<'";
        QVERIFY2(m_output.startsWith("FAIL Lab: Admission\n  " + reason), m_output.constData());
        QFile file(m_lab->path("junit.xml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const PropertyTree report = need(authoring::readElement(file.readAll()));
        QCOMPARE(report.find("testsuite")->attribute("failures"), "1");
        QCOMPARE(report.find("testsuite/testcase")->attribute("name"), "Admission");
        QCOMPARE(report.find("testsuite/testcase/failure")->attribute("message"), reason);
    }

    void checksHistory()
    {
        const QStringList saved{u"check-history"_s, u"--channel"_s, u"Lab"_s};
        QCOMPARE(run(saved), 1);
        for (const int number : {1, 2, 3})
            m_lab->send(LabWorkspace::message(number));
        QCOMPARE(run(saved), 0);
        QVERIFY2(m_output.endsWith("3 checked, 0 would change\n"), m_output.constData());
        QCOMPARE(run(saved + QStringList{u"--last"_s, u"x"_s}), 2);

        const QStringList edited{u"check-history"_s, u"--channel-file"_s, channelFile(brokenStep),
                                 u"--last"_s, u"2"_s};
        QCOMPARE(run(edited), 1);
        QVERIFY2(m_output.startsWith("WOULD CHANGE PID-8: 2 of 2 messages, in source/encoded, "
                                     "d1/encoded, d1/sent\n  message 2: 'U' -> '<'\n"),
                 m_output.constData());
        QCOMPARE(run(edited + QStringList{u"--ignore"_s, u"PID-8"_s}), 0);
    }
};

MILLRACE_TEST(TestCommandTest)

} // namespace tst_test_command

#include "tst_test_command.moc"
