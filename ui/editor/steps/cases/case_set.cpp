// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/cases/case_set.h"

#include "engine/base/when_ready.h"
#include "engine/model/config/channel_code.h"
#include "engine/model/errors/problem_groups.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/steps/template_commands.h"

#include <QtConcurrentRun>

#include <ranges>

namespace millrace::ui {

namespace {

// A large sample has only its first cases, because all are in memory at once.
std::vector<authoring::StepCase> affordableCases(const authoring::CaseSubject &subject,
                                                 const QByteArray &message)
{
    std::vector<authoring::StepCase> cases = stepCases(subject, message);
    const auto most = size_t(2 * SampleRequest::advisedBytes / (message.size() + 1));
    cases.resize(std::min(cases.size(), most));
    return cases;
}

void judgeCases(QPromise<std::vector<RunCase>> &promise, const SampleRequest &request,
                const ScriptPosition &step, const std::vector<authoring::StepCase> &cases,
                const std::vector<SampleOutcome> &outcomes)
{
    std::vector<RunCase> judged;
    for (const auto &[one, sample, outcome] : std::views::zip(cases, request.samples, outcomes)) {
        if (promise.isCanceled())
            return;
        RunCase &added = judged.emplace_back(
            one,
            caseOutcome(request.setup.channel, step, one.kind, outcome, outcomes.front().verdict),
            PreviewRun::of({request.setup, {sample.message}}, outcome.run));
        if (outcome.problem)
            added.outcome.kind = authoring::CaseOutcome::Kind::NotChecked;
    }
    promise.addResult(std::move(judged));
}

// Among many, the fields with a failure come first, where they are in sight.
void moveFailingFieldsUp(std::vector<CaseRow> &rows)
{
    QSet<QString> first{QString()};
    for (const CaseRow &row : rows) {
        if (row.fails())
            first += row.field;
    }
    std::ranges::stable_partition(
        rows, [&first](const CaseRow &row) { return first.contains(row.field); });
}

} // namespace

CaseSet::CaseSet(PreviewSession &session, QObject *parent)
    : QObject(parent), m_session(session), m_ownCheck(session.previews().services().tests)
{
    connect(&session, &PreviewSession::stateChanged, this, [this] {
        if (m_session.state() != PreviewSession::State::Current)
            cancel();
    });
    connect(&session, &PreviewSession::resultChanged, this, &CaseSet::start);
    connect(&session.samples(), &SampleSet::changed, this, &CaseSet::followStoredMessages);
    connect(&m_ownCheck, &StoredMessageCheck::changed, this, &CaseSet::followStoredMessages);
    onMaskChanged(this, [this] {
        m_rows.clear();
        Q_EMIT changed();
        start();
    });
}

CaseSet::~CaseSet()
{
    m_running.cancel();
    m_judging.cancel();
}

void CaseSet::setStep(const StepList &list, const StepPath &path)
{
    if (list == m_list && path == m_path)
        return;
    m_list = list;
    m_path = path;
    m_input.reset();
    m_rows.clear();
    cancel();
    Q_EMIT changed();
    if (const std::shared_ptr<const PreviewSample> original = m_session.sample().original)
        m_session.setSample(*original);
    else
        start();
}

void CaseSet::setViewed(bool isViewed)
{
    if (std::exchange(m_isViewed, isViewed) != isViewed && !m_isCurrent)
        start();
}

void CaseSet::cancel()
{
    m_latest.discard();
    std::exchange(m_running, {}).cancel();
    std::exchange(m_judging, {}).cancel();
    m_awaitsStored = false;
    if (m_ownCheck.state() == StoredMessageCheck::State::Running) {
        m_ownCheck.reset();
        m_ownChecked.reset();
    }
    if (std::exchange(m_isCurrent, false))
        Q_EMIT changed();
}

void CaseSet::setRows(std::vector<CaseRow> rows)
{
    m_rows = std::move(rows);
    m_isCurrent = true;
    Q_EMIT changed();
}

void CaseSet::start()
{
    cancel();
    if (!m_isViewed || m_session.state() != PreviewSession::State::Current)
        return;
    const std::shared_ptr<const PreviewRun> last = m_session.lastRun();
    if (!last)
        return setRows({});
    if (!m_session.isFresh()) // The rows stay, as Result does, while the code has a syntax error.
        return;

    const PreviewRequest &request = m_session.lastRequest();
    if (const PreviewSample &sample = m_session.sample(); !sample.original) {
        const bool skipsSource = request.inputs.front().destinationIds.has_value();
        m_input = last->messages().empty()
            ? std::nullopt
            : authoring::caseInput(last->channel, m_list.connector,
                                   {request.inputs.front(), skipsSource}, last->messages().front());
    }
    m_step = CaseStep::of(request.setup.channel, m_list, m_path);
    if (!m_step || !m_input)
        return setRows({});

    m_setup = request.setup;
    const auto showResults = [this](const RunCases &cases) {
        std::vector<CaseRow> rows;
        for (const RunCase &one : cases)
            rows.push_back(caseRowOf(*m_step, one));
        if (m_step->table.rows.empty()
            || std::holds_alternative<mapping::Script>(m_step->table.rows.front().content))
            moveFailingFieldsUp(rows);
        setRows(std::move(rows));
        m_awaitsStored = !m_rows.empty();
        followStoredMessages();
    };
    whenReady(this, QtConcurrent::run(affordableCases, m_step->subject, m_input->message.content),
              m_latest.current().guard([=, this](const std::vector<authoring::StepCase> &cases) {
                  run(m_setup, *m_input, cases, showResults);
              }));
}

void CaseSet::run(const PreviewSetup &setup, const authoring::CaseInput &input,
                  const std::vector<authoring::StepCase> &cases,
                  const std::function<void(const RunCases &)> &done)
{
    if (cases.empty())
        return done({});

    SampleRequest request{input.skipsSource ? authoring::withoutSourceSteps(setup) : setup};
    request.setup.allowed = {};
    request.setup.recorded = {};
    request.setup.tracesValues = true;
    for (const authoring::StepCase &one : cases) {
        request.samples.push_back({SampleInput::Kind::Message, {}, input.message});
        request.samples.back().message.content = one.message;
    }

    const auto judge = [=, this](const Result<std::vector<SampleOutcome>> &outcomes) {
        if (!outcomes) {
            return setRows({{.field = {},
                             .label = cases.front().label(),
                             .in = {},
                             .out = tr("Not checked"),
                             .color = Token::Warning,
                             .reason = outcomes.error().message}});
        }
        m_judging = QtConcurrent::run(judgeCases, request, m_step->position, cases, *outcomes);
        whenReady(this, m_judging, m_latest.current().guard(done));
    };
    m_running = m_session.previews().services().tests.runSamples(request);
    whenReady(this, m_running, m_latest.current().guard(judge));
}

// No stored message can fail in the deployed version unless one has.
const StoredMessageCheck &CaseSet::storedMessages()
{
    const SampleSet &samples = m_session.samples();
    const std::vector<ChannelSnapshot> all = m_session.previews().services().channels.snapshots();
    const auto channel = std::ranges::find(all, m_session.channelId(), &ChannelSnapshot::id);
    if (channel == all.end() || samples.isEdited())
        return samples.storedMessages();

    const bool mayFail = channel->deployedRevision == 0 ? hasReceivedMessages(*channel)
                                                        : channel->statistics.lifetime.error > 0;
    if (!mayFail)
        return samples.storedMessages();
    const PreviewSetup setup = m_session.previews().editedSetup(m_session.channelId());
    if (!m_ownChecked || !hasSameCode(*m_ownChecked, setup)) {
        m_ownChecked = setup;
        m_ownCheck.start(
            {setup, StoredMessageCheck::maxMessages, {}, HistoryCheckRequest::Extent::Affordable});
    }
    return m_ownCheck;
}

void CaseSet::followStoredMessages()
{
    if (!m_awaitsStored)
        return;
    const StoredMessageCheck &check = storedMessages();
    if (check.state() != StoredMessageCheck::State::Done)
        return;

    m_awaitsStored = false;
    qint64 count = 0;
    MessageId example = 0;
    for (const StepFailure &failure : check.report().stepFailures) {
        if (m_step->contains(failure.position)) {
            count += failure.count;
            example = std::max(example, failure.example);
        }
    }
    if (count == 0)
        return;

    const QString label =
        tr("Stored, %1 of %2").arg(grouped(count), grouped(check.report().checked));
    whenReady(this,
              m_session.previews().services().messages.loadMessage(m_session.channelId(), example),
              m_latest.current().guard([=, this](const Result<Message> &message) {
                  const ConnectorMessage *source = message
                      ? findConnector(*message, sourceMetaDataId)
                      : nullptr;
                  if (source && source->raw)
                      addStoredRow(*message, label);
              }));
}

// The check keeps no content, so the newest of these messages runs again for its value and reason.
void CaseSet::addStoredRow(const Message &example, const QString &label)
{
    PreviewSetup setup = m_session.previews().editedSetup(m_session.channelId());
    const RawMessage input = previewInput(setup.channel,
                                          {.kind = PreviewSample::Kind::Stored, .message = example},
                                          sourceMetaDataId)
                                 ->message;
    authoring::StepCase stored;
    stored.message = input.content;
    run(setup, {input}, {stored}, [this, label, id = example.messageId](RunCases cases) {
        RunCase &one = cases.front();
        if (!one.run.messages().empty())
            one.input.values = firstFieldValues(
                m_step->subject,
                TemplateCommands::contentFor(one.run.messages().front(), m_list,
                                             TemplateSide::Inbound));
        CaseRow row = caseRowOf(*m_step, one);
        row.label = label;
        row.out = tr("Would fail");
        row.color = Token::Error;
        row.stored = id;
        m_rows.push_back(row);
        Q_EMIT changed();
    });
}

void CaseSet::show(const CaseRow &row)
{
    if (row.stored > 0)
        return m_session.loadSample(row.stored);

    const PreviewSample &shown = m_session.sample();
    const auto original = shown.original ? shown.original
                                         : std::make_shared<const PreviewSample>(shown);
    if (row.field.isEmpty() || !m_input) {
        if (shown.original)
            m_session.setSample(*original);
        return;
    }
    m_session.setSample({.kind = PreviewSample::Kind::Content,
                         .connector = m_input->skipsSource ? m_list.connector : sourceMetaDataId,
                         .name = tr("Case: %1").arg(row.label),
                         .content = row.message,
                         .message = original->message,
                         .test = original->test,
                         .original = original,
                         .sourceMap = m_input->message.sourceMap,
                         .isUnsplit = m_input->message.reprocessing.has_value()});
}

} // namespace millrace::ui

#include "moc_case_set.cpp"
