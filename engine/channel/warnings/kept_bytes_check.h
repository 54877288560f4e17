// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"

namespace millrace {

/// Returns the damage that kept bytes do in `properties`, which `destination` is about to send.
/// They may pass in a relayed message and in HL7, but no conversion can write them. Thread-safe.
Diagnostics checkKeptBytes(const CompiledChannel &compiled, const ProcessingContext &processing,
                           const Destination &destination, const ConnectorMessage &message,
                           const PropertyTree &properties);

/// Like checkKeptBytes(), after the attachments were put back. Only those count that were cut from
/// the received text, because any other attachment may be binary.
Diagnostics checkReattachedBytes(const CompiledChannel &compiled,
                                 const ProcessingContext &processing,
                                 const Destination &destination, const ConnectorMessage &message,
                                 const PropertyTree &properties);

/// Reports the kept bytes in `content`, which a filter and transformer have read as `type`, where
/// their script cannot notice them. If they have failed, the error names those bytes. Thread-safe.
void reportKeptBytes(ConnectorMessage &message, const DataType &type, const QByteArray &content,
                     FilterTransformer::Verdict verdict);

} // namespace millrace
