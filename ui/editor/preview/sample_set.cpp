// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/sample_set.h"

#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/base/when_ready.h"
#include "engine/model/config/channel_code.h"
#include "engine/model/errors/problem_groups.h"
#include "engine/model/testing/test_equality.h"
#include "ui/common/core/script_target.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/problems/problem_list.h"

#include <QCryptographicHash>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

NavigationTarget placeOfSampleProblem(const PreviewSetup &setup, const SampleEntry &entry)
{
    if (!entry.result)
        return {};
    const SampleResult &result = *entry.result;
    const ChannelConfig &channel = setup.channel;
    if (result.problem && result.fails())
        return ProblemList::targetFor(channel.id, *result.problem);

    const SampleProblem *shown = result.newFilter();
    if (result.fails() || (!shown && result.warns()))
        shown = result.mainProblem();
    if (!shown)
        return {};

    const SampleProblem &problem = *shown;
    if (problem.kind == SampleProblem::Kind::Difference && entry.sample.test)
        return {PageId::Tests, channel.id, ItemPlace{entry.sample.test->folder}};

    const MetaDataId id = problem.position.connector;
    const NavigationTarget script = scriptTarget(channel, *setup.libraries, id,
                                                 problem.position.location);
    const ConnectorConfig *connector = channel.connector(id);
    if (!script.isNull() || !connector)
        return script;
    if (connector->isSource() || connector->transformer.hasEnabledStep())
        return {PageId::Steps, channel.id, StepPlace{id}};
    return {PageId::Channel, channel.id, ConnectorPlace{id}};
}

PreviewSetup setupForSamples(const PreviewSession &session)
{
    PreviewSetup setup = session.previews().editedSetup(session.channelId());
    setup.replies = session.usualReplies();

    // Saving changes the revision, which the document does not follow.
    const std::shared_ptr<ChannelDocument> document = session.previews().document(
        session.channelId());
    if (document && !document->isModified()) {
        if (const auto saved = session.previews().services().channels.channelConfig(document->id()))
            setup.channel = *saved;
    }
    return setup;
}

PreviewSetup savedSetupForSamples(const PreviewSession &session)
{
    const Previews::Services &services = session.previews().services();
    PreviewSetup setup = setupForSamples(session);
    if (const Result<ChannelConfig> saved = services.channels.channelConfig(session.channelId()))
        setup.channel = *saved;
    setup.libraries = services.configuration.codeTemplateLibraries();
    setup.globalScripts = services.configuration.globalScripts();
    return setup;
}

ChannelSnapshot snapshotOfSession(const PreviewSession &session)
{
    const std::vector<ChannelSnapshot> all = session.previews().services().channels.snapshots();
    const auto found = std::ranges::find(all, session.channelId(), &ChannelSnapshot::id);
    return found == all.end() ? ChannelSnapshot() : *found;
}

Timestamp dateOfDeployment(const ChannelSnapshot &channel)
{
    return channel.deployedRevision > 0 ? channel.deployedDate : 0;
}

// The notification about a changed test can arrive after the test itself.
bool isSameSampleVersion(const PreviewSample &a, const PreviewSample &b)
{
    return a.isSameAs(b) && a.content == b.content && (!a.test || checksTheSame(*a.test, *b.test));
}

// Making masks cannot be interrupted, so an edit must find little of that work under way.
qsizetype sampleBytesPerRequest()
{
    return isMaskOn() ? 4096 : SampleRequest::advisedBytes;
}

bool needsSampleRun(const SampleEntry &entry)
{
    return !entry.isCurrent && entry.loadError.isEmpty();
}

SampleInput sampleInputOf(const Previews &previews, const ChannelConfig &channel,
                          const PreviewSample &sample, const RawMessage &message)
{
    if (sample.test)
        return {SampleInput::Kind::Test, sample.test};

    SampleInput input{SampleInput::Kind::Message, {}, message};
    for (const ConnectorConfig &destination : channel.destinations)
        input.replies[destination.metaDataId] = simulatedReply(resolvedReply(
            {}, destination, sample, previews.sampleReply(channel.id, destination.metaDataId)));
    return input;
}

