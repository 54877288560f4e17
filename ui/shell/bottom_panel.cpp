// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/bottom_panel.h"

#include "ui/common/theme/fonts.h"

#include <QKeyEvent>
#include <QStatusBar>
#include <QToolButton>

namespace millrace::ui {

BottomPanel::BottomPanel(QWidget *parent) : QStackedWidget(parent)
{
    setMinimumHeight(scaled(120, this));
    hide();
}

QToolButton *BottomPanel::addPane(QWidget *pane, QStatusBar &bar)
{
    auto *button = new QToolButton(&bar);
    button->setCheckable(true);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
    button->setFont(secondaryFont(bar.font()));
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(button, &QToolButton::clicked, this,
            [this, index = addWidget(pane)] { toggle(index); });
    bar.addWidget(button);
    m_buttons << button;
    return button;
}

void BottomPanel::setOpenPane(int index)
{
    const bool wasOpen = openPane() >= 0;
    setCurrentIndex(index);
    setVisible(widget(index));
    for (int at = 0; at < m_buttons.size(); ++at)
        m_buttons[at]->setChecked(at == index);
    if (!wasOpen && openPane() >= 0)
        Q_EMIT opened();
}

void BottomPanel::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Cancel))
        setOpenPane(-1);
    else
        QStackedWidget::keyPressEvent(event);
}

} // namespace millrace::ui

#include "moc_bottom_panel.cpp"
