// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_preview.h"

#include "engine/authoring/data_types.h"
#include "engine/authoring/scripts.h"
#include "engine/model/config/script_elements.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/document/step_text.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/script_workbench.h"
#include "ui/editor/steps/mapping_table/row_results.h"
#include "ui/editor/steps/message_trees.h"
#include "ui/editor/steps/sample_pane.h"
#include "ui/editor/steps/step_form.h"
#include "ui/editor/steps/step_list_pane.h"
#include "ui/editor/steps/step_pane.h"

namespace millrace::ui {

namespace {

ScriptPosition positionOfStep(const StepList &list, int index)
{
    const auto kind = list.part == StepPart::Filter ? SourceLocation::Kind::Rule
                                                    : SourceLocation::Kind::Step;
    return {list.connector, {codeContextOf(list), kind, index}};
}

// Returns the lines of the top-level step's generated script that precede the JavaScript step at
// `path`, or nothing if that is not part of it.
std::optional<int> linesBeforeStep(PropertyTree document, const StepList &list,
                                   const StepPath &path)
{
    const QByteArray marker = "/* \x01 */";
    stepElement(document, list, path)->set("script", marker);
    const Result<QByteArray> script = authoring::generatedScript(
        readScriptElements({{}, {}, {}, {*stepElement(document, list, {path.front()})}}).front());
    const qsizetype at = script ? script->indexOf(marker) : -1;
    return at < 0 ? std::nullopt : std::optional(int(script->first(at).count('\n')));
}

// Finds the JavaScript step in the Iterator `path` that has a line of the generated script.
std::optional<std::pair<StepPath, int>> stepAtLine(const PropertyTree &document,
                                                   const StepList &list, StepPath path, int line)
{
    path.push_back(0);
    for (const PropertyTree *step; (step = stepElement(document, list, path)); ++path.back()) {
        if (stepKind(step->name) == StepKind::JavaScript) {
            const int own = line - linesBeforeStep(document, list, path).value_or(line);
            if (own >= 1 && own <= step->value("script").count('\n') + 1)
                return std::pair(path, own);
        } else if (auto inner = stepAtLine(document, list, path, line)) {
            return inner;
        }
    }
    return std::nullopt;
}

// Returns the variables of the first message at a connector, except for the engine's own.
QMap<QString, QString> variablesIn(const PreviewRun &run, MetaDataId id, const PreviewMask &mask)
{
    QMap<QString, QString> variables;
    const ConnectorMessage *connector = run.messages().empty()
        ? nullptr
        : findConnector(run.messages().front(), id);
    if (!connector)
        return variables;
    // A later map hides an earlier one, as in $().
    for (const ValueMap *map :
         {&connector->sourceMap, &connector->channelMap, &connector->connectorMap}) {
        for (const auto &[name, value] : map->asKeyValueRange()) {
            if (name != MapKey::destinationSet && !name.startsWith(u"mirth_")
                && mask.name(name) == name)
                variables.insert(name, mask.value(value.toText().left(200)));
        }
    }
    return variables;
}

} // namespace

StepPreview::StepPreview(Previews &previews, ChannelDocument &document, StepListPane &steps,
                         StepPane &step, MessageTrees &trees, QObject *parent)
    : QObject(parent), m_previews(previews), m_session(previews.session(document.id())),
      m_document(document), m_steps(steps), m_step(step), m_trees(trees),
      m_workbench(new ScriptWorkbench(previews, document.id(), steps.parentWidget()))
{
    connect(&m_session, &PreviewSession::stateChanged, this, &StepPreview::showOutcomes);
    connect(&m_session, &PreviewSession::resultChanged, this, &StepPreview::offerFields);
    connect(&previews, &Previews::optionsChanged, this, [this] {
        m_steps.setOutcomes({}); // Outdated ones may have to be masked.
        showOutcomes();
        offerFields();
    });
    connect(&step, &StepPane::editorChanged, this, [this] {
        update();
        m_workbench->reloadMarks();
    });
    connect(trees.inbound(), &SamplePane::inboundEdited, this, &StepPreview::useEditedTemplate);
}

void StepPreview::update()
{
    const StepList &list = m_steps.list();
    const StepPath path = m_steps.current();
    constexpr int noStep = -2;
    EditedScript script{positionOfStep(
        list, path.empty() ? noStep : path.front() - hiddenStepsOf(m_document.channel(), list))};
    ScriptEditor *editor = m_step.editor();
    if (path.size() > 1 && editor == m_step.form()->scriptEditor()
        && stepElement(m_document.tree(), list, path)) {
        const std::optional<int> before = linesBeforeStep(m_document.tree(), list, path);
        script.linesBefore = before.value_or(0);
        script.sequenceNumber =
            stepElement(m_document.tree(), list, path)->string("sequenceNumber");
        editor = before ? editor : nullptr;
    }

    m_workbench->setScript(script, editor);
    if (std::exchange(m_list, list) != list) {
        showOutcomes();
        offerFields();
    } else if (!m_session.runsAutomatically() || !m_session.lastRun()
               || m_session.obstacle() != PreviewSession::Obstacle::None) {
        offerFields(); // No result will announce an edited template.
    }
}

void StepPreview::goToLine(StepPath path, int line)
{
    if (path.size() == 1) {
        if (const auto inner = stepAtLine(m_document.tree(), m_steps.list(), path, line))
            std::tie(path, line) = *inner;
    }
    m_steps.setCurrent(path);
    // A generated step is best shown as its row, unless the debugger is in it.
    const bool isRow = !m_steps.hasForm() && !m_steps.isHelper(path);
    if (isRow && !m_session.debugger().frame())
        return;
    if (isRow || m_steps.isHelper(path))
        m_steps.reveal(path);
    const PropertyTree *step = stepElement(m_document.tree(), m_steps.list(), m_steps.current());
    if (step && stepKind(step->name) != StepKind::JavaScript && m_session.debugger().frame()) {
        m_step.showGeneratedLine(line);
        return;
    }
    m_step.focusForm();
    m_step.form()->goToLine(line);
}

// Outdated outcomes stay, dimmed, until the list changes its shape.
void StepPreview::showOutcomes()
{
    const PreviewRun *run = m_session.lastRun().get();
    if (run && !m_session.isFresh()) {
        m_steps.dimOutcomes();
        return;
    }

    std::map<StepPath, OutcomeText> outcomes;
    for (size_t at = 0; run && at < run->result.elements.size(); ++at) {
        const ElementOutcome &outcome = run->result.elements[at];
        const int index = outcome.position.location.index;
        const StepPath path{index + hiddenStepsOf(run->channel, m_steps.list())};
        // Of a batch, show the first message unless another one fails.
        if (isSameScript(outcome.position, positionOfStep(m_steps.list(), index))
            && (!outcomes.contains(path) || outcome.verdict == ElementOutcome::Verdict::Failed)) {
            outcomes[path] = outcomeText(*run, at, {isMaskOn(), run});
            if (const PropertyTree *step = stepElement(run->channel.document, m_steps.list(), path))
                addTestedValues(outcomes[path], *step, m_steps.list(), *run, outcome.position,
                                {isMaskOn(), run});
        }
    }

    if (run)
        addRowResults(outcomes, m_steps.table(), *run,
                      positionOfStep(m_steps.list(), -hiddenStepsOf(run->channel, m_steps.list())),
                      {isMaskOn(), run});
    m_steps.setOutcomes(std::move(outcomes));
}

void StepPreview::offerFields()
{
    const StepList &list = m_steps.list();
    const ConnectorConfig *connector = m_document.channel().connector(list.connector);
    const bool isResponse = list.part == StepPart::ResponseTransformer;
    if (!connector || (isResponse && !connector->responseTransformer))
        return;

    const TransformerConfig &transformer = isResponse ? *connector->responseTransformer
                                                      : connector->transformer;
    const PreviewRun *run = m_session.lastRun().get();
    const auto previewed = [&](TemplateSide side) {
        return run && !run->messages().empty()
            ? TemplateCommands::contentFor(run->messages().front(), list, side)
            : QByteArray();
    };

    QByteArray input = previewed(TemplateSide::Inbound);
    // Without a run that follows the edits, the sample itself is the best guess.
    const bool isFollowed = m_session.isFresh()
        || (m_session.runsAutomatically()
            && m_session.obstacle() == PreviewSession::Obstacle::None);
    const auto sample = previewInput(m_document.channel(), m_session.sample(), list.connector);
    if (sample && !isResponse && (connector->isSource() || sample->skipsSource)
        && (input.isEmpty() || !isFollowed))
        input = sample->message.content;
    m_trees.inbound()->setVariables(run ? variablesIn(*run, list.connector, {isMaskOn(), run})
                                        : QMap<QString, QString>());

    // A stored message of one line has been split off its batch already.
    const bool isUnsplit = sample
        && (m_session.sample().kind != PreviewSample::Kind::Stored
            || sample->message.content.trimmed().contains('\n'));
    m_trees.inbound()->setUnsplitSample(isUnsplit ? sample->message.content : QByteArray());
    m_trees.inbound()->setDebugging(m_session.state() == PreviewSession::State::Debugging);
    m_trees.inbound()->setPreviewed(input);
    m_trees.outbound()->setPreviewed(previewed(TemplateSide::Outbound));
    if (input.isEmpty())
        input = transformer.inboundTemplate;
    const bool isMasked = isMaskOn();
    const QByteArrayList sources{input, transformer.outboundTemplate,
                                 transformer.inbound.name.toUtf8(),
                                 transformer.outbound.name.toUtf8(), QByteArray::number(isMasked)};
    if (std::exchange(m_fieldSources, sources) == sources)
        return;

    const auto collect = [sources, isMasked, in = transformer.inbound, out = transformer.outbound] {
        MessageFields fields;
        const auto add = [&](const QString &variable, const DataTypeConfig &type,
                             const QByteArray &content) {
            if (const auto tree = authoring::serialize(type, content); tree && !content.isEmpty())
                fields.insert(messageFields(sampleTree(*tree), variable));
        };
        add(u"msg"_s, in, sources[0]);
        add(u"tmp"_s, out, sources[1]);
        for (std::vector<MessageField> &siblings : fields) {
            for (MessageField &field : siblings)
                field.value = isMasked ? QString() : field.value.left(200);
        }
        return fields;
    };

    QStringList json;
    if (transformer.inbound.name == u"JSON")
        json += u"msg"_s;
    if (transformer.outbound.name == u"JSON")
        json += u"tmp"_s;
    whenReady(this, QtConcurrent::run(collect), [this, sources, json](const MessageFields &fields) {
        if (sources != m_fieldSources)
            return;
        m_step.form()->scriptEditor()->setFields(fields);
        m_step.form()->scriptEditor()->setJsonVariables(json);
    });
}

void StepPreview::useEditedTemplate()
{
    const StepList &list = m_steps.list();
    const PreviewSample &sample = m_session.sample();
    if (list.part == StepPart::ResponseTransformer)
        m_session.setReply(list.connector, {ReplyChoice::Kind::Template});
    else if (sample.kind != PreviewSample::Kind::Template || sample.connector != list.connector)
        m_session.setSample({.connector = list.connector});
}

} // namespace millrace::ui

#include "moc_step_preview.cpp"
