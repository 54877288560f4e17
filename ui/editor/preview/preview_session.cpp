// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/preview_session.h"

#include "engine/model/testing/call_recording.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/isolation.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/previews.h"

#include <QPointer>
#include <QSettings>

#include <algorithm>

namespace millrace::ui {

namespace {

// The path is remembered, but never the content.
QString sampleFileKey(const ChannelId &channel)
{
    return u"preview/sampleFile/"_s + channel;
}

bool isLostInBatch(const ChannelConfig &channel, const PreviewResult &result)
{
    return channel.source.properties.flag("sourceConnectorProperties/processBatch", false)
        && !result.outputs.empty() && result.outputs.front().messages.empty()
        && result.outputs.front().error.isEmpty();
}

// Returns how far a message has come toward `edited`. For the source, any destination will do.
int progressOfMessage(const MessageSummary &message, MetaDataId edited)
{
    int progress = 0;
    for (const ConnectorSummary &connector : message.connectors) {
        if (connector.status == MessageStatus::Filtered)
            continue;
        const bool isSource = connector.metaDataId == sourceMetaDataId;
        const bool isWanted = edited == sourceMetaDataId
            ? !isSource || connector.status == MessageStatus::Error
            : connector.metaDataId == edited;
        progress = std::max(progress, isWanted ? 2 : 1);
    }
    return progress;
}

} // namespace

PreviewSession::PreviewSession(Previews &previews, const ChannelId &channel)
    : m_previews(previews), m_channelId(channel), m_debugger(previews.services().preview)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &PreviewSession::run);
    connect(&previews, &Previews::sharedCodeChanged, this, &PreviewSession::codeChanged);
    connect(&previews, &Previews::optionsChanged, this, [this] { schedule(0); });
    ChannelService *channels = &previews.services().channels;
    connect(channels, &ChannelService::channelListChanged, this, &PreviewSession::compareChannel);
    connect(channels, &ChannelService::channelsChanged, this, [this] {
        if (m_obstacle == Obstacle::Untrusted && m_state == State::Current && !needsConsent())
            invalidate(0); // The channel has been deployed.
    });
    connectDebugger();
}

PreviewSession::~PreviewSession()
{
    m_running.cancel();
}

void PreviewSession::connectDebugger()
{
    connect(&m_debugger, &Debugger::progressed, this, [this](const PreviewResult &result) {
        if (m_debugger.state() == Debugger::State::Inactive)
            m_state = State::Running;
        m_latest.discard();
        analyze(m_debugged, result);
    });
    connect(&m_debugger, &Debugger::stateChanged, this, [this] {
        if (m_debugger.state() == Debugger::State::Inactive && m_state == State::Debugging)
            invalidate(0); // It was stopped, so the result is incomplete.
        else
            Q_EMIT stateChanged();
    });
    connect(&m_debugger, &Debugger::frameSelected, this,
            [this] { m_previews.open(m_channelId, m_debugger.frame()->position); });
    connect(&m_debugger, &Debugger::failed, this, &PreviewSession::fail);
}

void PreviewSession::watch(ChannelDocument &document)
{
    connect(&document, &ChannelDocument::changed, this, [this] {
        if (!m_previews.breakpoints().isEmpty())
            m_previews.breakpoints().follow(m_previews.editedSetup(m_channelId));
        codeChanged();
    });
    connect(&document, &ChannelDocument::saved, this, [this] {
        const Result<ChannelConfig> saved = m_previews.services().channels.channelConfig(
            m_channelId);
        if (m_trusted && saved) // The user's own edits need no consent.
            m_trusted = saved->document;
        m_samples.schedule();
    });
    // Closing the document discards its unsaved edits.
    connect(&document, &QObject::destroyed, this, &PreviewSession::compareChannel,
            Qt::QueuedConnection);
}

