// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/runtime/search_aids/message_sample.h"
#include "engine/runtime/search_aids/typed_text.h"

namespace millrace::search_aids {

/// Collects the outcomes, destinations, reasons and patients that fit a typed text. The store
/// counts them, because their conditions also find messages that lack the text. Not thread-safe.
class SubjectOffers
{
public:
    /// The references must outlive this object. Starts with the outcomes and the destinations.
    SubjectOffers(const Context &context, const Queries &queries, const TypedText &typed);

    /// Notes its reasons and patients.
    void add(const SampledMessage &message);
    /// Notes the reasons of the newest matches that have an error or a warning. Fails like
    /// walkMatches().
    Result<void> addNewestReasons();
    /// Looks for the patients who have all of the typed words, unless one is known. A search for
    /// the text misses Müller for "muller", and an old "Lee" behind many new "Leeds". Fails like
    /// walkMatches().
    Result<void> addWhollyNamedPatients(const IsOver &isOver);
    bool isEmpty() const { return m_offers.empty(); }

    /// Returns the best few of each kind, and takes about `time` to count them. Fails like
    /// walkMatches().
    Result<std::vector<Offer>> offers(std::chrono::milliseconds time) const;

private:
    void addReasons(const MessageSummary &message, const MessageQuery &query);
    void addPatients(const StageContent &raw);
    void note(const SearchCompletion &completion, Fit fit);

    const Context &m_context;
    const Queries &m_queries;
    const TypedText &m_typed;
    std::map<QString, Offer> m_offers; ///< By condition. Their counts are only the sightings.
    int m_patientReads = 0;
};

} // namespace millrace::search_aids
