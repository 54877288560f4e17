// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/preview_footer.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/drop_down_button.h"
#include "ui/common/widgets/exclusive_choice.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/reply_commands.h"
#include "ui/editor/preview/sample_chooser.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QSpinBox>

namespace millrace::ui {

PreviewFooter::PreviewFooter(Previews &previews, QWidget *status, QWidget *parent)
    : QWidget(parent), m_previews(previews),
      m_channel(new DropDownButton(tr("Channel to run"), new QMenu(this), this)),
      m_sample(new SampleChooser(previews, this)),
      m_reply(new DropDownButton(tr("Simulated reply"), new QMenu(this), this)),
      m_batch(new QSpinBox(this))
{
    m_channel->setObjectName(u"previewChannel"_s);
    m_reply->setObjectName(u"previewReply"_s);
    m_batch->setObjectName(u"previewBatch"_s);
    m_batch->setAccessibleName(tr("Message of the batch"));
    m_batch->setToolTip(m_batch->accessibleName());
    m_batch->setMinimum(1);
    status->setMinimumHeight(scaled(24, this));
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(10, this), 1, scaled(4, this), 0);
    layout->setSpacing(scaled(8, this));
    layout->addWidget(status, 1);
    for (QWidget *choice :
         std::initializer_list<QWidget *>{m_channel, m_sample, m_reply, m_batch}) {
        layout->addWidget(choice);
        choice->hide();
    }

    connect(m_channel->menu(), &QMenu::aboutToShow, this, &PreviewFooter::fillChannels);
    connect(m_reply->menu(), &QMenu::aboutToShow, this, &PreviewFooter::fillReplies);
    connect(m_batch, &QSpinBox::valueChanged, this, &PreviewFooter::messageIndexChanged);
}

void PreviewFooter::offerChannels(std::function<bool(const ChannelId &)> accepts)
{
    m_accepts = std::move(accepts);
}

void PreviewFooter::refresh(PreviewSession *session, std::optional<MetaDataId> destination)
{
    m_session = session;
    m_channel->setVisible(session && m_accepts);
    m_sample->setVisible(session && m_accepts);
    m_sample->setSession(session);
    const int messages = session && session->lastRun() ? int(session->lastRun()->messages().size())
                                                       : 0;
    const QSignalBlocker quiet(m_batch);
    m_batch->setVisible(messages > 1);
    m_batch->setMaximum(std::max(1, messages));
    m_batch->setSuffix(u" / %1"_s.arg(messages));
    const ChannelConfig channel = session ? m_previews.editedChannel(session->channelId())
                                          : ChannelConfig();
    const ConnectorConfig *replying = destination ? channel.connector(*destination) : nullptr;
    m_reply->setVisible(session && replying);
    if (!session)
        return;

    m_channel->setChoice(channel.name);
    if (replying) {
        m_destination = *destination;
        const ScriptPosition steps{m_destination, {CodeContext::ResponseTransformer}};
        const ReplyChoice::Kind kind = session->reply(*replying).kind;
        const bool isMissing = kind == ReplyChoice::Kind::Ack && session->lastRun()
            && session->lastRun()->result.isCausedByMissingReply(steps);
        m_reply->setChoice(isMissing ? tr("Reply: none") : replyName(kind));
    }
}

size_t PreviewFooter::messageIndex() const
{
    return size_t(m_batch->value() - 1);
}

void PreviewFooter::fillChannels()
{
    QMenu *menu = m_channel->menu();
    menu->clear();
    for (const ChannelSnapshot &channel : m_previews.services().channels.snapshots()) {
        if (!m_accepts(channel.id))
            continue;
        QAction *action = menu->addAction(
            QString(channel.name).replace(u'&', u"&&"_s), this,
            [this, id = channel.id] { m_previews.setCurrentChannel(id); });
        showAsExclusiveChoice(action);
        action->setChecked(channel.id == m_session->channelId());
    }
}

QString PreviewFooter::replyName(ReplyChoice::Kind kind)
{
    switch (kind) {
    case ReplyChoice::Kind::Automatic:
    case ReplyChoice::Kind::Ack: return tr("Reply: ACK");
    case ReplyChoice::Kind::Nack: return tr("Reply: NACK");
    case ReplyChoice::Kind::Timeout: return tr("Reply: timeout");
    case ReplyChoice::Kind::Sample: return tr("Reply: sample reply");
    case ReplyChoice::Kind::Template: return tr("Reply: inbound template");
    case ReplyChoice::Kind::Stored: return tr("Reply: as stored");
    case ReplyChoice::Kind::Text: return tr("Reply: typed text");
    }
    return {};
}

void PreviewFooter::fillReplies()
{
    using enum ReplyChoice::Kind;
    QMenu *menu = m_reply->menu();
    menu->clear();
    const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
    const ConnectorConfig *destination = channel.connector(m_destination);
    if (!destination)
        return;
    const QByteArray sampleReply = m_previews.sampleReply(channel.id, m_destination);
    for (const ReplyChoice::Kind kind : {Ack, Nack, Timeout, Sample, Template, Stored, Text}) {
        if (kind == Sample && sampleReply.isEmpty()) // Only an isolated workspace has any.
            continue;
        QAction *action = menu->addAction(replyName(kind) + (kind == Text ? u"…"_s : QString()),
                                          this, [this, kind] {
                                              if (kind == Text)
                                                  typeSampleReply(this, *m_session, m_destination);
                                              else
                                                  m_session->setReply(m_destination, {kind});
                                          });
        showAsExclusiveChoice(action);
        action->setChecked(m_session->reply(*destination).kind == kind);
        action->setEnabled(
            resolvedReply({kind}, *destination, m_session->sample(), sampleReply).kind == kind);
    }
    menu->addSeparator();
    menu->addAction(tr("Use the last stored reply"), this,
                    [this] { useLastStoredReply(*m_session, m_destination); });
}

} // namespace millrace::ui

#include "moc_preview_footer.cpp"
