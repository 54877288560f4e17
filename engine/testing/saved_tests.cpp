// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/saved_tests.h"

#include "engine/authoring/content/field_comparison.h"
#include "engine/authoring/fhir_output.h"
#include "engine/channel/preview/channel_preview.h"
#include "engine/model/testing/outside_call.h"
#include "engine/testing/assumptions.h"
#include "engine/testing/message_results.h"

#include <QDateTime>
#include <QElapsedTimer>

namespace millrace {

namespace {

QString partPrefix(size_t messageIndex)
{
    return messageIndex == 0 ? QString() : u"message%1/"_s.arg(messageIndex + 1);
}

TestResults batchResults(const PreviewOutput &output, const ChannelConfig &channel,
                         const ChannelTest &test)
{
    TestResults all;
    for (size_t at = 0; at < output.messages.size(); ++at) {
        const TestResults results = resultsOf(output.messages[at], channel, {test.maps});
        for (auto part = results.begin(); part != results.end(); ++part)
            all.insert(partPrefix(at) + part.key(), part.value());
    }
    if (!output.error.isEmpty())
        all.insert(u"refused"_s, output.error.toUtf8());
    return all;
}

// These are not among the results, so that invalid output cannot become what a test expects.
std::vector<TestDifference> fhirProblemsOf(const PreviewOutput &output,
                                           const ChannelConfig &channel)
{
    std::vector<TestDifference> found;
    for (size_t at = 0; at < output.messages.size(); ++at) {
        for (const ConnectorMessage &message : output.messages[at].connectorMessages) {
            const ConnectorConfig *connector = channel.connector(message.metaDataId);
            const auto problems = connector ? authoring::checkFhirOutput(*connector, message)
                                            : std::nullopt;
            const QString part = partPrefix(at) + connectorPart(message.metaDataId) + u"/fhir"_s;
            for (const fhir::Problem &problem : problems.value_or(std::vector<fhir::Problem>()))
                found.push_back({part, problem.path, u"valid FHIR R4"_s, problem.text});
        }
    }
    return found;
}

// Returns the values that show the time of the run, unless they come from the input.
QStringList clockValues(const TestResults &results, const ChannelConfig &channel,
                        const ChannelTest &test, const TimeSpan &span)
{
    const QString inputDigits = digitsOf(QString::fromUtf8(test.input));
    QStringList paths;
    for (auto part = results.begin(); part != results.end(); ++part) {
        for (const authoring::ContentField &field :
             authoring::contentFields(*part, partFormat(part.key(), *part, channel))) {
            if (showsTime(field.value, span) && !inputDigits.contains(digitsOf(field.value)))
                paths += TestDifference{part.key(), field.name(), {}, {}}.path();
        }
    }
    return paths;
}

struct TestWrite
{
    QByteArray call; // See OutsideCall::name(). A saved test has only this text.
    QByteArray content;
};

std::vector<TestWrite> takeWrites(TestResults &parts)
{
    std::vector<TestWrite> writes;
    for (size_t number = 1;; ++number) {
        const QString prefix = writePartPrefix + QString::number(number);
        if (!parts.contains(prefix + u"/call"_s))
            return writes;
        writes.push_back({parts.take(prefix + u"/call"_s), parts.take(prefix + u"/content"_s)});
    }
}

SideEffect sideEffectOf(OutsideCall::Kind kind)
{
    using enum OutsideCall::Kind;
    switch (kind) {
    case Route:
    case Publish:
    case Control: return SideEffect::Channels;
    case Query:
    case Update:
    case Rollback:
    case Http:
    case Mail: return SideEffect::Network;
    case Read:
    case Exists:
    case List:
    case Write:
    case Append:
    case MakeFolder:
    case Delete:
    case Move:
    case Copy:
    case Touch: break;
    }
    return SideEffect::Files;
}

// An expected call can be edited by hand, and then may be of no known kind.
SideEffect sideEffectOf(const TestWrite &write)
{
    const std::optional<OutsideCall::Kind> kind = callKindOfName(QString::fromUtf8(write.call));
    return kind ? sideEffectOf(*kind) : SideEffect::Files;
}

// Makes the writes in `results` equal to the expected ones where they must not count as different.
void alignWrites(TestResults &results, TestResults expectedParts, SideEffects allowed)
{
    const std::vector<TestWrite> expected = takeWrites(expectedParts);
    std::vector<TestWrite> actual = takeWrites(results);
    // A test from before writes were listed may have passed with calls to other channels.
    std::erase_if(actual, [&](const TestWrite &write) {
        return allowed.testFlag(sideEffectOf(write))
            || (expected.empty() && sideEffectOf(write) == SideEffect::Channels);
    });
    for (size_t at = 0; at < expected.size() && at <= actual.size(); ++at) {
        const auto &[call, content] = expected[at];
        if (allowed.testFlag(sideEffectOf(expected[at]))) // It really happens, and is not listed.
            actual.insert(actual.begin() + qsizetype(at), expected[at]);
        else if (at < actual.size() && matchesPattern(call, actual[at].call)
                 && matchesPattern(content, actual[at].content))
            actual[at] = expected[at];
    }
    for (size_t at = 0; at < actual.size(); ++at)
        addWrite(results, at + 1, actual[at].call, actual[at].content);
}

// A clock that fixClockAndZone() has just set counts as the present, so that the test gets the
// rules with which it also passes without that clock.
Timestamp startOfRecording(const ChannelTest &test)
{
    constexpr Timestamp hour = 3'600'000;
    const Timestamp now = QDateTime::currentMSecsSinceEpoch();
    const Result<std::optional<Timestamp>> clock = readTestClock(test.clock, test.timeZone);
    const Timestamp fixed = clock ? clock->value_or(now) : now;
    return fixed <= now && now - fixed < hour ? fixed : now;
}

// Only a replay can be repeated, because what really happens must not happen twice.
bool isRepeatable(const PreviewSetup &setup)
{
    return !setup.allowed && !setup.recorded;
}

struct TestPass
{
    TestRecording recording;
    std::vector<TestDifference> fhirProblems = {};
    TestResults expected = {}; // The test's, with secrets hidden as in the results.
    SampleRun run = {};
};

// Uses the calls and the timeout of `given`, and all else of `test`.
Result<TestPass> processTest(ChannelRunner &runner, const PreviewSetup &given,
                             const ChannelTest &test)
{
    const Result<PreviewSetup> setup = setupOfTest(given, test);
    if (!setup)
        return TestPass{{{setup.error().message}}};

    TestPass done;
    TestRecording &recording = done.recording;
    const ChannelRun &deployed = done.run.deployment = runner.deploy(*setup);
    QStringList assumptions = assumptionsIn(deployed.trace, given.channel);
    recording.obstacle = deployed.notes.obstacle;
    if (const std::optional<PreviewScriptError> &error = deployed.notes.deployFailure)
        recording.obstacle.text = error->position.toString(given.channel) + u": "_s + error->text;

    if (recording.obstacle.text.isEmpty()) {
        RawMessage input;
        input.content = test.input;
        input.sourceMap = test.sourceMap;
        const ChannelRun &run = done.run.message = runner.process(input);
        recording.results = batchResults(run.output, given.channel, test);
        recording.results.insert(run.notes.writes);
        done.fhirProblems = fhirProblemsOf(run.output, given.channel);

        PreviewResult trace = run.trace;
        trace.outputs = {run.output};
        assumptions += assumptionsIn(trace, given.channel);
        const TestObstacle &met = run.notes.obstacle;
        recording.obstacle = {met.text, met.blocked | recording.obstacle.blocked,
                              met.unrecorded | recording.obstacle.unrecorded,
                              recording.obstacle.receivers + met.receivers};
    }

    recording.calls = runner.preview().calls().recording().text();
    // Results end up in git, and differences in the log of a build server. A test that already
    // expects a secret goes on passing.
    const auto hide = runner.preview().calls().secretFilter();
    done.expected = test.expected;
    for (TestResults *results : {&recording.results, &done.expected}) {
        for (auto part = results->begin(); part != results->end(); ++part) {
            if (part.key().section(u'/', -1) != u"status" || part.key().contains(u"Map/"))
                *part = hide(*part);
        }
    }

    recording.assumptions = expectedErrors(recording.results);
    assumptions.removeDuplicates();
    for (const QString &sentence : std::as_const(assumptions))
        recording.assumptions += QString::fromUtf8(hide(sentence.toUtf8()));
    recording.obstacle.text = QString::fromUtf8(hide(recording.obstacle.text.toUtf8()));
    for (TestDifference &problem : done.fhirProblems)
        problem.actual = QString::fromUtf8(hide(problem.actual.value_or(QString()).toUtf8()));
    RETURN_IF_ERROR(runner.checkNotStopped());
    return done;
}

// The results are those of a replay, since that is what the test will do. `setup` becomes the one
// that has given them.
Result<TestPass> recordCallsOfTest(ChannelRunner &runner, PreviewSetup &setup,
                                   const ChannelTest &test)
{
    ASSIGN_OR_RETURN(const TestPass real, processTest(runner, setup, test));
    if (!real.recording.obstacle.text.isEmpty() || (setup.allowed & ~recordableEffects))
        return real;
    PreviewSetup replay = setup;
    replay.allowed = replay.recorded = {};
    replay.calls = real.recording.calls;
    replay.savedCalls = SavedCalls::Ignored;
    ASSIGN_OR_RETURN(TestPass replayed, processTest(runner, replay, test));
    const TestObstacle &obstacle = replayed.recording.obstacle;
    if (setup.allowed && obstacle.blocked != obstacle.unrecorded) // Such as an External Script.
        return real;
    setup = replay;
    replayed.recording.calls = replay.calls;
    replayed.recording.assumptions = real.recording.assumptions; // The answers rest on these.
    return replayed;
}

} // namespace

Result<PreviewSetup> setupOfTest(PreviewSetup setup, const ChannelTest &test)
{
    if (!test.damage.isEmpty())
        return Error{ErrorCode::Invalid, test.damage};
    for (const auto &[id, reply] : test.replies) {
        if (!setup.channel.connector(id))
            return Error{ErrorCode::Invalid,
                         u"The test has a reply, but the channel has no destination %1"_s.arg(id)};
    }

    ASSIGN_OR_RETURN(setup.clock, readTestClock(test.clock, test.timeZone));
    setup.timeZone = test.timeZone;
    if (!setup.clock && !test.timeZone.isEmpty()) // Only a clock has a zone.
        setup.clock = QDateTime::currentMSecsSinceEpoch();

    setup.globalMap = test.globalMap;
    setup.globalChannelMap = test.globalChannelMap;
    setup.replies = test.replies;
    setup.maps = PreviewMaps::Empty;
    return setup;
}

Result<TestRecording> recordSavedTest(ChannelRunner &runner, const PreviewSetup &given,
                                      const ChannelTest &test)
{
    // A test without calls takes those that it needs from the channel's other recordings.
    PreviewSetup setup = given;
    setup.timeout = testScriptTimeout;
    const bool hasCalls = !test.calls.trimmed().isEmpty();
    if (hasCalls) {
        setup.calls = test.calls;
        setup.savedCalls = SavedCalls::Ignored;
    }

    const Timestamp start = startOfRecording(test);
    ASSIGN_OR_RETURN(TestPass firstRun,
                     setup.recorded ? recordCallsOfTest(runner, setup, test)
                                    : processTest(runner, setup, test));
    TestRecording &first = firstRun.recording;
    const bool hasRun = first.obstacle.text.isEmpty() || !first.results.isEmpty();
    if (given.recorded ? !hasRun : hasCalls || !first.obstacle.text.isEmpty())
        first.calls = test.calls;
    if (!first.obstacle.text.isEmpty())
        return first;

    const TimeSpan span{start, QDateTime::currentMSecsSinceEpoch()};
    QStringList changing = clockValues(first.results, setup.channel, test, span);
    if (isRepeatable(setup)) {
        ASSIGN_OR_RETURN(const TestPass second, processTest(runner, setup, test));
        for (const TestDifference &difference :
             compareResults(first.results, second.recording.results, setup.channel,
                            IgnoreRules(QStringList()))) {
            // The name of an added or removed item, such as "OBX", would cover all such items.
            const bool isOfValue = difference.field.isEmpty()
                || (difference.expected && difference.actual
                    && !difference.field.endsWith(u"(order)") && difference.field != u"(pairing)");
            if (isOfValue && !difference.part.endsWith(u"/status"))
                changing += difference.path();
        }
    }

    first.proposedRules = rulesForPaths(changing);
    return first;
}

Result<SampleRun> runSavedTest(ChannelRunner &runner, const PreviewSetup &setup,
                               const ChannelTest &test)
{
    QElapsedTimer timer;
    timer.start();
    PreviewSetup own = setup;
    own.calls = test.calls;
    own.savedCalls = SavedCalls::Ignored;

    // The time limit is compiled in, so a test shares that of the samples until it needs more.
    if (!isRepeatable(own))
        own.timeout = testScriptTimeout;
    ASSIGN_OR_RETURN(TestPass done, processTest(runner, own, test));
    const bool hasTimedOut = done.run.deployment.hasTimedOut || done.run.message.hasTimedOut;
    if (hasTimedOut && own.timeout < testScriptTimeout) {
        own.timeout = testScriptTimeout;
        ASSIGN_OR_RETURN(done, processTest(runner, own, test));
    }

    TestRecording &recording = done.recording;
    alignWrites(recording.results, done.expected, setup.allowed);
    TestOutcome outcome{recording.obstacle};
    outcome.actual = test.expected;
    for (const ChannelRun *run : {&done.run.deployment, &done.run.message}) {
        std::ranges::copy(run->notes.oieDifferences, std::back_inserter(outcome.oieDifferences));
        std::ranges::copy(run->notes.scriptsNotRun, std::back_inserter(outcome.scriptsNotRun));
    }

    if (outcome.obstacle.text.isEmpty()) {
        const TestResults &results = recording.results;
        const IgnoreRules rules(test.ignored, setup.channel);
        outcome.differences = compareResults(done.expected, results, setup.channel, rules);
        for (const TestDifference &difference : outcome.differences) {
            if (difference.isIgnored)
                continue;
            if (results.contains(difference.part))
                outcome.actual[difference.part] = results[difference.part];
            else
                outcome.actual.remove(difference.part);
        }
        for (TestDifference problem : done.fhirProblems) {
            problem.isIgnored = rules.matches(problem);
            outcome.differences.push_back(std::move(problem));
        }
        removeConsequences(outcome.differences);
    }

    outcome.milliseconds = timer.elapsed();
    done.run.test = std::move(outcome);
    return std::move(done.run);
}

} // namespace millrace
