// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

namespace millrace {

/// HTTP headers or parameters in a variable map: OIE's MessageHeaders and MessageParameters. Unlike
/// other script objects, it keeps its type when it is stored. Immutable and thread-safe.
class MultiMap final : public ScriptObject
{
public:
    /// The names of headers are kept in lower case and match in any case.
    enum class Kind { Headers, Parameters };
    /// Names and values in UTF-8. A name may repeat.
    using Pairs = std::vector<std::pair<QByteArray, QByteArray>>;

    /// Groups `pairs` by name.
    static Value fromPairs(Kind kind, const Pairs &pairs);
    /// Wraps a value of the form that entries() returns. Returns any non-object unchanged.
    static Value fromEntries(Kind kind, const Value &entries);
    /// Returns the MultiMap that `value` holds, or null.
    static const MultiMap *in(const Value &value);

    Kind kind() const { return m_kind; }
    /// Returns a ValueObject with a list of strings for each name.
    const Value &entries() const { return m_entries; }
    ValueList names() const;
    /// Returns the list of the values of `name`, or a null Value.
    Value values(const QString &name) const;

    /// Returns the text of a Java map, as in "{id=[1, 2]}".
    QString text() const override;
    qint64 memoryUse() const override { return m_entries.memoryUse(); }

private:
    MultiMap(Kind kind, Value entries) : m_kind(kind), m_entries(std::move(entries)) {}
    const ValueObject &members() const;

    Kind m_kind;
    Value m_entries;
};

} // namespace millrace
