// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/sample_menu.h"

#include "engine/base/when_ready.h"
#include "ui/commands/channel_template.h"
#include "ui/core/message_text.h"
#include "ui/widgets/text.h"

#include <QFile>
#include <QFileDialog>
#include <QFileInfo>

namespace millrace::ui {

SampleMenu::SampleMenu(MessageService &messageService, QWidget *parent)
    : QMenu(parent), m_messageService(messageService),
      m_stored(addMenu(tr("A stored message of this channel")))
{
    connect(m_stored, &QMenu::aboutToShow, this, &SampleMenu::fillStoredMenu);
    QMenu *samples = addMenu(tr("A synthetic HL7 v2 message"));
    for (const SampleMessage &sample : sampleMessages())
        samples->addAction(sample.name, this,
                           [this, sample] { Q_EMIT contentChosen(sample.name, sample.content); });
    addAction(tr("A file…"), this, &SampleMenu::openFile);
}

void SampleMenu::fillStoredMenu()
{
    m_stored->clear();
    m_stored->addAction(tr("Loading…"))->setEnabled(false);
    MessageQuery query;
    query.channelId = m_channel;
    query.limit = 12;
    whenReady(this, m_messageService.findMessages(query), [this](const Result<MessagePage> &page) {
        m_stored->clear();
        if (!page || page->messages.empty()) {
            const QString why = page ? tr("The channel has no messages") : page.error().message;
            m_stored->addAction(why)->setEnabled(false);
            return;
        }
        for (const MessageSummary &message : page->messages) {
            QString text = tr("Message %1   %2")
                               .arg(grouped(message.messageId), shortTime(message.receivedDate));
            if (const QString type = message.metaData.value(u"TYPE"_s).toText(); !type.isEmpty())
                text += u"   "_s + type;
            m_stored->addAction(text, this,
                                [this, id = message.messageId] { Q_EMIT messageChosen(id); });
        }
    });
}

void SampleMenu::openFile()
{
    auto *dialog = new QFileDialog(parentWidget(), tr("Load a file as the sample"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &fileName) {
        QFile file(fileName);
        if (file.open(QIODevice::ReadOnly))
            Q_EMIT contentChosen(QFileInfo(fileName).fileName(), file.readAll());
        else
            Q_EMIT readFailed(fileName, file.errorString());
    });
    dialog->open();
}

} // namespace millrace::ui

#include "moc_sample_menu.cpp"
