// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/settings/search_index_panel.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/error_line.h"
#include "ui/widgets/small_rows.h"
#include "ui/widgets/text.h"

#include <QHeaderView>
#include <QTimer>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

QString indexStateText(const SearchIndexStatus &channel)
{
    if (channel.indexing == Indexing::Disabled)
        return SearchIndexPanel::tr("Off");
    if (channel.isEncrypted)
        return SearchIndexPanel::tr("Encrypted messages are not indexed");
    return channel.pendingMessages == 0
        ? SearchIndexPanel::tr("Up to date")
        : SearchIndexPanel::tr("About %1 messages left").arg(grouped(channel.pendingMessages));
}

} // namespace

SearchIndexPanel::SearchIndexPanel(StorageService &storage, QWidget *parent)
    : QWidget(parent), m_storage(storage), m_list(new QTreeWidget(this)),
      m_error(new ErrorLine(this)), m_refreshTimer(new QTimer(this))
{
    m_list->setObjectName(u"searchIndexes"_s);
    m_list->setAccessibleName(tr("Indexed channels"));
    m_list->setHeaderLabels({tr("Channel"), tr("Index")});
    m_list->setRootIsDecorated(false);
    m_list->setItemDelegate(new SmallRowDelegate(m_list));
    m_list->setFixedHeight(scaled(160, this));
    m_list->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_error->setObjectName(u"searchIndexError"_s);
    m_error->hide();
    m_refreshTimer->setSingleShot(true);
    m_refreshTimer->setInterval(2000);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_list);
    layout->addWidget(m_error);
    connect(m_list, &QTreeWidget::itemChanged, this, &SearchIndexPanel::applyCheck);
    connect(m_refreshTimer, &QTimer::timeout, this, &SearchIndexPanel::refresh);
}

void SearchIndexPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void SearchIndexPanel::refresh()
{
    whenReady(this, m_storage.searchIndexes(),
              [this, ticket = m_latestRequest.start()](const auto &channels) {
                  // An outdated answer would undo the user's click for a moment.
                  if (ticket.isStale() || m_changesUnderWay > 0)
                      return;
                  if (isVisible()) // No signal announces progress, or changes by others.
                      m_refreshTimer->start();
                  if (channels)
                      showChannels(*channels);
                  else
                      showError(channels.error().message);
              });
}

// Reuses the rows, so that the selection and the scroll position stay.
void SearchIndexPanel::showChannels(const std::vector<SearchIndexStatus> &channels)
{
    const QSignalBlocker blocker(m_list);
    int row = 0;
    for (const SearchIndexStatus &channel : channels) {
        QTreeWidgetItem *item = row < m_list->topLevelItemCount() ? m_list->topLevelItem(row)
                                                                  : new QTreeWidgetItem(m_list);
        ++row;
        item->setText(0, channel.channelName);
        item->setData(0, Qt::UserRole, channel.channelId);
        item->setCheckState(0, channel.indexing == Indexing::Enabled ? Qt::Checked : Qt::Unchecked);
        item->setText(1, indexStateText(channel));
    }
    while (m_list->topLevelItemCount() > row)
        delete m_list->takeTopLevelItem(row);
}

void SearchIndexPanel::applyCheck(QTreeWidgetItem *item)
{
    const Indexing indexing = item->checkState(0) == Qt::Checked ? Indexing::Enabled
                                                                 : Indexing::Disabled;
    ++m_changesUnderWay;
    m_error->hide();
    whenReady(this, m_storage.setIndexing(item->data(0, Qt::UserRole).toString(), indexing),
              [this](const Result<void> &changed) {
                  --m_changesUnderWay;
                  if (!changed)
                      showError(changed.error().message);
                  refresh();
              });
}

void SearchIndexPanel::showError(const QString &text)
{
    m_error->setText(text);
    m_error->show();
}

} // namespace millrace::ui

#include "moc_search_index_panel.cpp"
