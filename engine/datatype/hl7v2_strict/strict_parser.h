// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts ER7 to and from v2.xml, the XML encoding of the HL7 standard, like OIE's strict parser.
/// See docs/reference/data_types.md. All text is UTF-8. The functions are thread-safe and charge
/// the Budget.

#include "engine/datatype/data_type.h"

namespace millrace {

/// Whether the formats of values and the choices of groups are checked.
enum class Hl7Validation { Off, On };

/// Converts ER7 whose segments end with CR to v2.xml. Fails with Invalid, naming the segment and
/// field, if the message is malformed or not valid, or its version, its structure or the type of an
/// observation is unknown.
Result<QByteArray> er7ToV2Xml(QByteArrayView message, Hl7Validation validation);

/// Checks a message and returns its metadata. Fails like er7ToV2Xml(), but accepts an unknown
/// structure.
Result<MessageMetaData> checkEr7(QByteArrayView message, Hl7Validation validation);

/// Converts v2.xml to ER7 whose segments end with CR. Fails with Invalid, naming the element, if
/// the XML is malformed or not valid, or has content for which ER7 has no place.
Result<QByteArray> v2XmlToEr7(QByteArrayView xml, Hl7Validation validation);

} // namespace millrace
