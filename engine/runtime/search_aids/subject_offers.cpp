// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/subject_offers.h"

#include "engine/base/literals.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/secrets/quoted_credentials.h"
#include "engine/store/search/patient_identity.h"

#include <ranges>

namespace millrace::search_aids {

namespace {

using OfferKind = SearchCompletion::Kind;

// Fewer letters would fit most reasons and patients.
constexpr qsizetype shortestSubjectText = 3;

// The words of a patient are compared as `patient:` does, without case and accents.
Fit fitOfPatient(const Patient &patient, const QByteArrayList &typed)
{
    const QByteArrayList words = wordsOfPatient(patient.name + u' ' + patient.shownIdentifier());
    Fit fit = Fit::Whole;
    for (const QByteArray &part : typed) {
        const auto begins = [&part](const QByteArray &word) { return word.startsWith(part); };
        if (std::ranges::none_of(words, begins))
            return Fit::None;
        fit = words.contains(part) ? fit : Fit::Start;
    }
    return typed.isEmpty() ? Fit::None : fit;
}

} // namespace

SubjectOffers::SubjectOffers(const Context &context, const Queries &queries, const TypedText &typed)
    : m_context(context), m_queries(queries), m_typed(typed)
{
    const auto offer = [this](OfferKind kind, const QString &subject, const QString &name,
                              const QString &text) {
        if (const Fit fit = m_typed.fitOf(name); beginsWords(fit))
            note({.kind = kind, .text = text, .condition = equalityCondition(subject, name)}, fit);
    };
    for (const MessageOutcome outcome : allMessageOutcomes) {
        const QString name = outcomeName(outcome);
        const bool needsAttention = outcome >= MessageOutcome::Waiting;
        if (!typed.isEmpty() || needsAttention)
            offer(OfferKind::Outcome, u"outcome"_s, name, name.first(1).toUpper() + name.sliced(1));
    }

    if (typed.isEmpty() || (!queries.empty() && !queries.front().connectors.empty()))
        return;
    for (const QString &name : destinationNames(context, queries))
        offer(OfferKind::Destination, u"connector"_s, name, name);
}

void SubjectOffers::note(const SearchCompletion &completion, Fit fit)
{
    Offer &offer = m_offers.try_emplace(completion.condition, Offer{completion, fit}).first->second;
    offer.fit = std::min(offer.fit, fit);
    ++offer.completion.messages;
}

void SubjectOffers::add(const SampledMessage &message)
{
    constexpr int maxPatientReads = 300;
    if (m_typed.text().size() < shortestSubjectText)
        return;
    addReasons(message.summary, message.channel->query);
    const bool hasRaw = !message.contents.empty()
        && message.contents.front().type == ContentType::Raw;
    if (hasRaw && ++m_patientReads <= maxPatientReads)
        addPatients(message.contents.front());
}

Result<void> SubjectOffers::addNewestReasons()
{
    if (!m_typed.isEmpty() && m_typed.text().size() < shortestSubjectText)
        return {};

    const auto visit = [this](const MessageQuery &query, std::span<MessageSummary> page) {
        for (const MessageSummary &message : page)
            addReasons(message, query);
        return Result<size_t>(page.size());
    };
    for (const auto has : {&MessageQuery::hasError, &MessageQuery::hasWarning}) {
        Queries queries = m_queries;
        std::erase_if(queries, [has](const MessageQuery &query) { return query.*has == false; });
        for (MessageQuery &query : queries)
            query.*has = true;
        RETURN_IF_ERROR(walkMatches(m_context, queries, {}, [] { return true; }, visit));
    }
    return {};
}

Result<void> SubjectOffers::addWhollyNamedPatients(const IsOver &isOver)
{
    const auto isKnown = [](const Offer &offer) {
        return offer.completion.kind == OfferKind::Patient && offer.fit == Fit::Whole;
    };
    if (m_typed.text().size() < shortestSubjectText
        || std::ranges::any_of(m_offers | std::views::values, isKnown))
        return {};

    const Queries named = withCondition(m_context, m_queries,
                                        equalityCondition(u"patient"_s, m_typed.text()));
    RETURN_IF_ERROR(sampleMessages(m_context, {named, {ContentType::Raw}}, isOver,
                                   [this](const SampledMessage &message) {
                                       for (const StageContent &raw : message.contents)
                                           addPatients(raw);
                                   }));
    return {};
}

void SubjectOffers::addReasons(const MessageSummary &message, const MessageQuery &query)
{
    if (!query.causes.isEmpty() || !query.warningCauses.isEmpty())
        return;

    const auto add = [this](const QString &cause, const QString &text, const QString &connector) {
        if (const Fit fit = m_typed.fitOf(text); beginsWords(fit)) {
            note({.kind = OfferKind::Reason,
                  .text = text,
                  .condition = equalityCondition(u"cause"_s, cause),
                  .place = connector},
                 std::min(fit, Fit::Start)); // It rarely begins with the word that matters.
        }
    };
    for (const ConnectorSummary &error : errorsOf(message, query))
        add(error.cause, error.error, error.connectorName);
    for (const ConnectorSummary &error : endedErrorsOf(message, query))
        add(error.cause, error.error, error.connectorName);
    for (const ConnectorSummary &connector : message.connectors) {
        for (const Diagnostic &warning : warningsOf(connector, query)) {
            add(warningCause(warning, connector.metaDataId), warning.withoutConfidential().text(),
                connector.connectorName);
        }
    }
}

// The identifier alone also finds the patient under an earlier name.
void SubjectOffers::addPatients(const StageContent &raw)
{
    const QByteArrayList typed = wordsOfPatient(m_typed.text());
    for (const Patient &patient : patientsIn(raw.message, raw.dataType)) {
        const Fit fit = fitOfPatient(patient, typed);
        const QString identifier = patient.shownIdentifier();
        const QString words = identifier.isEmpty() ? QString(patient.name).remove(u',')
                                                   : identifier;
        if (fit == Fit::None || wordsOfPatient(words).isEmpty())
            continue;

        QStringList parts{patient.name, identifier};
        parts.removeAll(QString());
        note({.kind = OfferKind::Patient,
              .text = parts.join(u" · "_s),
              .condition = equalityCondition(u"patient"_s, words.simplified()),
              .field = patientField},
             fit);
    }
}

Result<std::vector<Offer>> SubjectOffers::offers(std::chrono::milliseconds time) const
{
    constexpr int maxOfEachKind = 3;
    auto seen = m_offers | std::views::values | std::ranges::to<std::vector>();
    std::ranges::stable_sort(seen, {}, [](const Offer &offer) {
        return std::pair(offer.fit, -offer.completion.messages);
    });
    std::map<OfferKind, int> counts;
    std::vector<Offer> best;
    for (const Offer &offer : seen) {
        if (++counts[offer.completion.kind] <= maxOfEachKind)
            best.push_back(offer);
    }

    SharedTime shared(time, std::ssize(best));
    std::vector<Offer> offers;
    for (Offer &offer : best) {
        SearchCompletion &completion = offer.completion;
        ASSIGN_OR_RETURN(const Count count,
                         countMatches(m_context,
                                      withCondition(m_context, m_queries, completion.condition),
                                      shared.next()));
        const bool wasSeen = completion.kind == OfferKind::Reason
            || completion.kind == OfferKind::Patient;
        completion.messages = std::max<qint64>(count.messages, wasSeen && count.isPartial ? 1 : 0);
        completion.isPartial = count.isPartial;
        if (completion.kind == OfferKind::Reason)
            completion.text = withoutCredentials(completion.text);

        // Who types "failed" also wants to know that there is none.
        if (completion.messages > 0 || (!wasSeen && !m_typed.isEmpty()))
            offers.push_back(offer);
    }
    return offers;
}

} // namespace millrace::search_aids
