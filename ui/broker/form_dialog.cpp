// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/broker/form_dialog.h"

#include "engine/base/literals.h"
#include "ui/messages/viewer/content_editor.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/error_line.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

namespace millrace::ui {

FormDialog::FormDialog(const QString &title, QWidget *parent)
    : QDialog(parent), m_form(new QFormLayout), m_error(new ErrorLine(this))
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
    if (!label.isEmpty())
        field->setAccessibleName(label);
    m_form->addRow(label, field);
}

QLineEdit *FormDialog::addText(const QString &label, QString &value, const QString &hint)
{
    auto *field = new QLineEdit(value, this);
    field->setPlaceholderText(hint);
    connect(field, &QLineEdit::textChanged, this, [&value](const QString &text) { value = text; });
    addRow(label, field);
    return field;
}

void FormDialog::addNumber(const QString &label, qint64 &value, qint64 minimum)
{
    constexpr qint64 maximum = 999'999'999'999'999; // A double holds it exactly.
    addSpinBox(label, value, minimum, maximum, [&value](qint64 number) { value = number; });
}

void FormDialog::addNumber(const QString &label, int &value, int minimum, int maximum)
{
    addSpinBox(label, value, minimum, maximum, [&value](qint64 number) { value = int(number); });
}

void FormDialog::addSpinBox(const QString &label, qint64 value, qint64 minimum, qint64 maximum,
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
    connect(field, &QDoubleSpinBox::valueChanged, this,
            [set](double number) { set(qint64(number)); });
    addRow(label, field);
}

void FormDialog::addCheck(const QString &label, bool &value)
{
    auto *field = new QCheckBox(label, this);
    field->setChecked(value);
    connect(field, &QCheckBox::toggled, this, [&value](bool isOn) { value = isOn; });
    addRow({}, field);
}

void FormDialog::addChoice(const QString &label, QString &value, QStringList names)
{
    if (!names.contains(value))
        names << value;
    addCombo(label, names, int(names.indexOf(value)),
             [&value, names](int index) { value = names[index]; });
}

void FormDialog::addCombo(const QString &label, const QStringList &items, int current,
                          const std::function<void(int)> &set)
{
    auto *field = new QComboBox(this);
    field->addItems(items);
    field->setCurrentIndex(current);
    connect(field, &QComboBox::currentIndexChanged, this, set);
    addRow(label, field);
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
    connect(buttons, &QDialogButtonBox::accepted, this, [this, submit] {
        m_submit->setEnabled(false);
        submit();
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout()->addWidget(buttons);
    open();
}

void FormDialog::showError(const QString &text)
{
    m_submit->setEnabled(true);
    m_error->setText(text);
    m_error->show();
}

} // namespace millrace::ui

#include "moc_form_dialog.cpp"
