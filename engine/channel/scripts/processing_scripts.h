// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Runs a channel's own and the global preprocessor and postprocessor. A script failure is returned
/// in the outcome and published as an error event. Can be called from any of the channel's threads.

#include "engine/channel/compiled_channel.h"

namespace millrace {

/// Runs the global preprocessor, then the channel's on its result. The value is the new message, or
/// nothing if neither returned one.
ScriptOutcome<std::optional<QByteArray>> runPreprocessors(const CompiledChannel &compiled,
                                                          ScriptContext &context,
                                                          const QByteArray &message);

/// Runs the channel's postprocessor, then the global one, which receives the first result as
/// `response` and may replace it.
ScriptOutcome<std::optional<Response>> runPostprocessors(const CompiledChannel &compiled,
                                                         ScriptContext &context);

} // namespace millrace
