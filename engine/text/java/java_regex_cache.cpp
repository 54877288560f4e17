// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_regex_cache.h"

#include <QCache>

namespace millrace {

Result<JavaRegex> cachedJavaRegex(const QString &pattern)
{
    // The cost is in characters. Even a short pattern can have large classes.
    constexpr qsizetype leastCost = 256;
    thread_local QCache<QString, JavaRegex> known(64 * leastCost);
    if (const JavaRegex *regex = known.object(pattern))
        return *regex;
    const Result<JavaRegex> regex = JavaRegex::compile(pattern);
    if (regex)
        known.insert(pattern, new JavaRegex(*regex), std::max(pattern.size(), leastCost));
    return regex;
}

} // namespace millrace
