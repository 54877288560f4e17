// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_form.h"

#include "engine/authoring/rule_label.h"
#include "engine/authoring/scripts.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/model/config/script_elements.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/search_text.h"
#include "engine/model/matching/value_patterns.h"
#include "engine/model/scripts/script_text.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/document/step_text.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/editor/steps/condition_input.h"
#include "ui/editor/steps/sample_completion.h"
#include "ui/editor/steps/sample_pane.h"
#include "ui/editor/steps/step_inputs.h"

#include <QApplication>
#include <QDropEvent>
#include <QGridLayout>
#include <QLabel>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QStackedLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int scriptDelay = 250; // Milliseconds after the last keystroke.
constexpr double labelWidth = 120;
constexpr int maxEntryTextLength = 40;

// A step that is named after its target keeps following that target when it changes.
void followName(const PropertyTree &before, PropertyTree &step)
{
    const char *path = stepKind(step.name) == StepKind::Mapper ? "variable" : nullptr;
    if (path && step.value("name") == before.value(path))
        step.set("name", step.value(path));
}

bool isIn(const ProblemLocation &location, const StepList &list)
{
    const ProblemPart part = list.part == StepPart::Filter ? ProblemPart::Filter
        : list.part == StepPart::Transformer               ? ProblemPart::Transformer
                                                           : ProblemPart::ResponseTransformer;
    return location.connector == list.connector && location.part == part;
}

// Returns an entry's abbreviated text. `entry` is a list row from 1, or 0 for a single value.
QString entryText(const StepField &field, const PropertyTree &step, int entry)
{
    const PropertyTree *value = step.find(field.path);
    if (value && entry > 0)
        value = size_t(entry) <= value->children.size() ? &value->children[size_t(entry) - 1]
                                                        : nullptr;
    const PropertyTree *const right = value ? value->child("right") : nullptr;
    const QString text = !value
        ? QString()
        : QString::fromUtf8(right ? value->value("left") + " → " + right->text : value->text)
              .simplified();
    return text.size() > maxEntryTextLength ? text.left(maxEntryTextLength) + u"…"_s : text;
}

// A search would take a variable or an expression for its text.
bool comparesOnlyConstants(const QString &label)
{
    return parseCondition(label, searchConditionSyntax()).ok();
}

// Adds all that may be JavaScript in the steps below `element`, except for the step `own`.
void collectStepCode(const PropertyTree &element, const PropertyTree *own,
                     authoring::ScriptNeighbors &neighbors)
{
    if (&element == own || element.name == "name" || element.name == "variable")
        return;
    if (element.name == "scriptPath")
        neighbors.isLibrary = true; // The file of an External Script may use any name.
    neighbors.scripts << element.text;
    for (const PropertyTree &child : element.children)
        collectStepCode(child, own, neighbors);
}

// A connector's filter and transformer run together, and its response transformer by itself.
authoring::ScriptNeighbors neighborsOfStep(const PropertyTree &document, const StepList &list,
                                           const PropertyTree *step)
{
    using enum StepPart;
    authoring::ScriptNeighbors neighbors;
    for (const StepPart part : {Filter, Transformer, ResponseTransformer}) {
        const PropertyTree *holder = stepHolder(document, {list.connector, part});
        const bool runsTogether = (part == ResponseTransformer)
            == (list.part == ResponseTransformer);
        if (runsTogether && holder && holder->child("elements"))
            collectStepCode(*holder->child("elements"), step, neighbors);
    }
    return neighbors;
}

// A dragged field brings the sample's value, which typing should replace.
void focusInput(StepInput &input)
{
    const bool isCondition = input.field().input == StepField::Input::Condition;
    input.setFocus(isCondition ? Qt::TabFocusReason : Qt::OtherFocusReason);
}

} // namespace

CodeContext codeContextOf(const StepList &list)
{
    if (list.part == StepPart::ResponseTransformer)
        return CodeContext::ResponseTransformer;
    return list.connector == sourceMetaDataId ? CodeContext::SourceFilterTransformer
                                              : CodeContext::DestinationFilterTransformer;
}

