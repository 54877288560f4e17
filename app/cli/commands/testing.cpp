// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that validate channels, and that run saved tests and the check against history.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/preview_options.h"
#include "app/cli/commands/report_file.h"
#include "app/cli/commands/test_updates.h"
#include "app/cli/commands/workspace_check.h"
#include "app/cli/output/console.h"
#include "app/cli/output/error_advice.h"
#include "app/cli/output/progress_line.h"
#include "app/cli/output/test_report.h"
#include "engine/model/testing/replay_verdict.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QSaveFile>

#include <limits>
#include <set>
#include <thread>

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

// The lines of a channel file are not those of the folder's version of the channel.
bool hasPlacesInFiles(const CommandLine &line, const OpenedWorkspace &workspace)
{
    return !line.has(u"--channel-file"_s) || workspace.isChannelFile;
}

void addAndPrint(ChannelOutcomes &outcomes, const QString &name, const TestOutcome &outcome,
                 const QStringList &notes = {})
{
    QStringList lines = failureLines(outcome) + notes;
    lines.prepend(
        u"%1 %2: %3"_s.arg(outcome.passed() ? u"PASS"_s : u"FAIL"_s, outcomes.channel, name));
    printText(lines.join(u"\n  "_s));
    outcomes.tests.emplace_back(name, outcome);
}

// Prints the problems of `channel`. Each error counts as a failed test of `owner`.
ChannelOutcomes printProblems(const QString &owner, const QString &channel,
                              const std::vector<FoundProblem> &problems)
{
    ChannelOutcomes outcomes{owner};
    for (const FoundProblem &found : problems) {
        if (found.owner != channel)
            continue;
        if (found.isError)
            addAndPrint(outcomes, u"Validation"_s, TestOutcome{{found.text()}});
        else
            printError(found.text(), LogLevel::Warning);
    }
    return outcomes;
}

bool hasUnexpectedError(const TestOutcome &outcome)
{
    return std::ranges::any_of(outcome.differences, [](const TestDifference &difference) {
        return !difference.isIgnored && difference.part.endsWith(u"/status")
            && difference.actual == u"ERROR"_s;
    });
}

// Invalid FHIR cannot become what a test expects, and a test that did not run has no results.
bool canBeAccepted(const TestOutcome &outcome)
{
    return !outcome.passed() && outcome.obstacle.text.isEmpty()
        && std::ranges::none_of(outcome.differences, [](const TestDifference &difference) {
               return !difference.isIgnored && difference.part.endsWith(u"/fhir");
           });
}

// Appends the outcomes of as many of the remaining tests as fit into one request.
Result<void> runNextTests(TestService &service, const SampleRequest &all,
                          std::vector<TestOutcome> &results)
{
    SampleRequest request{all.setup};
    qsizetype bytes = 0;
    for (size_t at = results.size(); at < all.samples.size() && bytes < SampleRequest::advisedBytes;
         ++at)
        bytes += request.samples.emplace_back(all.samples[at]).test->input.size();

    ASSIGN_OR_RETURN(const std::vector<SampleOutcome> outcomes,
                     service.runSamples(request).result());
    for (const SampleOutcome &outcome : outcomes)
        results.push_back(*outcome.test);
    return {};
}

