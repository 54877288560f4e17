// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/condition_form.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "ui/common/core/message_text.h"
#include "ui/common/message_filter/search_completer.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/link_button.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QToolButton>

namespace millrace::ui {

namespace {

constexpr int testsEmptinessRole = Qt::UserRole + 1;

QComboBox *createOperatorPicker(const WrittenComparison &comparison)
{
    using enum ConditionTest;
    auto *picker = new QComboBox;
    picker->setMaxVisibleItems(20);
    const auto add = [picker](const QString &text, ConditionTest test, const QVariant &isEmpty) {
        picker->addItem(text, int(test));
        picker->setItemData(picker->count() - 1, isEmpty, testsEmptinessRole);
    };
    for (int number = 0; number <= int(NotAtLeast); ++number) {
        const auto test = ConditionTest(number);
        // `not <` is rarely wanted, since it also holds for what is no number.
        if (!isOrdering(test) || !isNegative(test) || test == comparison.test)
            add(conditionTestText(test), test, false);
        if (test == NoneOf) {
            add(conditionTestText(OneOf) + u" empty"_s, OneOf, true);
            add(conditionTestText(NoneOf) + u" empty"_s, NoneOf, true);
        }
    }
    const bool testsEmptiness = comparison.testsEmptiness() && !comparison.field.isEmpty();
    for (int index = 0; index < picker->count(); ++index) {
        if (picker->itemData(index) == int(comparison.test)
            && picker->itemData(index, testsEmptinessRole) == testsEmptiness)
            picker->setCurrentIndex(index);
    }
    return picker;
}

QString typedValues(const WrittenComparison &comparison)
{
    QStringList labels;
    for (const ComparedValue &value : comparison.values)
        labels += comparedValueLabel(value);
    return comparison.testsEmptiness() ? QString() : labels.join(u", "_s);
}

} // namespace

// The controls of one comparison.
struct ConditionForm::Row
{
    QWidget *lead = nullptr; ///< The stage in the first row, and `where` or `and` in the others.
    QComboBox *stage = nullptr;
    QComboBox *quantifier = nullptr; ///< Null unless the condition came with one.
    QLineEdit *subject = nullptr;
    QComboBox *test = nullptr;
    QLineEdit *values = nullptr;
    QToolButton *remove = nullptr;