StepForm::StepForm(ChannelDocument &document, QWidget *parent)
    : QWidget(parent), m_document(document), m_stack(new QStackedLayout(this)),
      m_area(new QScrollArea(this)), m_script(new ScriptEditor(this)),
      m_unknown(new QPlainTextEdit(this))
{
    setAcceptDrops(true);
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setFocusPolicy(Qt::NoFocus);
    m_area->setBackgroundRole(QPalette::Base);
    m_area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_script->setObjectName(u"stepScript"_s);
    m_script->setLabel(tr("Script"));
    m_unknown->setObjectName(u"stepUnknown"_s);
    m_unknown->setAccessibleName(tr("XML of the step"));
    m_unknown->setReadOnly(true);
    m_unknown->setFont(editorFont());
    m_unknown->setFrameShape(QFrame::NoFrame);
    m_unknown->setLineWrapMode(QPlainTextEdit::NoWrap);
    for (QWidget *page : {static_cast<QWidget *>(m_area), static_cast<QWidget *>(m_script),
                          static_cast<QWidget *>(m_unknown)})
        m_stack->addWidget(page);
    m_scriptTimer.setSingleShot(true);
    m_scriptTimer.setInterval(scriptDelay);
    connect(&m_scriptTimer, &QTimer::timeout, this, &StepForm::flush);
    connect(m_script, &ScriptEditor::textEdited, this, &StepForm::scriptEdited);
    connect(m_script, &ScriptEditor::cursorMoved, this,
            [this](int line) { Q_EMIT lineChanged(line); });
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, const QWidget *focused) {
        if (m_script->isAncestorOf(focused))
            m_isScriptEntered = true;
    });

    m_script->setNeighbors([this] { return neighborsOfStep(m_document.tree(), m_list, step()); });
    m_script->setUndo(ScriptEditor::Undo::External);
    connect(m_script, &ScriptEditor::typingPaused, this, [this] {
        flush();
        m_document.endMerging();
        updateScriptContext();
    });
    connect(&m_document, &ChannelDocument::changed, this, &StepForm::refresh);
}

const PropertyTree *StepForm::step() const
{
    return stepElement(m_document.tree(), m_list, m_path);
}

void StepForm::show(const StepList &list, const StepPath &path)
{
    if (m_list == list && m_path == path)
        return;
    flush();
    m_document.endMerging();
    m_list = list;
    m_path = path;
    if (step())
        build(stepKind(step()->name));
    updateScriptContext();
    refresh();
}

void StepForm::build(StepKind kind)
{
    m_kind = kind;
    m_rows.clear();
    m_entered = nullptr;
    m_isScriptEntered = m_script->hasFocus();
    auto *fields = new QWidget;
    fields->setBackgroundRole(QPalette::Base);
    m_grid = new QGridLayout(fields);
    m_grid->setContentsMargins(scaled(16, this), scaled(8, this), scaled(16, this), 0);
    m_grid->setHorizontalSpacing(scaled(12, this));
    m_grid->setVerticalSpacing(scaled(2, this));
    if (kind != StepKind::RuleBuilder && kind != StepKind::DestinationSetFilter)
        m_grid->setColumnMinimumWidth(0, scaled(labelWidth, this)); // Pickers need that room.
    m_grid->setColumnStretch(1, 1);
    const std::vector<StepField> all = stepFields(kind, m_list.part);
    const bool isScript = !all.empty() && all.front().input == StepField::Input::Script;
    if (!isScript) {
        for (const StepField &field : all)
            addRow(field);
    }

    m_findMatches = new LinkButton(tr("Find the messages that match"), fields);
    m_findMatches->setObjectName(u"step.findMatches"_s);
    m_findMatches->setToolTip(
        tr("Search the stored Raw content for this condition, ignoring case"));
    m_findMatches->hide();
    connect(m_findMatches, &LinkButton::clicked, this,
            [this] { Q_EMIT searchRequested(matchingSearch()); });
    m_grid->addWidget(m_findMatches, m_grid->rowCount(), 1, Qt::AlignLeft);

    // Below all fields, the help moves none of them when the focus changes.
    m_help = new ColorLabel(Token::Text2, fields);
    m_help->setObjectName(u"stepHelp"_s);
    m_help->setWordWrap(true);
    m_help->setFont(secondaryFont(font()));
    m_grid->addWidget(m_help, m_grid->rowCount(), 1);
    m_grid->setRowStretch(m_grid->rowCount(), 1);
    m_area->setWidget(fields); // Deletes the previous fields.
    if (isScript)
        m_stack->setCurrentWidget(m_script);
    else
        m_stack->setCurrentWidget(all.empty() ? static_cast<QWidget *>(m_unknown) : m_area);
}