void PreviewSession::addView()
{
    ++m_views;
    if (m_hasDefaultSample && !m_isLoadingSample && m_state != State::Debugging) {
        const QString file = QSettings().value(sampleFileKey(m_channelId)).toString();
        if (const Result<PreviewSample> sample = readSampleFile(file))
            setSample(*sample);
        else
            loadLatestMessage();
    }
    schedule(0);
}

void PreviewSession::removeView()
{
    if (--m_views > 0)
        return;
    m_timer.stop();
    m_samples.schedule(); // They may have been waiting for that run.
}

// The debugger opens the editors of other connectors, which must not end its session.
void PreviewSession::setConnector(MetaDataId connector)
{
    if (connector == m_connector)
        return;
    const ChannelConfig channel = m_previews.editedChannel(m_channelId);
    const auto isSpecial = [&](MetaDataId id) {
        const std::optional<PreviewInput> in = previewInput(channel, m_sample, id);
        return (in && in->skipsSource)
            || (channel.connector(id) && !channel.connector(id)->enabled);
    };
    const MetaDataId before = std::exchange(m_connector, connector);
    if (m_state != State::Debugging && (isSpecial(before) || isSpecial(connector)))
        invalidate(0);
}

// Changes

void PreviewSession::noteTyping()
{
    m_isTyping = false;
    codeChanged();
    m_isTyping = true;
}

// Editors pass typed text to the document with a delay, which must not prolong the pause.
void PreviewSession::codeChanged()
{
    m_storedErrors.clear();
    m_samples.invalidate();
    if (m_state != State::Outdated)
        invalidate(typingPause);
    else if (!m_isTyping || !m_timer.isActive())
        schedule(typingPause);
}

void PreviewSession::compareChannel()
{
    if (m_trusted || m_allowed) // An import ends both, even while no preview is shown.
        needsConsent();
    const PreviewSetup setup = m_previews.editedSetup(m_channelId);
    m_previews.breakpoints().follow(setup);
    if (m_state != State::Outdated && setup.channel.document != m_attempted)
        codeChanged();
}

void PreviewSession::invalidate(int delay)
{
    m_latest.discard();
    m_running.cancel();
    m_state = State::Outdated;
    m_debugger.stop();
    schedule(delay);
    Q_EMIT stateChanged();
}

void PreviewSession::schedule(int delay)
{
    if (m_state == State::Outdated && m_views > 0 && !m_isLoadingSample && runsAutomatically())
        m_timer.start(delay);
    else
        m_timer.stop();
}

// Choices

void PreviewSession::setSample(PreviewSample sample)
{
    const bool debugsFailure = m_failureSample && !m_failureSample->isStale();
    m_sampleRequest.discard();
    m_hasDefaultSample = false;
    m_isLoadingSample = false;
    m_sample = std::move(sample);
    if (!m_sample.file.isEmpty())
        QSettings().setValue(sampleFileKey(m_channelId), m_sample.file);
    else if (!m_sample.original)
        QSettings().remove(sampleFileKey(m_channelId));
    m_storedErrors = errorFramesOf(m_sample.original ? Message() : m_sample.message);
    m_lastRun.reset(); // It must not pass for the result of the new sample.
    m_blocked.clear();
    invalidate(0);
    m_samples.reload();
    Q_EMIT resultChanged();
    if (debugsFailure)
        startDebugger({{{}, {}, Breakpoint::Kind::Exception}});
}

void PreviewSession::loadSample(MessageId id)
{
    m_hasDefaultSample = false;
    m_isLoadingSample = true;
    invalidate(0);
    whenReady(
        this, m_previews.services().messages.loadMessage(m_channelId, id),
        m_sampleRequest.start().guard([this, id](const Result<Message> &message) {
            m_isLoadingSample = false;
            const ConnectorMessage *source = message ? findConnector(*message, sourceMetaDataId)
                                                     : nullptr;
            if (source && source->raw && source->damage.isEmpty()) {
                setSampleWithAttachments(
                    {.kind = PreviewSample::Kind::Stored, .message = *message});
                return;
            }
            const QString reason = !message    ? message.error().message
                : !message->damage().isEmpty() ? message->damage()
                                               : tr("Its Raw content is not stored.");
            fail(
                tr("Message %1 cannot be used as the sample. %2").arg(QString::number(id), reason));
        }));
}

