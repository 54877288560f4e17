// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/preview_footer.h"

#include "engine/base/when_ready.h"
#include "ui/core/message_text.h"
#include "ui/preview/preview_commands.h"
#include "ui/preview/preview_session.h"
#include "ui/preview/previews.h"
#include "ui/preview/sample_menu.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/mask_switch.h"

#include <QHBoxLayout>
#include <QInputDialog>
#include <QSpinBox>
#include <QToolButton>

namespace millrace::ui {

namespace {

void setShortText(QToolButton *button, const QString &text)
{
    QString shown = button->fontMetrics().elidedText(text, Qt::ElideMiddle, scaled(170, button));
    button->setText(shown.replace(u'&', u"&&"_s));
    button->setAccessibleName(button->toolTip() + u": "_s + text);
}

} // namespace

PreviewFooter::PreviewFooter(Previews &previews, const PreviewCommands &commands, QWidget *status,
                             QWidget *parent)
    : QWidget(parent), m_previews(previews), m_layout(new QHBoxLayout(this)),
      m_sampleMenu(new SampleMenu(previews, this)), m_batch(new QSpinBox(this))
{
    m_layout->setContentsMargins(scaled(4, this), scaled(1, this), scaled(8, this), 0);
    m_layout->setSpacing(scaled(2, this));
    m_channel = addMenuButton(u"previewChannel"_s, tr("Channel to run"), new QMenu(this));
    m_channel->setIcon(icon(u"channel"_s));
    m_channel->hide();
    m_sample = addMenuButton(u"previewSample"_s, tr("Sample"), m_sampleMenu);
    m_sample->setIcon(icon(u"file"_s));
    for (QAction *action : {commands.olderMessage, commands.newerMessage}) {
        auto *arrow = new QToolButton(this);
        arrow->setDefaultAction(action);
        arrow->setAccessibleName(action->text());
        arrow->setFocusPolicy(Qt::TabFocus);
        m_layout->addWidget(arrow);
        m_arrows << arrow;
    }
    m_reply = addMenuButton(u"previewReply"_s, tr("Simulated reply"), new QMenu(this));
    m_reply->setIcon(icon(u"reprocess"_s));
    m_batch->setObjectName(u"previewBatch"_s);
    m_batch->setAccessibleName(tr("Message of the batch"));
    m_batch->setToolTip(m_batch->accessibleName());
    m_batch->setMinimum(1);
    m_layout->addWidget(m_batch);
    m_layout->addSpacing(scaled(6, this));
    m_layout->addWidget(status, 1);

    connectSampleMenu();
    connect(m_channel->menu(), &QMenu::aboutToShow, this, &PreviewFooter::fillChannels);
    connect(m_reply->menu(), &QMenu::aboutToShow, this, &PreviewFooter::fillReplies);
    connect(m_batch, &QSpinBox::valueChanged, this, &PreviewFooter::messageIndexChanged);
    connect(commands.olderMessage, &QAction::triggered, this, [this] { stepThroughMessages(-1); });
    connect(commands.newerMessage, &QAction::triggered, this, [this] { stepThroughMessages(+1); });
}

QToolButton *PreviewFooter::addMenuButton(const QString &name, const QString &toolTip, QMenu *menu)
{
    auto *button = new QToolButton(this);
    button->setObjectName(name);
    button->setToolTip(toolTip);
    button->setAccessibleName(toolTip);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setPopupMode(QToolButton::InstantPopup);
    button->setFocusPolicy(Qt::TabFocus);
    button->setMenu(menu);
    m_layout->addWidget(button);
    return button;
}

void PreviewFooter::connectSampleMenu()
{
    auto *ofSource = new QAction(tr("The inbound template of the source"), this);
    auto *ofDestination = new QAction(
        tr("The inbound template of the destination, skipping the source"), this);
    m_sampleMenu->insertActions(m_sampleMenu->actions().front(), {ofSource, ofDestination});
    m_sampleMenu->addAction(tr("Typed text…"), this, &PreviewFooter::typeSample);
    connect(m_sampleMenu, &QMenu::aboutToShow, this, [=, this] {
        const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
        const auto hasTemplate = [&channel](MetaDataId id) {
            const ConnectorConfig *connector = channel.connector(id);
            return connector && !connector->transformer.inboundTemplate.trimmed().isEmpty();
        };
        ofSource->setEnabled(hasTemplate(sourceMetaDataId));
        ofDestination->setVisible(m_session->connector() != sourceMetaDataId);
        ofDestination->setEnabled(hasTemplate(m_session->connector()));
    });
    connect(ofSource, &QAction::triggered, this, [this] { m_session->setSample({}); });
    connect(ofDestination, &QAction::triggered, this,
            [this] { m_session->setSample({.connector = m_session->connector()}); });
    m_sampleMenu->connectToSession();
}

void PreviewFooter::offerChannels(std::function<bool(const ChannelId &)> accepts)
{
    m_accepts = std::move(accepts);
}

void PreviewFooter::refresh(PreviewSession *session, std::optional<MetaDataId> destination)
{
    m_session = session;
    m_channel->setVisible(session && m_accepts);
    m_sample->setVisible(session);
    for (QToolButton *arrow : std::as_const(m_arrows))
        arrow->setVisible(session && session->sample().kind == PreviewSample::Kind::Stored);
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
    m_sampleMenu->setChannel(session->channelId(), channel.source.transformer.inbound.name);
    setShortText(m_channel, channel.name);
    const auto input = previewInput(channel, session->sample(), session->connector());
    setShortText(m_sample, input ? input->name : tr("Choose a sample"));
    if (replying) {
        m_destination = *destination;
        setShortText(m_reply, replyName(session->reply(*replying).kind));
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
        action->setCheckable(true);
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
    for (const ReplyChoice::Kind kind : {Ack, Nack, Timeout, Template, Stored, Text}) {
        QAction *action = menu->addAction(replyName(kind) + (kind == Text ? u"…"_s : QString()),
                                          this, [this, kind] {
                                              if (kind == Text)
                                                  typeReply();
                                              else
                                                  m_session->setReply(m_destination, {kind});
                                          });
        action->setCheckable(true);
        action->setChecked(m_session->reply(*destination).kind == kind);
        action->setEnabled(resolvedReply({kind}, *destination, m_session->sample()).kind == kind);
    }
}

void PreviewFooter::typeSample()
{
    const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
    const auto input = previewInput(channel, m_session->sample(), sourceMetaDataId);
    const bool isText = input && input->message.form == ContentForm::Text;
    askForText(tr("Sample"), isText ? input->message.content : QByteArray(),
               channel.source.transformer.inbound.name,
               [session = m_session](const QByteArray &content) {
                   session->setSample({.kind = PreviewSample::Kind::Content,
                                       .name = tr("Typed text"),
                                       .content = content});
               });
}

void PreviewFooter::typeReply()
{
    const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
    const ConnectorConfig *destination = channel.connector(m_destination);
    if (!destination || !destination->responseTransformer)
        return;
    askForText(tr("Simulated reply"), m_session->reply(*destination).text,
               destination->responseTransformer->inbound.name,
               [session = m_session, id = m_destination](const QByteArray &content) {
                   session->setReply(id, {ReplyChoice::Kind::Text, content});
               });
}

void PreviewFooter::askForText(const QString &title, const QByteArray &content,
                               const QString &dataType,
                               const std::function<void(const QByteArray &)> &accept)
{
    constexpr qsizetype maxEditedBytes = 256 << 10;
    const QByteArray start = isMaskOn() || content.size() > maxEditedBytes ? QByteArray() : content;
    auto *dialog = new QInputDialog(this);
    dialog->setObjectName(u"previewTextDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setOption(QInputDialog::UsePlainTextEditForTextInput);
    dialog->setWindowTitle(title);
    dialog->setLabelText(tr("Content (%1). It is not saved.").arg(dataTypeLabel(dataType)));
    dialog->setTextValue(editableText(start));
    dialog->resize(scaled(800, this), scaled(400, this));
    connect(dialog, &QInputDialog::textValueSelected, this,
            [=](const QString &text) { accept(editedContent(text, start, dataType)); });
    dialog->open();
}

void PreviewFooter::stepThroughMessages(int direction)
{
    MessageService &messages = m_previews.services().messages;
    const MessageId current = m_session->sample().message.messageId; // 0 for other samples.
    if (direction > 0 && current > 0) {
        whenReady(this, messages.messageIds(m_session->channelId(), current + 1, 1),
                  [session = m_session](const Result<std::vector<MessageId>> &ids) {
                      if (!ids)
                          session->fail(ids.error().message);
                      else if (!ids->empty())
                          session->loadSample(ids->front());
                  });
        return;
    }
    MessageQuery query;
    query.channelId = m_session->channelId();
    query.limit = 1;
    if (current > 0)
        query.before = current;
    whenReady(this, messages.findMessages(query),
              [session = m_session](const Result<MessagePage> &page) {
                  if (!page)
                      session->fail(page.error().message);
                  else if (!page->messages.empty())
                      session->loadSample(page->messages.front().messageId);
              });
}

} // namespace millrace::ui

#include "moc_preview_footer.cpp"
