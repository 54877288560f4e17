// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The messages of ebMS 3.0 (Core, section 5) and their fragments (Part 2, section 4), as plain
/// values.

#include "engine/base/blob.h"
#include "engine/model/messaging/as4.h"

namespace millrace::as4 {

/// The ebMS errors that Millrace raises or acts on. The value is the number in the code.
enum class EbmsCode {
    ValueNotRecognized = 1,
    FeatureNotSupported = 2,
    ValueInconsistent = 3,
    Other = 4,
    ConnectionFailure = 5,
    EmptyMessagePartitionChannel = 6,
    MimeInconsistency = 7,
    InvalidHeader = 9,
    ProcessingModeMismatch = 10,
    ExternalPayloadError = 11,
    BadFragmentGroup = 40,
    DuplicateMessageSize = 41,
    DuplicateFragmentCount = 42,
    DuplicateMessageHeader = 43,
    DuplicateAction = 44,
    DuplicateCompressionInfo = 45,
    DuplicateFragment = 46,
    BadFragmentStructure = 47,
    BadFragmentNum = 48,
    BadFragmentCount = 49,
    FragmentSizeExceeded = 50,
    ReceiveIntervalExceeded = 51,
    BadProperties = 52,
    HeaderMismatch = 53,
    OutOfStorageSpace = 54,
    DecompressionError = 55,
    FailedAuthentication = 101,
    FailedDecryption = 102,
    PolicyNoncompliance = 103,
    DeliveryFailure = 202,
    MissingReceipt = 301,
    InvalidReceipt = 302,
    DecompressionFailure = 303,
};

/// Why a message cannot be processed. The ErrorCode is Invalid if the message is at fault, and its
/// text may then be sent to the partner. Any other means a local problem.
struct Fault : Error
{
    Fault(EbmsCode number, QString text) : Error{ErrorCode::Invalid, std::move(text)}, ebms(number)
    {}
    /// For an error of the spool or the database. Exhausted becomes OutOfStorageSpace.
    Fault(Error local)
        : Error(std::move(local)),
          ebms(code == ErrorCode::Exhausted ? EbmsCode::OutOfStorageSpace : EbmsCode::Other)
    {}

    EbmsCode ebms;
};

struct Property
{
    QString name;
    QString value;
    QString type = {};

    bool operator==(const Property &) const = default;
};

struct Payload
{
    QString contentId; ///< Without "cid:" or angle brackets. Empty for the SOAP body.
    /// The type of `content`. It is the part property MimeType, or else the MIME header.
    QString mimeType;
    std::vector<Property> properties = {}; ///< Without MimeType and CompressionType.
    Blob content = {}; ///< Neither compressed nor encrypted.
};

/// The service and action that test a connection; ebMS 3.0 Core, section 5.2.2.8 and 5.2.2.9.
inline constexpr QLatin1String testService(
    "http://docs.oasis-open.org/ebxml-msg/ebms/v3.0/ns/core/200704/service");
inline constexpr QLatin1String testAction(
    "http://docs.oasis-open.org/ebxml-msg/ebms/v3.0/ns/core/200704/test");

struct UserMessage
{
    /// Returns whether the message is only to be acknowledged, and not delivered.
    bool isTest() const { return service == testService && action == testAction; }

    QString id;
    Timestamp timestamp = 0;
    QString refToMessageId = {};
    QString mpc = {}; ///< Empty for the default, also if the message spells that out.
    Party from = {}; ///< Of several IDs, the first, or the agreed one once it is accepted.
    Party to = {};
    QString agreement = {};
    QString pmodeId = {};
    QString service = {};
    QString serviceType = {};
    QString action = {};
    QString conversationId = {};
    std::vector<Property> properties = {};
    std::vector<Payload> payloads = {};
    QString agreementType = {};
    /// The further IDs of the same two parties in a received message. They are never written.
    std::vector<Party> fromAliases = {};
    std::vector<Party> toAliases = {};
};

/// The element mf:MessageFragment. It refers to the user message's only payload.
struct FragmentHeader
{
    /// The parameters of the source message's Content-Type.
    struct MimeHeader
    {
        QString boundary;
        QString type; ///< Millrace sends "text/xml", because the schema knows no SOAP 1.2.
        QString start; ///< Without angle brackets.

        bool operator==(const MimeHeader &) const = default;
    };
    struct Compression
    {
        QString algorithm;
        qint64 size = 0; ///< Of all fragments together.

        bool operator==(const Compression &) const = default;
    };

    QString groupId;
    qint64 number = 0; ///< From 1.
    std::optional<qint64> count = {};
    std::optional<qint64> messageSize = {};
    std::optional<MimeHeader> mime = {};
    std::optional<QString> action = {};
    std::optional<Compression> compression = {};
    bool hasPayloadInfo = true; ///< Otherwise only this element names the payload.
};

/// A ds:Reference with a SHA-256 digest, unless `algorithm` says otherwise.
struct Reference
{
    QString uri;
    QByteArray digest; ///< Binary.
    QString algorithm = QStringLiteral("http://www.w3.org/2001/04/xmlenc#sha256");
    QStringList transforms = {}; ///< Their algorithms.
    QString inclusivePrefixes = {}; ///< The PrefixList of exclusive canonicalization.
};

/// Empty members select nothing (ebMS 3.0 Part 2, section 5.1).
struct PullRequest
{
    QString mpc = {};
    QString refToMessageId = {};
    QString conversationId = {};
    QString agreement = {};
    QString service = {};
    QString action = {};
    Party from = {};
    Party to = {};
    std::vector<Property> properties = {};
    QString groupId = {}; ///< mf:GroupId, an extension.
    qint64 fragment = 0; ///< mf:FragmentNum, an extension: the lowest that the puller lacks.
};

struct Receipt
{
    std::vector<Reference> references = {}; ///< The non-repudiation information.
    /// Written instead if there are no references (AS4, section 5.1.8). Not read.
    std::optional<UserMessage> userMessage = {};
};

struct ErrorReport
{
    /// Returns a report with the standard severity, category and name of `code`.
    static ErrorReport of(EbmsCode code, const QString &detail, const QString &refToMessageId = {});

    QString code; ///< Such as "EBMS:0051".
    bool isFailure = true; ///< Otherwise a warning.
    QString category = {};
    QString name = {};
    QString detail = {};
    QString refToMessageId = {};

    bool is(EbmsCode number) const;
    /// Returns the code, the name and the detail as one line.
    QString text() const;
};

/// Has a pull request, a receipt or errors. Errors can accompany a receipt.
struct Signal
{
    QString id;
    Timestamp timestamp = 0;
    QString refToMessageId = {};
    std::optional<PullRequest> pull = {};
    std::optional<Receipt> receipt = {};
    std::vector<ErrorReport> errors = {};
};

/// Has either a user message, which may be a fragment, or a signal.
struct Message
{
    std::optional<UserMessage> user = {};
    std::optional<FragmentHeader> fragment = {};
    std::optional<Signal> signal = {};
};

/// Returns the SOAP 1.2 envelope of `message`, without security or the content of payloads. Equal
/// messages give equal bytes. Fails with Invalid, naming a value that XML cannot hold.
Result<QByteArray> writeEnvelope(const Message &message);
/// Reads the headers of an envelope and verifies nothing. It reverses writeEnvelope().
Result<Message, Fault> readEnvelope(const QByteArray &envelope);

} // namespace millrace::as4
