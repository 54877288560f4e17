// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/type_channels.h"

#include "engine/authoring/broker_address.h"
#include "engine/authoring/data_types.h"
#include "engine/authoring/messaging_channels.h"
#include "engine/base/literals.h"
#include "engine/model/settings/broker_settings.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/text.h"

#include <QBoxLayout>
#include <QDir>
#include <QLabel>
#include <QLineEdit>

namespace millrace::ui {

namespace {

bool receivesTopic(const broker::DestinationName &subscribed, const broker::DestinationName &topic)
{
    return subscribed.kind == topic.kind && broker::matchesPattern(subscribed.name, topic.name);
}

} // namespace

TypeChannels::TypeChannels(const BrokerContext &context, QWidget *parent)
    : QWidget(parent), m_context(context), m_topic(new QLabel(this))
{
    m_topic->setObjectName(u"typeTopic"_s);
    m_topic->setTextFormat(Qt::PlainText);
    m_topic->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_topic->setWordWrap(true);
    m_topic->setMargin(scaled(8, this));

    auto *sides = new QSplitter(this);
    sides->setChildrenCollapsible(false);
    sides->addWidget(makeSide(m_publishers, u"typePublishers"_s, tr("Publishers"),
                              {{tr("Channel"), 200}, {tr("State"), 90}},
                              tr("New publishing channel…"), &TypeChannels::newPublisher));
    sides->addWidget(makeSide(m_subscribers, u"typeSubscribers"_s, tr("Subscribers"),
                              {{tr("Channel or client"), 170},
                               {tr("Waiting"), 70, RowTable::Column::Number},
                               {tr("State"), 90}},
                              tr("New subscriber…"), &TypeChannels::newSubscriber));
    sides->setSizes({scaled(4000, this), scaled(5000, this)});
    m_publishers.emptyState->setText(
        tr("No publishing channel"),
        tr("No channel has a destination that publishes this type. A script may still do so."));

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_topic);
    layout->addWidget(sides, 1);
}

QWidget *TypeChannels::makeSide(Side &side, const QString &name, const QString &title,
                                const std::vector<RowTable::Column> &columns,
                                const QString &addText, void (TypeChannels::*add)())
{
    auto *pane = new QWidget(this);
    auto *header = new PaneHeader(title, pane);
    header->addText();
    side.add = new LinkButton(addText, header);
    side.add->setObjectName(name + u".new"_s);
    header->addButton(side.add);
    connect(side.add, &QAbstractButton::clicked, this, add);

    side.table = new RowTable(name, title, columns, pane);
    side.table->setToolTip(tr("Double-click a channel to open it."));
    connect(side.table, &RowTable::activated, this, [this, &side](const QModelIndex &index) {
        if (const NavigationTarget target = side.targets.at(size_t(index.row())); !target.isNull())
            Q_EMIT navigationRequested(target);
    });
    side.emptyState = new EmptyState(u"channel"_s, {}, {}, pane);
    side.emptyState->setReplaced({side.table});

    auto *layout = new QVBoxLayout(pane);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(header);
    layout->addWidget(side.table, 1);
    layout->addWidget(side.emptyState, 1);
    return pane;
}

