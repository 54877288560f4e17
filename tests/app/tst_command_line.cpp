// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/command_line.h"
#include "app/cli/message_selection.h"
#include "app/cli/program.h"
#include "engine/base/literals.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_command_line {

using namespace millrace;

class TestCommandLine : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void selectsByField();
    void understands_data();
    void understands();
    void refuses_data();
    void refuses();
    void keepsValuesVerbatim();
    void hasHelpPerCommand();
    void everyCommandHasExamplesThatParse();
    void takesTheWorkspaceFromTheEnvironment();
    void findsTheHomeFolderWithoutTheVariable();
    void selectsMessages();
    void refusesUnclearSelections_data();
    void refusesUnclearSelections();
    void oneContentIsOfOneConnector();
};

void TestCommandLine::understands_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("command");
    QTest::addColumn<QString>("dataDir");
    QTest::addColumn<QStringList>("files");
    QTest::newRow("window") << "--data-dir /tmp/x" << "" << "/tmp/x" << QStringList();
    QTest::newRow("data dir before")
        << "--data-dir /tmp/x status" << "status" << "/tmp/x" << QStringList();
    QTest::newRow("data dir after")
        << "status --data-dir=/tmp/x" << "status" << "/tmp/x" << QStringList();
    QTest::newRow("ssh") << "document-types --ssh host --data-dir /d" << "document-types" << "/d"
                         << QStringList();
    QTest::newRow("send") << "send --channel A - --data-dir /d" << "send" << "/d"
                          << QStringList{u"-"_s};
    QTest::newRow("import") << "import a.xml b.xml --data-dir /d" << "import" << "/d"
                            << QStringList{u"a.xml"_s, u"b.xml"_s};
    QTest::newRow("version") << "--version --data-dir /d" << "version" << "/d" << QStringList();
}

void TestCommandLine::understands()
{
    QFETCH(QString, line);
    QFETCH(QString, command);
    QFETCH(QString, dataDir);
    QFETCH(QStringList, files);
    const auto parsed = parseCommandLine(line.split(QLatin1Char(' ')));
    QVERIFY2(parsed, parsed ? "" : qPrintable(parsed.error().message));
    QCOMPARE(parsed->command, command);
    QCOMPARE(parsed->dataDir, dataDir);
    QCOMPARE(parsed->files, files);
}

void TestCommandLine::keepsValuesVerbatim()
{
    const auto line = parseCommandLine(
        u"reprocess --channel -h --text= --overwrite --id 2 --id=1 --status [a,b]"_s.split(u' '));
    QVERIFY(line);
    QCOMPARE(line->value(u"--channel"_s), u"-h"_s);
    QCOMPARE(line->values(u"--text"_s), QStringList{QString()});
    QVERIFY(line->has(u"--overwrite"_s));
    QVERIFY(!line->has(u"--all"_s));
    QCOMPARE(line->values(u"--id"_s), (QStringList{u"2"_s, u"1"_s}));
    QCOMPARE(line->value(u"--status"_s), u"[a,b]"_s);

    const QStringList files{u"[a,b]"_s, u"status"_s, u"import"_s, u"-x.xml"_s, u"ä b"_s};
    const auto imported = parseCommandLine(QStringList{u"import"_s} + files);
    QVERIFY(imported);
    QCOMPARE(imported->files, files);
}

void TestCommandLine::hasHelpPerCommand()
{
    for (const QString &arguments : {u"help send"_s, u"send --help"_s, u"send -h"_s}) {
        const auto line = parseCommandLine(arguments.split(u' '));
        QVERIFY(line);
        QCOMPARE(line->command, u"help"_s);
        QCOMPARE(line->files, QStringList{u"send"_s});
    }
    QVERIFY(helpText(u"send"_s).contains(u"--source-map"));
    QVERIFY(!helpText(u"send"_s).contains(u"--overwrite"));
    QVERIFY(helpText({}).contains(u"Queue commands:\n  queues"));
    QVERIFY(helpText({}).contains(u"pruner-settings"));
}

