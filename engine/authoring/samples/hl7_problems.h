// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"

namespace millrace::authoring {

/// Returns a warning for each date or number that is malformed, if `transformer` has written HL7
/// v2. If its type is known, there is also one for each required field that is empty and each
/// segment that is missing or out of order. Without a template, what was already wrong with its
/// input is left out. The warnings quote no values. Thread-safe.
Diagnostics hl7OutputProblems(const TransformerConfig &transformer,
                              const ConnectorMessage &message);

/// Returns whether `value` is a malformed date, time or number for the HL7 field with a `name` such
/// as "PID-7" or "OBX[2]-14.1". It is false for any other name. Thread-safe.
bool isMalformedHl7Value(const QString &name, const QString &value);

} // namespace millrace::authoring