// Makes both versions pass `input`, the template of `destination`, through their source.
void skipSourceOfRequest(SampleRequest &request, PreviewInput &input, MetaDataId destination)
{
    if (request.baseline && request.baseline->channel.connector(destination))
        request.baseline = previewRequest(*request.baseline, input, destination).setup;
    else
        request.baseline.reset();

    const PreviewRequest skipping = previewRequest(request.setup, input, destination);
    request.setup = skipping.setup;
    input.message = skipping.inputs.front();
}

// A mask takes longer to make than its sample takes to run. Without one, Mask hides the whole text.
std::vector<SampleResult> withoutPatientMasks(const std::vector<SampleOutcome> &outcomes)
{
    std::vector<SampleResult> results;
    for (const SampleOutcome &outcome : outcomes)
        results.emplace_back(SampleResult{outcome}).quoted = {};
    return results;
}

Message withoutRepeatedContents(Message message)
{
    std::set<QByteArray> seen;
    for (ConnectorMessage &row : message.connectorMessages) {
        for (auto *content : {&row.raw, &row.processedRaw, &row.transformed, &row.encoded}) {
            if (*content && !seen.insert((*content)->data).second)
                content->reset();
        }
    }
    return message;
}

std::vector<SampleResult> withPatientMasks(const std::vector<SampleOutcome> &outcomes)
{
    std::vector<SampleResult> results = withoutPatientMasks(outcomes);
    for (size_t at = 0; at < results.size(); ++at)
        results[at].mask = std::make_shared<const PatientMask>(
            withoutRepeatedContents(outcomes[at].quoted));
    return results;
}

} // namespace

SampleSet::SampleSet(PreviewSession &session)
    : m_session(session), m_loader(session.previews()),
      m_stored(session.previews().services().tests)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &SampleSet::proceed);
    connect(&session, &PreviewSession::stateChanged, this, &SampleSet::schedule);
    connect(&session.previews(), &Previews::optionsChanged, this, &SampleSet::reload);
    connect(&m_stored, &StoredMessageCheck::changed, this, &SampleSet::changed);
    onMaskChanged(this, [this] {
        if (isMaskOn()) // The results have no masks yet.
            invalidate();
    });

    // That is also how changed tests are announced.
    const Previews::Services &services = session.previews().services();
    connect(&services.configuration, &ConfigurationService::workspaceChanged, this, [this] {
        discardResults();
        reload();
    });
    connect(&services.channels, &ChannelService::channelListChanged, this, [this] {
        if (m_views > 0)
            followCode();
        reload();
    });
    connect(&services.channels, &ChannelService::channelsChanged, this,
            [this](const std::vector<ChannelSnapshot> &channels) {
                const auto own = std::ranges::find(channels, m_session.channelId(),
                                                   &ChannelSnapshot::id);
                if (own == channels.end())
                    return;
                const bool isNowChanged = own->isChangedSinceDeployed()
                    && m_stored.state() == StoredMessageCheck::State::Unchanged;
                const bool hadMessages = std::exchange(m_hasReceived, hasReceivedMessages(*own));
                const bool hasFirstMessage = m_hasReceived && !hadMessages && storedCount() == 0;
                if (dateOfDeployment(*own) == m_deployedDate && !isNowChanged && !hasFirstMessage)
                    return;
                const bool isReviewedOneRunning = m_deployedDate != 0
                    && m_deployedDate != m_dateBeforeReview;
                if (isReviewedOneRunning && dateOfDeployment(*own) != m_deployedDate)
                    m_reviewOfDeployment.reset();
                if (dateOfDeployment(*own) != m_deployedDate)
                    m_harmfulCheck.reset();
                m_deployedDate = dateOfDeployment(*own);
                discardResults();
                reload();
            });
}

SampleSet::~SampleSet()
{
    m_running.cancel();
}

void SampleSet::addView()
{
    if (++m_views > 1)
        return;
    invalidate(); // Unsaved edits may have been discarded with their editor.
    reload();
}

void SampleSet::removeView()
{
    --m_views;
    schedule();
}

void SampleSet::addReader()
{
    // Unlike addView(), this keeps the results of the same code. Several channels take turns.
    ++m_views;
    ++m_readers;
    followCode();
    reload();
}

void SampleSet::removeReader()
{
    --m_readers;
    removeView();
}

void SampleSet::setListed(bool isListed)
{
    m_isListed = isListed;
    if (isListed)
        reload(); // Messages are pruned and files change without notice.
    else
        m_notice.clear();
}

