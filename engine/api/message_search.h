// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"

#include <limits>
#include <set>

namespace millrace {

/// Searches several channels and merges their matches, newest first.
///
/// It asks each channel for a short time in turn, so that results arrive early and other reads are
/// not starved. A channel whose search fails is reported and left out. Does not block. Use it on
/// one thread that has an event loop; destroying it ends the search.
class MessageSearch : public QObject
{
    Q_OBJECT

public:
    /// A message that was found.
    struct Match
    {
        ChannelId channelId;
        MessageSummary message;
        bool isOutdated = false; ///< Its channel has changed since it was read.
    };

    /// Takes one query for each channel. `service` must outlive this object.
    MessageSearch(MessageService &service, const std::vector<MessageQuery> &queries,
                  QObject *parent = nullptr);

    /// Searches until the newest `count` matches are certain, or there are no more.
    void fetch(size_t count);
    /// Ends the current fetch() and keeps the matches.
    void cancel();
    /// Looks for new matches in the `changed` channels. Of the matches that may have changed, now
    /// or
    /// before, it reloads those that are `watched`. If one of these has gone, it reloads others
    /// too.
    void refresh(const QSet<ChannelId> &changed,
                 const std::map<ChannelId, std::set<MessageId>> &watched);
    /// Forgets the first `count` matches, for a caller that has used them up.
    void discard(size_t count);

    /// Returns the matches so far. Until the search ends, others may be inserted anywhere.
    const std::vector<Match> &matches() const { return m_matches; }
    bool isRunning() const { return m_pendingReplies > 0; }
    /// Returns whether all channels have been searched to their oldest message.
    bool isComplete() const;
    /// Returns the share of all messages that has been searched.
    int percent() const;

Q_SIGNALS:
    /// matches() or percent() has changed.
    void changed();
    /// fetch() has ended, and was not canceled.
    void finished();
    void failed(const QString &channelId, const millrace::Error &error);

private:
    struct Cursor
    {
        MessageQuery query; ///< Its `before` is where the search continues.
        std::optional<MessageId> upperBound; ///< The `before` of the caller.
        /// No message that remains to be searched is newer than this.
        Timestamp frontier = std::numeric_limits<Timestamp>::max();
        MessageId newestId = 0;
        bool isStarted = false;
        bool isComplete = false;
        bool isRefreshing = false;
        bool refreshesAgain = false;
        bool hasChanged = false; ///< Since the last refresh began.
        std::set<MessageId> watched;
    };

    void startRound();
    void takePage(Cursor &cursor, const Result<MessagePage> &page);
    void startRefresh(Cursor &cursor);
    void loadNewMatches(Cursor &cursor);
    enum class Reloaded { Watched, All };
    void reloadMatches(Cursor &cursor, Reloaded which);
    void merge(const ChannelId &id, const std::vector<MessageSummary> &messages);
    void dropFarMatches();

    MessageService &m_service;
    std::map<ChannelId, Cursor> m_cursors;
    std::vector<Match> m_matches;
    size_t m_wanted = 0;
    int m_pendingReplies = 0;
    int m_generation = 0; ///< Identifies the replies to a canceled fetch().
};

} // namespace millrace
