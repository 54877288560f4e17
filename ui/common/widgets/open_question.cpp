// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/open_question.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/tab_order.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>

namespace millrace::ui {

void askOpenQuestion(QWidget *owner, const OpenQuestion &question)
{
    constexpr int dialogWidth = 560;
    constexpr int spacing = 12;
    auto *dialog = new Dialog(owner);
    dialog->setObjectName(question.objectName);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(question.title);
    auto *column = new QVBoxLayout(dialog);
    column->setSpacing(scaled(spacing, dialog));
    const auto addLabel = [dialog, column](const QString &text) {
        auto *label = new QLabel(text, dialog);
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        column->addWidget(label);
        return label;
    };
    addLabel(question.title)->setFont(semibold(dialog->font()));
    addLabel(question.text);

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    column->addWidget(buttons);
    for (const OpenQuestion::Answer &answer : question.answers) {
        QPushButton *button = buttons->addButton(answer.label, QDialogButtonBox::ActionRole);
        button->setObjectName(answer.objectName);
        QObject::connect(button, &QPushButton::clicked, dialog, [dialog, owner, act = answer.act] {
            dialog->accept();
            QMetaObject::invokeMethod(owner, act, Qt::QueuedConnection);
        });
    }
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QPushButton *cancel = buttons->button(QDialogButtonBox::Cancel);
    cancel->setDefault(true);
    cancel->setFocus();

    const int width = scaled(dialogWidth, dialog);
    dialog->resize(width, column->totalHeightForWidth(width));
    dialog->open();
}

} // namespace millrace::ui
