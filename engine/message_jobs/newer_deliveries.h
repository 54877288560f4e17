// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message_query.h"

#include <map>
#include <stop_token>

namespace millrace {

class MessageReader;

/// Knows the newest message that each destination has sent for each value of a custom metadata
/// column, such as a patient's number. A reprocessed copy is as old as its original. A plain value.
class NewerDeliveries
{
public:
    /// Reads the messages of a channel from the ID `since` on. The result is incomplete if `stop`
    /// is requested. Fails with the reader's error.
    static Result<NewerDeliveries> read(MessageReader &reader, const ChannelId &channelId,
                                        const QString &column, MessageId since,
                                        const std::stop_token &stop);

    /// Returns whether `destination` has sent a message that is newer than `original`, and whose
    /// source has the same value in the column as `metaData`. An empty value equals no other.
    bool exist(const ValueMap &metaData, MetaDataId destination, MessageId original) const;

private:
    QString keyOf(const ValueMap &metaData) const;

    QString m_column;
    std::map<std::pair<QString, MetaDataId>, MessageId> m_newest;
};

} // namespace millrace
