// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/reply_commands.h"

#include "ui/common/core/inline_or_async.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_chooser.h"

#include <QCoreApplication>
#include <QPointer>

namespace millrace::ui {

namespace {

struct SampleReply
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::SampleReply)
};

} // namespace

void typeSampleReply(QWidget *parent, PreviewSession &session, MetaDataId destination)
{
    const ChannelConfig channel = session.previews().editedChannel(session.channelId());
    const ConnectorConfig *connector = channel.connector(destination);
    if (!connector || !connector->responseTransformer)
        return;
    askForContent(
        parent, SampleReply::tr("Simulated reply"), session.reply(*connector).text,
        connector->responseTransformer->inbound.name,
        [target = QPointer<PreviewSession>(&session), destination](const QByteArray &content) {
            if (target)
                target->setReply(destination, {ReplyChoice::Kind::Text, content});
        });
}

void useLastStoredReply(PreviewSession &session, MetaDataId destination)
{
    const auto use = [&session, destination](const Result<Message> &message) {
        if (!message)
            return session.fail(message.error().message);
        const ConnectorMessage *sent = findConnector(*message, destination);
        if (!sent || !sent->response)
            return session.fail(SampleReply::tr("No reply of this destination is stored."));
        session.setReply(destination, {ReplyChoice::Kind::Text, sent->response->message});
    };

    MessageQuery query;
    query.channelId = session.channelId();
    query.statuses = {MessageStatus::Sent};
    query.connectors = {destination};
    query.limit = 1;
    MessageService *messages = &session.previews().services().messages;
    whenReady(&session, messages->findMessages(query),
              [&session, messages, use](const Result<MessagePage> &page) {
                  if (!page)
                      return use(page.error());
                  if (page->messages.empty())
                      return use(Message());
                  whenReady(
                      &session,
                      messages->loadMessage(session.channelId(), page->messages.front().messageId),
                      use);
              });
}

} // namespace millrace::ui
