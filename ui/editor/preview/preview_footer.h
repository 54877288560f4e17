// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/preview/preview_input.h"

#include <QPointer>
#include <QWidget>

class QSpinBox;

namespace millrace::ui {

class DropDownButton;
class PreviewSession;
class Previews;
class SampleChooser;

/// The row below a preview's result: its verdict, and the choices that the page's header lacks.
/// These are the reply of a destination, one message of a batch, and the channel and sample for
/// shared code. No operation can fail. UI thread only.
class PreviewFooter : public QWidget
{
    Q_OBJECT

public:
    /// `previews` must outlive the footer. `status` takes the remaining width.
    PreviewFooter(Previews &previews, QWidget *status, QWidget *parent = nullptr);

    /// Offers a choice among the channels that `accepts`, and among their samples.
    void offerChannels(std::function<bool(const ChannelId &)> accepts);
    /// Shows the choices of `session`, which may be null, and the reply of `destination` if it is
    /// set.
    void refresh(PreviewSession *session, std::optional<MetaDataId> destination);
    /// Returns the index of the message of a batch that the user wants to see.
    size_t messageIndex() const;

Q_SIGNALS:
    void messageIndexChanged();

private:
    void fillChannels();
    void fillReplies();
    static QString replyName(ReplyChoice::Kind kind);

    Previews &m_previews;
    QPointer<PreviewSession> m_session;
    MetaDataId m_destination = 0;
    std::function<bool(const ChannelId &)> m_accepts;
    DropDownButton *m_channel;
    SampleChooser *m_sample;
    DropDownButton *m_reply;
    QSpinBox *m_batch;
};

} // namespace millrace::ui
