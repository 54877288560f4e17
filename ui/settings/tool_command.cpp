// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/settings/tool_command.h"

#include "engine/base/literals.h"
#include "ui/theme/icons.h"

#include <QAction>
#include <QBoxLayout>
#include <QToolButton>

namespace millrace::ui {

QAction *addToolCommand(QWidget *page, QBoxLayout *row, const QString &id, const QString &text,
                        const QString &symbol)
{
    auto *action = new QAction(icon(symbol), text, page);
    action->setObjectName(id);
    page->addAction(action);
    auto *button = new QToolButton(page);
    button->setObjectName(u"tool."_s + id);
    button->setAccessibleName(text);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setFocusPolicy(Qt::TabFocus);
    row->addWidget(button);
    return action;
}

} // namespace millrace::ui