// The user has not asked for it, so the template stays the sample if anything goes wrong.
void PreviewSession::loadLatestMessage()
{
    MessageQuery query;
    query.channelId = m_channelId;
    query.limit = 50; // A filtered message would leave the trees of the destinations empty.
    m_isLoadingSample = true;
    const auto ticket = m_sampleRequest.start();
    const auto use = [this, ticket](const Result<Message> &message) {
        if (ticket.isStale())
            return;
        m_isLoadingSample = false;
        const ConnectorMessage *source = message ? findConnector(*message, sourceMetaDataId)
                                                 : nullptr;
        if (source && source->raw && source->damage.isEmpty() && m_state != State::Debugging)
            return setSampleWithAttachments(
                {.kind = PreviewSample::Kind::Stored, .message = *message});
        schedule(0);
        Q_EMIT stateChanged();
    };

    MessageService *messages = &m_previews.services().messages;
    whenReady(this, messages->findMessages(query), [=, this](const Result<MessagePage> &page) {
        if (!page || page->messages.empty())
            return use(Message());
        const auto furthest = std::ranges::max_element(
            page->messages, {},
            [this](const MessageSummary &one) { return progressOfMessage(one, m_connector); });
        whenReady(this, messages->loadMessage(m_channelId, furthest->messageId), use);
    });
}

// If they cannot be put back, the rest of the message is still a useful sample.
void PreviewSession::setSampleWithAttachments(PreviewSample sample)
{
    if (!sample.lacksAttachments())
        return setSample(std::move(sample));
    m_isLoadingSample = true;
    whenReady(this, m_previews.services().tests.draftTest(m_channelId, sample.message.messageId),
              m_sampleRequest.current().guard([this, sample](const Result<TestDraft> &draft) {
                  PreviewSample complete = sample;
                  for (ConnectorMessage &connector : complete.message.connectorMessages) {
                      if (draft && connector.isSource())
                          connector.raw->data = draft->test.input;
                  }
                  setSample(std::move(complete));
              }));
}

ReplyChoice PreviewSession::reply(const ConnectorConfig &destination) const
{
    const auto chosen = m_replies.find(destination.metaDataId);
    return resolvedReply(chosen == m_replies.end() ? ReplyChoice() : chosen->second, destination,
                         m_sample, m_previews.sampleReply(m_channelId, destination.metaDataId));
}

std::map<MetaDataId, SimulatedReply> PreviewSession::usualReplies() const
{
    const ChannelConfig channel = m_previews.editedChannel(m_channelId);
    std::map<MetaDataId, SimulatedReply> replies;
    for (const auto &[id, choice] : m_replies) {
        const bool isUsual = choice.kind == ReplyChoice::Kind::Text
            || choice.kind == ReplyChoice::Kind::Sample
            || choice.kind == ReplyChoice::Kind::Template;
        if (isUsual && channel.connector(id))
            replies[id] = simulatedReply(reply(*channel.connector(id)));
    }
    return replies;
}

void PreviewSession::setReply(MetaDataId destination, ReplyChoice reply)
{
    m_replies[destination] = std::move(reply);
    m_samples.invalidate();
    invalidate(0);
}

void PreviewSession::setAllowed(SideEffects effects)
{
    m_allowed = effects;
    m_blocked.clear();
    invalidate(0);
}

void PreviewSession::trust()
{
    if (const Result<ChannelConfig> saved = m_previews.services().channels.channelConfig(
            m_channelId))
        m_trusted = saved->document;
    run();
}

bool PreviewSession::runsAutomatically() const
{
    return !m_allowed && m_previews.isOn(Previews::Option::AutoRun);
}

