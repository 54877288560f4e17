// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/validation/problem_report.h"

namespace millrace {

/// Returns each `$word` in the content of `destination` that nothing in `channel` is known to set,
/// such as the `$ref` of JSON, and adds a warning for it to `report`. Reentrant.
QByteArrayList reportLiteralWords(const ConnectorConfig &destination, const ConnectorType &type,
                                  const ChannelConfig &channel, const ChannelServices &services,
                                  ProblemReport &report);

} // namespace millrace
