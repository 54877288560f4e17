// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/message.h"
#include "engine/model/queries/message_query.h"
#include "engine/runtime/jobs/order_numbers.h"

#include <map>
#include <set>
#include <stop_token>

namespace millrace {

class MessageReader;
struct ChannelConfig;

/// Finds the newest messages that each destination has sent or queued about a patient, apart from
/// those about other orders or documents. A reprocessed copy is as old as its original.
///
/// Use it on the thread of its reader, with whose errors the methods fail.
class NewerDeliveries
{
public:
    /// What identifies the patient. With both, two messages are compared by their identifiers in
    /// Raw, and by the column if one of them has none.
    struct Key
    {
        bool readsRaw = true;
        QString column = {}; ///< A custom metadata column, or empty.
    };
    /// The newest of some messages at one destination, or zero.
    struct Newest
    {
        MessageId sent = 0;
        MessageId queued = 0;
    };
    /// The newest messages at one destination that bear on a given one.
    struct Rivals
    {
        /// One for each of its order numbers, and for each kind that cannot be told from it.
        std::vector<Newest> related;
        /// One for each of its OrderNumbers::topicsThatOvertake().
        std::vector<Newest> overtaking;
    };
    using ByDestination = std::map<MetaDataId, Rivals>;

    /// Covers the messages of a channel from the ID `since` on. Results are incomplete once `stop`
    /// is requested. `reader` must outlive this object.
    NewerDeliveries(MessageReader &reader, ChannelId channelId, Key key, MessageId since,
                    std::stop_token stop);

    /// Looks for the patients of these messages in one pass, so that newest() need not for each.
    /// Returns whether any of them has an identifier in Raw that the key reads.
    Result<bool> prepareFor(const std::vector<MessageId> &ids);
    /// Returns the newest messages that can make `source` outdated, or nothing if its patient is
    /// unknown.
    Result<std::optional<ByDestination>> newest(const ConnectorMessage &source);

private:
    struct Patient
    {
        QString identifier; ///< In Raw.
        Value inColumn;
    };
    /// The deliveries about one patient at one destination.
    struct Deliveries
    {
        std::map<OrderNumbers::Issuer, Newest> byIssuer;
        std::map<QString, Newest> byNumber;
        std::map<OrderNumbers::Topic, Newest> byTopic;
    };
    struct ReadMessage
    {
        MessageId id = 0;
        std::optional<MessageId> original; ///< Unset if it is in another store.
        std::map<MetaDataId, MessageId Newest::*> deliveries; ///< Where it is sent or queued.
        Patient patient;
        OrderNumbers orders;
    };
    enum class Match { Identifier, Column, ColumnWithoutIdentifier };
    using PatientKey = std::pair<Match, QString>;

    static std::vector<PatientKey> keysToFind(const Patient &patient);
    static std::vector<PatientKey> keysToFileUnder(const Patient &patient);
    Patient patientOf(const ValueMap &metaData, const std::optional<Content> &raw) const;
    Result<void> read(const std::vector<Patient> &patients);
    Result<std::set<MessageId>> candidatesFor(const std::vector<Patient> &patients) const;
    std::vector<MessageId *> entriesOf(const ReadMessage &message);
    ReadMessage readFrom(const Message &message) const;
    Result<std::vector<ReadMessage>> takeNewest(std::set<MessageId> &ids) const;

    MessageReader &m_reader;
    const ChannelId m_channelId;
    const Key m_key;
    const MessageId m_since;
    const std::stop_token m_stop;
    std::set<PatientKey> m_readKeys;
    std::map<PatientKey, std::map<MetaDataId, Deliveries>> m_deliveries;
};

/// Returns the columns of `channel` that may identify the patient. Thread-safe.
QStringList offeredKeyColumns(const ChannelConfig &channel);

} // namespace millrace
