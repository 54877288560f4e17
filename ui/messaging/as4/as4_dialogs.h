// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/as4/as4_feed.h"

#include <QCoreApplication>

namespace millrace::ui {

class FormDialog;

/// Opens the editors of the AS4 page. None blocks; each shows problems at their fields, whose
/// object names are their paths in the JSON, and refreshes the page when it has saved. `context`
/// must outlive `parent`. UI thread only.
class As4Dialogs
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::As4Dialogs)

public:
    /// Whether the item keeps its name, or needs one that is not in use.
    enum class Saving { InPlace, AsNew };

    /// Gets the name of what was saved.
    using OnSaved = std::function<void(const QString &name)>;

    /// Returns what a new profile starts as. With a `listener`, it is an inbound one for it.
    static as4::Profile newProfile(const as4::Configuration &stored, const ChannelId &listener);

    /// Opens a window.
    static void editPolicy(const As4Context &context, const as4::Policy &original, Saving saving,
                           QWidget *parent, const OnSaved &onSaved);
    /// These return a form for AdminTab::showForm().
    static FormDialog *profileForm(const As4Context &context, const as4::Profile &original,
                                   Saving saving, QWidget *parent, const OnSaved &onSaved);
    static FormDialog *settingsForm(const As4Context &context, const as4::Settings &original,
                                    QWidget *parent);
};

} // namespace millrace::ui
