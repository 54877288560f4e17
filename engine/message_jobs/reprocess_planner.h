// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/repeated_send.h"
#include "engine/message_jobs/newer_deliveries.h"
#include "engine/message_jobs/reprocess_decision.h"
#include "engine/message_jobs/retransmissions.h"
#include "engine/model/channel_config.h"
#include "engine/model/message.h"
#include "engine/model/message_jobs.h"

#include <stop_token>

namespace millrace {

/// How one selected message is to be reprocessed.
struct ReprocessStep
{
    MessageId messageId = 0; ///< The selected message, or the one that has taken over its failure.
    ReprocessDecision decision = {};
    RawMessage input = {}; ///< For the ways Overwrite and Copy.
    RepeatedSend repeated = {}; ///< For the way StoredContent.
    bool lacksMaps = false; ///< See ReprocessPlan::lackingMaps.
    MessageId original = 0; ///< The oldest stored message that it is a copy of, or itself.
    Timestamp originalReceived = 0;
    bool isRepairedLater = false; ///< Whether withRoutedFailures() adds a failure on its path.
};

/// Orders the messages of a ReprocessRequest, and reads what decideReprocessing() needs to know.
///
/// A repair judges one message by its own rows. A resend judges an original together with its
/// copies. Changes nothing. Use on the reader's thread. Methods fail with its errors.
class ReprocessPlanner
{
public:
    /// `basis` is the ContentBasis of `channel`. `allChannels` are those that a Channel Writer may
    /// have sent to. `reader` must outlive this object.
    ReprocessPlanner(MessageReader &reader, const ChannelConfig &channel, QString basis,
                     const ReprocessRequest &request, std::vector<ChannelId> allChannels)
        : m_reader(reader), m_channel(channel), m_basis(std::move(basis)), m_request(request),
          m_allChannels(std::move(allChannels)), m_retransmissions(reader, channel.id)
    {
        m_request.messages = {}; // plan() copies the request.
    }

    const ChannelConfig &channel() const { return m_channel; }
    /// Returns the enabled destinations that the request names.
    std::vector<MetaDataId> requestedDestinations() const;
    /// Returns `ids`, which are ascending, in the order of their originals. For a resend, only one
    /// message of each original remains. The result is incomplete if `stop` is requested.
    Result<std::vector<MessageId>> order(const std::vector<MessageId> &ids,
                                         const std::stop_token &stop) const;
    /// Lets plan() tell which messages are outdated, from `oldest` on. Returns the key column,
    /// which is empty if there is none or the request is no repair. Fails with Invalid if the
    /// channel does not have the requested one.
    Result<QString> findOutdated(MessageId oldest, const std::stop_token &stop);
    /// Returns, for each requested destination, the message or copy whose output there is the one
    /// that counts: the last that was delivered, or else the last attempt. Lacks the destinations
    /// whose failures a user has closed.
    Result<std::map<MetaDataId, MessageId>> lastOutputs(MessageId id) const;
    /// Plans one message from what is stored now. If `destinations` is set, it replaces those of
    /// the request. Also fails with NotFound or Corrupt if the raw content is missing or damaged.
    Result<ReprocessStep> plan(MessageId id,
                               const std::optional<std::vector<MetaDataId>> &destinations) const;

private:
    struct Subject;

    /// Returns `selected` and its stored originals and copies, by ascending ID.
    Result<std::vector<Message>> loadFamily(const Message &selected) const;
    /// Returns the messages that have taken over failures of `message`, directly or not.
    Result<std::vector<Message>> loadSuccessors(const Message &message) const;
    Result<Subject> loadSubject(MessageId id) const;
    Result<MessageFacts> factsOf(const Subject &subject) const;
    Result<DestinationFacts> factsAt(const Subject &subject,
                                     const ConnectorConfig &destination) const;
    Result<void> addInput(const Subject &subject, const MessageFacts &facts,
                          ReprocessStep &step) const;
    /// Returns whether the target of a Channel Writer has taken over the message that `row` sent.
    Result<bool> isKeptByTarget(const ConnectorMessage &row, const ConnectorConfig &writer) const;

    MessageReader &m_reader;
    ChannelConfig m_channel;
    QString m_basis;
    ReprocessRequest m_request;
    std::vector<ChannelId> m_allChannels;
    NewerDeliveries m_newer;
    mutable Retransmissions m_retransmissions; ///< A cache.
};

} // namespace millrace
