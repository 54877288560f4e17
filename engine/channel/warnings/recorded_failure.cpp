// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/recorded_failure.h"

#include "engine/channel/faults/error_events.h"
#include "engine/channel/warnings/warning_policy.h"

namespace millrace {

void storeAsFailed(const CompiledChannel &compiled, ConnectorMessage row, MessageStatus stored,
                   const Diagnostics &causes, WriteBatch &batch)
{
    row.status = MessageStatus::Error;
    // A repair leaves a routed message to its target, which knows nothing of this failure.
    if (row.sendResult == SendResult::Routed)
        row.sendResult = SendResult::Accepted;
    row.setError(ErrorKind::Processing, failureText(causes));
    batch.storeErrors(row, ErrorKind::Processing);
    batch.updateStatus(row, stored);

    logFailure(compiled, row, row.processingError);
    publishError(compiled, row,
                 row.isSource() ? ErrorEventType::Transformer
                                : ErrorEventType::DestinationConnector,
                 row.processingError);
    if (!compiled.storage.enabled)
        compiled.unstoredFailures->note(row);
}

} // namespace millrace