void SampleSet::invalidate()
{
    if (m_deployments > 0)
        return; // Edits do not change the version that is about to be deployed.
    discardResults();
    m_isLoaded &= m_deployedDate == 0 || !m_latestMessages.empty(); // The first may have arrived.
    schedule();
    Q_EMIT changed();
}

void SampleSet::discardResults()
{
    for (SampleEntry &entry : m_entries)
        entry.isCurrent = false;
    m_deploymentResult.reset();
    m_stored.reset();
}

// Compares instead of relying on notifications, which may still be on their way.
void SampleSet::followCode()
{
    PreviewSetup setup = m_deployments > 0 ? m_toDeploy : setupForSamples(m_session);
    if (!hasSameCode(setup, m_setup) || setup.replies != m_setup.replies
        || setup.calls != m_setup.calls)
        discardResults();
    m_setup = std::move(setup);

    // Saving changes the revision, but not what was checked.
    if (m_harmfulCheck && !hasSameCode(m_harmfulCheck->edited, m_setup)) {
        const EditReview since{m_setup, m_harmfulCheck->edited};
        if (since.sharedEdits().empty()
            && authoring::compareDocuments(since.baseline->channel.document,
                                           m_setup.channel.document)
                   .empty())
            m_harmfulCheck->edited = m_setup;
        else
            m_harmfulCheck.reset();
    }
}

void SampleSet::beginDeployment()
{
    ++m_deployments;
    m_toDeploy = savedSetupForSamples(m_session);
    followCode();

    const auto isUnanswered = [](const std::optional<SampleResult> &result) {
        return result && result->isUnanswered;
    };
    if (!m_stored.error().isEmpty() || isUnanswered(m_deploymentResult)
        || std::ranges::any_of(m_entries, isUnanswered, &SampleEntry::result))
        discardResults();
    reload();
}

void SampleSet::endDeployment()
{
    --m_deployments;
    followCode();
    if (m_stored.state() == StoredMessageCheck::State::Running)
        m_stored.reset();
    schedule();
    Q_EMIT changed();
}

bool SampleSet::isComplete() const
{
    using State = StoredMessageCheck::State;
    const bool hasStoredResult = storedCount() == 0 || m_stored.state() == State::Done
        || (m_stored.state() == State::Unchanged && m_deployments == 0);
    return m_isLoaded && m_deploymentResult && hasStoredResult
        && std::ranges::none_of(m_entries, needsSampleRun);
}

bool SampleSet::isEdited() const
{
    const ChannelSnapshot channel = snapshotOfSession(m_session);
    if (channel.deployedRevision == 0)
        return false;
    if (channel.isChangedSinceDeployed())
        return true;

    // An edit of a library that the channel does not get changes nothing for it.
    PreviewSetup edited = setupForSamples(m_session);
    const PreviewSetup saved = savedSetupForSamples(m_session);
    if (codeTemplatesOf(channel.id, *edited.libraries)
        == codeTemplatesOf(channel.id, *saved.libraries))
        edited.libraries = saved.libraries;
    return !hasSameCode(edited, saved);
}

// Review

EditReview SampleSet::review(const StoredMessageCheck &stored) const
{
    EditReview review{m_setup, m_deployed};
    if (stored.state() == StoredMessageCheck::State::Done)
        review.setReport(stored.report());
    else if (stored.state() != StoredMessageCheck::State::Unchanged)
        review.effect.total = storedCount(); // They have not been checked yet.
    return withSamples(std::move(review), stored.error());
}

EditReview SampleSet::review() const
{
    if (!m_harmfulCheck
        || m_stored.report().effect.worstKind() < m_harmfulCheck->effect.worstKind())
        return review(m_stored);

    EditReview full = *m_harmfulCheck;
    full.edited = m_setup;
    full.baseline = m_deployed;
    return withSamples(std::move(full), {});
}

void SampleSet::setFullCheck(const PreviewSetup &setup, const HistoryCheckReport &report)
{
    if (!report.effect.isHarmful() || !m_deployed)
        return;
    m_harmfulCheck = EditReview{setup};
    m_harmfulCheck->setReport(report);
    followCode();
    Q_EMIT changed();
}

