// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Chooses the fields that a list of messages shows, and writes such a list as CSV. The functions
/// are thread-safe and cannot fail.

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_query.h"

namespace millrace {

/// Returns the fields that a list shows by default. These are `patientField`, if one of `channels`
/// receives HL7 v2 and has no column for the patient among `shown`, and those that `query`
/// searches.
QStringList automaticFields(const std::vector<ChannelConfig> &channels,
                            const std::vector<MetaDataColumn> &shown, const MessageQuery &query);

/// Returns the entry of MessageQuery::fields for the field that `condition` tests, or an empty
/// string if it has none. Without `channel`, that names no connector.
QString searchedFieldName(const ContentCondition &condition, const ChannelConfig *channel);

/// Returns a query whose fields show the same values as those of `search`, but which does not test
/// the messages again. Set its `ids` and `fields`.
MessageQuery queryForCells(const MessageQuery &search);

/// Returns the distinct names that the MessageQuery::destinations() of `queries` have in
/// `channels`. One that has been removed is called by its ID, as in "D3".
QStringList searchedDestinationNames(const std::vector<ChannelConfig> &channels,
                                     const std::vector<MessageQuery> &queries);

/// Returns whether `message` had failed, and has since passed each connector at which it did.
bool wasRepaired(const MessageSummary &message);

/// Returns one record of RFC 4180, in UTF-8. An apostrophe precedes whatever a spreadsheet could
/// take for a formula, also if it splits the line at semicolons or tabs.
QByteArray csvRecord(const QStringList &cells);

/// The columns of a list of messages in CSV. Times are local, with their offset from UTC.
struct MessageCsv
{
    std::vector<MetaDataColumn> metaData;
    QStringList fields; ///< See MessageQuery::fields.

    QByteArray header() const;
    /// Describes the MessageSummary::searchedPart() of `match`.
    QByteArray record(const QString &channelName, const MessageSummary &match) const;
};

/// Returns a text such as "2026-03-02T09:41:07.120+01:00", or an empty one for 0.
QString timeWithOffset(Timestamp time);

} // namespace millrace
