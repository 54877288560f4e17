// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/commands/mask_command.h"

#include "engine/base/literals.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/mask_switch.h"

#include <QCoreApplication>
#include <QSettings>
#include <QStatusBar>
#include <QToolButton>

namespace millrace::ui {

namespace {

struct MaskCommandTr
{
    Q_DECLARE_TR_FUNCTIONS(MaskCommand)
};

} // namespace

void addMaskCommand(CommandRegistry &registry, QStatusBar &bar)
{
    const QString key = u"mask"_s;
    setMasking(QSettings().value(key).toBool() ? Masking::On : Masking::Off);
    QAction *action = registry.add(
        u"view.mask"_s,
        {MaskCommandTr::tr("Mas&k patient data"), u"mask"_s, u"Ctrl+Alt+M"_s,
         MaskCommandTr::tr("Hide patient data on all pages and in copied text")},
        [] { setMasking(isMaskOn() ? Masking::Off : Masking::On); });
    action->setCheckable(true);
    auto *button = new QToolButton(&bar);
    button->setObjectName(u"statusMask"_s);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
    button->setFont(secondaryFont(bar.font()));
    bar.addPermanentWidget(button);
    const auto show = [action] {
        action->setChecked(isMaskOn());
        action->setIconText(isMaskOn() ? MaskCommandTr::tr("Mask on")
                                       : MaskCommandTr::tr("Mask off"));
    };

    show();
    onMaskChanged(action, [show, key] {
        show();
        QSettings().setValue(key, isMaskOn());
    });
}

} // namespace millrace::ui