// `error` says why the stored messages have no result, if there is a reason.
EditReview SampleSet::withSamples(EditReview review, QString error) const
{
    if (error.isEmpty())
        error = m_loadError;
    for (const SampleEntry &entry : m_entries) {
        if (entry.isCurrent && entry.result->isUnanswered)
            error = entry.result->verdict.front().text;
        else if (entry.isCurrent && m_deployed)
            addToReview(entry, review);
    }
    if (m_deploymentResult && m_deploymentResult->isUnanswered)
        error = m_deploymentResult->verdict.front().text;

    if (m_deploymentResult && m_deploymentResult->newFailure) {
        const SampleEntry deployment{.sample = {}, .result = m_deploymentResult};
        review.problem = deployment.resultText(m_setup.channel);
        review.problemPlace = placeOfSampleProblem(m_setup, deployment);
    } else if (!error.isEmpty()) {
        review.problem = tr("The edit could not be checked: %1").arg(error);
    }
    return review;
}

// A placeholder need not resemble the traffic. It counts only if the user could see it fail.
bool SampleSet::isAskedAbout(const SampleEntry &entry) const
{
    const bool isPlaceholder = entry.isTemporary && m_session.hasDefaultSample();
    if (isPlaceholder)
        return m_session.lastRun() && entry.result->newFailure;
    return !entry.sample.test || entry.result->isHarmful();
}

void SampleSet::addToReview(const SampleEntry &entry, EditReview &review) const
{
    if (!isAskedAbout(entry))
        return;
    const SampleResult &result = *entry.result;
    if (result.expectsOther())
        return review.effect.add(reviewedTest(*entry.sample.test, result.test));

    // Invalid FHIR, for example, fails a sample without changing a status.
    std::vector<ReviewedMessage> messages = result.effect.messages;
    if (result.newFailure) {
        const QString connector = connectorPart(result.newFailure->position.connector);
        const auto isFailing = [](const ReviewedMessage &message) {
            return message.effects.front().kind == MessageEffect::Kind::Failing;
        };
        auto failing = std::ranges::find_if(messages, isFailing);
        if (failing == messages.end()) {
            if (messages.empty())
                messages.emplace_back();
            failing = messages.begin();
            std::erase(failing->effects, MessageEffect());
            failing->effects.insert(failing->effects.begin(),
                                    {MessageEffect::Kind::Failing, connector + u"/encoded"_s});
        }
        failing->differences.insert(
            failing->differences.begin(),
            {connector + u"/error"_s, {}, {}, entry.resultText(m_setup.channel)});
    }

    const bool isStored = entry.sample.kind == PreviewSample::Kind::Stored;
    if (!isStored) // Those of its messages that could not be compared.
        review.effect.total += std::max<qint64>(0, result.effect.total - std::ssize(messages));
    for (ReviewedMessage &message : messages) {
        message.id = isStored ? entry.sample.message.messageId : 0;
        if (!isStored)
            message.name = entry.name(m_setup.channel);
        const auto isCounted = [&message](const ReviewedMessage &other) {
            return other.id == message.id
                && other.effects.front().kind <= message.effects.front().kind;
        };
        if (!isStored || std::ranges::none_of(review.effect.messages, isCounted))
            review.effect.add(std::move(message));
    }
}

void SampleSet::setReviewOfDeployment(std::optional<EditReview> review)
{
    m_reviewOfDeployment = std::move(review);
    m_dateBeforeReview = dateOfDeployment(snapshotOfSession(m_session));
}

const EditReview *SampleSet::reviewOfDeployment() const
{
    const ChannelSnapshot channel = snapshotOfSession(m_session);
    const bool isDeployed = m_reviewOfDeployment && dateOfDeployment(channel) != m_dateBeforeReview
        && channel.deployedRevision == m_reviewOfDeployment->edited.channel.revision;
    return isDeployed ? &*m_reviewOfDeployment : nullptr;
}

void SampleSet::reload()
{
    m_isLoaded = false;
    schedule();
    Q_EMIT changed();
}

QString SampleSet::notice() const
{
    if (!m_notice.isEmpty())
        return m_notice;
    if (m_session.needsConsent())
        return tr("The samples will run after you allow the scripts of this imported channel.");
    return m_loadError;
}

void SampleSet::setNotice(const QString &text)
{
    m_notice = text;
    reload();
}

SampleEntry SampleSet::shownEntry() const
{
    const PreviewSample &shown = m_session.sample();
    PreviewSample sample = shown.original ? *shown.original : shown;

    // Without a template of the source, the session uses that of the edited destination.
    if (sample.kind == PreviewSample::Kind::Template) {
        const auto input = previewInput(m_session.previews().editedChannel(m_session.channelId()),
                                        sample, m_session.connector());
        sample.connector = input && input->skipsSource ? m_session.connector() : sourceMetaDataId;
    }
    return {.sample = sample, .isTemporary = true};
}

