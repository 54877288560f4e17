// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/outbound_tab.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/messaging/broker/broker_dialogs.h"
#include "ui/messaging/broker/content_list.h"

#include <QAction>

namespace millrace::ui {

OutboundTab::OutboundTab(const BrokerContext &shared, QWidget *parent)
    : BrokerTab(shared, parent),
      m_table(new RowTable(u"brokerStores"_s, tr("Connections"),
                           {{tr("Connection"), 100},
                            {tr("Documents"), 80, RowTable::Column::Number},
                            {tr("Size"), 76, RowTable::Column::Number},
                            {tr("Sent"), 70, RowTable::Column::Number},
                            {tr("State"), 120}},
                           this)),
      m_documents(new ContentList(u"brokerDocuments"_s, tr("Documents"),
                                  {{tr("Number"), 72, RowTable::Column::Number},
                                   {tr("Published"), 140},
                                   {tr("Document type"), 130},
                                   {tr("Size"), 76, RowTable::Column::Number},
                                   {tr("Attempts"), 70, RowTable::Column::Number},
                                   {tr("Recipient"), 90}},
                                  this))
{
    addCommand(u"publish"_s, tr("Publish…"), u"send"_s,
               [this] { BrokerDialogs::publish(context(), {}, this); });
    addCommand(u"newConnection"_s, tr("New connection…"), u"plus"_s, [this] {
        BrokerDialogs::editConnection(context(), nullptr, this,
                                      std::bind_front(&RowTable::selectWhenListed, m_table));
    });
    m_edit = addCommand(u"editConnection"_s, tr("Edit…"), u"settings"_s, [this] { edit(); });
    m_remove = addCommand(u"removeConnection"_s, tr("Remove"), u"trash"_s, [this] { remove(); });
    setBody(split(Qt::Vertical, {{m_table, 1}, {m_documents, 3}}));
    connect(m_table, &RowTable::keysChanged, this, [this] {
        m_documents->reset();
        showSelection();
    });

    connect(m_table, &RowTable::activated, m_edit, &QAction::trigger);
    onMaskChanged(this, [this] { refresh(); });
    connect(m_documents, &ContentList::rowsRequested, this, &OutboundTab::loadDocuments);
    connect(m_documents, &ContentList::contentRequested, this, [this](qint64 number) {
        m_documents->loadContent(context().publisher.storedContent(m_table->selectedKey(), number),
                                 [](const QByteArray &body) { return PreviewContent{body}; });
    });
}

QString OutboundTab::stateText(const publisher::ConnectionStatus &store) const
{
    QStringList parts;
    switch (store.state) {
    case publisher::DispatcherState::Idle: parts << tr("Not used yet"); break;
    case publisher::DispatcherState::Direct: parts << tr("Publishing directly"); break;
    case publisher::DispatcherState::Offline: parts << tr("Broker unavailable"); break;
    case publisher::DispatcherState::Draining:
        parts << tr("Draining: sending the documents that wait");
        break;
    }
    if (store.blockedPublishers > 0)
        parts << tr("store full, publishers waiting: %1").arg(store.blockedPublishers);
    if (!store.lastError.isEmpty())
        parts << (isMaskOn() ? maskedError(store.lastError) : store.lastError);
    return parts.join(u" · "_s);
}

void OutboundTab::refresh()
{
    std::vector<StateRow> rows;
    for (const publisher::ConnectionStatus &store : context().feed.stores()) {
        rows.push_back({store.name,
                        {store.name, grouped(store.storedDocuments), byteSize(store.storedBytes),
                         grouped(store.sent), stateText(store)}});
    }
    // The local connection cannot be removed.
    tools()->findChild<QWidget *>(u"tool."_s + m_remove->objectName())->setVisible(rows.size() > 1);
    m_table->setRows(std::move(rows));
    showSelection();
}

void OutboundTab::showSelection()
{
    const QString name = m_table->selectedKey();
    m_edit->setEnabled(!name.isEmpty());
    m_remove->setEnabled(!name.isEmpty() && name != publisher::localConnection);
    if (!name.isEmpty() && !m_documents->isLoading())
        loadDocuments();
}

void OutboundTab::loadDocuments()
{
    m_documents->loadRows(
        context().publisher.storedDocuments(m_table->selectedKey(), m_documents->position(),
                                            ContentList::pageSize + 1),
        {tr("Guaranteed documents wait here while the broker is unavailable."),
         tr("No documents are waiting")},
        [](const std::vector<publisher::StoredDocument> &documents) {
            std::vector<StateRow> rows;
            for (const publisher::StoredDocument &each : documents) {
                const QString key = QString::number(each.number);
                rows.push_back({key,
                                {key, shortTime(each.published), each.documentType,
                                 byteSize(each.size), grouped(each.attempts), each.recipient}});
            }
            return ContentList::firstPage(std::move(rows));
        });
}

void OutboundTab::edit()
{
    whenReady(this, context().publisher.connections(),
              [this, name = m_table->selectedKey()](
                  const Result<std::vector<publisher::Connection>> &all) {
                  if (!all)
                      return context().bar.show(MessageBar::Kind::Error, all.error().message);
                  const auto found = std::ranges::find(*all, name, &publisher::Connection::name);
                  if (found != all->end())
                      BrokerDialogs::editConnection(context(), &*found, this);
              });
}

void OutboundTab::remove()
{
    whenReady(this, context().publisher.connections(),
              [this, name = m_table->selectedKey()](
                  const Result<std::vector<publisher::Connection>> &all) {
                  if (!all)
                      return context().bar.show(MessageBar::Kind::Error, all.error().message);
                  const auto seen = findItemBy(*all, &publisher::Connection::name, name);
                  confirm(tr("Remove %1?").arg(name), tr("This cannot be undone."), tr("Remove"),
                          [this, name, seen] {
                              await(context().publisher.removeConnection(name, seen),
                                    tr("The connection was not removed."));
                          });
              });
}

} // namespace millrace::ui

#include "moc_outbound_tab.cpp"
