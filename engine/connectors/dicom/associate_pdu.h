// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArrayList>
#include <QtEndian>

#include <optional>
#include <vector>

namespace millrace {

/// Identifiers from DICOM PS3.6 annex A, and Millrace's own.
namespace DicomUid {
inline constexpr char applicationContext[] = "1.2.840.10008.3.1.1.1";
inline constexpr char verification[] = "1.2.840.10008.1.1";
inline constexpr char storageCommitment[] = "1.2.840.10008.1.20.1";
inline constexpr char storageCommitmentInstance[] = "1.2.840.10008.1.20.1.1";
inline constexpr char implicitLittle[] = "1.2.840.10008.1.2";
inline constexpr char explicitLittle[] = "1.2.840.10008.1.2.1";
inline constexpr char deflated[] = "1.2.840.10008.1.2.1.99";
inline constexpr char explicitBig[] = "1.2.840.10008.1.2.2";
inline constexpr char implementationClass[] = "2.25.164338712905471129873406118240956337019";
inline constexpr char implementationVersion[] = "MILLRACE";
} // namespace DicomUid

/// The protocol data units of the DICOM upper layer (PS3.8 section 9.3).
enum class PduType : quint8 {
    AssociateRequest = 1,
    AssociateAccept,
    AssociateReject,
    Data,
    ReleaseRequest,
    ReleaseResponse,
    Abort,
};

/// A SOP class with the transfer syntaxes proposed for it, or the answer to that proposal.
struct PresentationContext
{
    enum class Answer : quint8 { Accepted = 0, UnsupportedClass = 3, UnsupportedSyntaxes = 4 };

    quint8 id = 0;
    QByteArray sopClass = {}; ///< Not transmitted in an answer.
    QByteArrayList syntaxes = {}; ///< An answer has one.
    Answer answer = Answer::Accepted;
};

/// Who requests an association (PS3.7 section D.3.3.7).
struct DicomUserIdentity
{
    enum class Type : quint8 { Username = 1, UsernameAndPasscode, Kerberos, Saml };

    Type type = Type::Username;
    bool wantsConfirmation = false;
    QByteArray username = {}; ///< For Kerberos and later types, a token.
    QByteArray passcode = {};
};

/// The content of an A-ASSOCIATE-RQ or A-ASSOCIATE-AC. A plain value.
struct AssociatePdu
{
    quint16 protocolVersion = 1;
    QByteArray calledTitle = {};
    QByteArray callingTitle = {};
    QByteArray applicationContext = DicomUid::applicationContext;
    std::vector<PresentationContext> contexts = {};
    quint32 maxPduBytes = 0; ///< What its sender can receive. 0 means no limit.
    QByteArray implementationClass = DicomUid::implementationClass;
    QByteArray implementationVersion = DicomUid::implementationVersion;
    QByteArrayList providedClasses = {}; ///< The SOP classes for which the requester is the SCP.
    std::optional<DicomUserIdentity> identity = {};
    bool confirmsIdentity = false; ///< Only read, because Millrace verifies no identities.

    /// Parses a PDU without its six-byte header. Unknown items are skipped. Fails with Io.
    static Result<AssociatePdu> parse(QByteArrayView body);
    /// The inverse of parse(). All texts together must be shorter than 64 KB.
    QByteArray toBytes(PduType type) const;
};

/// Returns a title, UID or other value without the spaces and NUL characters that pad it.
QByteArray withoutDicomPadding(QByteArrayView text);

/// Returns `number` in the byte order of PDUs.
template<typename Number>
QByteArray pduNumber(Number number)
{
    QByteArray bytes(qsizetype(sizeof number), '\0');
    qToBigEndian(number, bytes.data());
    return bytes;
}

} // namespace millrace
