// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_form.h"

#include "engine/authoring/rule_label.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/search_text.h"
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
#include <QVBoxLayout>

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
    m_grid->setColumnMinimumWidth(0, scaled(labelWidth, this));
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

void StepForm::addRow(const StepField &field)
{
    Row row;
    row.input = makeStepInput(field, m_grid->parentWidget());
    const int at = m_grid->rowCount();
    row.label = makeFormLabel(field.input == StepField::Input::Flag ? QString() : field.label,
                              row.input, m_grid->parentWidget());
    row.label->setWordWrap(false);
    row.label->setToolTip(field.help);
    row.below = new QWidget(m_grid->parentWidget());
    row.problem = new ErrorLine(row.below);
    row.problem->setWordWrap(true);
    row.problem->setObjectName(row.input->focusProxy()->objectName() + u".problem"_s);
    row.quotes = new LinkButton(tr("Put in quotes"), row.below);
    row.quotes->setObjectName(row.input->focusProxy()->objectName() + u".quotes"_s);
    row.quotes->hide();
    auto *link = new QHBoxLayout;
    link->setContentsMargins(scaled(22, this), 0, 0, 0); // Aligns with the error text.
    link->addWidget(row.quotes);
    link->addStretch();
    auto *below = new QVBoxLayout(row.below);
    below->setContentsMargins(0, 0, 0, 0);
    below->setSpacing(0);
    below->addWidget(row.problem);
    below->addLayout(link);
    m_grid->addWidget(row.label, at, 0, Qt::AlignTop);
    m_grid->addWidget(row.input, at, 1);
    m_grid->addWidget(row.below, at + 1, 1);
    const size_t location = m_rows.size();
    m_rows.push_back(row);
    connect(row.input, &StepInput::edited, this,
            [this, location] { commitEdit(m_rows.at(location)); });
    connect(row.quotes, &LinkButton::clicked, this,
            [this, location] { putInQuotes(m_rows.at(location)); });
    connect(row.input, &StepInput::entered, this, [this, input = row.input] {
        m_entered = input;
        const StepField &own = input->field();
        // The help of Condition is about JavaScript, which a named field does not need.
        const bool isNamed = shownStep().value_or(PropertyTree()).child("fieldName") != nullptr;
        const bool hasHelp = !own.help.isEmpty() && !(own.path == "condition" && isNamed);
        m_help->setText(hasHelp ? u"%1: %2"_s.arg(own.label, own.help) : QString());
    });

    connect(row.input, &StepInput::left, this, [this, location] {
        m_document.endMerging();
        if (!step() || location >= m_rows.size()) // The form is being rebuilt.
            return;
        const PropertyTree shown = *shownStep();
        if (m_rows[location].input->field().path == "field")
            m_rows[location].input->read(shown, m_document.channel());
        check(m_rows[location], shown);
    });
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
        && terms.front().isQuoted && parseMessageFilter(label, m_document.channel()).isValid();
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
    if (!mayBeReadDifferently || comparison.quantifier)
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
            row.label->setText(tr("Test the same %1?").arg(shown->string("sharedItem")));
        const bool isVisible = isShown(row.input->field(), *shown);
        for (QWidget *part :
             {static_cast<QWidget *>(row.label), static_cast<QWidget *>(row.input), row.below})
            part->setVisible(isVisible);
        if (m_isTaking || m_isUntouched) {
            showProblem(row, std::nullopt);
            row.quotes->hide();
        } else {
            check(row, *shown);
        }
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
    const auto problem = fieldProblem(row.input->field(), step);
    showProblem(row, problem);
    if (!problem)
        showWarning(row, step);

    // Pressing the link leaves the field and so leads here. Hiding it briefly would end the click.
    const StepField &field = row.input->field();
    offerQuotes(row, step,
                problem ? invalidEntries(field, step) : entriesWithUndefinedNames(field));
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
    // The stored Field of such a rule contains its values, and only those can be wrong.
    const bool isInValues = problem.location.field == "field" && step()
        && mapping::fieldRuleOf(*step());
    return (isInValues ? "values" : problem.location.field) == field.path
        && isIn(problem.location, m_list)
        && stepPathOf(m_document.tree(), m_list, problem.location.item) == m_path;
}

std::set<int> StepForm::entriesWithUndefinedNames(const StepField &field) const
{
    std::set<int> entries;
    for (const ChannelProblem &problem : m_problems) {
        if (!problem.is("unquoted-text"_code) || !isAtField(problem, field))
            continue;
        const std::optional<mapping::FieldRule> rule = mapping::fieldRuleOf(*step());
        if (!rule)
            entries.insert(problem.location.line);
        for (int row = 0; rule && row < rule->test.values.size(); ++row) {
            if (!rule->test.values[row].startsWith(u'\''))
                entries.insert(row + 1);
        }
    }
    return entries;
}

void StepForm::showWarning(Row &row, const PropertyTree &step)
{
    const StepField &field = row.input->field();
    if (field.path == "values" && isShown(field, step) && comparesComponentWithField(step)) {
        row.problem->setKind(ErrorLine::Kind::Warning);
        row.problem->setText(
            tr("%1 is one component, so it never contains ^ or ~. Test the whole field instead.")
                .arg(step.string("fieldName", hl7RuleNotation(step.string("field")))));
        return row.problem->show();
    }

    const std::set<int> entries = isShown(row.input->field(), step)
        ? entriesWithUndefinedNames(row.input->field())
        : std::set<int>();
    const auto other = std::ranges::find_if(m_problems, [&](const ChannelProblem &problem) {
        return !problem.is("unquoted-text"_code) && isAtField(problem, row.input->field());
    });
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

void StepForm::offerQuotes(Row &row, const PropertyTree &step, std::set<int> entries)
{
    PropertyTree tried = step;
    row.unquoted = std::move(entries);
    row.quotes->setVisible(!row.unquoted.empty()
                           && ui::putInQuotes(row.input->field(), tried, row.unquoted));
}

void StepForm::putInQuotes(Row &row)
{
    const StepField field = row.input->field();
    const std::set<int> entries = row.unquoted;
    m_document.endMerging();
    edit(tr("Put in quotes"), field.path,
         [&](PropertyTree &step) { ui::putInQuotes(field, step, entries); });
    m_document.endMerging();
    forgetProblems(field);
    row.input->setFocus();
    if (const std::optional<PropertyTree> shown = shownStep())
        check(row, *shown);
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
    if (m_inbound && context.formats.inbound.kind != mapping::Format::Kind::Hl7) {
        context.fields = m_inbound->fields();
        context.fieldAt = [this](const mapping::Path &path) { return m_inbound->fieldAt(path); };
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
    else if (!m_rows.empty())
        m_rows.front().input->setFocus();
}

void StepForm::goToField(const QByteArray &name)
{
    if (m_stack->currentWidget() == m_script && name == "script")
        m_script->setFocus();
    for (const Row &row : m_rows) {
        const QByteArray &path = row.input->field().path;
        if (path != name || row.input->isHidden())
            continue;
        if (!row.input->isAncestorOf(QApplication::focusWidget()))
            row.input->setFocus();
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
