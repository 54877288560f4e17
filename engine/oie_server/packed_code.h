// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Stores the version of a channel that a server has. The functions do no I/O and are thread-safe.

#include "engine/model/config/channel_code.h"

namespace millrace::oie {

/// Returns a `<channel>`, the libraries that it gets and the global scripts, compressed.
QByteArray packCode(const PropertyTree &channel, const std::vector<CodeTemplateLibrary> &libraries,
                    const ChannelScripts &globalScripts);
/// Reverses packCode(). Fails if `packed` is empty, or if Millrace cannot read the channel.
Result<ChannelCode> unpackCode(const QByteArray &packed);

} // namespace millrace::oie
