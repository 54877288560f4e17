// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts between ebMS messages and HTTP bodies: SOAP with attachments, AS4 compression and
/// WS-Security. Content is streamed. The functions block and can be called from any thread.

#include "engine/as4/ebms/message.h"
#include "engine/model/secrets/certificate.h"

#include <stop_token>

namespace millrace {
class Spool;
}

namespace millrace::as4 {

/// A SOAP envelope or a multipart/related entity.
struct Package
{
    QByteArray contentType = {};
    Blob body = {};
};

/// What is done to an outgoing message, or demanded of an incoming one. A signature or encryption
/// that is not demanded is still verified or removed. Only payloads are encrypted.
struct Protection
{
    Security security = {.signs = false, .encrypts = false};
    std::vector<CertificateBundle> own = {}; ///< The first signs. Any may decrypt.
    std::vector<CertificateBundle> partner = {}; ///< The first encrypts. Any may have signed.
    QString user = {}; ///< If set, there is a username token with a password digest.
    QString password = {};
    bool checksTimestamps = true; ///< Whether a wsu:Timestamp must be recent.
};

struct Resources
{
    Spool &spool; ///< For temporary content.
    Timestamp now = 0; ///< For the validity of certificates, timestamps and tokens.
    std::stop_token stop = {}; ///< Ends long work with Stopped.
};

enum class PayloadCompression { None, Gzip };

struct Packed
{
    Package package;
    QByteArray envelope;
    /// Those of the signature. Packing the same message again gives the same ones.
    std::vector<Reference> references = {};
    /// The payloads' MIME parts as they are in `package`, by content ID.
    std::vector<std::pair<QString, Blob>> parts = {};
};

/// Compresses, signs and encrypts, in that order. The body refers to the payloads' blobs and does
/// not copy them, unless they are compressed. Fails with Invalid for an unusable certificate or
/// value, or with the error of the spool or of a blob.
Result<Packed> pack(const Message &message, const Protection &protection,
                    PayloadCompression compression, const Resources &resources);

/// A verified password digest. It is valid for any message, so it must be accepted only once.
struct PasswordProof
{
    QByteArray digest;
    Timestamp created = 0;
};

/// A received package whose structure has been checked, and nothing else. Not thread-safe.
class Incoming
{
public:
    /// Fails with MimeInconsistency, InvalidHeader, BadFragmentStructure or FeatureNotSupported.
    static Result<std::unique_ptr<Incoming>, Fault> parse(const Package &package,
                                                          const Resources &resources);
    /// Reads only the envelope, from the start of a multipart body that is still arriving. Returns
    /// null unless that is the first part and is valid. Only header() and hasSender() are useful.
    static std::unique_ptr<Incoming> parseStart(const QByteArray &contentType,
                                                const QByteArray &start,
                                                const Resources &resources);
    virtual ~Incoming() = default;

    /// Returns the headers, which are not authenticated and have no content.
    virtual const Message &header() const = 0;
    virtual const QByteArray &envelope() const = 0;
    /// Like Packed::parts.
    virtual std::vector<std::pair<QString, Blob>> parts() const = 0;

    /// Returns whether the envelope has the signature and the password that `protection` demands.
    /// That says nothing about the content.
    virtual bool hasSender(const Protection &protection) const = 0;

    struct Verified
    {
        std::vector<Reference> references = {}; ///< Empty if the message is not signed.
        std::optional<PasswordProof> password = {};
    };
    /// Decrypts and verifies. It can be called again with another `protection`. Fails with
    /// FailedAuthentication, FailedDecryption, PolicyNoncompliance or ExternalPayloadError.
    virtual Result<Verified, Fault> verify(const Protection &protection) = 0;
    /// Returns the message with its content, after verify() has succeeded. Fails with
    /// DecompressionFailure, also if the payloads have more than `maxBytes` together.
    virtual Result<Message, Fault> unpack(qint64 maxBytes) = 0;
};

/// Returns the SHA-256 of `content`. Fails with Stopped or with the error of the blob.
Result<QByteArray> sha256(const Blob &content, const std::stop_token &stop);
/// Returns `content` in the gzip format. Equal content gives equal bytes.
Result<Blob> gzip(const Blob &content, const Resources &resources);
/// Reverses gzip(). Fails with Invalid if the data is malformed or exceeds `maxBytes`.
Result<Blob> gunzip(const Blob &content, qint64 maxBytes, const Resources &resources);

/// Returns the parameters of a Content-Type that pack() has written for a message with payloads.
FragmentHeader::MimeHeader mimeHeaderOf(const QByteArray &contentType);
/// Returns the Content-Type of a joined message.
QByteArray contentTypeOf(const FragmentHeader::MimeHeader &header);

} // namespace millrace::as4
