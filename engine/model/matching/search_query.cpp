// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/search_query.h"

#include "engine/base/literals.h"
#include "engine/model/matching/condition_query.h"

#include <QCoreApplication>

namespace millrace {

namespace {

struct SearchQueryTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

// Negations are moved down to the conditions, because a condition on content that a message lacks
// holds neither plain nor negated.
class QueryBuilder
{
public:
    enum class Level { Top, InGroup };

    QueryBuilder(const ChannelConfig &channel, const QDateTime &now)
        : m_channel(channel), m_now(now)
    {}

    void add(MessageQuery &query, const SearchTerm &term, Wanted wanted, Level level)
    {
        if (!term.problem.message.isEmpty()) {
            problems.push_back(term.problem);
            return;
        }
        if (term.isNegated)
            wanted = opposite(wanted);

        if (term.kind == SearchTerm::Kind::Text) {
            query.contents.push_back({term.text, ContentCondition::Kind::Text, {}, wanted});
        } else if (!term.isCondition()) {
            addGroup(query, term, wanted);
        } else if (const Result<void> added = addCondition(query, term, wanted, level); !added) {
            problems.push_back({added.error().message, term.start, term.length});
        }
    }

    std::vector<SearchProblem> problems;

private:
    static Wanted opposite(Wanted wanted)
    {
        return wanted == Wanted::Present ? Wanted::Absent : Wanted::Present;
    }

    // Joined by `and`, these describe the same connector, and so can only be negated together.
    static bool describesRow(const SearchTerm &term)
    {
        using enum FilterKey;
        const bool hasError = term.hasKey(Has)
            && term.condition.comparison.texts() == QStringList(u"error"_s);
        return !term.excludes()
            && (hasError || term.hasKey(Status) || term.hasKey(Attempts) || term.hasKey(Revision));
    }

    void addGroup(MessageQuery &query, const SearchTerm &group, Wanted wanted)
    {
        const bool needsAll = (group.kind == SearchTerm::Kind::All) == (wanted == Wanted::Present);
        std::vector<MessageQuery> alternatives;
        const bool negatesOneRow = !needsAll && wanted == Wanted::Absent
            && std::ranges::count_if(group.members, describesRow) > 1;
        if (negatesOneRow)
            alternatives.emplace_back().excluded.emplace_back();
        for (const SearchTerm &member : group.members) {
            if (negatesOneRow && describesRow(member))
                add(alternatives.front().excluded.front(), member, Wanted::Present, Level::InGroup);
            else
                add(needsAll ? query : alternatives.emplace_back(), member, wanted, Level::InGroup);
        }
        if (!needsAll)
            query.alternatives.push_back(std::move(alternatives));
    }

    Result<void> addCondition(MessageQuery &query, const SearchTerm &term, Wanted wanted,
                              Level level) const
    {
        SearchedCondition searched{term.condition, wanted, m_channel, m_now};
        WrittenComparison &comparison = searched.condition.comparison;
        if (isNegative(comparison.test) && !comparison.quantifier) {
            comparison.test = negationOf(comparison.test);
            searched.wanted = opposite(wanted);
        }

        if (term.kind == SearchTerm::Kind::Field)
            return addFieldCondition(query, searched);
        if (term.kind == SearchTerm::Kind::Column)
            return addColumnCondition(query, searched);

        const bool isScope = term.hasKey(FilterKey::Connector) || term.hasKey(FilterKey::Channel);
        if (isScope && (level == Level::InGroup || searched.wanted == Wanted::Absent)) {
            return Error{ErrorCode::Invalid,
                         SearchQueryTr::tr("%1 says where the whole search looks, so it cannot be "
                                           "negated, or stand in parentheses or beside “or”. List "
                                           "the names, as in %1 is \"a\", \"b\"")
                             .arg(comparison.field)};
        }
        return addKeywordCondition(query, *term.keyword(), searched);
    }

    const ChannelConfig &m_channel;
    const QDateTime &m_now;
};

} // namespace

std::vector<SearchProblem> addSearchTerms(MessageQuery &query, std::span<const SearchTerm> terms,
                                          const ChannelConfig &channel, const QDateTime &now)
{
    QueryBuilder builder(channel, now);
    for (const SearchTerm &term : terms)
        builder.add(query, term, Wanted::Present, QueryBuilder::Level::Top);
    return std::move(builder.problems);
}

} // namespace millrace
