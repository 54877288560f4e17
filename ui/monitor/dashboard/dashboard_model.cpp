// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/dashboard/dashboard_model.h"

#include "engine/authoring/site/connector_address.h"
#include "engine/base/literals.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/revision_text.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/volume_chart.h"
#include "ui/monitor/dashboard/connector_labels.h"
#include "ui/monitor/dashboard/volume_feed.h"

#include <QDateTime>

#include <algorithm>

namespace millrace::ui {

namespace {

const QString nothing = u"–"_s;

QString shortDateTime(Timestamp time)
{
    return time == 0
        ? QString()
        : QLocale().toString(QDateTime::fromMSecsSinceEpoch(time), QLocale::ShortFormat);
}

bool isCounter(int column)
{
    return column == DashboardModel::Received || column == DashboardModel::Filtered
        || column == DashboardModel::Sent || column == DashboardModel::Errors;
}

// These are blank while they are zero, so that the others stand out.
bool countsProblems(int column)
{
    return column == DashboardModel::Waiting || column == DashboardModel::Failed
        || column == DashboardModel::Warnings;
}

bool isCount(int column)
{
    return isCounter(column) || countsProblems(column);
}

bool isNumber(int column)
{
    return isCount(column) || column == DashboardModel::LastMessage
        || column == DashboardModel::Revision;
}

qint64 valueOf(const Counters &counters, int column)
{
    switch (column) {
    case DashboardModel::Received: return counters.received;
    case DashboardModel::Filtered: return counters.filtered;
    case DashboardModel::Sent: return counters.sent;
    case DashboardModel::Errors: return counters.error;
    default: return 0;
    }
}

// The higher, the less the channel does. A disabled one is meant not to run.
int idlenessOf(const ChannelSnapshot &channel)
{
    switch (channel.state) {
    case ChannelState::Started: return 0;
    case ChannelState::Paused: return 2;
    case ChannelState::Stopped: return 3;
    case ChannelState::Undeployed: return channel.enabled ? 4 : 0;
    default: return 1;
    }
}

} // namespace

// One row. A connector row reads its parent's snapshot at its own row index.
struct DashboardModel::Node
{
    Node *parent = nullptr;
    size_t row = 0;
    Kind kind = Kind::Group;
    ChannelGroup group; // Group
    ChannelSnapshot snapshot; // Channel
    Nodes children;

