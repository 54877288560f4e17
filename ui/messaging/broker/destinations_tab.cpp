// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/destinations_tab.h"

#include "engine/base/literals.h"
#include "engine/model/settings/broker_settings.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/text.h"
#include "ui/messaging/broker/broker_dialogs.h"
#include "ui/messaging/broker/queue_browser.h"

#include <QAction>
#include <QMenu>
#include <QToolButton>

namespace millrace::ui {

namespace {

QString subscriptionName(const broker::SubscriptionStatus &subscription)
{
    return subscription.name.isEmpty() ? DestinationsTab::tr("Subscription %1").arg(subscription.id)
                                       : subscription.name;
}

QStringList limitsOf(const broker::DestinationStatus &destination)
{
    const broker::DestinationSettings &limits = destination.settings;
    const auto hasReached = [](qint64 value, qint64 limit) {
        return limit != broker::unlimited && value >= limit;
    };
    QStringList texts;
    if (hasReached(destination.messages, limits.maxNumMsgs)
        || hasReached(destination.bytes, limits.maxTotalMsgBytes))
        texts << DestinationsTab::tr("full");
    if (limits.maxNumMsgs != broker::unlimited)
        texts << DestinationsTab::tr("maximum messages: %1").arg(grouped(limits.maxNumMsgs));
    if (limits.maxTotalMsgBytes != broker::unlimited)
        texts << DestinationsTab::tr("at most %1 in all").arg(byteSize(limits.maxTotalMsgBytes));
    if (limits.maxBytesPerMsg != broker::unlimited)
        texts << DestinationsTab::tr("at most %1 per message").arg(byteSize(limits.maxBytesPerMsg));
    return texts;
}

} // namespace

DestinationsTab::DestinationsTab(const BrokerContext &shared, QWidget *parent)
    : BrokerTab(shared, parent),
      m_table(new RowTable(u"brokerDestinations"_s, tr("Queues and topics"),
                           {{tr("Name"), 240},
                            {tr("Messages"), 70, RowTable::Column::Number},
                            {tr("Unacknowledged"), 70, RowTable::Column::Number},
                            {tr("Consumers"), 70, RowTable::Column::Number},
                            {tr("Details"), 100}},
                           this)),
      m_browser(new QueueBrowser(QueueBrowser::Kind::Waiting, shared.broker, this))
{
    QAction *create = addCommand(u"newDestination"_s, tr("New queue or topic…"), u"plus"_s, [this] {
        BrokerDialogs::editDestination(context(), nullptr, this,
                                       std::bind_front(&RowTable::selectWhenListed, m_table));
    });
    m_edit = addCommand(u"editDestination"_s, tr("Edit…"), u"settings"_s, [this] {
        BrokerDialogs::editDestination(context(), selection().destination, this);
    });

    m_send = addCommand(u"sendMessage"_s, tr("Send…"), u"send"_s, [this] {
        BrokerDialogs::sendMessage(context(), selection().destination->name, this);
    });

    addPauseCommand();
    m_purge = addCommand(u"purge"_s, tr("Purge"), u"halt"_s, [this] { purge(); });
    m_remove = addCommand(u"removeDestination"_s, tr("Remove"), u"trash"_s, [this] { remove(); });
    m_removeMessages = addCommand(u"removeMessages"_s, tr("Remove messages"), u"minus"_s,
                                  [this] { removeMessages(); });
    setBody(split(Qt::Vertical, {{m_table, 2}, {m_browser, 3}}));
    m_emptyState = addEmptyState(u"stack"_s, {}, {}, create);
    addExampleLink();
    hideWhileEmpty({m_edit, m_send, m_pause, m_purge, m_remove, m_removeMessages});
    connect(m_table, &RowTable::keysChanged, this, &DestinationsTab::showSelection);
    connect(m_table, &RowTable::activated, m_edit, &QAction::trigger);
    connect(m_browser->table(), &RowTable::keysChanged, this,
            [this] { m_removeMessages->setEnabled(!m_browser->selectedNumbers().empty()); });
    m_removeMessages->setEnabled(false);
}

void DestinationsTab::addPauseCommand()
{
    auto *menu = new QMenu(this);
    m_pause = addCommand(u"pause"_s, tr("Pause"), u"pause"_s, [this, menu] {
        const auto *button = tools()->findChild<QToolButton *>(u"tool.broker.pause"_s);
        const broker::DestinationStatus &destination = *selection().destination;
        const std::pair<broker::Pause, QString> choices[] = {
            {broker::Pause::All, tr("Pause producers and consumers")},
            {broker::Pause::Producers, tr("Pause producers")},
            {broker::Pause::Consumers, tr("Pause consumers")},
            {broker::Pause::None, tr("Resume")}};
        menu->clear();
        for (const auto &choice : choices) {
            menu->addAction(choice.second, this,
                            [this, name = destination.name, pause = choice.first] {
                                await(context().broker.pause(name, pause),
                                      tr("The queue or topic was not changed."));
                            })
                ->setEnabled(choice.first != destination.settings.pause);
        }
        menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
    });
}

StateRow DestinationsTab::rowOf(const broker::DestinationStatus &destination)
{
    QStringList details{destination.name.kind == broker::DestinationKind::Queue ? tr("Queue")
                                                                                : tr("Topic")};
    switch (destination.settings.pause) {
    case broker::Pause::None: break;
    case broker::Pause::Producers: details << tr("producers paused"); break;
    case broker::Pause::Consumers: details << tr("consumers paused"); break;
    case broker::Pause::All: details << tr("paused"); break;
    }
    details << limitsOf(destination) << byteSize(destination.bytes);
    if (destination.origin == broker::Origin::Automatic)
        details << tr("created on first use");
    if (destination.origin == broker::Origin::Temporary)
        details << tr("temporary, ends with its connection");
    return {destination.name.address(),
            {destination.name.name, grouped(destination.messages),
             grouped(destination.unacknowledged), grouped(destination.consumers),
             details.join(u" · "_s)}};
}

StateRow DestinationsTab::rowOf(const broker::SubscriptionStatus &subscription,
                                const QString &prefix)
{
    QStringList details{subscription.isDurable ? tr("Durable subscription") : tr("Subscription"),
                        subscription.isShared ? tr("shared") : QString(), subscription.clientId,
                        subscription.selector};
    details.removeAll(QString());
    return {QString::number(subscription.id),
            {prefix + u" ↳ "_s + subscriptionName(subscription), grouped(subscription.messages),
             grouped(subscription.unacknowledged), grouped(subscription.consumers),
             details.join(u" · "_s)}};
}

void DestinationsTab::refresh()
{
    std::multimap<broker::DestinationName, const broker::SubscriptionStatus *> subscriptions;
    for (const broker::SubscriptionStatus &subscription : status().subscriptions) {
        if (subscription.destination.kind == broker::DestinationKind::Topic)
            subscriptions.emplace(subscription.destination, &subscription);
    }

    std::vector<StateRow> rows;
    for (const broker::DestinationStatus &destination : status().destinations) {
        if (destination.origin == broker::Origin::System)
            continue; // It has its own tab.
        rows.push_back(rowOf(destination));
        const auto [first, last] = subscriptions.equal_range(destination.name);
        for (auto each = first; each != last; ++each)
            rows.push_back(rowOf(*each->second, {}));
        subscriptions.erase(first, last);
    }

    for (const auto &[pattern, subscription] : subscriptions)
        rows.push_back(rowOf(*subscription, pattern.name));
    explain(*m_emptyState, tr("No queues or topics yet"),
            tr("A queue gives each message to one consumer, and a topic to every subscriber. They "
               "are also created when a channel first uses them."));
    setEmpty(rows.empty());
    m_table->setRows(std::move(rows));
    showSelection();
}

DestinationsTab::Selection DestinationsTab::selection() const
{
    const QString key = m_table->selectedKey();
    Selection selected;
    for (const broker::DestinationStatus &destination : status().destinations) {
        if (destination.name.address() == key)
            selected.destination = &destination;
    }
    int count = 0;
    for (const broker::SubscriptionStatus &subscription : status().subscriptions) {
        if (QString::number(subscription.id) == key || subscription.destination.address() == key)
            selected.subscription = ++count == 1 ? &subscription : nullptr;
    }
    return selected;
}

void DestinationsTab::showSelection()
{
    const auto [destination, subscription] = selection();
    for (QAction *action : {m_edit, m_send, m_pause})
        action->setEnabled(destination);
    m_purge->setEnabled(destination || subscription);
    m_remove->setEnabled(destination || (subscription && subscription->isDurable));
    const bool hasSubscribers = destination
        && std::ranges::any_of(status().subscriptions,
                               [name = destination->name](const broker::SubscriptionStatus &each) {
                                   return each.destination.kind == name.kind
                                       && broker::matchesPattern(each.destination.name, name.name);
                               });
    m_browser->follow(
        context().feed, subscription ? subscription->id : 0,
        hasSubscribers
            ? ContentList::Notice{tr("Each subscription has its own copy of the messages."),
                                  tr("Select a subscription")}
            : ContentList::Notice{tr("The broker discards what is sent to this topic."),
                                  tr("No subscribers")});
}

void DestinationsTab::purge()
{
    const auto [destination, subscription] = selection();
    const QString question = tr("Purge %1?");
    const QString text = tr("This removes all messages, except those that a consumer has received "
                            "and not yet acknowledged.");
    if (destination) {
        confirmDisposal(question.arg(destination->name.name), text,
                        [this, name = destination->name](broker::Disposal disposal) {
                            awaitRemoval(context().broker.purge(name, disposal));
                        });
    } else {
        confirmDisposal(question.arg(subscriptionName(*subscription)), text,
                        [this, id = subscription->id](broker::Disposal disposal) {
                            awaitRemoval(context().broker.purgeSubscription(id, disposal));
                        });
    }
}

void DestinationsTab::remove()
{
    const auto [destination, subscription] = selection();
    const QString question = tr("Remove %1?");
    if (destination) {
        confirmDisposal(question.arg(destination->name.name),
                        tr("Its producers and consumers are disconnected from it, and its "
                           "subscriptions are removed."),
                        [this, name = destination->name,
                         seen = destination->settings](broker::Disposal disposal) {
                            await(context().broker.removeDestination(name, disposal, seen),
                                  tr("The queue or topic was not removed."));
                        });
    } else {
        confirmDisposal(question.arg(subscriptionName(*subscription)),
                        tr("The broker will no longer keep messages for this subscriber."),
                        [this, id = subscription->id](broker::Disposal disposal) {
                            await(context().broker.removeSubscription(id, disposal),
                                  tr("The subscription was not removed."));
                        });
    }
}

void DestinationsTab::removeMessages()
{
    const std::vector<qint64> numbers = m_browser->selectedNumbers();
    confirmDisposal(
        tr("Remove the selected messages (%1)?").arg(numbers.size()),
        tr("Messages that a consumer has received and not yet acknowledged will remain."),
        [this, numbers, id = m_browser->subscription()](broker::Disposal disposal) {
            awaitRemoval(context().broker.removeMessages(id, numbers, disposal));
        });
}

} // namespace millrace::ui

#include "moc_destinations_tab.cpp"