StepInput *StepForm::makeInput(const StepField &field)
{
    if (field.input != StepField::Input::Condition)
        return makeStepInput(field, m_grid->parentWidget());

    auto *input = new ConditionInput(
        field, [this] { return ruleContext(); },
        m_inbound ? sampleCompletions(*m_inbound, ruleContext().formats.inbound)
                  : CompletionSource(),
        m_grid->parentWidget());
    connect(input, &ConditionInput::scriptRequested, this, &StepForm::changeToScript,
            Qt::QueuedConnection);
    return input;
}

void StepForm::addRow(const StepField &field)
{
    Row row;
    row.input = makeInput(field);
    const int at = m_grid->rowCount();
    row.label = makeFormLabel(field.input == StepField::Input::Flag ? QString() : field.label,
                              row.input, m_grid->parentWidget());
    constexpr qsizetype longLabel = 24; // It would leave its input no room beside the cases.
    row.label->setWordWrap(field.label.size() > longLabel);
    row.label->setToolTip(field.help);
    row.problem = new ErrorLine(m_grid->parentWidget());
    row.problem->setWordWrap(true);
    row.problem->setObjectName(row.input->focusProxy()->objectName() + u".problem"_s);
    m_grid->addWidget(row.label, at, 0, Qt::AlignTop);
    m_grid->addWidget(row.input, at, 1);
    m_grid->addWidget(row.problem, at + 1, 1);
    const size_t location = m_rows.size();
    m_rows.push_back(row);
    connect(row.input, &StepInput::edited, this,
            [this, location] { commitEdit(m_rows.at(location)); });
    connect(row.input, &StepInput::entered, this, [this, input = row.input] {
        m_entered = input;
        const StepField &own = input->field();
        const bool needsLabel = !own.help.isEmpty() && own.input != StepField::Input::Condition;
        m_help->setText(needsLabel ? u"%1: %2"_s.arg(own.label, own.help) : own.help);
    });
    connect(row.input, &StepInput::left, this, [this, location] { finishInput(location); });
}

void StepForm::finishInput(size_t row)
{
    m_document.endMerging();
    if (!step() || row >= m_rows.size()) // The form is being rebuilt.
        return;

    const PropertyTree shown = *shownStep();
    if (shown.child("field") && m_hasPickers != fitsPickers(shown)) {
        const bool hadFocus = isAncestorOf(QApplication::focusWidget());
        m_rows[row].input->read(shown, m_document.channel());
        m_hasPickers = !m_hasPickers;
        refresh();
        if (hadFocus)
            goToField("values");
        return;
    }
    if (m_rows[row].input->field().path == "field")
        m_rows[row].input->read(shown, m_document.channel());
    if (!m_isUntouched || !m_hasPickers)
        check(m_rows[row], shown);
}

// Inside an Iterator, a name stands for the JavaScript that reads the current item.
bool StepForm::fitsPickers(const PropertyTree &step) const
{
    return ConditionInput::canShow(step)
        && (m_path.size() == 1 || mapping::fieldRuleOf(*this->step()));
}

bool StepForm::isInForm(const StepField &field, const PropertyTree &step) const
{
    if (field.input == StepField::Input::Condition)
        return m_hasPickers;
    const bool isOfBuilder = field.path == "field" || field.path == "condition"
        || field.path == "values";
    return isShown(field, step) && !(isOfBuilder && m_hasPickers);
}

