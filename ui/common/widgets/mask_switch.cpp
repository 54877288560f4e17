// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/mask_switch.h"

#include "engine/base/literals.h"

#include <QAction>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QStackedWidget>

namespace millrace::ui {

namespace {

QAction *maskState()
{
    const QString name = u"maskState"_s;
    auto *state = qApp->findChild<QAction *>(name, Qt::FindDirectChildrenOnly);
    if (!state) {
        state = new QAction(qApp);
        state->setObjectName(name);
        state->setCheckable(true);
    }
    return state;
}

} // namespace

bool isMaskOn()
{
    return maskState()->isChecked();
}

void setMasking(Masking masking)
{
    maskState()->setChecked(masking == Masking::On);
}

void onMaskChanged(QObject *context, std::function<void()> changed)
{
    QObject::connect(maskState(), &QAction::toggled, context,
                     [changed = std::move(changed)] { changed(); });
}

QWidget *coveredWhileMasked(QWidget *content)
{
    auto *stack = new QStackedWidget(content->parentWidget());
    auto *notice = new QLabel(
        QCoreApplication::translate("MaskSwitch", "Hidden while Mask is on."));
    notice->setAlignment(Qt::AlignCenter);
    notice->setForegroundRole(QPalette::PlaceholderText);
    notice->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    stack->setSizePolicy(content->sizePolicy());
    stack->setMaximumSize(content->maximumSize());
    stack->addWidget(content);
    stack->addWidget(notice);
    const auto follow = [stack] { stack->setCurrentIndex(isMaskOn() ? 1 : 0); };
    onMaskChanged(stack, follow);
    follow();
    return stack;
}

void hideWhileMasked(QLineEdit *field, const std::function<bool()> &isPrivate)
{
    const auto follow = [field, isPrivate] {
        field->setEchoMode(isMaskOn() && isPrivate() ? QLineEdit::Password : QLineEdit::Normal);
    };
    onMaskChanged(field, follow);
    QObject::connect(field, &QLineEdit::textChanged, field, follow);
    follow();
}

} // namespace millrace::ui
