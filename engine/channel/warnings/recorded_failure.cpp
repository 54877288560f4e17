// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/recorded_failure.h"

#include "engine/channel/faults/error_events.h"
#include "engine/channel/warnings/warning_policy.h"
#include "engine/model/diagnostics/diagnostic_table.h"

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

void storeLateRejection(const CompiledChannel &compiled, const Diagnostic &warning,
                        ConnectorMessage row, WriteBatch &batch)
{
    if (row.status != MessageStatus::Sent) // It has failed already, or is being sent again.
        return;

    if (!compiled.warningPolicy.isOff(warning)) {
        const Diagnostics known = row.warnings;
        row.addWarning(warning);
        batch.storeWarnings(row);
        reportWarnings(compiled, row, known);
    }
    if (compiled.warningPolicy.failing({warning}, WarningReach::Itself).isEmpty()) {
        row.addUnconfirmedReason(UnconfirmedReason::IgnoredNack);
        return batch.updateUnconfirmedReason(row);
    }
    row.sendResult = SendResult::Refused;
    storeAsFailed(compiled, std::move(row), MessageStatus::Sent, {warning}, batch);
}

void forgetFailuresOfSend(ConnectorMessage &row)
{
    const bool hasRouteFailedBefore = row.doubt == UnconfirmedReason::FailedRouting;
    row.warnings.removeIf([hasRouteFailedBefore](const Diagnostic &each) {
        return each.type().reach == WarningReach::Itself
            && !(hasRouteFailedBefore && each.is("routing-failed"_code));
    });
}

} // namespace millrace