// Adds the tests whose results were accepted to `updates`.
Result<ChannelOutcomes> runAndPrintTests(const CommandLine &line, const OpenedWorkspace &workspace,
                                         const PreviewSetup &setup,
                                         const std::vector<FoundProblem> &problems,
                                         std::vector<TestUpdate> &updates)
{
    TestService &service = workspace.services.tests;
    ASSIGN_OR_RETURN(std::vector<ChannelTest> tests, service.tests(setup.channel.id).result());
    std::erase_if(tests, [&line](const ChannelTest &test) {
        return line.has(u"--only"_s) && !line.values(u"--only"_s).contains(test.name);
    });
    ChannelOutcomes outcomes = printProblems(setup.channel.name, setup.channel.name, problems);

    SampleRequest request{setup};
    for (ChannelTest test : tests) {
        if (line.has(u"--record-calls"_s)) {
            ASSIGN_OR_RETURN(test.calls, recordedCalls(workspace.services, setup, test));
            request.setup.allowed &= ~recordableEffects; // What has happened must not happen twice.
        }
        request.samples.push_back({SampleInput::Kind::Test, test});
    }

    std::vector<TestOutcome> results;
    for (size_t at = 0; at < tests.size(); ++at) {
        if (at == results.size())
            RETURN_IF_ERROR(runNextTests(service, request, results));
        const ChannelTest &test = *request.samples[at].test;
        const QByteArray &earlierCalls = tests[at].calls;
        TestOutcome outcome = std::move(results[at]);
        // A peer that is down must not cost the test its answers.
        if (test.calls != earlierCalls && outcome.passed())
            updates.push_back({setup.channel.id, test});
        else if (test.calls != earlierCalls && !line.has(u"--accept"_s))
            printError(
                u"\"%1\" fails with the new calls, so they were not saved; see --accept"_s.arg(
                    test.name),
                LogLevel::Warning);
        if (line.has(u"--accept"_s) && canBeAccepted(outcome)) {
            const QString title = u"ACCEPTED %1: %2"_s.arg(outcomes.channel, test.name);
            printText((QStringList(title) + failureLines(outcome)).join(u"\n  "_s));
            ASSIGN_OR_RETURN(const ChannelTest accepted,
                             acceptedTest(workspace.services, setup, test, outcome));
            updates.push_back({setup.channel.id, accepted});
            outcomes.tests.emplace_back(test.name, TestOutcome());
            continue;
        }
        if (outcome.obstacle.text.isEmpty() && hasUnexpectedError(outcome))
            outcome.obstacle.text = ProblemPlaces(workspace).thrownError(setup, test);
        QStringList notes;
        for (const ScriptPosition &script : outcome.scriptsNotRun)
            notes += printable(scriptNotRunText(script, setup.channel));
        for (const OieDifference &difference : outcome.oieDifferences)
            notes += u"Differs on OIE: "_s + printable(difference.sentence(setup.channel));
        if (!outcome.passed() && !test.timeZone.isEmpty()
            && test.timeZone.toUtf8() != QTimeZone::systemTimeZoneId()
            && (!testTimeZone(test.timeZone).isValid() || setup.allowed.testFlag(SideEffect::Jvm)))
            notes +=
                u"It was recorded in the time zone %1, which this machine or its JVM does not use."_s
                    .arg(printable(test.timeZone));
        addAndPrint(outcomes, test.name, outcome, notes);
    }
    return outcomes;
}

Result<void> checkOnlyOption(const CommandLine &line, const EngineServices &services,
                             const std::vector<ChannelConfig> &channels)
{
    if (!line.has(u"--only"_s))
        return {};
    QStringList names;
    for (const ChannelConfig &channel : channels) {
        ASSIGN_OR_RETURN(const auto tests, services.tests.tests(channel.id).result());
        for (const ChannelTest &test : tests)
            names << test.name;
    }
    for (const QString &name : line.values(u"--only"_s)) {
        if (!names.contains(name)) {
            return Error{
                ErrorCode::NotFound,
                u"there is no test named \"%1\"%2"_s.arg(name, suggestionFor(name, names))};
        }
    }
    return {};
}

// Adds the channels that have tests or errors to `all`, also if it then fails.
Result<void> testChannels(const CommandLine &line, EngineAccess &engine, SideEffects allowed,
                          std::vector<ChannelOutcomes> &all)
{
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace, openWithoutBrokenExports(line, engine));
    ASSIGN_OR_RETURN(const std::vector<ChannelConfig> channels, channelsToTest(line, workspace));
    RETURN_IF_ERROR(checkOnlyOption(line, workspace.services, channels));
    const auto add = [&all](ChannelOutcomes outcomes) {
        if (!outcomes.tests.empty())
            all.push_back(std::move(outcomes));
    };

    const ProblemPlaces places = hasPlacesInFiles(line, workspace)
        ? ProblemPlaces(workspace)
        : ProblemPlaces(workspace.services, nullptr);
    const std::vector<FoundProblem> problems = checkWorkspace(workspace, channels, places);
    add(printProblems(workspace.leftOut.isEmpty() ? u"Code templates and global scripts"_s
                                                  : u"Files and shared code"_s,
                      {}, problems));
    std::vector<TestUpdate> updates;
    for (const ChannelConfig &channel : channels) {
        ASSIGN_OR_RETURN(ChannelOutcomes outcomes,
                         runAndPrintTests(line, workspace, {.channel = channel, .allowed = allowed},
                                          problems, updates));
        add(std::move(outcomes));
    }

    engine.flushEvents();
    // A build must not pass because it looked in the wrong place.
    if (all.empty() && (!workspace.project || channels.empty()))
        return Error{ErrorCode::NotFound, u"there are no tests to run"_s};

    if (all.empty()) { // Some build servers reject a report without tests.
        all.push_back({counted(qsizetype(channels.size()), u"channel"_s) + u" without tests"_s});
        addAndPrint(all.back(), u"Validation"_s, TestOutcome());
    }
    return saveTests(engine, workspace, updates);
}

