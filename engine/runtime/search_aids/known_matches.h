// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/runtime/search_aids/match_scan.h"

namespace millrace::search_aids {

/// The facets of a search have mostly the same conditions on content, which are slow to test. This
/// finds their matches once, and gives each facet the IDs in their place. Not thread-safe.
class KnownMatches
{
public:
    /// All calls together search for about `time`. `context` must outlive this object.
    KnownMatches(const Context &context, std::chrono::milliseconds time)
        : m_context(context), m_time(time)
    {}

    /// A search in two parts, which together have its matches.
    struct Parts
    {
        Queries newest;
        Queries older; ///< What there was no time for.
    };
    /// Fails like walkMatches().
    Result<Parts> split(const Queries &queries);

private:
    struct Found
    {
        std::vector<MessageId> ids;
        std::optional<MessageId> before; ///< Set if the messages below it were not searched.
    };

    Result<void> search(const Queries &ofContents);

    const Context &m_context;
    std::chrono::milliseconds m_time; ///< What is left of it.
    std::map<QStringList, Found> m_found;
};

} // namespace millrace::search_aids
