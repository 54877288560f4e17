// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What needs attention in a workspace, as plain values. See docs/reference/dashboard.md.

#include "engine/model/monitoring/undelivered.h"

#include <optional>

namespace millrace {

/// One thing that is wrong.
struct AttentionItem
{
    /// The most urgent comes first. The values are stored with the conditions of alerts.
    enum class Kind {
        Storage, ///< The database cannot be written or read, or the disk is full.
        NotRunning, ///< A channel should run, and does not.
        Failing, ///< A source cannot get its input, or a destination cannot deliver.
        Backlog, ///< Messages are waiting, although no attempt has failed.
        Failures, ///< Unresolved failures, at a place that is not failing now.
        Postprocessor, ///< It has failed for the newest messages.
        Silence, ///< No message has arrived within the limit of an alert.
        ChannelProblem, ///< A running channel has a ChannelSnapshot::problem.
        Damaged, ///< Stored channels, alerts or certificates are damaged, and so are not used.
        Certificate, ///< It has expired, or soon will.
        Broker, ///< The embedded broker cannot listen, so other programs cannot reach it.
        Stopped, ///< A user has stopped a destination.
        PausedJob, ///< A repair or resend is paused or was interrupted, and has more to send.
        Discarded, ///< Documents of the last 24 hours have found no subscriber.
    };

    Kind kind = Kind::Storage;
    ChannelId channelId = {}; ///< Empty unless it concerns a channel.
    std::optional<MetaDataId> metaDataId = {}; ///< Unset unless it concerns a connector.
    /// Where the messages are. Unset for the failures of a connector.
    std::optional<UndeliveredStore> store = {};
    /// The name of the channel, the alias of the certificate, or an UndeliveredItem::name.
    QString name = {};
    QString connectorName = {};
    QString reason = {}; ///< An error, if one is known. May quote a message.
    Timestamp since = 0;
    /// For Failures, the time of the last one if it is known. For a certificate, its expiry.
    Timestamp until = 0;
    /// For failures because the receiver was down: when it took a message again, if it has.
    Timestamp recovered = 0;
    bool isUnreachable = false; ///< The last failure was for lack of a connection or an answer.
    qint64 waiting = 0;
    qint64 failed = 0; ///< Unresolved failures.
    qint64 affected = 0; ///< For Postprocessor and Discarded. They are not Failed.
    int limitMinutes = 0; ///< For Silence.
    MessageId firstWaiting = 0; ///< For a failing destination queue, the message at its head.
    /// If `reason` is not known to apply to all the `failed` or `affected` messages: how many of
    /// the newest were examined, how many of those have its cause, and how many other causes they
    /// have.
    qint64 examined = 0;
    qint64 withReason = 0;
    int otherCauses = 0;
    qint64 jobId = 0; ///< For PausedJob. `channelId` is the job's first channel.
    qint64 remaining = 0; ///< For PausedJob, the messages that resuming it would handle.

    bool operator==(const AttentionItem &) const = default;
};

/// Returns the name that `millrace status` uses, such as "not_running".
QString attentionKindName(AttentionItem::Kind kind);

/// The undelivered messages and what needs attention, as of the same count.
struct Attention
{
    UndeliveredWork work = {};
    std::vector<AttentionItem> items = {}; ///< Most urgent first. Empty if all is well.
    bool isHeld = false; ///< The workspace was restored, and runs nothing until it is released.

    /// These return the columns Waiting and Failed of a channel, or of one of its connectors.
    qint64 waitingIn(const ChannelId &id, std::optional<MetaDataId> connector = {}) const;
    qint64 failedIn(const ChannelId &id, std::optional<MetaDataId> connector = {}) const;
    bool operator==(const Attention &) const = default;
};

} // namespace millrace