Result<void> writeJunitFile(const QString &path, const std::vector<ChannelOutcomes> &channels)
{
    RETURN_IF_ERROR(checkReportFile(path, "<testsuite"));
    QSaveFile file(path);
    file.setDirectWriteFallback(true);
    if (file.open(QIODevice::WriteOnly) && file.write(junitReport(channels)) >= 0 && file.commit())
        return {};
    return Error{ErrorCode::Io, u"%1: %2"_s.arg(path, file.errorString())};
}

QString historyText(const HistoryCheckReport &report, const ReplayVerdict &verdict)
{
    constexpr size_t shownExamples = 3;
    QStringList lines = routeLines(report.effect);
    for (const HistoryDifference &group : report.differences) {
        lines += u"%1 %2: %3 of %4, in %5"_s.arg(group.isIgnored ? u"IGNORED"_s : u"WOULD CHANGE"_s,
                                                 group.field, QString::number(group.count),
                                                 counted(report.checked, u"message"_s),
                                                 group.parts.join(u", "_s));
        if (!group.explanation.isEmpty())
            lines.last() += u" (%1)"_s.arg(group.explanation);
        for (size_t at = 0; !group.isIgnored && at < std::min(shownExamples, group.examples.size());
             ++at) {
            const auto &[id, difference] = group.examples[at];
            lines += u"  message %1: %2 -> %3"_s.arg(QString::number(id),
                                                     quotedValue(difference.expected),
                                                     quotedValue(difference.actual));
            if (difference.count > 1)
                lines.last() += u", and "_s + counted(difference.count - 1, u"more place"_s);
        }
    }

    lines += printable(u"%1: %2"_s.arg(verdict.title().toUpper(), verdict.summary));
    for (const QString &note : verdict.notes)
        lines += u"  "_s + printable(note);
    lines += u"%1 checked, %2 would change"_s.arg(report.checked).arg(report.changed);
    return lines.join(u'\n');
}

QJsonObject historyJson(const HistoryCheckReport &report, const ReplayVerdict &verdict)
{
    QJsonArray differences;
    for (const HistoryDifference &group : report.differences) {
        differences << QJsonObject{{u"field"_s, group.field},
                                   {u"count"_s, group.count},
                                   {u"ignored"_s, group.isIgnored},
                                   {u"parts"_s, QJsonArray::fromStringList(group.parts)}};
    }

    const auto arrayOf = [](const auto &ids) {
        QJsonArray array;
        for (const MessageId id : ids)
            array << id;
        return array;
    };
    std::set<MessageId> all;
    QJsonObject byDestination;
    for (const auto &[destination, ids] : report.outputChanged) {
        all.insert(ids.begin(), ids.end());
        byDestination[QString::number(destination)] = arrayOf(ids);
    }

    qint64 unchecked = 0;
    for (const UncheckedMessages &each : report.unchecked)
        unchecked += each.count;
    return {{u"verdict"_s, verdict.title().toLower().replace(u' ', u'-')},
            {u"notes"_s, QJsonArray::fromStringList(verdict.notes)},
            {u"checked"_s, report.checked},
            {u"unchecked"_s, unchecked},
            {u"changed"_s, report.changed},
            {u"differences"_s, differences},
            {u"outputChanged"_s, arrayOf(all)},
            {u"outputChangedByDestination"_s, byDestination}};
}

