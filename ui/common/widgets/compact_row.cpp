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
}

} // namespace

void CompactRow::addCompactable(QAbstractButton *button)
{
    m_entries.push_back({button, {}, 0});
    updateGeometry();
}

QSize CompactRow::minimumSizeHint() const
{
    QSize size = QWidget::minimumSizeHint();
    for (size_t at = m_compactCount; at < m_entries.size(); ++at) {
        if (const QAbstractButton *button = m_entries[at].button; button->isVisibleTo(this))
            size.rwidth() -= button->fontMetrics().horizontalAdvance(button->text());
    }
    return size;
}

bool CompactRow::event(QEvent *event)
{
    const bool isHandled = QWidget::event(event);
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        fit();
    return isHandled;
}

void CompactRow::fit()
{
    const auto needed = [this] { return layout()->minimumSize().width(); };
    while (m_compactCount > 0 && needed() + m_entries[m_compactCount - 1].savedWidth <= width()) {
        const Entry &entry = m_entries[--m_compactCount];
        showButtonText(entry.button, entry.text);
    }
    while (m_compactCount < m_entries.size() && needed() > width()) {
        Entry &entry = m_entries[m_compactCount++];
        const int before = needed();
        entry.text = entry.button->text();
        if (entry.button->toolTip().isEmpty())
            entry.button->setToolTip(entry.button->accessibleName());
        showButtonText(entry.button, {});
        entry.savedWidth = before - needed();
    }
}

} // namespace millrace::ui
