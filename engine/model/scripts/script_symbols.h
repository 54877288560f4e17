// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <set>
#include <vector>

namespace millrace {

/// The names in a script that editors offer for completion. A plain value, usable from any thread.
struct ScriptSymbols
{
    /// A named function.
    struct Function
    {
        QString name;
        QStringList parameters;
        QString comment; ///< The block comment directly before it, with delimiters; may be empty.
    };

    std::set<QString> mapKeys; ///< The literal keys of all map accesses.
    std::set<QString> assignedMapKeys; ///< The keys that the script sets in the engine's maps.
    std::vector<Function> functions; ///< In source order.
};

} // namespace millrace
