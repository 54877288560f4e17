// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/folder_service.h"
#include "engine/base/literals.h"
#include "ui/common/core/page.h"

class QLabel;
class QPushButton;
class QSplitter;
class QTreeWidget;

namespace millrace::ui {

class ChangesView;
class EmptyState;
class MessageBar;

/// The Files page: links the workspace to a folder of plain files, and lets the user decide about
/// the items that differ. Errors appear in its message bar. Its navigation target is "files". UI
/// thread only.
class FilesPage : public Page
{
    Q_OBJECT

public:
    /// `service` must outlive the page.
    explicit FilesPage(FolderService &service, QWidget *parent = nullptr);

    NavigationTarget location() const override { return {PageId::Files}; }
    void goTo(const NavigationTarget &) override { reload(); }
    QString title() const override { return tr("Files for git"); }
    QString iconName() const override { return u"file"_s; }

    /// Keeps the workspace's files in `folder` from now on.
    void link(const QString &folder);

private:
    QWidget *makeDetails();
    void reload();
    void showIssue();
    const FolderIssue *selectedIssue() const;
    void changeTrust();
    void takeFiles();
    void deleteChannel(const FolderIssue &issue);
    void resolve(const FolderIssue &issue, FolderSide side,
                 UndeliveredMessages undelivered = UndeliveredMessages::Protect);
    void await(const QFuture<Result<void>> &future, const QString &failure);

    FolderService &m_service;
    FolderStatus m_status;
    std::optional<FolderIssue> m_askedAbout; ///< The subject of the question in m_bar, if any.
    MessageBar *m_bar;
    QAction *m_synchronize = nullptr;
    QAction *m_unlink = nullptr;
    QAction *m_trust = nullptr;
    QLabel *m_summary = nullptr;
    QSplitter *m_issues = nullptr;
    QTreeWidget *m_table = nullptr;
    QLabel *m_explanation = nullptr;
    ChangesView *m_changes = nullptr;
    QPushButton *m_take = nullptr;
    QPushButton *m_keep = nullptr;
    QPushButton *m_setAside = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
