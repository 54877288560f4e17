// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/near_miss.h"

#include <algorithm>
#include <vector>

namespace millrace {

namespace {

// The number of insertions, deletions, replacements and swaps of neighbors between two names.
qsizetype editDistance(const QString &a, const QString &b)
{
    std::vector<qsizetype> table(size_t((a.size() + 1) * (b.size() + 1)));
    const auto at = [&](qsizetype i, qsizetype j) -> qsizetype & {
        return table[size_t(i * (b.size() + 1) + j)];
    };
    for (qsizetype i = 0; i <= a.size(); ++i) {
        for (qsizetype j = 0; j <= b.size(); ++j) {
            if (i == 0 || j == 0) {
                at(i, j) = i + j;
                continue;
            }
            at(i, j) = std::min(
                {at(i - 1, j) + 1, at(i, j - 1) + 1, at(i - 1, j - 1) + (a[i - 1] != b[j - 1])});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                at(i, j) = std::min(at(i, j), at(i - 2, j - 2) + 1);
        }
    }
    return at(a.size(), b.size());
}

} // namespace

QString nearMiss(const QString &name, const QStringList &candidates)
{
    constexpr qsizetype longestName = 100; // The comparison takes quadratic time.
    if (name.size() > longestName)
        return {};
    const QString wanted = name.toLower();
    qsizetype limit = name.size() < 3 ? 0 : name.size() < 8 ? 1 : 2;
    QString best;
    for (const QString &candidate : candidates) {
        if (candidate == name || qAbs(candidate.size() - name.size()) > limit)
            continue;
        if (const qsizetype distance = editDistance(wanted, candidate.toLower());
            distance <= limit) {
            best = candidate;
            limit = distance - 1;
        }
    }
    return best;
}

} // namespace millrace
