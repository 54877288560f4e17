// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes a channel take one message for each row of CSV. Thread-safe.

#include "engine/authoring/mapping/table.h"
#include "engine/base/ids.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Returns whether the source of `channel` reads CSV that a batch would split into the rows which
/// `connector` gets.
bool maySplitIntoRows(const PropertyTree &channel, MetaDataId connector);

/// Turns on Process Batch, by record. `titles` are those of the header row, or none if there is no
/// such row. Each batch is compared with them. They become the Column names wherever the rows
/// arrive, with an underscore for what XML does not allow in a name, and the tables follow. Fails
/// like writeTable(), and changes nothing then.
Result<void> splitIntoRows(PropertyTree &channel, const QStringList &titles);

/// Returns the expectedHeader() of the source's batches, with an empty text for each column that
/// `channel` neither reads, nor changes in place, nor sends on.
QStringList mappedTitles(const PropertyTree &channel);

} // namespace millrace::authoring::mapping
