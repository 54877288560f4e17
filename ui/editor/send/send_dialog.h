// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/widgets/line_ends.h"
#include "ui/common/widgets/tab_order.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QMenu;
class QPlainTextEdit;
class QPushButton;

namespace millrace::ui {

class Previews;
class MessageBar;
class SendOptions;
struct PreviewSample;

/// The Send Message dialog, which sends typed or loaded content to a channel.
///
/// Loaded content is sent byte for byte unless it is edited. Edited text keeps its line endings
/// unless the user asks for CR. Content that is not UTF-8 text can be sent but not edited. The
/// response or error appears in the dialog. UI thread only.
class SendDialog : public Dialog
{
    Q_OBJECT

public:
    /// The services and `channels` must outlive this object.
    SendDialog(ChannelService &channelService, MessageService &messageService,
               const ChannelList &channels, QWidget *parent = nullptr);

    /// Selects the channel. Switching channels clears the last result and selects the text.
    void setChannel(const ChannelId &id);
    /// Loads `content`. `name` labels its origin, and `sourceMap` is sent with it.
    void setContent(const QByteArray &content, const QString &name, const ValueMap &sourceMap = {});
    /// Loads the shown sample of the channel, if its editor is visible and the user has not typed a
    /// message. Requires setPreviews().
    void takeShownSample();
    /// Returns the bytes that would be sent now.
    QByteArray content() const;
    /// Offers the sample of the preview too. `previews` must outlive the dialog.
    void setPreviews(Previews &previews) { m_previews = &previews; }

Q_SIGNALS:
    /// Asks to show the sent message in the Message Browser.
    void messageRequested(const QString &channelId, qlonglong messageId);

private:
    QWidget *makeEditorHeader();
    void fillChannels();
    void fillSamples(QMenu *menu);
    void addEditorSamples(QMenu *menu, const ChannelConfig &channel);
    void takeSample(const ChannelConfig &channel, const PreviewSample &sample);
    void takeStoredMessage(MessageId id);
    ValueMap sourceMapOfConnector() const;
    void channelChanged();
    void clearOutcome();
    void openFile();
    void edited();
    QString lineEndsText() const;
    void describe();
    void send();
    void explain(const ChannelId &id, const SendOutcome &outcome, std::chrono::milliseconds pause);
    void showOutcome(const ChannelId &id, const SendOutcome &outcome, const Message *stored);

    ChannelService &m_channelService;
    MessageService &m_messageService;
    const ChannelList &m_channels;
    QComboBox *m_channel;
    QPlainTextEdit *m_editor;
    QCheckBox *m_carriageReturns;
    QLabel *m_description;
    QPushButton *m_send;
    MessageBar *m_outcome;
    QPlainTextEdit *m_response;
    SendOptions *m_options;
    Previews *m_previews = nullptr;
    ChannelId m_channelId;
    LatestRequest m_latest; ///< Identifies the result of an earlier message.
    QByteArray m_fileBytes; ///< Valid until the text is edited.
    QString m_fileName;
    LineEnds m_lineEnds; ///< Those of the loaded content.
    ValueMap m_defaultMap; ///< What the source map starts with.
    bool m_hasLoadedMap = false; ///< The source map came with the content.
    int m_length = 0; ///< The text length before the current edit.
    bool m_fromFile = false;
};

} // namespace millrace::ui