ExitCode runTestsOnce(const CommandLine &line, EngineAccess &engine, SideEffects allowed)
{
    std::vector<ChannelOutcomes> all;
    const Result<void> ran = testChannels(line, engine, allowed, all);
    if (!ran) {
        printError(withAdvice(ran.error().message));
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

// Runs until the process is ended by a signal.
ExitCode watchTests(const CommandLine &line, SideEffects allowed)
{
    constexpr std::chrono::milliseconds pollInterval{200};
    const QString root = projectFolderFor(line);
    if (root.isEmpty() || !ProjectFolder::isProject(root))
        return misused({ErrorCode::Invalid, u"--watch needs a folder of files; see --folder"_s});

    const auto fingerprint = [&] {
        const QFileInfo map(line.value(u"--configuration-map"_s));
        return std::pair(ProjectFolder::fingerprint(root), map.metadataChangeTime());
    };

    for (auto tested = fingerprint();;) {
        {
            EngineAccess engine(line); // While it waits, Ctrl+C leaves no temporary workspace.
            runTestsOnce(line, engine, allowed);
        }
        printOut("Waiting for changes; Ctrl+C stops.\n");
        // An editor or git may still be writing, so the files must stay the same for a moment.
        for (auto seen = tested;;) {
            std::this_thread::sleep_for(pollInterval);
            if (const auto previous = std::exchange(seen, fingerprint());
                seen == previous && seen != tested) {
                tested = seen;
                break;
            }
        }
    }
}

Result<ExitCode> recordTest(const CommandLine &line, EngineAccess &engine, SideEffects allowed)
{
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace, openWorkspaceOrFolder(line, engine));
    ASSIGN_OR_RETURN(const std::vector<ChannelConfig> channels, channelsToTest(line, workspace));
    if (channels.size() != 1)
        return misused({ErrorCode::Invalid, u"--record needs --channel NAME"_s});
    // Exported files refuse any test. Say so before the channel runs, and perhaps calls its peers.
    if (workspace.project && !workspace.project->exports().empty())
        return exitCodeOf(saveTests(engine, workspace, {{channels.front().id, ChannelTest()}}));
    const PreviewSetup setup{.channel = channels.front(),
                             .allowed = allowed,
                             .isFromFile = line.has(u"--channel-file"_s)};
    ASSIGN_OR_RETURN(const ChannelTest test, recordedTest(line, workspace.services, setup));
    engine.flushEvents();
    return exitCodeOf(saveTests(engine, workspace, {{setup.channel.id, test}}));
}

Result<ExitCode> runTests(const CommandLine &line, EngineAccess &engine)
{
    const Result<SideEffects> allowed = allowOption(line);
    if (!allowed)
        return misused(allowed.error());
    if (line.has(u"--record"_s))
        return recordTest(line, engine, *allowed);
    for (const QString &option : {u"--input"_s, u"--source-map"_s, u"--reply"_s, u"--deidentify"_s,
                                  u"--keep-patient-data"_s}) {
        if (line.has(option))
            return misused({ErrorCode::Invalid, option + u" goes with --record"_s});
    }
    return line.has(u"--watch"_s) ? watchTests(line, *allowed)
                                  : runTestsOnce(line, engine, *allowed);
}

Result<ExitCode> checkChannels(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace, openWhatIsUsable(line, engine));
    const Result<std::vector<ChannelConfig>> selected = channelsToTest(line, workspace);
    if (!selected && workspace.leftOut.isEmpty())
        return selected.error();

    // The channel that was asked for may be among those that are left out.
    const std::vector<ChannelConfig> channels = selected ? *selected : std::vector<ChannelConfig>();
    // A build must not pass because it looked in the wrong place.
    if (channels.empty() && workspace.leftOut.isEmpty())
        return Error{ErrorCode::NotFound, u"there are no channels to check"_s};

    // A workspace has just been found equal to its linked folder, so the lines of those files fit.
    std::optional<ProjectFolder> files = workspace.project;
    if (const QString linked = workspace.services.folder.status().folder;
        !files && !linked.isEmpty() && !line.has(u"--ignore-files"_s) && !line.has(u"--ssh"_s)) {
        ASSIGN_OR_RETURN(files, ProjectFolder::read(linked));
    }

    const bool hasPlaces = files && hasPlacesInFiles(line, workspace);
    const std::vector<FoundProblem> problems = checkWorkspace(
        workspace, channels, {workspace.services, hasPlaces ? &*files : nullptr});
    qsizetype errors = 0;
    for (const FoundProblem &found : problems) {
        errors += found.isError ? 1 : 0;
        if (printsText(line))
            printText(found.text());
        else
            printJsonLine(found.toJson());
    }

    if (printsText(line)) {
        printOut(u"%1: %2, %3"_s
                     .arg(counted(qsizetype(channels.size()), u"channel"_s),
                          counted(errors, u"error"_s),
                          counted(qsizetype(problems.size()) - errors, u"warning"_s))
                     .toUtf8());
    }
    return errors == 0 ? ExitCode::Done : ExitCode::Failed;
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

    ASSIGN_OR_RETURN(const EngineServices services, openCheckedWorkspace(line, engine));
    const Result<ChannelConfig> channel = channelToPreview(line, services);
    if (!channel)
        return failed(channel.error());

    request.setup = {.channel = *channel, .allowed = *allowed};
    if (const Result<void> read = readCallOptions(line, request.setup); !read)
        return misused(read.error());

    const Result<HistoryCheckReport> report = resultWithProgress(
        "Checking", services.tests.checkHistory(request));
    engine.flushEvents(); // A closed pipe ends the process, so record the access first.
    if (!report)
        return failed(report.error());
    RETURN_IF_ERROR(saveCallsFile(line, request.setup, report->recording));
    if (const SideEffects blocked = report->obstacle.blocked & ~report->obstacle.unrecorded)
        printError(u"blocked: %1; see --allow"_s.arg(sideEffectNames(blocked).join(u", "_s)));
    if (report->obstacle.unrecorded) {
        printError(u"not recorded: %1; see --record-calls"_s.arg(
            sideEffectNames(report->obstacle.unrecorded).join(u", "_s)));
    }

    if (!report->obstacle.text.isEmpty())
        return failed({ErrorCode::Invalid, report->obstacle.text});
    const ReplayVerdict verdict = verdictOn(*report, *channel);
    if (line.has(u"--json"_s))
        printJson(historyJson(*report, verdict));
    else
        printText(historyText(*report, verdict));
    if (report->checked == 0)
        return failed({ErrorCode::NotFound,
                       report->unchecked.empty()
                           ? u"there are no stored messages to check"_s
                           : u"none of the stored messages could be checked"_s});
    return verdict.isFailure() ? ExitCode::Failed : ExitCode::Done;
}

} // namespace

