// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/compact_row.h"

#include <QEvent>
#include <QLayout>
#include <QToolButton>

namespace millrace::ui {

namespace {

// A tool button keeps its text, which may belong to an action.
void showButtonText(QAbstractButton *button, const QString &text)
{
    if (auto *tool = qobject_cast<QToolButton *>(button))
        tool->setToolButtonStyle(text.isEmpty() ? Qt::ToolButtonIconOnly
                                                : Qt::ToolButtonTextBesideIcon);
    else
        button->setText(text);
    button->updateGeometry(); // A hidden tool button does not tell its layout.
}

} // namespace

void CompactRow::addCompactable(QAbstractButton *button, Turn turn)
{
    const auto apply = [button, text = QString()](Room room) mutable {
        if (room == Room::Enough)
            return showButtonText(button, text);
        text = button->text();
        if (button->toolTip().isEmpty())
            button->setToolTip(button->accessibleName());
        showButtonText(button, {});
    };

    // Only leading entries may save space, so fit() has to start again.
    while (m_compactCount > 0)
        m_entries[--m_compactCount].apply(Room::Enough);
    m_entries.insert(turn == Turn::Before ? m_entries.begin() : m_entries.end(), {button, apply});
    updateGeometry();
}

void CompactRow::addCompactStep(std::function<void(Room)> apply)
{
    m_entries.push_back({nullptr, std::move(apply)});
}

QSize CompactRow::minimumSizeHint() const
{
    QSize size = QWidget::minimumSizeHint();
    for (size_t at = m_compactCount; at < m_entries.size(); ++at) {
        if (const QAbstractButton *button = m_entries[at].button;
            button && button->isVisibleTo(this))
            size.rwidth() -= button->fontMetrics().horizontalAdvance(button->text());
    }
    return size;
}

bool CompactRow::event(QEvent *event)
{
    const bool isHandled = QWidget::event(event);
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest
        || event->type() == QEvent::Show)
        fit();
    return isHandled;
}

void CompactRow::fit()
{
    const auto needed = [this] { return layout()->minimumSize().width(); };
    while (m_compactCount > 0 && needed() + m_entries[m_compactCount - 1].savedWidth <= width())
        m_entries[--m_compactCount].apply(Room::Enough);
    while (m_compactCount < m_entries.size() && needed() > width()) {
        Entry &entry = m_entries[m_compactCount++];
        const int before = needed();
        entry.apply(Room::Short);
        entry.savedWidth = before - needed();
    }
}

} // namespace millrace::ui
