// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/realm/object_exchange.h"

namespace millrace {

/// Implements CallableObject::call() by visiting `realm`. A RunControl must exist.
Result<std::optional<Value>> callInRealm(ScriptRealm &realm, const PortableValue &object,
                                         const QByteArray &method, const ValueList &arguments);

} // namespace millrace
