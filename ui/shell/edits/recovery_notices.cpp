// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/edits/recovery_notices.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/shell/edits/page_recovery.h"
#include "ui/shell/page_area.h"

#include <QPointer>

namespace millrace::ui {

RecoveryNotices::RecoveryNotices(PageArea &pages, PageRecovery &copies, QWidget *owner)
    : QObject(owner), m_pages(pages), m_copies(copies), m_notice(new MessageBar(owner)),
      m_question(new MessageBar(owner)), m_failure(new MessageBar(owner))
{
    m_notice->setObjectName(u"recovery"_s);
    m_question->setObjectName(u"deletedChannel"_s);
    m_question->setDismissable(false);

    const PageContext &context = pages.context();
    connect(&copies, &PageRecovery::unreadable, this, [this](const QString &reason) {
        m_failure->announce(MessageBar::Kind::Error, tr("The edits cannot be recovered."), reason);
    });
    connect(&context.documents, &ChannelDocuments::deletedEditsChanged, this,
            &RecoveryNotices::askAboutDeletedChannel);
    connect(&context.channels, &ChannelList::listChanged, this, [this, &context] {
        if (!context.channels.find(m_deleted))
            return;
        m_pages.open({PageId::Channel, std::exchange(m_deleted, {})});
        askAboutDeletedChannel();
    });
    askAboutDeletedChannel();
}

void RecoveryNotices::openEditors()
{
    for (const auto &copy : m_pages.context().documents.recoveries()) {
        const auto showsEdits = [&copy](const Page *page) {
            return page->location().subject == copy.channelId;
        };
        if (std::ranges::none_of(m_pages.modifiedPages(), showsEdits))
            m_pages.open({PageId::Channel, copy.channelId});
    }
    for (const PageId page : m_copies.pagesWithCopy()) {
        if (!m_pages.find({page}))
            m_pages.open({page});
    }

    const QList<Page *> modified = m_pages.modifiedPages();
    if (modified.isEmpty())
        return;
    const auto recovered = std::make_shared<QList<QPointer<Page>>>(modified.begin(),
                                                                   modified.end());
    const auto lead = [recovered] {
        QStringList titles;
        for (const Page *page : *recovered)
            titles << page->title();
        return tr("Unsaved edits were recovered: %1.").arg(titles.join(u", "_s));
    };
    m_notice->announce(MessageBar::Kind::Info, lead(), tr("You can save or discard them there."));

    const auto dropSettled = [this, recovered, lead] {
        const auto isSettled = [](const Page *page) { return !page || !page->isModified(); };
        if (recovered->removeIf(isSettled) == 0 || !m_notice->hasMessage())
            return;
        if (recovered->isEmpty())
            m_notice->dismiss();
        else
            m_notice->setLead(lead());
    };
    // Queued, because a page has no edits for a moment while it merges them.
    for (const Page *page : modified) {
        connect(page, &Page::titleChanged, m_notice, dropSettled, Qt::QueuedConnection);
        connect(page, &QObject::destroyed, m_notice, dropSettled, Qt::QueuedConnection);
    }
}

void RecoveryNotices::nameEditors()
{
    ChannelDocuments &documents = m_pages.context().documents;
    const std::vector<ChannelDocuments::Recovery> channels = documents.recoveries();
    const std::vector<PageId> pages = m_copies.pagesWithCopy();
    QStringList titles;
    for (const auto &copy : channels)
        titles << copy.name;
    for (const PageId page : pages)
        titles << std::ranges::find(pageTypes(), page, &PageType::id)->title();
    if (titles.isEmpty())
        return;

    const auto discard = [this, &documents, channels, pages] {
        m_notice->dismiss();
        for (const auto &copy : channels)
            documents.discard(copy.channelId);
        for (const PageId page : pages)
            m_copies.discard(page);
    };
    m_notice->announce(
        MessageBar::Kind::Info,
        tr("Unsaved edits come back when you open these: %1.").arg(titles.join(u", "_s)), {},
        {{tr("Discard them"), discard}});
    // The link must not discard what the user has continued to edit.
    connect(&m_pages, &PageArea::currentTextChanged, m_notice, [this] {
        if (m_notice->hasMessage() && !m_pages.modifiedPages().isEmpty())
            m_notice->dismiss();
    });
}

// Asks about one at a time.
void RecoveryNotices::askAboutDeletedChannel()
{
    const PageContext &context = m_pages.context();
    const std::vector<ChannelDocuments::Recovery> copies = context.documents.recoveries();
    const auto deleted = std::ranges::find_if(copies, [&context](const auto &copy) {
        return !context.services.channels.channelConfig(copy.channelId);
    });
    if (deleted == copies.end()) {
        m_deleted.clear();
        return m_question->dismiss();
    }

    m_deleted = deleted->channelId;
    const auto restore = [this, &context, id = m_deleted] {
        whenReady(this, context.documents.restoreDeleted(id), [this](const Result<void> &saved) {
            if (!saved)
                m_failure->show(MessageBar::Kind::Error, tr("The channel could not be saved."),
                                saved.error().message);
        });
    };
    m_question->ask(tr("%1 was deleted, and has unsaved edits.").arg(deleted->name),
                    tr("You can create the channel again with these edits, but without its "
                       "messages."),
                    {{tr("Create it again"), restore}, {tr("Discard"), [&context, id = m_deleted] {
                                                            context.documents.discard(id);
                                                        }}});
}

} // namespace millrace::ui
