// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace millrace {

/// The attribute that holds the ER7 form of a value if the text of its element does not convey all
/// of it. Scripts never see it, and changing the element discards it; see
/// docs/reference/data_types.md.
inline constexpr QByteArrayView originalValueAttribute = "millrace-er7";

/// Returns `xml` without these attributes. Thread-safe.
QByteArray withoutOriginalValues(const QByteArray &xml);

} // namespace millrace