// Runs

void SampleSet::schedule()
{
    m_loader.cancel();
    m_latest.discard();
    std::exchange(m_running, {}).cancel();

    if (m_deployments > 0 || m_readers > 0 || (m_views > 0 && m_isListed))
        m_timer.start(0);
    else if (m_views > 0)
        m_timer.start(PreviewSession::typingPause);
    else
        m_timer.stop();
}

void SampleSet::proceed()
{
    const bool isDeploying = m_deployments > 0;
    const bool mustWait = m_session.isBusy() && !isDeploying;
    if (!m_isLoaded && (!mustWait || m_isListed))
        return load();

    const bool isAwaited = m_isListed || isDeploying || m_readers > 0;
    const bool followsEdits = m_session.previews().isOn(Previews::Option::AutoRun)
        || m_session.isFresh();
    if (mustWait || !(isAwaited || followsEdits))
        return;
    followCode();

    // No run will replace the results of the version before the import.
    if (!isDeploying && m_session.needsConsent()) {
        for (SampleEntry &entry : m_entries) {
            if (!entry.isCurrent)
                entry.result.reset();
        }
        Q_EMIT changed();
        return;
    }

    // A set of only the shown sample has nothing to add to the preview, unless that sample is all
    // that shows the effect of an edit.
    const bool hasOthers = !std::ranges::all_of(m_entries, &SampleEntry::isTemporary);
    const bool isOutdated = !m_deploymentResult || std::ranges::any_of(m_entries, needsSampleRun);
    if (isOutdated && (isAwaited || hasOthers || (storedCount() == 0 && isEdited())))
        return runEntries();
    checkStoredMessages();
}

void SampleSet::load()
{
    const ChannelId id = m_session.channelId();
    const Timestamp date = dateOfDeployment(snapshotOfSession(m_session));
    const auto use = [this, date](const Result<PreviewSetup> &deployed,
                                  const LoadedSamples &loaded) {
        // On a busy channel, opening the list must not discard the result that the user came for.
        using State = StoredMessageCheck::State;
        const bool hasResult = m_stored.state() == State::Running
            || m_stored.state() == State::Done;
        const bool followsMessages = !hasResult || m_deployments > 0
            || loaded.latestMessages.empty();

        // New messages may also have changed the global maps, of which the samples get a copy.
        if (date != m_deployedDate || (followsMessages && loaded.latestMessages != m_latestMessages)
            || (date > 0 && deployed) != m_deployed.has_value())
            discardResults();
        m_deployedDate = date;
        m_deployed = date > 0 && deployed ? std::optional(*deployed) : std::nullopt;
        if (followsMessages)
            m_latestMessages = loaded.latestMessages;
        m_loadError = date > 0 && !deployed ? deployed.error().message : loaded.error;
        take(loaded.entries);
    };
    whenReady(this, m_session.previews().services().tests.deployedSetup(id),
              m_latest.current().guard([this, id, use](const Result<PreviewSetup> &deployed) {
                  m_loader.load(id, m_entries, std::bind_front(use, deployed));
              }));
}

void SampleSet::runEntries()
{
    SampleRequest request{m_setup, {SampleInput()}, m_deployed};
    std::vector<size_t> rows;
    qsizetype bytes = 0;
    for (size_t row = 0; row < m_entries.size() && bytes < sampleBytesPerRequest(); ++row) {
        if (!needsSampleRun(m_entries[row]))
            continue;
        const PreviewSample sample = m_entries[row].isTemporary ? shownEntry().sample
                                                                : m_entries[row].sample;
        std::optional<PreviewInput> input = previewInput(m_setup.channel, sample, sample.connector);

        // Such a sample is the last row, and needs a request of its own.
        if (input && input->skipsSource) {
            if (!rows.empty() || !m_deploymentResult)
                break;
            skipSourceOfRequest(request, *input, sample.connector);
        }
        rows.push_back(row);
        request.samples.push_back(
            input ? sampleInputOf(m_session.previews(), m_setup.channel, sample, input->message)
                  : SampleInput());
        bytes += input ? input->message.content.size() : 0;
    }

    run(request, [this, rows](const Results &results) {
        if (!m_deploymentResult)
            m_deploymentResult = results.front();
        for (size_t at = 0; at < rows.size(); ++at) {
            m_entries[rows[at]].result = results[at + 1];
            m_entries[rows[at]].isCurrent = true;
        }
    });
}

