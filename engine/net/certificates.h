// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Creates and inspects X.509 certificates (RFC 5280). Thread-safe.

#include "engine/base/result.h"
#include "engine/model/secrets/certificate.h"

namespace millrace {

/// Returns a new RSA key and a self-signed certificate for `hosts`, which servers and clients can
/// use for a year from `now`. Fails with Invalid unless each host is a DNS name or an IP address.
Result<CertificateBundle> createSelfSignedCertificate(const QStringList &hosts,
                                                      const QDateTime &now);

/// Describes `bundle` under the name `alias`. Fails with Invalid if it has no valid certificate.
Result<CertificateInfo> describeCertificates(const QString &alias, const CertificateBundle &bundle);

/// Connects to a TLS server and returns its certificate as PEM, without verifying it or sending any
/// data. Blocks for up to half a minute at each step. Fails with Timeout or Io.
Result<QByteArray> fetchServerCertificate(const QString &host, quint16 port);

} // namespace millrace
