// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/search_results_model.h"

#include <span>

namespace millrace::ui {

namespace {

constexpr size_t resultsPerFetch = 200;
constexpr size_t maxSharedColumns = 3;

// Returns whether nothing has happened to a message between two of its summaries.
bool hasSameState(const MessageSummary &a, const MessageSummary &b)
{
    const auto state = [](const ConnectorSummary &connector) {
        return std::tie(connector.status, connector.sendAttempts, connector.receivedDate,
                        connector.resolvedBy, connector.error, connector.warnings,
                        connector.resolvedWarnings);
    };
    return a.outcome() == b.outcome() && a.resolutionNote == b.resolutionNote
        && a.continuations == b.continuations
        && std::ranges::equal(a.connectors, b.connectors, {}, state, state);
}

} // namespace

SearchResultsModel::SearchResultsModel(MessageService &service, QObject *parent)
    : MessageListModel(parent), m_service(service)
{
    resetColumns({});
    m_update.setParent(this);
    m_update.setSingleShot(true);
    m_update.setInterval(std::chrono::milliseconds(100));
    connect(&m_update, &QTimer::timeout, this, &SearchResultsModel::showMatches);
}

void SearchResultsModel::resetColumns(const std::vector<MetaDataColumn> &columns)
{
    using enum Column;
    beginResetModel();
    m_rows.clear();
    setColumns({Id, Received, Channel, MetaData, Source, Destinations, Outcome, Note}, columns);
    endResetModel();
}

bool SearchResultsModel::setChannels(const std::vector<ChannelConfig> &channels)
{
    std::vector<MetaDataColumn> columns;
    QHash<QString, size_t> uses;
    for (const ChannelConfig &channel : channels) {
        for (const MetaDataColumn &column : channel.metaDataColumns) {
            if (++uses[column.name] == 1)
                columns.push_back(column);
        }
    }
    const auto usesOf = [&uses](const MetaDataColumn &column) { return uses.value(column.name); };
    std::ranges::stable_sort(columns, std::greater(), usesOf);
    columns.resize(std::min(columns.size(), maxSharedColumns));
    if (std::ranges::equal(columns, metaDataColumns(), {}, &MetaDataColumn::name,
                           &MetaDataColumn::name))
        return false;
    resetColumns(columns);
    return true;
}

void SearchResultsModel::setQueries(const std::vector<MessageQuery> &queries)
{
    beginResetModel();
    m_rows.clear();
    setSearched(queries);
    m_search = std::make_unique<MessageSearch>(m_service, queries);
    m_wanted = 0;
    m_outdated.clear();
    endResetModel();
    connect(m_search.get(), &MessageSearch::changed, this, [this] {
        if (!m_update.isActive())
            m_update.start();
    });
    connect(m_search.get(), &MessageSearch::failed, this,
            [this](const QString &, const Error &error) { Q_EMIT loadFailed(error.message); });
    connect(m_search.get(), &MessageSearch::finished, this, [this] {
        showMatches();
        m_isLoading = false;
        Q_EMIT loadingChanged();
        Q_EMIT pageLoaded();
    });
    fetch();
}

void SearchResultsModel::fetch()
{
    m_wanted = m_rows.size() + resultsPerFetch;
    m_isLoading = true;
    m_isCanceled = false;
    Q_EMIT loadingChanged();
    m_search->fetch(m_wanted);
}

void SearchResultsModel::cancel()
{
    if (!std::exchange(m_isLoading, false))
        return;
    m_isCanceled = true;
    m_search->cancel();
    Q_EMIT loadingChanged();
    showMatches();
}

bool SearchResultsModel::hasOlder() const
{
    return m_search && !m_isCanceled
        && (!m_search->isComplete() || m_search->matches().size() > m_rows.size());
}

bool SearchResultsModel::canFetchMore(const QModelIndex &parent) const
{
    return !parent.isValid() && !m_isLoading && !m_update.isActive() && hasOlder();
}

void SearchResultsModel::fetchMore(const QModelIndex &parent)
{
    if (canFetchMore(parent))
        fetch();
}

void SearchResultsModel::setLive(Live live)
{
    m_live = live;
    refreshChannels({}, 0, 0);
}

void SearchResultsModel::refreshChannels(const QSet<ChannelId> &channels, int visibleRow,
                                         int lastWantedRow)
{
    m_outdated += channels;
    if (m_live == Live::Off || !m_search || m_isCanceled)
        return;

    std::map<ChannelId, std::set<MessageId>> watched;
    for (int row = 0; row < rowCount(); ++row) {
        const bool isInView = row >= visibleRow && row < visibleRow + rowsInView();
        if (isInView || row == lastWantedRow)
            watched[channelAt(row)].insert(idAt(row));
    }
    m_search->refresh(std::exchange(m_outdated, {}), watched);
}

// New messages must not push out a row that the user may be reading.
size_t SearchResultsModel::countToShow() const
{
    const std::vector<MessageSearch::Match> &matches = m_search->matches();
    if (m_isLoading || m_rows.empty())
        return std::min(m_wanted, matches.size());
    const Timestamp oldest = m_rows.back().summary->receivedDate;
    const auto end = std::ranges::partition_point(
        matches, [oldest](const auto &match) { return match.message.receivedDate >= oldest; });
    return std::max(std::min(m_wanted, matches.size()), size_t(end - matches.begin()));
}

void SearchResultsModel::showMatches()
{
    m_update.stop();
    const auto matches = std::span(m_search->matches()).first(countToShow());
    QSet<std::pair<ChannelId, MessageId>> shown;
    for (const auto &[channelId, message, isOutdated] : matches)
        shown.insert({channelId, message.messageId});
    for (int row = rowCount() - 1; row >= 0; --row) {
        if (shown.contains({channelAt(row), idAt(row)}))
            continue;
        beginRemoveRows({}, row, row);
        m_rows.erase(m_rows.begin() + row);
        endRemoveRows();
    }

    // The remaining rows are in the order of the matches.
    const auto isAt = [&](size_t match, size_t row) {
        return row < m_rows.size() && m_rows[row].id == matches[match].message.messageId
            && m_rows[row].channelId == matches[match].channelId;
    };

    for (size_t at = 0; at < matches.size();) {
        if (isAt(at, at)) {
            const MessageSummary &message = matches[at].message;
            if (!hasSameState(*m_rows[at].summary, message))
                updateRow(int(at), message);
            ++at;
            continue;
        }
        std::vector<Row> added;
        for (size_t next = at; next < matches.size() && !isAt(next, at); ++next) {
            const auto &[channelId, message, isOutdated] = matches[next];
            added.push_back({message.messageId, std::make_unique<MessageSummary>(message),
                             channelId, ++m_lastSerial});
        }
        beginInsertRows({}, int(at), int(at + added.size()) - 1);
        m_rows.insert(m_rows.begin() + std::ptrdiff_t(at), std::make_move_iterator(added.begin()),
                      std::make_move_iterator(added.end()));
        endInsertRows();
        at += added.size();
    }

    Q_EMIT searchProgressed();
    Q_EMIT pageLoaded();
}

int SearchResultsModel::rowOfKey(qint64 key) const
{
    const auto found = std::ranges::find(m_rows, key, &Row::serial);
    return found == m_rows.end() ? -1 : int(found - m_rows.begin());
}

} // namespace millrace::ui

#include "moc_search_results_model.cpp"
