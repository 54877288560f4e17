// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Runs the query of a Database Reader in a transaction that is rolled back, and returns its first
/// rows as the messages that the reader would make. The post-process statement does not run.
///
/// Fails with Invalid unless the query is one SELECT without variables, with NotFound if it gives
/// no row, and with the errors of the database. Blocks; thread-safe.
Result<ActionOutcome> fetchSampleRows(const ActionRequest &request);

} // namespace millrace
