// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

namespace millrace {

/// A map value that stands for an object of a script. Scripts get the object itself, and everything
/// else sees its data(). Immutable and thread-safe.
class LiveObject : public ScriptObject
{
public:
    /// Returns the object's data as of the time that this value was made.
    virtual const Value &data() const = 0;
    /// Returns the object's present data. May wait for a script, so do not hold a lock.
    virtual Value currentData() const = 0;
    QString text() const final { return data().toText(); }

    /// Returns the live object that `value` holds, or null.
    static const LiveObject *in(const Value &value)
    {
        const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
        return object ? dynamic_cast<const LiveObject *>(object->get()) : nullptr;
    }
    /// Returns the data() of `value` if it is a live object, and otherwise `value`.
    static const Value &dataOf(const Value &value)
    {
        const LiveObject *object = in(value);
        return object ? object->data() : value;
    }
};

} // namespace millrace
