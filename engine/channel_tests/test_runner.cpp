// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/test_runner.h"

#include "engine/authoring/content/field_comparison.h"
#include "engine/authoring/fhir_output.h"
#include "engine/channel_tests/assumptions.h"
#include "engine/channel_tests/message_results.h"
#include "engine/preview/channel_preview.h"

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

const QString writePartPrefix = u"write"_s;

void addWrite(TestResults &results, size_t number, const QByteArray &call,
              const QByteArray &content)
{
    const QString prefix = writePartPrefix + QString::number(number);
    results.insert(prefix + u"/call"_s, call);
    if (!content.isEmpty())
        results.insert(prefix + u"/content"_s, content);
}

void addWrites(TestResults &results, const std::vector<ListedCall> &calls)
{
    size_t number = 0;
    for (const ListedCall &call : calls) {
        if (call.isWrite)
            addWrite(results, ++number, call.name.toUtf8(), call.content);
    }
}

// The call and the content of a write.
using TestWrite = std::pair<QByteArray, QByteArray>;

std::vector<TestWrite> takeWrites(TestResults &parts)
{
    std::vector<TestWrite> writes;
    for (QString prefix; parts.contains(
             (prefix = writePartPrefix + QString::number(writes.size() + 1)) + u"/call"_s);)
        writes.emplace_back(parts.take(prefix + u"/call"_s), parts.take(prefix + u"/content"_s));
    return writes;
}

SideEffect sideEffectOf(const TestWrite &write)
{
    const QByteArray kind = write.first.split(' ').first();
    if (kind == "route" || kind == "publish" || kind == "control")
        return SideEffect::Channels;
    const bool isRemote = kind == "update" || kind == "rollback" || kind == "http"
        || kind == "mail";
    return isRemote ? SideEffect::Network : SideEffect::Files;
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
        else if (at < actual.size() && matchesPattern(call, actual[at].first)
                 && matchesPattern(content, actual[at].second))
            actual[at] = expected[at];
    }
    for (size_t at = 0; at < actual.size(); ++at)
        addWrite(results, at + 1, actual[at].first, actual[at].second);
}

TestObstacle obstacleIn(const PreviewResult &trace, const ChannelPreview &preview)
{
    TestObstacle obstacle;
    for (const BlockedCall &call : trace.blocked) {
        if (!call.needsPermission())
            continue;
        if (obstacle.text.isEmpty() && call.reason != BlockedCall::Reason::Assumed)
            obstacle.text = call.sentence();
        obstacle.blocked |= call.kind;
        if (call.reason != BlockedCall::Reason::Blocked)
            obstacle.unrecorded |= call.kind;
    }
    if (!preview.problems().empty())
        obstacle.text = preview.problems().front().sentence();
    return obstacle;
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

} // namespace

RunNotes takeRunNotes(ChannelPreview &preview)
{
    const PreviewResult trace = preview.takeTrace();
    RunNotes notes{obstacleIn(trace, preview), trace.oieDifferences,  {},
                   preview.takeReached(),      !trace.errors.empty(), trace.missingKeys};
    addWrites(notes.writes, trace.calls);
    notes.calls = trace.calls;
    notes.lacksReply =
        std::ranges::count(trace.blocked, BlockedCall::Reason::NoReply, &BlockedCall::reason) > 0;
    return notes;
}

RunNotes takeDeployNotes(ChannelPreview &preview)
{
    const PreviewResult trace = preview.trace();
    RunNotes notes = takeRunNotes(preview);
    for (const PreviewScriptError &error : trace.errors)
        notes.scriptsNotRun.push_back(error.position);
    if (!trace.errors.empty() && trace.blocked.empty() && trace.missingKeys.empty())
        notes.deployFailure = trace.errors.front();

    if (preview.problems().empty())
        notes.obstacle.text.clear();
    return notes;
}

