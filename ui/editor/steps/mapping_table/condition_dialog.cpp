// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/condition_dialog.h"

#include "engine/authoring/mapping/field_rule.h"
#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/steps/step_inputs.h"
#include "ui/editor/steps/typed_values.h"

#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>

namespace millrace::ui {

namespace {

// The inputs edit a Rule Builder that stands for the condition.
class ConditionDialog : public Dialog
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ConditionDialog)

public:
    ConditionDialog(const std::optional<mapping::Condition> &present, FieldLookup lookup,
                    QWidget *parent, ApplyCondition apply)
        : Dialog(parent), m_lookup(std::move(lookup)), m_apply(std::move(apply)),
          m_form(new QFormLayout(this)), m_error(new ErrorLine(this))
    {
        setObjectName(u"conditionDialog"_s);
        setAttribute(Qt::WA_DeleteOnClose);
        setWindowTitle(tr("Only if"));
        setMinimumWidth(scaled(460, this));
        m_rule.set("condition", "EQUALS");
        m_rule.set("fieldName", {});
        if (present)
            start(*present);
        addInputs();
        m_error->setObjectName(u"conditionError"_s);
        m_error->hide();
        m_form->addRow(m_error);
        addButtons(present);
        showRule();
        m_inputs.front()->setFocus();
    }

private:
    void start(const mapping::Condition &condition)
    {
        const WrittenCondition written = writtenCondition(condition, m_lookup.format);
        const WrittenComparison &comparison = written.comparison;
        const QString where = written.where.empty()
            ? QString()
            : QString(u" where "_s + selectionsLabel(written.where));
        const mapping::FieldTest test = mapping::FieldTest::of({}, comparison);
        m_rule.set("field", QString(comparison.field + where).toUtf8());
        m_rule.set("condition", test.condition);
        mapping::setComparedValues(m_rule, test.values);
        if (comparison.quantifier != comparison.usualQuantifier())
            m_chosen = comparison.quantifier;
    }

    void addInputs()
    {
        for (StepField field : stepFields(StepKind::RuleBuilder, StepPart::Filter)) {
            // A position is typed as part of the field.
            std::erase_if(field.choices,
                          [](const PropertyChoice &choice) { return choice.value == "POSITION"; });
            field.help.clear();
            StepInput *input = m_inputs.emplace_back(makeStepInput(field, this));
            m_form->addRow(field.label, input);
            connect(input, &StepInput::edited, this, [this, input] {
                input->write(m_rule);
                if (input->field().path == "items") {
                    m_chosen = m_rule.value("items") == "ANY" ? mapping::Quantifier::Any
                                                              : mapping::Quantifier::Every;
                }
                showRule();
            });
        }
    }

    void addButtons(const std::optional<mapping::Condition> &present)
    {
        auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
        buttons->button(QDialogButtonBox::Ok)->setObjectName(u"conditionOk"_s);
        buttons->button(QDialogButtonBox::Ok)->setDefault(true);
        if (present) {
            QPushButton *remove = buttons->addButton(tr("Remove the condition"),
                                                     QDialogButtonBox::ResetRole);
            remove->setAutoDefault(false);
            connect(remove, &QPushButton::clicked, this, [this] { finish(m_apply({})); });
        }
        connect(buttons, &QDialogButtonBox::accepted, this, [this] {
            m_inputs.front()->setFocus(); // Commits a value that is being typed.
            const Result<mapping::Condition> typed = condition();
            finish(typed ? m_apply(*typed) : Result<void>(typed.error()));
        });
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        m_form->addRow(buttons);
    }

    Result<mapping::Condition> condition() const
    {
        const QString typed = m_rule.trimmed("field");
        const QStringList parts = splitOutsideQuotes(typed, u" where "_s);
        if (hasConditionOperator(parts.front())
            && !conditionSyntaxFor(m_lookup).isField(parts.front()))
            return readCondition(typed, m_lookup);

        const mapping::FieldTest test{
            {}, m_rule.value("condition"), mapping::comparedValuesOf(m_rule)};
        WrittenComparison comparison = test.comparison();
        for (const ComparedValue &value : comparison.values) {
            if (const std::optional<QString> reason = refusedRuleValue(value.text))
                return Error{ErrorCode::Invalid, *reason};
        }
        comparison.field = parts.front();
        comparison.quantifier = m_chosen;
        return readCondition(
            (QStringList(conditionLabel({comparison})) + parts.mid(1)).join(u" where "_s),
            m_lookup);
    }

    void showRule()
    {
        // Only HL7 says which fields cannot repeat.
        const Result<mapping::Condition> typed = condition();
        QByteArray items;
        if (typed && !typed->subject.field.empty()
            && (m_lookup.format.kind != mapping::Format::Kind::Hl7
                || writtenCondition(*typed, m_lookup.format).comparison.quantifier))
            items = typed->quantifier == mapping::Quantifier::Any ? "ANY" : "EVERY";
        m_rule.set("items", items);

        for (StepInput *input : m_inputs) {
            const bool applies = isShown(input->field(), m_rule);
            if (applies)
                input->read(m_rule, {});
            m_form->setRowVisible(input, applies);
        }
    }

    void finish(const Result<void> &applied)
    {
        if (applied)
            return accept();
        m_error->setText(applied.error().message);
        m_error->show();
    }

    const FieldLookup m_lookup;
    const ApplyCondition m_apply;
    PropertyTree m_rule = newStep(StepKind::RuleBuilder, StepPart::Filter);
    std::optional<mapping::Quantifier> m_chosen;
    QFormLayout *m_form;
    ErrorLine *m_error;
    std::vector<StepInput *> m_inputs;
};

} // namespace

void askForCondition(const std::optional<mapping::Condition> &present, const FieldLookup &lookup,
                     QWidget *parent, const ApplyCondition &apply)
{
    (new ConditionDialog(present, lookup, parent, apply))->open();
}

} // namespace millrace::ui
