// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/outline.h"

namespace millrace {

/// Returns the elements of UTF-8 `xml`, with the document element as a child of the root. Reading
/// continues after malformed markup; the first error is in Outline::error. Thread-safe. Stops at
/// `maxNodes` nodes or 500 levels and sets Outline::isTruncated.
Outline xmlOutline(QByteArrayView xml, size_t maxNodes);

/// Returns XML character data with its references replaced. Malformed references and unknown
/// entities are kept as written. Thread-safe.
QString decodeXmlLeniently(QByteArrayView text);

} // namespace millrace
