// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/fair_semaphore.h"
#include "engine/base/worker_pool.h"
#include "engine/channel/channel_builder.h"
#include "engine/channel/faults/store_outage.h"
#include "engine/channel/hosting/source_switch.h"
#include "engine/channel/monitoring/published_state.h"
#include "engine/channel/processing_context.h"
#include "engine/channel/queue/awaited_inputs.h"
#include "engine/channel/queue/source_queue.h"
#include "engine/model/monitoring/channel_state.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <set>
#include <stop_token>

namespace millrace {

class CrashCount;
class MessageProcessor;

/// A deployed channel. Admits messages according to its state and Max Processing Threads, and
/// starts and stops its connectors and queues. MessageProcessor does the processing.
///
/// Lifecycle methods must be called one at a time (see ChannelTasks). The dispatch methods,
/// interrupt() and the getters are thread-safe. See docs/internals/threading.md.
class Channel
{
public:
    /// Compiles `config` with buildChannel() and passes the result to open(). Fails like open().
    static Result<std::unique_ptr<Channel>> build(const ChannelConfig &config,
                                                  const ChannelServices &services,
                                                  SharedMap &globalChannelMap);
    /// Opens the channel's tables and returns the channel, stopped. Fails with Invalid, describing
    /// the first error in `build`, or with the store's error.
    static Result<std::unique_ptr<Channel>> open(ChannelBuild build);
    ~Channel();

    /// Starts the destinations, recovers unfinished messages, then starts the queues and the
    /// source. On failure the channel is stopped again and the error names the part that failed.
    /// If its input keeps crashing the engine, it becomes PAUSED instead; see crashProblem().
    Result<void> start();
    /// Like start(), but leaves the source stopped.
    Result<void> startPaused();
    /// Ends all work that the channel begins by itself: stops the source, waits for messages in
    /// progress and stops the queues. It remains STOPPING and admits Awaited messages until stop().
    void drain();
    /// Drains the channel, then stops the destinations.
    /// Turns into a halt if the database stays unavailable.
    void stop();
    /// Interrupts running scripts, sends, waits and start(), without blocking. The channel cannot
    /// start again until halt() is called. Messages keep their last committed state.
    void interrupt();
    /// Interrupts all processing and stops the channel.
    void halt();
    /// Stops the source only. Fails with Invalid unless the channel is STARTED.
    Result<void> pause();
    /// Restarts the source. Fails with Invalid unless the channel is PAUSED, or with the source's
    /// error, leaving the channel PAUSED.
    Result<void> resume();
    /// Starts one connector; for the source this is resume(). Fails with Invalid unless the channel
    /// is STARTED or PAUSED, or NotFound if there is no such enabled destination.
    Result<void> startConnector(MetaDataId metaDataId);
    /// Stops one connector; for the source this is pause(). Fails like startConnector(), and with
    /// Invalid for a destination that has no queue to hold its messages.
    Result<void> stopConnector(MetaDataId metaDataId);
    /// Makes start() and startPaused() leave these destinations stopped, if they have a queue.
    void keepStopped(std::set<MetaDataId> destinations) { m_keptStopped = std::move(destinations); }
    /// Calls DestinationQueue::retryNow(). Fails like stopConnector(), and with Invalid if the
    /// destination is stopped. Thread-safe.
    Result<void> retryQueue(MetaDataId metaDataId) const;
    /// Resets the queue's GiveUpLimit, and then acts like retryQueue(). Can also fail with the
    /// store's error.
    Result<void> continueQueue(MetaDataId metaDataId) const;
    /// Runs the deploy script. Fails with Script if it throws or is interrupted.
    Result<void> runDeployScript();
    /// Runs the undeploy script. A failure is logged and published as an error event.
    void runUndeployScript();

    /// The states in which a message is admitted. Normal needs a running source. Forced, for
    /// messages sent by the user, is also admitted while paused. NextOfBatch continues a batch or
    /// poll in progress and is admitted even while the channel is stopping.
    /// Awaited is a routed message without which the channel's start or stop cannot finish.
    /// Source is what the channel's own source has read, which a stop waits for like a pause.
    enum class Admission { Normal, Forced, NextOfBatch, Awaited, Source };
    class ActiveDispatch;
    /// Keeps the channel open for NextOfBatch messages while the result exists. Does not block.
    /// Fails with Stopped if the channel's state does not allow `admission`.
    Result<std::shared_ptr<ActiveDispatch>> admit(Admission admission);
    /// Processes one message on the calling thread, without splitting it. An error (such as
    /// Stopped, Busy or Io) means that it was not stored and must not be acknowledged.
    ///
    /// If the source queue is turned off but holds messages, this one waits until they are done.
    /// After `maxWait`, it is stored behind them instead, if the settings allow its response then.
    /// The work counts for `crashCount`, which may be null.
    Result<DispatchResult> dispatch(RawMessage raw, Admission admission,
                                    std::optional<std::chrono::milliseconds> maxWait = {},
                                    const std::shared_ptr<CrashCount> &crashCount = {});
    /// Like dispatch(), but splits the payload if Process Batch is on; a batch is never Forced.
    /// Also fails with Invalid or Script if splitting fails.
    Result<DispatchResult> dispatchPayload(RawMessage raw, Admission admission);
    /// Like dispatchPayload(), but reads the content from `payload`.
    Result<DispatchResult> dispatchStream(RawMessage envelope, ByteSource &payload,
                                          const StreamOptions &options);
    /// Runs StoredContentSender::send() in turn with the new messages, even if the channel is
    /// paused. Also fails with Stopped if it is stopped.
    Result<void> sendStoredContent(const Message &message, const QString &inputId);
    /// Implements ConnectorContext::dispatchAll().
    Result<void> dispatchAll(const ConnectorContext::Fetch &fetch);
    /// Implements ConnectorContext::dispatchSeries().
    Result<void> dispatchSeries(const ConnectorContext::Series &series);

