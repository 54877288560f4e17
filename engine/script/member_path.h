// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>

#include <optional>

namespace millrace {

/// A JavaScript member expression: `tmp['OBX'][i].x` has the root `tmp` and the keys `'OBX'`, `i`
/// and `'x'`. Message Builder steps use it to create missing parents of their target.
struct MemberPath
{
    QByteArray root; ///< An identifier.
    QList<QByteArray> keys; ///< JavaScript expressions.
};

/// Parses `expression`. Returns std::nullopt unless it is an identifier followed by member
/// accesses. Thread-safe.
std::optional<MemberPath> memberPath(const QByteArray &expression);

} // namespace millrace
