// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/completions.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/runtime/search_aids/field_counts.h"
#include "engine/runtime/search_aids/field_offers.h"
#include "engine/runtime/search_aids/named_comparisons.h"
#include "engine/runtime/search_aids/subject_offers.h"
#include "engine/runtime/search_aids/value_offers.h"

namespace millrace::search_aids {

namespace {

using Offers = std::vector<Offer>;

constexpr size_t maxCompletions = 12;
const std::set<ContentType> offeredStages{ContentType::Raw, ContentType::Sent,
                                          ContentType::Response};

// Only HL7 names a field without a message at hand.
QString fieldName(const QString &path)
{
    const Result<FieldSelector> selector = FieldSelector::parse(path);
    if (!selector)
        return {};
    const FieldPath &field = selector->field();
    return ContentValue{{}, path, field, field.component > 0}.name();
}

Result<Offers> valuesOfField(const Context &context, const FieldCountRequest &request,
                             const QString &meaning, const IsOver &isOver)
{
    ASSIGN_OR_RETURN(const Facet facet, countFieldValues(context, request, isOver));
    Offers offers;
    for (const FacetCount &count : facet.counts) {
        if (count.value.isEmpty() && (count.messages == 0 || !request.typed.isEmpty()))
            continue;
        offers.push_back(
            {{.text = count.value,
              .condition = count.value.isEmpty() ? QString(request.field + u" is empty"_s)
                                                 : fieldCondition(request.field, count.value),
              .place = request.field,
              .meaning = meaning,
              .field = barePath(request.field),
              .messages = count.messages,
              .isPartial = facet.isPartial},
             request.typed.fitOf(count.value)});
    }
    return offers;
}

// Orders the kinds that fit equally well. A few fields must leave room for the values.
Offers bestOf(Offers offers)
{
    using enum SearchCompletion::Kind;
    static constexpr std::array order{Outcome, Destination, Field, Patient, Reason, Value};
    constexpr int maxLeadingFields = 5;
    int fields = 0;
    for (Offer &offer : offers) {
        if (offer.completion.kind == Field && ++fields > maxLeadingFields)
            offer.fit = Fit::None;
    }
    std::ranges::stable_sort(offers, {}, [](const Offer &offer) {
        const SearchCompletion &completion = offer.completion;
        const bool isOfLaterStage = !StagedField::parse(completion.condition).types.empty();
        return std::tuple(offer.fit, std::ranges::find(order, completion.kind) - order.begin(),
                          isOfLaterStage, completion.kind == Field ? 0 : -completion.messages);
    });
    offers.resize(std::min(offers.size(), maxCompletions));
    return offers;
}

// One request without a field. The newest matches show which fields there are. Values come from
// the matches that have the typed words, however old they are.
class Completer
{
public:
    Completer(const Context &context, const Queries &queries, const TypedText &typed)
        : m_context(context), m_queries(queries), m_typed(typed),
          m_subjects(context, queries, typed)
    {}

    Result<Offers> offers()
    {
        RETURN_IF_ERROR(learnFields());
        if (m_typed.isEmpty())
            return startingPoints();

        Offers fields = withCoverage(m_fields.withPath(m_typed.text()));
        const bool isOnlyPath = !fields.empty() && !m_typed.text().contains(u' ')
            && !std::ranges::all_of(m_typed.text(), [](QChar c) { return c.isLetterOrNumber(); });
        if (isOnlyPath) {
            constexpr size_t maxListedFields = 50; // A segment is listed as a whole.
            fields.resize(std::min(fields.size(), maxListedFields));
            return fields;
        }
        fields.append_range(withCoverage(m_fields.named(m_typed)));
        return withValues(std::move(fields));
    }

private:
    std::chrono::milliseconds share(int percent) const
    {
        return m_context.limits.completionTime * percent / 100;
    }

    Result<void> learnFields()
    {
        constexpr int maxMessages = 250;
        int messages = 0;
        const auto learn = [&](const Queries &queries) {
            const IsOver isLate = overAfter(share(15));
            return sampleMessages(
                m_context, {queries, offeredStages},
                [&] { return messages >= maxMessages || isLate(); },
                [&](const SampledMessage &message) {
                    ++messages;
                    m_fields.add(message);
                });
        };
        ASSIGN_OR_RETURN(m_hasAllFields, learn(m_queries));
        m_hasMatches = messages > 0;
        if (m_hasMatches || m_typed.isEmpty())
            return {};

        // The search finds nothing, or is slow. Its channels still have their fields.
        Queries channels(m_queries.size());
        for (size_t at = 0; at < channels.size(); ++at)
            channels[at].channelId = m_queries[at].channelId;
        RETURN_IF_ERROR(learn(channels));
        return {};
    }

