// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the variables that one channel may supply to another, as through the global map. The
/// functions look only at the text of a document, cannot fail and are thread-safe.

#include "engine/model/config/property_tree.h"

#include <set>

namespace millrace {

/// Returns whether `document` has `name` as a whole word, other than in a read. Two channels that
/// both have `${labHost}` do not supply it to each other.
bool maySupplyVariable(const PropertyTree &document, const QByteArray &name);

/// The words that a document has other than in a read, for asking about many names.
class SuppliedWords
{
public:
    explicit SuppliedWords(const PropertyTree &document);

    /// Returns true only if maySupplyVariable() is false for the document and `name`.
    bool rulesOut(QByteArrayView name) const;

private:
    std::vector<size_t> m_hashes; ///< Sorted.
};

/// Adds the names that `text` may read, as in `${name}`, `$name` and `$('name')`.
void addVariablesRead(const QByteArray &text, std::set<QByteArray> &names);
/// Likewise for all texts of a document.
void addVariablesRead(const PropertyTree &document, std::set<QByteArray> &names);

/// Returns those of `names` that only one of two versions of a document may supply.
std::set<QByteArray> changedSupplies(const PropertyTree &before, const PropertyTree &after,
                                     const std::set<QByteArray> &names);

} // namespace millrace
