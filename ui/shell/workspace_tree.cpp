// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/workspace_tree.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/revision_text.h"
#include "ui/common/widgets/tag_chips.h"
#include "ui/common/widgets/text.h"

#include <QDrag>
#include <QDragEnterEvent>
#include <QLineEdit>
#include <QMimeData>
#include <QPainter>
#include <QScopedValueRollback>

#include <algorithm>

namespace millrace::ui {

namespace {

const QString channelsMime = u"application/x-millrace-channels"_s;

WorkspaceModel::Kind workspaceRowKind(const QStandardItem *item)
{
    return WorkspaceModel::Kind(item->data(WorkspaceModel::KindRole).toInt());
}

QStandardItem *newItem(WorkspaceModel::Kind kind, const QString &id, const QString &iconName)
{
    auto *item = new QStandardItem;
    item->setData(int(kind), WorkspaceModel::KindRole);
    item->setData(id, WorkspaceModel::IdRole);
    item->setData(iconName, IconRole);
    item->setEditable(kind == WorkspaceModel::Kind::Group);
    return item;
}

// Paints the icon and name, and on the right the state, a ≠ for undeployed changes, or the child
// count.
class WorkspaceDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        TextDelegate::paint(painter, option, index);
        const Tokens &tokens = Tokens::of(option.palette);
        const QRect right = option.rect.adjusted(0, 0, -scaled(8, option.font), 0);
        if (const QVariant count = index.data(WorkspaceModel::CountRole); count.isValid()) {
            painter->save();
            painter->setFont(option.font);
            painter->setPen(tokens[Token::Text2]);
            painter->drawText(right, Qt::AlignRight | Qt::AlignVCenter,
                              grouped(count.toLongLong()));
            painter->restore();
        }

        const QVariant state = index.data(ChannelStateRole);
        if (!state.isValid())
            return;

        const int side = scaled(12, option.font);
        const QRect glyph(right.right() - side, right.center().y() - side / 2 + 1, side, side);
        paintChannelStateGlyph(painter, glyph, ChannelState(state.toInt()), option.font, tokens);
        if (index.data(WorkspaceModel::DifferentRole).toBool()) {
            QRect box(QPoint(0, 0), tagSize(u"≠"_s, option.font));
            box.moveCenter(glyph.center());
            box.moveRight(glyph.left() - scaled(6, option.font));
            paintTag(painter, box, u"≠"_s, option.font, tokens);
        }

        // A long name is shortened so that there is room for a dot.
        QRect available = option.rect.adjusted(0, 0, -rightMargin(index, option.font), 0);
        available.setLeft(std::min(available.left() + TextDelegate::sizeHint(option, index).width(),
                                   available.right() - tagRoom(index, option.font)));
        paintTagChips(painter, available, tagsAt(index), option.font, tokens);
    }

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {TextDelegate::sizeHint(option, index).width(), scaled(26, option.font)};
    }

    // Reserves space for the indicators on the right.
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        TextDelegate::initStyleOption(option, index);
        const int available = option->rect.width() - scaled(22 + 16, option->font)
            - rightMargin(index, option->font) - tagRoom(index, option->font);
        if (available > 0)
            option->text = option->fontMetrics.elidedText(option->text, Qt::ElideRight, available);
    }

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const override
    {
        QWidget *editor = TextDelegate::createEditor(parent, option, index);
        editor->setObjectName(u"groupName"_s);
        editor->setAccessibleName(WorkspaceModel::tr("Group name"));
        if (auto *line = qobject_cast<QLineEdit *>(editor))
            line->setFrame(true); // Without a frame the editor is transparent.
        return editor;
    }

    // The editor covers the name and the indicators, but not the icon.
    void updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                              const QModelIndex &) const override
    {
        const int text = scaled(4 + 16 + 6, option.font); // TextDelegate's text offset.
        editor->setGeometry(
            option.rect.adjusted(text - scaled(5, option.font), 0, -scaled(4, option.font), 0));
    }

private:
    static int rightMargin(const QModelIndex &index, const QFont &font)
    {
        const int mark = index.data(WorkspaceModel::DifferentRole).toBool()
            ? tagSize(u"≠"_s, font).width() + scaled(6, font)
            : 0;
        return scaled(28, font) + mark;
    }

    static std::vector<ChannelTag> tagsAt(const QModelIndex &index)
    {
        return index.data(WorkspaceModel::TagsRole).value<std::vector<ChannelTag>>();
    }

    static int tagRoom(const QModelIndex &index, const QFont &font)
    {
        return tagsAt(index).empty() ? 0 : scaled(20, font);
    }
};

} // namespace