void TestCommandLine::everyCommandHasExamplesThatParse()
{
    const QRegularExpression listed(u"^  ([a-z][a-z0-9-]*) "_s,
                                    QRegularExpression::MultilineOption);
    int count = 0;
    for (auto matches = listed.globalMatch(helpText({})); matches.hasNext(); ++count) {
        const QString command = matches.next().captured(1);
        const QString help = helpText(command);
        QVERIFY2(!help.contains(u"Excludes:"), qPrintable(command));
        const QStringList examples =
            help.section(u"\nExamples:"_s, 1).split(u"\n  millrace "_s, Qt::SkipEmptyParts);
        QVERIFY2(!examples.isEmpty(), qPrintable(command + u" needs an example()"_s));
        for (const QString &example : examples) {
            const QString words = example.section(u" > "_s, 0, 0).replace(u'\'', u'"');
            const auto line = parseCommandLine(QProcess::splitCommand(words));
            QVERIFY2(line, line ? "" : qPrintable(example + u": "_s + line.error().message));
            QCOMPARE(line->command, command);
        }
    }
    QVERIFY(count > 60);
}

void TestCommandLine::takesTheWorkspaceFromTheEnvironment()
{
    qputenv("MILLRACE_DATA_DIR", "/srv/a");
    const auto restore = qScopeGuard([] { qunsetenv("MILLRACE_DATA_DIR"); });
    QCOMPARE(parseCommandLine({u"status"_s})->dataDir, u"/srv/a"_s);
    QCOMPARE(parseCommandLine({u"status"_s, u"--data-dir=/srv/b"_s})->dataDir, u"/srv/b"_s);
}

void TestCommandLine::findsTheHomeFolderWithoutTheVariable()
{
    const auto restore = qScopeGuard([home = qgetenv("HOME")] { qputenv("HOME", home); });
    qunsetenv("HOME");
    QProcess shell;
    shell.start(u"bash"_s, {u"-c"_s, u"echo ~"_s});
    QVERIFY(shell.waitForFinished());
    ensureHomeVariable();
    QCOMPARE(QDir::homePath(), QString::fromLocal8Bit(shell.readAll().trimmed()));
}

void TestCommandLine::refuses_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("named"); // Must appear in the error message.
    QTest::newRow("unknown command") << "dance" << "dance";
    QTest::newRow("near a command") << "stauts" << "did you mean \"status\"?";
    QTest::newRow("near a help topic") << "help deplyo" << "did you mean \"deploy\"?";
    QTest::newRow("near an option") << "deploy --chanel A" << "did you mean \"--channel\"?";
    QTest::newRow("unknown option") << "status --fast" << "--fast";
    QTest::newRow("option of another command") << "status --channel A" << "--channel";
    QTest::newRow("no value") << "status --data-dir" << "--data-dir";
    QTest::newRow("empty data dir") << "status --data-dir=" << "--data-dir";
    QTest::newRow("flag with a value") << "delete-messages --channel A --all=false" << "all";
    QTest::newRow("two commands") << "status redeploy" << "redeploy";
    QTest::newRow("unknown help topic") << "help dance" << "dance";
    QTest::newRow("local command with ssh") << "--ssh host compact" << "--ssh";
    QTest::newRow("key file with ssh") << "status --ssh host --key-file k" << "--key-file";
    QTest::newRow("no channel") << "start" << "--channel";
    QTest::newRow("two channels") << "delete-messages --channel A 5 --all"
                                  << "\"5\" is one argument";
    QTest::newRow("a channel and all") << "export A --all" << "--all";
    QTest::newRow("a channel beside a file") << "send A x" << "--channel";
    QTest::newRow("no file") << "send --channel A" << "file";
    QTest::newRow("two files") << "send --channel A x y" << "y";
}

void TestCommandLine::refuses()
{
    QFETCH(QString, line);
    QFETCH(QString, named);
    const auto parsed = parseCommandLine(line.split(QLatin1Char(' ')));
    QVERIFY(!parsed);
    QVERIFY2(parsed.error().message.contains(named), qPrintable(parsed.error().message));
}

