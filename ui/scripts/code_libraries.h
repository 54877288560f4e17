// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "ui/widgets/saved_state.h"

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
    ~CodeLibraries() override;

    const Libraries &all() const { return m_libraries; }
    const CodeTemplateLibrary *library(const QString &id) const;
    const CodeTemplate *codeTemplate(const QString &id) const;
    const CodeTemplateLibrary *libraryOf(const QString &templateId) const;
    QUndoStack *undoStack() { return &m_undoStack; }
    bool isModified() const { return !m_undoStack.isClean(); }
    bool isSaving() const { return m_state.isSaving(); }
    /// Returns whether the stored libraries differ from those last loaded or saved. The next save
    /// overwrites them, so the caller must then reload or warn. Edits that change only the code of
    /// templates that nobody else has changed are carried over instead.
    bool followStored();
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
    void save();
    /// Discards the edits and loads the stored libraries.
    void reload();

Q_SIGNALS:
    void changed();
    /// Emitted after an undo or redo, with the library or template that it has changed, if that
    /// still exists.
    void replayed(const QString &id);
    void modifiedChanged();
    void saved();
    void saveFailed(const millrace::Error &error);

private:
    class EditCommand;
    void apply(const Libraries &libraries);
    bool carryEditsOverTo(const Libraries &stored);
    void saveFinished();

    ConfigurationService &m_configurationService;
    Libraries m_libraries;
    Libraries m_stored; ///< As last loaded or saved.
    SavedState<Libraries> m_state;
    QUndoStack m_undoStack;
    int m_round = 0;
    QFutureWatcher<Result<void>> m_saving;
};

/// These look up an item inside a CodeLibraries::Change. They return null for an unknown ID.
CodeTemplateLibrary *findLibrary(CodeLibraries::Libraries &libraries, const QString &id);
CodeTemplate *findTemplate(CodeLibraries::Libraries &libraries, const QString &id);

} // namespace millrace::ui
