// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/values/value.h"

#include <optional>

namespace millrace {

/// Lets a template call the methods of a Java object that a script has put into a map. Implemented
/// by a LiveObject. Thread-safe.
class CallableObject
{
public:
    virtual ~CallableObject() = default;

    /// Returns the result, or nullopt if this is not a Java object or has no such method. For
    /// getClass(), the result is the name. May wait for a script, so do not hold a lock. Fails with
    /// Script if the method throws a Java exception, and otherwise with Invalid or Stopped.
    virtual Result<std::optional<Value>> call(const QByteArray &method,
                                              const ValueList &arguments) const = 0;
};

} // namespace millrace