void addTestingCommands(CommandList &list)
{
    list.add(Topic::Test, "validate", checkChannels, "Print the errors and warnings of channels")
        .channelOrEdited()
        .folder()
        .configurationMap()
        .ignoreFiles()
        .option("--warning-levels", "LEVELS", "With plain files: the setting warningLevels")
        .flag("--json", "Print JSON even on a terminal")
        .example("validate")
        .example("validate --folder interfaces --configuration-map production.properties");
    list.add(Topic::Test, "test", runTests, "Check channels, and run, record or update their tests")
        .channelOrEdited()
        .option("--warning-levels", "LEVELS", "With plain files: the setting warningLevels")
        .option("--only", "NAME", "Run only the test with this name (repeatable)")
        .folder()
        .configurationMap()
        .ignoreFiles()
        .option("--junit", "FILE", "Also write the results as JUnit XML")
        .allow()
        .flag("--watch", "With plain files: run again whenever they change")
        .flag("--accept", "Make the tests that fail expect their new results")
        .option("--record", "NAME", "Save a test that expects what the channel does now")
        .option("--input", "FILE", "With --record: the message of a new test")
        .option("--source-map", "KEY=VALUE", "With --record: add a source map entry (repeatable)")
        .option("--reply", "N=REPLY",
                "With --record: ack, nack, timeout or @FILE for destination N (repeatable)")
        .flag("--record-calls", recordCallsHelp)
        .flag("--reach-site", reachSiteHelp)
        .exclusive("--record-calls", "--channel-file")
        .flag("--deidentify", "With --record: also de-identify an old test, or one with free text")
        .flag("--keep-patient-data", "With --record: do not de-identify the new test")
        .exclusive("--deidentify", "--keep-patient-data")
        .exclusive("--record", "--accept")
        .exclusive("--record", "--watch")
        .exclusive("--record", "--only")
        .exclusive("--record", "--junit")
        .exclusive("--record", "--channel-file")
        .exclusive("--accept", "--watch")
        .exclusive("--record-calls", "--watch")
        .exclusive("--accept", "--channel-file")
        .example("test --junit junit.xml")
        .example("test --channel ADT --record Admission --input admission.hl7")
        .example("test --record-calls --configuration-map local.properties")
        .example("test --accept --only Admission")
        .example("test --watch");
    list.add(Topic::Test, "check-history", checkHistory,
             "Run a channel over its stored messages and print what changes")
        .channelOrEdited()
        .option("--last", "N", "The number of messages (default: 1000)")
        .option("--ignore", "RULE", "Ignore these fields, such as MSH-7 (repeatable)")
        .allow()
        .option("--calls", "FILE", "Replay these recorded calls before the saved ones")
        .flag("--record-calls", recordCallsHelp)
        .flag("--reach-site", reachSiteHelp)
        .flag("--json", "Print JSON, with the ID of each message whose output differs")
        .ignoreFiles()
        .example("check-history --channel-file adt.xml --last 200 --ignore MSH-7");
}

} // namespace millrace::commands
