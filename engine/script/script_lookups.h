// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/model/workspace/lookup_table.h"

#include <QHash>

#include <memory>

namespace millrace {

/// A lookup table with the age of its rows, for the calls that have a lifetime.
struct DatedLookupTable
{
    LookupTable table;
    QHash<QString, Timestamp> changed = {}; ///< When each key got its present value.
};

/// Supplies the lookup tables, for LookupHelper. Implementations are thread-safe and do not block.
class ScriptLookups
{
public:
    virtual ~ScriptLookups() = default;

    /// Returns the present version of a table, which never changes, or null if there is none.
    virtual std::shared_ptr<const DatedLookupTable> find(const QString &name) const = 0;
    /// Returns a value that is the same exactly if the names and rows of all tables are.
    virtual QByteArray digest() const { return {}; }
};

} // namespace millrace
