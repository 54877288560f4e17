// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/worker_pool.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/destination_chain.h"
#include "engine/channel/processing_context.h"
#include "engine/channel/response_selector.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace millrace {

class QueueBuffer;

/// Takes one message through its channel, from storing it to selecting the response. Progress is
/// committed in these transactions (see docs/reference/message_processing.md):
///
/// - T1: the received message
/// - T2: the result of the source filter and transformer
/// - T3: the result of each destination
/// - T4: the postprocessor's result and the processed flag
/// - T5: the delivery of the reply
///
/// A chain is a list of destinations that run one after another. Suppose that destinations 1 and 2
/// form one chain, and 3 another. T2 inserts the rows of 1 and 3 as RECEIVED. When destination 1 is
/// done, its T3 stores the result and inserts the row of destination 2. So an unfinished chain
/// always has exactly one row that is RECEIVED or PENDING, and after a crash resume() continues
/// from those rows.
///
/// An interrupted message can be resumed after any commit. Script and send failures are recorded in
/// the message. A returned error means that the message could not be stored (Io) or was halted
/// (Stopped) and remains as last committed.
///
/// An instance handles one message on one thread. All chains but the last run on the worker pool.
class MessageProcessor
{
public:
    /// `compiled` and `pool` must outlive this object. For `crashCount`, see runWithCrashLimit().
    MessageProcessor(const CompiledChannel &compiled, WorkerPool &pool, std::stop_token stop,
                     std::shared_ptr<CrashCount> crashCount = {});

    /// Gives a new message its ID and extracts its attachments. Nothing is stored yet. Continue
    /// with run(), enqueue() or submitToQueue().
    Result<void> create(RawMessage raw);
    /// Returns whether the message has failed before processing, in which case it need not be
    /// queued.
    bool hasFailed() const { return !m_inputError.isEmpty(); }
    /// Adds changes to T1, before the source's connector message is inserted.
    using WhenReceived = std::function<void(ConnectorMessage &source, WriteBatch &batch)>;
    void setWhenReceived(WhenReceived function) { m_whenReceived = std::move(function); }

    /// Stores and processes the new message. After an error it must not be acknowledged. A halt
    /// leaves it unprocessed and without a response.
    Result<void> run();
    /// Called by the store's writer, in commit order, once a message is stored.
    using WhenStored = std::function<void(ConnectorMessage source)>;
    /// Stores the new message for the source queue and selects its response. A queue thread
    /// continues with process(). A repaired message goes to the end of `queue`, if that is given.
    Result<void> enqueue(const WhenStored &whenStored, QueueBuffer *queue = nullptr);
    /// Like enqueue(), but selects no response. The message is added to `commits`, for which the
    /// caller must wait, so that many messages can share a sync and keep their order.
    void submitToQueue(const WhenStored &whenStored, PendingCommits &commits);

    /// Processes a stored RECEIVED message from the preprocessor on. No response is returned,
    /// and the results may not be on disk yet.
    Result<void> process(ConnectorMessage received);
    /// Resumes the chains of a message whose source has finished. Selects a response unless one is
    /// stored.
    Result<void> resume(const Message &unfinished);
    /// Runs the response transformers of the PENDING destinations of a processed message.
    Result<void> finishPending(const Message &processed);

    /// Returns the response for the sender, if any, after run(), enqueue() or resume().
    const std::optional<Response> &response() const { return m_response; }
    /// Returns the source's message with the maps of all destinations.
    ConnectorMessage mergedMessage() const;
    const ConnectorMessage &source() const { return m_source; }

    /// Adds a warning to the stored message. Does not wait for the commit.
    void storeReplyWarning(const Diagnostic &warning);
    /// Records the delivery of the reply. The caller must wait for the returned commits.
    PendingCommits storeDelivery(const Delivery &delivery);
    /// Fails with Stopped or Io unless this object has processed the message to its end.
    Result<void> checkFinished() const;

private:
    Result<MessageId> chooseId() const;
    void createContext(MessageId id, const RawMessage &raw);
    void createSource(MessageId id, RawMessage &raw);
    Result<void> collectAttachments(RawMessage &raw);
    Result<void> extractAttachments(const RawMessage &raw);
    void storeReceived(PendingCommits::Sync sync, const WhenStored &whenStored = {});

    Result<void> processStored();
    void runSourceStage();
    bool runPreprocessor();
    void transformSource(const Diagnostics &knownWarnings, const Value &receivedSet);
    void recordSourceDamage();
    void storeSourceResult(const Diagnostics &knownWarnings);
    void storeSourceStatus(WriteBatch &batch, const Diagnostics &knownWarnings);
    void failSource(const QString &error);
    void addSourceFailure(WriteBatch &batch, const QString &error, const SourceLocation &location);

    void beginChains(const std::vector<MetaDataId> &set);
    void runChains();

    void finish();
    bool runPostprocessor(ConnectorMessage &merged);
    void markProcessed(WriteBatch &batch, const ConnectorMessage &merged);
    void judgeReply(const ConnectorMessage &merged);
    void storeFailureOfSource(WriteBatch &batch);
    void reportFailureToSender() const;
    void selectResponse();
    void storeUnsentResponse();

    // In message_recovery.cpp, with resume() and finishPending().
    void takeStored(const Message &stored);
    void resumeChains(const Message &stored, const std::vector<MetaDataId> &set);
    void skipGoneDestination(ConnectorMessage message, ChainRun &rest);
    void failBehindDeletedRows(const Message &stored, const std::vector<MetaDataId> &set);

    void storeNewWarnings(WriteBatch &batch, const Diagnostics &known);
    bool overwrites() const;
    bool areChainsComplete() const;
    bool needsSourceCommitted() const;
    bool isSyncLeftToSender() const;
    std::vector<const ConnectorMessage *> destinationMessages() const; ///< In chain order.
    Message wholeMessage() const;
    std::vector<MetaDataId> destinationSet() const;
    bool halted() const { return m_processing.stop.stop_requested(); }
    /// Returns whether the result of the script that has just run is to be left for recovery.
    bool isInterrupted() const { return halted() && m_abandonment.isEmpty(); }

    const CompiledChannel &m_compiled;
    WorkerPool &m_pool;
    ProcessingContext m_processing;
    PendingCommits m_pending;
    ConnectorMessage m_source;
    std::vector<Attachment> m_attachments; ///< Extracted, to be stored in T1.
    QString m_inputError; ///< If set, T1 stores the message with this error.
    std::optional<Reprocessing> m_reprocessing;
    std::optional<MessageOrigin> m_origin;
    WhenReceived m_whenReceived; ///< May be null.
    std::shared_ptr<std::atomic<Routing>> m_routing; ///< See RawMessage::routing.
    std::optional<BatchPosition> m_batchPosition; ///< Set while it remains to be stored.
    DuringOutage m_duringOutage = DuringOutage::Refuse;
    std::optional<std::vector<MetaDataId>> m_chosenDestinations;
    std::vector<ChainRun> m_chains;
    /// The destinations' connector messages that are not in `m_chains`.
    std::vector<ConnectorMessage> m_ended;
    /// Destinations whose connector message a user deleted while processing was interrupted.
    std::vector<MetaDataId> m_deleted;
    std::optional<Response> m_response;
    bool m_isSenderWaiting = false; ///< Whether a reply is selected after T4, and is sent.
    QString m_replyError; ///< If set, the sender gets this error instead of a damaged reply.
    bool m_finished = false; ///< Whether T4 has been submitted.
    QString m_abandonment; ///< See ScriptContext::abandonment.
};

} // namespace millrace
