// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/earlier_run_window.h"

#include "engine/api/message_service.h"
#include "engine/base/when_ready.h"
#include "engine/model/message/earlier_runs.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/text.h"

#include <QVBoxLayout>

namespace millrace::ui {

EarlierRunWindow::EarlierRunWindow(MessageService &service, const MessagePanes &current,
                                   const EarlierRun &run, QWidget *parent)
    : Dialog(parent), m_panes(new MessagePanes)
{
    const Message &message = *current.message();
    setObjectName(u"earlierRun"_s);
    setWindowTitle(tr("Message %1 before it was processed again at %2")
                       .arg(QString::number(message.messageId), shortTime(run.replaced)));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(parent->window()->size() * 0.85);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_panes);
    addActions(m_panes->actions());

    connect(m_panes, &MessagePanes::attachmentRequested, this,
            [this, &service, channel = message.channelId](MessageId owner, const QString &id) {
                whenReady(this, service.attachment(channel, owner, id),
                          [this, owner, id](const Result<Attachment> &attachment) {
                              m_panes->details()->attachments()->showContent(owner, id, attachment);
                          });
            });

    m_panes->setChannel(current.channel());
    m_panes->setMessage(earlierRunAsMessage(message, run));
    const auto withContent = std::ranges::find_if(
        run.connectorMessages, [](const ConnectorMessage &row) { return row.sent.has_value(); });
    if (withContent != run.connectorMessages.end())
        m_panes->setDestination(withContent->metaDataId);
    m_panes->details()->setPage(run.attachments.empty() ? MessageDetails::Page::Maps
                                                        : MessageDetails::Page::Attachments);
}

} // namespace millrace::ui

#include "moc_earlier_run_window.cpp"