// The script does what the step did, unless its condition was incomplete.
void StepForm::changeToScript()
{
    if (!step() || !step()->child("field"))
        return;
    PropertyTree rule = *step();
    if (!shownStep()->child("fieldName")) {
        rule.set("field", "String(msg['MSH']['MSH.9']['MSH.9.1'])");
        rule.set("condition", "EQUALS");
        mapping::setComparedValues(rule, {u"'ADT'"_s});
        if (ruleContext().formats.inbound.kind != mapping::Format::Kind::Hl7)
            rule.set("field", "String(msg['type'])");
    }
    const Result<QByteArray> script = authoring::generatedScript(
        readScriptElements({{}, {}, {}, {rule}}).front());

    m_document.endMerging();
    const Result<void> done = m_document.edit(tr("Change to JavaScript"), [&](PropertyTree &tree) {
        setStepKind(tree, m_list, m_path, StepKind::JavaScript, script ? *script : QByteArray());
    });
    MILLRACE_CHECK(done.ok());
    focusFirst();
}

// Returns whether nothing in the channel changes the message before this step.
bool StepForm::readsRaw() const
{
    const ChannelConfig &channel = m_document.channel();
    const TransformerConfig &source = channel.source.transformer;
    if (m_path.size() != 1 || !isEmptyScript(channel.scripts.preprocessing))
        return false;

    if (m_list.connector != sourceMetaDataId) {
        return m_list.part == StepPart::Filter && !source.hasEnabledStep()
            && source.outboundTemplate.trimmed().isEmpty()
            && source.inbound.name == source.outbound.name;
    }
    for (int row = 0; m_list.part != StepPart::Filter && row < m_path.front(); ++row) {
        const PropertyTree *earlier = stepElement(m_document.tree(), m_list, {row});
        if (earlier && stepKind(earlier->name) != m_kind)
            return false;
    }
    return true;
}

QString StepForm::matchingSearch() const
{
    const std::optional<PropertyTree> shown = shownStep();
    if (!shown || !shown->child("fieldName") || !readsRaw())
        return {};

    const QString label = authoring::conditionLabelOf(*step());
    std::vector<SearchTerm> terms = splitSearch(label);
    const bool isCondition = terms.size() == 1 && terms.front().kind == SearchTerm::Kind::Field
        && comparesOnlyConstants(label)
        && parseMessageFilter(label, m_document.channel()).isValid();
    if (!isCondition)
        return {};

    // If Raw lacks these segments, the search reads the responses, which the rule never sees.
    WrittenComparison &comparison = terms.front().condition.comparison;
    const QString segment = segmentOfPath(comparison.field);
    if (segment == u"MSA" || segment == u"ERR")
        return {};

    // Only with a quantifier does a search read padding, objects and elements as the rule does.
    const bool mayBeReadDifferently = segment == u"ISA" || comparison.field.startsWith(u'/')
        || comparison.field.startsWith(u'$');
    if (!mayBeReadDifferently || comparison.quantifier
        || comparison.letterCase == LetterCase::Ignored)
        return label;
    comparison.quantifier = comparison.usualQuantifier();
    return searchLabel(terms);
}

