// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/message_table_model.h"

#include "engine/base/when_ready.h"

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int pageSize = 200;
constexpr int maxRefreshPages = 10; // With more new pages, reload from the newest.
constexpr int maxSummaries = 10000; // Beyond this, summaries far from the viewport are evicted.
constexpr int nearRows = 2500; // on either side
constexpr size_t maxLiveRows = 3000; // QTreeView lays out all rows on each insertion.
constexpr size_t rowsAfterDrop = 2750; // Enough to keep the rows in use across a refresh.
constexpr int maxWantedRow = 500;
constexpr MessageId firstSlice = 1000; // The initial number of IDs per search slice.
constexpr MessageId minSlice = 50;
constexpr int sliceMillis = 200;
// The newest messages may still change and start to match.
constexpr MessageId recheckedIds = 1000;

} // namespace

MessageTableModel::MessageTableModel(Loader loader, std::vector<MetaDataColumn> metaDataColumns,
                                     QObject *parent)
    : MessageListModel(parent), m_loader(std::move(loader))
{
    setMetaDataColumns(std::move(metaDataColumns));
}

MessageTableModel::~MessageTableModel() = default;

void MessageTableModel::setMetaDataColumns(std::vector<MetaDataColumn> columns)
{
    cancel();
    beginResetModel();
    using enum Column;
    setColumns({Id, Received, MetaData, Source, Destinations, Time, Size, Outcome, Note},
               std::move(columns));
    m_rows.clear();
    m_loadedCount = 0;
    m_more = false;
    endResetModel();
}

bool MessageTableModel::setChannels(const std::vector<ChannelConfig> &channels)
{
    const std::vector<MetaDataColumn> &columns = channels.front().metaDataColumns;
    if (std::ranges::equal(columns, metaDataColumns(), {}, &MetaDataColumn::name,
                           &MetaDataColumn::name))
        return false;
    setMetaDataColumns(columns);
    return true;
}

void MessageTableModel::ask(const MessageQuery &query,
                            std::function<void(const Result<MessagePage> &)> answer) const
{
    auto *self = const_cast<MessageTableModel *>(this); // Used only as the callback's context.
    whenReady(
        self, m_loader(query),
        [ticket = m_latest.current(), answer = std::move(answer)](const Result<MessagePage> &page) {
            if (!ticket.isStale())
                answer(page);
        },
        [self, ticket = m_latest.current()] {
            if (!ticket.isStale())
                self->cancel();
        });
}

void MessageTableModel::setQuery(const MessageQuery &query)
{
    cancel();
    beginResetModel();
    m_query = query;
    setSearched({m_query});
    m_query.limit = pageSize;
    m_rows.clear();
    m_loadedCount = 0;
    m_more = false;
    m_searchTop = m_searchAt = m_newestSeen = 0;
    m_lowest = query.since.value_or(1);
    endResetModel();
    if (std::exchange(m_waiting, 0) != 0)
        Q_EMIT waitingCountChanged();
    loadOlder();
}

void MessageTableModel::cancel()
{
    m_latest.discard();
    m_older.cancel();
    m_older = {};
    m_headLoading = false;
    m_refreshAgain = false;
    m_takeInNext = false;
    m_aroundLoading = false;
    m_aroundWanted = -1;
    if (std::exchange(m_olderLoading, false)) {
        m_more = false; // else the view would ask for more at once
        Q_EMIT loadingChanged();
    }
}

void MessageTableModel::loadOlder()
{
    m_olderLoading = true;
    m_foundInLoad = 0;
    Q_EMIT loadingChanged();
    if (!m_query.isSearch())
        loadOlderPage();
    else if (m_searchTop == 0)
        findNewest();
    else
        loadSlice();
}

void MessageTableModel::askOlder(const MessageQuery &query,
                                 std::function<void(const Result<MessagePage> &)> answer)
{
    m_older = m_loader(query);
    whenReady(
        this, m_older,
        [ticket = m_latest.current(), answer = std::move(answer)](const Result<MessagePage> &page) {
            if (!ticket.isStale())
                answer(page);
        },
        [this, ticket = m_latest.current()] {
            if (!ticket.isStale())
                cancel();
        });
}

void MessageTableModel::loadOlderPage()
{
    MessageQuery query = m_query;
    if (m_lowest > 1)
        query.since = m_lowest;
    if (!m_rows.empty())
        query.before = m_rows.back().id;
    askOlder(query, [this](const Result<MessagePage> &page) {
        if (page) {
            m_lowest = std::max(m_lowest, page->lowestId);
            appendOlder(page->messages);
        }
        endOlder(page, page && page->more);
    });
}

