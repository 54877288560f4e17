// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The migrations to schema version 18, which convert stored values and change no table.
///
/// Call them in a transaction, on the connection's thread. They leave damaged values as they are,
/// and fail with Io, Busy or Corrupt.

#include "engine/store/schema/upgrade.h"

namespace millrace {

/// Adds the open AS4 transfers of versions 1.0 and 1.1 to the paths of their messages, with their
/// destinations. One whose destination stays unknown is not resubmitted together with others.
Result<void> addDestinationsOfTransfers(const Upgrade &upgrade);
/// Removes the limits that version 1.0 gave each queue and topic by itself.
Result<void> removeDefaultBrokerLimits(const Upgrade &upgrade);
/// Disables the channels that version 1.0 imported without the scripts that they refer to. They
/// must not run, but their messages must stay accessible.
Result<void> disableChannelsWithoutScripts(const Upgrade &upgrade);
/// Stores the former places of the folder `out`, which version 1.5 kept in a file.
Result<void> storeOutputLocations(const Upgrade &upgrade);
/// Applies upgradedSettings() to the workspace's settings.
Result<void> convertStoredSettings(const Upgrade &upgrade);
/// Gives each job its version, and ends those that cannot go on as they began.
Result<void> convertStoredJobs(const Upgrade &upgrade);

} // namespace millrace
