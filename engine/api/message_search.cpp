// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/api/message_search.h"

#include "engine/base/when_ready.h"

#include <set>

namespace millrace {

namespace {

constexpr int millisPerRound = 200;
constexpr int maxMatchesPerPage = 200;
constexpr size_t maxReloadedMatches = 400;
constexpr size_t maxSpareMatches = 2000;
// The newest messages may still change and start to match.
constexpr MessageId recheckedMessages = 100;

auto newnessOf(const MessageSearch::Match &match)
{
    return std::tie(match.message.receivedDate, match.message.messageId, match.channelId);
}

} // namespace

MessageSearch::MessageSearch(MessageService &service, const std::vector<MessageQuery> &queries,
                             QObject *parent)
    : QObject(parent), m_service(service)
{
    for (const MessageQuery &query : queries) {
        Cursor &cursor = m_cursors[query.channelId];
        cursor.query = query;
        cursor.upperBound = query.before;
        // Most channels contribute few of the newest matches. The others get larger pages later.
        cursor.query.limit = std::clamp(2 * maxMatchesPerPage / int(queries.size()), 5,
                                        maxMatchesPerPage);
    }
}

void MessageSearch::fetch(size_t count)
{
    m_wanted = count;
    if (!isRunning())
        startRound();
}

void MessageSearch::cancel()
{
    ++m_generation;
    m_pendingReplies = 0;
}

void MessageSearch::discard(size_t count)
{
    m_matches.erase(m_matches.begin(), m_matches.begin() + std::ptrdiff_t(count));
}

bool MessageSearch::isComplete() const
{
    return std::ranges::all_of(m_cursors,
                               [](const auto &entry) { return entry.second.isComplete; });
}

int MessageSearch::percent() const
{
    qint64 all = 0;
    qint64 remaining = 0;
    for (const auto &[id, cursor] : m_cursors) {
        if (!cursor.isStarted)
            return 0;
        all += cursor.newestId;
        remaining += cursor.isComplete ? 0 : std::min(cursor.newestId, *cursor.query.before);
    }
    return all == 0 ? 100 : int((all - remaining) * 100 / all);
}

void MessageSearch::startRound()
{
    const Timestamp oldestWanted = m_wanted > 0 && m_matches.size() >= m_wanted
        ? m_matches[m_wanted - 1].message.receivedDate
        : std::numeric_limits<Timestamp>::min();
    std::vector<Cursor *> open;
    for (auto &[id, cursor] : m_cursors) {
        if (!cursor.isComplete && cursor.frontier >= oldestWanted)
            open.push_back(&cursor);
    }

    if (open.empty()) {
        Q_EMIT finished();
        return;
    }

    m_pendingReplies = int(open.size());
    for (Cursor *cursor : open) {
        cursor->query.maxMillis = std::max(5, millisPerRound / int(open.size()));
        const auto take = [this, cursor,
                           generation = m_generation](const Result<MessagePage> &page) {
            if (generation != m_generation)
                return;
            takePage(*cursor, page);
            if (generation == m_generation && --m_pendingReplies == 0) {
                dropFarMatches();
                startRound();
            }
        };
        whenReady(this, m_service.findMessages(cursor->query), take,
                  [take] { take(Error{ErrorCode::Stopped, u"The search was canceled"_s}); });
    }
}

void MessageSearch::takePage(Cursor &cursor, const Result<MessagePage> &page)
{
    const bool isFirst = !std::exchange(cursor.isStarted, true);
    cursor.isComplete = !page || (!page->more && page->stoppedAt == 0);
    if (!page) {
        Q_EMIT failed(cursor.query.channelId, page.error());
        return;
    }
    if (isFirst)
        cursor.newestId = page->newestId;
    if (page->more) {
        cursor.query.before = page->messages.back().messageId;
        cursor.frontier = page->messages.back().receivedDate;
        cursor.query.limit = std::min(4 * cursor.query.limit, maxMatchesPerPage);
    } else if (page->stoppedAt > 0) {
        cursor.query.before = page->stoppedAt;
        cursor.frontier = page->stoppedAtDate;
    }
    merge(cursor.query.channelId, page->messages);
    Q_EMIT changed();
}

void MessageSearch::merge(const ChannelId &id, const std::vector<MessageSummary> &messages)
{
    for (const MessageSummary &message : messages) {
        const Match match{id, message};
        const auto place = std::ranges::lower_bound(m_matches, newnessOf(match), std::greater(),
                                                    newnessOf);
        if (place != m_matches.end() && newnessOf(*place) == newnessOf(match))
            *place = match;
        else
            m_matches.insert(place, match);
    }
}

// Keeps the memory bounded while new messages arrive. The dropped matches will be found again.
void MessageSearch::dropFarMatches()
{
    while (m_matches.size() > m_wanted + maxSpareMatches && !isRunning()) {
        const Match &oldest = m_matches.back();
        Cursor &cursor = m_cursors.at(oldest.channelId);
        // Imported messages are not in the order of their dates, and could be dropped forever.
        if (!cursor.isComplete && cursor.frontier > oldest.message.receivedDate)
            return;
        cursor.query.before = std::max(cursor.isComplete ? 0 : *cursor.query.before,
                                       oldest.message.messageId + 1);
        cursor.frontier = oldest.message.receivedDate;
        cursor.isComplete = false;
        m_matches.pop_back();
    }
}

void MessageSearch::refresh(const QSet<ChannelId> &changed,
                            const std::map<ChannelId, std::set<MessageId>> &watched)
{
    for (auto &[id, cursor] : m_cursors) {
        cursor.watched = watched.contains(id) ? watched.at(id) : std::set<MessageId>();
        cursor.hasChanged |= changed.contains(id);
        if (cursor.hasChanged || !cursor.watched.empty())
            startRefresh(cursor);
    }
}

void MessageSearch::startRefresh(Cursor &cursor)
{
    cursor.refreshesAgain = cursor.isRefreshing;
    if (std::exchange(cursor.isRefreshing, true))
        return;
    if (!std::exchange(cursor.hasChanged, false))
        return reloadMatches(cursor, Reloaded::Watched);

    for (Match &match : m_matches)
        match.isOutdated |= match.channelId == cursor.query.channelId;
    loadNewMatches(cursor);
}

void MessageSearch::loadNewMatches(Cursor &cursor)
{
    MessageQuery query = cursor.query;
    query.before = cursor.upperBound;
    query.since = std::max(query.since.value_or(1), cursor.newestId - recheckedMessages);
    query.limit = maxMatchesPerPage;
    query.maxMillis = millisPerRound;
    for (const Match &match : m_matches) {
        if (match.channelId == query.channelId && match.message.messageId >= *query.since)
            query.withoutIds.push_back(match.message.messageId);
    }

    whenReady(this, m_service.findMessages(query),
              [this, &cursor](const Result<MessagePage> &page) {
                  const bool hasGap = page && (page->more || page->stoppedAt > 0);
                  // A fetch() that is running still needs the cursor. The next refresh closes the
                  // gap.
                  if (page && cursor.isStarted && !(hasGap && isRunning())) {
                      cursor.newestId = page->newestId;
                      if (hasGap)
                          takePage(cursor, page);
                      else
                          merge(cursor.query.channelId, page->messages);
                      if (hasGap)
                          fetch(m_wanted);
                      else if (!page->messages.empty())
                          Q_EMIT changed();
                      dropFarMatches();
                  }
                  reloadMatches(cursor, Reloaded::Watched);
              });
}

void MessageSearch::reloadMatches(Cursor &cursor, Reloaded which)
{
    MessageQuery query = cursor.query;
    query.before = cursor.upperBound;
    query.limit = maxReloadedMatches;
    query.ids.clear();
    for (const Match &match : m_matches) {
        const bool isWanted = match.isOutdated
            && (which == Reloaded::All || cursor.watched.contains(match.message.messageId));
        if (isWanted && match.channelId == query.channelId && query.ids.size() < maxReloadedMatches)
            query.ids.push_back(match.message.messageId);
    }

    const auto take = [this, &cursor, ids = query.ids](const Result<MessagePage> &page) {
        const ChannelId &id = cursor.query.channelId;
        if (page && !ids.empty()) {
            std::set<MessageId> gone(ids.begin(), ids.end());
            for (const MessageSummary &message : page->messages)
                gone.erase(message.messageId);
            std::erase_if(m_matches, [&](const Match &match) {
                return match.channelId == id && gone.contains(match.message.messageId);
            });
            merge(id, page->messages);
            Q_EMIT changed();

            // Others move into view, and may have been deleted or delivered too.
            if (!gone.empty())
                return reloadMatches(cursor, Reloaded::All);
        }
        cursor.isRefreshing = false;
        if (cursor.refreshesAgain)
            startRefresh(cursor);
    };

    if (query.ids.empty())
        take(MessagePage());
    else
        whenReady(this, m_service.findMessages(query), take);
}

} // namespace millrace

#include "moc_message_search.cpp"
