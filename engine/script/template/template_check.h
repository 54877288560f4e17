// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/diagnostics/diagnostic.h"

#include <optional>

namespace millrace {

/// Describes the first call or directive of a template that is known to fail when it is reached,
/// or to change only a copy of a collection. Returns nothing if there is none, or if `text` cannot
/// be parsed. Reentrant.
std::optional<Diagnostic> findFailingCall(const QByteArray &text);

} // namespace millrace
