// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "ui/core/channel_list.h"
#include "ui/shell/line_ends.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace millrace::ui {

class MessageBar;

/// The Send Message dialog, which sends typed, loaded or stored content to a channel.
///
/// Loaded content is sent byte for byte unless it is edited. Edited text keeps its line endings
/// unless the user asks for CR. Content that is not UTF-8 text can be sent but not edited. The
/// response or error appears in the dialog. UI thread only.
class SendDialog : public QDialog
{
    Q_OBJECT

public:
    /// `messageService` and `channels` must outlive this object.
    SendDialog(MessageService &messageService, const ChannelList &channels,
               QWidget *parent = nullptr);

    /// Selects the channel. Switching channels clears the last result and selects the text.
    void setChannel(const ChannelId &id);
    /// Loads `content`. `name` labels its origin, and `sourceMap` is sent with it.
    void setContent(const QByteArray &content, const QString &name, const ValueMap &sourceMap = {});
    /// Returns the bytes that would be sent now.
    QByteArray content() const;

Q_SIGNALS:
    /// Asks to show the sent message in the Message Browser.
    void messageRequested(const QString &channelId, qlonglong messageId);

private:
    QWidget *makeEditorHeader();
    void fillChannels();
    void openFile();
    void edited();
    QString lineEndsText() const;
    void describe();
    void send();
    void showOutcome(const ChannelId &id, const Result<SendOutcome> &result);

    MessageService &m_messageService;
    const ChannelList &m_channels;
    QComboBox *m_channel;
    QPlainTextEdit *m_editor;
    QCheckBox *m_carriageReturns;
    QLabel *m_description;
    QPushButton *m_send;
    MessageBar *m_outcome;
    QPlainTextEdit *m_response;
    QByteArray m_fileBytes; ///< Valid until the text is edited.
    QString m_fileName;
    LineEnds m_lineEnds; ///< Those of the loaded content.
    ValueMap m_sourceMap;
    int m_length = 0; ///< The text length before the current edit.
    bool m_fromFile = false;
};

} // namespace millrace::ui
