// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/tabbed_page/admin_tab.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/messaging/as4/as4_dialogs.h"

namespace millrace::ui {

/// The base class of the tabs that list policies or profiles by name. It also imports and exports
/// the whole configuration. UI thread only.
class As4ConfigurationTab : public AdminTab
{
    Q_OBJECT

public:
    void refresh() override;
    /// Reads a file that exportTo() has written, and asks before it saves anything.
    void importFrom(const QString &path);
    /// Writes the configuration as JSON, without passwords.
    void exportTo(const QString &path);

protected:
    /// `noun` ends the IDs of the commands and the name of the table. `newText` is the command New.
    As4ConfigurationTab(const As4Context &context, const QString &noun, const QString &title,
                        const std::vector<RowTable::Column> &columns, const QString &newText,
                        QWidget *parent);

    virtual std::vector<StateRow> rows() const = 0;
    /// Opens the editor for the item `name`, or for a new one if there is no such item.
    virtual void edit(const QString &name, As4Dialogs::Saving saving) = 0;
    virtual QFuture<Result<void>> remove(const QString &name, const as4::Configuration &seen) = 0;
    const As4Context &context() const { return m_context; }
    RowTable &table() const { return *m_table; }
    /// Sets what is shown while there are no rows.
    void setEmptyText(const QString &iconName, const QString &title, const QString &text);

private:
    void showSelection();
    void askRemove();
    void askImport(const QString &path, const as4::Configuration &current);
    void save(const as4::Configuration &imported, const as4::Configuration &seen);

    const As4Context m_context;
    RowTable *m_table;
    QList<QAction *> m_selectionCommands;
};

/// Lists the conformance policies. UI thread only.
class PoliciesTab : public As4ConfigurationTab
{
    Q_OBJECT

public:
    PoliciesTab(const As4Context &shared, QWidget *parent);

private:
    std::vector<StateRow> rows() const override;
    void edit(const QString &name, As4Dialogs::Saving saving) override;
    QFuture<Result<void>> remove(const QString &name, const as4::Configuration &seen) override;
};

/// Lists the exchange profiles. UI thread only.
class ProfilesTab : public As4ConfigurationTab
{
    Q_OBJECT

public:
    ProfilesTab(const As4Context &shared, QWidget *parent);

    void refresh() override;
    void addItem(const TabPlace &place) override;
    /// Edits the profile `name`, unless a form is open already.
    void open(const QString &name);

Q_SIGNALS:
    void testSubmitted(millrace::as4::TransferId id);

private:
    bool mayReplaceForm();
    void enableTest();
    void showProfile(const as4::Profile &profile, As4Dialogs::Saving saving);
    void showSaved(const QString &name);
    void sendTest(const QString &name);
    void newSender(const QString &name);
    std::vector<StateRow> rows() const override;
    void edit(const QString &name, As4Dialogs::Saving saving) override;
    QFuture<Result<void>> remove(const QString &name, const as4::Configuration &seen) override;

    QList<QAction *> m_outboundCommands;
};

/// Edits the AS4 settings. The form follows what is stored until the user edits it. UI thread only.
class As4SettingsTab : public AdminTab
{
    Q_OBJECT

public:
    As4SettingsTab(const As4Context &context, QWidget *parent);

    void refresh() override;

private:
    const As4Context m_context;
    as4::Settings m_shown;
};

} // namespace millrace::ui
