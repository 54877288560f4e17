// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// How to reach and log in to a file server. Plain values; texts are UTF-8.

#include "engine/net/http_client.h"
#include "engine/net/tls.h"

#include <QByteArrayList>

#include <chrono>
#include <map>
#include <variant>

namespace millrace {

/// FTP (RFC 959 and 3659), or FTPS (RFC 4217) if FileServer::tls is set.
struct FtpOptions
{
    bool isPassive = true;
    bool hasImplicitTls = false;
    bool validatesConnection = true; ///< Sends NOOP before reusing a connection for an upload.
    QByteArrayList initialCommands = {}; ///< The server may refuse them.

    bool operator==(const FtpOptions &) const = default;
};

/// Which SSH host keys are accepted. FirstSeen records the key of a server that is not yet known.
enum class HostKeyPolicy { Known, FirstSeen, Any };

/// SFTP version 3.
struct SftpOptions
{
    bool usesPassword = true;
    QByteArray keyFile = {}; ///< Empty if no key is used.
    QByteArray passphrase = {};
    HostKeyPolicy hostKeys = HostKeyPolicy::Known;
    QByteArray knownHostsFile = {};
    QString trustedFingerprint =
        {}; ///< A host key that replaces the recorded one if it is offered.
    std::map<QByteArray, QByteArray> configuration = {}; ///< See isSshSetting().

    bool operator==(const SftpOptions &) const = default;
};

/// Amazon S3. Paths start with a slash and the bucket. The user name is an access key ID.
struct S3Options
{
    QByteArray region = {};
    bool isAnonymous = false;
    bool usesDefaultCredentials = false; ///< See findAwsCredentials().
    std::chrono::seconds sessionDuration{0}; ///< Of temporary credentials; 0 requests none.
    HttpHeaders metadata = {}; ///< For uploaded objects.

    bool operator==(const S3Options &) const = default;
};

/// SMB. Paths start with a slash and the share. The user name may follow a domain and a separator.
struct SmbOptions
{
    QByteArray minProtocol = {}; ///< As in smb.conf, such as "SMB2_02".
    QByteArray maxProtocol = {};

    bool operator==(const SmbOptions &) const = default;
};

/// WebDAV (RFC 4918).
struct WebDavOptions
{
    bool isSecure = true;

    bool operator==(const WebDavOptions &) const = default;
};

/// A protocol and its options.
using FileProtocol = std::variant<FtpOptions, SftpOptions, S3Options, SmbOptions, WebDavOptions>;

/// A server and an account on it. A connection can be reused for an equal value.
struct FileServer
{
    FileProtocol protocol;
    QByteArray host = {}; ///< Unused for S3, like `port`.
    quint16 port = 0;
    QByteArray userName = {};
    QByteArray password = {};
    SharedTls tls = {};
    std::chrono::milliseconds timeout{0}; ///< For connecting and for inactivity; 0 means none.
    qint64 maxListingBytes = 128 << 20;

    /// Returns the host and port as a URL has them.
    QByteArray authority() const
    {
        return (host.contains(':') ? QByteArray('[' + host + ']') : host) + ':'
            + QByteArray::number(port);
    }
    bool operator==(const FileServer &) const = default;
};

} // namespace millrace
