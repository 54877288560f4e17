// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/channel_commands/channel_commands.h"

#include <QWidget>

class QMenu;
class QStandardItem;
class QTreeView;
class QVBoxLayout;

namespace millrace::ui {

class FilterEdit;
class WorkspaceModel;
class WorkspaceProxy;
class WorkspaceTree;

/// The optional sidebar with the tree of groups and channels. Its selection determines what
/// ChannelCommands acts on, and it lets the user group and tag channels.
///
/// Changes are saved immediately; errors are reported through ChannelList::failed(). UI thread
/// only.
class WorkspacePane : public QWidget
{
    Q_OBJECT

public:
    /// `channels` and `commands` must outlive this object.
    WorkspacePane(ChannelList &channels, ChannelCommands &commands, QWidget *parent = nullptr);
    ~WorkspacePane() override;

    /// Selects the channel's row without updating ChannelCommands. Clears the selection if the
    /// channel is unknown or filtered out.
    void selectChannel(const ChannelId &id);
    QTreeView *view() const;
    QAction *newGroupAction() const { return m_newGroup; }
    QAction *editTagsAction() const { return m_editTags; }
    /// Adds the actions that rename, export and delete a group.
    void fillGroupMenu(QMenu *menu, const QString &groupId);
    /// Adds the submenus that put the selected channels into a group and tag them.
    void addGroupMenu(QMenu *menu);
    void addTagMenu(QMenu *menu);
    /// Adds the context menu actions for the row at `index`.
    void fillMenu(QMenu *menu, const QModelIndex &index);

Q_SIGNALS:
    void channelOpened(const QString &channelId);
    void newChannelRequested();
    void unpinRequested();
    void groupExportRequested(const QString &groupId);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void makeTitle(QVBoxLayout *layout);
    QWidget *makeEmptyState();
    void connectTree();
    void openRow(const QModelIndex &index);
    void newGroup(const std::vector<ChannelId> &channels);
    void askForGroupName(const QString &id);
    void renameGroup(const QString &id, const QString &name);
    void askToRemoveGroup(const QString &id);
    void removeGroup(const QString &id);
    void moveTo(const QString &groupId, const std::vector<ChannelId> &channels);
    void setTag(const QString &tagId, const std::vector<ChannelId> &channels, bool isOn);
    void editTags();
    void askForTag(const std::vector<ChannelId> &channels);
    void refreshEmptyState();
    void selectionChanged();
    void select(const QStandardItem *item);

    ChannelList &m_channels;
    ChannelCommands &m_commands;
    WorkspaceModel *m_model;
    WorkspaceProxy *m_proxy;
    FilterEdit *m_filter;
    WorkspaceTree *m_view;
    QWidget *m_empty;
    QAction *m_newGroup;
    QAction *m_editTags;
    bool m_following = false; ///< True while applying a selection made elsewhere.
};

} // namespace millrace::ui
