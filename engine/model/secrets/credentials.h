// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Recognizes and masks credentials in connector settings. The functions accept malformed input,
/// cannot fail and can be called from any thread.

#include <QByteArray>

namespace millrace {

/// Stands for a credential that is not stored or shown.
inline constexpr char credentialMask[] = "********";

/// Returns whether a header, parameter or element with this name holds a credential, as
/// "Authorization", "X-Api-Key" and "client_secret" do.
bool isCredentialName(const QByteArray &name);

/// Returns whether `url` is a JDBC URL. These do not follow RFC 3986.
bool isJdbcUrl(const QByteArray &url);

/// The byte offsets at which the components of a URL begin (RFC 3986, section 3). A missing
/// component begins where the next one does.
struct UrlLayout
{
    explicit UrlLayout(const QByteArray &url);

    qsizetype authority = 0; ///< After "://".
    qsizetype host = 0; ///< After "@".
    qsizetype path = 0;
    qsizetype query = 0; ///< At "?" or "#".
};

/// Returns `url` with its user information and credential parameters masked.
QByteArray maskedUrl(const QByteArray &url);
/// Reverses maskedUrl() with the credentials of `current`. Those that it lacks become empty.
QByteArray unmaskedUrl(const QByteArray &masked, const QByteArray &current);

} // namespace millrace
