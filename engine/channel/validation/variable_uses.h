// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <set>
#include <vector>

namespace millrace {

/// The variables that a script reads and those that it may create. Scopes are ignored.
struct VariableUses
{
    struct Read
    {
        QString name;
        int line = 1; ///< 1-based.
    };

    std::vector<Read> reads; ///< In source order. Calls are included only after `new`.
    /// Names that are declared, assigned or tested with `typeof`, or that may be.
    std::set<QString> declared;
};

/// Analyzes UTF-8 source from its tokens. When in doubt, a name counts as declared, and a script
/// with lexical errors has no reads. Thread-safe.
VariableUses variablesIn(const QByteArray &script);

} // namespace millrace
