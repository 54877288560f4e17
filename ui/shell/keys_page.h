// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/page.h"

#include <QKeySequence>

class QAction;
class QKeySequenceEdit;
class QLabel;
class QPushButton;
class QSortFilterProxyModel;
class QTreeView;

namespace millrace::ui {

class CommandRegistry;
class FilterEdit;
class KeysModel;
class MessageBar;

/// The page "keys", which lists all commands and lets the user change their shortcuts.
///
/// Changes apply immediately. A conflict is shown in a message bar that offers to reassign the
/// shortcut. UI thread only.
class KeysPage : public Page
{
    Q_OBJECT

public:
    /// `registry` must outlive this object.
    explicit KeysPage(CommandRegistry &registry, QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;

private:
    QWidget *makeForm();
    QAction *current() const; ///< Null if nothing is selected.
    void showCurrent();
    void typed();
    void assign(const QKeySequence &key);

    CommandRegistry &m_registry;
    KeysModel *m_model;
    QSortFilterProxyModel *m_proxy;
    FilterEdit *m_filter;
    QTreeView *m_view;
    QString m_shown; ///< A command ID.
    QLabel *m_name;
    QKeySequenceEdit *m_key;
    QPushButton *m_assign;
    QPushButton *m_remove;
    QPushButton *m_default;
    MessageBar *m_conflict;
};

} // namespace millrace::ui