// Finds the ID range that the search must scan.
void MessageTableModel::findNewest()
{
    MessageQuery query;
    query.channelId = m_query.channelId;
    query.before = m_query.before;
    query.since = m_query.since;
    query.receivedFrom = m_query.receivedFrom;
    query.receivedBefore = m_query.receivedBefore;
    query.limit = 1;
    askOlder(query, [this](const Result<MessagePage> &page) {
        if (!page || page->messages.empty()) {
            endOlder(page, false);
            return;
        }
        m_lowest = std::max(m_lowest, page->lowestId);
        m_searchTop = page->messages.front().messageId + 1;
        m_searchAt = m_searchTop;
        m_slice = firstSlice;
        loadSlice();
    });
}

void MessageTableModel::loadSlice()
{
    MessageQuery query = m_query;
    const MessageId low = std::max(m_searchAt - m_slice, m_lowest);
    query.before = m_searchAt;
    query.since = low;
    m_sliceTime.start();
    askOlder(query, [this, low](const Result<MessagePage> &page) { takeSlice(page, low); });
}

void MessageTableModel::takeSlice(const Result<MessagePage> &page, MessageId low)
{
    if (!page) {
        endOlder(page, false);
        return;
    }
    // Adapt the slice size: large enough for throughput, small enough to cancel promptly.
    if (m_sliceTime.elapsed() < sliceMillis / 2)
        m_slice *= 2;
    else if (m_sliceTime.elapsed() > sliceMillis * 2)
        m_slice = std::max(m_slice / 2, minSlice);
    m_searchAt = page->more ? page->messages.back().messageId : low;
    m_foundInLoad += int(page->messages.size());
    appendOlder(page->messages);
    const bool more = m_searchAt > m_lowest;
    if (!more || m_foundInLoad >= pageSize) {
        endOlder(page, more);
        return;
    }
    Q_EMIT searchProgressed();
    loadSlice();
}

int MessageTableModel::searchedPercent() const
{
    const MessageId all = m_searchTop - m_lowest;
    return m_searchTop == 0 || all <= 0 ? 100 : int((m_searchTop - m_searchAt) * 100 / all);
}

void MessageTableModel::appendOlder(const std::vector<MessageSummary> &messages)
{
    std::vector<Row> rows;
    rows.reserve(messages.size());
    for (const MessageSummary &message : messages) {
        if (m_rows.empty() || message.messageId < m_rows.back().id)
            rows.push_back({message.messageId, std::make_unique<MessageSummary>(message)});
    }
    insertMessageRows(m_rows.size(), std::move(rows));
}

void MessageTableModel::endOlder(const Result<MessagePage> &page, bool more)
{
    m_more = more;
    m_olderLoading = false;
    Q_EMIT loadingChanged();
    if (page)
        Q_EMIT pageLoaded();
    else
        Q_EMIT loadFailed(page.error().message);
    if (m_refreshAgain)
        refresh(m_visibleRow, m_lastWantedRow);
}

void MessageTableModel::insertMessageRows(size_t at, std::vector<Row> rows)
{
    if (rows.empty())
        return;
    beginInsertRows({}, int(at), int(at + rows.size()) - 1);
    m_loadedCount += int(rows.size());
    m_rows.insert(m_rows.begin() + std::ptrdiff_t(at), std::make_move_iterator(rows.begin()),
                  std::make_move_iterator(rows.end()));
    endInsertRows();
    dropFarSummaries(int(at));
}

void MessageTableModel::dropFarSummaries(int row)
{
    if (m_loadedCount <= maxSummaries)
        return;
    m_loadedCount = 0;
    for (size_t i = 0; i < m_rows.size(); ++i) {
        if (std::abs(int(i) - row) > nearRows && std::abs(int(i) - m_visibleRow) > nearRows)
            m_rows[i].summary.reset();
        m_loadedCount += m_rows[i].summary ? 1 : 0;
    }
}

