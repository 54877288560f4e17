// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts script objects to map values that keep their class, state and identity. Use only on the
/// thread that holds the realm of `host`. On failure, an exception is pending.

#include "engine/model/values/live_object.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/object_exchange.h"

namespace millrace {

/// A value in the global map of a preview, whose object is made when a script first reads it.
class DeferredObject : public LiveObject
{
public:
    /// Returns whether the object can be made. If not, scripts do not find its key.
    virtual bool isAvailable(Host &host) const = 0;
    /// Returns the object, which is null unless isAvailable(), or nothing on failure.
    virtual std::optional<Value> make(Host &host) const = 0;
    /// Returns the object if it has been made, and otherwise null.
    virtual Value made() const = 0;
    /// Notes that a script has put an object of its own in place of this one.
    virtual void noteReplaced() const = 0;

    /// Returns the deferred object that `value` holds, or null.
    static const DeferredObject *in(const Value &value)
    {
        return dynamic_cast<const DeferredObject *>(LiveObject::in(value));
    }
};

/// Where the object of a map value can be read.
struct ObjectPlace
{
    PortableValue value;
    std::shared_ptr<ScriptRealm> realm; ///< Null for XML, which belongs to none.
};
/// Returns nothing unless a script has put `value`, and it is an object. Any thread may call it.
std::optional<ObjectPlace> placeOfObject(const Value &value);

/// Returns false if `value` cannot outlive the run, such as an open file. The error names `key` and
/// the class of the value.
bool checkShareable(Host &host, const QString &key, JSValueConst value);

/// Converts `value` for a map: to a LiveObject, unless valueFromScript() loses nothing.
std::optional<Value> mapValueFromScript(Host &host, JSValueConst value);
/// Returns the owned script value of `value`, which may be a LiveObject, or JS_EXCEPTION. `key` is
/// the value's key in its map.
JSValue mapValueToScript(Host &host, const Value &value, const QString &key);

/// Like mapValueFromScript(), for the member `key` of the Java map or object `map`. Returns `data`,
/// the member's plain value, unless the member is an object that can be shared.
std::optional<Value> sharedMember(Host &host, JSValueConst map, const QString &key,
                                  const Value &data);

/// Returns whether scripts get a copy of `value`, whose changes do not reach it.
bool isCopied(const Value &value);
/// Returns whether `value` holds an object that stays in the realm that made it.
bool isReference(const Value &value);

} // namespace millrace
