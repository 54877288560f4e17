// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds mapping tables that can lose a value, and updates them. Thread-safe.

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace::authoring::mapping {

/// Returns the problems of the tables in the document of a channel.
std::vector<ChannelProblem> checkTables(const PropertyTree &channel);

/// Writes the steps of a table again, with the present generator and settings. `connector` contains
/// `transformer`. Fails like writeTable().
Result<void> updateTable(PropertyTree &transformer, const PropertyTree &connector);

/// Makes the source's `transformer` compare the header of each batch with `titles`, which may
/// differ from its Column names. Fails if they are too few, look like data, or have those in
/// another order.
Result<void> recordTitles(PropertyTree &transformer, const QStringList &titles);

} // namespace millrace::authoring::mapping
