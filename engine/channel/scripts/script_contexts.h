// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds the ScriptContext for each kind of channel script. A context refers to the arguments,
/// which must outlive it. The functions cannot fail and can be called from any thread.

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"
#include "engine/channel/warnings/send_checks.h"
#include "engine/script/script_context.h"

namespace millrace {

/// Returns the context for a script that works on `message`. Its `router` waits for `pending`
/// first, because routing is an external effect. `whole` is set for a postprocessor.
ScriptContext scriptContext(const CompiledChannel &compiled, ConnectorMessage &message,
                            const ProcessingContext &processing, PendingCommits &pending,
                            const Message *whole = nullptr);
/// Sets ScriptContext::warnLater for a script of `connector`, if its message is stored for good.
void allowLateWarnings(ScriptContext &context, const CompiledChannel &compiled,
                       const ProcessingContext &processing, MetaDataId connector);
/// Returns the context for a source connector's script, which has no message yet. Its warnings are
/// logged, and added to `unstored`.
ScriptContext readerScriptContext(const CompiledChannel &compiled, const std::stop_token &halted,
                                  ConnectorMessage *unstored = nullptr);
/// Makes `context` look for words such as `undefined` in what a reader's `script` routes or sends.
/// Returns the finder for the messages that the script returns.
WordFinder watchOutputOfReader(ScriptContext &context, const CompiledChannel &compiled,
                               const QByteArray &script);
/// Returns the context for the deploy and undeploy scripts.
ScriptContext lifecycleScriptContext(const CompiledChannel &compiled,
                                     const std::stop_token &halted);
/// Returns the context for a script that runs before a message is stored, such as a batch script.
/// Its warnings are added to `unstored`, and logged unless that has a message ID.
ScriptContext scriptContext(const CompiledChannel &compiled,
                            std::shared_ptr<const MessageTrail> sender,
                            ConnectorMessage *unstored = nullptr);
/// Returns the `router` of a global script. It stops `scripts` if `trail` is
/// halted. It logs a failure.
ScriptRouter scriptRouter(ConnectorHost *host, ScriptPool &scripts,
                          const std::shared_ptr<const MessageTrail> &trail);

/// Returns the global channel, global and configuration maps.
ScriptMaps sharedMaps(const CompiledChannel &compiled);

} // namespace millrace
