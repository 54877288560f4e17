// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/web_service/wsdl.h"

namespace millrace {

/// Whether sampleEnvelope() includes elements and attributes that a request may omit.
enum class OptionalParts { Omit, Include };

/// Returns a request for `operation` with "?" in place of each value. `wsdl` must have its schemas.
/// Fails with NotFound for a missing definition, with Invalid for a malformed name, and with
/// Exhausted if the result would be too large. Can be called from any thread.
Result<QByteArray> sampleEnvelope(const Wsdl &wsdl, const WsdlPort &port,
                                  const QByteArray &operation, OptionalParts optional);

} // namespace millrace
