// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <algorithm>

namespace millrace {

/// Sorts `keys` by their bucket in a java.util.HashMap that started with `buckets` buckets, which
/// must be a power of two. Keys in the same bucket keep their order. Thread-safe.
inline QStringList inJavaHashOrder(QStringList keys, quint32 buckets = 16)
{
    while (keys.size() * 4 > qsizetype(buckets) * 3)
        buckets *= 2;
    std::ranges::stable_sort(keys, {}, [buckets](const QString &key) {
        quint32 hash = 0;
        for (const QChar c : key)
            hash = 31 * hash + c.unicode();
        return (hash ^ (hash >> 16)) & (buckets - 1);
    });
    return keys;
}

} // namespace millrace
