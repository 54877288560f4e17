// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/condition_form.h"

#include "engine/base/literals.h"
#include "engine/model/matching/condition_operators.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "ui/common/core/message_text.h"
#include "ui/common/message_filter/search_completer.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/link_button.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QToolButton>

namespace millrace::ui {

namespace {

constexpr int testsEmptinessRole = Qt::UserRole + 1;

bool isSegmentName(const QString &text)
{
    static const QRegularExpression segment(uR"(\A[A-Z][A-Z\d]{1,2}(?:\[\d+\])?\z)"_s);
    return text.contains(segment);
}

// As after `matches` in a label, such a text is one pattern with its commas and stars.
bool isBarePattern(const QString &text)
{
    return !QStringView(u"\"'=").contains(text.front()) && !variableIn(text);
}

QComboBox *createOperatorPicker(const WrittenComparison &comparison)
{
    using enum ConditionTest;
    auto *picker = new QComboBox;
    picker->setMaxVisibleItems(22);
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
    QComboBox *quantifier = nullptr;
    QLineEdit *subject = nullptr;
    QComboBox *test = nullptr;
    QLineEdit *values = nullptr;
    QCheckBox *anyCase = nullptr; ///< A search shows it only if the condition came with it.
    QToolButton *remove = nullptr;
    QString quantifiedField; ///< The subject that came with a quantifier.
    bool isQuantifierChosen = false; ///< Otherwise it follows the operator.
    int testIndex = 0; ///< The last entry of `test` that is an operator.

    QWidgetList widgets() const
    {
        return {lead, quantifier, subject, test, values, anyCase, remove};
    }
    ConditionTest chosenTest() const { return ConditionTest(test->currentData().toInt()); }
    bool testsEmptiness() const { return test->currentData(testsEmptinessRole).toBool(); }
    QString typedSubject() const { return subject->text().trimmed(); }
    bool namesPath() const
    {
        const QString path = withDashedFields(typedSubject());
        return path.isEmpty() || FieldSelector::pathLength(path) > 0 || isSegmentName(path);
    }
    QString stagePrefix() const { return stage ? stage->currentData().toString() : QString(); }
    QString field() const { return (namesPath() ? stagePrefix() : QString()) + typedSubject(); }
};

ConditionForm::ConditionForm(Use use, CompletionSource source, ConditionSyntax syntax,
                             QWidget *parent)
    : QWidget(parent), m_use(use), m_source(std::move(source)), m_syntax(std::move(syntax)),
      m_grid(new QGridLayout)
{
    auto *add = new LinkButton(
        use == Use::Search ? tr("+ Only where another part is…") : tr("+ where"), this);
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
    if (use == Use::Search)
        layout->addWidget(add, 0, Qt::AlignLeft);
    else
        m_grid->setColumnStretch(2, 1);
    add->setHidden(use == Use::Selection);
    m_grid->setSpacing(scaled(use == Use::Search ? 8 : 6, this));
    setCondition({});
}

ConditionForm::~ConditionForm() = default;

void ConditionForm::setRepeating(std::function<bool(const QString &)> repeats)
{
    m_repeats = std::move(repeats);
    updateRows();
}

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

void ConditionForm::setText(const QString &text)
{
    if (const Result<WrittenCondition> whole = parseCondition(text, m_syntax))
        return setCondition(*whole);

    setCondition({{text}});
    const std::vector<WrittenOperator> operators = conditionOperatorsIn(text);
    if (operators.empty() || splitOutsideQuotes(text, u" where "_s).size() > 1)
        return;

    // The values are missing or refused, so the parser gets one in their place.
    const WrittenOperator &first = operators.front();
    const Result<WrittenCondition> start = parseCondition(text.first(first.end) + u" 1"_s,
                                                          m_syntax);
    if (!start)
        return;
    setCondition(*start);
    const QSignalBlocker blocker(this);
    m_rows.front()->values->setText(text.sliced(first.end).trimmed());
}

QString ConditionForm::text() const
{
    if (const Result<WrittenCondition> whole = condition())
        return conditionLabel(*whole);
    if (hasConditionAsSubject())
        return m_rows.front()->typedSubject();

    QStringList words;
    for (const std::unique_ptr<Row> &row : m_rows) {
        if (row->typedSubject().isEmpty())
            continue;
        if (const auto *joint = qobject_cast<QLabel *>(row->lead))
            words << joint->text();
        if (row->isQuantifierChosen)
            words << row->quantifier->currentText();
        words << row->field() << row->test->currentText();
        if (!row->testsEmptiness())
            words << row->values->text();
    }
    return words.join(u' ').trimmed();
}

bool ConditionForm::isSubject(const QString &text) const
{
    return m_syntax.isField(text) || isSegmentName(text) || variableIn(text);
}

bool ConditionForm::hasConditionAsSubject() const
{
    const QString typed = m_rows.front()->typedSubject();
    if (m_use == Use::Search || isSubject(typed))
        return false;
    const QString head = splitOutsideQuotes(typed, u" where "_s).front();
    const Result<WrittenCondition> read = parseCondition(
        head, {m_syntax.isField, ConditionSyntax::Values::AlwaysTexts});
    return isSubject(head) || (read && isSubject(read->comparison.field));
}

// Moves a whole condition that was typed as the subject into the pickers.
void ConditionForm::spreadSubject()
{
    if (!hasConditionAsSubject())
        return;
    const Row &first = *m_rows.front();
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    const QStringList parts = splitOutsideQuotes(first.typedSubject(), u" where "_s);
    if (const Result<WrittenCondition> whole = condition()) {
        setCondition(*whole);
    } else if (const auto where = parseSelections(parts.value(1), m_syntax);
               where && isSubject(parts.front()) && m_use == Use::Rule) {
        setCondition({{parts.front(), first.chosenTest()}, *where});
        Row &row = *m_rows.front();
        const QSignalBlocker blocker(this);
        row.test->setCurrentIndex(row.test->findData(int(row.chosenTest())));
    } else {
        return;
    }
    if (hadFocus)
        setFocus(Qt::OtherFocusReason);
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
    row.quantifier = named(new QComboBox, u"conditionQuantifier"_s, tr("Which values"));
    row.quantifier->addItem(u"any"_s, int(Quantifier::Any));
    row.quantifier->addItem(u"every"_s, int(Quantifier::Every));
    row.quantifier->setToolTip(tr("Which of the field's values must meet the condition. A missing "
                                  "field counts as one empty value."));
    if (comparison.quantifier) {
        row.quantifier->setCurrentIndex(row.quantifier->findData(int(*comparison.quantifier)));
        row.quantifiedField = comparison.field;
        row.isQuantifierChosen = m_use == Use::Search
            || comparison.quantifier != comparison.usualQuantifier();
    }

    row.subject = named(new QLineEdit, u"conditionSubject"_s, tr("Field"));
    row.subject->setPlaceholderText(tr("Field or its name"));
    row.subject->setMinimumWidth(scaled(m_use == Use::Search ? 150 : 70, this));
    row.test = named(createOperatorPicker(comparison), u"conditionOperator"_s, tr("Operator"));
    row.values = named(new QLineEdit, u"conditionValues"_s, tr("Values"));
    row.values->setPlaceholderText(tr("Values, with commas between"));
    row.values->setMinimumWidth(scaled(m_use == Use::Search ? 220 : 70, this));
    row.values->setMaxLength(std::numeric_limits<int>::max());
    row.values->setText(typedValues(comparison));
    row.testIndex = row.test->currentIndex();
    if (m_use == Use::Rule && m_rows.size() == 1)
        row.test->addItem(tr("JavaScript…"));
    if (m_use != Use::Search || comparison.letterCase == LetterCase::Ignored) {
        row.anyCase = named(new QCheckBox(anyCaseWords.toString()), u"conditionAnyCase"_s,
                            tr("Ignore case"));
        row.anyCase->setChecked(comparison.letterCase == LetterCase::Ignored);
    }
    setSubject(row, comparison.field);
    addCompleters(row);
    placeRow(row);
    connectRow(row);
    updateRows();
    updateTabOrder();
    return row;
}

// Beside a table, there is room only for the values in a second line.
void ConditionForm::placeRow(const Row &row)
{
    const int line = m_grid->rowCount();
    if (m_use == Use::Search) {
        int column = 0;
        for (QWidget *widget : row.widgets()) {
            if (widget)
                m_grid->addWidget(widget, line, column);
            ++column;
        }
        return;
    }

    const int first = row.lead ? 1 : 0;
    if (row.lead)
        m_grid->addWidget(row.lead, line, 0);
    auto *subject = new QHBoxLayout;
    subject->addWidget(row.quantifier);
    subject->addWidget(row.subject, 1);
    connect(row.subject, &QObject::destroyed, subject, &QObject::deleteLater);
    m_grid->addLayout(subject, line, first, 1, 3 - first);
    row.test->setMinimumWidth(scaled(100, this));
    m_grid->addWidget(row.test, line, 3);
    m_grid->removeWidget(row.remove ? row.remove : m_addSelection);
    m_grid->addWidget(row.remove ? row.remove : m_addSelection, line, 4);
    m_grid->addWidget(row.values, line + 1, first, 1, 3 - first);
    m_grid->addWidget(row.anyCase, line + 1, 3, 1, 2);
}

void ConditionForm::connectRow(Row &row)
{
    const auto noteEdit = [this] {
        updateRows();
        Q_EMIT edited();
    };
    if (row.stage)
        connect(row.stage, &QComboBox::currentIndexChanged, this, noteEdit);
    if (row.anyCase)
        connect(row.anyCase, &QCheckBox::toggled, this, noteEdit);
    connect(row.quantifier, &QComboBox::currentIndexChanged, this, [&row, noteEdit] {
        row.isQuantifierChosen = true;
        noteEdit();
    });
    connect(row.test, &QComboBox::currentIndexChanged, this, [this, &row, noteEdit](int index) {
        if (row.test->itemData(index).isValid()) {
            row.testIndex = index;
            return noteEdit();
        }
        const QSignalBlocker blocker(row.test);
        row.test->setCurrentIndex(row.testIndex);
        Q_EMIT scriptRequested();
    });

    for (const QLineEdit *field : {row.subject, row.values}) {
        connect(field, &QLineEdit::textChanged, this, noteEdit);
        // The rows must not be replaced while the focus is on its way from one box to the next.
        connect(
            field, &QLineEdit::editingFinished, this,
            [this] {
                spreadSubject();
                Q_EMIT editingFinished();
            },
            Qt::QueuedConnection);
    }
}

// A new widget would otherwise be the last of its window. The link has kept the form's place.
void ConditionForm::updateTabOrder()
{
    QWidget *previous = m_addSelection;
    for (const std::unique_ptr<Row> &row : m_rows) {
        for (QWidget *widget : row->widgets()) {
            if (widget && widget->focusPolicy() != Qt::NoFocus)
                setTabOrder(std::exchange(previous, widget), widget);
        }
    }
    setTabOrder(previous, m_addSelection);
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
        row.values->setHidden(row.testsEmptiness() && m_use != Use::Search);
        if (row.anyCase)
            row.anyCase->setHidden(row.testsEmptiness() || !dependsOnLetterCase(row.chosenTest()));

        const bool repeats = index == 0 && m_repeats && m_repeats(row.field());
        const bool cameWithQuantifier = !row.quantifiedField.isEmpty()
            && row.quantifiedField == row.field();
        row.quantifier->setHidden(!row.isQuantifierChosen && !repeats && !cameWithQuantifier);
        if (!row.isQuantifierChosen) {
            WrittenComparison usual{{}, row.chosenTest()};
            usual.setTexts({row.testsEmptiness() ? QString() : u"x"_s});
            const QSignalBlocker blocker(row.quantifier);
            row.quantifier->setCurrentIndex(row.quantifier->findData(int(usual.usualQuantifier())));
        }
        if (row.stage)
            row.stage->setEnabled(row.namesPath());
        if (auto *word = qobject_cast<QLabel *>(row.lead)) {
            word->setText(index == 1 ? u"where"_s : u"and"_s);
            word->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        }
    }
    m_addSelection->setEnabled(m_use != Use::Search || m_rows.front()->namesPath());
}

Result<WrittenComparison> ConditionForm::comparisonOf(const Row &row) const
{
    const QString values = row.values->text().trimmed();
    if (row.typedSubject().isEmpty())
        return Error{ErrorCode::Invalid, tr("Choose a field.")};
    if (values.isEmpty() && !row.testsEmptiness())
        return Error{ErrorCode::Invalid, tr("%1 needs a value.").arg(row.typedSubject())};

    WrittenComparison comparison{row.field(), row.chosenTest()};
    if (row.testsEmptiness()) {
        comparison.setTexts({QString()});
    } else if (positiveOf(comparison.test) == ConditionTest::Matches && isBarePattern(values)) {
        comparison.setTexts({values});
    } else {
        ASSIGN_OR_RETURN(comparison.values, parseComparedValues(values, m_syntax));
    }
    if (!row.quantifier->isHidden())
        comparison.quantifier = Quantifier(row.quantifier->currentData().toInt());
    if (row.anyCase && !row.anyCase->isHidden() && row.anyCase->isChecked())
        comparison.letterCase = LetterCase::Ignored;
    return comparison;
}

Result<WrittenCondition> ConditionForm::condition() const
{
    if (hasConditionAsSubject()) {
        const Row &first = *m_rows.front();
        const QStringList parts = splitOutsideQuotes(first.typedSubject(), u" where "_s);
        WrittenCondition whole;
        if (isSubject(parts.front())) {
            ASSIGN_OR_RETURN(whole.where,
                             parseSelections(parts.mid(1).join(u" where "_s), m_syntax));
            ASSIGN_OR_RETURN(whole.comparison, comparisonOf(first));
            whole.comparison.field = parts.front();
        } else {
            ASSIGN_OR_RETURN(whole, parseCondition(first.typedSubject(), m_syntax));
        }
        if (m_use == Use::Selection && !whole.where.empty())
            return Error{ErrorCode::Invalid, tr("This selects by one comparison.")};
        return whole;
    }

    std::vector<WrittenComparison> comparisons;
    for (const std::unique_ptr<Row> &row : m_rows) {
        const bool isBlank = row->typedSubject().isEmpty()
            && row->values->text().trimmed().isEmpty();
        if (!isBlank || comparisons.empty()) {
            ASSIGN_OR_RETURN(comparisons.emplace_back(), comparisonOf(*row));
        }
    }
    return WrittenCondition{comparisons.front(), {comparisons.begin() + 1, comparisons.end()}};
}

} // namespace millrace::ui

#include "moc_condition_form.cpp"
