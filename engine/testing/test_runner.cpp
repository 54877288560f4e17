// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/test_runner.h"

#include "engine/authoring/field_comparison.h"
#include "engine/preview/channel_preview.h"
#include "engine/testing/message_results.h"

#include <QDateTime>
#include <QElapsedTimer>

namespace millrace {

namespace {

TestResults batchResults(const PreviewOutput &output, const ChannelConfig &channel,
                         const ChannelTest &test)
{
    TestResults all;
    for (size_t at = 0; at < output.messages.size(); ++at) {
        const QString prefix = at == 0 ? QString() : u"message%1/"_s.arg(at + 1);
        const TestResults results = resultsOf(output.messages[at], channel, {test.maps});
        for (auto part = results.begin(); part != results.end(); ++part)
            all.insert(prefix + part.key(), part.value());
    }
    if (!output.error.isEmpty())
        all.insert(u"refused"_s, output.error.toUtf8());
    return all;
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

} // namespace

TestObstacle takeObstacle(ChannelPreview &preview)
{
    TestObstacle obstacle;
    for (const BlockedCall &call : preview.takeTrace().blocked) {
        if (call.kind == SideEffect::Channels)
            continue;
        if (!obstacle.blocked)
            obstacle.text = u"A script was not allowed to use %1"_s.arg(call.target);
        obstacle.blocked |= call.kind;
    }
    if (!preview.problems().empty())
        obstacle.text = preview.problems().front().sentence();
    return obstacle;
}

TestObstacle takeDeployObstacle(ChannelPreview &preview)
{
    TestObstacle obstacle = takeObstacle(preview);
    if (preview.problems().empty())
        obstacle.text.clear();
    return obstacle;
}

Result<TestRecording> TestRunner::process(PreviewSetup setup, const ChannelTest &test,
                                          const std::stop_token &stop) const
{
    if (!test.damage.isEmpty())
        return TestRecording{{test.damage}};
    for (const auto &[id, reply] : test.replies) {
        if (!setup.channel.connector(id))
            return TestRecording{
                {u"The test has a reply, but the channel has no destination %1"_s.arg(id)}};
    }
    setup.replies = test.replies;
    setup.maps = PreviewMaps::Empty;
    setup.timeout = testScriptTimeout;
    const std::unique_ptr<ChannelPreview> preview = m_open(setup, stop);
    TestRecording recording{takeDeployObstacle(*preview)};
    if (recording.obstacle.text.isEmpty()) {
        RawMessage input;
        input.content = test.input;
        input.sourceMap = test.sourceMap;
        recording.results = batchResults(preview->process(std::move(input)), setup.channel, test);
        const TestObstacle met = takeObstacle(*preview);
        recording.obstacle = {met.text, met.blocked | recording.obstacle.blocked};
    }
    if (stop.stop_requested())
        return Error{ErrorCode::Stopped, u"The test was canceled"_s};
    return recording;
}

Result<TestRecording> TestRunner::record(const PreviewSetup &setup, const ChannelTest &test,
                                         const std::stop_token &stop) const
{
    const Timestamp start = QDateTime::currentMSecsSinceEpoch();
    Result<TestRecording> first = process(setup, test, stop);
    if (!first || !first->obstacle.text.isEmpty())
        return first;
    const TimeSpan span{start, QDateTime::currentMSecsSinceEpoch()};
    QStringList &rules = first->proposedRules;
    rules = clockValues(first->results, setup.channel, test, span);
    // What really happens must not happen twice.
    if (setup.allowed)
        return first;
    const Result<TestRecording> second = process(setup, test, stop);
    if (!second)
        return second;
    for (const TestDifference &difference :
         compareResults(first->results, second->results, setup.channel, IgnoreRules(rules))) {
        if (!difference.isIgnored && !difference.part.endsWith(u"/status"))
            rules += difference.path();
    }
    return first;
}

Result<TestOutcome> TestRunner::run(const PreviewSetup &setup, const ChannelTest &test,
                                    const std::stop_token &stop) const
{
    QElapsedTimer timer;
    timer.start();
    ASSIGN_OR_RETURN(const TestRecording recording, process(setup, test, stop));
    TestOutcome outcome{recording.obstacle};
    outcome.actual = test.expected;
    if (outcome.obstacle.text.isEmpty()) {
        const TestResults &results = recording.results;
        outcome.differences = compareResults(test.expected, results, setup.channel,
                                             IgnoreRules(test.ignored));
        for (const TestDifference &difference : outcome.differences) {
            if (difference.isIgnored)
                continue;
            if (results.contains(difference.part))
                outcome.actual[difference.part] = results[difference.part];
            else
                outcome.actual.remove(difference.part);
        }
        removeConsequences(outcome.differences);
    }
    outcome.milliseconds = timer.elapsed();
    return outcome;
}

} // namespace millrace
