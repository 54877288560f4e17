// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

namespace millrace {

/// Returns a message like those of a Database Reader with these settings, without connecting. It
/// has the columns that the query names, each with its name as the value. Columns that only the
/// database knows, as for `*`, are left out. Thread-safe; cannot fail.
QByteArray sampleRow(const PropertyTree &properties);

} // namespace millrace
