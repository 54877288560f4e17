// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/revisions/changes_view.h"

#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"

#include <QtConcurrentRun>

namespace millrace::ui {

ChangesView::ChangesView(QWidget *parent) : DiffView(parent)
{
    setFrameShape(QFrame::NoFrame);
    document()->setDocumentMargin(scaled(12, this));
    setTabStopDistance(4 * fontMetrics().horizontalAdvance(u' '));
    m_portionTimer.setSingleShot(true);
    connect(&m_portionTimer, &QTimer::timeout, this, &ChangesView::addPortion);
}

void ChangesView::compare(const PropertyTree &before, const PropertyTree &after,
                          const std::vector<authoring::SettingDifference> &more)
{
    whenReady(this, QtConcurrent::run(authoring::compareDocuments, before, after),
              m_latest.start().guard(
                  [this, more](const std::vector<authoring::SettingDifference> &changes) {
                      m_changes = changes;
                      m_changes.insert(m_changes.end(), more.begin(), more.end());
                      setPlaceholderText(tr("No settings or scripts differ."));
                      showChanges();
                  }));
}

void ChangesView::showNote(const QString &text)
{
    m_latest.discard();
    m_changes.clear();
    setPlaceholderText(text);
    showChanges();
}

void ChangesView::showChanges()
{
    clear();
    m_shownCount = 0;
    addPortion();
}

// Thousands of lines at once would stall the window.
void ChangesView::addPortion()
{
    constexpr qsizetype portionLines = 300;
    for (qsizetype lines = 0; m_shownCount < m_changes.size() && lines < portionLines;) {
        const authoring::SettingDifference &change = m_changes[m_shownCount++];
        addLines(change.title, change.lines);
        lines += change.lines.size() + 2;
    }
    if (m_shownCount < m_changes.size())
        m_portionTimer.start(0);
}

void ChangesView::changeEvent(QEvent *event)
{
    DiffView::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && !m_changes.empty())
        showChanges(); // The colors are part of the text.
}

} // namespace millrace::ui
