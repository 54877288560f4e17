// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds what a destination's payload has lost of the structure of the input. Thread-safe.

#include "engine/channel/destination.h"
#include "engine/datatype/output_check.h"

namespace millrace {

/// Returns a warning if `payload` is an X12 or EDIFACT interchange whose envelope has a fault that
/// the received one has not. `sources` is called only if it has any.
Diagnostics checkEnvelope(const QByteArray &payload, const std::function<OutputSources()> &sources);

/// Returns a warning if `destination` would send the payloads of an AS4 message as one content.
Diagnostics checkJoinedPayloads(const Destination &destination, const ConnectorMessage &message);

} // namespace millrace
