// SPDX-License-Identifier: GPL-3.0-or-later
// How a MessageProcessor continues a message that a crash or a halt has interrupted. recovery.cpp
// finds these messages.
#include "engine/channel/message_processor.h"

#include "engine/base/literals.h"
#include "engine/channel/destination.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/faults/unfinished_message.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/model/message/run_record.h"

#include <algorithm>

namespace millrace {

Result<void> MessageProcessor::resume(const Message &unfinished)
{
    takeStored(unfinished);
    if (!m_source.damage.isEmpty() && m_source.status != MessageStatus::Error)
        failSource(m_source.damage);

    const std::vector<MetaDataId> set = destinationSet();
    resumeChains(unfinished, set);
    failBehindDeletedRows(unfinished, set);
    RETURN_IF_ERROR(m_pending.waitForAll());

    runChains();
    finish();
    if (!answersSender(m_compiled.sourceSettings, m_source))
        storeUnsentResponse();
    else if (m_finished && !m_source.response && m_source.damage.isEmpty())
        selectResponse();
    RETURN_IF_ERROR(m_pending.waitForAll());
    return checkFinished();
}

Result<void> MessageProcessor::finishPending(const Message &processed)
{
    takeStored(processed);
    m_processing.mayBeProcessed = true;
    resumeChains(processed, {}); // The chains have ended, so no further destination is started.
    runChains();
    m_finished = areChainsComplete();
    RETURN_IF_ERROR(m_pending.waitForAll());
    return checkFinished();
}

void MessageProcessor::takeStored(const Message &stored)
{
    m_processing.messageId = stored.messageId;
    m_processing.lateWarnings = m_compiled.lateWarnings->of(m_processing.messageId);
    for (const ConnectorMessage &message : stored.connectorMessages) {
        if (message.isSource())
            m_source = message;
        else
            m_ended.push_back(message);
    }

    // A connector message has no RunRecord if there was no need to store one, or if it was still in
    // the journal during an upgrade.
    for (ConnectorMessage &row : m_ended) {
        if (!row.run && m_source.run && row.status == MessageStatus::Received)
            editRun(row) = recordForNext(*m_source.run);
    }
    m_processing.storage = storageToFinish(m_compiled, m_source);
    m_source.revision = m_compiled.config.revision; // For the destinations that are yet to come.
}

// Resumes each chain at its RECEIVED or PENDING destination. The channel may have been edited
// since, so the chains are reconstructed from the message: `set` lists the destinations in chain
// order, and the first destination of each chain has a stored connector message.
void MessageProcessor::resumeChains(const Message &stored, const std::vector<MetaDataId> &set)
{
    const auto hasBegun = [&stored](MetaDataId id) {
        return connectorAt(stored, id) || wasDeletedAt(stored, id);
    };
    for (ConnectorMessage &message : std::exchange(m_ended, {})) {
        if (message.status != MessageStatus::Received && message.status != MessageStatus::Pending) {
            m_ended.push_back(std::move(message));
            continue;
        }

        Destination *const destination = enabledDestination(m_compiled, message.metaDataId);
        recordInterruptedSend(message, destination);

        ChainRun run;
        if (destination)
            run.destinations.push_back(destination);
        if (auto next = std::ranges::find(set, message.metaDataId); next != set.end()) {
            while (++next != set.end() && !hasBegun(*next)) {
                if (Destination *later = enabledDestination(m_compiled, *next))
                    run.destinations.push_back(later);
            }
        }

        if (destination)
            run.messages.push_back(std::move(message));
        else
            skipGoneDestination(std::move(message), run);
        if (!run.messages.empty())
            m_chains.push_back(std::move(run));
    }
}

// Fails `message` and begins `rest` in one transaction, so that a crash cannot end the chain here.
void MessageProcessor::skipGoneDestination(ConnectorMessage message, ChainRun &rest)
{
    const MessageStatus previous = std::exchange(message.status, MessageStatus::Error);
    const QString reason =
        u"The message was interrupted, and its destination has since been disabled or removed. "_s
        + (previous == MessageStatus::Pending
               ? u"It was sent, but its response was not processed."_s
               : u"Check whether it arrived before you send it again."_s);
    message.setError(ErrorKind::Processing, reason);
    message.responseMap.insert(responseMapKey(message.metaDataId),
                               Response{MessageStatus::Error, {}, reason, reason});
    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::Destination);
    batch.storeErrors(message, ErrorKind::Processing);
    batch.updateStatus(message, previous);
    if (!rest.destinations.empty()) {
        ConnectorMessage &next = rest.messages.emplace_back(
            nextConnectorMessage(message, m_source, *rest.destinations.front()));
        next.damage = message.damage;
        storeAsReceived(batch, next);
    }

    m_pending.submit(std::move(batch), m_processing.durability);
    logFailure(m_compiled, message, reason);
    publishError(m_compiled, message, ErrorEventType::DestinationConnector, reason);
    m_ended.push_back(std::move(message));
}

// While a chain is halted, a user can delete the connector message of its next destination. Later
// destinations may need the response of that destination, so they fail instead of running without
// it.
void MessageProcessor::failBehindDeletedRows(const Message &stored,
                                             const std::vector<MetaDataId> &set)
{
    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::Destination);
    bool isBehindDeleted = false;
    for (const MetaDataId id : set) {
        const bool wasDeleted = wasDeletedAt(stored, id);
        if (wasDeleted)
            m_deleted.push_back(id);
        if (wasDeleted || connectorAt(stored, id)) {
            isBehindDeleted = wasDeleted;
        } else if (const Destination *destination = enabledDestination(m_compiled, id);
                   destination && isBehindDeleted) {
            const QString reason = u"The message was interrupted at an earlier destination of this "
                                   "chain, and has been deleted there."_s;
            m_ended.push_back(failUnreached(m_source, *destination, reason, batch));
        }
    }
    if (!batch.isEmpty())
        m_pending.submit(std::move(batch), m_processing.durability);
}

} // namespace millrace
