// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/form_dialog.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/widgets/error_line.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDoubleSpinBox>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMetaProperty>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTabWidget>

#include <algorithm>
#include <cmath>

namespace millrace::ui {

namespace {

constexpr qint64 maxNumber = 999'999'999'999'999; // A double holds it exactly.

// Makes its window grow, which text that wraps does not do by itself.
class WholeErrorLine : public ErrorLine
{
public:
    using ErrorLine::ErrorLine;

protected:
    bool event(QEvent *event) override
    {
        if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
            // Later, because a resize within the one that precedes showing does not reach the text.
            QMetaObject::invokeMethod(
                this, [this] { setMinimumHeight(heightForWidth(width())); }, Qt::QueuedConnection);
        return ErrorLine::event(event);
    }
};

} // namespace

FormDialog::FormDialog(const QString &title, QWidget *parent)
    : Dialog(parent), m_form(new QGridLayout), m_error(new ErrorLine(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    auto *layout = new QVBoxLayout(this);
    layout->addStrut(scaled(480, this));
    layout->addLayout(m_form, 1);
    layout->addWidget(m_error);
    m_error->hide();
}

void FormDialog::addRow(const QString &label, QWidget *field)
{
    Row &row = m_rows[field] = {m_form, m_form->rowCount() + 1};
    m_form->addWidget(field, row.index, 1);
    m_form->setColumnStretch(1, 1);
    if (label.isEmpty())
        return;
    field->setAccessibleName(label);
    row.label = new QLabel(label, field->parentWidget());
    row.label->setBuddy(field);
    const bool isTall = field->sizePolicy().verticalPolicy() == QSizePolicy::Expanding;
    m_form->addWidget(row.label, row.index, 0, isTall ? Qt::AlignTop : Qt::Alignment());
}

void FormDialog::addSection(const QString &title)
{
    if (!m_sections) {
        m_sections = new QTabWidget(this);
        m_sections->setAccessibleName(tr("Sections"));
        m_sections->setUsesScrollButtons(false);
        static_cast<QBoxLayout *>(layout())->addStrut(scaled(600, this));
        m_form->addWidget(m_sections, 0, 0);
    }
    auto *section = new QWidget(m_sections);
    m_form = new QGridLayout;
    auto *column = new QVBoxLayout(section);
    column->addLayout(m_form);
    column->addStretch();
    m_sections->addTab(section, title);
}

QLineEdit *FormDialog::addText(const QString &label, QString &value, const QString &hint)
{
    auto *field = new QLineEdit(value, this);
    field->setPlaceholderText(hint);
    connect(field, &QLineEdit::textChanged, this, [this, field, &value](const QString &text) {
        value = text;
        reviewExcept(field);
    });
    connect(field, &QLineEdit::editingFinished, this, [this] {
        if (isVisible()) // Also emitted while the dialog closes.
            review();
    });
    addRow(label, field);
    return field;
}

QWidget *FormDialog::addNumber(const QString &label, qint64 &value, qint64 minimum)
{
    return addSpinBox(label, value, minimum, maxNumber,
                      [&value](qint64 number) { value = number; });
}

QWidget *FormDialog::addNumber(const QString &label, int &value, int minimum, int maximum)
{
    return addSpinBox(label, value, minimum, maximum,
                      [&value](qint64 number) { value = int(number); });
}

QWidget *FormDialog::addSpinBox(const QString &label, qint64 value, qint64 minimum, qint64 maximum,
                                const std::function<void(qint64)> &set)
{
    auto *field = new QDoubleSpinBox(this); // QSpinBox ends at 2 GB.
    field->setDecimals(0);
    field->setRange(double(minimum), double(maximum));
    field->setValue(double(value));
    if (minimum < 0) {
        field->setSpecialValueText(tr("Unlimited"));
        field->setToolTip(tr("Enter -1 for no limit."));
    }
    connect(field, &QDoubleSpinBox::valueChanged, this, [this, set](double number) {
        set(qint64(number));
        review();
    });
    addRow(label, field);
    return field;
}

QWidget *FormDialog::addSize(const QString &label, qint64 &value)
{
    auto *field = new QWidget(this);
    auto *number = new QDoubleSpinBox(field);
    auto *unit = new QComboBox(field);
    unit->addItems({tr("bytes"), u"KB"_s, u"MB"_s, u"GB"_s});
    int power = unit->count() - 1;
    while (value % (qint64(1) << 10 * power) != 0)
        --power;
    unit->setCurrentIndex(power);
    unit->setAccessibleName(tr("Unit"));
    number->setDecimals(0);
    number->setRange(0, maxNumber);
    number->setValue(double(value >> 10 * power));
    number->setAccessibleName(label);
    const auto set = [this, number, unit, &value] {
        value = qint64(
            std::min(std::ldexp(number->value(), 10 * unit->currentIndex()), double(maxNumber)));
        review();
    };

    connect(number, &QDoubleSpinBox::valueChanged, this, set);
    connect(unit, &QComboBox::currentIndexChanged, this, set);
    auto *row = new QHBoxLayout(field);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(number, 1);
    row->addWidget(unit);
    field->setFocusProxy(number);
    addRow(label, field);
    return field;
}

QWidget *FormDialog::addCheck(const QString &label, bool &value)
{
    auto *field = new QCheckBox(label, this);
    field->setChecked(value);
    connect(field, &QCheckBox::toggled, this, [this, &value](bool isOn) {
        value = isOn;
        review();
    });
    addRow({}, field);
    return field;
}

QWidget *FormDialog::addChoice(const QString &label, QString &value, const QStringList &names)
{
    std::vector<Choice> choices;
    for (const QString &name : names)
        choices.push_back({name, name});
    return addChoice(label, value, std::move(choices));
}

QWidget *FormDialog::addChoice(const QString &label, QString &value, std::vector<Choice> choices)
{
    const auto current = size_t(std::ranges::find(choices, value, &Choice::value)
                                - choices.begin());
    if (current == choices.size())
        choices.push_back({value, value});
    QStringList labels;
    for (const Choice &choice : choices)
        labels << choice.label;
    return addCombo(label, labels, int(current),
                    [&value, choices](int index) { value = choices[size_t(index)].value; });
}

QWidget *FormDialog::addCombo(const QString &label, const QStringList &items, int current,
                              const std::function<void(int)> &set)
{
    auto *field = new QComboBox(this);
    field->setMaximumWidth(scaled(800, this)); // An item can be a name of any length.
    field->addItems(items);
    field->setCurrentIndex(current);
    connect(field, &QComboBox::currentIndexChanged, this, [this, set](int index) {
        set(index);
        review();
    });
    addRow(label, field);
    return field;
}

QPlainTextEdit *FormDialog::addEditor(const QString &label, QByteArray &value)
{
    QPlainTextEdit *editor = makeContentEditor({}, label, this);
    editor->setPlainText(QString::fromUtf8(value));
    editor->setMinimumWidth(scaled(520, this));
    connect(editor, &QPlainTextEdit::textChanged, this,
            [&value, editor] { value = editedContent(*editor); });
    addRow(label, editor);
    return editor;
}

// The buttons are created last, so that they follow the fields in the tab order.
void FormDialog::openWithButtons(const QString &action, const std::function<void()> &submit)
{
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_submit = buttons->addButton(action, QDialogButtonBox::AcceptRole);
    m_submit->setObjectName(u"formSubmit"_s);
    m_submit->setDefault(true);
    m_request = submit;
    connect(buttons, &QDialogButtonBox::accepted, this, [this] {
        if (!checkBeforeSubmit())
            return;
        m_submit->setEnabled(false);
        if (m_checkVersion)
            m_checkVersion();
        else
            m_request();
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout()->addWidget(buttons);
    // Has room for all rows and a problem, so that the buttons stay in place when they appear.
    if (m_validate)
        resize(sizeHint() + QSize(0, 3 * fontMetrics().height()));
    review();
    open();
}

void FormDialog::showIf(QWidget *field, const std::function<bool()> &applies)
{
    m_rows.at(field).applies = applies;
}

void FormDialog::setValidator(const std::function<std::vector<Problem>()> &validate)
{
    m_validate = validate;
}

QWidget *FormDialog::shownField(const QString &name) const
{
    QWidget *field = name.isEmpty() ? nullptr : findChild<QWidget *>(name);
    const auto row = m_rows.find(field);
    return row != m_rows.end() && (!row->second.applies || row->second.applies()) ? field : nullptr;
}

void FormDialog::reviewExcept(const QWidget *beingTyped)
{
    for (const auto &[field, row] : m_rows) {
        if (!row.applies)
            continue;
        field->setVisible(row.applies());
        if (row.label)
            row.label->setVisible(row.applies());
    }

    if (!m_validate)
        return;
    m_error->hide();
    std::map<QWidget *, QString> texts;
    for (const Problem &problem : m_validate()) {
        QWidget *field = shownField(problem.field);
        if (!field || field == beingTyped)
            continue;
        const QMetaProperty value = field->metaObject()->userProperty();
        if (m_wasSubmitted || !value.isValid() || !value.read(field).toString().isEmpty())
            texts.emplace(field, problem.text);
    }

    for (const auto &[field, row] : m_rows)
        showProblem(field, texts[field]);
}

void FormDialog::showProblem(QWidget *field, const QString &text)
{
    Row &row = m_rows.at(field);
    if (!row.problem) {
        if (text.isEmpty())
            return;
        row.problem = new WholeErrorLine(field->parentWidget());
        row.problem->setObjectName(field->objectName() + u".problem"_s);
        row.form->addWidget(row.problem, row.index + 1, 1);
    }
    row.problem->setText(text);
    row.problem->setVisible(!text.isEmpty());
    field->setProperty("invalid", !text.isEmpty());
    field->setAccessibleDescription(text);
    field->update();
}

bool FormDialog::checkBeforeSubmit()
{
    m_wasSubmitted = true;
    review();
    const std::vector<Problem> problems = m_validate ? m_validate() : std::vector<Problem>();
    if (problems.empty())
        return true;
    if (QWidget *field = shownField(problems.front().field)) {
        if (m_sections)
            m_sections->setCurrentWidget(field->parentWidget());
        field->setFocus(Qt::OtherFocusReason);
    } else {
        const auto &[name, text] = problems.front();
        showError(name.isEmpty() ? text : u"%1: %2"_s.arg(name, text));
    }
    return false;
}

void FormDialog::showConflict(Conflict conflict)
{
    if (conflict == Conflict::NameInUse)
        return showError(tr("The name is already in use."));
    m_submit->setText(tr("Overwrite"));
    showError(tr("This was changed elsewhere. Overwrite that change, or cancel to keep it."));
}

void FormDialog::showError(const QString &text)
{
    m_submit->setEnabled(true);
    m_error->setText(text);
    m_error->show();
}

} // namespace millrace::ui

#include "moc_form_dialog.cpp"