void TypeChannels::setType(const publisher::DocumentType &type, const QStringList &allTypes)
{
    m_type = type;
    m_allTypes = allTypes;
    const broker::DestinationName topic = authoring::topicOfDocuments(type.name);
    m_topic->setText(
        isLocal() ? tr("Documents of the type %1 go to the topic %2.").arg(type.name, topic.name)
                  : tr("Documents of the type %1 go to the topic %2 on the broker %3.")
                        .arg(type.name, topic.name, type.connection));

    std::vector<broker::SubscriptionStatus> subscriptions = m_context.feed.status().subscriptions;
    std::erase_if(subscriptions, [&](const broker::SubscriptionStatus &each) {
        return !isLocal() || !receivesTopic(each.destination, topic);
    });
    for (Side *side : {&m_publishers, &m_subscribers}) {
        side->rows.clear();
        side->targets.clear();
    }
    listChannels(subscriptions);
    for (const broker::SubscriptionStatus &each : subscriptions) {
        m_subscribers.rows.push_back(
            {QString::number(each.id),
             {each.clientId.isEmpty() ? each.name : each.clientId, grouped(each.messages),
              each.consumers > 0 ? tr("Connected") : tr("Not connected")}});
        m_subscribers.targets.emplace_back();
    }

    m_subscribers.add->setVisible(isLocal());
    if (!isLocal())
        m_subscribers.emptyState->setText(
            tr("On another broker"),
            tr("The subscribers are on the broker %1, and cannot be listed here.")
                .arg(type.connection));
    else if (m_context.feed.status().state == broker::State::Stopped)
        m_subscribers.emptyState->setText(
            tr("No subscribing channel"),
            tr("The broker discards a document that has no subscriber."));
    else
        m_subscribers.emptyState->setText(tr("No subscribers"),
                                          tr("The broker discards each document of this type."));
    for (Side *side : {&m_publishers, &m_subscribers}) {
        side->table->setRows(side->rows);
        side->emptyState->setEmpty(side->rows.empty());
    }
}

// Takes the subscriptions of channels out of `subscriptions`.
void TypeChannels::listChannels(std::vector<broker::SubscriptionStatus> &subscriptions)
{
    const auto mayMatter = [](const ConnectorSnapshot &connector) {
        return authoring::isDocumentPublisher(connector.transportName)
            || authoring::isJmsConnector(connector.transportName);
    };
    for (const ChannelSnapshot &channel : m_context.workspace.channels.all()) {
        if (std::ranges::none_of(channel.connectors, mayMatter))
            continue;
        const Result<ChannelConfig> config = m_context.workspace.channelService.channelConfig(
            channel.id);
        if (!config)
            continue;
        addSubscriber(channel, config->source, subscriptions);
        const auto publisher = std::ranges::find_if(
            config->destinations, [&](const ConnectorConfig &each) {
                return each.enabled && authoring::publishedTypeOf(each) == m_type.name;
            });
        if (publisher == config->destinations.end())
            continue;
        m_publishers.rows.push_back({channel.id, {channel.name, channelStateLabel(channel.state)}});
        m_publishers.targets.push_back(
            {PageId::Channel, channel.id, ConnectorPlace{publisher->metaDataId}});
    }
}

void TypeChannels::addSubscriber(const ChannelSnapshot &channel, const ConnectorConfig &listener,
                                 std::vector<broker::SubscriptionStatus> &subscriptions)
{
    const auto subscribed = authoring::embeddedDestinationOf(listener);
    if (!isLocal() || !subscribed)
        return;
    if (!receivesTopic(*subscribed, authoring::topicOfDocuments(m_type.name)))
        return addIfMistaken(channel, *subscribed);

    const std::optional<QString> clientId = authoring::durableClientIdOf(listener);
    const bool isDurable = clientId.has_value();
    const bool isStarted = channel.state == ChannelState::Started;
    const auto own = std::ranges::find_if(
        subscriptions, [&](const broker::SubscriptionStatus &each) {
            // Without a client ID, a channel can only be told by its connection within this
            // program.
            const auto &consumers = m_context.feed.status().consumers;
            const auto consumer = findItemBy(consumers, &broker::ConsumerStatus::subscription,
                                             each.id);
            const auto connection = consumer
                ? findItemBy(m_context.feed.status().connections, &broker::ConnectionStatus::id,
                             consumer->connection)
                : std::nullopt;
            return each.destination == *subscribed && each.isDurable == isDurable
                && (isDurable ? each.clientId == *clientId
                              : isStarted && connection && connection->address.isEmpty());
        });

    QStringList state{channelStateLabel(channel.state)};
    if (isStarted && channel.connectors.front().isRetrying)
        state = {tr("Source failing")};
    if (isStarted && m_context.feed.status().state == broker::State::Offline)
        state << tr("the broker is offline");
    const bool isKnown = m_context.feed.status().state != broker::State::Stopped;
    if (!isDurable)
        state << tr("not durable, so it misses documents while it is stopped");
    else if (own == subscriptions.end() && isKnown)
        state << tr("not subscribed yet");
    m_subscribers.rows.push_back(
        {channel.id,
         {channel.name, own == subscriptions.end() ? QString() : grouped(own->messages),
          state.join(u" · "_s)}});
    m_subscribers.targets.push_back(
        {PageId::Channel, channel.id, ConnectorPlace{sourceMetaDataId}});
    if (own != subscriptions.end())
        subscriptions.erase(own);
}

