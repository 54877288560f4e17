// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/message_loader.h"

#include "engine/base/when_ready.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/text.h"

#include <utility>

namespace millrace::ui {

MessageLoader::MessageLoader(MessageService &service, MessagePanes &panes, QObject *parent)
    : QObject(parent), m_service(service), m_panes(panes)
{}

void MessageLoader::load(const ChannelId &channel, MessageId id)
{
    if (channel != m_channel)
        m_shown = 0; // IDs of the other channel mean nothing here.
    m_channel = channel;
    m_wanted = id;
    if (id != m_shown)
        m_panes.expectMessage();
    if (std::exchange(m_isLoading, true))
        return;
    whenReady(
        this, m_service.loadMessage(channel, id),
        [this, id, asked = channel](const Result<Message> &message) {
            m_isLoading = false;
            if (m_wanted == id && m_channel == asked)
                take(id, message);
            else if (m_wanted)
                load(m_channel, m_wanted);
        },
        [this] { m_isLoading = false; });
}

void MessageLoader::reload()
{
    if (m_shown && !m_isLoading)
        load(m_channel, m_shown);
}

void MessageLoader::clear(const QString &notice)
{
    m_wanted = m_shown = 0;
    m_hasFailed = false;
    m_panes.clear(notice);
}

bool MessageLoader::canChange() const
{
    const auto isOpen = [](const ConnectorMessage &connector) {
        return !isCompleted(connector.status) && connector.status != MessageStatus::Error;
    };
    const Message *message = m_panes.message();
    return message
        && (!message->processed || std::ranges::any_of(message->connectorMessages, isOpen));
}

void MessageLoader::take(MessageId id, const Result<Message> &message)
{
    const bool isAnother = std::exchange(m_shown, id) != id;
    m_hasFailed = !message;
    if (!message) {
        m_panes.clear(tr("Message %1 could not be read: %2")
                          .arg(QString::number(id), message.error().message));
        return;
    }
    m_panes.setMessage(*message);
    if (isAnother)
        m_panes.revealOutcome();
    Q_EMIT loaded();
}

} // namespace millrace::ui

#include "moc_message_loader.cpp"
