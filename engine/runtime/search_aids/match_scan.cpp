// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/match_scan.h"

#include "engine/base/literals.h"
#include "engine/model/matching/condition_text.h"
#include "engine/model/matching/message_filter.h"
#include "engine/store/message_store.h"

namespace millrace::search_aids {

namespace {

// Runs one step of a query, and moves its `before` past that. Returns whether matches may remain.
using Step = std::function<Result<bool>(MessageQuery &)>;

Result<Queries> takeTurns(const Context &context, Queries queries, const IsOver &isOver,
                          const Step &step)
{
    std::erase_if(
        queries, [&context](const MessageQuery &each) { return !context.channel(each.channelId); });
    do {
        Queries unfinished;
        for (MessageQuery &query : queries) {
            if (context.stop.stop_requested())
                return Error{ErrorCode::Stopped, u"The request was canceled"_s};
            const Result<bool> hasMore = step(query);
            if (!hasMore && hasMore.error().code == ErrorCode::NotFound)
                continue; // The channel has never been deployed.
            RETURN_IF_ERROR(hasMore);
            if (*hasMore)
                unfinished.push_back(std::move(query));
        }
        queries = std::move(unfinished);
    } while (!queries.empty() && !isOver());
    return queries;
}

// With `connectors`, a text is looked for only at those, and so not in Raw. It then needs a query
// of its own, whose matches are the candidates of the other.
Result<MessagePage> findWithTexts(MessageReader &reader, MessageQuery query,
                                  const std::vector<ContentCondition> &texts)
{
    if (query.connectors.empty() || texts.empty()) {
        query.contents.append_range(texts);
        return reader.find(query);
    }

    MessageQuery ofTexts = rangeOf(query);
    ofTexts.contents = texts;
    ofTexts.limit = query.limit;
    ofTexts.maxMillis = query.maxMillis;
    ASSIGN_OR_RETURN(MessagePage page, reader.find(ofTexts));
    if (page.messages.empty())
        return page;

    query.ids.clear();
    for (const MessageSummary &candidate : page.messages)
        query.ids.push_back(candidate.messageId);
    ASSIGN_OR_RETURN(MessagePage matches, reader.find(query));
    page.messages = std::move(matches.messages);
    if (std::exchange(page.more, false))
        page.stoppedAt = query.ids.back();
    return page;
}

// Narrows `since` and `before` to the stored IDs that the dates allow. Returns false for none.
Result<bool> boundToStoredIds(MessageReader &reader, MessageQuery &query)
{
    std::optional<IdRange> range;
    if (query.receivedFrom || query.receivedBefore) {
        ASSIGN_OR_RETURN(
            range, reader.idsReceived(query.channelId, query.receivedFrom, query.receivedBefore));
    } else {
        ASSIGN_OR_RETURN(const std::vector<MessageId> oldest, reader.ids(query.channelId, 0, 1));
        ASSIGN_OR_RETURN(const MessageId newest, reader.highestId(query.channelId));
        if (!oldest.empty())
            range = IdRange{oldest.front(), newest};
    }
    if (!range)
        return false;

    query.since = std::max(query.since.value_or(0), range->lowest);
    query.before = std::min(query.before.value_or(range->highest + 1), range->highest + 1);
    return true;
}

// Only find() has a limit of time. But findIds() is much faster where no content is read, and a
// range of IDs then limits its work.
Result<bool> countSomeIds(MessageReader &reader, MessageQuery &query, qint64 &count)
{
    constexpr MessageId idsPerStep = 25'000;
    constexpr int matchesPerStep = 2000;
    if (!query.since || !query.before) {
        ASSIGN_OR_RETURN(const bool hasMessages, boundToStoredIds(reader, query));
        if (!hasMessages)
            return false;
    }

    const MessageId lowest = query.since.value_or(0);
    const MessageId stepLowest = std::max(lowest, query.before.value_or(0) - idsPerStep);
    MessageQuery step = query;
    step.since = stepLowest;
    step.limit = matchesPerStep;
    ASSIGN_OR_RETURN(const std::vector<MessageId> ids, reader.findIds(step));
    count += std::ssize(ids);
    query.before = std::ssize(ids) == matchesPerStep ? ids.back() : stepLowest;
    return query.before > lowest;
}

bool readsEachMessage(const MessageQuery &query)
{
    return !query.contents.empty() || !query.columns.empty() || query.hasParts()
        || !query.withoutCauses.isEmpty() || !query.withoutWarningCauses.isEmpty();
}

} // namespace

Result<Queries> walkMatches(const Context &context, Queries queries,
                            const std::vector<ContentCondition> &texts, const IsOver &isOver,
                            const PageVisitor &visit)
{
    // The store tests 256 candidates at a time, and needs one match beyond the page.
    constexpr int matchesPerRound = 255;
    constexpr int millisPerRound = 30;
    constexpr int smallestPage = 8;
    const int channels = std::max(1, int(queries.size()));
    bool isCut = false;
    const auto step = [&](MessageQuery &query) -> Result<bool> {
        if (isCut)
            return true;
        query.limit = std::max(smallestPage, matchesPerRound / channels);
        query.maxMillis = std::max(1, millisPerRound / channels);
        ASSIGN_OR_RETURN(MessagePage page, findWithTexts(context.reader, query, texts));
        const MessageId rest = page.more ? page.messages.back().messageId : page.stoppedAt;
        ASSIGN_OR_RETURN(const size_t used, visit(query, page.messages));
        isCut = used < page.messages.size();
        query.before = isCut ? page.messages[used].messageId + 1 : rest;
        return query.before > 0;
    };
    return takeTurns(context, std::move(queries), [&] { return isCut || isOver(); }, step);
}

Result<Count> countMatches(const Context &context, const Queries &queries, const IsOver &isOver)
{
    Count count;
    const auto countPage = [&count](const MessageQuery &, std::span<MessageSummary> page) {
        count.messages += std::ssize(page);
        return Result<size_t>(page.size());
    };
    const auto countIds = [&](MessageQuery &query) {
        return countSomeIds(context.reader, query, count.messages);
    };
    ASSIGN_OR_RETURN(const Queries rest,
                     std::ranges::any_of(queries, readsEachMessage)
                         ? walkMatches(context, queries, {}, isOver, countPage)
                         : takeTurns(context, queries, isOver, countIds));
    count.isPartial = !rest.empty();
    return count;
}

MessageQuery rangeOf(const MessageQuery &query)
{
    MessageQuery range;
    range.channelId = query.channelId;
    range.before = query.before;
    range.since = query.since;
    range.ids = query.ids;
    range.receivedFrom = query.receivedFrom;
    range.receivedBefore = query.receivedBefore;
    return range;
}

Queries withCondition(const Context &context, const Queries &queries, const QString &condition)
{
    Queries narrowed;
    for (MessageQuery query : queries) {
        const auto channel = context.channel(query.channelId);
        if (!channel)
            continue;
        const MessageFilter filter = parseMessageFilter(condition, *channel);
        const MessageQuery &added = filter.conditions;
        const bool isOtherOutcome = !added.outcomes.empty() && !query.outcomes.empty()
            && !std::ranges::contains(query.outcomes, added.outcomes.front());
        if (!filter.isValid() || isOtherOutcome)
            continue;

        query.contents.append_range(added.contents);
        if (!added.outcomes.empty())
            query.outcomes = added.outcomes;
        if (!added.connectors.empty())
            query.connectors = added.connectors;
        if (!added.causes.isEmpty())
            query.causes = added.causes;
        if (!added.warningCauses.isEmpty())
            query.warningCauses = added.warningCauses;
        narrowed.push_back(std::move(query));
    }
    return narrowed;
}

QString equalityCondition(const QString &subject, const QString &value)
{
    return u"%1 is %2"_s.arg(subject, quotedConstant(value));
}

QStringList destinationNames(const Context &context, const Queries &queries)
{
    QStringList names;
    for (const MessageQuery &query : queries) {
        const auto channel = context.channel(query.channelId);
        if (!channel)
            continue;
        for (const ConnectorConfig &destination : channel->destinations) {
            const QString &name = destination.name;
            if (!name.isEmpty() && !names.contains(name, Qt::CaseInsensitive))
                names += name;
        }
    }
    return names;
}

} // namespace millrace::search_aids
