// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widgets/message_bar.h"

#include <QCoreApplication>

namespace millrace::ui {

/// The banner of an editor whose unsaved edits conflict with someone else's change. It cannot be
/// closed, and the editor saves nothing while it is shown. UI thread only.
class ConflictNotice : public MessageBar
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ConflictNotice)

public:
    /// What the links do.
    struct Choices
    {
        std::function<void()> reload; ///< Drops the edits.
        std::function<void()> overwrite; ///< Saves them in place of the other change.
        std::function<void()> compare = {}; ///< Optional.
    };

    /// `lead` is the headline, which says what was changed.
    ConflictNotice(const QString &lead, Choices choices, QWidget *owner);

    /// Shows the names of what both sides have changed. An empty list hides the banner.
    void setConflicts(const QStringList &names);
    /// Adds that a save has been refused.
    void showRefusal();

private:
    void present(Kind kind, const QString &headline);

    const QString m_headline;
    const Choices m_choices;
    QStringList m_names;
};

} // namespace millrace::ui
