// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/coalesced_task.h"

#include <QJsonObject>
#include <QUndoStack>

#include <map>
#include <optional>

namespace millrace::ui {

/// The stored alerts with the user's unsaved edits on top. Only edited alerts are saved, so changes
/// that others make to the rest are shown and kept. UI thread only.
class AlertEdits : public QObject
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    AlertEdits(ConfigurationService &service, QObject *parent);

    /// Returns the edited alerts, sorted by name.
    std::vector<Alert> alerts() const;
    std::optional<Alert> find(const QString &id) const;
    bool isModified() const { return !m_edits.empty(); }
    QUndoStack *undoStack() const { return m_undo; }

    /// Adds or replaces an alert as an undoable edit called `text`. Consecutive edits with the same
    /// nonempty `field` are undone together.
    void put(const Alert &alert, const QString &text, const QString &field = {});
    /// Removes an alert as an undoable edit.
    void remove(const QString &id);
    /// Returns the names of the edited alerts that someone else has changed or removed.
    QStringList conflicts() const;
    /// Saves the edits one by one, until saved() or failed(). While there are conflicts(), it emits
    /// refused() instead.
    void save();
    /// Saves the edits in place of whatever is stored.
    void overwrite();
    /// Drops the edits of the alerts that were changed elsewhere. This can be undone.
    void revertConflicts();
    /// Drops all edits.
    void discard();

    /// These implement Page::recoveryState() and Page::recover().
    QJsonObject recoveryState() const;
    void recover(const QJsonObject &state);

Q_SIGNALS:
    /// Emitted after any change. `id` is the alert that was edited, or empty.
    void changed(const QString &id);
    void saved();
    void refused();
    /// Emitted if the alert `id` could not be saved. It and the later ones stay modified.
    void failed(const QString &id, const QString &reason);

private:
    class Change;
    using Edit = std::pair<QString, std::optional<Alert>>;

    void apply(const QString &id, const std::optional<Alert> &alert);
    void followStored();
    void reload(const QString &editedId);
    QStringList conflictingIds() const;
    void saveNext(std::vector<Edit> edits);

    ConfigurationService &m_service;
    QUndoStack *m_undo;
    std::vector<Alert> m_stored;
    std::map<QString, std::optional<Alert>> m_edits; ///< By ID. Empty for a removed alert.
    /// The stored version that each edit is based on. Empty for a new alert.
    std::map<QString, std::optional<Alert>> m_bases;
    CoalescedTask m_saving;
};

} // namespace millrace::ui
