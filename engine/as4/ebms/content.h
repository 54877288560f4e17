// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Streams and hashes blobs. Thread-safe.

#include "engine/as4/ebms/package.h"

#include <openssl/evp.h>

namespace millrace::as4::ebms {

/// Like Blob::copyTo(), but also fails with Stopped.
Result<void> stream(const Blob &content, const std::stop_token &stop, const ByteSink &sink);

/// Blames the message with `code` if `error` is Invalid. Any other error is local.
Fault faultOf(const Error &error, EbmsCode code);

enum class LineBreaks { Keep, AsCrLf };

/// Returns the digest of `content`. Fails like stream().
Result<QByteArray> digestOf(const Blob &content, const EVP_MD *algorithm, LineBreaks lineBreaks,
                            const std::stop_token &stop);

/// These return the bytes as OpenSSL and zlib take them.
inline const uchar *bytesOf(QByteArrayView bytes)
{
    return reinterpret_cast<const uchar *>(bytes.data());
}
inline uchar *bufferOf(QByteArray &bytes)
{
    return reinterpret_cast<uchar *>(bytes.data());
}

} // namespace millrace::as4::ebms
