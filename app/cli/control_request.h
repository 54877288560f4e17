// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QJsonObject>

namespace millrace {

/// Checks the parameters of the method `command`. Fails with Invalid, naming the member, unless the
/// command is known and every member is one of that command's, with a valid value. Ignoring a
/// member instead could drop a filter and widen a deletion. Thread-safe.
Result<QJsonObject> parseControlRequest(const QJsonValue &params);

} // namespace millrace
