// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/runtime/search_aids/match_scan.h"
#include "engine/runtime/search_aids/typed_text.h"

namespace millrace::search_aids {

/// Says which values of a field to count.
struct FieldCountRequest
{
    Queries queries;
    QString field; ///< A path, which may have a stage and a `where`.
    TypedText typed{{}}; ///< The values must fit it.
    size_t maxValues = 0;
};

/// Counts the values of a field in the newest matches, until `isOver`. Those that fit best come
/// first, and then the most frequent. If nothing was typed, "no value" is last. Each count is what
/// fieldCondition() finds. A field that is no path, or that holds a credential, has no counts.
/// Fails like walkMatches().
Result<Facet> countFieldValues(const Context &context, const FieldCountRequest &request,
                               const IsOver &isOver);

/// Returns the condition that `field` has `value`, or that it is empty if `value` is.
QString fieldCondition(const QString &field, const QString &value);
/// Returns the path of `field`, without its stage and its `where`.
QString barePath(const QString &field);

} // namespace millrace::search_aids
