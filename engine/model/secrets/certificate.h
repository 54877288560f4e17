// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QDateTime>
#include <QString>
#include <QStringList>

namespace millrace {

/// X.509 certificates with an optional private key, both as unencrypted PEM (RFC 7468).
struct CertificateBundle
{
    /// If there is a key, its certificate comes first and is followed by the issuers.
    QByteArray certificates = {};
    QByteArray privateKey = {};
    /// What trusting the bundle means: all certificates of its file, except those that are there
    /// only as the issuers of a key's certificate.
    QByteArray trusted = {};
};

/// What is needed to open a certificate file or key store.
struct KeyStoreAccess
{
    QString password = {};
    QString keyPassword = {}; ///< If the key has a password of its own.
    QString entry = {}; ///< The name of the key to use, if the file has several.
};

/// A request to add a file to the workspace's certificate store.
struct CertificateImport
{
    QString alias;
    QByteArrayList files; ///< Any number in PEM format, or one in DER, PKCS #12 or JKS.
    KeyStoreAccess access = {};
    bool replaces = false; ///< Whether an entry with this alias may be overwritten.
};

/// The size limit of a certificate file or key store.
inline constexpr qint64 maxKeyStoreBytes = 4 << 20;

/// Describes an entry of the workspace's certificate store. It never contains the private key.
struct CertificateInfo
{
    enum class Validity { Valid, ExpiresSoon, Expired, NotYetValid };
    /// How long before its end a certificate counts as ExpiresSoon.
    static constexpr int warningDays = 30;

    QString alias = {};
    QString subject = {}; ///< Like the next three, this describes the first certificate.
    QString issuer = {};
    QStringList hosts = {}; ///< The DNS names and IP addresses that it is valid for.
    QByteArray fingerprint = {}; ///< SHA-256, in hexadecimal with colons.
    QDateTime validFrom = {}; ///< The start of the period in which all certificates are valid.
    QDateTime validUntil = {};
    bool hasPrivateKey = false;
    QByteArray pem = {}; ///< See CertificateBundle::certificates.

    /// Returns the state of the entry at `time`.
    Validity validityAt(const QDateTime &time) const
    {
        if (time > validUntil)
            return Validity::Expired;
        if (time < validFrom)
            return Validity::NotYetValid;
        return time.addDays(warningDays) > validUntil ? Validity::ExpiresSoon : Validity::Valid;
    }
};

} // namespace millrace
