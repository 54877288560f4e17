// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/test_updates.h"

#include "app/cli/commands/preview_options.h"
#include "app/cli/output/console.h"
#include "app/cli/output/test_report.h"
#include "engine/authoring/message_file.h"
#include "engine/base/literals.h"

namespace millrace::commands {

namespace {

// Returns the test to record, without its results.
Result<ChannelTest> testToRecord(const CommandLine &line, const EngineServices &services,
                                 const ChannelConfig &channel)
{
    const QString name = line.value(u"--record"_s).trimmed();
    ASSIGN_OR_RETURN(const std::vector<ChannelTest> tests,
                     services.tests.tests(channel.id).result());
    const std::optional<ChannelTest> existing = findItemBy(tests, &ChannelTest::name, name);
    if (existing && line.has(u"--input"_s)) {
        return Error{
            ErrorCode::Invalid,
            u"there is already a test named \"%1\"; omit --input to record it again"_s.arg(name)};
    }
    if (!existing && !line.has(u"--input"_s)) {
        return Error{ErrorCode::NotFound,
                     u"there is no test named \"%1\"; a new one needs --input FILE"_s.arg(name)};
    }

    ChannelTest test = existing.value_or(ChannelTest{.name = name});
    if (!existing) {
        ASSIGN_OR_RETURN(const QByteArray content, readInput(line.value(u"--input"_s)));
        test.input = authoring::decodeMessageFile(content, channel.source);
    }

    ASSIGN_OR_RETURN(const ValueMap sourceMap, sourceMapValues(line));
    test.sourceMap.insert(sourceMap);
    ASSIGN_OR_RETURN(const auto replies, replyOptions(line));
    for (const auto &[destination, reply] : replies)
        test.replies[destination] = reply;
    fixClockAndZone(test);
    return test;
}

Result<Deidentified> deidentification(const CommandLine &line, const EngineServices &services,
                                      const ChannelTest &test)
{
    const Result<Deidentified> result = services.tests.deidentify({test}).result();
    if (!result) {
        return Error{
            result.error().code,
            u"nothing was recorded, because the input cannot be de-identified: %1\n  A test "
            "can end up in git. To record the input as it is, add --keep-patient-data"_s.arg(
                result.error().message)};
    }
    if (!result->unverified.isEmpty() && !line.has(u"--deidentify"_s)) {
        return Error{
            ErrorCode::Invalid,
            u"nothing was recorded, because the free text in %1 may identify a patient, and "
            "a test can end up in git\n  Add --deidentify to replace the other fields and keep "
            "that text, or --keep-patient-data to record the input as it is"_s.arg(
                result->unverified.join(u", "_s))};
    }
    return result;
}

Result<void> checkBeforeRealCalls(const CommandLine &line, const EngineServices &services,
                                  const ChannelTest &test)
{
    RETURN_IF_ERROR(deidentification(line, services, test));
    if (line.has(u"--deidentify"_s))
        return {};
    return Error{
        ErrorCode::Invalid,
        u"nothing was recorded, because the answers to calls may identify a patient, and a "
        "test can end up in git\n  Add --deidentify to replace what is known from the "
        "message, or --keep-patient-data to record everything as it is"_s};
}

Result<ChannelTest> deidentifiedTest(const CommandLine &line, const EngineServices &services,
                                     const ChannelTest &test)
{
    ASSIGN_OR_RETURN(const Deidentified result, deidentification(line, services, test));
    QString text = result.replaced.isEmpty() ? u"nothing was replaced"_s
                                             : u"replaced %1"_s.arg(result.replaced.join(u", "_s));
    if (!result.unverified.isEmpty())
        text += u"; free text is left in "_s + result.unverified.join(u", "_s);
    printError(text + u". Other names and places are not found, so read the test's files"_s,
               LogLevel::Warning);
    return result.draft.test;
}

void addIgnoreRules(ChannelTest &test, const QStringList &rules)
{
    for (const QString &rule : rules) {
        if (!test.ignored.contains(rule)) {
            test.ignored << rule;
            printOut(
                u"  %1: ignored, because it changes with each run"_s.arg(printable(rule)).toUtf8());
        }
    }
}

void printAssumptions(const QStringList &assumptions)
{
    constexpr qsizetype maxLines = 40;
    for (const QString &sentence : assumptions.mid(0, maxLines))
        printText(printable(u"  "_s + sentence));
    if (assumptions.size() > maxLines)
        printOut(u"  and %1 more"_s.arg(assumptions.size() - maxLines).toUtf8());
}

} // namespace

Result<QByteArray> recordedCalls(const EngineServices &services, PreviewSetup setup,
                                 const ChannelTest &test)
{
    setup.recorded = recordableEffects;
    ASSIGN_OR_RETURN(const TestRecording recording,
                     services.tests.recordTest(setup, test).result());
    printRecordingNotice(recording.calls);
    printAssumptions(recording.assumptions);
    return recording.calls;
}

Result<ChannelTest> recordedTest(const CommandLine &line, const EngineServices &services,
                                 const PreviewSetup &given)
{
    // A test that is saved must also pass without --allow.
    PreviewSetup setup = given;
    setup.recorded = line.has(u"--record-calls"_s) ? recordableEffects
                                                   : setup.allowed & recordableEffects;
    ASSIGN_OR_RETURN(ChannelTest test, testToRecord(line, services, setup.channel));
    const bool isNewInput = line.has(u"--input"_s) && !line.has(u"--keep-patient-data"_s);
    if (isNewInput || line.has(u"--deidentify"_s)) {
        if (setup.recorded) { // The peers know only the real patient.
            RETURN_IF_ERROR(checkBeforeRealCalls(line, services, test));
            ASSIGN_OR_RETURN(const TestRecording real,
                             services.tests.recordTest(setup, test).result());
            test.calls = real.calls;
            setup.allowed &= ~recordableEffects;
            setup.recorded = {};
        }
        ASSIGN_OR_RETURN(test, deidentifiedTest(line, services, test));
    }

    ASSIGN_OR_RETURN(const TestRecording recording,
                     services.tests.recordTest(setup, test).result());
    if (!recording.obstacle.text.isEmpty()) {
        return Error{ErrorCode::Invalid,
                     u"nothing was recorded\n  "_s
                         + failureLines({recording.obstacle}).join(u"\n  "_s)};
    }

    test.expected = recording.results;
    test.calls = recording.calls;
    printRecordingNotice(test.calls);
    printText(printable(u"RECORDED %1: %2"_s.arg(setup.channel.name, test.name)));
    for (auto part = test.expected.cbegin(); part != test.expected.cend(); ++part) {
        if (part.key().endsWith(u"/status"))
            printOut("  " + part.key().toUtf8() + ": " + part.value());
    }

    printText(
        printable(u"  The clock stands at %1, in the zone %2."_s.arg(test.clock, test.timeZone)));
    printAssumptions(recording.assumptions);
    addIgnoreRules(test, recording.proposedRules);
    return test;
}

Result<ChannelTest> acceptedTest(const EngineServices &services, const PreviewSetup &setup,
                                 ChannelTest test, const TestOutcome &outcome)
{
    test.expected = outcome.actual;
    if (setup.allowed) // What really happens must not happen twice.
        return test;
    // Otherwise a new timestamp in the output would be accepted, and fail at the next run.
    ASSIGN_OR_RETURN(const TestRecording recording,
                     services.tests.recordTest(setup, test).result());
    QStringList rules = recording.proposedRules;
    rules.removeIf([&outcome](const QString &rule) {
        return std::ranges::none_of(outcome.differences, [&rule](const TestDifference &each) {
            const QString path = rule.startsWith(u'*') ? ruleForBatch(each.path()) : each.path();
            const auto isBelow = [&](const char *start) {
                return rule.startsWith(path + QLatin1String(start));
            };
            return !each.isIgnored
                && (rule == path || isBelow("/") || isBelow(".") || isBelow("-") || isBelow("[\""));
        });
    });
    printAssumptions(recording.assumptions);
    addIgnoreRules(test, rules);
    return test;
}

Result<void> saveTests(EngineAccess &engine, const OpenedWorkspace &workspace,
                       const std::vector<TestUpdate> &updates)
{
    if (updates.empty())
        return {};
    if (std::optional<ProjectFolder> project = workspace.project) {
        for (const auto &[channel, test] : updates) {
            ASSIGN_OR_RETURN(const QString folder, project->saveTest(channel, test));
            printText(printable(u"Saved "_s + folder));
        }
        return {};
    }
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Write));
    for (const auto &[channel, test] : updates) {
        RETURN_IF_ERROR(awaitResult(services.tests.saveTest(channel, test, Unconditional())));
        printText(printable(u"Saved \"%1\" in the workspace"_s.arg(test.name)));
    }
    return awaitResult(services.folder.synchronize());
}

} // namespace millrace::commands
