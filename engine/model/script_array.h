// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/value.h"

namespace millrace {

/// A JavaScript array held in a variable map. Unlike a plain list Value, which represents a Java
/// list, it is JSON text to scripts once it has been stored, as in OIE. See StoredObject.
///
/// Immutable and thread-safe. Cannot fail.
class ScriptArray final : public ScriptObject
{
public:
    explicit ScriptArray(ValueList items) : m_items(std::move(items)) {}

    const Value &items() const { return m_items; } ///< Holds a ValueList.
    QString text() const override { return m_items.toText(); }
    qint64 memoryUse() const override { return m_items.memoryUse(); }

private:
    Value m_items;
};

/// Like ScriptArray, for a plain JavaScript object.
class ScriptRecord final : public ScriptObject
{
public:
    explicit ScriptRecord(ValueObject members) : m_members(std::move(members)) {}

    const Value &members() const { return m_members; } ///< Holds a ValueObject.
    QString text() const override { return m_members.toText(); }
    qint64 memoryUse() const override { return m_members.memoryUse(); }

private:
    Value m_members;
};

} // namespace millrace
