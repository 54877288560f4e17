// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/workspace_pane.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/tag_chips.h"
#include "ui/shell/dialogs/tags_dialog.h"
#include "ui/shell/workspace_tree.h"

#include <QHBoxLayout>
#include <QInputDialog>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QToolButton>
#include <QUuid>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

QString idOf(const QModelIndex &index)
{
    return index.data(WorkspaceModel::IdRole).toString();
}

QString newId()
{
    return QUuid::createUuid().toString(QUuid::WithoutBraces);
}

} // namespace

WorkspacePane::WorkspacePane(ChannelList &channels, ChannelCommands &commands, QWidget *parent)
    : QWidget(parent), m_channels(channels), m_commands(commands),
      m_model(new WorkspaceModel(channels, this)), m_proxy(new WorkspaceProxy(this)),
      m_filter(new FilterEdit(u"search"_s, tr("Filter by name or tag"), this)),
      m_view(new WorkspaceTree(this)), m_empty(makeEmptyState()),
      m_newGroup(new QAction(icon(u"group"_s), tr("New group"), this)),
      m_editTags(new QAction(tr("Edit tags…"), this))
{
    m_proxy->setSourceModel(m_model);
    m_view->setModel(m_proxy);
    m_filter->setObjectName(u"workspaceFilter"_s);
    m_newGroup->setObjectName(u"workspace.newGroup"_s);
    m_newGroup->setToolTip(tr("Create a channel group"));
    m_editTags->setObjectName(u"workspace.editTags"_s);
    m_editTags->setToolTip(tr("Edit tag names and colors"));
    connect(m_editTags, &QAction::triggered, this, &WorkspacePane::editTags);
    connect(m_newGroup, &QAction::triggered, this, [this] { newGroup({}); });

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    makeTitle(layout);
    layout->addWidget(m_empty);
    layout->addWidget(m_view, 1);

    connectTree();
    // The list must not highlight what the commands no longer act on.
    connect(&commands, &ChannelCommands::selectionChanged, this, [this] {
        const std::vector<ChannelId> &selection = m_commands.selection();
        if (selection != m_view->selectedChannels() || !m_commands.selectedConnectors().empty())
            selectChannel(selection.size() == 1 && m_commands.selectedConnectors().empty()
                              ? selection.front()
                              : ChannelId());
    });
    connect(&commands, &ChannelCommands::menuFilled, this, [this](QMenu *menu) {
        menu->addSeparator();
        addGroupMenu(menu);
        addTagMenu(menu);
    });
    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_proxy->setFilterFixedString(text);
        m_view->expandAll();
    });
    connect(&channels, &ChannelList::listChanged, this, &WorkspacePane::refreshEmptyState);
    m_view->expandAll();
    refreshEmptyState();
}

// Destroying the tree commits an open name editor, which must not call into a destroyed pane.
WorkspacePane::~WorkspacePane()
{
    m_model->disconnect(this);
}

QTreeView *WorkspacePane::view() const
{
    return m_view;
}

void WorkspacePane::makeTitle(QVBoxLayout *layout)
{
    auto *unpin = new QToolButton(this);
    unpin->setObjectName(u"workspaceUnpin"_s);
    unpin->setIcon(icon(u"close"_s, Token::Text2));
    unpin->setToolTip(tr("Unpin the channel list"));
    unpin->setAccessibleName(unpin->toolTip());
    unpin->setFocusPolicy(Qt::TabFocus);
    connect(unpin, &QToolButton::clicked, this, &WorkspacePane::unpinRequested);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(6, this), scaled(2, this), scaled(2, this), scaled(3, this));
    row->setSpacing(scaled(2, this));
    row->addWidget(m_filter);
    row->addWidget(unpin);
    layout->addLayout(row);
}

QWidget *WorkspacePane::makeEmptyState()
{
    auto *empty = new QWidget(this);
    auto *text = new QLabel(tr("No channels yet."), empty);
    text->setContentsMargins(scaled(4, this), 0, 0, 0);
    text->setForegroundRole(QPalette::PlaceholderText);
    auto *link = new LinkButton(tr("New channel…"), empty);
    auto *layout = new QVBoxLayout(empty);
    layout->setContentsMargins(scaled(8, this), scaled(8, this), 0, scaled(8, this));
    layout->setSpacing(0);
    layout->addWidget(text);
    layout->addWidget(link);
    connect(link, &LinkButton::clicked, this, &WorkspacePane::newChannelRequested);
    empty->setBackgroundRole(QPalette::Base);
    empty->setAutoFillBackground(true);
    return empty;
}

