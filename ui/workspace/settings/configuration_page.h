// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/coalesced_task.h"
#include "ui/common/core/edit_merge.h"
#include "ui/common/core/page.h"

#include <QUndoStack>

class QTableView;
class QToolButton;

namespace millrace::ui {

class ConfigurationModel;
class ConflictNotice;
class EmptyState;
class MessageBar;

/// The page "configurationMap", which edits the values that scripts read with `$cfg('key')`.
///
/// Edits can be undone and take effect when saved. If saving fails, the error appears in the page's
/// message bar and the edits are kept. UI thread only.
class ConfigurationPage : public Page
{
    Q_OBJECT

public:
    /// `configurationService` must outlive this object.
    explicit ConfigurationPage(ConfigurationService &configurationService,
                               QWidget *parent = nullptr);
    ~ConfigurationPage() override;

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    bool isModified() const override;
    bool hasEditsUsedBy(const QString &) const override { return isModified(); }
    QJsonObject recoveryState() const override;
    void recover(const QJsonObject &state) override;
    void save() override;
    void discard() override;
    QUndoStack *undoStack() const override { return m_undo; }

    /// Merges the text of a properties file into the table. Returns an error message, or an empty
    /// string on success.
    QString importText(const QByteArray &utf8);
    /// Writes the table in OIE's format, after asking about any passwords. Shows its own errors.
    void exportFile(const QString &fileName);

private:
    QWidget *makeHeader();
    void makeTable();
    QAction *addPageAction(const QString &id, const QString &text, const QString &iconName,
                           const QString &keys, void (ConfigurationPage::*run)());
    void addEntry();
    void removeEntries();
    void chooseImport();
    void chooseExport();
    void change(const ConfigurationMap &map, const QString &what);
    void showMap(const ConfigurationMap &map);
    void commitEditor();
    void follow(OnConflict choice);
    void rebase(const ConfigurationMap &stored, const ConfigurationMap &edited);
    void refresh();

    ConfigurationService &m_configurationService;
    QUndoStack *m_undo;
    ConfigurationModel *m_model;
    QTableView *m_view;
    ConfigurationMap m_base; ///< The stored version that the edits are based on.
    CoalescedTask m_saving;
    EmptyState *m_empty;
    MessageBar *m_bar;
    ConflictNotice *m_conflict = nullptr;
    QToolButton *m_save = nullptr;
    QAction *m_add;
    QAction *m_remove;
    QAction *m_import;
    QAction *m_export;
};

} // namespace millrace::ui
