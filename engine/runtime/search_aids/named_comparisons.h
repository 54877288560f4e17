// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Completes a comparison whose subject is a name, such as `potassium > 6` or `doctor is empty`.

#include "engine/runtime/search_aids/match_scan.h"
#include "engine/runtime/search_aids/typed_text.h"

namespace millrace::search_aids {

/// A typed text, divided before its operator.
struct NamedComparison
{
    QString name;
    QString test; ///< The operator and the values.

    /// Returns nothing unless `typed` has both parts.
    static std::optional<NamedComparison> of(const QString &typed);

    /// Returns the test of each field and observation among `named`, which complete `name`, with
    /// the number of its matches among `queries`. Fails if the store does, or with Stopped.
    Result<std::vector<Offer>> offers(const Context &context, const Queries &queries,
                                      const std::vector<Offer> &named) const;
};

} // namespace millrace::search_aids
