// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/secrets/certificate.h"

namespace millrace {

/// Reads certificates, and a private key if there is one, from PEM (RFC 7468), DER, PKCS #12
/// (RFC 7292) or a Java key store (JKS). The format is detected from `content`.
///
/// Fails with Invalid if the content is damaged or has neither certificate nor key, if a password
/// is wrong, or if `access` does not identify one key. Thread-safe.
Result<CertificateBundle> parseKeyStore(const QByteArray &content, const KeyStoreAccess &access);

} // namespace millrace
