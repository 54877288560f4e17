// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/pane_find_bar.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/pane_tools.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"

#include <QAction>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QShortcut>
#include <QToolButton>

namespace millrace::ui {

PaneFindBar::PaneFindBar(QWidget *parent)
    : QWidget(parent), m_input(new FilterEdit(u"search"_s, tr("Find in this message"), this)),
      m_hits(new QLabel(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, scaled(8, this), 0);
    layout->setSpacing(scaled(4, this));
    m_input->setObjectName(u"findInPanes"_s);
    m_input->setFixedWidth(scaled(170, this));
    m_hits->setObjectName(u"hits"_s);
    layout->addWidget(m_input, 1);
    const auto addStep = [&](int step, const char *buttonName, QAction *action) {
        connect(action, &QAction::triggered, this, [this, step] { Q_EMIT hitRequested(step); });
        QToolButton *button = createIconButton(action);
        button->setObjectName(QLatin1String(buttonName));
        layout->addWidget(button);
        m_hitActions += action;
    };

    addStep(-1, "previousHit",
            createCommand("messages.previousHit", tr("Pre&vious match"), u"chevron-up"_s,
                          Qt::SHIFT | Qt::Key_F3, tr("Go to the previous match"), this));
    addStep(+1, "nextHit",
            createCommand("messages.nextHit", tr("Ne&xt match"), u"chevron-down"_s, Qt::Key_F3,
                          tr("Go to the next match"), this));
    layout->addWidget(m_hits);
    connect(m_input, &QLineEdit::textChanged, this, &PaneFindBar::textChanged);
    connect(new QShortcut(Qt::Key_Escape, m_input, nullptr, nullptr, Qt::WidgetShortcut),
            &QShortcut::activated, this, &PaneFindBar::closeBar);
    QAction *close = createCommand("", tr("Close"), u"close"_s, {}, tr("Close the search"), this);
    connect(close, &QAction::triggered, this, &PaneFindBar::closeBar);
    layout->addWidget(createIconButton(close));
    hideWhileMasked(m_input, [] { return true; });
    showHits(-1, 0, false);
    hide();
}

void PaneFindBar::open(const QString &text)
{
    show();
    if (!text.isEmpty())
        m_input->setText(text);
    m_input->selectAll();
    m_input->setFocus(Qt::ShortcutFocusReason);
}

void PaneFindBar::closeBar()
{
    Q_EMIT closed();
    m_input->clear();
    hide();
}

QString PaneFindBar::text() const
{
    return m_input->text();
}

void PaneFindBar::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        m_hitActions[event->modifiers().testFlag(Qt::ShiftModifier) ? 0 : 1]->trigger();
    else
        QWidget::keyPressEvent(event);
}

void PaneFindBar::showHits(int found, int current, bool isMore)
{
    m_hits->setVisible(found >= 0);
    for (QAction *action : m_hitActions)
        action->setEnabled(found > 0);
    const QString all = isMore ? tr("more than %1").arg(grouped(found)) : grouped(found);
    if (found <= 0)
        m_hits->setText(isMore ? tr("No matches in these panes") : tr("No matches"));
    else if (current > 0)
        m_hits->setText(tr("Match %1 of %2").arg(grouped(current), all));
    else if (isMore)
        m_hits->setText(tr("More than %1 matches").arg(grouped(found)));
    else
        m_hits->setText(found == 1 ? tr("1 match") : tr("%1 matches").arg(grouped(found)));
}

} // namespace millrace::ui

#include "moc_pane_find_bar.cpp"
