// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/pane_tools.h"

#include "engine/base/literals.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/text.h"

#include <QMenu>
#include <QToolButton>

namespace millrace::ui {

QAction *createCommand(const char *id, const QString &text, const QString &iconName,
                       const QKeySequence &key, const QString &toolTip, QObject *parent)
{
    auto *action = new QAction(iconName.isEmpty() ? QIcon() : icon(iconName), text, parent);
    action->setObjectName(QLatin1String(id));
    action->setShortcut(key);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    action->setToolTip(withKey(toolTip, key.toString(QKeySequence::NativeText)));
    return action;
}

QToolButton *createIconButton(QAction *action)
{
    auto *button = new QToolButton;
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    button->setFocusPolicy(Qt::TabFocus);
    button->setAccessibleName(action->iconText());
    return button;
}

QToolButton *createMoreButton(const QString &objectName, const QString &toolTip)
{
    auto *button = new QToolButton;
    button->setObjectName(objectName);
    button->setIcon(icon(u"more"_s));
    button->setToolTip(toolTip);
    button->setAccessibleName(toolTip);
    button->setPopupMode(QToolButton::InstantPopup);
    button->setFocusPolicy(Qt::TabFocus);
    button->setMenu(new QMenu(button));
    return button;
}

PaneTools::PaneTools(QWidget *parent) : QObject(parent), m_viewMenu(new QMenu(tr("View"), parent))
{
    const auto add = [this](Toggle toggle, const char *id, const QString &text,
                            const QString &toolTip, const QString &iconName = {},
                            const QKeySequence &key = {}) {
        return addToggle(toggle, createCommand(id, text, iconName, key, toolTip, this));
    };
    m_viewMenu->setToolTipsVisible(true);
    m_viewMenu->addActions({add(Toggle::Wrap, "messages.wrap", tr("Wrap lines"),
                                tr("Continue long lines on the next row"), {}, Qt::ALT | Qt::Key_Z),
                            add(Toggle::Indent, "messages.indent", tr("Indent"),
                                tr("Indent XML and JSON without changing the stored content")),
                            add(Toggle::LineEnds, "messages.lineEnds", tr("Line ends"),
                                tr("Show how each line ends"))});
    for (const Toggle toggle : {Toggle::Indent, Toggle::Wrap})
        setOn(toggle, true);
}

QAction *PaneTools::addToggle(Toggle toggle, QAction *action)
{
    action->setCheckable(true);
    connect(action, &QAction::toggled, this,
            [this, toggle](bool isOn) { Q_EMIT toggled(toggle, isOn); });
    return m_toggles[size_t(toggle)] = action;
}

bool PaneTools::isOn(Toggle toggle) const
{
    return action(toggle)->isChecked();
}

void PaneTools::setOn(Toggle toggle, bool isOn)
{
    action(toggle)->setChecked(isOn);
}

} // namespace millrace::ui

#include "moc_pane_tools.cpp"
