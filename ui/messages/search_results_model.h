// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_search.h"
#include "ui/messages/message_list_model.h"

#include <QTimer>

namespace millrace::ui {

/// Loads the messages of several channels, by descending date. Rows are inserted at their place as
/// the search finds them. UI thread only.
class SearchResultsModel : public MessageListModel
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    explicit SearchResultsModel(MessageService &service, QObject *parent = nullptr);

    /// Shows the three columns that are most common.
    bool setChannels(const std::vector<ChannelConfig> &channels) override;
    void setQueries(const std::vector<MessageQuery> &queries) override;
    void cancel() override;
    bool isLoading() const override { return m_isLoading; }
    bool hasOlder() const override;
    int searchedPercent() const override { return m_search ? m_search->percent() : 100; }
    void setLive(Live live) override;
    void refreshChannels(const QSet<ChannelId> &channels, int visibleRow,
                         int lastWantedRow) override;
    ChannelId channelAt(int row) const override { return m_rows[size_t(row)].channelId; }
    bool canFetchMore(const QModelIndex &parent) const override;
    void fetchMore(const QModelIndex &parent) override;

private:
    void resetColumns(const std::vector<MetaDataColumn> &columns);
    void fetch();
    void showMatches();
    size_t countToShow() const;
    int rowOfKey(qint64 key) const override;

    MessageService &m_service;
    std::unique_ptr<MessageSearch> m_search;
    QTimer m_update; ///< Combines the replies of many channels into one change.
    size_t m_wanted = 0;
    qint64 m_lastSerial = 0;
    bool m_isLoading = false;
    bool m_isCanceled = false;
    Live m_live = Live::On;
    QSet<ChannelId> m_outdated; ///< Changed while live mode was off.
};

} // namespace millrace::ui
