// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/live_object.h"

namespace millrace {

/// An object of a script in a map that was read back from the database. Scripts and the UI see only
/// its text. Templates need to know more: `${d.getYear()}` must fail once the LocalDate `d` has
/// lost its methods, whereas on a string it is output as it is written. Immutable and thread-safe.
class StoredObject final : public LiveObject
{
public:
    /// `content` is a ScriptArray, a ScriptRecord, or the text of any other object.
    static Value of(Value content)
    {
        return std::shared_ptr<const ScriptObject>(new StoredObject(std::move(content)));
    }
    /// Returns the stored object that `value` holds, or null.
    static const StoredObject *in(const Value &value)
    {
        return dynamic_cast<const StoredObject *>(LiveObject::in(value));
    }

    /// Returns the argument of of().
    const Value &content() const { return m_content; }
    const Value &data() const override { return m_text; }
    Value currentData() const override { return m_text; }

private:
    explicit StoredObject(Value content) : m_content(std::move(content)), m_text(m_content.toText())
    {}

    const Value m_content;
    const Value m_text;
};

} // namespace millrace
