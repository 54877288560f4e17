// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/known_matches.h"

#include "engine/model/matching/field_stage.h"

#include <QElapsedTimer>

namespace millrace::search_aids {

namespace {

// With `connectors`, a text and most stages mean something else.
bool meansTheSameAtAnyConnector(const ContentCondition &condition)
{
    if (condition.kind == ContentCondition::Kind::Patient || condition.connector)
        return true;
    return !condition.field.isEmpty() && condition.types.empty()
        && !FieldStages(condition).hasFallback();
}

// Returns a query with only the range and the contents of `query`, if it pays to run that first. It
// does not if an index leaves few messages to read.
std::optional<MessageQuery> contentPartOf(const MessageQuery &query)
{
    const bool isNarrow = !query.ids.empty() || !query.outcomes.empty() || !query.statuses.empty()
        || !query.columns.empty() || query.asksForErrors() || query.asksForWarnings()
        || query.hasWaiting == true;
    const bool canStandAlone = query.connectors.empty()
        || std::ranges::all_of(query.contents, meansTheSameAtAnyConnector);
    if (query.contents.empty() || isNarrow || !canStandAlone)
        return std::nullopt;

    MessageQuery part = rangeOf(query);
    part.contents = query.contents;
    return part;
}

QStringList keyOfPart(const MessageQuery &part)
{
    QStringList key{part.channelId};
    for (const std::optional<qint64> &bound :
         {part.before, part.since, part.receivedFrom, part.receivedBefore})
        key += bound ? QString::number(*bound) : QString();
    for (const ContentCondition &each : part.contents) {
        key << each.text << each.field << QString::number(int(each.kind))
            << QString::number(int(each.wanted)) << QString::number(each.connector.value_or(-1))
            << QString::number(each.types.size());
        for (const ContentType type : each.types)
            key << QString::number(int(type));
    }
    return key;
}

} // namespace

Result<void> KnownMatches::search(const Queries &ofContents)
{
    std::map<ChannelId, Found *> byChannel;
    for (const MessageQuery &part : ofContents)
        byChannel[part.channelId] = &m_found[keyOfPart(part)];

    qint64 count = 0;
    const auto keep = [&](const MessageQuery &query, std::span<MessageSummary> page) {
        for (const MessageSummary &message : page)
            byChannel.at(query.channelId)->ids.push_back(message.messageId);
        count += std::ssize(page);
        return Result<size_t>(page.size());
    };
    QElapsedTimer timer;
    timer.start();
    const auto isOver = [&] {
        return timer.elapsed() >= m_time.count() || count >= m_context.limits.messages;
    };
    ASSIGN_OR_RETURN(const Queries rest, walkMatches(m_context, ofContents, {}, isOver, keep));
    m_time -= std::chrono::milliseconds(timer.elapsed());
    for (const MessageQuery &query : rest)
        byChannel.at(query.channelId)->before = query.before;
    return {};
}

Result<KnownMatches::Parts> KnownMatches::split(const Queries &queries)
{
    Queries unknown;
    for (const MessageQuery &query : queries) {
        const std::optional<MessageQuery> part = contentPartOf(query);
        if (part && m_time.count() > 0 && !m_found.contains(keyOfPart(*part)))
            unknown.push_back(*part);
    }
    RETURN_IF_ERROR(search(unknown));

    Parts parts;
    for (MessageQuery query : queries) {
        const std::optional<MessageQuery> part = contentPartOf(query);
        const auto known = part ? m_found.find(keyOfPart(*part)) : m_found.end();
        if (known == m_found.end()) {
            parts.newest.push_back(query);
            continue;
        }

        const Found &found = known->second;
        if (found.before) {
            parts.older.push_back(query);
            parts.older.back().before = found.before;
        }
        query.contents.clear();
        query.ids = found.ids;
        if (!query.ids.empty())
            parts.newest.push_back(query);
    }
    return parts;
}

} // namespace millrace::search_aids
