// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/schema/upgrade.h"

namespace millrace {

/// Takes a database from schema version 12 to 13, which has the same tables. It moves what repairs
/// had noted in source maps into a RunRecord for each connector message.
///
/// Call it in a transaction, on the connection's thread. It reads every source map, and leaves
/// damaged ones as they are. Fails with Io, Busy or Corrupt.
Result<void> convertToVersion13(const Upgrade &upgrade);

} // namespace millrace
