// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The configuration and the records of AS4 (OASIS ebMS 3.0 and its AS4 profile). All types are
/// plain values. See docs/reference/as4.md.

#include "engine/base/ids.h"

#include <QByteArray>
#include <QStringList>

#include <optional>
#include <vector>

namespace millrace::as4 {

/// The message partition channel of a message that names none; ebMS 3.0 Core, section 3.4.
inline constexpr QLatin1String defaultMpc(
    "http://docs.oasis-open.org/ebxml-msg/ebms/v3.0/ns/core/200704/defaultMPC");

/// How a signature or an encrypted key names its certificate (WS-Security X.509 Token Profile).
enum class TokenForm { BinaryToken, PkiPath, IssuerSerial, KeyIdentifier };
enum class Cipher { Aes128Gcm, Aes256Gcm };

/// Signatures use RSA with SHA-256, and keys are wrapped with RSA-OAEP and SHA-256.
struct Security
{
    bool signs = true;
    TokenForm token = TokenForm::BinaryToken;
    bool encrypts = true;
    Cipher cipher = Cipher::Aes128Gcm;
    /// Millrace always signs the fragment header, but other products may not.
    bool requiresSignedFragmentHeader = true;

    bool operator==(const Security &) const = default;
};

/// Which messages of a split transfer are acknowledged.
enum class ReceiptLevel { Source, Fragment, Both };
/// Whether a pushed message's receipt is in the HTTP response or in a request of its own.
enum class ReplyPattern { Response, Callback };

/// A conformance policy: the rules that two partners have agreed on.
struct Policy
{
    struct Receipts
    {
        bool enabled = true;
        ReceiptLevel level = ReceiptLevel::Source;
        bool nonRepudiation = true;
        bool isSigned = true;
        ReplyPattern reply = ReplyPattern::Response;
        qint64 timeoutSeconds = 7200;

        bool operator==(const Receipts &) const = default;
    };
    /// Applies to an unreachable partner and, separately, to missing receipts.
    struct Retry
    {
        qint64 count = 10;
        qint64 intervalSeconds = 60;
        qint64 factor = 2; ///< Each interval is this many times the last, up to an hour.

        bool operator==(const Retry &) const = default;
    };
    struct FileSize
    {
        bool splits = false;
        qint64 fragmentSize = 50 << 20;
        bool compressesBeforeSplit = false;
        bool securesSource = false;
        qint64 joinTimeoutMinutes = 60;
        qint64 maxFragments = 10'000;
        /// The message properties that each fragment repeats.
        QStringList routingProperties = {QStringLiteral("originalSender"),
                                         QStringLiteral("finalRecipient"),
                                         QStringLiteral("trackingIdentifier")};
        /// For all payloads of a received message, after decompression.
        qint64 maxMessageSize = qint64(16) << 30;
        /// Whether the fragments that we send have eb:PayloadInfo. Both forms are accepted.
        bool sendsPayloadInfo = true;

        bool operator==(const FileSize &) const = default;
    };
    struct Notify
    {
        bool receipt = true;
        bool pulled = true;
        bool errors = true;

        bool operator==(const Notify &) const = default;
    };

    QString name;
    Security security = {};
    bool compressesPayloads = true;
    Receipts receipts = {};
    Retry retry = {};
    qint64 duplicateWindowHours = 720;
    FileSize fileSize = {};
    Notify notify = {};

    bool operator==(const Policy &) const = default;
};

/// The direction of the user message, whichever side opens the connection.
enum class Direction { Outbound, Inbound };
enum class Binding { Push, Pull };

struct Party
{
    QString id = {};
    QString type = {};
    QString role = {};

    bool operator==(const Party &) const = default;
};

/// An exchange profile: one kind of message to or from one partner. ebMS calls it a P-Mode.
struct Profile
{
    QString name;
    QString policy = {};
    Direction direction = Direction::Outbound;
    Binding binding = Binding::Push;
    Party own = {};
    Party partner = {};
    QString agreement = {};
    QString pmodeId = {}; ///< The `pmode` attribute of the agreement.
    QString service = {};
    QString serviceType = {};
    QString action = {};
    QString mpc = {}; ///< Empty for the default message partition channel.

    /// Aliases in the certificate store. The first one is used to sign or to encrypt, and all are
    /// accepted, so that a certificate can be replaced without a pause.
    QStringList ownCertificates = {};
    QStringList partnerCertificates = {};

    /// The ID or name of the channel whose AS4 Listener receives this profile's requests, and to
    /// which its inbound messages are delivered.
    QString channel = {};
    QString url = {}; ///< The partner's endpoint, for all requests that we send.
    QString tlsTrustedCertificate = {}; ///< An alias. If empty, the system's authorities apply.
    QString tlsClientCertificate = {}; ///< An alias, or empty.
    QString proxy = {}; ///< "host:port", or empty.
    qint64 timeoutSeconds = 300; ///< For each period of silence.
    qint64 maxParallelFragments = 3;