void StepForm::refresh()
{
    if (m_isScriptWaiting && !m_isTaking)
        flush(); // Pending typing must survive changes made elsewhere.
    const std::optional<PropertyTree> shown = shownStep();
    setEnabled(shown.has_value());
    if (!shown)
        return;
    if (!m_isTaking && shown->child("field"))
        m_ruleChoices = ruleChoicesOf(*step(), ruleContext());

    if (stepKind(shown->name) != m_kind)
        build(stepKind(shown->name));
    // While the user types, the form stays although the text passes through the other kind.
    const bool isTyping = std::ranges::any_of(m_rows, [this, &shown](const Row &row) {
        return m_isTaking
            || (row.input->field().path == "field" && isTypingStoredField(*row.input, *shown));
    });
    if (!isTyping)
        m_hasPickers = shown->child("field") && fitsPickers(*shown);

    // Compare only the fields; the sequence number and operator belong to the list.
    const PropertyTree fresh = newStep(m_kind == StepKind::Unknown ? StepKind::JavaScript : m_kind,
                                       m_list.part);
    m_isUntouched = std::all_of(m_rows.begin(), m_rows.end(), [&](const Row &row) {
        const PropertyTree *now = shown->find(row.input->field().path);
        const PropertyTree *once = fresh.find(row.input->field().path);
        return now && once ? *now == *once : now == once;
    });

    for (Row &row : m_rows) {
        if (!isTypingStoredField(*row.input, *shown))
            row.input->read(*shown, m_document.channel());
        if (row.input->field().path == "sameItem")
            row.label->setText(tr("Same %1?").arg(shown->string("sharedItem")));
        const bool isVisible = isInForm(row.input->field(), *shown);
        row.label->setVisible(isVisible);
        row.input->setVisible(isVisible);
        if (m_isTaking || m_isUntouched)
            showProblem(row, std::nullopt);
        else
            check(row, *shown);
    }

    if (m_findMatches)
        m_findMatches->setVisible(!matchingSearch().isEmpty());

    if (m_kind == StepKind::JavaScript && !m_isScriptWaiting
        && m_script->text() != shown->string("script"))
        m_script->setText(shown->string("script"));
    if (m_kind == StepKind::Unknown) {
        m_unknown->setPlainText(
            tr("This step type requires an unavailable plugin. The step is preserved, but the "
               "channel cannot be deployed while it is enabled.")
            + u"\n\n"_s + QString::fromUtf8(writeProperties(*shown)));
    }
}

void StepForm::check(Row &row, const PropertyTree &step)
{
    if (!isInForm(row.input->field(), step) || row.input->awaitsEntry())
        return showProblem(row, std::nullopt);

    std::optional<StepProblem> problem = row.input->problem();
    if (!problem)
        problem = fieldProblem(row.input->field(), step);
    showProblem(row, problem);
    if (!problem)
        showWarning(row, step);
}

void StepForm::showProblem(Row &row, const std::optional<StepProblem> &problem)
{
    row.problem->setKind(ErrorLine::Kind::Error);
    row.problem->setText(problem ? problem->text : QString());
    row.problem->setVisible(problem.has_value());
    row.label->setColorToken(problem ? Token::Error : Token::Text2);
    row.input->setInvalid(problem.has_value());
}

void StepForm::setProblems(std::vector<ChannelProblem> problems)
{
    m_problems = std::move(problems);
    const std::optional<PropertyTree> shown = shownStep();
    if (!shown || m_isUntouched)
        return;
    for (Row &row : m_rows) {
        if (!row.input->isTyping())
            check(row, *shown);
    }
}

bool StepForm::isAtField(const ChannelProblem &problem, const StepField &field) const
{
    const QByteArray &name = problem.location.field;
    const bool isInPickers = m_hasPickers && (name == "field" || name == "values");
    return (isInPickers ? field.input == StepField::Input::Condition : name == field.path)
        && isIn(problem.location, m_list)
        && stepPathOf(m_document.tree(), m_list, problem.location.item) == m_path;
}

std::set<int> StepForm::entriesWithUndefinedNames(const StepField &field) const
{
    std::set<int> entries;
    for (const ChannelProblem &problem : m_problems) {
        if (!m_hasPickers && problem.is("unquoted-text"_code) && isAtField(problem, field))
            entries.insert(problem.location.line);
    }
    return entries;
}

