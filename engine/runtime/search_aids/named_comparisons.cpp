// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/named_comparisons.h"

#include "engine/base/literals.h"
#include "engine/model/matching/condition_operators.h"
#include "engine/model/matching/search_text.h"

namespace millrace::search_aids {

namespace {

// Returns the condition with `test` on what `named` stands for, if it stands for anything.
std::optional<SearchTerm> testOfNamed(const SearchCompletion &named, const QString &test)
{
    const bool isField = named.kind == SearchCompletion::Kind::Field;
    const bool isObservation = named.kind == SearchCompletion::Kind::Value
        && named.condition.startsWith(u"OBX-3");
    if (!isField && !isObservation)
        return std::nullopt;

    const std::vector<SearchTerm> terms = splitSearch(
        isField ? QString(named.condition + u' ' + test)
                : u"OBX-5 %1 where %2"_s.arg(test, named.condition));
    const bool isOneCondition = terms.size() == 1 && terms.front().kind == SearchTerm::Kind::Field
        && terms.front().problem.message.isEmpty();
    return isOneCondition ? std::optional(terms.front()) : std::nullopt;
}

} // namespace

std::optional<NamedComparison> NamedComparison::of(const QString &typed)
{
    for (const WrittenOperator &op : conditionOperatorsIn(typed)) {
        const bool isComplete = op.end < typed.size()
            || op.form == WrittenOperator::Form::WithoutValue;
        // Ordinary text has these too often.
        if (isComplete && !op.endsWithIn() && op.spelling != u":" && op.spelling != u"~")
            return NamedComparison{typed.first(op.start), typed.sliced(op.start).trimmed()};
    }
    return std::nullopt;
}

Result<std::vector<Offer>> NamedComparison::offers(const Context &context, const Queries &queries,
                                                   const std::vector<Offer> &named) const
{
    constexpr size_t maxOffers = 4;
    SharedTime time(context.limits.completionTime / 2, maxOffers);
    std::vector<Offer> found;
    for (const Offer &each : named) {
        const std::optional<SearchTerm> term = testOfNamed(each.completion, test);
        const QString label = term ? searchLabel(*term) : QString();
        const Queries narrowed = term ? withCondition(context, queries, label) : Queries();
        if (narrowed.empty())
            continue;

        ASSIGN_OR_RETURN(const Count count, countMatches(context, narrowed, time.next()));
        found.push_back({{.text = each.completion.text + u' ' + test,
                          .condition = label,
                          .place = label,
                          .field = term->condition.comparison.field,
                          .messages = count.messages,
                          .isPartial = count.isPartial},
                         each.fit});
        if (found.size() == maxOffers)
            break;
    }
    return found;
}

} // namespace millrace::search_aids
