// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"
#include "engine/model/message/run_record.h"

namespace millrace {

/// Implements ReprocessWay::StoredContent for one destination of a processed message.
///
/// The first commit replaces the failed connector message by a RECEIVED one with the same Sent
/// content, or with that of earlierContentOf(). DestinationProcessor sends or queues that, and the
/// last commit marks the message as processed again. No other connector runs, and neither does the
/// postprocessor.
///
/// A returned error means that the message remains as last committed. An instance handles one
/// message on one thread.
class StoredContentSender
{
public:
    /// The source of `message` has the record of this run, which names the destination in
    /// RunRecord::storedSends. `compiled` and `message` must outlive this object.
    StoredContentSender(const CompiledChannel &compiled, const Message &message,
                        std::stop_token halted, std::shared_ptr<CrashCount> crashCount = {});

    /// Sends the content, and records `inputId` as RawMessage does. The caller must hold a
    /// processing permit. Fails with NotFound if the failure has been deleted or resolved, with
    /// Stopped if the destination is gone or the channel was halted, and like updateAddress().
    Result<void> send(const QString &inputId);
    /// Finishes the message after a crash or a halt. A send that may have begun is repeated only by
    /// a queue. Otherwise it becomes a failure, and the user decides whether to risk a duplicate.
    Result<void> recover();

private:
    ConnectorMessage rowWithContentOf(const ConnectorMessage &failed,
                                      const Destination &destination) const;
    QStringList unneededAttachments(const ConnectorMessage &row,
                                    const std::optional<EarlierRun> &earlier) const;
    Result<void> restoreAttachmentsOf(const EarlierRun &earlier, ConnectorMessage &row,
                                      WriteBatch &batch);
    void storeStart(const ConnectorMessage &row, const QString &inputId, WriteBatch batch);
    Result<void> recoverAt(MetaDataId id);
    void failInterrupted(ConnectorMessage row);
    Result<void> runDestination(Destination &destination, ConnectorMessage row);
    Result<void> finish();
    WriteBatch newBatch(Transaction transaction) const;

    const CompiledChannel &m_compiled;
    const Message &m_message;
    ConnectorMessage m_source;
    ProcessingContext m_processing;
    PendingCommits m_pending;
};

} // namespace millrace
