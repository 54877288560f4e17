// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"

namespace millrace {

/// Parses an XML file, such as a channel file, into a PropertyTree. Thread-safe.
///
/// The encoding comes from the byte order mark or the XML declaration and defaults to UTF-8.
/// Comments and processing instructions are dropped. References to control characters are accepted.
///
/// Fails with Invalid if the encoding is unsupported or does not match the bytes. Also fails with
/// Invalid, giving line and column, for malformed XML, a DOCTYPE, more than 200 levels of elements,
/// or mixed content, which a PropertyTree cannot hold.
Result<PropertyTree> readXml(const QByteArray &xml);

/// Parses stored Sent content like readXml(), but keeps its bytes as they are, because a message
/// can contain malformed UTF-8.
Result<PropertyTree> readSentContent(const QByteArray &xml);

} // namespace millrace
