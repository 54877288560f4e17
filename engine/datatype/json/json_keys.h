// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace millrace {

/// Returns whether an object in the UTF-8 text `json` has the same key twice with different
/// values, which RFC 8259, section 4 allows. The result for malformed text is unspecified.
/// Reentrant.
bool hasRepeatedJsonKey(QByteArrayView json);

} // namespace millrace