void TestCommandLine::selectsMessages()
{
    const auto selected = [](const QString &options) {
        const auto line = parseCommandLine(
            (u"reprocess --channel A "_s + options).split(QLatin1Char(' ')));
        return *messageSelection(*line);
    };
    QCOMPARE(selected(u"--id 3 --id 9000000000000001"_s).ids,
             (std::optional(std::vector<MessageId>{3, 9'000'000'000'000'001})));
    const MessageSelection some = selected(
        u"--status error --status QUEUED --connector 2 --since 5 --text smith"
        " --from 2026-11-30T08:00:00Z --before 2026-11-30T08:00:01Z"_s);
    QVERIFY(!some.ids);
    QCOMPARE(some.query.statuses,
             (std::vector<MessageStatus>{MessageStatus::Error, MessageStatus::Queued}));
    QCOMPARE(some.query.connectors, (std::vector<MetaDataId>{2}));
    QCOMPARE(some.query.since, std::optional<MessageId>(5));
    QCOMPARE(some.query.contents.size(), 1u);
    QCOMPARE(some.query.contents.front().text, u"smith"_s);
    QCOMPARE(*some.query.receivedBefore - *some.query.receivedFrom, 1000);
    const MessageSelection all = selected(u"--all"_s);
    QVERIFY(!all.ids && all.query.statuses.empty() && !all.query.since && !all.query.receivedFrom);
}

void TestCommandLine::refusesUnclearSelections_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<QString>("named");
    QTest::newRow("nothing") << "" << "--all";
    QTest::newRow("only a connector") << " --connector 1" << "--all";
    QTest::newRow("all and some") << " --all --id 1" << "--all";
    QTest::newRow("no number") << " --id x" << "--id";
    QTest::newRow("no status") << " --status GONE" << "--status";
    QTest::newRow("no time") << " --from yesterday" << "--from";
}

void TestCommandLine::refusesUnclearSelections()
{
    QFETCH(QString, options);
    QFETCH(QString, named);
    const auto line = parseCommandLine(
        (u"reprocess --channel A"_s + options).split(QLatin1Char(' ')));
    QVERIFY(line);
    const auto selection = messageSelection(*line);
    QVERIFY(!selection);
    QVERIFY2(selection.error().message.contains(named), qPrintable(selection.error().message));
}

void TestCommandLine::oneContentIsOfOneConnector()
{
    const auto content = [](const QString &options) {
        return oneContent(*parseCommandLine(
            (u"export-messages --channel A --all out"_s + options).split(QLatin1Char(' '))));
    };
    QVERIFY(!*content({}));
    const auto sent = content(u" --content sent --connector 2 --name ${message.messageId}"_s);
    QCOMPARE((*sent)->type, ContentType::Sent);
    QCOMPARE((*sent)->connector, 2);
    QCOMPARE((*sent)->fileName, u"${message.messageId}"_s);
    QCOMPARE((*content(u" --content raw"_s))->connector, sourceMetaDataId);

    const auto several = content(u" --content sent --connector 1 --connector 2"_s);
    QVERIFY(!several);
    QCOMPARE(several.error().code, ErrorCode::Invalid);
    QVERIFY2(several.error().message.contains(u"one --connector"_s),
             qPrintable(several.error().message));
    QVERIFY(!content(u" --content some"_s));
    QCOMPARE((*content(u" --content channelMap"_s))->type, ContentType::ChannelMap);

    const auto nameless = content(u" --name x"_s);
    QVERIFY(!nameless);
    QVERIFY2(nameless.error().message.contains(u"--content"_s),
             qPrintable(nameless.error().message));
}

void TestCommandLine::selectsByField()
{
    const auto selection = [](const QString &options) {
        return messageSelection(
            *parseCommandLine((u"reprocess --channel A "_s + options).split(u' ')));
    };
    const auto chosen = selection(u"--field PID-5.1=a=b --text c --field $.id=7"_s);
    const auto conditions = chosen->query.contents;
    QStringList terms;
    for (const ContentCondition &condition : conditions)
        terms += condition.field + u' ' + condition.text;
    QCOMPARE(terms, (QStringList{u"PID-5.1 a=b"_s, u"$.id 7"_s, u" c"_s}));
    for (const QString &malformed : {u"PID-5.1"_s, u"PID-5.1="_s, u"name=a"_s, u"PID-5x=a"_s})
        QVERIFY(
            selection(u"--field "_s + malformed).error().message.startsWith(u"--field takes"_s));
}

MILLRACE_TEST(TestCommandLine)

} // namespace tst_command_line

#include "tst_command_line.moc"