void TypeChannels::addIfMistaken(const ChannelSnapshot &channel,
                                 const broker::DestinationName &subscribed)
{
    if (authoring::documentTypeMeantBy(subscribed, m_allTypes) != m_type.name)
        return;
    const QString state = subscribed.kind == broker::DestinationKind::Topic
        ? tr("Gets nothing: its source reads the topic %1")
        : tr("Gets nothing: its source reads the queue %1");
    m_subscribers.rows.push_back({channel.id, {channel.name, {}, state.arg(subscribed.name)}});
    m_subscribers.targets.push_back(
        {PageId::Channel, channel.id, ConnectorPlace{sourceMetaDataId}});
}

void TypeChannels::newPublisher()
{
    const auto [dialog, channel] = Prerequisites::beginChannel(
        m_context.workspace, tr("New publishing channel"),
        tr("The channel publishes each message that it receives as a document of the type %1. You "
           "can choose its source afterward.")
            .arg(m_type.name),
        tr("Publish %1").arg(m_type.name), this);
    const auto make = [type = m_type] { return authoring::publishingChannel(type); };
    Prerequisites::finishChannel(
        dialog, m_context.workspace, *channel, make, [this, values = channel](const ChannelId &id) {
            showCreated(id, values->name,
                        {{tr("Send a message"), [this, id] { Q_EMIT sendRequested(id); }}});
        });
}

void TypeChannels::newSubscriber()
{
    const auto [dialog, channel] = Prerequisites::beginChannel(
        m_context.workspace, tr("New subscriber"),
        tr("The channel writes each document of the type %1 to a file. While it is stopped, the "
           "broker keeps the documents under its client ID.")
            .arg(m_type.name),
        tr("Receive %1").arg(m_type.name), this);
    QString &clientId = dialog->keep(authoring::newClientId(m_type.name));
    dialog->require(dialog->addText(tr("Client ID"), clientId));
    Prerequisites::addFolder(dialog, tr("Write to folder"), *channel,
                             folderFor(channel->name,
                                       QDir(m_context.workspace.folder).filePath(u"out"_s),
                                       m_context.workspace.channels));

    const auto make = [type = m_type, &clientId, values = channel,
                       &feed = m_context.feed]() -> Result<PropertyTree> {
        // It would take over, or replace, the subscription of another subscriber.
        const QString id = clientId.trimmed();
        if (std::ranges::count(feed.status().subscriptions, id,
                               &broker::SubscriptionStatus::clientId)
            > 0)
            return Error{
                ErrorCode::Invalid,
                tr("Another subscriber has the client ID %1. Enter a different one.").arg(id)};
        return authoring::subscribingChannel(type, id, values->folder);
    };
    Prerequisites::finishChannel(
        dialog, m_context.workspace, *channel, make,
        [this, values = channel](const ChannelId &id) { showCreated(id, values->name, {}); });
}

void TypeChannels::showCreated(const ChannelId &id, const QString &name,
                               std::vector<MessageBar::Link> links)
{
    links.push_back({tr("Open the channel"),
                     [this, id] { Q_EMIT navigationRequested({PageId::Channel, id}); }});
    m_context.bar.show(MessageBar::Kind::Good, tr("%1 was created.").arg(name), {},
                       std::move(links));
    m_context.feed.pollAfterChange();
}

} // namespace millrace::ui

#include "moc_type_channels.cpp"