WorkspaceModel::WorkspaceModel(const ChannelList &channels, QObject *parent)
    : QStandardItemModel(parent), m_channels(channels)
{
    reconcile();
    connect(&channels, &ChannelList::listChanged, this, &WorkspaceModel::reconcile);
    connect(&channels, &ChannelList::groupsOrTagsChanged, this, [this] {
        m_shown.clear(); // Any row may show other tags.
        reconcile();
    });
    connect(&channels, &ChannelList::channelsChanged, this, &WorkspaceModel::refreshStates);
    connect(this, &QStandardItemModel::itemChanged, this, [this](QStandardItem *item) {
        if (!m_filling && workspaceRowKind(item) == Kind::Group)
            Q_EMIT groupRenamed(item->data(IdRole).toString(), item->text().trimmed());
    });
}

QStandardItem *WorkspaceModel::findGroup(const QString &id) const
{
    for (int row = 0; row < rowCount(); ++row) {
        if (workspaceRowKind(item(row)) == Kind::Group && item(row)->data(IdRole).toString() == id)
            return item(row);
    }
    return nullptr;
}

QStandardItem *WorkspaceModel::findChannel(const ChannelId &id) const
{
    return m_channelItems.value(id);
}

void WorkspaceModel::reconcile()
{
    const QScopedValueRollback filling(m_filling, true);
    for (const ChannelGroup &group : m_channels.groups()) {
        QStandardItem *known = findGroup(group.id);
        if (!known) {
            known = newItem(Kind::Group, group.id, u"group"_s);
            fill(known, group);
            appendRow(known);
        }
        fill(known, group);
    }

    for (const ChannelSnapshot &channel : m_channels.all()) {
        const ChannelGroup *group = groupOf(m_channels.groups(), channel.id);
        QStandardItem *parent = group ? findGroup(group->id) : invisibleRootItem();
        QStandardItem *known = findChannel(channel.id);
        QStandardItem *knownParent = known && known->parent() ? known->parent()
                                                              : invisibleRootItem();
        if (!known) {
            known = newItem(Kind::Channel, channel.id, u"channel"_s);
            fill(known, channel);
            m_channelItems.insert(channel.id, known);
            parent->appendRow(known);
        } else if (knownParent != parent) {
            parent->appendRow(knownParent->takeRow(known->row()));
        } else if (m_shown.value(channel.id) == channel) {
            continue;
        }
        fill(known, channel);
    }

    removeStaleRows();
    for (int row = 0; row < rowCount(); ++row) {
        if (workspaceRowKind(item(row)) == Kind::Group)
            item(row)->setData(item(row)->rowCount(), CountRole);
    }
}

void WorkspaceModel::removeStaleRows()
{
    for (const ChannelId &id : m_channelItems.keys()) {
        if (!m_channels.find(id)) {
            m_channelItems.remove(id);
            m_shown.remove(id);
        }
    }

    for (int row = rowCount() - 1; row >= 0; --row) {
        QStandardItem *top = item(row);
        for (int child = top->rowCount() - 1; child >= 0; --child) {
            if (!m_channels.find(top->child(child)->data(IdRole).toString()))
                top->removeRow(child);
        }
        const QString id = top->data(IdRole).toString();
        const bool isGone = workspaceRowKind(top) == Kind::Channel
            ? !m_channels.find(id)
            : workspaceRowKind(top) == Kind::Group
                && std::none_of(m_channels.groups().begin(), m_channels.groups().end(),
                                [&id](const ChannelGroup &group) { return group.id == id; });
        if (isGone)
            removeRow(row);
    }
}

void WorkspaceModel::refreshStates(const std::vector<ChannelSnapshot> &changed)
{
    const QScopedValueRollback filling(m_filling, true);
    for (const ChannelSnapshot &channel : changed) {
        if (QStandardItem *item = findChannel(channel.id))
            fill(item, channel);
    }
}

void WorkspaceModel::fill(QStandardItem *item, const ChannelGroup &group)
{
    item->setText(group.name);
    item->setData(group.name, FilterRole);
    item->setToolTip(group.description);
}

void WorkspaceModel::fill(QStandardItem *item, const ChannelSnapshot &channel)
{
    m_shown.insert(channel.id, channel);
    const QString state = channelStateLabel(channel.state);
    const std::vector<ChannelTag> own = tagsOf(m_channels.tags(), channel.id);
    QStringList tags;
    for (const ChannelTag &tag : own)
        tags << tag.name;
    item->setData(QVariant::fromValue(own), TagsRole);
    item->setText(channel.name);
    item->setData(int(channel.enabled ? Token::Text : Token::Text2), TextColorTokenRole);
    item->setData(int(channel.state), ChannelStateRole);
    item->setData(channel.isChangedSinceDeployed(), DifferentRole);
    item->setData(QString(channel.name + QLatin1Char(' ') + tags.join(QLatin1Char(' '))),
                  FilterRole);
    QStringList toolTip{channel.problem.isEmpty() ? state
                                                  : u"%1: %2"_s.arg(state, channel.problem)};
    if (channel.isChangedSinceDeployed())
        toolTip << changeText(channel);
    if (!channel.enabled)
        toolTip << tr("Disabled: excluded from deployment");
    if (!tags.isEmpty())
        toolTip << tr("Tags: %1").arg(tags.join(u", "_s));
    item->setToolTip(toolTip.join(QLatin1Char('\n')));
    QStringList spoken{channel.name, state};
    if (channel.isChangedSinceDeployed())
        spoken << changeText(channel);
    spoken << tags;
    item->setData(spoken.join(u", "_s), Qt::AccessibleTextRole);
}

