// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/pane_header.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/elided_label.h"

#include <QAction>
#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QToolButton>

namespace millrace::ui {

PaneHeader::PaneHeader(const QString &title, QWidget *parent)
    : QWidget(parent), m_layout(new QHBoxLayout(this)), m_title(new QLabel(title, this))
{
    setFixedHeight(scaled(28, this));
    m_layout->setContentsMargins(scaled(10, this), 0, scaled(4, this), 0);
    m_layout->setSpacing(0);
    m_title->setTextFormat(Qt::PlainText);
    m_title->setFont(semibold(font()));
    m_title->setVisible(!title.isEmpty());
    m_layout->addWidget(m_title);
    m_layout->addStretch(0);
}

QLabel *PaneHeader::addText()
{
    auto *text = new ElidedLabel(this);
    text->setForegroundRole(QPalette::PlaceholderText);
    m_layout->addSpacing(scaled(8, this));
    m_layout->addWidget(text, 1);
    return text;
}

void PaneHeader::addTabs(QWidget *tabs)
{
    m_layout->setContentsMargins(scaled(4, this), 0, scaled(4, this), 0);
    m_layout->insertWidget(1, tabs);
}

void PaneHeader::addButton(QWidget *button)
{
    button->setMaximumHeight(scaled(24, this));
    m_layout->addWidget(button);
}

void PaneHeader::addFirstButton(QWidget *button)
{
    button->setMaximumHeight(scaled(24, this));
    m_layout->insertWidget(m_layout->indexOf(findChild<ElidedLabel *>()) + 1, button);
}

void PaneHeader::addIconButton(QAction *action)
{
    auto *button = new QToolButton(this);
    button->setObjectName(action->objectName() + u".button"_s);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    button->setAccessibleName(action->text());
    addButton(button);
}

void PaneHeader::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), Tokens::of(palette())[Token::Window]);
    painter.setPen(Tokens::of(palette())[Token::Line]);
    painter.drawLine(0, height() - 1, width() - 1, height() - 1);
}

} // namespace millrace::ui

#include "moc_pane_header.cpp"
