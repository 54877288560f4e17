// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"

#include <QObject>

namespace millrace::ui {

class MessagePanes;

/// Loads the selected message into MessagePanes, or shows there why it cannot be read.
///
/// It loads one message at a time, so that moving quickly through the rows skips those in between.
/// Superseded replies are ignored. UI thread only.
class MessageLoader : public QObject
{
    Q_OBJECT

public:
    /// `service` and `panes` must outlive the loader.
    MessageLoader(MessageService &service, MessagePanes &panes, QObject *parent);

    /// Requests a message, in place of any earlier request.
    void load(const ChannelId &channel, MessageId id);
    /// Loads shown() again, unless a load is pending.
    void reload();
    /// Forgets the request and the message, and shows `notice` in the panes.
    void clear(const QString &notice);

    /// Returns the ID of the latest request, or 0.
    MessageId wanted() const { return m_wanted; }
    /// Returns the ID of the message that the panes show or report an error for, or 0.
    MessageId shown() const { return m_shown; }
    /// Returns whether the panes wait for another message, or report an error.
    bool isPendingOrFailed() const { return m_wanted != m_shown || m_hasFailed; }
    /// Returns whether shown() can still change, for example from queued to sent.
    bool canChange() const;

Q_SIGNALS:
    /// The panes have been given a message.
    void loaded();

private:
    void take(MessageId id, const Result<Message> &message);

    MessageService &m_service;
    MessagePanes &m_panes;
    ChannelId m_channel;
    MessageId m_wanted = 0;
    MessageId m_shown = 0;
    bool m_isLoading = false;
    bool m_hasFailed = false;
};

} // namespace millrace::ui
