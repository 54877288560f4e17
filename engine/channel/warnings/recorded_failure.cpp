// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/recorded_failure.h"

#include "engine/channel/faults/error_events.h"
#include "engine/channel/warnings/warning_policy.h"
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace {

namespace {

void addFailureTo(WriteBatch &batch, ConnectorMessage &row, MessageStatus stored,
                  const Diagnostics &causes)
{
    row.status = MessageStatus::Error;
    row.setError(ErrorKind::Processing, failureText(causes));
    batch.storeErrors(row, ErrorKind::Processing);
    batch.updateStatus(row, stored);
}

void reportRecordedFailure(const CompiledChannel &compiled, const ConnectorMessage &row,
                           const QString &error)
{
    logFailure(compiled, row, error);
    publishError(
        compiled, row,
        row.isSource() ? ErrorEventType::Transformer : ErrorEventType::DestinationConnector, error);
}

void storeLateRejection(const Diagnostic &warning, DiagnosticLevel level, ConnectorMessage row,
                        WriteBatch &batch)
{
    if (row.status != MessageStatus::Sent) // It has failed already, or is being sent again.
        return;

    if (level != DiagnosticLevel::Off) {
        row.addWarning(warning);
        batch.storeWarnings(row);
    }
    if (level != DiagnosticLevel::Fail) {
        row.addUnconfirmedReason(UnconfirmedReason::IgnoredNack);
        return batch.updateUnconfirmedReason(row);
    }
    row.sendResult = warning.is("late-rejection/ambiguous"_code) ? SendResult::MayHaveArrived
                                                                 : SendResult::Refused;
    addFailureTo(batch, row, MessageStatus::Sent, {warning});
}

} // namespace

void storeAsFailed(const CompiledChannel &compiled, ConnectorMessage row, MessageStatus stored,
                   const Diagnostics &causes, WriteBatch &batch)
{
    // A repair leaves a routed message to its target, which knows nothing of this failure.
    if (row.sendResult == SendResult::Routed)
        row.sendResult = SendResult::Accepted;
    addFailureTo(batch, row, stored, causes);
    reportRecordedFailure(compiled, row, row.processingError);
    if (!compiled.storage.enabled)
        compiled.unstoredFailures->note(row);
}

void recordLateRejection(const CompiledChannel &compiled, const ConnectorConfig &destination,
                         MessageId id, const Diagnostic &warning)
{
    ConnectorMessage named;
    named.messageId = id;
    named.metaDataId = destination.metaDataId;
    named.connectorName = destination.name;
    named.warnings = {warning};
    const DiagnosticLevel level = compiled.warningPolicy.levels().levelOf(warning);
    if (level == DiagnosticLevel::Fail)
        reportRecordedFailure(compiled, named, failureText({warning}));
    else if (level == DiagnosticLevel::Warn)
        reportWarnings(compiled, named);
    if (!compiled.storage.enabled)
        return;

    // The thread that has sent the message may not have stored its status yet. The entry can
    // outlast the channel, so it holds only values.
    compiled.lateWarnings->of(id)->add({compiled.store,
                                        compiled.storage,
                                        {compiled.config.id, id, destination.metaDataId},
                                        warning,
                                        std::bind_front(storeLateRejection, warning, level)});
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