void StepForm::showWarning(Row &row, const PropertyTree &step)
{
    const StepField &field = row.input->field();
    const bool hasValues = field.path == "values" || field.input == StepField::Input::Condition;
    if (hasValues && comparesComponentWithField(step)) {
        row.problem->setKind(ErrorLine::Kind::Warning);
        row.problem->setText(
            tr("%1 is one component, so it never contains ^ or ~. Test the whole field instead.")
                .arg(step.string("fieldName", hl7RuleNotation(step.string("field")))));
        return row.problem->show();
    }

    const std::set<int> entries = entriesWithUndefinedNames(field);
    const auto other = std::ranges::find_if(
        m_problems, [&](const ChannelProblem &problem) { return isAtField(problem, field); });
    if (entries.empty() && other == m_problems.end())
        return;
    row.problem->setKind(entries.empty() && other->isError() ? ErrorLine::Kind::Error
                                                             : ErrorLine::Kind::Warning);
    row.problem->setText(entries.empty()
                             ? other->capitalizedText()
                             : tr("%1 contains an undefined name. Literal text needs quotes.")
                                   .arg(entryText(row.input->field(), step, *entries.begin())));
    row.problem->show();
}

void StepForm::forgetProblems(const StepField &field)
{
    std::erase_if(m_problems, [&](const ChannelProblem &problem) {
        return problem.location.field == field.path || isAtField(problem, field);
    });
}

void StepForm::edit(const QString &text, const QByteArray &path,
                    const std::function<void(PropertyTree &)> &change)
{
    const QString key = u"steps/%1/%2/%3/%4"_s.arg(m_list.connector)
                            .arg(int(m_list.part))
                            .arg(stepPathText(m_path), QString::fromLatin1(path));
    std::optional<PropertyTree> edited = shownStep();
    if (!edited)
        return;
    change(*edited);
    const PropertyTree stored = storedStep(*edited, m_ruleChoices);

    m_isTaking = true;
    // Changing a step cannot make the channel unreadable.
    const Result<void> done = m_document.edit(
        text,
        [&](PropertyTree &tree) {
            if (stored.child("field"))
                replaceRule(tree, m_list, m_path, stored, m_ruleChoices);
            else
                *stepElement(tree, m_list, m_path) = stored;
            completeFunctions(tree, m_list);
        },
        key);
    MILLRACE_CHECK(done.ok());
    m_isTaking = false;
}

RuleContext StepForm::ruleContext() const
{
    RuleContext context = ruleContextAt(m_document.tree(), m_list, m_path);
    if (context.formats.inbound.kind == mapping::Format::Kind::Hl7)
        return context;

    if (m_inbound) {
        context.fields = m_inbound->fields();
        context.fieldAt = [this](const mapping::Path &path) { return m_inbound->fieldAt(path); };
    }
    // Another sample may have had these.
    if (const auto rule = step() ? mapping::fieldRuleOf(*step()) : std::nullopt) {
        context.fields.push_back(rule->test.field);
        for (const mapping::FieldTest &key : rule->where)
            context.fields.push_back(key.field);
    }
    return context;
}

std::optional<PropertyTree> StepForm::shownStep() const
{
    if (!step())
        return std::nullopt;
    PropertyTree shown = *step();
    if (stepKind(shown.name) == StepKind::Unknown)
        return shown;
    if (shown.child("field"))
        return shownRule(shown, ruleContext());
    if (const QString code = shown.string("mapping"); shownExpression(code) != code) {
        shown.set("mapping", shownExpression(code).toUtf8());
        shown.set("fieldName", shown.value("mapping"));
    }
    return shown;
}

PropertyTree StepForm::storedStep(PropertyTree shown, RuleChoices &choices) const
{
    if (shown.child("field"))
        return storedRule(shown, *step(), ruleContext(), choices);
    if (shown.child("mapping")) {
        std::erase_if(shown.children,
                      [](const PropertyTree &child) { return child.name == "fieldName"; });
        const QString code = step()->string("mapping");
        const QString typed = shown.string("mapping");
        shown.set("mapping",
                  (typed == shownExpression(code) ? code : storedExpression(typed, ruleContext()))
                      .toUtf8());
    }
    return shown;
}

// What the user is typing stays while it means what is stored. Afterwards, PV1-3 is shown as the
// PV1-3.1 that is tested.
bool StepForm::isTypingStoredField(const StepInput &input, PropertyTree shown) const
{
    const QByteArray &path = input.field().path;
    if ((path != "field" && path != "mapping") || !input.isTyping())
        return false;
    input.write(shown);
    RuleChoices choices = m_ruleChoices;
    return m_isTaking || storedStep(shown, choices).value(path) == step()->value(path);
}