void WorkspacePane::connectTree()
{
    m_view->installEventFilter(this);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &WorkspacePane::selectionChanged);
    connect(m_view, &QTreeView::doubleClicked, this, &WorkspacePane::openRow);
    connect(m_view, &QWidget::customContextMenuRequested, this, [this](const QPoint &position) {
        QMenu *menu = newContextMenu(this);
        fillMenu(menu, m_view->indexAt(position));
        menu->popup(m_view->viewport()->mapToGlobal(position));
    });
    connect(m_view, &WorkspaceTree::channelsDropped, this,
            [this](const std::vector<QString> &channels, const QString &groupId) {
                moveTo(groupId, channels);
            });
    connect(m_model, &WorkspaceModel::groupRenamed, this, &WorkspacePane::renameGroup);
    connect(m_proxy, &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex &parent) {
        if (parent.isValid())
            m_view->expand(parent); // Reveal the inserted rows.
    });
}

void WorkspacePane::fillMenu(QMenu *menu, const QModelIndex &index)
{
    const bool isGroup = index.isValid() && workspaceRowKind(index) == WorkspaceModel::Kind::Group;
    if (isGroup && m_proxy->hasChildren(index)) {
        using enum ChannelCommands::Command;
        for (const auto command :
             {Deploy, Undeploy, Start, Pause, Stop, Halt, Enable, Disable, Storage})
            menu->addAction(m_commands.action(command));
        addTagMenu(menu);
        menu->addSeparator();
    } else if (index.isValid() && !isGroup && !m_commands.selection().empty()) {
        m_commands.addTo(menu);
        menu->addSeparator();
    }
    menu->addAction(m_newGroup);
    if (isGroup)
        fillGroupMenu(menu, idOf(index));
}

void WorkspacePane::fillGroupMenu(QMenu *menu, const QString &id)
{
    menu->addAction(tr("Rename group"), this, [this, id] { askForGroupName(id); });
    menu->addAction(tr("Export group…"), this, [this, id] { Q_EMIT groupExportRequested(id); });
    menu->addAction(tr("Delete group…"), this, [this, id] { askToRemoveGroup(id); });
}

void WorkspacePane::addGroupMenu(QMenu *menu)
{
    const std::vector<ChannelId> channels = m_commands.selection();
    QMenu *groups = menu->addMenu(tr("Move to group"));
    groups->setObjectName(u"moveToGroup"_s);
    for (const ChannelGroup &group : m_channels.groups())
        groups->addAction(group.name, this,
                          [this, channels, id = group.id] { moveTo(id, channels); });
    if (!m_channels.groups().empty()) {
        groups->addAction(tr("No group"), this, [this, channels] { moveTo({}, channels); });
        groups->addSeparator();
    }
    groups->addAction(tr("New group"), this, [this, channels] { newGroup(channels); });
}

void WorkspacePane::addTagMenu(QMenu *menu)
{
    const std::vector<ChannelId> channels = m_commands.selection();
    QMenu *tags = menu->addMenu(tr("Tags"));
    tags->setObjectName(u"tags"_s);
    for (const ChannelTag &tag : m_channels.tags()) {
        QAction *action = tags->addAction(tag.name);
        action->setCheckable(true);
        action->setChecked(
            std::all_of(channels.begin(), channels.end(),
                        [&tag](const ChannelId &id) { return tag.channels.contains(id); }));
        connect(action, &QAction::triggered, this,
                [this, channels, id = tag.id](bool isOn) { setTag(id, channels, isOn); });
    }
    if (!m_channels.tags().empty())
        tags->addSeparator();
    tags->addAction(tr("New tag…"), this, [this, channels] { askForTag(channels); });
    tags->addAction(m_editTags);
}

void WorkspacePane::openRow(const QModelIndex &index)
{
    switch (workspaceRowKind(index)) {
    case WorkspaceModel::Kind::Group: m_view->setExpanded(index, !m_view->isExpanded(index)); break;
    case WorkspaceModel::Kind::Channel: Q_EMIT channelOpened(idOf(index)); break;
    }
}

void WorkspacePane::newGroup(const std::vector<ChannelId> &channels)
{
    std::vector<ChannelGroup> groups = m_channels.groups();
    const auto isTaken = [&groups](const QString &name) {
        return std::any_of(groups.begin(), groups.end(),
                           [&name](const ChannelGroup &group) { return group.name == name; });
    };
    QString name = tr("New group");
    for (int number = 2; isTaken(name); ++number)
        name = tr("New group %1").arg(number);
    ChannelGroup group;
    group.id = newId();
    group.name = name;
    groups.push_back(group);
    moveToGroup(groups, channels, group.id);
    m_channels.saveGroups(groups);
    askForGroupName(group.id);
}

// Edits the name inline, or in a dialog while the sidebar is hidden.
void WorkspacePane::askForGroupName(const QString &id)
{
    const QStandardItem *item = m_model->findGroup(id);
    if (item && isVisible()) {
        m_filter->clear();
        const QModelIndex index = m_proxy->mapFromSource(item->index());
        m_view->setCurrentIndex(index);
        m_view->edit(index);
    } else if (item) {
        auto *dialog = new QInputDialog(window());
        dialog->setObjectName(u"groupName"_s);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setWindowTitle(tr("Rename group"));
        dialog->setLabelText(tr("Group name:"));
        dialog->setTextValue(item->text());
        connect(dialog, &QInputDialog::textValueSelected, this, [this, id](const QString &name) {
            if (!name.trimmed().isEmpty())
                renameGroup(id, name.trimmed());
        });
        dialog->open();
    }
}

