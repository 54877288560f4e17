// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_query.h"

#include <QCoreApplication>

#include <functional>
#include <map>

namespace millrace::ui {

/// What a job needs to know about a channel.
struct JobChannel
{
    struct Destination
    {
        QString name;
        QString endpoint = {}; ///< See ConnectorSnapshot::endpoint.
    };

    ChannelConfig config; ///< The saved version.
    /// Those that are enabled in the deployed version, or else in the saved one.
    std::map<MetaDataId, Destination> destinations;
    bool isRunning = false; ///< Whether the channel is deployed and not stopped.
    bool isStopped = false; ///< Whether it is deployed, and can be started.
    bool isOutdated = false; ///< Whether it runs something other than its saved version.
    QStringList unsavedEditors = {}; ///< Those of the channel, and of what it uses.
};

/// The messages that a job can apply to, captured when its form opens.
struct JobScope
{
    Q_DECLARE_TR_FUNCTIONS(JobScope)

public:
    /// Which of the messages the user chooses.
    enum class Extent { Selected, Matching, SameCause };

    Timestamp capturedAt = 0;
    Timestamp newestListed = 0; ///< It is later than that if the clock has been set back.
    std::map<ChannelId, std::vector<MessageId>> selected;
    bool isSelectionAutomatic = false; ///< Whether the browser has selected its first row itself.
    bool isSelectionOnlyWaiting = false; ///< Whether some of it is queued, and none has failed.
    /// Whether the user's selection, or else the list, may have a message in a destination's queue.
    bool mayHaveQueued = false;
    bool mayHaveFailures = false; ///< Likewise for open or resolved failures.
    bool mayHaveWarnings = false; ///< Likewise for open or resolved warnings.
    /// Whether the selection has a warning, and no open failure.
    bool isSelectionOnlyWarned = false;
    std::vector<MessageQuery> matching; ///< The table's queries, one for each channel.
    QString filter; ///< The filter text of `matching`; empty for all messages.
    /// Whether the search field has another text than `filter`. The user would take the matches for
    /// those of that text, so they are not offered.
    bool isSearchOutdated = false;
    int found = 0; ///< The number of matches found so far.
    bool isCounted = false; ///< Whether `found` is the final count.
    bool hasSeveralChannels = false; ///< Whether the browser is not that of one channel.
    /// The failures of one channel that have the same cause as the current one, if that has failed.
    /// For a group of warnings, these are its messages.
    std::optional<MessageQuery> sameCause;
    /// Those of the other channels that are searched; see sameFailuresIn().
    std::vector<MessageQuery> sameCauseElsewhere;
    std::function<JobChannel(const ChannelId &)> channel;
    std::function<void(const QString &filter)> searchAllChannels;

    bool covers(const ChannelId &id) const
    {
        return std::ranges::count(matching, id, &MessageQuery::channelId) > 0;
    }
    /// Returns the MessageQuery::destinations() of the search in a channel.
    std::vector<MetaDataId> searchedDestinations(const ChannelId &id) const;
    /// Returns whether `sameCause` stands for a warning, and not for a failure.
    bool isCauseOfWarning() const;
    int selectedCount() const;
    /// Returns a text such as "The 3 selected messages".
    QString label(Extent extent) const;
    /// Returns one selection for each channel.
    std::vector<MessageSelection> selections(Extent extent) const;
    /// Like selections(), without the messages that have arrived since the form was opened.
    std::vector<MessageSelection> seenSelections(Extent extent) const;
    /// Replaces `sameCause` if it is set, and returns whether that has changed anything.
    bool replaceSameCause(const MessageQuery &query);
    /// Returns the name of a destination, after that of its channel unless it is the browser's own.
    QString destinationName(const ChannelId &channelId, MetaDataId id) const;
};

/// Returns the queries for the failures in `channels`, other than `own`, that are like `failed`:
/// the same error at a destination of the same name and type. An error in a script has none,
/// because its line means something else there. Thread-safe; cannot fail.
std::vector<MessageQuery> sameFailuresIn(const std::vector<ChannelConfig> &channels,
                                         const ChannelConfig &own, const ConnectorSummary &failed);

} // namespace millrace::ui
