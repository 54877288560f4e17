// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/facets.h"

#include "engine/base/literals.h"
#include "engine/runtime/search_aids/field_counts.h"
#include "engine/runtime/search_aids/known_matches.h"

namespace millrace::search_aids {

namespace {

using std::chrono::milliseconds;

// One pass counts all outcomes in the newest matches. For the older ones, it goes on with those
// that the store finds without reading each message.
Result<Facet> countOutcomes(const Context &context, const Queries &queries,
                            const KnownMatches::Parts &search, milliseconds time)
{
    using enum MessageOutcome;
    static constexpr std::array quicklyFound{Failed, Waiting, Resolved, Filtered};
    std::map<MessageOutcome, qint64> newest;
    const auto count = [&newest](const MessageQuery &, std::span<MessageSummary> page) {
        for (const MessageSummary &message : page)
            ++newest[message.outcome()];
        return Result<size_t>(page.size());
    };
    ASSIGN_OR_RETURN(Queries uncounted,
                     walkMatches(context, search.newest, {}, overAfter(time / 2), count));
    uncounted.append_range(search.older);

    // These have their conditions again, because a list of IDs keeps the store from its index.
    Queries older;
    for (const MessageQuery &query : queries) {
        const auto rest = std::ranges::find(uncounted, query.channelId, &MessageQuery::channelId);
        if (rest != uncounted.end())
            older.emplace_back(query).before = rest->before;
    }

    Facet facet;
    for (const MessageOutcome outcome : allMessageOutcomes) {
        const QString name = outcomeName(outcome);
        Count rest{0, !older.empty()};
        if (rest.isPartial && std::ranges::contains(quicklyFound, outcome)) {
            const Queries narrowed = withCondition(context, older,
                                                   equalityCondition(u"outcome"_s, name));
            const milliseconds own = outcome == Failed ? time * 2 / 5 : time / 10;
            ASSIGN_OR_RETURN(rest, countMatches(context, narrowed, overAfter(own)));
        }
        facet.counts.push_back({name, newest[outcome] + rest.messages, rest.isPartial});
        facet.messages += newest[outcome];
    }
    facet.isPartial = !older.empty();
    return facet;
}

// A connector changes what the other conditions mean, so each needs a search of its own.
Result<Facet> countDestinations(const Context &context, KnownMatches &known, const Queries &queries,
                                milliseconds time)
{
    const QStringList names = destinationNames(context, queries);
    SharedTime shared(time, names.size());
    Facet facet;
    for (const QString &name : names) {
        ASSIGN_OR_RETURN(
            const KnownMatches::Parts search,
            known.split(withCondition(context, queries, equalityCondition(u"connector"_s, name))));
        ASSIGN_OR_RETURN(const Count count, countMatches(context, search.newest, shared.next()));
        facet.counts.push_back({name, count.messages, count.isPartial || !search.older.empty()});
        facet.messages = std::max(facet.messages, count.messages);
        facet.isPartial = facet.isPartial || facet.counts.back().isPartial;
    }
    return facet;
}

Result<Facet> countField(const Context &context, const KnownMatches::Parts &search,
                         const QString &path, const IsOver &isOver)
{
    constexpr size_t maxValues = 10;
    ASSIGN_OR_RETURN(
        Facet facet,
        countFieldValues(context, {search.newest, path, TypedText({}), maxValues}, isOver));
    facet.isPartial = facet.isPartial || !search.older.empty();
    for (FacetCount &count : facet.counts)
        count.isPartial = facet.isPartial;
    return facet;
}

} // namespace

Result<SearchFacets> countFacets(const Context &context, const FacetRequest &request)
{
    const QDeadlineTimer deadline(context.limits.facetTime);
    const auto timeLeft = [&deadline] { return milliseconds(deadline.remainingTime()); };
    KnownMatches known(context, context.limits.facetTime * 2 / 5);
    ASSIGN_OR_RETURN(const KnownMatches::Parts ofOutcomes, known.split(request.outcomeQueries));
    std::vector<KnownMatches::Parts> ofFields;
    for (const FacetRequest::Field &field : request.fields) {
        ASSIGN_OR_RETURN(ofFields.emplace_back(), known.split(field.queries));
    }

    SearchFacets facets;
    if (!request.outcomeQueries.empty()) {
        const bool isAlone = request.destinationQueries.empty() && request.fields.empty();
        ASSIGN_OR_RETURN(facets.outcomes,
                         countOutcomes(context, request.outcomeQueries, ofOutcomes,
                                       timeLeft() / (isAlone ? 1 : 2)));
    }
    ASSIGN_OR_RETURN(facets.destinations,
                     countDestinations(context, known, request.destinationQueries,
                                       timeLeft() / (request.fields.empty() ? 1 : 3)));

    SharedTime shared(std::max(timeLeft(), context.limits.facetTime / 4),
                      std::ssize(request.fields));
    for (size_t at = 0; at < request.fields.size(); ++at) {
        ASSIGN_OR_RETURN(facets.fields.emplace_back(),
                         countField(context, ofFields[at], request.fields[at].path, shared.next()));
    }
    return facets;
}

} // namespace millrace::search_aids
