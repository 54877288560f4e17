// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/base/result.h"
#include "ui/messages/message_list_model.h"

#include <QElapsedTimer>
#include <QFuture>

#include <functional>
#include <memory>
#include <vector>

namespace millrace::ui {

/// Loads the messages of one channel, by descending ID.
///
/// Older pages load asynchronously as the view scrolls, and new messages are inserted at the top in
/// live mode. Rows far from the viewport keep only their ID and are reloaded on demand. A query
/// that no index can answer (MessageQuery::isSearch()) scans IDs in slices, so that it shows
/// results early, can be canceled and does not starve other reads.
///
/// Replies to a previous query are ignored. UI thread only.
class MessageTableModel : public MessageListModel
{
    Q_OBJECT

public:
    /// Starts loading a page. It is called on the UI thread and must not block.
    using Loader = std::function<QFuture<Result<MessagePage>>(const MessageQuery &)>;

    MessageTableModel(Loader loader, std::vector<MetaDataColumn> metaDataColumns,
                      QObject *parent = nullptr);
    ~MessageTableModel() override;

    /// Sets the custom metadata columns and discards all rows.
    void setMetaDataColumns(std::vector<MetaDataColumn> columns);
    /// Discards all rows and loads the first page of `query`.
    void setQuery(const MessageQuery &query);
    const MessageQuery &query() const { return m_query; }
    Live live() const { return m_live; }
    /// Loads new and changed messages, or only counts new ones if live mode is off. Rows near
    /// `visibleRow`, the top row of the view, are reloaded too. One refresh runs at a time.
    ///
    /// Beyond 3,000 rows the oldest are dropped to keep the view fast. If that would endanger
    /// `lastWantedRow`, the last visible or selected row, new messages are only counted.
    void refresh(int visibleRow = 0, int lastWantedRow = 0);

    bool setChannels(const std::vector<ChannelConfig> &channels) override;
    void setQueries(const std::vector<MessageQuery> &queries) override
    {
        setQuery(queries.front());
    }
    void cancel() override;
    bool isLoading() const override { return m_olderLoading; }
    bool hasOlder() const override { return m_more; }
    int searchedPercent() const override;
    void setLive(Live live) override;
    void refreshChannels(const QSet<ChannelId> &, int visibleRow, int lastWantedRow) override
    {
        refresh(visibleRow, lastWantedRow);
    }
    int waitingCount() const override { return m_waiting; }
    void showWaiting() override;
    ChannelId channelAt(int) const override { return m_query.channelId; }
    bool canFetchMore(const QModelIndex &parent) const override;
    void fetchMore(const QModelIndex &parent) override;

private:
    void loadOlder();
    void loadOlderPage();
    void findNewest();
    void loadSlice();
    void takeSlice(const Result<MessagePage> &page, MessageId low);
    void endOlder(const Result<MessagePage> &page, bool more);
    void askOlder(const MessageQuery &query,
                  std::function<void(const Result<MessagePage> &)> answer);
    void appendOlder(const std::vector<MessageSummary> &messages);
    /// The purpose of loading the newest messages: to insert or to count them.
    enum class Head { TakeIn, Count };
    void beginHead(Head purpose);
    void loadHead(std::optional<MessageId> before);
    void takeHead(const Result<MessagePage> &page);
    void loadAround(int row) const override;
    void reloadRow(int row);
    /// Inserts, updates and removes rows so that the IDs in [low, high) match `messages`.
    void reconcile(std::vector<MessageSummary> messages, MessageId low, MessageId high);
    void removeMissing(const std::vector<MessageSummary> &messages, MessageId low, MessageId high);
    void insertMessageRows(size_t at, std::vector<Row> rows);
    void dropFarSummaries(int row);
    bool isFull() const;
    void dropOldest();
    int rowOfKey(qint64 id) const override;
    void ask(const MessageQuery &query,
             std::function<void(const Result<MessagePage> &)> answer) const;

    const Loader m_loader;
    MessageQuery m_query;
    bool m_more = false;
    bool m_olderLoading = false;
    bool m_headLoading = false;
    bool m_refreshAgain = false;
    bool m_takeInNext = false; ///< The next refresh inserts the waiting messages.
    int m_visibleRow = 0;
    int m_lastWantedRow = 0;
    MessageId m_lowest = 1; ///< No older message can match.
    // Search state. IDs from m_searchAt upward have been scanned.
    MessageId m_searchTop = 0;
    MessageId m_searchAt = 0;
    MessageId m_slice = 0;
    int m_foundInLoad = 0;
    QElapsedTimer m_sliceTime;
    std::vector<MessageSummary> m_head; ///< Collected by the current refresh.
    Head m_purpose = Head::TakeIn;
    MessageId m_newestSeen = 0; ///< As of the last refresh.
    MessageId m_headKnown = 0; ///< The newest ID when the refresh began.
    Live m_live = Live::On;
    int m_waiting = 0;
    mutable bool m_aroundLoading = false;
    mutable int m_aroundWanted = -1;
    int m_loadedCount = 0;
    LatestRequest m_latest;
    QFuture<Result<MessagePage>> m_older;
};

} // namespace millrace::ui
