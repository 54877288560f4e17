// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/field_comparison.h"

namespace millrace {

/// Returns all values of an HL7 v2 message in XML, decoded and with their byte ranges. Components
/// may be named as OIE does (PID.5.1) or after their data type, as the standard does (XPN.1).
///
/// Unlike authoring::hl7Fields(), it skips nothing: it fails with Invalid, giving the line, if the
/// XML is malformed or has data anywhere but in the text of a field. Thread-safe.
Result<std::vector<authoring::ContentField>> hl7XmlValues(const QByteArray &xml);

} // namespace millrace
