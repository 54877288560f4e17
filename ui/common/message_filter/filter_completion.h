// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides what is offered to a user who types a search or a condition, and what a choice writes.
/// There are no widgets here, and nothing fails. UI thread only.

#include "engine/model/queries/search_aids.h"
#include "ui/common/message_filter/search_chips.h"

#include <QFuture>

namespace millrace::ui {

/// What is being typed.
struct CompletionPoint
{
    /// Subjects are fields, keywords and columns.
    enum class Wanted { Nothing, Anything, Subjects, Fields, Values };

    Wanted wanted = Wanted::Nothing;
    QString typed = {}; ///< Without quotation marks.
    QString subject = {}; ///< For Values.
    int start = 0; ///< A choice replaces the text from this offset on.
    /// The condition whose first value is being typed, if there is one.
    std::optional<SearchTerm> term = {};
};

/// Where completions come from. Each function may be empty.
struct CompletionSource
{
    ChannelConfig channel = {}; ///< Has the columns and destinations.
    /// Asks the engine. The request has no queries yet.
    std::function<QFuture<Result<SearchCompletions>>(CompletionRequest)> complete = {};
    /// Returns known values of a custom metadata column.
    std::function<QStringList(const QString &column)> columnValues = {};
    ValueMask mask = {}; ///< Without it, Mask hides every value.
    /// What `complete` looks at. A sample has no counts.
    enum class Origin { StoredMessages, Sample } origin = Origin::StoredMessages;

    /// Returns `mask`, or its substitute.
    ValueMask valueMask() const;
};

/// One row of the list of completions.
struct FilterChoice
{
    /// A Subject needs a value next. A Text is what has been typed.
    enum class Kind { Heading, Subject, Value, Text };

    Kind kind = Kind::Value;
    QString title;
    QString place = {};
    QString meaning = {};
    QString word = {}; ///< The subject or the value.
    /// For a Subject, with its operator. For a Value, the whole condition if it is known.
    QString inserted = {};
    std::optional<qint64> messages = {};
    bool isLowerBound = false; ///< Older messages were not counted.

    bool operator==(const FilterChoice &) const = default;
};

/// Returns what is being typed at the end of the search `text`.
CompletionPoint completionPoint(const QString &text, const ChannelConfig &channel);
/// Returns what is being typed at the end of a list of values, which starts at `start` in `text`.
CompletionPoint valuePoint(const QString &subject, const QString &text, int start = 0);
/// Returns what to ask the engine, or nothing if it has no answer at `point`.
std::optional<CompletionRequest> completionRequest(const CompletionPoint &point,
                                                   const ChannelConfig &channel);
/// Returns the rows for `point`: those of `found`, the keywords and columns that fit, and last the
/// typed text. While Mask is on, it leaves out whatever Mask would hide.
std::vector<FilterChoice> filterChoices(const CompletionPoint &point,
                                        const CompletionSource &source,
                                        const SearchCompletions &found);
/// Returns the search `text` after `choice` has been taken at `point`.
QString completedSearch(const QString &text, const CompletionPoint &point,
                        const FilterChoice &choice, const ChannelConfig &channel);

} // namespace millrace::ui
