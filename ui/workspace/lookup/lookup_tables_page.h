// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/authoring/mapping/table.h"
#include "engine/base/coalesced_task.h"
#include "engine/base/latest_request.h"
#include "ui/common/core/edit_merge.h"
#include "ui/common/core/page.h"

class QLineEdit;
class QListWidget;
class QStackedWidget;

namespace millrace::ui {

class CodeTableEditor;
class ConflictNotice;
class EmptyState;
class MessageBar;

/// The page "lookupTables", which edits the tables that scripts read with `LookupHelper`.
///
/// Edits can be undone and take effect when saved. If saving fails, the error appears in the page's
/// message bar and the edits are kept. UI thread only.
class LookupTablesPage : public Page
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    explicit LookupTablesPage(ConfigurationService &service, QWidget *parent = nullptr);
    ~LookupTablesPage() override;

    NavigationTarget location() const override { return {PageId::LookupTables}; }
    void goTo(const NavigationTarget &) override { setFocus(Qt::OtherFocusReason); }
    QString title() const override { return tr("Lookup tables"); }
    QString iconName() const override;
    QString statusText() const override;
    bool isModified() const override;
    QJsonObject recoveryState() const override;
    void recover(const QJsonObject &state) override;
    void save() override;
    void discard() override;
    QUndoStack *undoStack() const override { return m_undo; }

    /// Adds the table in a CSV or JSON file as an edit, in place of any that has its name.
    void importFile(const QString &fileName);
    /// Writes the current table: as CSV if the name ends with ".csv", and otherwise as JSON.
    void exportFile(const QString &fileName);

protected:
    void showEvent(QShowEvent *event) override;

private:
    using Rows = authoring::mapping::CodeTable;
    /// A table as it is being edited: its rows are in any order, and may repeat a key.
    struct Draft
    {
        QString name;
        QString description;
        std::shared_ptr<const Rows> rows; ///< Shared by the steps of the undo stack. Not null.
        QByteArray groupSettings = {};

        /// Compares the rows by identity.
        bool operator==(const Draft &) const = default;
        bool hasSameContent(const Draft &other) const;
    };
    using Drafts = std::vector<Draft>;
    class Change;

    static Draft draftOf(const LookupTable &table);
    static Draft mergeParts(EditMerge &merge, const Draft &base, const Draft &ours,
                            const Draft &theirs);
    static Result<LookupTable> tableOf(const Draft &draft);

    QAction *addCommand(const char *name, const QString &text, const char *iconName,
                        void (LookupTablesPage::*run)());
    QWidget *buildSide();
    QWidget *buildForm();
    const Draft *current() const;
    void commitEditors();
    void newTable();
    void renameTable();
    void removeTable();
    void chooseImport();
    void importTable(const QString &fileName, const Result<LookupTable> &table);
    void chooseExport();
    void editCurrent(const std::function<void(Draft &)> &edit, const QString &what);
    void change(const Drafts &drafts, int row, const QString &what);
    void showDrafts(const Drafts &drafts, int row);
    void showCurrent();
    void reload(const std::function<void()> &then = {});
    Drafts storedDrafts() const;
    void follow(OnConflict choice);
    void rebase(const Drafts &stored, const Drafts &edited);

    ConfigurationService &m_service;
    std::optional<LookupTables> m_stored; ///< As last read or saved.
    Drafts m_base; ///< The stored version that the edits are based on.
    Drafts m_drafts;
    std::shared_ptr<const Rows> m_shownRows; ///< What the editor has.
    QJsonObject m_recovered; ///< Edits that wait for the stored tables to arrive.
    LatestRequest m_reading;
    std::function<void()> m_afterReading;
    CoalescedTask m_saving;
    QUndoStack *m_undo;
    MessageBar *m_bar;
    ConflictNotice *m_conflict = nullptr;
    QList<QAction *> m_tableActions; ///< Those that need a current table.
    QListWidget *m_list = nullptr;
    QStackedWidget *m_pages = nullptr;
    QLineEdit *m_description = nullptr;
    CodeTableEditor *m_editor = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
