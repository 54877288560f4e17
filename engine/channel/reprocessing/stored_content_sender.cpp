// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/reprocessing/stored_content_sender.h"

#include "engine/base/check.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/content_removal.h"
#include "engine/channel/destination_chain.h"
#include "engine/channel/faults/unfinished_message.h"
#include "engine/channel/queue/credential_guard.h"
#include "engine/channel/reprocessing/kept_runs.h"
#include "engine/channel/reprocessing/stored_content.h"
#include "engine/channel/reprocessing/takeover.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel/warnings/recorded_failure.h"

namespace millrace {

StoredContentSender::StoredContentSender(const CompiledChannel &compiled, const Message &message,
                                         std::stop_token halted,
                                         std::shared_ptr<CrashCount> crashCount)
    : m_compiled(compiled), m_message(message), m_source(message.connectorMessages.front()),
      m_pending(compiled, halted)
{
    m_processing.messageId = message.messageId;
    m_processing.lateWarnings = compiled.lateWarnings->of(message.messageId);
    m_processing.storage = storageToFinish(compiled, m_source);
    m_processing.durability = compiled.storage.durable ? Durability::Durable : Durability::Relaxed;
    m_processing.stop = halted;
    m_processing.trail = std::make_shared<MessageTrail>(
        MessageTrail{.channelId = compiled.config.id,
                     .halted = std::move(halted),
                     .crashCount = std::move(crashCount),
                     .defersSync = compiled.storage.durable});
}

Result<void> StoredContentSender::send(const QString &inputId)
{
    MILLRACE_CHECK(runOf(m_source).storedSends.size() == 1);
    const MetaDataId id = runOf(m_source).storedSends.front();
    Destination *const destination = enabledDestination(m_compiled, id);
    if (!destination)
        return Error{ErrorCode::Stopped, u"Destination %1 has been disabled or removed"_s.arg(id)};

    MessageTrail trail = *m_processing.trail;
    trail.permitLimit = m_compiled.sourceSettings.processingThreads;
    m_processing.trail = std::make_shared<MessageTrail>(std::move(trail));

    const std::optional<EarlierRun> earlier = earlierContentOf(m_message, id);
    const Message latest = earlier ? withEarlierContent(m_message, *earlier) : m_message;
    m_source = latest.connectorMessages.front();
    m_processing.storage = storageToFinish(m_compiled, m_source);
    ConnectorMessage row = rowWithContentOf(*connectorAt(latest, id), *destination);
    RETURN_IF_ERROR(updateAddress(row, destination->properties(), sharedMaps(m_compiled)));

    WriteBatch batch = newBatch(Transaction::Source);
    batch.reopenDestinations(row.messageId, {id}, unneededAttachments(row, earlier));
    if (earlier)
        RETURN_IF_ERROR(restoreAttachmentsOf(*earlier, row, batch));
    storeStart(row, inputId, std::move(batch));
    RETURN_IF_ERROR(m_pending.waitUntilWritten());

    RETURN_IF_ERROR(runDestination(*destination, std::move(row)));
    return finish();
}

// Returns a new connector message with all that `failed` had when its first send began.
ConnectorMessage StoredContentSender::rowWithContentOf(const ConnectorMessage &failed,
                                                       const Destination &destination) const
{
    MILLRACE_CHECK(isOpenFailure(failed) && failed.sent);
    ConnectorMessage row = nextConnectorMessage(m_source, m_source, destination);
    row.transformed = failed.transformed;
    row.encoded = failed.encoded;
    row.sent = failed.sent;
    row.metaData = failed.metaData;
    row.warnings = failed.warnings;
    row.revision = failed.revision;
    if (failed.sendResult >= SendResult::MayHaveArrived)
        row.sendResult = failed.sendResult;

    const StateBeforeSend state = stateBeforeSend(failed);
    row.connectorMap = state.connectorMap;
    row.channelMap = state.channelMap;
    row.responseMap = state.responseMap;
    row.doubt = state.doubt;
    row.routes = state.routes;
    forgetFailuresOfSend(row);
    // Keep the old date. Otherwise the messages that the transformer has routed would be older than
    // the row, and would be attributed to an earlier run.
    if (row.routes > 0)
        row.receivedDate = failed.receivedDate;

    const RunRecord &failedRun = runOf(failed);
    RunRecord &run = editRun(row);
    run.inputs = failedRun.inputs;
    run.addressDigest = failedRun.addressDigest;
    // After an edit, the user has confirmed the server. A plan does not see the global maps.
    run.credentialsDigest = m_compiled.inputs.editsSince(failedRun.inputs).empty()
        ? failedRun.credentialsDigest
        : digestOfSentCredentials(failedRun);
    run.inexactKeys = failedRun.inexactKeys;
    run.hasInexactMapsAtSend = failedRun.hasInexactMapsAtSend;
    run.addedAttachments = state.addedAttachments;
    run.beforeSend = state;
    run.sourceDamage = failedRun.sourceDamage;
    // The plan has said so, and has not preselected this way.
    if (!m_compiled.warningPolicy.check(contentWarnings(failed)))
        run.contentCheck = ContentCheck::None;
    return row;
}

// Returns the attachments that the response transformer is going to add again.
QStringList StoredContentSender::unneededAttachments(const ConnectorMessage &row,
                                                     const std::optional<EarlierRun> &earlier) const
{
    QStringList unneeded = runOf(m_source).replacedAttachments;
    // An earlier run may have replaced an attachment that the stored content still refers to.
    unneeded.removeIf([&](const QString &id) {
        return row.sent->data.contains(id.toUtf8())
            || isAttachmentNeeded(m_message, {row.metaDataId}, id)
            || (earlier && std::ranges::count(earlier->attachments, id, &KeptAttachment::id) > 0);
    });
    return unneeded;
}

// Afterward, the scripts of `row` see the attachments of its own run, and those of later runs do
// not see the restored ones.
Result<void> StoredContentSender::restoreAttachmentsOf(const EarlierRun &earlier,
                                                       ConnectorMessage &row, WriteBatch &batch)
{
    ASSIGN_OR_RETURN(
        std::vector<Attachment> attachments,
        attachmentsToRestore(*m_compiled.store->openReader(), m_message, earlier, row.sent->data));
    QStringList &hiddenHere = editRun(row).replacedAttachments;
    for (const ConnectorMessage &other : m_message.connectorMessages)
        hiddenHere += runOf(other).addedAttachments;
    for (const KeptAttachment &kept : earlier.attachments)
        hiddenHere.removeAll(kept.id);

    QStringList &hiddenLater = editRun(m_source).replacedAttachments;
    if (const ConnectorMessage *replaced = connectorAt(m_message, row.metaDataId))
        hiddenLater += runOf(*replaced).addedAttachments;
    for (Attachment &attachment : attachments) {
        if (std::ranges::count(m_message.attachments, attachment.id, &AttachmentInfo::id) == 0)
            hiddenLater += attachment.id;
        batch.storeAttachment(row.messageId, std::move(attachment));
    }
    return {};
}

void StoredContentSender::storeStart(const ConnectorMessage &row, const QString &inputId,
                                     WriteBatch batch)
{
    m_source.responseMap.remove(responseMapKey(row.metaDataId));
    if (const MessageStatus stored = m_message.connectorMessages.front().status;
        stored != m_source.status)
        storeRestoredSource(m_source, stored, batch);
    batch.storeRun(m_source);
    batch.storeEarlierAttempts(m_source);
    batch.storeMaps(m_source);
    if (!inputId.isEmpty())
        batch.storeBatchPosition({.firstId = row.messageId, .inputId = inputId});

    batch.insertConnectorMessage(row);
    batch.storeMaps(row);
    storeTransformed(batch, row);
    batch.storeContent(row, ContentType::Sent, row.sent->data);
    batch.storeWarnings(row);
    batch.updateSend(row);
    keepFailuresOpen(m_compiled, m_source, {row.metaDataId}, batch);
    m_pending.submit(std::move(batch), m_processing.durability, DuringOutage::Refuse);
}

Result<void> StoredContentSender::recover()
{
    for (const MetaDataId id : runOf(m_source).storedSends)
        RETURN_IF_ERROR(recoverAt(id));
    return finish();
}

Result<void> StoredContentSender::recoverAt(MetaDataId id)
{
    Destination *const destination = enabledDestination(m_compiled, id);
    const ConnectorMessage *stored = connectorAt(m_message, id);
    if (!stored) {
        // Version 1.3 was going to run this destination after an earlier one of its chain.
        if (destination && !wasDeletedAt(m_message, id)) {
            const ConnectorMessage unreached = nextConnectorMessage(m_source, m_source,
                                                                    *destination);
            failInterrupted(unreached);
        }
        return {};
    }
    if (stored->status != MessageStatus::Received && stored->status != MessageStatus::Pending)
        return {};

    ConnectorMessage row = *stored;
    recordInterruptedSend(row, destination);
    const bool canGoOn = destination
        && (row.status == MessageStatus::Pending || (row.sent && destination->queue()));
    if (canGoOn)
        return runDestination(*destination, std::move(row));
    failInterrupted(std::move(row));
    return {};
}

void StoredContentSender::failInterrupted(ConnectorMessage row)
{
    WriteBatch batch = newBatch(Transaction::Destination);
    if (!connectorAt(m_message, row.metaDataId))
        batch.insertConnectorMessage(row);

    if (row.sendResult >= SendResult::MayHaveArrived) {
        row.sendAttempts = std::max(row.sendAttempts, 1);
        row.setError(
            ErrorKind::Processing,
            u"A repair has begun to send the message again, and its result is not known."_s);
    } else {
        row.setError(ErrorKind::Processing,
                     u"A repair was interrupted before it sent the message."_s);
    }
    for (const EarlierAttempt &attempt : m_source.earlierAttempts) {
        if (attempt.metaDataId == row.metaDataId && attempt.sendResult != SendResult::Routed)
            row.sendResult = std::max(row.sendResult, attempt.sendResult);
    }

    const MessageStatus previous = std::exchange(row.status, MessageStatus::Error);
    batch.storeErrors(row, ErrorKind::Processing);
    batch.updateStatus(row, previous);
    m_pending.submit(std::move(batch), m_processing.durability);
}

Result<void> StoredContentSender::runDestination(Destination &destination, ConnectorMessage row)
{
    const QString key = responseMapKey(row.metaDataId);
    ChainRun run{{&destination}, {std::move(row)}};
    runChain(m_compiled, m_source, run, m_processing, m_pending);
    if (!run.complete) {
        RETURN_IF_ERROR(m_pending.waitForAll());
        return unfinishedError(m_processing);
    }

    if (const ValueMap &responses = run.messages.front().responseMap; responses.contains(key))
        m_source.responseMap.insert(key, responses.value(key));
    return {};
}

Result<void> StoredContentSender::finish()
{
    WriteBatch batch = newBatch(Transaction::Finish);
    if (m_source.damage.isEmpty())
        batch.storeMaps(m_source);
    batch.markProcessed(m_source.messageId);
    batch.resolveEarlierWarnings(m_source);
    removeOnCompletion(m_compiled.config, m_source.messageId, batch);
    m_pending.submit(std::move(batch), m_processing.durability);
    return m_pending.waitForAll();
}

WriteBatch StoredContentSender::newBatch(Transaction transaction) const
{
    return WriteBatch(m_compiled.config.id, m_processing.storage, transaction);
}

} // namespace millrace
