// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts messages created by scripts to RawMessage. The functions return nullopt with a pending
/// exception on failure. Use only on the thread that holds the runtime.

#include "engine/model/message/message.h"
#include "engine/script/realm/host.h"

#include <optional>
#include <vector>

namespace millrace {

/// Converts the array `[content, destinations or null, source map]`.
std::optional<RawMessage> rawMessageFromParts(Host &host, JSValueConst parts);
/// Converts the return value of a JavaScript Reader: one message or a list. Empty strings are
/// skipped.
std::optional<std::vector<RawMessage>> rawMessagesFromResult(Host &host, JSValueConst result);

} // namespace millrace