    QWidgetList widgets() const { return {lead, quantifier, subject, test, values, remove}; }
    bool testsEmptiness() const { return test->currentData(testsEmptinessRole).toBool(); }
    QString typedSubject() const { return subject->text().trimmed(); }
    bool namesPath() const
    {
        static const QRegularExpression segment(uR"(\A[A-Z][A-Z\d]{1,2}(?:\[\d+\])?\z)"_s);
        const QString path = withDashedFields(typedSubject());
        return path.isEmpty() || FieldSelector::pathLength(path) > 0 || path.contains(segment);
    }
    QString stagePrefix() const { return stage ? stage->currentData().toString() : QString(); }
    QString field() const { return (namesPath() ? stagePrefix() : QString()) + typedSubject(); }
};

ConditionForm::ConditionForm(Use use, CompletionSource source, ConditionSyntax syntax,
                             QWidget *parent)
    : QWidget(parent), m_use(use), m_source(std::move(source)), m_syntax(std::move(syntax)),
      m_grid(new QGridLayout)
{
    auto *add = new LinkButton(tr("+ Only where another part is…"));
    add->setObjectName(u"addSelection"_s);
    add->setToolTip(tr("Test only the segments or repetitions that meet another condition"));
    m_addSelection = add;
    connect(add, &QAbstractButton::clicked, this, [this] {
        addRow({}).subject->setFocus(Qt::OtherFocusReason);
        Q_EMIT edited();
    });

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(m_grid);
    layout->addWidget(add, 0, Qt::AlignLeft);
    m_grid->setSpacing(scaled(8, this));
    setCondition({});
}

ConditionForm::~ConditionForm() = default;

void ConditionForm::setCondition(const WrittenCondition &condition)
{
    while (!m_rows.empty())
        removeRow(*m_rows.back());
    const Row &first = addRow(condition.comparison);
    for (const WrittenComparison &selection : condition.where)
        addRow(selection);
    const bool startsWithSubject = first.typedSubject().isEmpty() || first.testsEmptiness();
    setFocusProxy(startsWithSubject ? first.subject : first.values);
}

void ConditionForm::fillStages(Row &row) const
{
    using enum ContentType;
    const auto add = [&row](const QString &text, const StagedField &stage) {
        row.stage->addItem(text, stage.toString());
    };
    add(contentLabel(Raw), {});
    for (const ContentType type : {Transformed, Encoded, Sent, Response})
        add(contentLabel(type), {{}, {type}});
    for (const ConnectorConfig &destination : m_source.channel.destinations) {
        add(tr("Sent to %1").arg(destination.name),
            {{}, {Sent}, nameInStage(m_source.channel, destination.metaDataId)});
    }
    row.stage->addItem(tr("Any stage"), u"all:"_s);
    row.stage->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    row.stage->setMinimumContentsLength(12);
}

void ConditionForm::setSubject(Row &row, const QString &field)
{
    const QString path = StagedField::parse(field).path;
    row.subject->setText(row.stage ? path : field);
    if (!row.stage)
        return;

    const QString prefix = field.chopped(path.size());
    if (row.stage->findData(prefix) < 0)
        row.stage->addItem(prefix.chopped(1), prefix);
    row.stage->setCurrentIndex(row.stage->findData(prefix));
}

ConditionForm::Row &ConditionForm::addRow(const WrittenComparison &comparison)
{
    Row &row = *m_rows.emplace_back(std::make_unique<Row>());
    const auto named = [](auto *widget, const QString &objectName, const QString &name) {
        widget->setObjectName(objectName);
        widget->setAccessibleName(name);
        return widget;
    };
    if (m_rows.size() > 1) {
        row.lead = new QLabel;
        row.remove = named(new QToolButton, u"removeSelection"_s, tr("Remove this row"));
        row.remove->setIcon(icon(u"close"_s, Token::Text2));
        row.remove->setToolTip(row.remove->accessibleName());
        connect(row.remove, &QAbstractButton::clicked, this, [this, &row] {
            setFocus(Qt::OtherFocusReason);
            removeRow(row);
            updateRows();
            Q_EMIT edited();
        });
    } else if (m_use == Use::Search) {
        row.lead = row.stage = named(new QComboBox, u"conditionStage"_s, tr("Stage"));
        fillStages(row);
    }
    if (comparison.quantifier && comparison.quantifier != Quantifier::First) {
        row.quantifier = named(new QComboBox, u"conditionQuantifier"_s, tr("Which values"));
        row.quantifier->addItem(u"any"_s, int(Quantifier::Any));
        row.quantifier->addItem(u"every"_s, int(Quantifier::Every));
        row.quantifier->setCurrentIndex(row.quantifier->findData(int(*comparison.quantifier)));
    }

    row.subject = named(new QLineEdit, u"conditionSubject"_s, tr("Field"));
    row.subject->setPlaceholderText(tr("Field or its name"));
    row.subject->setMinimumWidth(scaled(150, this));
    row.test = named(createOperatorPicker(comparison), u"conditionOperator"_s, tr("Operator"));
    row.values = named(new QLineEdit, u"conditionValues"_s, tr("Values"));
    row.values->setPlaceholderText(tr("Values, with commas between"));
    row.values->setMinimumWidth(scaled(220, this));
    row.values->setMaxLength(std::numeric_limits<int>::max());
    row.values->setText(typedValues(comparison));
    setSubject(row, comparison.field);
    addCompleters(row);

    const int line = m_grid->rowCount();
    int column = 0;
    for (QWidget *widget : row.widgets()) {
        if (widget)
            m_grid->addWidget(widget, line, column);
        ++column;
    }
    const auto noteEdit = [this] {
        updateRows();
        Q_EMIT edited();
    };
    for (const QComboBox *picker : {row.stage, row.quantifier, row.test}) {
        if (picker)
            connect(picker, &QComboBox::currentIndexChanged, this, noteEdit);
    }
    for (const QLineEdit *field : {row.subject, row.values})
        connect(field, &QLineEdit::textChanged, this, noteEdit);
    updateRows();
    return row;
}

void ConditionForm::addCompleters(Row &row)
{
    using Wanted = CompletionPoint::Wanted;
    const Wanted wanted = row.stage ? Wanted::Subjects : Wanted::Fields;
    auto *values = new SearchCompleter(row.values, m_source, [this, &row] {
        const QString stage = row.stage ? QString() : m_rows.front()->stagePrefix();
        return valuePoint(stage + row.field(), row.values->text());
    });
    connect(values, &SearchCompleter::chosen, this,
            [this, &row](const CompletionPoint &point, const FilterChoice &choice) {
                takeValue(row, point, choice);
            });

    const auto *subjects = new SearchCompleter(row.subject, m_source, [&row, wanted] {
        return CompletionPoint{wanted, row.typedSubject()};
    });
    connect(subjects, &SearchCompleter::chosen, this,
            [this, &row, values](const CompletionPoint &, const FilterChoice &choice) {
                const StagedField field = StagedField::parse(choice.word);
                if (row.stage && !field.types.empty())
                    setSubject(row, choice.word);
                else
                    row.subject->setText(field.path);
                if (row.testsEmptiness())
                    return;
                row.values->clear();
                row.values->setFocus(Qt::OtherFocusReason);
                values->open();
            });
}

// The engine knows which component has the value, and which `where` selects its segment.
void ConditionForm::takeValue(Row &row, const CompletionPoint &point, const FilterChoice &choice)
{
    row.values->setText(row.values->text().first(point.start) + quotedConstant(choice.word));
    const std::vector<SearchTerm> known = splitSearch(choice.inserted, m_source.channel);
    if (point.start > 0 || known.size() != 1 || known.front().kind != SearchTerm::Kind::Field)
        return;

    const WrittenCondition &condition = known.front().condition;
    row.subject->setText(StagedField::parse(condition.comparison.field).path);
    if (m_rows.size() > 1)
        return;
    for (const WrittenComparison &selection : condition.where)
        addRow(selection);
}

void ConditionForm::removeRow(const Row &row)
{
    for (QWidget *widget : row.widgets()) {
        if (!widget)
            continue;
        qDeleteAll(widget->findChildren<SearchCompleter *>()); // They refer to the row.
        widget->disconnect(this);
        widget->setObjectName({});
        widget->hide();
        widget->deleteLater();
    }
    std::erase_if(m_rows, [&row](const auto &each) { return each.get() == &row; });
}

void ConditionForm::updateRows()
{
    for (size_t index = 0; index < m_rows.size(); ++index) {
        const Row &row = *m_rows[index];
        row.values->setEnabled(!row.testsEmptiness());
        if (row.stage)
            row.stage->setEnabled(row.namesPath());
        if (auto *word = qobject_cast<QLabel *>(row.lead)) {
            word->setText(index == 1 ? u"where"_s : u"and"_s);
            word->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        }
    }
    m_addSelection->setEnabled(m_rows.front()->namesPath());
}

Result<WrittenCondition> ConditionForm::condition() const
{
    std::vector<WrittenComparison> comparisons;
    for (const std::unique_ptr<Row> &row : m_rows) {
        const bool hasValues = !row->values->text().trimmed().isEmpty();
        if (row->typedSubject().isEmpty() && !hasValues && !comparisons.empty())
            continue;
        if (row->typedSubject().isEmpty())
            return Error{ErrorCode::Invalid, tr("Choose a field.")};
        if (!hasValues && !row->testsEmptiness())
            return Error{ErrorCode::Invalid, tr("%1 needs a value.").arg(row->typedSubject())};

        WrittenComparison comparison{row->field(), ConditionTest(row->test->currentData().toInt())};
        if (row->quantifier)
            comparison.quantifier = Quantifier(row->quantifier->currentData().toInt());
        if (row->testsEmptiness()) {
            comparison.setTexts({QString()});
        } else {
            ASSIGN_OR_RETURN(comparison.values, parseComparedValues(row->values->text(), m_syntax));
        }
        comparisons.push_back(std::move(comparison));
    }
    return WrittenCondition{comparisons.front(), {comparisons.begin() + 1, comparisons.end()}};
}

} // namespace millrace::ui

#include "moc_condition_form.cpp"
