// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Implements Test Connection for a file connector in `mode`. Logs in and lists the directory, or
/// for a destination its nearest existing parent. Asks whether to trust an unknown or changed SSH
/// host key.
Result<ActionOutcome> testFileConnection(const ActionRequest &request, ConnectorMode mode);

} // namespace millrace