void SampleSet::run(const SampleRequest &request, const std::function<void(const Results &)> &done)
{
    const auto finish = m_latest.current().guard([this, done](const Results &results) {
        done(results);
        m_timer.start(0);
        Q_EMIT changed();
    });
    const auto receive = [this, finish, count = request.samples.size()](
                             const Result<std::vector<SampleOutcome>> &outcomes) {
        if (outcomes && !isMaskOn())
            return finish(withoutPatientMasks(*outcomes));
        if (outcomes)
            return whenReady(this, QtConcurrent::run(withPatientMasks, *outcomes), finish);
        SampleResult unanswered;
        unanswered.verdict.push_back({SampleProblem::Kind::Blocked, {}, outcomes.error().message});
        unanswered.isUnanswered = true;
        finish(Results(count, unanswered));
    };

    m_running = m_session.previews().services().tests.runSamples(request);
    whenReady(this, m_running, m_latest.current().guard(receive));
}

void SampleSet::checkStoredMessages()
{
    using State = StoredMessageCheck::State;
    if (storedCount() == 0 || m_stored.state() == State::Running || m_stored.state() == State::Done)
        return;

    if (m_deployments == 0 && !isEdited())
        m_stored.reset(State::Unchanged);
    else
        m_stored.start({m_setup,
                        StoredMessageCheck::maxMessages,
                        {},
                        HistoryCheckRequest::Extent::Affordable});
    Q_EMIT changed();
}

void SampleSet::take(std::vector<SampleEntry> entries)
{
    const SampleEntry shown = shownEntry();
    const auto listed = std::ranges::find_if(
        entries, [&](const SampleEntry &entry) { return entry.sample.isSameAs(shown.sample); });
    const bool isInSet = listed != entries.end();
    if (isInSet && shown.sample.test && !isSameSampleVersion(listed->sample, shown.sample))
        return m_session.setSample(listed->sample);

    const bool wasInSet = shown.sample.test
        || std::ranges::any_of(m_entries, [&](const SampleEntry &entry) {
                              return entry.kept && entry.sample.isSameAs(shown.sample);
                          });
    if (wasInSet && !isInSet && m_loadError.isEmpty()) { // For example, it has been pruned.
        const auto other = std::ranges::find(entries, QString(), &SampleEntry::loadError);
        return m_session.setSample(other == entries.end() ? PreviewSample() : other->sample);
    }

    // A placeholder need not resemble the channel's traffic, so it does not count beside real
    // samples.
    const bool hasInput = shown.sample.kind != PreviewSample::Kind::Template
        || previewInput(m_session.previews().editedChannel(m_session.channelId()), shown.sample,
                        shown.sample.connector);
    if (!isInSet && hasInput && (entries.empty() || !m_session.hasDefaultSample()))
        entries.push_back(shown);

    for (SampleEntry &entry : entries) {
        for (const SampleEntry &earlier : m_entries) {
            if (entry.loadError.isEmpty() && isSameSampleVersion(earlier.sample, entry.sample)) {
                entry.result = earlier.result;
                entry.isCurrent = earlier.isCurrent;
            }
        }
    }
    m_entries = std::move(entries);
    m_isLoaded = true;
    m_timer.start(0);

    const auto own = std::ranges::find_if(m_entries, [](const SampleEntry &entry) {
        return entry.isRemovable() && entry.loadError.isEmpty();
    });
    if (own != m_entries.end() && m_session.hasDefaultSample() && !m_session.isBusy())
        m_session.setSample(own->sample);
    Q_EMIT changed();
}

// Changes

void SampleSet::addFiles(const QStringList &paths)
{
    if (paths.isEmpty())
        return;
    QStringList all = sampleFilesOf(m_session.channelId()) + paths;
    all.removeDuplicates();
    setSampleFiles(m_session.channelId(), all);

    if (const Result<PreviewSample> sample = readSampleFile(paths.front()))
        m_session.setSample(*sample);
    reload(); // The row of a file that cannot be read says why.
}

