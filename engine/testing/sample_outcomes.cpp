// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/sample_outcomes.h"

#include "engine/authoring/samples/sample_verdict.h"
#include "engine/testing/effect_count.h"
#include "engine/testing/history_aggregator.h"
#include "engine/testing/saved_tests.h"

#include <QDateTime>

namespace millrace {

namespace {

Result<SampleRun> runOneSample(ChannelRunner &runner, PreviewSetup setup, const SampleInput &sample)
{
    if (sample.kind == SampleInput::Kind::Test && sample.test)
        return runSavedTest(runner, setup, *sample.test);

    setup.replies.insert(sample.replies.begin(), sample.replies.end());
    if (sample.test) {
        const Result<PreviewSetup> own = setupOfTest(setup, *sample.test);
        if (!own)
            return SampleRun{.test = TestOutcome{{own.error().message}}};
        setup = *own;
        setup.calls = sample.test->calls;
    }

    SampleRun run{runner.deploy(setup)};
    if (sample.kind == SampleInput::Kind::Message && run.deployment.trace.problems.empty())
        run.message = runner.process(sample.message);
    RETURN_IF_ERROR(runner.checkNotStopped());
    return run;
}

PreviewResult resultOfMessage(const SampleRun &run)
{
    PreviewResult result = run.message.trace;
    result.outputs = {run.message.output};
    return result;
}

SampleVerdict verdictOfRun(const ChannelConfig &channel, const SampleInput &sample,
                           const SampleRun &run)
{
    PreviewResult whole = run.deployment.trace;
    const PreviewResult &own = run.message.trace;
    std::ranges::copy(own.errors, std::back_inserter(whole.errors));
    std::ranges::copy(own.blocked, std::back_inserter(whole.blocked));
    std::ranges::copy(own.calls, std::back_inserter(whole.calls));
    std::ranges::copy(own.missingKeys, std::back_inserter(whole.missingKeys));
    if (sample.kind != SampleInput::Kind::Deployment)
        whole.outputs = {run.message.output};

    const SampleVerdict verdict = authoring::sampleVerdict(channel, whole);
    return run.test ? authoring::testVerdict(*run.test, verdict) : verdict;
}

Message contentsOfRun(const SampleInput &sample, const SampleRun &run)
{
    Message all;
    const bool isTest = sample.kind == SampleInput::Kind::Test && sample.test;
    all.connectorMessages.emplace_back().raw = Content{
        isTest ? sample.test->input : sample.message.content, {}};
    for (const Message &message : run.message.output.messages)
        std::ranges::copy(message.connectorMessages, std::back_inserter(all.connectorMessages));
    return all;
}

// After a new result has been accepted, the deployed version fails the test too, in another way.
bool hasNewDifference(const TestOutcome &before, const TestOutcome &after)
{
    const auto keyOf = [](const TestDifference &each) {
        return std::pair(each.path(), each.actual);
    };
    return std::ranges::any_of(after.differences, [&](const TestDifference &each) {
        return !each.isIgnored && std::ranges::count(before.differences, keyOf(each), keyOf) == 0;
    });
}

RandomValues randomValuesOf(const ChannelConfig &channel, ChannelRun first, ChannelRun second)
{
    RandomValueFinder finder(channel);
    const size_t count = std::min(first.output.messages.size(), second.output.messages.size());
    for (size_t at = 0; at < count; ++at) {
        const ReplayedMessage message = takeMessage(first, at);
        finder.compare(message, takeMessage(second, at), message);
    }
    return finder.values();
}

// Runs samples through the edited version and, if that differs, through the one before it.
class SampleJudge
{
public:
    SampleJudge(const SampleRequest &request, const OpenPreview &open, const std::stop_token &stop)
        : m_setup(request.setup), m_edited(open, stop), m_former(open, stop)
    {
        if (!request.baseline || m_setup.allowed || m_setup.recorded)
            return;
        if (!m_setup.clock) // A time that a script writes must be the same in both.
            m_setup.clock = QDateTime::currentMSecsSinceEpoch();

        const PreviewSetup &given = *request.baseline;
        m_baseline.code = {given.channel, *given.libraries, *given.globalScripts};
        m_formerSetup = withCode(m_setup, m_baseline.code);
        m_isUnedited = hasSameCode(m_setup, m_formerSetup);
        if (!m_isUnedited)
            m_comparison.emplace(m_setup.channel, QStringList(), &m_baseline,
                                 HistoryAggregator::Version::Edited);
    }

