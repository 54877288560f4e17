// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the map variables, destinations, channels and functions that a script refers to, from its
/// tokens alone, so that validation can warn about undefined names. Thread-safe.

#include "engine/model/scripts/script_symbols.h"

#include <QByteArray>
#include <QString>

#include <set>
#include <vector>

namespace millrace {

/// One reference to a name.
struct NameUse
{
    /// Where the name is looked up. AllMaps is `$('name')`.
    enum class In {
        AllMaps,
        ChannelMap,
        ConnectorMap,
        ResponseMap,
        Destinations,
        Functions,
        ConfigurationMap,
        ChannelNames,
        ChannelIds,
        LookupTables,
        LookupMethods ///< Those of LookupHelper.
    };
    In in = In::AllMaps;
    QString name;
    int line = 1; ///< 1-based.

    bool operator==(const NameUse &) const = default;
};

/// The names that a script uses and defines.
struct NameUses
{
    std::vector<NameUse> uses;
    std::set<QString> put; ///< Map keys that it sets or tests with containsKey().
    std::set<QString> putShared; ///< Those of `put` whose map does not belong to a message.
    std::set<QString> optionalKeys; ///< Configuration keys that it tests or has a default for.
    std::set<QString> mentioned; ///< Identifiers that occur other than in a call.
    bool mayPutAnything = false; ///< It computes a key or passes a map to other code.
    bool mayDefineAnything = false; ///< It uses `eval` or `with`, or cannot be tokenized.

    /// Merges everything except `uses`.
    void add(const NameUses &other);
};

/// Analyzes UTF-8 source in linear time. Never fails: code that cannot be analyzed sets the
/// `may...` flags, so that callers can avoid false warnings.
NameUses namesIn(const QByteArray &script);

/// Returns true if `name` is a built-in function.
bool isKnownFunction(const QString &name);

/// Returns the map keys and functions of `script`. A line that cannot be tokenized is skipped from
/// the error on, because scripts are often incomplete while they are edited.
ScriptSymbols symbolsIn(const QByteArray &script);

} // namespace millrace
