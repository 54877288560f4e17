// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/batch_splitter.h"

namespace millrace {

/// Reads the batch properties of the XML data type, which split by element name, level, XPath query
/// or script. Fails with Invalid, naming the property. Thread-safe.
///
/// The splitters return messages in document order, an element before those inside it. Splitting by
/// name or level keeps one outermost message in memory, and malformed XML fails the batch after the
/// messages that precede the error. A query reads and checks the whole document first.
///
/// As in OIE, a message has no XML declaration, ends with a line feed, declares each inherited
/// namespace where it is first used, and is indented by four spaces except in mixed content. Unlike
/// OIE, white space between elements is dropped instead of becoming blank lines.
Result<BatchFormat> xmlBatchFormat(const PropertyTree &properties);

} // namespace millrace
