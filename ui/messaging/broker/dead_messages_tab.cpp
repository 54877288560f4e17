// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/dead_messages_tab.h"

#include "engine/base/literals.h"
#include "ui/messaging/broker/queue_browser.h"

#include <QAction>

namespace millrace::ui {

namespace {

broker::DestinationName deadQueueName()
{
    return {broker::DestinationKind::Queue, broker::deadMessageQueue};
}

} // namespace

DeadMessagesTab::DeadMessagesTab(const BrokerContext &shared, QWidget *parent)
    : BrokerTab(shared, parent),
      m_browser(new QueueBrowser(QueueBrowser::Kind::Dead, shared.broker, this))
{
    QAction *resend = addCommand(u"resend"_s, tr("Resend"), u"reprocess"_s, [this] {
        await(context().broker.resend(m_browser->selectedNumbers()),
              tr("Not all messages were resent."));
    });
    QAction *remove = addCommand(u"deleteDead"_s, tr("Delete"), u"trash"_s,
                                 [this] { deleteSelected(); });
    m_deleteAll = addCommand(u"deleteAllDead"_s, tr("Delete all"), u"halt"_s,
                             [this] { deleteAll(); });
    setBody(m_browser);
    hideWhileEmpty({resend, remove, m_deleteAll});
    connect(m_browser, &ContentList::shown, this, &DeadMessagesTab::setEmpty);
    const auto updateCommands = [this, resend, remove] {
        for (QAction *action : {resend, remove})
            action->setEnabled(!m_browser->selectedNumbers().empty());
    };
    connect(m_browser->table(), &RowTable::keysChanged, this, updateCommands);
    updateCommands();
}

void DeadMessagesTab::refresh()
{
    const auto &all = status().subscriptions;
    const auto dead = std::ranges::find(all, deadQueueName(),
                                        &broker::SubscriptionStatus::destination);
    m_deleteAll->setEnabled(dead != all.end() && dead->messages > 0);
    m_browser->follow(context().feed, dead != all.end() ? dead->id : 0, stoppedNotice());
}

void DeadMessagesTab::deleteSelected()
{
    const std::vector<qint64> numbers = m_browser->selectedNumbers();
    confirm(
        tr("Delete the selected messages (%1)?").arg(numbers.size()), tr("This cannot be undone."),
        tr("Delete"), [this, numbers, id = m_browser->subscription()] {
            awaitRemoval(context().broker.removeMessages(id, numbers, broker::Disposal::Discard));
        });
}

void DeadMessagesTab::deleteAll()
{
    confirm(tr("Delete all dead messages?"),
            tr("This includes those that the selector hides. It cannot be undone."),
            tr("Delete all"), [this] {
                awaitRemoval(context().broker.purge(deadQueueName(), broker::Disposal::Discard));
            });
}

} // namespace millrace::ui

#include "moc_dead_messages_tab.cpp"