void MessageTableModel::loadAround(int row) const
{
    m_aroundWanted = row;
    if (m_aroundLoading)
        return;

    m_aroundLoading = true;
    MessageQuery query = m_query;
    // Rows that were evicted are loaded by the page, because the user is scrolling through them.
    const int count = m_rows[size_t(row)].summary ? std::min(pageSize, 2 * rowsInView()) : pageSize;
    const int first = std::max(0, row - count / 2);
    const int last = std::min(int(m_rows.size()), first + count) - 1;
    const MessageId high = m_rows[size_t(first)].id + 1;
    // A message that is older than all rows may have started to match.
    const bool reachesEnd = !m_query.isSearch() && !m_more && last == rowCount() - 1;
    const MessageId low = reachesEnd ? m_lowest : m_rows[size_t(last)].id;
    query.before = high;
    query.since = low;
    if (m_query.isSearch()) { // Millions of IDs may lie between two results.
        for (int i = first; i <= last; ++i)
            query.ids.push_back(m_rows[size_t(i)].id);
    }

    ask(query, [this, row, low, high, reachesEnd](const Result<MessagePage> &page) {
        auto *self = const_cast<MessageTableModel *>(this);
        m_aroundLoading = false;
        const int rowsBefore = rowCount();
        if (page) {
            // After reprocessing, the range can have more matches than fit on a page.
            self->reconcile(page->messages, page->more ? page->messages.back().messageId : low,
                            high);
            self->m_more |= reachesEnd && page->more;
        }

        // Other rows have moved into view, and may no longer match either.
        if (rowCount() < rowsBefore && rowCount() > 0)
            return loadAround(std::clamp(m_visibleRow, 0, rowCount() - 1));
        if (m_aroundWanted != row && m_aroundWanted >= 0 && m_aroundWanted < int(m_rows.size())
            && !m_rows[size_t(m_aroundWanted)].summary)
            loadAround(m_aroundWanted);
    });
}

void MessageTableModel::setLive(Live live)
{
    m_live = live;
    if (live == Live::On)
        showWaiting();
}

void MessageTableModel::showWaiting()
{
    if (std::exchange(m_waiting, 0) != 0)
        Q_EMIT waitingCountChanged();
    beginHead(Head::TakeIn);
}

bool MessageTableModel::isFull() const
{
    return m_rows.size() >= maxLiveRows;
}

// Search results are never dropped, because their IDs would not be scanned again.
void MessageTableModel::dropOldest()
{
    if (m_live == Live::Off || !isFull() || m_lastWantedRow > maxWantedRow || m_query.isSearch())
        return;
    beginRemoveRows({}, int(rowsAfterDrop), int(m_rows.size()) - 1);
    m_rows.resize(rowsAfterDrop);
    m_loadedCount = int(std::count_if(m_rows.begin(), m_rows.end(),
                                      [](const Row &row) { return row.summary != nullptr; }));
    m_more = true;
    endRemoveRows();
}

void MessageTableModel::refresh(int visibleRow, int lastWantedRow)
{
    m_visibleRow = visibleRow;
    m_lastWantedRow = lastWantedRow;
    const bool mustWait = isFull() && (m_query.isSearch() || lastWantedRow > maxWantedRow);
    beginHead(m_live == Live::On && !mustWait ? Head::TakeIn : Head::Count);
    if (m_live == Live::Off)
        return;

    // The first rows are reloaded anyway, except in a search.
    const int firstToRead = m_query.isSearch() ? 0 : rowsInView();
    if (visibleRow >= firstToRead && visibleRow < rowCount())
        loadAround(visibleRow);
    if (!m_refreshAgain && lastWantedRow >= visibleRow + rowsInView() && lastWantedRow < rowCount())
        reloadRow(lastWantedRow);
}

void MessageTableModel::reloadRow(int row)
{
    const MessageId id = idAt(row);
    MessageQuery query = m_query;
    query.ids = {id};
    query.since = id;
    query.before = id + 1;
    ask(query, [this, id](const Result<MessagePage> &page) {
        if (page)
            reconcile(page->messages, id, id + 1);
    });
}

void MessageTableModel::beginHead(Head purpose)
{
    m_takeInNext = m_takeInNext || purpose == Head::TakeIn; // Remembered if a load is in progress.
    if (m_headLoading || m_olderLoading) {
        m_refreshAgain = true;
        return;
    }
    m_refreshAgain = false;
    m_purpose = std::exchange(m_takeInNext, false) ? Head::TakeIn : Head::Count;
    m_head.clear();
    m_headKnown = m_rows.empty() ? 0 : m_rows.front().id;
    loadHead({});
}

void MessageTableModel::loadHead(std::optional<MessageId> before)
{
    MessageQuery query = m_query;
    if (before)
        query.before = before;
    // Searching and counting read only new messages. Otherwise the newest rows are reloaded,
    // because their statuses may have changed.
    if (m_purpose == Head::Count || m_query.isSearch())
        query.since = std::max(
            {m_headKnown + 1, m_searchTop, m_lowest, m_newestSeen - recheckedIds});
    else if (m_lowest > 1)
        query.since = m_lowest;
    if (!before && !m_rows.empty() && !m_query.isSearch()) {
        const int rowsAboveView = m_visibleRow < rowsInView() ? m_visibleRow : 0;
        query.limit = std::min(pageSize, rowsAboveView + rowsInView());
    }

    m_headLoading = true;
    ask(query, [this](const Result<MessagePage> &page) { takeHead(page); });
}