Result<TestRunner::Run> TestRunner::process(PreviewSetup setup, const ChannelTest &test,
                                            const std::stop_token &stop) const
{
    if (!test.damage.isEmpty())
        return Run{{{test.damage}}};

    for (const auto &[id, reply] : test.replies) {
        if (!setup.channel.connector(id))
            return Run{
                {{u"The test has a reply, but the channel has no destination %1"_s.arg(id)}}};
    }

    const Result<std::optional<Timestamp>> clock = readTestClock(test.clock, test.timeZone);
    if (!clock)
        return Run{{{clock.error().message}}};

    setup.clock = *clock;
    setup.timeZone = test.timeZone;
    if (!setup.clock && !test.timeZone.isEmpty()) // Only a clock has a zone.
        setup.clock = QDateTime::currentMSecsSinceEpoch();
    setup.globalMap = test.globalMap;
    setup.globalChannelMap = test.globalChannelMap;
    setup.replies = test.replies;
    setup.maps = PreviewMaps::Empty;
    setup.timeout = testScriptTimeout;
    const std::unique_ptr<ChannelPreview> preview = m_open(setup, stop);
    QStringList assumptions = assumptionsIn(preview->trace(), setup.channel);
    const RunNotes deployed = takeDeployNotes(*preview);
    Run done{{deployed.obstacle}, {}, deployed.oieDifferences};
    TestRecording &recording = done.recording;
    done.scriptsNotRun = deployed.scriptsNotRun;
    if (const std::optional<PreviewScriptError> &error = deployed.deployFailure)
        recording.obstacle.text = error->position.toString(setup.channel) + u": "_s + error->text;
    if (recording.obstacle.text.isEmpty()) {
        RawMessage input;
        input.content = test.input;
        input.sourceMap = test.sourceMap;
        const PreviewOutput output = preview->process(std::move(input));
        recording.results = batchResults(output, setup.channel, test);
        std::ranges::copy(output.scriptsNotRun, std::back_inserter(done.scriptsNotRun));
        done.fhirProblems = fhirProblemsOf(output, setup.channel);
        PreviewResult trace = preview->takeTrace();
        trace.outputs = {output};
        addWrites(recording.results, trace.calls);
        assumptions += assumptionsIn(trace, setup.channel);
        std::ranges::copy(trace.oieDifferences, std::back_inserter(done.oieDifferences));
        const TestObstacle met = obstacleIn(trace, *preview);
        recording.obstacle = {met.text, met.blocked | recording.obstacle.blocked,
                              met.unrecorded | recording.obstacle.unrecorded};
    }

    recording.calls = preview->calls().recording().text();
    // Results end up in git, and differences in the log of a build server. A test that already
    // expects a secret goes on passing.
    const auto hide = preview->calls().secretFilter();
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
    if (stop.stop_requested())
        return Error{ErrorCode::Stopped, u"The test was canceled"_s};
    return done;
}

// The results are those of a replay, since that is what the test will do. `setup` becomes the one
// that has given them.
Result<TestRunner::Run> TestRunner::recordCalls(PreviewSetup &setup, const ChannelTest &test,
                                                const std::stop_token &stop) const
{
    ASSIGN_OR_RETURN(const Run real, process(setup, test, stop));
    if (!real.recording.obstacle.text.isEmpty() || (setup.allowed & ~recordableEffects))
        return real;
    PreviewSetup replay = setup;
    replay.allowed = replay.recorded = {};
    replay.calls = real.recording.calls;
    replay.savedCalls = SavedCalls::Ignored;
    ASSIGN_OR_RETURN(Run replayed, process(replay, test, stop));
    const TestObstacle &obstacle = replayed.recording.obstacle;
    if (setup.allowed && obstacle.blocked != obstacle.unrecorded) // Such as an External Script.
        return real;
    setup = replay;
    replayed.recording.calls = replay.calls;
    replayed.recording.assumptions = real.recording.assumptions; // The answers rest on these.
    return replayed;
}

Result<TestRecording> TestRunner::record(const PreviewSetup &given, const ChannelTest &test,
                                         const std::stop_token &stop) const
{
    // A test without calls takes those that it needs from the channel's other recordings.
    PreviewSetup setup = given;
    const bool hasCalls = !test.calls.trimmed().isEmpty();
    if (hasCalls) {
        setup.calls = test.calls;
        setup.savedCalls = SavedCalls::Ignored;
    }

    const Timestamp start = startOfRecording(test);
    ASSIGN_OR_RETURN(Run firstRun,
                     setup.recorded ? recordCalls(setup, test, stop) : process(setup, test, stop));
    TestRecording &first = firstRun.recording;
    const bool hasRun = first.obstacle.text.isEmpty() || !first.results.isEmpty();
    if (given.recorded ? !hasRun : hasCalls || !first.obstacle.text.isEmpty())
        first.calls = test.calls;
    if (!first.obstacle.text.isEmpty())
        return first;

    const TimeSpan span{start, QDateTime::currentMSecsSinceEpoch()};
    QStringList changing = clockValues(first.results, setup.channel, test, span);
    if (isRepeatable(setup)) {
        ASSIGN_OR_RETURN(const Run second, process(setup, test, stop));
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

Result<TestOutcome> TestRunner::run(const PreviewSetup &setup, const ChannelTest &test,
                                    const std::stop_token &stop) const
{
    QElapsedTimer timer;
    timer.start();
    PreviewSetup own = setup;
    own.calls = test.calls;
    own.savedCalls = SavedCalls::Ignored;
    ASSIGN_OR_RETURN(Run done, process(own, test, stop));
    TestRecording &recording = done.recording;
    alignWrites(recording.results, done.expected, setup.allowed);
    TestOutcome outcome{recording.obstacle};
    outcome.actual = test.expected;
    outcome.oieDifferences = std::move(done.oieDifferences);
    outcome.scriptsNotRun = std::move(done.scriptsNotRun);
    if (outcome.obstacle.text.isEmpty()) {
        const TestResults &results = recording.results;
        const IgnoreRules rules(test.ignored);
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
    return outcome;
}

} // namespace millrace