// Asks the service, because the notification about an import may still be on its way.
bool PreviewSession::needsConsent()
{
    const ChannelService &channels = m_previews.services().channels;
    const std::vector<ChannelSnapshot> all = channels.snapshots();
    const auto snapshot = std::ranges::find(all, m_channelId, &ChannelSnapshot::id);
    if (snapshot != all.end() && !snapshot->needsReview)
        return false;
    const Result<ChannelConfig> saved = channels.channelConfig(m_channelId);
    const std::shared_ptr<ChannelDocument> document = m_previews.document(m_channelId);
    if (m_trusted && saved && (saved->document == *m_trusted || (document && document->isSaving())))
        return false;
    m_trusted.reset();
    m_allowed = {};
    return true;
}

// Runs

std::optional<PreviewRequest> PreviewSession::prepare()
{
    m_isTyping = false;
    if (const std::shared_ptr<ChannelDocument> document = m_previews.document(m_channelId))
        document->flush();
    invalidate(0);
    m_timer.stop();
    PreviewSetup setup = m_previews.editedSetup(m_channelId);
    m_attempted = setup.channel.document;
    const std::optional<PreviewInput> in = previewInput(setup.channel, m_sample, m_connector);
    if (const bool isUntrusted = needsConsent(); isUntrusted || !in) {
        m_lastRun.reset();
        m_blocked.clear();
        finish(isUntrusted ? Obstacle::Untrusted : Obstacle::NoSample);
        return std::nullopt;
    }

    for (const ConnectorConfig &destination : setup.channel.destinations)
        setup.replies[destination.metaDataId] = simulatedReply(reply(destination));
    setup.allowed = m_allowed;
    if (m_sample.test) {
        useSurroundings(setup, *m_sample.test);
        if (setup.calls.isEmpty())
            setup.calls = m_sample.test->calls;
    }
    return previewRequest(std::move(setup), *in, m_connector);
}

void PreviewSession::record(QWidget *asker)
{
    SideEffects unrecorded;
    QStringList receivers;
    for (const BlockedCall &call : m_blocked) {
        if (call.needsPermission())
            unrecorded |= call.kind;
        receivers += call.receivers;
    }
    whenRecordingConfirmed(asker, receivers, [self = QPointer(this), unrecorded] {
        if (self)
            self->start(effectsToRecord(unrecorded));
    });
}

void PreviewSession::start(SideEffects recorded)
{
    // While it is running, this is the second try of a template.
    if (m_state != State::Running && !m_sample.original)
        m_sample.isUnsplit = false;
    std::optional<PreviewRequest> request = prepare();
    if (!request)
        return;

    request->setup.recorded = recorded;
    m_state = State::Running;
    m_running = m_previews.services().preview.preview(*request);
    whenReady(this, m_running,
              [this, request, ticket = m_latest.current()](const Result<PreviewResult> &result) {
                  if (result && request->setup.recorded)
                      keepRecording(result->recording);
                  if (ticket.isStale())
                      return;
                  if (result && m_sample.kind == PreviewSample::Kind::Template
                      && isLostInBatch(request->setup.channel, *result)
                      && !std::exchange(m_sample.isUnsplit, true))
                      start(request->setup.recorded);
                  else if (result)
                      analyze(*request, *result);
                  else
                      fail(result.error().message);
              });
    Q_EMIT stateChanged();
}

void PreviewSession::keepRecording(const QByteArray &recording)
{
    Result<CallRecording> all = CallRecording::read(recording);
    const Result<CallRecording> older = CallRecording::read(m_unsavedCalls);
    if (!all || !older || all->calls.empty())
        return;
    all->addOlder(*older);
    m_unsavedCalls = all->text();
    m_samples.invalidate();
}

void PreviewSession::discardUnsavedCalls()
{
    m_unsavedCalls.clear();
    m_samples.invalidate();
    invalidate(0);
}

