// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"

namespace millrace {

/// Returns the settings with which a stored message is finished. They are the channel's, unless
/// its storage mode has since become too weak for the rows that exist. For example, Disabled would
/// not record that a message from the source queue has been sent, nor find its attachments.
StorageSettings storageToFinish(const CompiledChannel &compiled, const ConnectorMessage &stored);

/// Returns why a message could not be finished: Stopped after a halt, and otherwise Io.
Error unfinishedError(const ProcessingContext &processing);

/// Updates the send result of a connector message that recovery has found. No commit says that a
/// send has begun, so a RECEIVED one may have arrived. `destination` is null if it is gone.
void recordInterruptedSend(ConnectorMessage &row, const Destination *destination);

/// Gives up on a stored message that cannot be finished: sets it to ERROR with `reason`, and raises
/// an error event. A source's connector message stands for the whole message, which then fails
/// wherever its processing stopped.
///
/// Runs no script and no parser. Fails with the store's error. Thread-safe.
Result<void> failUnfinished(const CompiledChannel &compiled, const ConnectorMessage &message,
                            const QString &reason);

/// Warns on a message whose processing has broken off while the channel goes on with newer ones.
/// Does nothing unless it is stored and unfinished. A failure is logged. Thread-safe.
void warnIfLeftUnfinished(const CompiledChannel &compiled, MessageId id);

} // namespace millrace
