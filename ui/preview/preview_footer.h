// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/preview/preview_input.h"

#include <QPointer>
#include <QWidget>

class QHBoxLayout;
class QMenu;
class QSpinBox;
class QToolButton;

namespace millrace::ui {

class PreviewSession;
class Previews;
class SampleMenu;
struct PreviewCommands;

/// The row below a preview's result, in which the user chooses its inputs: the channel for shared
/// code, the sample, the reply of a destination, and one message of a batch.
///
/// Errors in loading a sample become the session's failure. UI thread only.
class PreviewFooter : public QWidget
{
    Q_OBJECT

public:
    /// `previews` must outlive the footer. `status` takes the remaining width.
    PreviewFooter(Previews &previews, const PreviewCommands &commands, QWidget *status,
                  QWidget *parent = nullptr);

    /// Offers a choice among the channels that `accepts`.
    void offerChannels(std::function<bool(const ChannelId &)> accepts);
    /// Shows the choices of `session`, which may be null, and the reply of `destination` if it is
    /// set.
    void refresh(PreviewSession *session, std::optional<MetaDataId> destination);
    /// Returns the index of the message of a batch that the user wants to see.
    size_t messageIndex() const;

Q_SIGNALS:
    void messageIndexChanged();

private:
    QToolButton *addMenuButton(const QString &name, const QString &toolTip, QMenu *menu);
    void connectSampleMenu();
    void fillChannels();
    void fillReplies();
    void typeSample();
    void typeReply();
    void askForText(const QString &title, const QByteArray &content, const QString &dataType,
                    const std::function<void(const QByteArray &)> &accept);
    void stepThroughMessages(int direction);
    static QString replyName(ReplyChoice::Kind kind);

    Previews &m_previews;
    QPointer<PreviewSession> m_session;
    MetaDataId m_destination = 0;
    std::function<bool(const ChannelId &)> m_accepts;
    QHBoxLayout *m_layout;
    SampleMenu *m_sampleMenu;
    QToolButton *m_channel = nullptr;
    QToolButton *m_sample = nullptr;
    QList<QToolButton *> m_arrows;
    QToolButton *m_reply = nullptr;
    QSpinBox *m_batch;
};

} // namespace millrace::ui
