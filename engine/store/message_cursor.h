// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"

#include <deque>

namespace millrace {

/// Walks over a list of a channel's stored messages, which it reads in pages of limited size.
///
/// A message is as it was when its page was read. So whatever sends a message must read it with a
/// cursor of its own, after it has shut out others that could send it.
///
/// Methods block. Use it on the thread of its reader.
class MessageCursor
{
public:
    /// What is read of each message. By default, that is all that MessageReader::load() returns.
    struct Parts
    {
        std::vector<ContentType> omitted = {};
        MessageDetails details = MessageDetails::All;

        /// Returns the parts that have only the content of these types.
        static Parts only(const std::set<ContentType> &types,
                          MessageDetails details = MessageDetails::None);
    };

    /// `reader` and `ids` must outlive this object. No ID may occur twice.
    MessageCursor(MessageReader &reader, ChannelId channelId, std::span<const MessageId> ids,
                  Parts parts);
    MessageCursor(MessageReader &reader, ChannelId channelId, std::span<const MessageId> ids);

    bool atEnd() const { return m_rest.empty(); }
    /// Returns whether next() would have to read.
    bool atEndOfPage() const { return m_page.empty(); }
    /// Requires that the cursor is not at its end, as next() does.
    MessageId nextId() const { return m_rest.front(); }
    /// Returns the message nextId(). Fails like MessageReader::load(), and
    /// has then passed that ID too.
    Result<Message> next();
    /// Like next(), but returns nothing for a message that is gone or cannot be read.
    Result<std::optional<Message>> nextIfReadable();

    /// Returns false only if the result of the last next() has no original and no copy, and was not
    /// routed here. Takes one query for a page.
    bool mayHaveRelatives();

private:
    void readPage();

    MessageReader &m_reader;
    const ChannelId m_channelId;
    const Parts m_parts;
    std::span<const MessageId> m_rest;
    MessageId m_current = 0;
    std::span<const MessageId> m_pageIds;
    std::deque<Result<Message>> m_page; ///< Those of m_pageIds that next() has not returned.
    std::optional<Result<std::set<MessageId>>> m_withRelatives; ///< Among m_pageIds.
};

} // namespace millrace
