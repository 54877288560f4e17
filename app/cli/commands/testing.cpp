// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that run saved tests and the check against history.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/preview_options.h"
#include "app/cli/commands/progress_line.h"
#include "app/cli/commands/script_check.h"
#include "app/cli/commands/test_report.h"
#include "engine/authoring/documents.h"

#include <QSaveFile>

#include <limits>

namespace millrace::commands {

namespace {

Result<std::vector<ChannelConfig>> channelsToTest(const CommandLine &line,
                                                  const OpenedWorkspace &workspace)
{
    const EngineServices &services = workspace.services;
    std::vector<Result<ChannelConfig>> found;
    if (line.has(u"--channel"_s) || line.has(u"--channel-file"_s)) {
        found.push_back(channelToPreview(line, services));
    } else if (!workspace.currentChannel.isEmpty()) {
        found.push_back(services.channels.channelConfig(workspace.currentChannel));
    } else {
        for (const ChannelSnapshot &snapshot : services.channels.snapshots())
            found.push_back(services.channels.channelConfig(snapshot.id));
    }
    std::vector<ChannelConfig> channels;
    for (Result<ChannelConfig> &channel : found) {
        if (!channel)
            return channel.error();
        channels.push_back(std::move(*channel));
    }
    return channels;
}

void addAndPrint(ChannelOutcomes &outcomes, const QString &name, const TestOutcome &outcome)
{
    QStringList lines = failureLines(outcome);
    lines.prepend(
        u"%1 %2: %3"_s.arg(outcome.passed() ? u"PASS"_s : u"FAIL"_s, outcomes.channel, name));
    printOut(lines.join(u"\n  "_s).toUtf8());
    outcomes.tests.emplace_back(name, outcome);
}

// Each error counts as a failed test.
ChannelOutcomes printScriptErrors(const QString &owner, const QStringList &errors)
{
    ChannelOutcomes outcomes{owner};
    for (const QString &error : errors)
        addAndPrint(outcomes, u"Script check"_s, TestOutcome{{error}});
    return outcomes;
}

bool hasUnexpectedError(const TestOutcome &outcome)
{
    return std::ranges::any_of(outcome.differences, [](const TestDifference &difference) {
        return !difference.isIgnored && difference.part.endsWith(u"/status")
            && difference.actual == u"ERROR"_s;
    });
}

Result<ChannelOutcomes> runAndPrintTests(const OpenedWorkspace &workspace,
                                         const PreviewSetup &setup)
{
    TestService &service = workspace.services.tests;
    const ScriptCheck check(workspace);
    ASSIGN_OR_RETURN(const std::vector<ChannelTest> tests,
                     service.tests(setup.channel.id).result());
    ChannelOutcomes outcomes = printScriptErrors(setup.channel.name,
                                                 check.channelErrors(setup.channel));
    for (const ChannelTest &test : tests) {
        ASSIGN_OR_RETURN(TestOutcome outcome, service.runTest(setup, test).result());
        if (outcome.obstacle.text.isEmpty() && hasUnexpectedError(outcome))
            outcome.obstacle.text = check.thrownError(setup, test);
        addAndPrint(outcomes, test.name, outcome);
    }
    return outcomes;
}

Result<void> loadConfigurationMap(const QString &path, const OpenedWorkspace &workspace)
{
    if (!workspace.project) {
        return Error{
            ErrorCode::Invalid,
            u"--configuration-map is for a folder of files; a workspace has its own map"_s};
    }
    ASSIGN_OR_RETURN(const QByteArray content, readInput(path));
    // The name selects the format. A build server's file of secrets may have any name.
    const auto prepared = authoring::prepareImport(u".properties"_s, content);
    if (!prepared)
        return Error{prepared.error().code, u"%1: %2"_s.arg(path, prepared.error().message)};
    RETURN_IF_ERROR(workspace.services.channels.importXml(prepared->xml).result());
    return {};
}

// Adds the channels that have tests or errors to `all`, also if it then fails.
Result<void> testChannels(const CommandLine &line, EngineAccess &engine, SideEffects allowed,
                          std::vector<ChannelOutcomes> &all)
{
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace, openWorkspaceOrFolder(line, engine));
    if (line.has(u"--configuration-map"_s))
        RETURN_IF_ERROR(loadConfigurationMap(line.value(u"--configuration-map"_s), workspace));
    ASSIGN_OR_RETURN(const std::vector<ChannelConfig> channels, channelsToTest(line, workspace));
    const auto add = [&all](ChannelOutcomes outcomes) {
        if (!outcomes.tests.empty())
            all.push_back(std::move(outcomes));
    };
    add(printScriptErrors(u"Code templates and global scripts"_s,
                          ScriptCheck(workspace).sharedErrors()));
    for (const ChannelConfig &channel : channels) {
        ASSIGN_OR_RETURN(ChannelOutcomes outcomes,
                         runAndPrintTests(workspace, {.channel = channel, .allowed = allowed}));
        add(std::move(outcomes));
    }
    engine.flushEvents();
    // A build must not pass because it looked in the wrong place.
    if (all.empty())
        return Error{ErrorCode::NotFound, u"there are no tests to run"_s};
    return {};
}

Result<void> writeJunitFile(const QString &path, const std::vector<ChannelOutcomes> &channels)
{
    QSaveFile file(path);
    file.setDirectWriteFallback(true);
    if (file.open(QIODevice::WriteOnly) && file.write(junitReport(channels)) >= 0 && file.commit())
        return {};
    return Error{ErrorCode::Io, u"%1: %2"_s.arg(path, file.errorString())};
}

QString uncheckedText(UncheckedMessages::Reason reason)
{
    using enum UncheckedMessages::Reason;
    switch (reason) {
    case NoContent: return u"the raw content was not stored, or was removed or pruned"_s;
    case Attachments: return u"attachments cannot be put back into the input"_s;
    case Unfinished: return u"processing has not finished"_s;
    case Damaged: return u"the stored message is damaged"_s;
    case Blocked: return u"a script tried to reach outside the channel"_s;
    }
    return {};
}

QString historyText(const HistoryCheckReport &report)
{
    constexpr size_t shownExamples = 3;
    QStringList lines;
    for (const HistoryDifference &group : report.differences) {
        lines += u"%1 %2: %3 of %4 messages, in %5"_s.arg(
            group.isIgnored ? u"IGNORED"_s : u"CHANGED"_s, group.field,
            QString::number(group.count), QString::number(report.checked),
            group.parts.join(u", "_s));
        for (size_t at = 0; !group.isIgnored && at < std::min(shownExamples, group.examples.size());
             ++at) {
            const auto &[id, difference] = group.examples[at];
            lines += u"  message %1: %2 -> %3"_s.arg(QString::number(id),
                                                     quotedValue(difference.expected),
                                                     quotedValue(difference.actual));
        }
    }
    for (const UncheckedMessages &unchecked : report.unchecked) {
        lines += u"NOT CHECKED %1, such as message %2: %3"_s.arg(unchecked.count)
                     .arg(unchecked.examples.front())
                     .arg(uncheckedText(unchecked.reason));
    }
    if (report.statusesOnly > 0)
        lines += u"STATUSES ONLY %1: the storage mode kept no results"_s.arg(report.statusesOnly);
    lines += u"%1 checked, %2 changed"_s.arg(report.checked).arg(report.changed);
    return lines.join(u'\n');
}

Result<ExitCode> runTests(const CommandLine &line, EngineAccess &engine)
{
    const Result<SideEffects> allowed = allowOption(line);
    if (!allowed)
        return misused(allowed.error());
    std::vector<ChannelOutcomes> all;
    const Result<void> ran = testChannels(line, engine, *allowed, all);
    if (!ran) {
        printError(ran.error().message);
        // A build server may read only the report.
        all.push_back({u"millrace test"_s});
        all.back().tests.emplace_back(u"Run the tests"_s, TestOutcome{{ran.error().message}});
    }
    if (line.has(u"--junit"_s)) {
        if (const Result<void> written = writeJunitFile(line.value(u"--junit"_s), all); !written)
            return failed(written.error());
    }
    if (!ran)
        return ExitCode::Failed;
    int passed = 0;
    int notPassed = 0;
    for (const ChannelOutcomes &channel : all) {
        for (const auto &[name, outcome] : channel.tests)
            ++(outcome.passed() ? passed : notPassed);
    }
    printOut(u"%1 passed, %2 failed"_s.arg(passed).arg(notPassed).toUtf8());
    return notPassed == 0 ? ExitCode::Done : ExitCode::Failed;
}

Result<ExitCode> checkHistory(const CommandLine &line, EngineAccess &engine)
{
    HistoryCheckRequest request;
    const Result<qint64> count = line.number(u"--last"_s, request.count, 1,
                                             std::numeric_limits<int>::max());
    if (!count)
        return misused(count.error());
    request.count = int(*count);
    request.ignored = line.values(u"--ignore"_s);
    const Result<SideEffects> allowed = allowOption(line);
    if (!allowed)
        return misused(allowed.error());
    if (!line.has(u"--channel"_s) && !line.has(u"--channel-file"_s))
        return misused(
            {ErrorCode::Invalid, u"check-history needs --channel-file FILE or --channel NAME"_s});
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    const Result<ChannelConfig> channel = channelToPreview(line, services);
    if (!channel)
        return failed(channel.error());
    request.setup = {.channel = *channel, .allowed = *allowed};
    const Result<HistoryCheckReport> report = resultWithProgress(
        "Checking", services.tests.checkHistory(request));
    engine.flushEvents(); // A closed pipe ends the process, so record the access first.
    if (!report)
        return failed(report.error());
    if (report->obstacle.blocked)
        printError(u"blocked: %1; see --allow"_s.arg(
            sideEffectNames(report->obstacle.blocked).join(u", "_s)));
    if (!report->obstacle.text.isEmpty())
        return failed({ErrorCode::Invalid, report->obstacle.text});
    printOut(historyText(*report).toUtf8());
    if (report->checked == 0)
        return failed({ErrorCode::NotFound, u"there are no stored messages to check"_s});
    return report->changed == 0 ? ExitCode::Done : ExitCode::Failed;
}

} // namespace

void addTestingCommands(CommandList &list)
{
    list.add(Topic::Test, "test", runTests, "Run the saved tests of all channels, or of one")
        .channelOrEdited()
        .option("--folder", "DIR", "Test these plain files; by default, those at or above here")
        .exclusive("--folder", "--data-dir")
        .option("--configuration-map", "FILE", "With plain files: the map, as KEY=VALUE lines")
        .ignoreFiles()
        .option("--junit", "FILE", "Also write the results as JUnit XML")
        .allow();
    list.add(Topic::Test, "check-history", checkHistory,
             "Run a channel over its stored messages and print what changes")
        .channelOrEdited()
        .option("--last", "N", "The number of messages (default: 1000)")
        .option("--ignore", "RULE", "Ignore these fields, such as MSH-7 (repeatable)")
        .allow();
}

} // namespace millrace::commands
