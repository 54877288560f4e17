// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/row_lines.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/message_filter/condition_form.h"
#include "ui/common/message_filter/search_completer.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/code_table_editor.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>
#include <limits>

namespace millrace::ui {

namespace {

constexpr int lineSpacing = 6;
constexpr size_t maxSuggestedCodes = 60;

// Makes `picker` list the `choices`, and `current` even if it is none of them.
template<typename Choice, typename Name>
void showChoices(QComboBox &picker, std::vector<Choice> choices, Choice current, const Name &nameOf)
{
    if (!std::ranges::contains(choices, current))
        choices.insert(choices.end() - 1, current);
    bool isSame = picker.count() == std::ssize(choices);
    for (int at = 0; isSame && at < picker.count(); ++at)
        isSame = picker.itemData(at) == int(choices[size_t(at)]);
    if (!isSame) {
        picker.clear();
        for (const Choice choice : choices)
            picker.addItem(nameOf(choice), int(choice));
    }
    picker.setCurrentIndex(picker.findData(int(current)));
}

// The longest entry would leave the boxes beside it no room.
void fitToCurrentText(QComboBox &picker)
{
    picker.setFixedWidth(picker.fontMetrics().horizontalAdvance(picker.currentText())
                         + scaled(40, &picker));
    picker.view()->setMinimumWidth(picker.view()->sizeHintForColumn(0) + scaled(24, &picker));
}

// Returns `written` without what two spellings of one condition can differ in.
WrittenCondition comparable(WrittenCondition written)
{
    const auto settle = [](WrittenComparison &comparison) {
        comparison.quantifier = comparison.quantifier.value_or(comparison.usualQuantifier());
    };
    settle(written.comparison);
    std::ranges::for_each(written.where, settle);
    return written;
}

} // namespace

void showInBox(QLineEdit &box, const QString &text)
{
    if (box.text() != text) {
        box.setText(text);
        box.setCursorPosition(box.hasFocus() ? int(text.size()) : 0);
    }
    box.setModified(false);
}

// FormLine

FormLine::FormLine(const RowFormContext &context, QWidget *parent)
    : QWidget(parent), m_context(context), m_body(new QVBoxLayout(this)),
      m_controls(new QHBoxLayout), m_problem(new ErrorLine(this))
{
    m_body->setContentsMargins({});
    m_body->setSpacing(scaled(4, this));
    m_controls->setSpacing(scaled(lineSpacing, this));
    m_controls->setAlignment(Qt::AlignLeft);
    m_body->addLayout(m_controls);
    m_body->addWidget(m_problem);
    m_problem->setObjectName(u"rowProblem"_s);
    m_problem->hide();
}

void FormLine::setProblem(const std::optional<DraftProblem> &problem)
{
    m_problem->setVisible(problem.has_value());
    if (!problem)
        return;
    m_problem->setKind(problem->kind == DraftProblem::Kind::Refused ? ErrorLine::Kind::Error
                                                                    : ErrorLine::Kind::Warning);
    m_problem->setText(problem->message);
}

QToolButton *FormLine::addRemoveButton(const QString &name, const std::function<void()> &remove)
{
    auto *button = new QToolButton(this);
    button->setObjectName(u"rowRemovePart"_s);
    button->setIcon(icon(u"close"_s, Token::Text2));
    button->setAutoRaise(true);
    button->setToolTip(name);
    button->setAccessibleName(name);
    connect(button, &QToolButton::clicked, this, remove);
    m_controls->addWidget(button, 0, Qt::AlignTop);
    return button;
}

QComboBox *FormLine::addPicker(QHBoxLayout *row, const char *id, const QString &name)
{
    auto *picker = new QComboBox(this);
    picker->setObjectName(QLatin1StringView(id));
    picker->setAccessibleName(name);
    picker->setMaxVisibleItems(16);
    row->addWidget(picker);
    return picker;
}

QLineEdit *FormLine::addBox(QHBoxLayout *row, const char *id, const QString &name)
{
    auto *box = new QLineEdit(this);
    box->setObjectName(QLatin1StringView(id));
    box->setAccessibleName(name);
    box->setMaxLength(std::numeric_limits<int>::max());
    box->setMinimumWidth(scaled(60, this));
    row->addWidget(box, 1);
    return box;
}

QLineEdit *FormLine::addFieldBox(const char *id, const QString &name,
                                 const CompletionSource &source)
{
    QLineEdit *box = addBox(m_controls, id, name);
    const auto *completer = new SearchCompleter(box, source, [box] {
        return CompletionPoint{CompletionPoint::Wanted::Fields, box->text().trimmed()};
    });
    connect(completer, &SearchCompleter::chosen, this,
            [this, box](const CompletionPoint &, const FilterChoice &choice) {
                box->setText(choice.word);
                m_context.changed();
            });
    return box;
}

QCheckBox *FormLine::addCheckBox(const char *id, const QString &text)
{
    auto *box = new QCheckBox(text, this);
    box->setObjectName(QLatin1StringView(id));
    return box;
}

LinkButton *FormLine::addLink(const char *id, const QString &text, const std::function<void()> &run)
{
    auto *link = new LinkButton(text, this);
    link->setObjectName(QLatin1StringView(id));
    connect(link, &LinkButton::clicked, this, run);
    m_controls->addWidget(link);
    return link;
}

void FormLine::addBelow(QWidget *widget)
{
    m_body->insertWidget(m_body->indexOf(m_problem), widget);
}

ScriptEditor *FormLine::addScript(const char *id, const QString &name)
{
    auto *editor = new ScriptEditor(this);
    editor->setObjectName(QLatin1StringView(id));
    editor->setLabel(name);
    connect(editor, &ScriptEditor::textEdited, this, [this, editor] { fitScript(*editor); });
    connect(editor, &ScriptEditor::typingPaused, this, [this] { m_context.changed(); });
    return editor;
}

void FormLine::showScript(ScriptEditor &editor, const QString &text)
{
    if (editor.text().trimmed() != text.trimmed())
        editor.setText(text);
    m_context.prepareScript(editor);
    fitScript(editor);
}

// It has a spare line, and room for the strip of problems.
void FormLine::fitScript(ScriptEditor &editor) const
{
    const int lines = std::clamp(int(editor.text().count(u'\n')) + 2, 3, 12);
    editor.setFixedHeight(lines * (QFontMetrics(editorFont()).lineSpacing() + scaled(2, this))
                          + scaled(24, this));
}

// ConditionLine

ConditionLine::ConditionLine(Use use, const RowFormContext &context, QWidget *parent)
    : FormLine(context, parent),
      m_form(new ConditionForm(use == Use::Condition ? ConditionForm::Use::Rule
                                                     : ConditionForm::Use::Selection,
                               context.sources, context.syntax, this))
{
    controls()->addWidget(m_form, 1);
    m_form->setRepeating(context.repeats);
    connect(m_form, &ConditionForm::editingFinished, this, context.changed, Qt::QueuedConnection);
    connect(m_form, &ConditionForm::scriptRequested, this, [this] {
        setDraft({.script = QString()});
        setFocus();
        this->context().changed();
    });
    // What is typed counts once the user leaves the box or presses Enter.
    connect(m_form, &ConditionForm::edited, this, [this] {
        const auto *box = qobject_cast<QLineEdit *>(QApplication::focusWidget());
        if (!box || !m_form->isAncestorOf(box))
            this->context().changed();
    });
}

void ConditionLine::setDraft(const ConditionDraft &draft)
{
    m_isScript = draft.script.has_value();
    if (m_isScript && !m_script) {
        m_script = addScript("rowConditionScript", tr("Condition in JavaScript"));
        controls()->insertWidget(0, m_script, 1);
    }
    if (m_script)
        m_script->setVisible(m_isScript);
    m_form->setHidden(m_isScript);
    setFocusProxy(m_isScript ? static_cast<QWidget *>(m_script) : m_form);
    if (m_isScript)
        return showScript(*m_script, *draft.script);

    m_shownAs.reset();
    const ConditionDraft present = this->draft();
    if (present.problem != draft.problem
        || comparable(present.written) != comparable(draft.written))
        m_form->setCondition(draft.written);
    m_shownAs = this->draft();
    m_shown = draft;
}

ConditionDraft ConditionLine::draft() const
{
    if (m_isScript)
        return {.script = m_script->text().trimmed()};
    const Result<WrittenCondition> written = m_form->condition();
    const ConditionDraft typed = written ? ConditionDraft{*written}
                                         : ConditionDraft{.problem = written.error().message};
    const bool isUntouched = typed == m_shownAs && !m_shown.written.comparison.field.isEmpty();
    return isUntouched ? m_shown : typed;
}

// SourceLine

SourceLine::SourceLine(SourcePlace place, const RowFormContext &context, QWidget *parent)
    : FormLine(context, parent), m_place(place),
      m_choice(addPicker(controls(), place == SourcePlace::Row ? "rowSourceKind" : "rowPartKind",
                         tr("Kind of source"))),
      m_field(addFieldBox("rowField", tr("Inbound field"), context.sources)),
      m_text(addBox(controls(), "rowText", tr("Text"))),
      m_pick(addPicker(controls(), "rowPick", tr("If there are several values"))),
      m_addWhere(addLink("rowAddWhere", tr("+ where"),
                         [this] {
                             showWhere(ConditionDraft());
                             this->context().changed();
                             m_where->setFocus();
                         })),
      m_components(addCheckBox("rowComponents", tr("^ separates components"))),
      m_optional(addCheckBox("rowMatchOptional", tr("It is normal that none matches")))
{
    using Pick = mapping::Source::Pick;
    m_field->setPlaceholderText(tr("Field, name or value"));
    m_pick->addItem({}, int(Pick::Usual));
    m_pick->addItem(tr("only"), int(Pick::Only));
    m_pick->addItem(tr("first"), int(Pick::First));
    m_pick->addItem(tr("all"), int(Pick::All));
    m_pick->setToolTip(tr("If the field has several values: \"only\" fails the message unless they "
                          "are the same, \"first\" takes the first, and \"all\" keeps them."));
    m_addWhere->setToolTip(tr("Take the segment or repetition in which another field has a value"));
    addBelow(m_components);
    addBelow(m_optional);

    connect(m_choice, &QComboBox::activated, this, [this] {
        this->context().changed();
        focusValue();
    });
    connect(m_pick, &QComboBox::activated, this, context.changed);
    connect(m_optional, &QCheckBox::clicked, this, context.changed);
    connect(m_components, &QCheckBox::clicked, this, [this](bool isChecked) {
        m_hasComponents = isChecked;
        this->context().changed();
    });
}

void SourceLine::setDraft(const SourceDraft &draft, const QString &usualPick)
{
    using enum SourceChoice;
    m_shownChoice = draft.choice;
    showChoices(*m_choice, sourceChoices(m_place, context().offers), draft.choice,
                sourceChoiceName);
    fitToCurrentText(*m_choice);

    const bool isField = draft.choice == Field;
    const bool isTyped = draft.choice == Text || draft.choice == Variable;
    m_field->setVisible(isField);
    showInBox(*m_field, isField ? draft.text : QString());
    m_text->setVisible(isTyped);
    m_text->setAccessibleName(draft.choice == Text ? tr("Text") : tr("Name of the variable"));
    m_text->setPlaceholderText(m_text->accessibleName());
    showInBox(*m_text, isTyped ? draft.text : QString());

    m_pick->setItemText(0, usualPick.isEmpty() ? tr("usual") : usualPick);
    m_pick->setCurrentIndex(m_pick->findData(int(draft.pick)));
    m_pick->setVisible(isField
                       && (!usualPick.isEmpty() || draft.pick != mapping::Source::Pick::Usual));
    fitToCurrentText(*m_pick);
    showWhere(draft.where);
    m_addWhere->setVisible(isField && !usualPick.isEmpty() && !draft.where);
    m_optional->setChecked(draft.isMatchOptional);

    const CaretMeaning carets = context().offers.carets;
    m_hasComponents = draft.hasComponents;
    m_components->setChecked(draft.hasComponents.value_or(carets == CaretMeaning::Components));
    m_components->setVisible(draft.choice == Text && draft.text.contains(u'^')
                             && carets != CaretMeaning::Text);

    if (draft.choice == Script && !m_script)
        addBelow(m_script = addScript("rowScript", tr("Source in JavaScript")));
    if (m_script) {
        m_script->setVisible(draft.choice == Script);
        showScript(*m_script, draft.choice == Script ? draft.text : QString());
    }
}

void SourceLine::showWhere(const std::optional<ConditionDraft> &where)
{
    m_hasWhere = where.has_value();
    if (where && !m_where) {
        m_where = new ConditionLine(ConditionLine::Use::Selection, context(), this);
        m_where->setObjectName(u"rowWhere"_s);
        m_where->controls()->insertWidget(0, new QLabel(tr("where"), m_where));
        m_where->addRemoveButton(tr("Remove \"where\""), [this] {
            m_hasWhere = false;
            m_field->setFocus();
            context().changed();
        });
        addBelow(m_where);
        layout()->removeWidget(m_optional);
        addBelow(m_optional);
    }
    m_optional->setVisible(m_hasWhere);
    if (!m_where)
        return;
    m_where->setVisible(m_hasWhere);
    m_where->setDraft(where.value_or(ConditionDraft()));
}

SourceDraft SourceLine::draft() const
{
    SourceDraft draft{SourceChoice(m_choice->currentData().toInt())};
    if (draft.choice != m_shownChoice)
        return draft; // A field is no text, and a text no script.

    if (draft.choice == SourceChoice::Script) {
        draft.text = m_script->text().trimmed();
    } else if (draft.choice == SourceChoice::Field) {
        draft.text = m_field->text();
        draft.pick = mapping::Source::Pick(m_pick->currentData().toInt());
        if (m_hasWhere)
            draft.where = m_where->draft();
        draft.isMatchOptional = m_hasWhere && m_optional->isChecked();
    } else {
        draft.text = m_text->text();
        draft.hasComponents = m_hasComponents;
    }
    return draft;
}

void SourceLine::focusValue()
{
    for (QWidget *control : QWidgetList{m_field, m_text, m_script, m_choice}) {
        if (control && !control->isHidden())
            return control->setFocus();
    }
}

// ConversionLine

ConversionLine::ConversionLine(const RowFormContext &context, QWidget *parent)
    : FormLine(context, parent), m_kind(addPicker(controls(), "rowConversion", tr("Conversion"))),
      m_from(addFormatPicker("dateFrom", tr("Inbound format"))),
      m_to(addFormatPicker("dateTo", tr("Outbound format"))),
      m_default(addBox(controls(), "defaultValue", tr("Value if empty"))),
      m_editors(new QWidget(this)), m_failure(new QWidget(this))
{
    m_default->setPlaceholderText(m_default->accessibleName());
    (new QVBoxLayout(m_editors))->setContentsMargins({});
    addBelow(m_editors);

    auto *failure = new QHBoxLayout(m_failure);
    failure->setContentsMargins({});
    failure->setSpacing(scaled(lineSpacing, this));
    failure->setAlignment(Qt::AlignLeft);
    auto *label = new QLabel(tr("If it cannot be converted:"), m_failure);
    label->setForegroundRole(QPalette::PlaceholderText);
    label->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    failure->addWidget(label);
    m_unconverted = addPicker(failure, "rowUnconverted", label->text());
    m_unconverted->addItems(
        {tr("Fail the message"), tr("Keep it"), tr("Leave it empty"), tr("Use this value")});
    m_fallback = addBox(failure, "rowFallback", tr("Value if it cannot be converted"));
    addBelow(m_failure);

    connect(m_kind, &QComboBox::activated, this, [this] {
        this->context().changed();
        focusValue();
    });
    connect(m_unconverted, &QComboBox::activated, this, [this] {
        this->context().changed();
        if (!m_fallback->isHidden())
            m_fallback->setFocus();
    });
}

QComboBox *ConversionLine::addFormatPicker(const char *id, const QString &name)
{
    QComboBox *picker = addPicker(controls(), id, name);
    controls()->setStretchFactor(picker, 1);
    picker->setEditable(true);
    picker->setInsertPolicy(QComboBox::NoInsert);
    picker->setCompleter(nullptr); // It would change the case, which matters in a pattern.
    picker->addItems(offeredDateFormats());
    picker->setMinimumWidth(scaled(90, this));
    picker->view()->setMinimumWidth(scaled(180, this));
    picker->lineEdit()->setPlaceholderText(name);
    picker->setToolTip(tr("%1: an entry of the list, or a pattern such as d MMM yyyy").arg(name));
    connect(picker, &QComboBox::activated, this, context().changed);
    return picker;
}

void ConversionLine::setDraft(const ConversionDraft &draft)
{
    using Kind = mapping::Conversion::Kind;
    const mapping::Conversion &conversion = draft.conversion;
    m_shownKind = conversion.kind;
    showChoices(*m_kind, conversionChoices(context().offers), conversion.kind,
                conversionChoiceName);
    fitToCurrentText(*m_kind);

    for (const auto &[picker, format] :
         {std::pair(m_from, conversion.from), std::pair(m_to, conversion.to)}) {
        picker->setVisible(conversion.kind == Kind::Date);
        if (picker->currentText() != format)
            picker->setCurrentIndex(picker->findText(format));
        showInBox(*picker->lineEdit(), format);
    }
    m_default->setVisible(conversion.kind == Kind::Default);
    m_failure->setVisible(mayFailToConvert(conversion.kind));
    m_unconverted->setCurrentIndex(int(draft.unconverted));
    fitToCurrentText(*m_unconverted);
    m_fallback->setVisible(draft.unconverted == Unconverted::Value);
    for (QLineEdit *box : {m_default, m_fallback})
        showInBox(*box, conversion.fallback.value_or(QString()));

    const bool isScript = conversion.kind == Kind::Expression;
    if (isScript && !m_script) {
        m_script = addScript("rowConversionScript", tr("Conversion in JavaScript"));
        m_editors->layout()->addWidget(m_script);
    }
    if (m_script) {
        m_script->setVisible(isScript);
        showScript(*m_script, conversion.expression);
    }
    if (conversion.kind == Kind::Codes)
        showCodes(conversion.codes);
    if (m_codes)
        m_codes->setVisible(conversion.kind == Kind::Codes);
    m_editors->setVisible(isScript || conversion.kind == Kind::Codes);
}

void ConversionLine::showCodes(const mapping::CodeTable &codes)
{
    if (m_codes && m_codes->rows() == codes)
        return;
    if (!m_codes) {
        m_codes = new CodeTableEditor(CodeTableEditor::Purpose::Conversion, this);
        m_codes->setFixedHeight(scaled(190, this));
        m_editors->layout()->addWidget(m_codes);
        connect(m_codes, &CodeTableEditor::edited, this, context().changed);
    }

    m_codes->setCodes(codes);
    if (const auto meanings = knownCodes(context().converted.source);
        meanings.size() <= maxSuggestedCodes)
        m_codes->suggest(meanings);
    QStringList allowed;
    for (const auto &[code, meaning] : knownCodes(context().converted.target))
        allowed << code;
    m_codes->offerOutboundCodes(allowed);
}

ConversionDraft ConversionLine::draft() const
{
    using Kind = mapping::Conversion::Kind;
    const auto kind = Kind(m_kind->currentData().toInt());
    if (kind != m_shownKind)
        return draftOf(startingConversion(kind, context().converted));

    ConversionDraft draft{{kind, m_from->currentText(), m_to->currentText()},
                          Unconverted(m_unconverted->currentIndex())};
    draft.conversion.fallback = (kind == Kind::Default ? m_default : m_fallback)->text();
    if (kind == Kind::Expression)
        draft.conversion.expression = m_script->text().trimmed();
    if (kind == Kind::Codes)
        draft.conversion.codes = m_codes->rows();
    return draft;
}

void ConversionLine::focusValue()
{
    for (QWidget *control : QWidgetList{m_from, m_default, m_codes, m_script, m_kind}) {
        if (!control || control->isHidden())
            continue;
        control->setFocus();
        if (control == m_script) {
            const QStringList lines = m_script->text().split(u'\n');
            m_script->goTo(int(lines.size()), int(lines.last().size()) + 1);
        }
        m_from->lineEdit()->selectAll();
        return;
    }
}

} // namespace millrace::ui
