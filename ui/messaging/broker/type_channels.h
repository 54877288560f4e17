// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/channel_state.h"
#include "ui/messaging/broker/broker_tab.h"

class QAbstractButton;
class QLabel;

namespace millrace::ui {

/// Shows the topic of a document type, with its publishers and subscribers, and creates channels
/// for both. UI thread only.
class TypeChannels : public QWidget
{
    Q_OBJECT

public:
    TypeChannels(const BrokerContext &context, QWidget *parent);

    /// Shows `type`, which is one of `allTypes`, as of the latest state of the feed and the
    /// channels.
    void setType(const publisher::DocumentType &type, const QStringList &allTypes);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    /// Asks for the dialog that sends a message to a channel.
    void sendRequested(const QString &channelId);

private:
    /// One of the two lists.
    struct Side
    {
        RowTable *table = nullptr;
        EmptyState *emptyState = nullptr;
        QAbstractButton *add = nullptr; ///< Beside the heading.
        std::vector<NavigationTarget> targets = {}; ///< For each row. Null for other clients.
        std::vector<StateRow> rows = {};
    };

    QWidget *makeSide(Side &side, const QString &name, const QString &title,
                      const std::vector<RowTable::Column> &columns, const QString &addText,
                      void (TypeChannels::*add)());
    void addIfMistaken(const ChannelSnapshot &channel, const broker::DestinationName &subscribed);
    void newPublisher();
    void newSubscriber();
    void listChannels(std::vector<broker::SubscriptionStatus> &subscriptions);
    void addSubscriber(const ChannelSnapshot &channel, const ConnectorConfig &listener,
                       std::vector<broker::SubscriptionStatus> &subscriptions);
    void showCreated(const ChannelId &id, const QString &name, std::vector<MessageBar::Link> links);
    bool isLocal() const { return m_type.connection == publisher::localConnection; }

    const BrokerContext m_context;
    publisher::DocumentType m_type;
    QStringList m_allTypes;
    QLabel *m_topic;
    Side m_publishers;
    Side m_subscribers;
};

} // namespace millrace::ui
