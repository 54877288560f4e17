// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/channel_runner.h"

#include "engine/channel/preview/channel_preview.h"

#include <QDateTime>

namespace millrace {

namespace {

void addWrites(TestResults &results, const std::vector<ListedCall> &calls)
{
    size_t number = 0;
    for (const ListedCall &call : calls) {
        if (call.isWrite)
            addWrite(results, ++number, call.name.toUtf8(), call.content);
    }
}

TestObstacle obstacleIn(const PreviewResult &trace, const ChannelPreview &preview)
{
    TestObstacle obstacle;
    for (const BlockedCall &call : trace.blocked) {
        if (obstacle.text.isEmpty() && call.hasThrown())
            obstacle.text = call.sentence();
        if (!call.needsPermission())
            continue;
        obstacle.blocked |= call.kind;
        if (call.reason != BlockedCall::Reason::Blocked)
            obstacle.unrecorded |= call.kind;
        obstacle.receivers += call.receivers;
    }
    obstacle.receivers.removeDuplicates();
    if (!preview.problems().empty())
        obstacle.text = preview.problems().front().sentence();
    return obstacle;
}

// Makes each destination reply as it did, so that only the edit causes differences.
ChannelPreview::Replay replayOf(const Message &stored)
{
    ChannelPreview::Replay replay{stored.importId.value_or(stored.messageId)};
    for (const ConnectorMessage &connector : stored.connectorMessages) {
        if (connector.isSource())
            continue;
        if (const std::optional<RecordedReply> reply = recordedReplyOf(connector))
            replay.replies[connector.metaDataId] = *reply;
    }
    return replay;
}

RunNotes notesOfRun(const PreviewResult &trace, ChannelPreview &preview)
{
    RunNotes notes{obstacleIn(trace, preview), trace.oieDifferences,  {},
                   preview.takeReached(),      !trace.errors.empty(), trace.missingKeys};
    addWrites(notes.writes, trace.calls);
    notes.calls = trace.calls;
    notes.lacksReply =
        std::ranges::count(trace.blocked, BlockedCall::Reason::NoReply, &BlockedCall::reason) > 0;
    for (const BlockedCall &call : trace.blocked) {
        if (call.reason == BlockedCall::Reason::UncopiedObject)
            notes.uncopiedObjects.insert(call.target);
    }
    return notes;
}

} // namespace

void addWrite(TestResults &results, size_t number, const QByteArray &call,
              const QByteArray &content)
{
    const QString prefix = writePartPrefix + QString::number(number);
    results.insert(prefix + u"/call"_s, call);
    if (!content.isEmpty())
        results.insert(prefix + u"/content"_s, content);
}

ChannelRunner::ChannelRunner(OpenPreview open, std::stop_token stop)
    : m_open(std::move(open)), m_stop(std::move(stop))
{}

ChannelRunner::~ChannelRunner() = default;

ChannelRun ChannelRunner::deploy(const PreviewSetup &setup)
{
    if (m_compileFailure)
        return *m_compileFailure;

    m_clock = setup.clock;
    m_timeout = setup.timeout;
    m_uncopiedAtDeployment.clear();
    ChannelRun run = observe([&] {
        // A script that has timed out may have been abandoned, and still be running.
        if (!m_preview || m_timeoutsInARow > 0 || !m_preview->restart(setup)) {
            m_preview.reset();
            m_preview = m_open(setup, m_stop);
        }
        return PreviewOutput();
    });

    m_uncopiedAtDeployment = run.notes.uncopiedObjects;
    const PreviewResult &trace = run.trace;
    for (const PreviewScriptError &error : trace.errors)
        run.notes.scriptsNotRun.push_back(error.position);
    if (!trace.errors.empty() && trace.blocked.empty() && trace.missingKeys.empty())
        run.notes.deployFailure = trace.errors.front();

    if (trace.problems.empty())
        run.notes.obstacle.text.clear();
    else if (trace.problems.front().is("syntax-error"_code)) // No other setup changes that.
        m_compileFailure = run;
    return run;
}

ChannelRun ChannelRunner::process(const RawMessage &input)
{
    return observe([&] { return m_preview->process(input); });
}

ChannelRun ChannelRunner::replay(const Message &stored, const RawMessage &input,
                                 std::span<const ContentType> omitted)
{
    constexpr int maxTimeoutsInARow = 3;
    if (m_timeoutsInARow >= maxTimeoutsInARow)
        return {.hasTimedOut = true};

    ChannelPreview::Replay replies = replayOf(stored);
    replies.omitted = omitted;
    return observe([&] { return m_preview->process(input, std::move(replies)); });
}

ChannelRun ChannelRunner::observe(const std::function<PreviewOutput()> &work)
{
    ChannelRun run;
    run.span.from = QDateTime::currentMSecsSinceEpoch();
    run.output = work();
    run.span.to = QDateTime::currentMSecsSinceEpoch();
    run.hasTimedOut = run.span.to - run.span.from >= m_timeout.count();
    m_timeoutsInARow = run.hasTimedOut ? m_timeoutsInARow + 1 : 0;
    run.span.from = m_clock.value_or(run.span.from);
    if (const qint64 slept = m_preview->takeSleepTime().count(); slept > 0)
        run.span.to = m_clock.value_or(run.span.to) + slept;

    run.trace = m_preview->takeTrace();
    run.trace.problems = m_preview->problems();
    run.trace.levels = m_preview->levels();
    run.notes = notesOfRun(run.trace, *m_preview);
    run.notes.scriptsNotRun = run.output.scriptsNotRun;
    run.notes.uncopiedObjects.insert(m_uncopiedAtDeployment.begin(), m_uncopiedAtDeployment.end());
    return run;
}

Result<void> ChannelRunner::checkNotStopped() const
{
    if (m_stop.stop_requested())
        return Error{ErrorCode::Stopped, u"The run was canceled"_s};
    return {};
}

} // namespace millrace
