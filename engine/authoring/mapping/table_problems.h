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

/// Writes the steps of a table again, in the present form. Version 1.1 gave a dragged field the
/// index of its first item without asking, so a source loses that index, unless the table shows
/// that it was meant. `connector` contains `transformer`. Fails like writeTable(), and if only a
/// loop that misses segments is left, which the user has to replace.
Result<void> updateTable(PropertyTree &transformer, const PropertyTree &connector);

/// The answers to the problem `ambiguous-target`.
enum class MeantItem { Matching, First };

/// Rewrites the rows that `problem` names, so that they change the `meant` item. Fails with
/// NotFound if there are none, and otherwise like writeTable().
Result<void> confirmTarget(PropertyTree &transformer, const Diagnostic &problem, MeantItem meant);

/// Makes the source's `transformer` compare the header of each batch with `titles`, which may
/// differ from its Column names. Fails if they are too few, look like data, or have those in
/// another order.
Result<void> recordTitles(PropertyTree &transformer, const QStringList &titles);

} // namespace millrace::authoring::mapping
