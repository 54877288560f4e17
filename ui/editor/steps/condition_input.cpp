// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/condition_input.h"

#include "engine/base/literals.h"
#include "ui/common/message_filter/condition_form.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/undo_keys.h"

#include <QDropEvent>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QMimeData>
#include <QRegularExpression>
#include <QScopedValueRollback>

#include <algorithm>

namespace millrace::ui {

namespace {

bool fitsRuleBuilder(const WrittenCondition &condition)
{
    return condition.where.empty()
        && !mapping::FieldTest::of({}, condition.comparison).builderCondition().isEmpty();
}

} // namespace

ConditionInput::ConditionInput(StepField stepField, std::function<RuleContext()> context,
                               CompletionSource source, QWidget *parent)
    : StepInput(std::move(stepField), parent), m_readContext(std::move(context)),
      m_form(new ConditionForm(ConditionForm::Use::Rule, std::move(source),
                               {[this](const QString &text) { return m_syntax.isField(text); },
                                ConditionSyntax::Values::TextsAndScripts},
                               this))
{
    adopt(m_form);
    for (QWidget *control : m_form->findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        control->installEventFilter(this);
    m_form->setRepeating([this](const QString &name) { return standsForSeveral(name, m_context); });
    m_form->setMaximumWidth(scaled(560, this));
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_form, 1);
    layout->addStretch();

    connect(m_form, &ConditionForm::edited, this, [this] {
        const QScopedValueRollback editing(m_isEditing, true);
        Q_EMIT edited();
        if (!qobject_cast<QLineEdit *>(window()->focusWidget())) // A choice is complete at once.
            Q_EMIT left();
    });
    connect(m_form, &ConditionForm::editingFinished, this, &StepInput::left);
    connect(m_form, &ConditionForm::scriptRequested, this, &ConditionInput::scriptRequested);
}

void ConditionInput::updateContext()
{
    m_context = m_readContext();
    m_context.iterators.clear();
    m_syntax = ruleSyntaxIn(m_context);
}

bool ConditionInput::canShow(const PropertyTree &step)
{
    return step.child("fieldName") || step.child("fieldProblem") || step.trimmed("field").isEmpty();
}

void ConditionInput::read(const PropertyTree &step, const ChannelConfig &)
{
    updateContext();
    if (!canShow(step))
        return m_shown.reset();
    const QString text = step.string("field");
    if (std::exchange(m_shown, text) == text || m_isEditing)
        return;
    const bool hadFocus = isTyping();
    m_form->setText(text);
    if (hadFocus)
        m_form->setFocus();
}

QString ConditionInput::subject() const
{
    return m_form->findChild<QLineEdit *>(u"conditionSubject"_s)->text().trimmed();
}

QString ConditionInput::typedScript() const
{
    static const QRegularExpression script(uR"(\A(?:(?:msg|tmp)[\[.]|[\w$.]+\())"_s);
    const QString typed = subject();
    if (const std::optional<QString> name = variableIn(typed))
        return mapping::comparedValueCode({*name, ComparedValue::Kind::Variable});
    return typed.contains(script) && !isTestable(typed, m_context) ? typed : QString();
}

std::optional<StepProblem> ConditionInput::problem() const
{
    const Result<WrittenCondition> condition = m_form->condition();
    if (!typedScript().isEmpty()) {
        if (!condition || fitsRuleBuilder(*condition))
            return std::nullopt;
        return StepProblem{
            tr("A variable or an expression can only be compared with \"is\" or "
               "\"contains\", in its own case. Choose JavaScript… as the operator.")};
    }

    const QString name = condition ? condition->comparison.field : subject();
    const bool mayBeCondition = !condition && hasConditionOperator(name);
    if (!name.isEmpty() && !mayBeCondition && !isTestable(name, m_context)) {
        return StepProblem{tr("%1 is not a field of this message. Choose one from the list, or "
                              "JavaScript… as the operator.")
                               .arg(name)};
    }
    return condition ? std::nullopt : std::optional(StepProblem{condition.error().message});
}

void ConditionInput::write(PropertyTree &step) const
{
    const QString script = typedScript();
    if (script.isEmpty() || problem()) {
        const QString text = m_form->text();
        step.set("field",
                 (problem() && !text.isEmpty() ? mapping::refusedCode(text) : text).toUtf8());
        return;
    }

    // The form of a Rule Builder takes over.
    const Result<WrittenCondition> condition = m_form->condition();
    const auto test = condition ? mapping::FieldTest::of({}, condition->comparison)
                                : mapping::FieldTest{{}, ConditionTest::OneOf};
    step.set("field", script.toUtf8());
    step.set("condition", condition ? test.builderCondition() : "EQUALS");
    mapping::setComparedValues(step, test.values);
}

bool ConditionInput::isTyping() const
{
    return m_form->isAncestorOf(window()->focusWidget());
}

bool ConditionInput::awaitsEntry() const
{
    const auto isBlank = [](const QLineEdit *box) {
        return box->isVisible() && box->text().isEmpty();
    };
    return isTyping() && isTestable(subject(), m_context)
        && std::ranges::any_of(m_form->findChildren<QLineEdit *>(), isBlank);
}

// As text, a dragged field would be its JavaScript.
bool ConditionInput::takeDrop(QLineEdit &box, QEvent &event)
{
    auto *drop = dynamic_cast<QDropEvent *>(&event);
    const std::optional<FieldDrag> field = drop ? draggedField(*drop->mimeData()) : std::nullopt;
    if (!field)
        return false;
    drop->acceptProposedAction();
    if (event.type() != QEvent::Drop)
        return true;

    if (box.objectName() == u"conditionSubject")
        box.setText(ruleNameOf(*field, m_context.formats.inbound));
    else if (!field->shownValue.isEmpty())
        box.setText(quotedConstant(field->shownValue));
    Q_EMIT left();
    return true;
}

bool ConditionInput::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_form && event->type() == QEvent::ChildAdded)
        static_cast<QChildEvent *>(event)->child()->installEventFilter(this);
    if (auto *box = qobject_cast<QLineEdit *>(watched); box && takeDrop(*box, *event))
        return true;
    if (event->type() == QEvent::FocusIn) {
        updateContext(); // The sample may have changed.
        Q_EMIT entered();
    }
    if (event->type() == QEvent::FocusOut
        && static_cast<QFocusEvent *>(event)->reason() != Qt::PopupFocusReason)
        QMetaObject::invokeMethod(this, &StepInput::left, Qt::QueuedConnection);
    return forwardUndoShortcut(event);
}

} // namespace millrace::ui

#include "moc_condition_input.cpp"
