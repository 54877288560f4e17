// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/tool_command.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/compact_row.h"

#include <QAction>
#include <QBoxLayout>
#include <QToolButton>

namespace millrace::ui {

CompactRow *makeToolRow(QWidget *page)
{
    auto *row = new CompactRow(page);
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(scaled(8, row), scaled(6, row), scaled(8, row), scaled(6, row));
    layout->setSpacing(scaled(8, row));
    layout->setAlignment(Qt::AlignLeft);
    return row;
}

QAction *addToolCommand(CompactRow *row, const QString &id, const QString &text,
                        const QString &symbol)
{
    QWidget *page = row->parentWidget();
    auto *action = new QAction(icon(symbol), text, page);
    action->setObjectName(id);
    page->addAction(action);
    auto *button = new QToolButton(row);
    button->setObjectName(u"tool."_s + id);
    button->setAccessibleName(text);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setFocusPolicy(Qt::TabFocus);
    row->layout()->addWidget(button);
    row->addCompactable(button, CompactRow::Turn::Before); // The main command is the first.
    return action;
}

} // namespace millrace::ui
