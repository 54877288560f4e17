// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The TLS settings that all network connectors share. OIE has none of its own, so they are kept in
/// `<pluginProperties>`, in the formats of the SSL plugins; see docs/reference/tls.md. Thread-safe.

#include "engine/channel/spi/connector_type.h"
#include "engine/net/tls.h"

#include <set>

namespace millrace {

/// Adds the TLS properties and their checks to an otherwise complete descriptor, for a connector
/// that can have `roles`. If it has both, its `serverMode` setting selects one. The connector must
/// then use loadTls().
void addTlsSettings(ConnectorType &type, const std::set<TlsRole> &roles);
/// Shows Use TLS only while `isSupported` holds, or while it is on and must be turned off.
void offerTlsWhile(ConnectorType &type, const SettingCondition &isSupported);
/// Returns the key of the setting that wantsImplicitFtps() reads.
QByteArray implicitFtpsKey();

/// Returns whether the settings require TLS. The connector must then never use plain text.
bool isTlsEnabled(const PropertyTree &properties);
/// Returns whether TLS is enabled and starts as soon as an FTP connection is made.
bool wantsImplicitFtps(const PropertyTree &properties);
/// Returns whether TLS is enabled and is negotiated with SMTP's STARTTLS.
bool wantsStartTls(const PropertyTree &properties);

/// Loads the certificates that `properties` refer to. Returns null if TLS is not enabled. Fails
/// with NotFound, Io or Invalid. This reads files, so do not call it from a constructor.
Result<SharedTls> loadTls(const PropertyTree &properties, const ConnectorLimits &limits,
                          TlsRole role);
/// Calls loadTls() with the settings of a connector that is starting, and logs a warning if its
/// certificate is about to expire.
Result<SharedTls> loadTls(const ConnectorContext &context, TlsRole role);

/// Returns all that `tls` trusts as PEM, for a library that cannot add the system's authorities.
QByteArray trustedCertificatesOf(const TlsConfig &tls);

/// Reads a PEM, DER, PKCS #12 or JKS file that a setting names. Fails with Io or Invalid.
Result<CertificateBundle> readKeyStore(const ConnectorLimits &limits, const QString &path,
                                       const KeyStoreAccess &access);

} // namespace millrace
