// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What is stored about a transfer. All types are plain values.

#include "engine/as4/agreement.h"

#include <map>

namespace millrace::as4 {

/// The `expires` of a record that holds the only copy of a payload.
inline constexpr Timestamp neverExpires = std::numeric_limits<Timestamp>::max();

struct Record : Transfer
{
    /// Fails with Invalid if a header cannot be written.
    Result<QByteArray> encode() const;
    /// These fail with Corrupt.
    static Result<Record> decode(const QByteArray &encoded);
    static Result<Transfer> decodeSummary(const QByteArray &encoded);

    bool isFinished() const;
    /// Returns whether fragments, or the unsplit message, are still to be pushed or pulled.
    bool isTransmitting() const;

    /// Names in the spool. They contain nothing that a partner has chosen.
    QString folder() const;
    QString payloadName(size_t index) const;
    QString groupFolder() const;
    QString fragmentName(qint64 number) const;
    QString sourceName() const;

    /// Stores the content of the payloads, and takes the rest as `header`.
    Result<void> keepMessage(Spool &spool, UserMessage message);
    /// Returns `header` with the content of its payloads.
    Result<UserMessage> openMessage(const Spool &spool) const;

    UserMessage header = {}; ///< Without content. Its ID is empty until the join.
    std::vector<qint64> payloadSizes = {};
    /// The headers that all fragments share, while there are fragments.
    std::optional<Message> group = {};
    /// What a receipt acknowledges. An outbound message has an entry for each form it was sent in.
    std::vector<std::vector<Reference>> references = {};
    QString messageKey = {};
    QString groupKey = {};
    QString token = {}; ///< Random. It identifies the delivery and the receipt.
    QByteArray sourceDigest = {};
    QByteArray sourceType = {}; ///< The Content-Type of the source message, if that is kept.
    qint64 missingReceipts = 0; ///< Includes joins that timed out at the partner.
    qint64 failures = 0; ///< Consecutive ones to reach the partner.
    qint64 duplicates = 0;
    qint64 receivedBytes = 0;
    qint64 position = 0; ///< Inbound messages are delivered in this order.
    qint64 receiptEvent = 0;
    Timestamp expires = 0; ///< 0 until it is finished.
};

/// A fragment, or an unsplit outbound message, which has the number 1.
struct Fragment
{
    FragmentState state = FragmentState::Ready;
    qint64 size = 0;
    QString messageKey = {}; ///< Stands for the message ID and content of an inbound one.

    // These are not stored.
    Timestamp claimedUntil = 0; ///< While it is being pushed or pulled.
    bool isPurged = false;
};
using Fragments = std::map<qint64, Fragment>;

/// A signal or notification that is waiting to be sent.
struct OutboxItem
{
    enum class Kind { Receipt, Error, Notification };

    Kind kind;
    QString target; ///< A profile, or a Profile::notificationTarget.
    QByteArray content = {}; ///< The envelope of an error, or JSON.
    qint64 id = 0;
    TransferId transfer = 0;
    Timestamp created = 0;
};

/// One transaction on a transfer.
struct Change
{
    struct NewEvent : Event
    {
        QByteArray envelope = {};
        bool isReceipt = false;
    };

    /// Adds an event, which can be completed until the next one is added.
    NewEvent &note(const char *name, const QString &detail = {}, qint64 fragment = 0);
    /// Like note(), and sets the record's error.
    NewEvent &noteError(const char *name, const QString &detail, qint64 fragment = 0);
    /// Notifies the profile's target of the last event, if the policy's `setting` is on.
    void notify(const Agreement &agreement, bool Policy::Notify::*setting);
    /// Gives the record a final state, and the time until which it is retained.
    void finish(TransferState state, const Agreement &agreement, const MshOptions &options);

    Record record;
    bool dropsFragments = false; ///< Before `fragments` are saved.
    Fragments fragments = {};
    std::vector<NewEvent> events = {};
    std::vector<OutboxItem> outbox = {};
    std::optional<MetaDataId> submitter = {}; ///< Submission::connector, for a new transfer.
};

/// The name of the spool's folder that has one folder for each transfer.
inline constexpr char transfersFolder[] = "as4";

/// Returns a database key for a message or group ID of ours.
QString outboundKey(const QString &id);
/// Returns a database key for a partner's ID. It includes what selects the profile, so that one
/// partner can neither disturb another's groups nor suppress its messages as duplicates.
QString inboundKey(const Profile &profile, const QString &id);
/// Returns a new message or group ID.
QString newEbmsId();

} // namespace millrace::as4
