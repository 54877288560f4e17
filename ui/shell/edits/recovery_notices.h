// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QCoreApplication>

class QWidget;

namespace millrace::ui {

class MessageBar;
class PageArea;
class PageRecovery;

/// Tells the user about the unsaved edits that an earlier run has left, and asks about those of
/// deleted channels. It shows its own errors. UI thread only.
class RecoveryNotices : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::RecoveryNotices)

public:
    /// Becomes a child of `owner`, which also owns the notices. Create it before any page is
    /// opened.
    RecoveryNotices(PageArea &pages, PageRecovery &copies, QWidget *owner);

    /// Opens the editors that have a recovery copy, which brings their edits back.
    void openEditors();
    /// Only names those editors, for a start at which an edit may crash the program again.
    void nameEditors();

private:
    void askAboutDeletedChannel();

    PageArea &m_pages;
    PageRecovery &m_copies;
    MessageBar *m_notice;
    MessageBar *m_question;
    MessageBar *m_failure;
    ChannelId m_deleted; ///< The subject of the question.
};

} // namespace millrace::ui