void MessageTableModel::takeHead(const Result<MessagePage> &page)
{
    if (!page) {
        m_headLoading = false;
        Q_EMIT loadFailed(page.error().message);
        return;
    }

    m_newestSeen = page->newestId;
    m_head.insert(m_head.end(), page->messages.begin(), page->messages.end());
    const MessageId oldest = m_head.empty() ? 0 : m_head.back().messageId;
    const bool hasGap = page->more && oldest > m_headKnown + 1 && !m_rows.empty();
    const bool isBurst = int(m_head.size()) >= maxRefreshPages * pageSize;
    if (hasGap && !isBurst) {
        loadHead(oldest);
        return;
    }
    if (hasGap && m_purpose == Head::TakeIn) {
        setQuery(m_query);
        return;
    }

    if (m_purpose == Head::Count) {
        const int waiting = m_takeInNext ? 0 : int(m_head.size());
        if (std::exchange(m_waiting, waiting) != waiting)
            Q_EMIT waitingCountChanged();
    } else {
        const bool newOnly = m_query.isSearch();
        const bool hasPassedAllRows = m_rows.empty() || (!newOnly && oldest <= m_rows.back().id);
        const bool more = hasPassedAllRows ? page->more : m_more;
        reconcile(std::exchange(m_head, {}),
                  newOnly          ? m_headKnown + 1
                      : page->more ? oldest
                                   : 0,
                  std::numeric_limits<MessageId>::max());
        m_more = more;
        if (std::exchange(m_waiting, 0) != 0) // They were held back by a full table.
            Q_EMIT waitingCountChanged();
        dropOldest();
        Q_EMIT pageLoaded();
    }

    m_headLoading = false;
    if (m_refreshAgain)
        refresh(m_visibleRow, m_lastWantedRow);
}

void MessageTableModel::reconcile(std::vector<MessageSummary> messages, MessageId low,
                                  MessageId high)
{
    removeMissing(messages, low, high);
    std::vector<Row> fresh; // Adjacent rows, inserted together.
    size_t place = 0;
    for (MessageSummary &message : messages) {
        const MessageId id = message.messageId;
        const auto found = std::lower_bound(
            m_rows.begin(), m_rows.end(), id,
            [](const Row &row, MessageId wanted) { return row.id > wanted; });
        const auto at = size_t(found - m_rows.begin());
        if (found != m_rows.end() && found->id == id) {
            insertMessageRows(place, std::exchange(fresh, {}));
            const int row = rowOfKey(id);
            m_loadedCount += m_rows[size_t(row)].summary ? 0 : 1;
            updateRow(row, std::move(message));
        } else if (found != m_rows.end() || !m_more
                   || m_rows.empty()) { // else it belongs to a page that is not loaded yet
            if (at != place)
                insertMessageRows(place, std::exchange(fresh, {}));
            place = size_t(
                std::lower_bound(m_rows.begin(), m_rows.end(), id,
                                 [](const Row &row, MessageId wanted) { return row.id > wanted; })
                - m_rows.begin());
            fresh.push_back({id, std::make_unique<MessageSummary>(std::move(message))});
        }
    }
    insertMessageRows(place, std::move(fresh));
}

// Removes the rows of messages that were deleted or no longer match.
void MessageTableModel::removeMissing(const std::vector<MessageSummary> &messages, MessageId low,
                                      MessageId high)
{
    for (size_t i = m_rows.size(); i-- > 0;) {
        const MessageId id = m_rows[i].id;
        if (id < low)
            continue;
        if (id >= high)
            return;
        const auto found = std::lower_bound(messages.begin(), messages.end(), id,
                                            [](const MessageSummary &message, MessageId wanted) {
                                                return message.messageId > wanted;
                                            });
        if (found != messages.end() && found->messageId == id)
            continue;
        beginRemoveRows({}, int(i), int(i));
        m_loadedCount -= m_rows[i].summary ? 1 : 0;
        m_rows.erase(m_rows.begin() + std::ptrdiff_t(i));
        endRemoveRows();
    }
}

int MessageTableModel::rowOfKey(qint64 id) const
{
    const auto found = std::lower_bound(
        m_rows.begin(), m_rows.end(), id,
        [](const Row &row, MessageId wanted) { return row.id > wanted; });
    return found != m_rows.end() && found->id == id ? int(found - m_rows.begin()) : -1;
}

bool MessageTableModel::canFetchMore(const QModelIndex &parent) const
{
    return !parent.isValid() && m_more && !m_olderLoading && !m_headLoading;
}

void MessageTableModel::fetchMore(const QModelIndex &parent)
{
    if (canFetchMore(parent))
        loadOlder();
}

} // namespace millrace::ui

#include "moc_message_table_model.cpp"
