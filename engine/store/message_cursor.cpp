// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/message_cursor.h"

#include "engine/base/check.h"

#include <algorithm>

namespace millrace {

MessageCursor::Parts MessageCursor::Parts::only(const std::set<ContentType> &types,
                                                MessageDetails details)
{
    return {.omitted = contentTypesExcept(types), .details = details};
}

MessageCursor::MessageCursor(MessageReader &reader, ChannelId channelId,
                             std::span<const MessageId> ids, Parts parts)
    : m_reader(reader), m_channelId(std::move(channelId)), m_parts(std::move(parts)), m_rest(ids)
{}

MessageCursor::MessageCursor(MessageReader &reader, ChannelId channelId,
                             std::span<const MessageId> ids)
    : MessageCursor(reader, std::move(channelId), ids, Parts())
{}

Result<Message> MessageCursor::next()
{
    MILLRACE_CHECK(!atEnd());
    if (m_page.empty())
        readPage();

    m_current = m_rest.front();
    m_rest = m_rest.subspan(1);
    Result<Message> message = std::move(m_page.front());
    m_page.pop_front();
    return message;
}

Result<std::optional<Message>> MessageCursor::nextIfReadable()
{
    Result<Message> message = next();
    if (message)
        return std::optional(std::move(*message));
    if (message.error().code == ErrorCode::NotFound || message.error().code == ErrorCode::Corrupt)
        return std::optional<Message>();
    return message.error();
}

bool MessageCursor::mayHaveRelatives()
{
    if (!m_withRelatives)
        m_withRelatives = m_reader.idsWithRelatives(m_channelId, m_pageIds);
    const Result<std::set<MessageId>> &ids = *m_withRelatives;
    return !ids || ids->contains(m_current);
}

// The reader measures all messages that it is asked for. So that it does not measure large ones
// again and again, a page grows only as long as they fit.
void MessageCursor::readPage()
{
    constexpr size_t firstPageMessages = 32;
    constexpr size_t maxPageMessages = 256;
    constexpr qint64 maxPageBytes = 4 << 20;
    const size_t wanted = m_pageIds.empty() ? firstPageMessages : 2 * m_pageIds.size();
    const auto ids = m_rest.first(std::min({wanted, maxPageMessages, m_rest.size()}));

    auto page = m_reader.loadBatch(m_channelId, ids, m_parts.omitted, maxPageBytes,
                                   m_parts.details);
    if (page)
        std::ranges::move(*page, std::back_inserter(m_page));
    else
        m_page.emplace_back(page.error());
    m_pageIds = ids.first(m_page.size());
    m_withRelatives.reset();
}

} // namespace millrace
