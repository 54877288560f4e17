// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/reprocessing/stored_content.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"
#include "engine/model/queries/message_jobs.h"
#include "engine/runtime/jobs/newer_deliveries.h"
#include "engine/runtime/jobs/next_run.h"
#include "engine/runtime/jobs/possible_replacements.h"
#include "engine/runtime/jobs/reprocess_decision.h"

#include <stop_token>

namespace millrace {

class MessageCursor;

/// How one selected message is to be reprocessed.
struct ReprocessStep
{
    MessageId messageId = 0; ///< The selected message, or the one that has taken over its failure.
    ReprocessDecision decision = {};
    RawMessage input = {}; ///< For the actions Overwrite and Copy.
    Message stored = {}; ///< For SendStored with one destination; see StoredContentSender.
    bool lacksMaps = false; ///< See ReprocessPlan::lackingMaps.
    ConnectorSet skippedWithValues = {}; ///< See ReprocessPlan::skippedWithValues.
    /// Those of ReprocessDecision::serversToConfirm that a run from Raw would use too, because it
    /// has them in the stored variables of a destination that it skips.
    std::set<QString> serversOfSkipped = {};
    MessageId original = 0; ///< The oldest stored message that it is a copy of, or itself.
    /// Like `original`, but it also goes back past edits. This gives the message its age.
    MessageId firstId = 0;
    Timestamp originalReceived = 0; ///< That of `firstId`.
    /// The latest time that is stored with a message which is sent again in place, or else zero.
    Timestamp lastStored = 0;
    bool isRepairedLater = false; ///< Whether withRoutedFailures() adds a failure on its path.

    // See the members of ReprocessPlan with these names.
    using Routes = std::map<ChannelId, qint64>;
    Routes routedAgain = {};
    std::set<MessageId> newerIds = {};
    bool isUnchecked = false;
    bool isCorrected = false;
    bool isFiltered = false;
};

/// Orders the messages of a ReprocessRequest, and reads what decideReprocessing() needs to know.
///
/// For example, message 7 was delivered at destination 1 and refused at 2, whose URL has since been
/// corrected. plan() repairs it in four steps:
///
/// 1. loadSubject() reads message 7, or the copy that has taken over its failure.
/// 2. factsOf() finds that 1 is Delivered, and that 2 has Failed with content that predates an
/// edit.
/// 3. decideReprocessing() chooses destination 2, and the action for the user's way.
/// 4. addInput() makes the RunRecord of that run. It takes over the failure at 2, and has the
///    response that 1 had left.
///
/// A repair judges one message by its own rows. A resend judges an original together with its
/// copies. Changes nothing. Use on the reader's thread. Methods fail with its errors.
class ReprocessPlanner
{
public:
    /// `check` has the version of the channel to plan for. `reader` must outlive this object.
    ReprocessPlanner(MessageReader &reader, StoredContentCheck check,
                     const ReprocessRequest &request)
        : m_reader(reader), m_channel(check.channel()), m_check(std::move(check)),
          m_request(request), m_replacements(reader, m_channel.id)
    {
        m_request.messages = {}; // plan() copies the request.
    }

    const ChannelConfig &channel() const { return m_channel; }
    const StoredContentCheck &check() const { return m_check; }
    bool isRepair() const { return m_request.isRepair(); }
    /// Returns the ReprocessPlan::version.
    QString version() const;
    /// Returns the enabled destinations that the request names.
    std::vector<MetaDataId> requestedDestinations() const;
    /// Returns `ids`, which are ascending, in the order of their originals. For a resend, only one
    /// message of each original remains. The result is incomplete if `stop` is requested.
    Result<std::vector<MessageId>> order(const std::vector<MessageId> &ids,
                                         const std::stop_token &stop) const;
    /// Lets plan() tell which of `ids`, oldest first, are outdated. Returns the key column,
    /// which is empty if there is none. Fails with Invalid if the
    /// channel does not have the requested one.
    Result<QString> findOutdated(const std::vector<MessageId> &ids, const std::stop_token &stop);
    /// Plans one message from what is stored now. If `destinations` is set, it replaces those of
    /// the request, except for its followers. Also fails with NotFound or Corrupt if the raw
    /// content is missing or damaged.
    Result<ReprocessStep> plan(MessageId id,
                               const std::optional<std::vector<MetaDataId>> &destinations) const;
    /// Like plan(), for the next message of `messages`, which may have changed since it was read.
    /// So the result is only for a list or a count. It also lacks the earlier attempts.
    Result<ReprocessStep> planForList(MessageCursor &messages) const;

private:
    struct Subject;

    /// Returns `selected` and its stored originals and copies, by ascending ID.
    Result<MessageFamily> loadFamily(const Message &selected) const;
    /// Returns the messages that have taken over failures of `message`, directly or not.
    Result<MessageFamily> loadSuccessors(const Message &message) const;
    Result<Subject> loadSubject(MessageId id) const;
    Result<Subject> nextSubject(MessageCursor &messages) const;
    Result<ReprocessStep> stepFor(const Subject &subject,
                                  const std::optional<std::vector<MetaDataId>> &destinations) const;
    Result<MessageFacts> factsOf(const Subject &subject) const;
    Result<DestinationFacts> factsAt(const Subject &subject,
                                     const ConnectorConfig &destination) const;
    Result<DownstreamFacts> downstreamOf(const MessageFamily &family, MetaDataId connector) const;
    Result<void> addReplacements(const Subject &subject, MessageFacts &facts) const;
    /// Sets DestinationFacts::hasNewer, and the replacement of a failure that was overtaken.
    /// Returns false if the message cannot be checked.
    Result<bool> addNewer(const Subject &subject, MessageFacts &facts) const;
    /// Returns whether this request also sends a copy of the message `id` to `destination`.
    bool copiesTo(MessageId id, MetaDataId destination) const;
    /// Returns whether the new run replaces a queued message, instead of following it.
    bool replacesQueued() const;
    Result<void> addInput(const Subject &subject, ReprocessStep &step) const;
    Result<void> checkCanOverwrite(const Message &message) const;
    Result<void> addRoutes(const Message &message, ReprocessStep &step) const;
    /// Counts what the scripts of a connector have routed in its last run. For a target that has
    /// got nothing from that, counts the earlier runs.
    Result<ReprocessStep::Routes> routesOfScripts(const Message &message, MetaDataId id) const;
    /// Returns whether the target of a Channel Writer has taken over the message that `row` sent.
    Result<bool> isKeptByTarget(const ConnectorMessage &row, const ConnectorConfig &writer) const;

    MessageReader &m_reader;
    ChannelConfig m_channel;
    StoredContentCheck m_check;
    ReprocessRequest m_request;
    std::unique_ptr<NewerDeliveries> m_newer; // Null without a key column.
    /// What a resend has selected. copiesTo() caches the destinations.
    mutable std::map<MessageId, std::optional<std::vector<MetaDataId>>> m_copied;
    mutable PossibleReplacements m_replacements; ///< A cache.
};

} // namespace millrace