void WorkspacePane::renameGroup(const QString &id, const QString &name)
{
    std::vector<ChannelGroup> groups = m_channels.groups();
    const auto group = std::find_if(groups.begin(), groups.end(),
                                    [&id](const ChannelGroup &one) { return one.id == id; });
    if (group == groups.end() || group->name == name)
        return;
    group->name = name;
    m_channels.saveGroups(groups);
}

void WorkspacePane::askToRemoveGroup(const QString &id)
{
    const auto group = std::ranges::find(m_channels.groups(), id, &ChannelGroup::id);
    if (group == m_channels.groups().end())
        return;
    auto *box = new QMessageBox(
        QMessageBox::Question, tr("Delete group"),
        tr("Delete the group “%1”? Its channels are kept.").arg(group->name), QMessageBox::Cancel,
        window());
    box->setObjectName(u"deleteGroupQuestion"_s);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    QPushButton *confirm = box->addButton(tr("Delete group"), QMessageBox::AcceptRole);
    confirm->setObjectName(u"confirmDeleteGroup"_s);
    box->setDefaultButton(QMessageBox::Cancel);
    connect(confirm, &QPushButton::clicked, this, [this, id] { removeGroup(id); });
    box->open();
}

void WorkspacePane::removeGroup(const QString &id)
{
    std::vector<ChannelGroup> groups = m_channels.groups();
    std::erase_if(groups, [&id](const ChannelGroup &group) { return group.id == id; });
    m_channels.saveGroups(groups);
}

void WorkspacePane::moveTo(const QString &groupId, const std::vector<ChannelId> &channels)
{
    std::vector<ChannelGroup> groups = m_channels.groups();
    moveToGroup(groups, channels, groupId);
    m_channels.saveGroups(groups);
}

void WorkspacePane::setTag(const QString &tagId, const std::vector<ChannelId> &channels, bool isOn)
{
    std::vector<ChannelTag> tags = m_channels.tags();
    for (ChannelTag &tag : tags) {
        if (tag.id != tagId)
            continue;
        for (const ChannelId &id : channels) {
            if (isOn)
                tag.channels.insert(id);
            else
                tag.channels.erase(id);
        }
    }
    m_channels.saveTags(tags);
}

void WorkspacePane::askForTag(const std::vector<ChannelId> &channels)
{
    auto *dialog = new QInputDialog(this);
    dialog->setObjectName(u"newTag"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("New tag"));
    dialog->setLabelText(tr("Tag name:"));
    connect(dialog, &QInputDialog::textValueSelected, this, [this, channels](const QString &text) {
        std::vector<ChannelTag> tags = m_channels.tags();
        if (!text.trimmed().isEmpty()) {
            tags.push_back({newId(),
                            text.trimmed(),
                            nextTagColor(tags.size()),
                            {channels.begin(), channels.end()}});
            m_channels.saveTags(tags);
        }
    });
    dialog->open();
}

void WorkspacePane::editTags()
{
    auto *dialog = new TagsDialog(m_channels.tags(), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(&m_channels, &ChannelList::groupsOrTagsChanged, dialog,
            [this, dialog] { dialog->follow(m_channels.tags()); });
    connect(dialog, &QDialog::accepted, this,
            [this, dialog] { m_channels.saveTags(dialog->tags()); });
    dialog->open();
}

void WorkspacePane::selectChannel(const ChannelId &id)
{
    select(m_model->findChannel(id));
}

// Clears the selection if the item is null or filtered out.
void WorkspacePane::select(const QStandardItem *item)
{
    const QModelIndex index = item ? m_proxy->mapFromSource(item->index()) : QModelIndex();
    const QItemSelectionModel *selection = m_view->selectionModel();
    if (index.isValid() && selection->currentIndex() == index
        && selection->selectedRows() == QModelIndexList{index})
        return; // Avoid scrolling to it again.
    const QScopedValueRollback following(m_following, true);
    if (index.isValid())
        m_view->selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect);
    else
        m_view->clearSelection();
}

bool WorkspacePane::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_view && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if ((key == Qt::Key_Return || key == Qt::Key_Enter) && m_view->currentIndex().isValid()) {
            openRow(m_view->currentIndex());
            return true;
        }
        // Groups are renamed inline.
        if (key == Qt::Key_F2
            && workspaceRowKind(m_view->currentIndex()) == WorkspaceModel::Kind::Channel) {
            m_commands.run(ChannelCommands::Command::Rename, idOf(m_view->currentIndex()));
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

void WorkspacePane::refreshEmptyState()
{
    m_empty->setVisible(m_channels.all().empty());
}

void WorkspacePane::selectionChanged()
{
    // An empty group is a selection too.
    if (m_view->selectionModel()->hasSelection() && !m_following)
        m_commands.setSelection(m_view->selectedChannels());
}

} // namespace millrace::ui

#include "moc_workspace_pane.cpp"
