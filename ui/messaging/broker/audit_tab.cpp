// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/audit_tab.h"

#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/messaging/broker/broker_dialogs.h"

#include <QAction>
#include <QComboBox>

namespace millrace::ui {

namespace {

// Both are in the order of publisher::AuditStatus. The commands and the documents use the codes.
QStringList auditStatusCodes()
{
    return {u"VALIDATION_ERROR"_s,       u"DISCARDED_VOLATILE"_s, u"FAILED"_s,
            u"STATUS_TOO_MANY_TRIES"_s,  u"RESUBMITTED"_s,        u"DELETED"_s,
            u"DISCARDED_NO_SUBSCRIBER"_s};
}

QStringList auditStatusLabels()
{
    return {AuditTab::tr("Validation error"), AuditTab::tr("Discarded, volatile"),
            AuditTab::tr("Failed"),           AuditTab::tr("Too many tries"),
            AuditTab::tr("Resubmitted"),      AuditTab::tr("Deleted"),
            AuditTab::tr("No subscriber")};
}

} // namespace

AuditTab::AuditTab(const BrokerContext &shared, QWidget *parent)
    : BrokerTab(shared, parent),
      m_list(new ContentList(u"brokerAudit"_s, tr("Entries"),
                             {{tr("Time"), 116},
                              {tr("Status"), 132},
                              {tr("Document type"), 104},
                              {tr("Number"), 64, RowTable::Column::Number},
                              {tr("Error"), 100}},
                             this)),
      m_status(new QComboBox(this)), m_type(new FilterEdit(u"filter"_s, tr("Document type"), this))
{
    m_resubmit = addCommand(u"resubmit"_s, tr("Resubmit"), u"reprocess"_s, [this] { resubmit(); });
    QAction *all = addCommand(u"resubmitAll"_s, tr("Resubmit all"), u"send"_s,
                              [this] { resubmitAll(); });
    m_delete = addCommand(u"deleteAudited"_s, tr("Delete document"), u"trash"_s,
                          [this] { deleteDocument(); });
    m_status->setAccessibleName(tr("Status"));
    m_status->addItems(QStringList{tr("Any status")} + auditStatusLabels());
    m_status->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_status->setMinimumContentsLength(10);
    m_status->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_list->addFilter(m_status);
    m_list->addFilter(m_type);
    setBody(m_list);
    hideWhileEmpty({m_resubmit, all, m_delete});
    connect(m_list, &ContentList::shown, this, &AuditTab::setEmpty);
    const auto applyFilter = [this] {
        m_list->reset();
        load();
    };

    connect(m_status, &QComboBox::currentIndexChanged, this, applyFilter);
    connect(m_type, &QLineEdit::textChanged, this, applyFilter);
    connect(m_list, &ContentList::rowsRequested, this, &AuditTab::load);
    connect(m_list, &ContentList::contentRequested, this, &AuditTab::showContent);
    connect(m_list->table(), &RowTable::keysChanged, this, &AuditTab::updateCommands);
    onMaskChanged(this, [this] {
        if (m_list->table()->model()->rowCount() > 0)
            m_list->table()->setRows(rows().rows);
    });
    updateCommands();
}

void AuditTab::refresh()
{
    if (!m_list->isLoading())
        load();
}

void AuditTab::load()
{
    publisher::AuditQuery query{
        {}, m_type->text().trimmed(), m_list->position(), ContentList::pageSize + 1};
    if (m_status->currentIndex() > 0)
        query.status = publisher::AuditStatus(m_status->currentIndex() - 1);
    m_list->loadRows(context().publisher.auditLog(query),
                     query.status || !query.documentType.isEmpty()
                         ? ContentList::Notice{tr("No entries match the filter.")}
                         : ContentList::Notice{tr("Documents that were refused, discarded or could "
                                                  "not be published appear here."),
                                               tr("The audit log is empty")},
                     [this](const std::vector<publisher::AuditEntry> &entries) {
                         m_entries = entries;
                         updateCommands();
                         return rows();
                     });
}

// An error can quote the document, whose patient is not known here.
ContentList::Rows AuditTab::rows() const
{
    std::vector<StateRow> all;
    for (const publisher::AuditEntry &entry : m_entries) {
        all.push_back(
            {QString::number(entry.id),
             {shortTime(entry.time), auditStatusLabels().at(int(entry.status)), entry.documentType,
              entry.number > 0 ? QString::number(entry.number) : u"–"_s,
              isMaskOn() ? maskedError(entry.error) : entry.error}});
    }
    return ContentList::firstPage(std::move(all));
}

const publisher::AuditEntry *AuditTab::selected() const
{
    const auto found = std::ranges::find(m_entries, m_list->table()->selectedKey().toLongLong(),
                                         &publisher::AuditEntry::id);
    return found == m_entries.end() ? nullptr : &*found;
}

void AuditTab::showContent()
{
    const publisher::AuditEntry *entry = selected();
    if (!entry)
        return;
    PreviewContent content{{},
                           {{tr("Status"), auditStatusCodes().at(int(entry->status))},
                            {tr("Document ID"), entry->documentId},
                            {tr("Connection"), entry->connection},
                            {tr("Published by"), entry->publisher},
                            {tr("Attempt"), QString::number(entry->attempt)}},
                           entry->error};
    if (!entry->hasContent)
        content.absence = tr("This entry has no copy of the document.");
    m_list->loadContent(entry->hasContent ? context().publisher.auditContent(entry->id)
                                          : readyFuture(Result<QByteArray>(QByteArray())),
                        [content](const QByteArray &body) {
                            PreviewContent loaded = content;
                            loaded.body = body;
                            return loaded;
                        });
}

void AuditTab::updateCommands()
{
    const publisher::AuditEntry *entry = selected();
    for (QAction *action : {m_resubmit, m_delete})
        action->setEnabled(entry && entry->canResubmit);
}

void AuditTab::resubmit()
{
    const auto resubmitted = context().publisher.resubmit(selected()->id);
    await(resubmitted, tr("The document was not resubmitted."));
    whenReady(
        this, resubmitted,
        [this, connection = selected()->connection](const Result<publisher::Receipt> &receipt) {
            if (receipt)
                BrokerDialogs::showReceipt(context(), *receipt, connection);
        });
}

void AuditTab::resubmitAll()
{
    const QString type = m_type->text().trimmed();
    const auto proceed = [this, type] {
        const auto resubmitted = context().publisher.resubmitAll(type);
        await(resubmitted, tr("Not all documents were resubmitted."));
        whenReady(this, resubmitted, [this](const Result<qint64> &count) {
            if (count)
                context().bar.show(MessageBar::Kind::Good,
                                   tr("Documents resubmitted: %1").arg(*count));
        });
    };
    confirm(
        type.isEmpty()
            ? tr("Resubmit all documents with the status Too many tries?")
            : tr("Resubmit all documents of the type %1 with the status Too many tries?").arg(type),
        tr("They are sent in their original order, after those that are waiting."),
        tr("Resubmit documents"), proceed);
}

void AuditTab::deleteDocument()
{
    confirm(tr("Delete the document %1?").arg(selected()->documentId),
            tr("This is its only copy. It will never be delivered."), tr("Delete document"),
            [this, id = selected()->id] {
                await(context().publisher.deleteAudited(id), tr("The document was not deleted."));
            });
}

} // namespace millrace::ui

#include "moc_audit_tab.cpp"
