// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

namespace millrace::ui {

class RowTable;

/// Edits the broker's address and limits. The form follows what is stored until the user edits it.
class BrokerSettingsTab : public BrokerTab
{
    Q_OBJECT

public:
    BrokerSettingsTab(const BrokerContext &shared, QWidget *parent) : BrokerTab(shared, parent) {}

    void refresh() override;

private:
    void makeForm(const broker::Settings &stored);

    broker::Settings m_shown;
    QStringList m_users; ///< As last read.
};

/// Lists, adds and removes the users who can log in to the broker.
class BrokerUsersTab : public BrokerTab
{
    Q_OBJECT

public:
    BrokerUsersTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

private:
    /// Asks for the password of `user`, or for a new user if that is empty.
    void edit(const QString &user);
    void remove();

    RowTable *m_table;
    QStringList m_users;
};

} // namespace millrace::ui
