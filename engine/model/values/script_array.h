// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

namespace millrace {

/// What Java takes the whole numbers in a JavaScript array or object for, and so how a template
/// prints them. Rhino has an Integer ("2") for one that it has parsed from JSON, and otherwise a
/// Double ("2.0"). QuickJS cannot tell them apart, so all count as parsed in a run that has read
/// JSON.
enum class WholeNumbers { Doubles, Integers };

/// A JavaScript array or object held in a variable map. Unlike a plain Value, which represents a
/// Java collection, it is JSON text to scripts once it has been stored, as in OIE. See
/// StoredObject.
///
/// Immutable and thread-safe. Cannot fail.
class ScriptContainer : public ScriptObject
{
public:
    /// Returns the container that `value` holds, or null.
    static const ScriptContainer *in(const Value &value);

    WholeNumbers wholeNumbers() const { return m_wholeNumbers; }
    /// Returns the ValueList or ValueObject, with its whole numbers as `wholeNumbers` says.
    Value contentWith(WholeNumbers wholeNumbers) const;

    QString text() const final { return m_content.toText(); }
    qint64 memoryUse() const final { return m_content.memoryUse(); }

protected:
    ScriptContainer(Value content, WholeNumbers wholeNumbers)
        : m_content(std::move(content)), m_wholeNumbers(wholeNumbers)
    {}
    const Value &content() const { return m_content; }

private:
    Value m_content;
    WholeNumbers m_wholeNumbers;
};

/// A JavaScript array.
class ScriptArray final : public ScriptContainer
{
public:
    explicit ScriptArray(ValueList items, WholeNumbers wholeNumbers = WholeNumbers::Doubles)
        : ScriptContainer(std::move(items), wholeNumbers)
    {}

    const Value &items() const { return content(); } ///< Holds a ValueList.
};

/// A plain JavaScript object.
class ScriptRecord final : public ScriptContainer
{
public:
    explicit ScriptRecord(ValueObject members, WholeNumbers wholeNumbers = WholeNumbers::Doubles)
        : ScriptContainer(std::move(members), wholeNumbers)
    {}

    const Value &members() const { return content(); } ///< Holds a ValueObject.
};

} // namespace millrace
