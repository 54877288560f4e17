// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// AES-GCM on blobs, in the format of XML Encryption 1.1: nonce, ciphertext and tag. Keys have 16
/// or 32 bytes. Thread-safe.

#include "engine/as4/ebms/package.h"

namespace millrace::as4::ebms {

/// Returns a blob that encrypts `plain` whenever it is read, always to the same bytes. Fails with
/// Invalid if `plain` exceeds the limit of GCM, which is almost 64 GiB.
Result<Blob> encryptGcm(const Blob &plain, const QByteArray &key);
/// Decrypts into the spool. Fails with Invalid if the key or the data is wrong, or with a local
/// error.
Result<Blob> decryptGcm(const Blob &encrypted, const QByteArray &key, const Resources &resources);

} // namespace millrace::as4::ebms