    const ChannelSnapshot &channel() const
    {
        return kind == Kind::Connector ? parent->snapshot : snapshot;
    }
    const ConnectorSnapshot *connector() const
    {
        return kind == Kind::Connector ? &parent->snapshot.connectors[row] : nullptr;
    }
    // A channel's endpoint is that of its source.
    const ConnectorSnapshot *endpoint() const
    {
        return snapshot.connectors.empty() ? connector() : &snapshot.connectors.front();
    }
};

DashboardModel::DashboardModel(const ChannelList &channels, const VolumeFeed &history,
                               QObject *parent)
    : QAbstractItemModel(parent), m_list(channels), m_history(history),
      m_root(std::make_unique<Node>())
{
    reconcile();
    connect(&channels, &ChannelList::listChanged, this, &DashboardModel::reconcile);
    connect(&channels, &ChannelList::groupsOrTagsChanged, this, [this] {
        reconcile();
        follow(m_list.all()); // Any row may show other tags.
    });
    connect(&channels, &ChannelList::channelsChanged, this, &DashboardModel::follow);
    connect(&history, &VolumeFeed::changed, this,
            [this] { changedBelow(m_root.get(), Received, Errors); });
    connect(&m_ageTimer, &QTimer::timeout, this,
            [this] { changedBelow(m_root.get(), LastMessage, LastMessage); });
    m_ageTimer.start(1000);
}

DashboardModel::~DashboardModel() = default;

void DashboardModel::setPeriod(Period period)
{
    m_period = period;
    Q_EMIT headerDataChanged(Qt::Horizontal, Received, Errors);
    changedBelow(m_root.get(), Received, Errors);
}

DashboardModel::Node *DashboardModel::nodeOf(const QModelIndex &index) const
{
    return index.isValid() ? static_cast<Node *>(index.internalPointer()) : m_root.get();
}

QModelIndex DashboardModel::indexOf(const Node *node, int column) const
{
    return node == m_root.get() ? QModelIndex() : createIndex(int(node->row), column, node);
}

QModelIndex DashboardModel::indexOf(const ChannelId &id) const
{
    const Node *channel = findChannel(id);
    return channel ? indexOf(channel) : QModelIndex();
}

DashboardModel::Node *DashboardModel::findChannel(const ChannelId &id) const
{
    return m_channelNodes.value(id);
}

DashboardModel::Node *DashboardModel::findGroup(const QString &id) const
{
    const auto found = std::find_if(
        m_root->children.begin(), m_root->children.end(),
        [&id](const auto &node) { return node->kind == Kind::Group && node->group.id == id; });
    return found == m_root->children.end() ? nullptr : found->get();
}

QModelIndex DashboardModel::index(int row, int column, const QModelIndex &parent) const
{
    if (!hasIndex(row, column, parent))
        return {};
    return createIndex(row, column, nodeOf(parent)->children[size_t(row)].get());
}

QModelIndex DashboardModel::parent(const QModelIndex &index) const
{
    return index.isValid() ? indexOf(nodeOf(index)->parent) : QModelIndex();
}

int DashboardModel::rowCount(const QModelIndex &parent) const
{
    return parent.column() > 0 ? 0 : int(nodeOf(parent)->children.size());
}

int DashboardModel::columnCount(const QModelIndex &) const
{
    return ColumnCount;
}

DashboardModel::Node *DashboardModel::append(Node *parent, std::unique_ptr<Node> child)
{
    const int row = int(parent->children.size());
    beginInsertRows(indexOf(parent), row, row);
    child->parent = parent;
    child->row = size_t(row);
    if (child->kind == Kind::Channel)
        m_channelNodes.insert(child->snapshot.id, child.get());
    parent->children.push_back(std::move(child));
    endInsertRows();
    return parent->children.back().get();
}

std::unique_ptr<DashboardModel::Node> DashboardModel::take(Node *node)
{
    Node *parent = node->parent;
    const size_t row = node->row;
    beginRemoveRows(indexOf(parent), int(row), int(row));
    std::unique_ptr<Node> taken = std::move(parent->children[row]);
    parent->children.erase(parent->children.begin() + qsizetype(row));
    for (size_t later = row; later < parent->children.size(); ++later)
        parent->children[later]->row = later;
    if (taken->kind == Kind::Channel)
        m_channelNodes.remove(taken->snapshot.id);
    endRemoveRows();
    taken->parent = nullptr;
    return taken;
}

void DashboardModel::reconcile()
{
    m_senders.reset();
    for (const ChannelGroup &group : m_list.groups()) {
        Node *known = findGroup(group.id);
        if (!known) {
            auto node = std::make_unique<Node>();
            node->group = group;
            append(m_root.get(), std::move(node));
        } else if (known->group != group) {
            known->group = group;
            changedRow(known, Name, ColumnCount - 1);
        }
    }

    // Append new rows and leave the ordering to the proxy.
    for (const ChannelSnapshot &snapshot : m_list.all()) {
        const ChannelGroup *group = groupOf(m_list.groups(), snapshot.id);
        Node *parent = group ? findGroup(group->id) : m_root.get();
        Node *channel = findChannel(snapshot.id);
        if (!channel) {
            auto node = std::make_unique<Node>();
            node->kind = Kind::Channel;
            node->snapshot = snapshot;
            channel = append(parent, std::move(node));
        } else if (channel->parent != parent) {
            channel = append(parent, take(channel));
        } else if (channel->snapshot == withKnownFailures(snapshot)) {
            continue;
        }
        update(channel, snapshot);
    }
    removeStaleRows();
}

// Must run after the channels of deleted groups have been moved.
void DashboardModel::removeStaleRows()
{
    std::vector<Node *> gone;
    for (const auto &node : m_root->children) {
        const bool isGroup = node->kind == Kind::Group;
        const bool isKnown = isGroup
            ? std::any_of(m_list.groups().begin(), m_list.groups().end(),
                          [&](const ChannelGroup &group) { return group.id == node->group.id; })
            : m_list.find(node->snapshot.id) != nullptr;
        if (!isKnown)
            gone.push_back(node.get());
        for (const auto &child : node->children) {
            if (isKnown && isGroup && !m_list.find(child->snapshot.id))
                gone.push_back(child.get());
        }
    }
    for (Node *node : gone)
        take(node);
}

void DashboardModel::update(Node *channel, const ChannelSnapshot &snapshot)
{
    // Connector rows read the snapshot, so remove rows before replacing it and insert rows
    // afterward.
    const size_t wanted = snapshot.connectors.size();
    while (channel->children.size() > wanted)
        take(channel->children.back().get());
    if (!std::ranges::equal(channel->snapshot.connectors, snapshot.connectors, {},
                            &ConnectorSnapshot::endpoint, &ConnectorSnapshot::endpoint))
        m_senders.reset();
    channel->snapshot = withKnownFailures(snapshot);
    while (channel->children.size() < wanted) {
        auto connector = std::make_unique<Node>();
        connector->kind = Kind::Connector;
        append(channel, std::move(connector));
    }
    changedRow(channel, Name, ColumnCount - 1);
    changedBelow(channel, Name, ColumnCount - 1);
    if (channel->parent != m_root.get())
        changedRow(channel->parent, Name, ColumnCount - 1);
}

void DashboardModel::follow(const std::vector<ChannelSnapshot> &changed)
{
    for (const ChannelSnapshot &snapshot : changed) {
        if (Node *channel = findChannel(snapshot.id))
            update(channel, snapshot);
    }
}

void DashboardModel::changedRow(const Node *node, int firstColumn, int lastColumn)
{
    Q_EMIT dataChanged(indexOf(node, firstColumn), indexOf(node, lastColumn));
}

void DashboardModel::changedBelow(const Node *node, int firstColumn, int lastColumn)
{
    if (node->children.empty())
        return;
    Q_EMIT dataChanged(indexOf(node->children.front().get(), firstColumn),
                       indexOf(node->children.back().get(), lastColumn));
    for (const auto &child : node->children)
        changedBelow(child.get(), firstColumn, lastColumn);
}

qint64 DashboardModel::count(const Node &node, int column) const
{
    if (node.kind == Kind::Group) {
        qint64 sum = 0;
        for (const auto &child : node.children)
            sum += count(*child, column);
        return sum;
    }

    const ConnectorSnapshot *connector = node.connector();
    const ChannelId &id = node.channel().id;
    if (column == History || (isCounter(column) && m_period == Period::Charts)) {
        const VolumeInterval total = totalVolume(
            m_history.volume(id, connector ? connector->metaDataId : wholeChannel));
        return valueOf({total.messages, total.filtered, total.sent, total.errors},
                       column == History ? Received : column);
    }
    if (isCounter(column)) {
        const ConnectorStatistics &statistics = connector ? connector->statistics
                                                          : node.snapshot.statistics;
        return valueOf(m_period == Period::SinceCleared ? statistics.current : statistics.lifetime,
                       column);
    }

    const auto attention = m_attention.constFind(id);
    if (attention == m_attention.cend())
        return 0;
    if (column == Warnings)
        return connector ? 0 : attention->work.warned();

    const auto place = connector ? std::optional(connector->metaDataId) : std::nullopt;
    return column == Waiting ? attention->waitingIn(id, place) : attention->failedIn(id, place);
}

// Returns false if a counter has no meaning for the row, or is not known for the whole period.
bool DashboardModel::isCounted(const Node &node, int column) const
{
    if (column == Sent && node.connector() && node.connector()->metaDataId == sourceMetaDataId)
        return false;
    return m_period != Period::Charts || (column != Filtered && column != Sent)
        || !totalVolume(volume(node)).lacksResults;
}

// Returns null if all channels of the group run as they should.
const DashboardModel::Node *DashboardModel::worstChannel(const Node &group) const
{
    const auto worst = std::ranges::max_element(
        group.children, {}, [](const auto &child) { return idlenessOf(child->snapshot); });
    return worst != group.children.end() && idlenessOf((*worst)->snapshot) > 0 ? worst->get()
                                                                               : nullptr;
}

QString DashboardModel::groupState(const Node &group) const
{
    const auto share = [&group](const QString &state, const auto &has) {
        return u"%1 (%2/%3)"_s.arg(state)
            .arg(std::ranges::count_if(group.children, has))
            .arg(group.children.size());
    };
    if (hasConnectorProblem(group))
        return share(tr("Disrupted"),
                     [this](const auto &child) { return hasConnectorProblem(*child); });
    if (const Node *worst = worstChannel(group)) {
        return share(channelStateLabel(worst->snapshot.state), [worst](const auto &child) {
            return child->snapshot.state == worst->snapshot.state
                && idlenessOf(child->snapshot) > 0;
        });
    }
    return group.children.size() == 1 ? tr("1 channel")
                                      : tr("%1 channels").arg(group.children.size());
}

std::vector<VolumeInterval> DashboardModel::volume(const Node &node) const
{
    if (node.kind != Kind::Group)
        return m_history.volume(node.channel().id,
                                node.connector() ? node.connector()->metaDataId : wholeChannel);
    std::vector<VolumeInterval> sum = m_history.volume({});
    for (const auto &child : node.children) {
        const std::vector<VolumeInterval> &one = m_history.volume(child->snapshot.id);
        for (size_t bar = 0; bar < sum.size(); ++bar) {
            const qint64 waiting = sum[bar].waiting + one[bar].waiting;
            sum[bar].add(one[bar]);
            sum[bar].waiting = waiting;
        }
    }
    return sum;
}

// A source without an address of its own is best described by who writes to it.
QString DashboardModel::sendersText(const Node &node) const
{
    if (node.kind != Kind::Channel || !node.endpoint()
        || !addressText(*node.endpoint(), m_list).isEmpty())
        return {};
    if (!m_senders) {
        m_senders.emplace();
        for (const ChannelSnapshot &channel : m_list.all()) {
            for (const ConnectorSnapshot &connector : channel.connectors) {
                if (connector.enabled && m_list.find(connector.endpoint)
                    && !(*m_senders)[connector.endpoint].endsWith(channel.name))
                    (*m_senders)[connector.endpoint] << channel.name;
            }
        }
    }
    return m_senders->value(node.snapshot.id).join(u", "_s);
}

Timestamp DashboardModel::lastMessage(const Node &node) const
{
    if (node.kind != Kind::Group)
        return node.channel().lastMessageDate > 0 ? node.channel().lastMessageDate
                                                  : m_history.lastMessage(node.channel().id);
    Timestamp last = 0;
    for (const auto &child : node.children)
        last = std::max(last, lastMessage(*child));
    return last;
}

QVariant DashboardModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};

    const Node &node = *nodeOf(index);
    const int column = index.column();
    const bool isChannel = node.kind == Kind::Channel;
    switch (role) {
    case Qt::DisplayRole: return display(node, column);
    case Qt::ToolTipRole: return toolTip(node, column);
    case Qt::TextAlignmentRole:
        return int((isNumber(column) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    case Qt::AccessibleTextRole:
        if (column == History)
            return toolTip(node, column);
        return u"%1 %2"_s.arg(headerData(column, Qt::Horizontal).toString(),
                              display(node, column).toString());
    case TextColorTokenRole: return ink(node, column);
    case BoldRole: return column == Name && node.kind == Kind::Group;
    case LinkRole:
        if (column == History)
            return true;
        return node.kind != Kind::Group && isCount(column)
            && (countsProblems(column) ? count(node, column) > 0
                                       : display(node, column).toString() != nothing);
    case ChannelStateRole: return channelState(node);
    case ConnectionStateRole:
        if (hasConnectorProblem(node))
            return int(ConnectionState::Failure);
        return node.kind == Kind::Connector ? int(node.connector()->connection) : QVariant();
    case VolumeRole: return QVariant::fromValue(volume(node));
    case TagRole:
        return column == Name && isChannel && node.snapshot.isChangedSinceDeployed()
            ? changeTag(node.snapshot)
            : QVariant();
    case TagsRole:
        return column == Name && isChannel
            ? QVariant::fromValue(tagsOf(m_list.tags(), node.snapshot.id))
            : QVariant();
    case IconRole:
        if (column != Name)
            return {};
        return node.kind == Kind::Connector ? connectorIcon(*node.connector())
            : isChannel                     ? u"channel"_s
                                            : u"group"_s;
    case HideWhenOpenRole:
        return column == Endpoint && isChannel && node.snapshot.problem.isEmpty();
    case KindRole: return int(node.kind);
    case ChannelIdRole: return node.kind == Kind::Group ? QString() : node.channel().id;
    case GroupIdRole: return node.kind == Kind::Group ? node.group.id : QString();
    case MetaDataIdRole: return node.kind == Kind::Connector ? node.connector()->metaDataId : -1;
    case SortRole: return sortValue(node, column);
    case ProblemRole: return node.kind == Kind::Group ? QString() : node.channel().problem;
    case AddressRole: return node.endpoint() ? addressText(*node.endpoint(), m_list) : QString();
    case FilterRole: return isChannel ? filterText(node) : QString();
    default: return {};
    }
}

// A collapsed row must not look healthy while something below it fails.
bool DashboardModel::hasConnectorProblem(const Node &node) const
{
    if (node.kind == Kind::Group)
        return std::ranges::any_of(
            node.children, [this](const auto &child) { return hasConnectorProblem(*child); });
    return node.kind == Kind::Connector ? isFailing(*node.connector())
                                        : !connectorProblemText(node.snapshot).isEmpty();
}

QVariant DashboardModel::channelState(const Node &node) const
{
    if (node.kind == Kind::Group) {
        const Node *worst = hasConnectorProblem(node) ? nullptr : worstChannel(node);
        return worst ? int(worst->snapshot.state) : QVariant();
    }
    if (node.kind == Kind::Channel) {
        return node.snapshot.state == ChannelState::Started && hasConnectorProblem(node)
            ? QVariant()
            : int(node.snapshot.state);
    }
    const ConnectorSnapshot &connector = *node.connector();
    return connector.state == ChannelState::Started && connector.enabled ? QVariant()
                                                                         : int(connector.state);
}

QVariant DashboardModel::display(const Node &node, int column) const
{
    const ConnectorSnapshot *connector = node.connector();
    if (node.kind != Kind::Group
        && (countsProblems(column)
                ? m_attention.value(node.channel().id).work.isUnknown(count(node, column))
                : isCounter(column) && !node.channel().areStatisticsKnown))
        return u"?"_s;
    if (countsProblems(column))
        return count(node, column) > 0 ? grouped(count(node, column)) : QString();
    if (isCounter(column) && m_period == Period::Charts && !m_history.isCurrent())
        return u"?"_s;
    if (isCounter(column))
        return isCounted(node, column) ? grouped(count(node, column)) : nothing;

    if (node.kind == Kind::Group) {
        switch (column) {
        case Name: return node.group.name;
        case State: return groupState(node);
        case LastMessage: return age(lastMessage(node), QDateTime::currentMSecsSinceEpoch());
        default: return {};
        }
    }

    const ChannelSnapshot &channel = node.channel();
    switch (column) {
    case Name: return connector ? connectorName(*connector) : channel.name;
    case State:
        if (connector)
            return connectionStateText(*connector);
        if (channel.state == ChannelState::Started && hasConnectorProblem(node))
            return connectorProblemText(channel);
        if (channel.enabled)
            return channelStateLabel(channel.state);
        return channel.state == ChannelState::Undeployed
            ? tr("Disabled")
            : tr("%1, disabled").arg(channelStateLabel(channel.state));
    case Endpoint:
        if (const QString senders = sendersText(node); !senders.isEmpty())
            return senders;
        return node.endpoint() ? endpointText(*node.endpoint(), m_list) : QString();
    case LastMessage:
        return connector ? QString() : age(lastMessage(node), QDateTime::currentMSecsSinceEpoch());
    case Revision: return connector ? QString() : QString::number(channel.revision);
    case Deployed: return connector ? QString() : shortDateTime(channel.deployedDate);
    case Modified: return connector ? QString() : shortDateTime(channel.lastModified);
    case Id: return connector ? QString::number(connector->metaDataId) : channel.id;
    case Description: return connector ? QString() : channel.description.simplified();
    default: return {};
    }
}

void DashboardModel::setAttention(const Attention &attention)
{
    QHash<ChannelId, Attention> parts;
    for (const UndeliveredItem &item : attention.work.items)
        parts[item.channelId].work.items.push_back(item);
    for (const ChannelAttention &channel : attention.work.channels)
        parts[channel.channelId].work.channels.push_back(channel);
    for (const AttentionItem &item : attention.items)
        parts[item.channelId].items.push_back(item);
    for (const ChannelSnapshot &snapshot : m_list.all())
        parts[snapshot.id].work.problem = attention.work.problem;
    const QHash<ChannelId, Attention> before = std::exchange(m_attention, parts);
    for (const ChannelSnapshot &snapshot : m_list.all()) {
        Node *channel = findChannel(snapshot.id);
        if (channel && before.value(snapshot.id) != parts.value(snapshot.id))
            update(channel, snapshot);
    }
}

// After a restart, only the stored messages show that a connector is failing.
ChannelSnapshot DashboardModel::withKnownFailures(ChannelSnapshot snapshot) const
{
    const Attention attention = m_attention.value(snapshot.id);
    for (const AttentionItem &item : attention.items) {
        for (ConnectorSnapshot &connector : snapshot.connectors) {
            if (item.kind != AttentionItem::Kind::Failing
                || item.metaDataId != connector.metaDataId)
                continue;
            if (connector.metaDataId == sourceMetaDataId || item.waiting > 0)
                connector.isRetrying = true;
            else
                connector.connection = ConnectionState::Failure;
        }
    }
    return snapshot;
}

QVariant DashboardModel::ink(const Node &node, int column) const
{
    if (countsProblems(column))
        return int(column == Failed ? Token::Error : Token::Warning);
    if (isCount(column)) {
        const bool isBlank = count(node, column) == 0
            || display(node, column).toString() == nothing;
        return int(isBlank ? Token::Text2 : Token::Text);
    }
    if (column == State && hasConnectorProblem(node))
        return int(Token::Error);
    if (node.kind == Kind::Group)
        return int(column == Name ? Token::Text : Token::Text2);

    const ConnectorSnapshot *connector = node.connector();
    switch (column) {
    case State:
        if (!connector && !node.snapshot.problem.isEmpty())
            return int(Token::Error);
        return int(connector && connector->connection == ConnectionState::Failure ? Token::Error
                                                                                  : Token::Text);
    case Endpoint:
    case LastMessage:
    case Revision:
    case Deployed:
    case Modified:
    case Id:
    case Description: return int(Token::Text2);
    default:
        return int((connector && !connector->enabled) || !node.channel().enabled ? Token::Text2
                                                                                 : Token::Text);
    }
}

QVariant DashboardModel::toolTip(const Node &node, int column) const
{
    if (column == History)
        return volume(node).empty() ? QString() : volumeText(totalVolume(volume(node)));
    if (isCounter(column) && m_period == Period::Charts && totalVolume(volume(node)).lacksResults
        && !isCounted(node, column))
        return tr("Not known, because an earlier version did not record it");
    if (node.kind == Kind::Group)
        return column == Name ? node.group.description : QString();

    const ChannelSnapshot &channel = node.channel();
    const ConnectorSnapshot *connector = node.connector();
    switch (column) {
    case Name:
        if (!connector && channel.isChangedSinceDeployed())
            return changeText(channel);
        return connector ? connector->transportName : channel.description;
    case State:
        if (!connector && channel.problem.isEmpty() && hasConnectorProblem(node)) {
            const QString text = std::ranges::any_of(channel.connectors, isFailing)
                ? tr("%1, %2. A connector counts as failing until its next attempt succeeds.")
                : u"%1, %2"_s;
            return text.arg(channelStateLabel(channel.state), connectorProblemText(channel));
        }
        return connector ? QString() : channel.problem;
    case Endpoint:
        if (const ConnectorSnapshot *each = node.endpoint();
            each && m_list.shownAddress(each->endpoint) != each->endpoint)
            return QString(each->transportName + u' ' + each->endpoint);
        return display(node, column);
    case Id:
    case Description: return display(node, column);
    case LastMessage:
        return lastMessage(node) == 0 ? tr("No messages") : dateAndTime(lastMessage(node));
    case Deployed:
        return connector || channel.deployedDate == 0 ? QString()
                                                      : dateAndTime(channel.deployedDate);
    default:
        return data(indexOf(&node, column), LinkRole).toBool() ? tr("Show these messages")
                                                               : QString();
    }
}

QVariant DashboardModel::sortValue(const Node &node, int column) const
{
    if (node.kind == Kind::Connector)
        return node.connector()->metaDataId; // connectors keep the channel's order
    if (isCount(column) || column == History)
        return count(node, column);
    switch (column) {
    case State:
        return node.kind == Kind::Group ? int(node.children.size()) : int(node.snapshot.state);
    case LastMessage: return lastMessage(node);
    case Revision: return node.snapshot.revision;
    case Deployed: return node.snapshot.deployedDate;
    case Modified: return node.snapshot.lastModified;
    default: return display(node, column).toString().toCaseFolded();
    }
}

QString DashboardModel::filterText(const Node &channel) const
{
    QStringList texts{channel.snapshot.name, display(channel, State).toString(),
                      display(channel, Endpoint).toString()};
    if (channel.parent->kind == Kind::Group && channel.parent != m_root.get())
        texts << channel.parent->group.name;
    for (const ChannelTag &tag : tagsOf(m_list.tags(), channel.snapshot.id))
        texts << tag.name;
    for (const ConnectorSnapshot &connector : channel.snapshot.connectors) {
        if (m_list.find(connector.endpoint)) // The channel that it sends to has a row of its own.
            continue;
        if (connector.metaDataId != sourceMetaDataId)
            texts << connector.name;
        texts << addressText(connector, m_list);
        if (connector.endpoint.contains(u'$')) // The map shows the values.
            texts << site::withConfiguration(connector.endpoint, m_list.configurationMap());
    }
    return texts.join(QLatin1Char(' '));
}

QVariant DashboardModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return int((isNumber(section) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);

    if (role == Qt::ToolTipRole) {
        switch (section) {
        case Received: return tr("Messages received in the chosen period");
        case Filtered: return tr("Messages filtered in the chosen period, by each connector");
        case Sent:
            return tr("Messages sent in the chosen period, by each destination, also from a "
                      "queue or by a repair");
        case Errors: return tr("Errors in the chosen period, whether or not they are resolved");
        case Waiting: return tr("Messages that are queued");
        case Failed: return tr("Messages that have failed and are not resolved");
        default: return {};
        }
    }

    if (role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Name: return tr("Channel");
    case State: return tr("State");
    case Endpoint: return tr("Address");
    case Waiting: return tr("Waiting");
    case Failed: return tr("Failed");
    case Warnings: return tr("Warnings");
    case Received: return tr("Received");
    case Filtered: return tr("Filtered");
    case Sent: return tr("Sent");
    case Errors: return tr("Errors");
    case History: return m_period == Period::Charts ? tr("History") : tr("Last 30 days");
    case LastMessage: return tr("Last message");
    case Revision: return tr("Revision");
    case Deployed: return tr("Last deployed");
    case Modified: return tr("Last modified");
    case Id: return tr("ID");
    case Description: return tr("Description");
    default: return {};
    }
}

} // namespace millrace::ui

#include "moc_dashboard_model.cpp"
