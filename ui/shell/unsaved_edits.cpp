// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/unsaved_edits.h"

#include "ui/shell/page_area.h"
#include "ui/widgets/message_bar.h"

#include <QUndoStack>

#include <algorithm>

namespace millrace::ui {

UnsavedEdits::UnsavedEdits(PageArea *pages, MessageBar *notice, QObject *parent)
    : QObject(parent), m_pages(pages), m_notice(notice)
{
    connect(pages, &PageArea::currentTextChanged, this, [this] {
        if (m_notice->text() == m_questionText && m_pages->modifiedPages().isEmpty())
            m_notice->dismiss();
    });
}

void UnsavedEdits::save()
{
    delete m_pendingAction;
    if (Page *page = m_pages->current(); page && page->isModified())
        page->save();
}

void UnsavedEdits::saveAll()
{
    delete m_pendingAction;
    for (Page *page : m_pages->modifiedPages())
        page->save();
}

void UnsavedEdits::whenAllIsSaved(const QString &actionText, std::function<void()> then,
                                  const QString &consequence)
{
    delete m_pendingAction;
    QStringList titles;
    for (const Page *page : m_pages->modifiedPages())
        titles << page->title();
    if (titles.isEmpty()) {
        then();
        return;
    }
    m_notice->show(MessageBar::Kind::Warning, tr("Not saved: %1.").arg(titles.join(tr(", "))),
                   consequence,
                   {{tr("Save all and %1").arg(actionText),
                     [this, then] {
                         m_notice->dismiss();
                         saveAllThen(then);
                     }},
                    {tr("Discard and %1").arg(actionText),
                     [this, then] {
                         m_notice->dismiss();
                         m_discardOnClose = true;
                         then();
                         // If the action failed, the window and its edits remain and need a new
                         // confirmation.
                         QMetaObject::invokeMethod(
                             this, [this] { m_discardOnClose = false; }, Qt::QueuedConnection);
                     }},
                    {tr("Cancel"), [this] { m_notice->dismiss(); }}});
    m_questionText = m_notice->text();
}

// A failed save keeps the window open. The next edit cancels the pending action, because a user who
// fixes the error and saves does not expect the window to close.
void UnsavedEdits::saveAllThen(const std::function<void()> &then)
{
    saveAll();
    m_pendingAction = new QObject(this);
    const QList<Page *> saving = m_pages->modifiedPages();
    for (const Page *page : saving) {
        if (page->undoStack())
            connect(page->undoStack(), &QUndoStack::indexChanged, m_pendingAction,
                    [this] { delete m_pendingAction; });
    }
    const auto checkSaved = [this, saving, then] {
        const QList<Page *> left = m_pages->modifiedPages();
        if (std::any_of(left.begin(), left.end(),
                        [&saving](Page *page) { return !saving.contains(page); })) {
            delete m_pendingAction;
        } else if (left.isEmpty()) {
            delete m_pendingAction;
            then();
        }
    };
    connect(m_pages, &PageArea::currentTextChanged, m_pendingAction, checkSaved);
    checkSaved();
}

void UnsavedEdits::leave()
{
    if (!m_discardOnClose)
        return;
    for (Page *page : m_pages->modifiedPages())
        m_pages->discardEdits(page);
}

} // namespace millrace::ui

#include "moc_unsaved_edits.cpp"
