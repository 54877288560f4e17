// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"

namespace millrace {

/// Returns the name of each `$name` in the settings of `destination` that is a variable, because
/// something in `channel` sets it. Any other, such as the `$ref` of JSON, is text. Reentrant.
QByteArrayList bareVariablesOf(const ConnectorConfig &destination, const ChannelConfig &channel,
                               const ChannelServices &services);

} // namespace millrace
