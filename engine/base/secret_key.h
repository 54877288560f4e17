// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>
#include <QByteArrayView>

namespace millrace {

/// A 256-bit key for authenticated encryption with AES-256-GCM (NIST SP 800-38D).
///
/// GCM allows 2^32 random nonces per key, which a busy engine would use up within days. Each value
/// is therefore encrypted with its own subkey, derived from a random salt with HMAC-SHA-256.
///
/// Immutable and thread-safe.
class SecretKey
{
public:
    /// Returns a new key from the system's random number generator.
    static SecretKey generate();
    /// Parses 64 hexadecimal digits, ignoring surrounding whitespace. Fails with Invalid.
    static Result<SecretKey> fromText(const QByteArray &text);

    /// Returns the content of a key file.
    QByteArray toText() const { return m_bytes.toHex() + '\n'; }
    /// Returns a fingerprint that identifies the key without revealing it.
    QString id() const;
    /// Returns an independent key for `purpose`, from which this key cannot be computed.
    SecretKey derive(const QByteArray &purpose) const;

    /// Returns salt, nonce, ciphertext and tag, which are 40 bytes longer than `plain`. `context`
    /// is authenticated but not stored. Fails with Io for 2 GB or more, or if OpenSSL fails.
    Result<QByteArray> encrypt(QByteArrayView plain, QByteArrayView context) const;
    /// Reverses encrypt(). Fails with Corrupt if the key, the data or the context differs.
    Result<QByteArray> decrypt(QByteArrayView encrypted, QByteArrayView context) const;

    /// Like encrypt(), but returns one line of ASCII with a prefix that marks it as encrypted.
    Result<QByteArray> encryptText(const QByteArray &plain) const;
    /// Reverses encryptText(). Text without the prefix is returned unchanged.
    Result<QByteArray> decryptText(const QByteArray &text) const;

private:
    explicit SecretKey(QByteArray bytes) : m_bytes(std::move(bytes)) {}

    QByteArray m_bytes;
};

} // namespace millrace
