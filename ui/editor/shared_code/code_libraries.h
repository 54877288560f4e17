// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "ui/common/core/edit_merge.h"

#include <QFutureWatcher>
#include <QObject>
#include <QUndoStack>

#include <functional>

namespace millrace::ui {

/// An editable copy of the workspace's code template libraries, with undo. Nothing reaches the
/// engine until save(); if that fails, saveFailed() is emitted and the edits are kept.
///
/// Lookups return null for an unknown ID, and their pointers are valid until the next change. UI
/// thread only.
class CodeLibraries : public QObject
{
    Q_OBJECT

public:
    using Libraries = std::vector<CodeTemplateLibrary>;

    /// `configurationService` must outlive this object.
    explicit CodeLibraries(ConfigurationService &configurationService, QObject *parent = nullptr);

    const Libraries &all() const { return m_libraries; }
    const CodeTemplateLibrary *library(const QString &id) const;
    const CodeTemplate *codeTemplate(const QString &id) const;
    const CodeTemplateLibrary *libraryOf(const QString &templateId) const;
    QUndoStack *undoStack() { return &m_undoStack; }
    bool isModified() const { return m_isModified; }
    bool isSaving() const { return m_sent.has_value(); }
    /// Returns the stored version that the edits are based on.
    const Libraries &base() const { return m_base; }
    /// Merges the edits with what someone else has saved, or reports conflictsChanged().
    void followStored(OnConflict choice = OnConflict::Ask);
    /// Returns the names of the libraries and templates that both sides have changed.
    const QStringList &conflicts() const { return m_conflicts; }
    /// Returns the ID of the first library whose stored version has changed, or an empty string.
    QString outdatedLibraryId() const;

    using Change = std::function<void(Libraries &libraries)>;
    /// Applies `change` as one undo step named `text`. Consecutive edits with the same non-empty
    /// `mergeKey` form one step, until endMerging() is called.
    void edit(const QString &text, const Change &change, const QString &mergeKey = {});
    void endMerging() { ++m_round; }

    /// Adds a library and returns its ID.
    QString addLibrary();
    /// Adds a template and returns its ID, or an empty string for an unknown library.
    QString addTemplate(const QString &libraryId);
    /// Returns the ID of the copy, or an empty string for an unknown template.
    QString duplicateTemplate(const QString &id);
    /// Removes a library or a template.
    void remove(const QString &id);
    /// How to import a template whose ID already exists.
    enum class Known { Replace, Copy };
    /// Appends the templates to the library, or replaces existing ones as `known` specifies.
    /// Returns the resulting ID of the first.
    QString importTemplates(const QString &libraryId, std::vector<CodeTemplate> templates,
                            Known known);

    /// Saves asynchronously, then emits saved() or saveFailed(). Ignored while a save is running.
    /// Fails with Conflict while there are conflicts().
    void save();
    /// Discards the edits and loads the stored libraries.
    void reload();
    /// Applies the edits of an earlier run, and then acts like followStored().
    void recover(const Libraries &base, const Libraries &edited);

Q_SIGNALS:
    void changed();
    /// Emitted after an undo or redo, with the library or template that it has changed, if that
    /// still exists.
    void replayed(const QString &id);
    void modifiedChanged();
    void conflictsChanged();
    void saved();
    void saveFailed(const millrace::Error &error);

private:
    class EditCommand;
    void apply(const Libraries &libraries);
    void rebase(const Libraries &stored, const Libraries &edited);
    void updateModified();
    void setConflicts(const QStringList &names);
    void saveFinished();

    ConfigurationService &m_configurationService;
    Libraries m_libraries;
    Libraries m_base;
    std::optional<Libraries> m_sent; ///< What is being saved.
    QStringList m_conflicts;
    bool m_isModified = false;
    QUndoStack m_undoStack;
    int m_round = 0;
    QFutureWatcher<Result<void>> m_saving;
};

/// These look up an item inside a CodeLibraries::Change. They return null for an unknown ID.
CodeTemplateLibrary *findLibrary(CodeLibraries::Libraries &libraries, const QString &id);
CodeTemplate *findTemplate(CodeLibraries::Libraries &libraries, const QString &id);

} // namespace millrace::ui
