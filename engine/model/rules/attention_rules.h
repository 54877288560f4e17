// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides what needs attention. See docs/reference/dashboard.md. The functions use only their
/// arguments and the local time zone, and cannot fail.

#include "engine/model/monitoring/alert.h"
#include "engine/model/monitoring/attention.h"
#include "engine/model/secrets/certificate.h"

namespace millrace {

/// One failed message or transfer.
struct SampledFailure
{
    qint64 id = 0;
    Timestamp time = 0;
    QString error = {};
    QString cause = {}; ///< See errorCause().
    bool isUnreachable = false; ///< See AttentionItem::isUnreachable.
};
/// The newest of the failures at one place, newest first.
using FailureSample = std::vector<SampledFailure>;

/// The unresolved failures of one connector.
struct ConnectorFailures
{
    ChannelId channelId;
    MetaDataId metaDataId = 0;
    qint64 count = 0;
    Timestamp first = 0;
    Timestamp last = 0;
    MessageId newestId = 0;
    QString error = {}; ///< Of the newest. Used if there is no `sample`.
    bool isUnreachable = false; ///< See AttentionItem::isUnreachable.
    /// The number of errors since the last success, resolved or not, and the time of the first.
    qint64 errorsInARow = 0;
    Timestamp firstInARow = 0;
    Timestamp recovered = 0; ///< The first success after the newest failure, or zero.
    FailureSample sample = {};
};

/// The newest messages of a channel, for all of which the postprocessor has failed.
struct PostprocessorFailures
{
    ChannelId channelId;
    qint64 count = 0;
    Timestamp first = 0;
    MessageId newestId = 0;
    FailureSample sample = {};
};

/// The oldest waiting message of an UndeliveredItem.
struct QueueHead
{
    Timestamp received = 0;
    bool hasFailed = false; ///< The last attempt to deliver has failed.
    QString error = {};
    MessageId id = 0; ///< Zero unless it is in the queue of a connector, or an AS4 transfer.
};

/// What the stores say beyond the numbers of UndeliveredWork.
struct StoredProblems
{
    std::vector<ConnectorFailures> failures = {};
    std::vector<PostprocessorFailures> postprocessors = {};
    std::vector<std::pair<UndeliveredItem, QueueHead>> queues = {};
    std::map<ChannelId, Timestamp> lastMessages = {}; ///< The newest stored one of each channel.
    QMap<QString, FailureSample> failedTransfers = {}; ///< By AS4 profile.
    QString brokerProblem = {}; ///< Why the embedded broker cannot listen.
    std::vector<DiscardedDocuments> discarded = {}; ///< Those of the last 24 hours.
};

/// A repair or resend that waits for a user to resume or cancel it.
struct PausedJob
{
    qint64 id = 0;
    ChannelId channelId; ///< The first of its channels.
    Timestamp since = 0;
    qint64 remaining = 0;
    QString reason = {};
};

/// A channel as the rules see it.
struct ObservedChannel
{
    ChannelSnapshot snapshot;
    /// The state that was last asked for, which a restart restores. Undeployed if there is none.
    ChannelState wanted = ChannelState::Undeployed;
    bool isSourceUntried = false; ///< It has not tried to get input since it was started.
    QString sourceError = {};
    /// If it stores no messages, the connectors whose last message has failed. Their `count` is 0.
    std::vector<ConnectorFailures> unstoredFailures = {};
    std::vector<MetaDataId> stoppedDestinations = {}; ///< By a user.
    std::vector<MetaDataId> stalled = {}; ///< The connectors whose poll or send makes no progress.
};

/// The state of a workspace at one moment.
struct Observation
{
    Timestamp now = 0;
    std::vector<ObservedChannel> channels = {};
    UndeliveredWork work = {};
    StoredProblems stored = {};
    QString storageProblem = {};
    std::vector<CertificateInfo> certificates = {};
    std::vector<Alert> alerts = {};
    QStringList damaged = {}; ///< The names of the stored items that cannot be used.
    bool isHeld = false; ///< See Attention::isHeld.
    std::vector<PausedJob> pausedJobs = {};
};

/// When those incidents began whose start no stored message shows, such as a source that cannot
/// connect. The keys have no meaning outside findIncidents(), and no patient data.
using IncidentStarts = std::map<QString, Timestamp>;

/// Returns everything that is wrong or may become so with time, such as a queue that is not empty,
/// most urgent first. Replaces `starts` by those of the incidents that still last.
std::vector<AttentionItem> findIncidents(const Observation &seen, IncidentStarts &starts);
/// Returns those of `incidents` that need attention now.
std::vector<AttentionItem> needingAttention(const std::vector<AttentionItem> &incidents,
                                            const Observation &seen);
/// Returns whether `incidents` suggest that the engine is starting or stopping its channels.
bool isEngineInTransition(const std::vector<AttentionItem> &incidents, Timestamp now);

} // namespace millrace
