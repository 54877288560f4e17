// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/original.h"

#include <QCoreApplication>

#include <functional>
#include <utility>

namespace millrace::ui {

class MessageBar;

/// The stored version of what an editor edits, as far as its user knows. A save may overwrite only
/// that version. An editor runs one save at a time. UI thread only.
template<typename T>
class SavedState
{
public:
    /// Returns the version to pass to a save. It is unconditional until the first follow().
    const Original<T> &original() const { return m_original; }
    bool isSaving() const { return m_sent.has_value(); }

    /// Records the stored version, unless a save is running. Returns true if someone else has
    /// changed it. The editor must then show that version or a ConflictNotice.
    bool follow(const T &stored)
    {
        return !isSaving() && !std::exchange(m_original, Original<T>(stored)).check(stored);
    }

    /// Records that `edited` is being saved.
    void beginSave(const T &edited) { m_sent = edited; }
    /// Ends the save, and returns the value that was passed to beginSave().
    template<typename Outcome>
    T endSave(const Result<Outcome> &outcome)
    {
        if (outcome)
            m_original = Original<T>(m_sent);
        return *std::exchange(m_sent, std::nullopt);
    }

private:
    Original<T> m_original;
    std::optional<T> m_sent;
};

/// The warning that an item with unsaved edits was changed elsewhere. UI thread only.
class ConflictNotice
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ConflictNotice)

public:
    /// Shows it under the headline `lead`, with a link for each function that is set. Reloading
    /// dismisses it.
    static void show(MessageBar *bar, const QString &lead, const std::function<void()> &reload = {},
                     const std::function<void()> &compare = {});
};

} // namespace millrace::ui