    Offers withCoverage(Offers fields) const
    {
        for (Offer &field : fields) {
            field.completion.isPartial = !m_hasAllFields;
            field.completion.messages = m_hasMatches ? field.completion.messages : 0;
        }
        return fields;
    }

    Result<Offers> startingPoints()
    {
        constexpr size_t maxFields = 2;
        constexpr size_t valuesPerField = 4;
        RETURN_IF_ERROR(m_subjects.addNewestReasons());
        ASSIGN_OR_RETURN(Offers offers, m_subjects.offers(share(45)));
        offers = bestOf(std::move(offers));

        std::vector<SearchCompletion> fields = m_fields.tellingFields();
        fields.resize(std::min(fields.size(), maxFields));
        for (const SearchCompletion &field : fields) {
            ASSIGN_OR_RETURN(const Offers values,
                             valuesOfField(m_context,
                                           {m_queries, field.condition, m_typed, valuesPerField},
                                           field.meaning, overAfter(share(20))));
            offers.append_range(values);
        }
        offers.resize(std::min(offers.size(), maxCompletions));
        return offers;
    }

    Result<Offers> withValues(Offers offers)
    {
        RETURN_IF_ERROR(m_subjects.addNewestReasons());
        ValueOffers values(m_typed);
        const IsOver isLate = overAfter(share(45));
        const IsOver isHopeless = overAfter(m_context.limits.patience);
        const bool hasField = !offers.empty() && beginsWords(offers.front().fit);
        const auto isOver = [&] {
            const bool hasAny = hasField || !values.isEmpty() || !m_subjects.isEmpty();
            return values.isFull(m_context.limits) || (hasAny ? isLate() : isHopeless());
        };
        ASSIGN_OR_RETURN(const bool isComplete,
                         sampleMessages(m_context, {m_queries, offeredStages, m_typed.words()},
                                        isOver, [&](SampledMessage message) {
                                            m_subjects.add(message);
                                            values.add(std::move(message));
                                        }));

        if (!isComplete || values.isEmpty())
            RETURN_IF_ERROR(m_subjects.addWhollyNamedPatients(overAfter(share(15))));

        using enum ValueOffers::Sample;
        offers.append_range(
            values.offers(maxCompletions, isComplete ? Complete : Partial, overAfter(share(25))));
        ASSIGN_OR_RETURN(const Offers subjects, m_subjects.offers(share(20)));
        offers.append_range(subjects);
        return bestOf(std::move(offers));
    }

    const Context &m_context;
    const Queries &m_queries;
    const TypedText &m_typed;
    FieldOffers m_fields;
    SubjectOffers m_subjects;
    bool m_hasAllFields = false;
    bool m_hasMatches = false;
};

Result<Offers> offersForText(const Context &context, const Queries &queries, const TypedText &typed)
{
    if (const std::optional<NamedComparison> comparison = NamedComparison::of(typed.text())) {
        const TypedText name(comparison->name);
        ASSIGN_OR_RETURN(const Offers named, Completer(context, queries, name).offers());
        ASSIGN_OR_RETURN(const Offers offers, comparison->offers(context, queries, named));
        if (!offers.empty())
            return offers;
    }
    return Completer(context, queries, typed).offers();
}

} // namespace

Result<SearchCompletions> complete(const Context &context, const CompletionRequest &request)
{
    const TypedText typed(request.typed);
    ASSIGN_OR_RETURN(const Offers offers,
                     request.field.isEmpty()
                         ? offersForText(context, request.queries, typed)
                         : valuesOfField(context,
                                         {request.queries, request.field, typed, maxCompletions},
                                         fieldName(barePath(request.field)),
                                         overAfter(context.limits.completionTime * 2 / 3)));

    SearchCompletions result;
    for (const Offer &offer : offers) {
        result.completions.push_back(offer.completion);
        result.isPartial = result.isPartial || offer.completion.isPartial;
    }
    return result;
}

} // namespace millrace::search_aids
