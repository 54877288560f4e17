// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/value_lists.h"

#include <QSet>

namespace millrace {

namespace {

using ListedValues = std::span<const ListedValue>;

// A list in a query, and how to shorten it there.
struct SearchedList
{
    std::vector<ListedValue> values;
    std::function<void(MessageQuery &, ListedValues)> narrow;
};

std::vector<SearchedList> searchedListsOf(const MessageQuery &query)
{
    const auto isList = [](const auto &condition) {
        return condition.listed.size() > 1 && condition.wanted == Wanted::Present;
    };

    std::vector<SearchedList> lists;
    for (size_t at = 0; at < query.contents.size(); ++at) {
        const auto narrow = [at](MessageQuery &each, ListedValues values) {
            each.contents.at(at).text = patternOfList(values);
            each.contents.at(at).listed.assign(values.begin(), values.end());
        };
        if (isList(query.contents[at]))
            lists.push_back({query.contents[at].listed, narrow});
    }

    for (size_t at = 0; at < query.columns.size(); ++at) {
        const auto narrow = [at](MessageQuery &each, ListedValues values) {
            each.columns.at(at).value = patternOfList(values);
        };
        if (isList(query.columns[at]))
            lists.push_back({query.columns[at].listed, narrow});
    }
    return lists;
}

// Adds those of `values` that the messages `query.ids` have. Halving the list, and keeping only the
// messages that match a half, avoids testing each value on each message.
Result<void> addMatchedValues(MessageQuery query, const SearchedList &list, ListedValues values,
                              const FindIds &find, QSet<QString> &matched)
{
    list.narrow(query, values);
    ASSIGN_OR_RETURN(query.ids, find(query));
    if (query.ids.empty())
        return {};
    if (values.size() == 1) {
        matched += values.front().text;
        return {};
    }

    const size_t half = values.size() / 2;
    RETURN_IF_ERROR(addMatchedValues(query, list, values.first(half), find, matched));
    return addMatchedValues(query, list, values.subspan(half), find, matched);
}

// Passes over a channel once, and looks only for the values that are still in `list`.
Result<void> removeMatchedValues(const MessageSelection &search, SearchedList &list,
                                 const FindIds &find)
{
    if (search.ids && search.ids->empty())
        return {};
    MessageQuery query = search.query;
    query.ids = search.ids.value_or(query.ids);

    while (!list.values.empty()) {
        list.narrow(query, list.values);
        MessageQuery page = query;
        ASSIGN_OR_RETURN(page.ids, find(query));
        if (page.ids.empty())
            break;

        QSet<QString> matched;
        RETURN_IF_ERROR(addMatchedValues(page, list, list.values, find, matched));
        std::erase_if(list.values, [&matched](const ListedValue &value) {
            return matched.contains(value.text);
        });
        if (std::ssize(page.ids) < query.limit)
            break;
        query.before = page.ids.back();
    }
    return {};
}

Result<QStringList> unmatchedIds(const std::vector<MessageSelection> &searches, const FindIds &find)
{
    std::vector<MessageId> missing = searches.front().query.ids;
    for (const MessageSelection &search : searches) {
        MessageQuery query = search.query;
        query.limit = int(query.ids.size());
        ASSIGN_OR_RETURN(const std::vector<MessageId> found, find(query));
        for (const MessageId id : found)
            std::erase(missing, id);
    }

    QStringList texts;
    for (const MessageId id : missing)
        texts += QString::number(id);
    return texts;
}

} // namespace

QString patternOfList(std::span<const ListedValue> values)
{
    QStringList patterns;
    for (const ListedValue &value : values)
        patterns += value.pattern;
    return patterns.join(u'|');
}

bool listsValues(const MessageQuery &query)
{
    return query.ids.size() > 1 || !searchedListsOf(query).empty();
}

Result<QStringList> findUnmatchedValues(const std::vector<MessageSelection> &searches,
                                        const FindIds &find)
{
    QStringList unmatched;
    if (searches.empty())
        return unmatched;
    const MessageQuery &first = searches.front().query;
    const auto hasSameTerms = [&first](const MessageSelection &search) {
        return search.query.contents.size() == first.contents.size()
            && search.query.columns.size() == first.columns.size();
    };
    if (!std::ranges::all_of(searches, hasSameTerms))
        return Error{ErrorCode::Invalid, QStringLiteral("The queries are not those of one search")};

    if (first.ids.size() > 1) {
        ASSIGN_OR_RETURN(unmatched, unmatchedIds(searches, find));
    }
    for (SearchedList &list : searchedListsOf(first)) {
        for (const MessageSelection &search : searches)
            RETURN_IF_ERROR(removeMatchedValues(search, list, find));
        for (const ListedValue &value : list.values)
            unmatched += value.text;
    }
    unmatched.removeDuplicates();
    return unmatched;
}

} // namespace millrace
