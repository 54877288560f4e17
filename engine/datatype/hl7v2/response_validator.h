// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/data_type.h"
#include "engine/datatype/hl7v2/hl7v2_properties.h"

namespace millrace {

/// Checks the acknowledgment code and, if configured, the control ID in a receiver's response to an
/// HL7 v2 message. Returns `response`; a negative, mismatched or unreadable acknowledgment is
/// reported through its status, status message and error.
///
/// `controlId` returns the control ID of the sent message and is called only if needed.
/// Thread-safe.
Response validateHl7v2Response(Response response, const Er7ReadOptions &reading,
                               const Hl7v2ValidationProperties &properties,
                               const std::function<QString()> &controlId,
                               const TemplateReplacer &replace);

/// Returns MSA-2 of an ER7 or XML acknowledgment, or an empty array if it has none.
QByteArray acknowledgedControlId(const QByteArray &reply);

/// Returns whether `reply` has the acknowledgment code AE, AR, CE or CR. It may be ER7 or XML, and
/// ER7 may be wrapped in other text, such as a SOAP envelope.
bool isNegativeAcknowledgement(const QByteArray &reply);
/// Returns that code, or an empty array.
QByteArray negativeAcknowledgementCode(const QByteArray &reply);
/// Returns MSA-2 of such a reply, or an empty array if it has none.
QByteArray refusedControlId(const QByteArray &reply);

} // namespace millrace
