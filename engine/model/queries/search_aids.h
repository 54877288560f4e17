// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the stored messages offer to a user who is writing a search: completions and facets. These
/// are plain values, which quote message content.

#include "engine/model/queries/message_query.h"

namespace millrace {

/// How long the engine counts. A Quick answer comes within a second. If its counts are partial, a
/// Thorough one, which may take ten times as long, can replace it.
enum class CountingEffort { Quick, Thorough };

/// Asks for the conditions that fit what the user is typing.
struct CompletionRequest
{
    std::vector<MessageQuery> queries; ///< The rest of the search, with one query for each channel.
    /// What has been typed: a part of a value, or of the name or path of a field. It may be empty.
    QString typed;
    /// If set, only the values of this field are wanted. It is a path, with or without a stage.
    QString field = {};
    CountingEffort effort = CountingEffort::Quick;
};

/// One way to go on with a search.
struct SearchCompletion
{
    /// A Field has no value yet. A Reason is the cause of an error or a warning.
    enum class Kind { Field, Value, Outcome, Reason, Destination, Patient };

    Kind kind = Kind::Value;
    QString text = {}; ///< The value, the name of the field, or the reason in one line.
    /// For a Field, its path. Otherwise a whole condition, such as `OBX-5.2 is "Detected" where
    /// OBX-3 is "94500-6"`, which finds exactly the messages that were counted.
    QString condition = {};
    QString place = {}; ///< Where it occurs, such as "OBX-5 as sent to Public health".
    QString meaning = {}; ///< The name of the field, or of what `where` selects.
    QString field = {}; ///< The path without stage and `where`, by which Mask can hide the value.
    qint64 messages = 0; ///< For a Field, how many messages fill it.
    bool isPartial = false; ///< `messages` is a lower bound, because older ones were not counted.
};

/// The result of a CompletionRequest.
struct SearchCompletions
{
    std::vector<SearchCompletion> completions; ///< The best comes first.
    bool isPartial = false; ///< Whether any of them is.
};

/// Asks for the counts that stand beside a list of messages.
struct FacetRequest
{
    /// A field whose values are counted in the matches of its own `queries`.
    struct Field
    {
        QString path; ///< With or without a stage.
        std::vector<MessageQuery> queries;
    };

    /// Each facet has its own queries, one for each channel. They lack the condition that the facet
    /// has written itself, so that it still counts its other choices. None means no counts.
    std::vector<MessageQuery> outcomeQueries;
    std::vector<MessageQuery> destinationQueries;
    std::vector<Field> fields = {};
    CountingEffort effort = CountingEffort::Quick;
};

/// One choice of a facet.
struct FacetCount
{
    /// An outcomeName(), the name of a destination, or a value. It is empty for "no value".
    QString value;
    qint64 messages = 0;
    /// `messages` is a lower bound. In a partial Facet, failures are still counted in all matches.
    bool isPartial = false;
};

/// The choices of one facet.
struct Facet
{
    /// All outcomes and destinations are listed, in their order. Of a field, the most frequent
    /// values come first, and "no value" is last.
    std::vector<FacetCount> counts;
    qint64 messages = 0; ///< How many matches were counted.
    bool isPartial = false; ///< Older messages match too.
    bool hasOtherValues = false; ///< The field has rarer values than those in `counts`.
};

/// The result of a FacetRequest.
struct SearchFacets
{
    Facet outcomes;
    Facet destinations;
    std::vector<Facet> fields; ///< One for each of FacetRequest::fields.
};

} // namespace millrace
