// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// What generateStatement() writes.
enum class StatementKind { Select, Insert };

/// Asks for a table and then for its columns, and sets the setting `key` to SQL or a script for
/// them. `catalog` is the result of ScriptDatabase::listColumns(). Fails with NotFound if there are
/// no tables or an answer is unknown. Thread-safe.
Result<ActionOutcome> generateStatement(StatementKind kind, const QByteArray &key,
                                        const ActionRequest &request,
                                        const std::vector<ValueList> &catalog);

} // namespace millrace