WorkspaceProxy::WorkspaceProxy(QObject *parent) : QSortFilterProxyModel(parent)
{
    setRecursiveFilteringEnabled(true);
    setAutoAcceptChildRows(true); // a group that matches shows its channels
    setFilterRole(WorkspaceModel::FilterRole);
    setFilterCaseSensitivity(Qt::CaseInsensitive);
    m_order.setNumericMode(true); // "Lab 2" before "Lab 10"
    m_order.setCaseSensitivity(Qt::CaseInsensitive);
    sort(0);
}

bool WorkspaceProxy::lessThan(const QModelIndex &left, const QModelIndex &right) const
{
    if (workspaceRowKind(left) != workspaceRowKind(right))
        return workspaceRowKind(left) < workspaceRowKind(right);
    return m_order.compare(left.data().toString(), right.data().toString()) < 0;
}

WorkspaceTree::WorkspaceTree(QWidget *parent) : QTreeView(parent)
{
    setObjectName(u"workspaceTree"_s);
    setAccessibleName(tr("Workspace"));
    setHeaderHidden(true);
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setExpandsOnDoubleClick(false);
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new WorkspaceDelegate(this));
    setContextMenuPolicy(Qt::CustomContextMenu);
    setEditTriggers(QAbstractItemView::EditKeyPressed); // F2
    setDragEnabled(true);
    setAcceptDrops(true);
    setDropIndicatorShown(false); // The target group is outlined instead.
}

std::vector<ChannelId> WorkspaceTree::selectedChannels() const
{
    std::vector<ChannelId> channels;
    const auto add = [&channels](const QModelIndex &index) {
        const ChannelId id = index.data(WorkspaceModel::IdRole).toString();
        if (workspaceRowKind(index) == WorkspaceModel::Kind::Channel
            && std::find(channels.begin(), channels.end(), id) == channels.end())
            channels.push_back(id);
    };
    for (const QModelIndex &index : selectionModel()->selectedRows()) {
        add(index);
        for (int row = 0; row < model()->rowCount(index); ++row)
            add(model()->index(row, 0, index));
    }
    return channels;
}

QMimeData *WorkspaceTree::mimeOf(const std::vector<ChannelId> &channels)
{
    auto *mime = new QMimeData;
    mime->setData(channelsMime,
                  QStringList(channels.begin(), channels.end()).join(QLatin1Char('\n')).toUtf8());
    return mime;
}

void WorkspaceTree::startDrag(Qt::DropActions)
{
    const std::vector<ChannelId> channels = selectedChannels();
    if (channels.empty())
        return;
    auto *drag = new QDrag(this);
    drag->setMimeData(mimeOf(channels));
    drag->exec(Qt::MoveAction);
}

void WorkspaceTree::dragEnterEvent(QDragEnterEvent *event)
{
    event->setAccepted(event->mimeData()->hasFormat(channelsMime));
}

void WorkspaceTree::dragMoveEvent(QDragMoveEvent *event)
{
    event->setAccepted(event->mimeData()->hasFormat(channelsMime));
    markTarget(groupAt(event->position().toPoint()));
}

void WorkspaceTree::dragLeaveEvent(QDragLeaveEvent *)
{
    markTarget({});
}

void WorkspaceTree::dropEvent(QDropEvent *event)
{
    markTarget({});
    if (!event->mimeData()->hasFormat(channelsMime))
        return;
    const QStringList ids = QString::fromUtf8(event->mimeData()->data(channelsMime))
                                .split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    event->acceptProposedAction();
    Q_EMIT channelsDropped(
        {ids.begin(), ids.end()},
        groupAt(event->position().toPoint()).data(WorkspaceModel::IdRole).toString());
}

QModelIndex WorkspaceTree::groupAt(const QPoint &position) const
{
    QModelIndex index = indexAt(position);
    if (index.isValid() && workspaceRowKind(index) == WorkspaceModel::Kind::Channel)
        index = index.parent();
    return index.isValid() && workspaceRowKind(index) == WorkspaceModel::Kind::Group
        ? index
        : QModelIndex();
}

void WorkspaceTree::markTarget(const QModelIndex &group)
{
    m_target = group;
    viewport()->update();
}

void WorkspaceTree::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const
{
    QTreeView::drawRow(painter, option, index);
    if (m_target.isValid() && m_target == index) {
        painter->save();
        painter->setPen(Tokens::of(palette())[Token::Accent]);
        painter->setBrush(Qt::NoBrush);
        painter->drawRect(option.rect.adjusted(0, 0, -1, -1));
        painter->restore();
    }
}

} // namespace millrace::ui

#include "moc_workspace_tree.cpp"
