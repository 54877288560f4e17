// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reports processing errors to the event bus (for alerts) and the log. The functions are
/// thread-safe, do not block and cannot fail. `error` is the full text as stored with the message.

#include "engine/channel/compiled_channel.h"
#include "engine/model/monitoring/event.h"

namespace millrace {

/// Publishes an error in processing `message`.
void publishError(const CompiledChannel &compiled, const ConnectorMessage &message,
                  ErrorEventType type, const QString &error);
/// Publishes an error of the channel itself, such as a failed deploy script.
void publishError(const CompiledChannel &compiled, ErrorEventType type, const QString &error);
/// Publishes a source connector error that belongs to no stored message.
void publishSourceError(const CompiledChannel &compiled, const QString &error);

/// Publishes and logs the warnings of `message`, except for those that are already `known`.
void reportWarnings(const CompiledChannel &compiled, const ConnectorMessage &message,
                    const Diagnostics &known = {});

/// Logs that a message ended in ERROR or that its postprocessor failed. Call once per message, not
/// per attempt.
void logFailure(const CompiledChannel &compiled, const ConnectorMessage &message,
                const QString &error);
/// Logs that a message could not be sent and will be retried from the queue.
void logQueued(const CompiledChannel &compiled, const ConnectorMessage &message,
               const QString &error);
/// Logs that a queue has sent a message that has a ConnectorMessage::retried.
void logRecovered(const CompiledChannel &compiled, const ConnectorMessage &message);

/// Adds a warning to the event log, with the channel and one further attribute.
void publishWarningEvent(const CompiledChannel &compiled, const QString &name,
                         const QString &attribute, const QString &value);

} // namespace millrace