void SampleSet::addText(const QByteArray &content)
{
    const bool splitsBatches = m_session.previews()
                                   .editedChannel(m_session.channelId())
                                   .source.properties.flag("sourceConnectorProperties/processBatch",
                                                           false);
    addTexts(splitsBatches ? QByteArrayList{content} : messagesIn(content));
}

void SampleSet::addTexts(const QByteArrayList &contents, const QString &label)
{
    QStringList names{m_session.sample().name};
    for (const SampleEntry &entry : m_entries)
        names << entry.sample.name;

    for (const QByteArray &content : contents) {
        const bool isFirst = &content == &contents.front();
        const auto same = std::ranges::find_if(m_entries, [&](const SampleEntry &entry) {
            return entry.kept && entry.kept->content == content;
        });
        if (same != m_entries.end()) {
            if (isFirst)
                m_session.setSample(same->sample);
            continue;
        }

        // The name must not quote the text, because Mask does not hide it.
        const QString type = authoring::mapping::hl7TypeOf(content).section(u' ', 0, 0).left(7);
        const auto nameWith = [&](int number) {
            if (!label.isEmpty())
                return u"%1 %2"_s.arg(label).arg(number);
            return type.isEmpty() ? tr("Text %1").arg(number)
                                  : tr("%1, text %2").arg(type).arg(number);
        };
        int number = 1;
        while (names.contains(nameWith(number)))
            ++number;
        names << nameWith(number);
        const KeptSample sample{
            .kind = KeptSample::Kind::Text, .name = names.back(), .content = content};
        isFirst ? keep(sample) : store(sample);
    }
}

void SampleSet::addBuiltIn(const QString &name, const QByteArray &content)
{
    keep({.kind = KeptSample::Kind::BuiltIn, .name = name, .content = content});
}

void SampleSet::keep(KeptSample sample)
{
    m_session.setSample(
        {.kind = PreviewSample::Kind::Content, .name = sample.name, .content = sample.content});
    store(std::move(sample));
}

void SampleSet::store(KeptSample sample)
{
    sample.id = QString::fromLatin1(
        QCryptographicHash::hash(sample.content, QCryptographicHash::Sha256).toHex());
    whenReady(this, m_session.previews().services().tests.keepSample(m_session.channelId(), sample),
              [this](const Result<void> &kept) {
                  setNotice(kept ? QString()
                                 : tr("The sample was not kept: %1").arg(kept.error().message));
              });
}

void SampleSet::addStoredMessages()
{
    setNotice(tr("Reading the stored messages…"));
    whenReady(this,
              m_session.previews().services().tests.chooseStoredSamples(m_session.channelId()),
              [this](const Result<qint64> &count) {
                  if (!count)
                      return setNotice(count.error().message);
                  setNotice(*count == 0 ? tr("The channel has no stored messages with Raw content.")
                                        : QString());
              });
}

void SampleSet::remove(const SampleEntry &entry)
{
    if (entry.sample.isSameAs(shownEntry().sample)) {
        const auto other = std::ranges::find_if(m_entries, [&entry](const SampleEntry &one) {
            return one.loadError.isEmpty() && !one.sample.isSameAs(entry.sample);
        });
        m_session.setSample(other == m_entries.end() ? PreviewSample() : other->sample);
    }

    if (entry.kept) {
        whenReady(this,
                  m_session.previews().services().tests.removeSample(m_session.channelId(),
                                                                     entry.kept->id),
                  [this](const Result<void> &removed) {
                      setNotice(removed ? QString() : removed.error().message);
                  });
    } else {
        QStringList paths = sampleFilesOf(m_session.channelId());
        paths.removeAll(entry.sample.file);
        setSampleFiles(m_session.channelId(), paths);
    }
    reload();
}

void SampleSet::show(const SampleEntry &entry)
{
    if (!entry.loadError.isEmpty())
        return;
    Previews &previews = m_session.previews();
    const NavigationTarget target = placeOfSampleProblem(
        previews.editedSetup(m_session.channelId()), entry);
    m_session.setSample(entry.sample);
    if (target.isNull())
        return;
    previews.setCurrentChannel(m_session.channelId());
    Q_EMIT previews.navigationRequested(target);
}

void SampleSet::showStoredMessages()
{
    Q_EMIT m_session.previews().navigationRequested({PageId::Review, m_session.channelId()});
}

} // namespace millrace::ui

#include "moc_sample_set.cpp"
