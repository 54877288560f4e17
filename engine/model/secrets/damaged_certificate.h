// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/secrets/certificate.h"

namespace millrace {

/// Returns whether the stored entry cannot be read. Only its alias is set then, and it can only be
/// replaced or removed.
inline bool isDamaged(const CertificateInfo &certificate)
{
    return certificate.pem.isEmpty();
}

/// Returns whether the entry is a private key without a certificate, which can only sign OAuth
/// assertions. Its `pem` is the public key, and it does not expire.
inline bool isBareKey(const CertificateInfo &certificate)
{
    return certificate.hasPrivateKey && certificate.fingerprint.isEmpty();
}

} // namespace millrace
