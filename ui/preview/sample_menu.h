// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"

#include <QMenu>

namespace millrace::ui {

/// A menu that offers sample messages: the newest ones of a channel, the synthetic HL7 v2 messages,
/// and a file. UI thread only.
class SampleMenu : public QMenu
{
    Q_OBJECT

public:
    /// `messageService` must outlive the menu.
    SampleMenu(MessageService &messageService, QWidget *parent);

    void setChannel(const ChannelId &channel) { m_channel = channel; }
    /// Returns the submenu of stored messages.
    QMenu *storedMenu() const { return m_stored; }

Q_SIGNALS:
    void messageChosen(millrace::MessageId message);
    /// `name` is that of the file, without its folder.
    void contentChosen(const QString &name, const QByteArray &content);
    void readFailed(const QString &fileName, const QString &reason);

private:
    void fillStoredMenu();
    void openFile();

    MessageService &m_messageService;
    ChannelId m_channel;
    QMenu *m_stored;
};

} // namespace millrace::ui