    /// Stops the source for `reason`, or ends that if it is empty; see SourceSwitch. Thread-safe.
    void holdSource(const QString &reason) { m_source.setHold(reason); }
    /// Returns why the source does not run even if the channel is STARTED, or an empty string.
    QString sourceHold() const { return m_source.problem(); }
    /// Returns an explanation if crashes keep the channel PAUSED until resume(), or an empty
    /// string.
    QString crashProblem() const;

    ChannelState state() const { return m_state; }
    const ChannelConfig &config() const { return m_compiled.config; }
    const CompiledChannel &compiled() const { return m_compiled; }
    Timestamp lastMessageDate() const { return m_lastMessageDate; }
    /// Returns the token that the next interrupt() triggers.
    std::stop_token haltToken();
    /// Returns when recovery began its current message, or nothing if it is not running.
    std::optional<std::chrono::steady_clock::time_point> recoveringSince() const;
    /// Returns the number of dispatches waiting for a processing permit or for the source queue.
    int waitingCount() const;
    /// Returns the source queue, which can hold messages even if it is turned off.
    SourceQueue &sourceQueue() { return m_sourceQueue; }
    const SourceQueue &sourceQueue() const { return m_sourceQueue; }
    /// Returns the inputs whose delivery the source waits for.
    AwaitedInputs &awaitedInputs() { return m_awaitedInputs; }
    const AwaitedInputs &awaitedInputs() const { return m_awaitedInputs; }
    /// Makes the queues reload from the store after messages were changed or deleted externally.
    /// Thread-safe.
    void invalidateQueues();

private:
    explicit Channel(CompiledChannel compiled);
    Result<void> startPipeline();
    void checkForCrashLoop();
    class InputCrashCount;
    Result<void> startSource();
    void stopSource();
    Result<void> recover();
    void warnOfBacklog() const;
    Error abandonStart(Error error);
    void stopPipeline();
    void endHalt();
    void interruptIfStopping();
    Result<Destination *> destinationToSwitch(MetaDataId metaDataId) const;
    Result<FairSemaphore::Permit> waitForPermit(FairSemaphore &permits, const MessageTrail *sender,
                                                const std::stop_token &halted) const;
    /// Whether a message is processed by its receiving thread or by the source queue.
    enum class Route { Direct, Queue };
    struct Turn
    {
        FairSemaphore::Permit permit;
        Route route = Route::Direct;
    };
    using Deadline = std::chrono::steady_clock::time_point;
    Result<Turn> waitForTurn(const MessageTrail *sender, Deadline deadline);
    Result<std::optional<Route>> waitForSourceQueue(const MessageTrail *sender, Deadline deadline);
    bool canJoinSourceQueue() const;
    // Requires m_mutex.
    bool isOpenFor(Admission admission) const;
    Error notOpen() const;
    Result<DispatchResult> dispatchBatch(RawMessage envelope, ByteSource &payload,
                                         const StreamOptions &options, Admission admission);
    Result<void> queueRest(std::deque<RawMessage> messages);
    QueueBuffer *overtakeSourceQueue(Turn &turn);
    Result<void> processOrEnqueue(MessageProcessor &processor, Route route);
    DispatchResult resultForSource(const std::shared_ptr<MessageProcessor> &processor, Turn turn,
                                   const std::shared_ptr<ActiveDispatch> &admitted);
    Result<void> runWithoutQueueThreads(MessageProcessor &processor, Route route);
    void waitUntilEmpty();
    void waitForDeliveryCommits();

    CompiledChannel m_compiled;
    StoreOutage m_storeOutage{m_compiled, [this] { interruptIfStopping(); }};
    SourceQueue m_sourceQueue{m_compiled};
    AwaitedInputs m_awaitedInputs{m_compiled, m_sourceQueue.buffer()};
    PublishedState m_state;
    std::set<MetaDataId> m_keptStopped; ///< Used only by the lifecycle methods.
    std::atomic<Timestamp> m_lastMessageDate = 0;
    std::atomic<bool> m_admitsAwaited = false; ///< Applies while starting or stopping.
    std::atomic<bool> m_isPausedByCrashes = false;
    std::atomic<qint64> m_inputsSinceStart = 0;

    mutable std::mutex m_mutex;
    std::condition_variable m_left;
    std::optional<std::chrono::steady_clock::time_point> m_recoveringSince; ///< Guarded by m_mutex.
    int m_activeDispatches = 0; ///< Admitted, reply pending. Guarded by m_mutex.
    std::shared_ptr<FairSemaphore> m_permits; ///< Replaced on start. Guarded by m_mutex.
    std::unique_ptr<WorkerPool> m_pool; ///< Replaced on start.
    std::stop_source m_halt; ///< Replaced on stop. Guarded by m_mutex.
    std::stop_source m_draining; ///< Requested by drain(), replaced on start. Guarded by m_mutex.
    /// Keeps the messages that wait for the source queue in the order of their arrival.
    FairSemaphore m_line{1};
    std::atomic<int> m_lineLength = 0; ///< Includes the holder of m_line.
    /// Commits of delivered replies that have not been awaited yet. Guarded by m_mutex.
    std::vector<std::pair<MessageId, PendingCommits>> m_deliveryCommits;
    SourceSwitch m_source{*m_compiled.source, m_compiled.threadSuffix};
};

} // namespace millrace