    Result<SampleOutcome> judge(const SampleInput &sample)
    {
        ASSIGN_OR_RETURN(const SampleRun run, runOneSample(m_edited, m_setup, sample));
        SampleOutcome outcome{.verdict = verdictOfRun(m_setup.channel, sample, run),
                              .test = run.test,
                              .levels = run.deployment.trace.levels};
        if (!run.deployment.trace.problems.empty())
            outcome.problem = run.deployment.trace.problems.front();
        if (m_setup.tracesValues)
            outcome.run = resultOfMessage(run);
        if (!outcome.verdict.empty()
            && outcome.verdict.front().kind != SampleProblem::Kind::Filtered)
            outcome.quoted = contentsOfRun(sample, run);

        for (size_t at = 0; m_isUnedited && at < run.message.output.messages.size(); ++at)
            outcome.effect.add({{MessageEffect()}});
        if (m_comparison)
            RETURN_IF_ERROR(compare(sample, run, outcome));
        return outcome;
    }

private:
    Result<SampleRun> runFormer(SampleInput sample)
    {
        if (sample.test) { // It may have a reply for a destination that the edit adds.
            std::erase_if(sample.test->replies, [this](const auto &reply) {
                return !m_formerSetup.channel.connector(reply.first);
            });
        }
        return runOneSample(m_former, m_formerSetup, sample);
    }

    Result<void> compare(const SampleInput &sample, const SampleRun &after, SampleOutcome &outcome)
    {
        ASSIGN_OR_RETURN(const SampleRun before, runFormer(sample));
        if (std::ranges::any_of(outcome.verdict, &SampleProblem::isFailure))
            outcome.newFailure = authoring::newFailure(
                verdictOfRun(m_formerSetup.channel, sample, before), outcome.verdict);
        if (!outcome.newFailure && before.test && after.test
            && hasNewDifference(*before.test, *after.test))
            outcome.newFailure = outcome.verdict.front();

        const auto wasProcessed = [](const SampleRun &run) { return run.message.span.to > 0; };
        if (!wasProcessed(before) || !wasProcessed(after))
            return {};
        outcome.effect.total = std::ssize(after.message.output.messages);
        if (after.deployment.isBlocked() && missesNewKey(before.message.notes, after.message.notes))
            return {};

        // The input of a test is not in `message`, so a test is always compared in full.
        if (sample.message.content.size() > HistoryCheckRequest::affordableSize) {
            outcome.effect = effectOf(before.message, after.message, Depth::Routes);
            return {};
        }

        m_comparison->ignoreRandomValues({}, {});
        outcome.effect = effectOf(before.message, after.message);
        QSet<QString> fields;
        for (const ReviewedMessage &message : outcome.effect.messages) {
            for (const TestDifference &difference : message.differences)
                fields += groupName(difference);
        }
        if (m_steadyFields.contains(fields))
            return {};

        // As in the check against history, a value is random if two runs disagree on it.
        ASSIGN_OR_RETURN(const SampleRun beforeAgain, runFormer(sample));
        const RandomValues random = randomValuesOf(m_formerSetup.channel, before.message,
                                                   beforeAgain.message);
        if (random.empty()) {
            m_steadyFields += fields;
            return {};
        }
        ASSIGN_OR_RETURN(const SampleRun afterAgain, runOneSample(m_edited, m_setup, sample));
        m_comparison->ignoreRandomValues(
            random, randomValuesOf(m_setup.channel, after.message, afterAgain.message));
        outcome.effect = effectOf(before.message, after.message);
        return {};
    }

    enum class Depth { Routes, Fields };

    EditEffect effectOf(ChannelRun before, ChannelRun after, Depth depth = Depth::Fields) const
    {
        RunEvidence evidence = evidenceOf(before, after);
        evidence.isPartial |= depth == Depth::Routes;
        const size_t formerCount = before.output.messages.size();
        const size_t count = after.output.messages.size();

        EffectCollector collector(m_formerSetup.channel, m_setup.channel);
        for (size_t at = 0; at < std::max(formerCount, count); ++at) {
            const ReplayedMessage was = at < formerCount ? takeMessage(before, at)
                                                         : ReplayedMessage();
            const ReplayedMessage is = at < count ? takeMessage(after, at) : ReplayedMessage();
            std::vector<TestDifference> differences;
            if (at < std::min(formerCount, count) && depth == Depth::Fields)
                differences = m_comparison->compareRuns(was.message.messageId, was, is);
            collector.add(0,
                          effectsOfEdit({m_formerSetup.channel, was.message},
                                        {m_setup.channel, is.message}, differences, evidence),
                          was, is, differences);
        }

        EditEffect effect = collector.effect();
        effect.total = qint64(std::max(formerCount, count));
        return effect;
    }

    PreviewSetup m_setup;
    PreviewSetup m_formerSetup;
    Baseline m_baseline;
    ChannelRunner m_edited;
    ChannelRunner m_former;
    bool m_isUnedited = false;
    std::optional<HistoryAggregator> m_comparison; // Set if both versions run.
    QSet<QString> m_steadyFields; // Those that are known not to be random.
};

} // namespace

Result<std::vector<SampleOutcome>> judgeSamples(const SampleRequest &request,
                                                const OpenPreview &open,
                                                const std::stop_token &stop)
{
    SampleJudge judge(request, open, stop);
    std::vector<SampleOutcome> outcomes;
    for (const SampleInput &sample : request.samples) {
        ASSIGN_OR_RETURN(SampleOutcome outcome, judge.judge(sample));
        outcomes.push_back(std::move(outcome));
    }
    return outcomes;
}

} // namespace millrace