void StepForm::commitEdit(Row &row)
{
    const StepInput *input = row.input;
    forgetProblems(input->field());
    edit(tr("Change %1").arg(input->field().label), input->field().path, [&](PropertyTree &step) {
        const PropertyTree before = step;
        input->write(step);
        followName(before, step);
    });
}

// The first keystroke marks the channel as modified at once. Later ones are debounced.
void StepForm::scriptEdited()
{
    const bool isFirst = !m_scriptTimer.isActive();
    m_isScriptWaiting = true;
    if (isFirst)
        flush();
    m_scriptTimer.start();
}

void StepForm::flush()
{
    m_scriptTimer.stop();
    if (!std::exchange(m_isScriptWaiting, false) || m_kind != StepKind::JavaScript)
        return;
    edit(tr("Edit script"), "script",
         [&](PropertyTree &step) { step.set("script", m_script->text().toUtf8()); });
}

void StepForm::dragEnterEvent(QDragEnterEvent *event)
{
    dragMoveEvent(event);
}

void StepForm::dragMoveEvent(QDragMoveEvent *event)
{
    event->setAccepted(event->mimeData()->hasFormat(fieldMimeType()));
}

void StepForm::dropEvent(QDropEvent *event)
{
    event->accept();
    if (const std::optional<FieldDrag> field = draggedField(*event->mimeData()))
        Q_EMIT fieldDropped(*field);
}

void StepForm::hideEvent(QHideEvent *event)
{
    flush();
    QWidget::hideEvent(event);
}

void StepForm::setCodeTemplates(std::vector<CodeTemplate> templates)
{
    m_templates = std::move(templates);
    m_functionsFor.reset();
    updateScriptContext();
}

void StepForm::updateScriptContext()
{
    const CodeContext context = codeContextOf(m_list);
    m_script->setContext(context);
    if (m_functionsFor != context)
        m_script->setFunctions(functionsOf(m_templates, context));
    m_functionsFor = context;
    MapKeySources texts = collectMapKeySources(m_document.channel());
    if (texts == m_keyTexts)
        return;
    m_keyTexts = texts;
    runInlineOrAsync(
        this, texts.bytes(), [texts] { return findMapKeys(texts); },
        m_variablesRequest.start().guard(
            [this](const QStringList &variables) { m_script->setVariables(variables); }));
}

void StepForm::focusFirst()
{
    if (m_stack->currentWidget() == m_script)
        m_script->setFocus();
    else if (const auto first = std::ranges::find_if(
                 m_rows, [](const Row &row) { return !row.input->isHidden(); });
             first != m_rows.end())
        focusInput(*first->input);
}

void StepForm::goToField(const QByteArray &name)
{
    if (m_stack->currentWidget() == m_script && name == "script")
        m_script->setFocus();
    for (const Row &row : m_rows) {
        const StepField &field = row.input->field();
        const bool hasIt = field.input == StepField::Input::Condition
            ? name == "field" || name == "values"
            : name == field.path;
        if (!hasIt || row.input->isHidden())
            continue;
        if (!row.input->isAncestorOf(QApplication::focusWidget()))
            focusInput(*row.input);
        m_area->ensureWidgetVisible(row.input);
    }
}

QWidget *StepForm::enteredEditor() const
{
    if (!step())
        return nullptr;
    if (m_stack->currentWidget() == m_script)
        return m_isScriptEntered ? m_script : nullptr;
    return dynamic_cast<ExpressionInput *>(m_entered);
}

void StepForm::insertExpression(const QString &expression)
{
    if (m_stack->currentWidget() == m_script)
        m_script->insertAtCaret(expression);
    else
        static_cast<ExpressionInput *>(m_entered)->insertExpression(expression);
    enteredEditor()->setFocus();
}

void StepForm::goToLine(int line)
{
    if (m_stack->currentWidget() == m_script)
        m_script->goTo(line);
}

} // namespace millrace::ui

#include "moc_step_form.cpp"
