// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_rows.h"

#include <map>
#include <optional>
#include <span>

namespace millrace {

/// Verifies and decodes content rows, and reads the base of a message's deltas only once.
///
/// It is fastest if the rows of a message follow each other, and those of the source come first.
/// Internal to the store. Use it on the connection's thread, and within one transaction.
class ContentDecoder
{
public:
    /// `channel` must outlive this object. `messages` is a condition on `message_id` that covers
    /// the rows to come. If it is given, one query reads all their small bases of a type.
    explicit ContentDecoder(const ChannelRows &channel, QString messages = {});
    /// Returns a decoder for one message that never uses the connection, and so works on any
    /// thread. It fails with NotFound for a delta whose base is not among `rows`, which must
    /// outlive it.
    static ContentDecoder offline(const ChannelRows &channel, std::span<const ContentRow> rows);

    /// Fails with Corrupt, or with Io or Busy while reading a base.
    Result<QByteArray> decode(const ContentRow &row);
    /// Returns the rows that may be the bases of one of `messages`, as far as they are small and
    /// can be read.
    std::vector<ContentRow> smallBasesOf(MessageId message);

private:
    using BaseRows = std::map<MessageId, ContentRow>;

    Result<QByteArray> base(ContentType type);
    Result<ContentRow> baseRow(ContentType type);
    Result<void> readSmallBases(ContentType type);
    Result<BaseRows> selectBases(ContentType type, const QString &condition) const;

    const ChannelRows &m_channel;
    const QString m_messages;
    std::map<ContentType, BaseRows> m_smallBases; ///< Of `m_messages`, as they are stored.
    std::optional<std::span<const ContentRow>> m_offlineRows;
    MessageId m_message = 0; ///< That of the last row.
    std::map<ContentType, QByteArray> m_bases; ///< Of `m_message`, decoded.
};

} // namespace millrace
