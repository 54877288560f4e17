// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/durability.h"

namespace millrace {

/// How a database is opened. ReadOnly works whether or not an engine is running on it.
enum class DatabaseAccess { ReadWrite, ReadOnly };

} // namespace millrace