    QString pullUser = {}; ///< If set, pull requests carry or need a username token.
    /// Unset when read through As4Service. Saving it unset keeps the stored password.
    std::optional<QString> pullPassword = {};
    qint64 pullIntervalSeconds = 60;
    /// Whether the partner understands mf:GroupId and mf:FragmentNum in a pull request.
    bool selectsFragments = true;

    /// "channel://ID or name", "queue://name", "topic://name", or empty.
    QString notificationTarget = {};
    /// The `type` attribute of the agreement. If it is empty, a received message can have any.
    QString agreementType = {};
    int passwordVersion = 0; ///< Set by the service, for an Original. Not stored.

    bool operator==(const Profile &) const = default;
};

struct Settings
{
    /// SPLITJOIN_WRITE_SOURCE_MESSAGE_TO_STORAGE: keeps the MIME form of each split message.
    bool writesSourceMessage = false;
    qint64 spoolQuota = 0; ///< In bytes. 0 means no limit.
    qint64 purgeIntervalMinutes = 15;
    qint64 retentionDays = 3650; ///< For the records and receipts of finished transfers.

    bool operator==(const Settings &) const = default;
};

struct Configuration
{
    std::vector<Policy> policies = {};
    std::vector<Profile> profiles = {};
    Settings settings = {};

    bool operator==(const Configuration &) const = default;
};

using TransferId = qint64;

/// The values are stored.
enum class TransferState {
    // Outbound
    Submitted,
    Splitting,
    Sending,
    WaitingForPull,
    WaitingForReceipt,
    Acknowledged, ///< Also a received test message.
    Sent, ///< Final, because the policy wants no receipt for the whole message.
    Failed, ///< Also inbound. The payload is kept, so that it can be resubmitted.
    // Inbound
    Receiving,
    Joining,
    WaitingForChannel,
    Delivered,
    Duplicate, ///< The joined message had been delivered before.
    Expired,
    Rejected,
};

enum class FragmentState : quint8 { Missing, Ready, InTransit, Sent, Received };

/// One message on its way, with all attempts to transfer it.
struct Transfer
{
    TransferId id = 0;
    Direction direction = Direction::Outbound;
    TransferState state = TransferState::Submitted;
    QString profile = {};
    QString messageId = {}; ///< Empty until a split inbound message is joined.
    QString conversationId = {};
    QString groupId = {}; ///< Empty unless the message is split.
    qint64 size = 0; ///< In bytes. 0 while it is unknown.
    qint64 fragmentCount = 0; ///< 0 while it is unknown. An unsplit message counts as one.
    qint64 fragmentsDone = 0; ///< Sent or received.
    Timestamp created = 0;
    Timestamp updated = 0;
    Timestamp due = 0; ///< Of the next retry, the receipt or the join. 0 if there is none.
    QString error = {}; ///< The last one, beginning with its ebMS code if it has one.
    QString channelId = {}; ///< The channel message that it came from or was delivered as.
    MessageId channelMessageId = 0;

    bool operator==(const Transfer &) const = default;
};

/// A visibility event.
struct Event
{
    qint64 id = 0;
    Timestamp time = 0;
    QString name = {}; ///< Such as FRAGMENT_SENT. docs/reference/as4.md lists them.
    qint64 fragment = 0; ///< Its number, or 0.
    QString detail = {};
    bool isError = false;
    bool hasEnvelope = false; ///< See As4Service::envelope().
};

struct PayloadInfo
{
    QString contentId;
    QString mimeType;
    qint64 size = 0;
    QString fileName = {}; ///< As the sender gave it, if at all. It can name a patient.
};

struct TransferDetail
{
    Transfer transfer;
    std::vector<PayloadInfo> payloads = {};
    std::vector<FragmentState> fragments = {}; ///< The first is number 1.
    std::vector<Event> events = {}; ///< Oldest first. At most the first 100 and the last 1900.
    QByteArray sourceDigest = {}; ///< The SHA-256 of the source MIME body, in hexadecimal.
    qint64 receiptEvent = 0; ///< The event whose envelope is the message's receipt, or 0.
    bool hasSourceMessage = false;
};

struct TransferQuery
{
    std::optional<Direction> direction = {};
    std::optional<TransferState> state = {};
    QString profile = {};
    TransferId before = 0; ///< Only lower IDs, unless it is 0.
    int limit = 200;
    QString messageId = {}; ///< A part of it, in any case. The search reads every transfer.

    bool operator==(const TransferQuery &) const = default;
};

/// With the same ID, a partner that has the message already only repeats its receipt.
enum class Resubmission { SameMessageId, NewMessageId };

} // namespace millrace::as4
