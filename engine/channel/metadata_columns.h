// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Computes the values of custom metadata columns. The functions can be called from any thread.

#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"
#include "engine/script/script_context.h"

#include <vector>

namespace millrace {

/// Looks up each column's variable in the connector, channel, source, global channel, global and
/// configuration maps, in that order. A value that cannot be converted is skipped, with a warning
/// on the message unless it is blank. Null does not erase an earlier value.
void fillMetaDataColumns(ConnectorMessage &message, const std::vector<MetaDataColumn> &columns,
                         const ScriptMaps &maps);

/// Converts `value` to text of at most 255 characters, a number below 10^16, a Boolean or a
/// timestamp. Returns nothing if that is not possible.
std::optional<Value> castMetaData(const Value &value, MetaDataColumnType type);

/// Converts the column values of an imported message, dropping those that cannot be converted.
void castMetaDataColumns(ConnectorMessage &message, const std::vector<MetaDataColumn> &columns);

} // namespace millrace