void PreviewSession::debug(DebugStep step, const std::optional<ScriptPosition> &entry)
{
    const auto current = [this] {
        std::vector<Breakpoint> breakpoints = m_previews.breakpoints().of(m_channelId);
        if (m_previews.isOn(Previews::Option::Exceptions))
            breakpoints.push_back({{}, {}, Breakpoint::Kind::Exception});
        return breakpoints;
    };
    if (m_state == State::Debugging) {
        m_debugger.resume(step, current());
        return;
    }
    if (const std::shared_ptr<ChannelDocument> document = m_previews.document(m_channelId))
        document->flush(); // Edits move the breakpoints.
    std::vector<Breakpoint> breakpoints = current();
    if (entry && (breakpoints.empty() || step != DebugStep::Continue))
        breakpoints.push_back({*entry});
    startDebugger(breakpoints);
}

void PreviewSession::debugFailure(MessageId message)
{
    trust();
    loadSample(message);
    m_failureSample = m_sampleRequest.current();
}

void PreviewSession::startDebugger(const std::vector<Breakpoint> &breakpoints)
{
    const std::optional<PreviewRequest> request = prepare();
    if (!request)
        return;
    m_debugged = *request;
    m_state = State::Debugging;
    m_debugger.start(*request, breakpoints);
}

void PreviewSession::analyze(const PreviewRequest &request, const PreviewResult &result)
{
    if (!result.problems.empty()) {
        m_problems = result.problems;
        m_blocked = result.blocked;
        finish(Obstacle::Problems);
        return;
    }
    whenReady(
        this, QtConcurrent::run([request, result] {
            return shareWithAsyncDelete(PreviewRun::of(request, result));
        }),
        m_latest.current().guard([this, request](const std::shared_ptr<const PreviewRun> &run) {
            m_lastRun = run;
            m_lastRequest = request;
            m_blocked = run->result.blocked;
            finish(Obstacle::None);
        }));
}

void PreviewSession::fail(const QString &reason)
{
    invalidate(0);
    m_timer.stop();
    m_failure = reason;
    finish(Obstacle::Failure);
}

void PreviewSession::finish(Obstacle obstacle)
{
    m_obstacle = obstacle;
    if (obstacle != Obstacle::Problems)
        m_problems.clear();
    if (m_state != State::Debugging)
        m_state = State::Current;
    Q_EMIT stateChanged();
    Q_EMIT resultChanged();
}

bool PreviewSession::canBecomeTest() const
{
    const std::optional<PreviewInput> in = m_lastRun
        ? previewInput(m_lastRun->channel, m_sample, m_connector)
        : std::nullopt;
    return in && !in->skipsSource && !m_isLoadingSample;
}

ChannelTest PreviewSession::draftTest() const
{
    const ChannelConfig channel = m_previews.editedChannel(m_channelId);
    ChannelTest test;
    if (const std::optional<PreviewInput> in = previewInput(channel, m_sample, m_connector)) {
        const RawMessage &message = in->message;
        test.name = in->name;
        // That of a stored message, and of its cases, may have credentials.
        if (m_sample.kind == PreviewSample::Kind::Content && m_sample.message.messageId == 0)
            test.sourceMap = message.sourceMap;
        test.input = message.form == ContentForm::Binary ? message.content.toBase64()
                                                         : message.content;
    }

    if (const std::optional<ChannelTest> &origin = m_sample.test) {
        test.clock = origin->clock;
        test.timeZone = origin->timeZone;
        test.globalMap = origin->globalMap;
        test.globalChannelMap = origin->globalChannelMap;
    }

    for (const ConnectorConfig &destination : channel.destinations)
        test.replies[destination.metaDataId] = simulatedReply(reply(destination));
    return test;
}

bool PreviewSession::isBusy() const
{
    return m_isLoadingSample || m_timer.isActive() || m_state == State::Running
        || m_state == State::Debugging;
}

bool PreviewSession::isFresh() const
{
    return m_obstacle == Obstacle::None
        && (m_state == State::Current || m_state == State::Debugging);
}

} // namespace millrace::ui

#include "moc_preview_session.cpp"
