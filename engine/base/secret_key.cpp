// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/secret_key.h"

#include "engine/base/literals.h"

#include <QMessageAuthenticationCode>
#include <QRandomGenerator>

#include <openssl/evp.h>
#include <openssl/rand.h>

#include <array>
#include <limits>
#include <memory>

namespace millrace {

namespace {

constexpr int secretKeyBytes = 32;
constexpr int saltBytes = 12;
constexpr int nonceBytes = 12;
constexpr int gcmHeaderBytes = saltBytes + nonceBytes;
constexpr int gcmTagBytes = 16;
constexpr char encryptedTextPrefix[] = "millrace-encrypted:";

enum class CipherDirection { Decrypt = 0, Encrypt = 1 }; // OpenSSL's values.

const unsigned char *asUnsigned(const char *bytes)
{
    return reinterpret_cast<const unsigned char *>(bytes);
}

// `output` has the size of `input`. `tag` is written when encrypting and read when decrypting.
bool runGcm(CipherDirection direction, const QByteArray &key, const char *nonce,
            QByteArrayView context, QByteArrayView input, char *output, char *tag)
{
    const std::unique_ptr<EVP_CIPHER_CTX, void (*)(EVP_CIPHER_CTX *)> owner(EVP_CIPHER_CTX_new(),
                                                                            EVP_CIPHER_CTX_free);
    // Looking up the algorithm takes longer than encrypting a small value.
    static const EVP_CIPHER *const algorithm = EVP_CIPHER_fetch(nullptr, "AES-256-GCM", nullptr);
    EVP_CIPHER_CTX *cipher = owner.get();
    auto *out = reinterpret_cast<unsigned char *>(output);
    int length = 0;
    const auto update = [&](unsigned char *target, QByteArrayView bytes) {
        if (bytes.size() > std::numeric_limits<int>::max())
            return false;
        return bytes.isEmpty()
            || EVP_CipherUpdate(cipher, target, &length, asUnsigned(bytes.data()),
                                int(bytes.size()))
            == 1;
    };
    if (!cipher
        || EVP_CipherInit_ex2(cipher, algorithm, asUnsigned(key.constData()), asUnsigned(nonce),
                              int(direction), nullptr)
            != 1
        || !update(nullptr, context) || !update(out, input))
        return false;
    if (direction == CipherDirection::Decrypt) {
        return EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_AEAD_SET_TAG, gcmTagBytes, tag) == 1
            && EVP_CipherFinal_ex(cipher, out + input.size(), &length) == 1;
    }

    return EVP_CipherFinal_ex(cipher, out + input.size(), &length) == 1
        && EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_AEAD_GET_TAG, gcmTagBytes, tag) == 1;
}

} // namespace

SecretKey SecretKey::generate()
{
    std::array<quint32, secretKeyBytes / sizeof(quint32)> words;
    QRandomGenerator::system()->fillRange(words.data(), qsizetype(words.size()));
    return SecretKey(QByteArray(reinterpret_cast<const char *>(words.data()), secretKeyBytes));
}

Result<SecretKey> SecretKey::fromText(const QByteArray &text)
{
    const QByteArray bytes = QByteArray::fromHex(text);
    if (bytes.size() != secretKeyBytes || bytes.toHex() != text.trimmed().toLower())
        return Error{ErrorCode::Invalid, u"a key must consist of 64 hexadecimal digits"_s};
    return SecretKey(bytes);
}

QString SecretKey::id() const
{
    return QString::fromLatin1(derive("id").m_bytes.first(8).toHex());
}

SecretKey SecretKey::derive(const QByteArray &purpose) const
{
    return SecretKey(
        QMessageAuthenticationCode::hash(purpose, m_bytes, QCryptographicHash::Sha256));
}

Result<QByteArray> SecretKey::encrypt(QByteArrayView plain, QByteArrayView context) const
{
    QByteArray encrypted(gcmHeaderBytes + plain.size() + gcmTagBytes, Qt::Uninitialized);
    char *header = encrypted.data();
    char *body = header + gcmHeaderBytes;
    if (RAND_bytes(reinterpret_cast<unsigned char *>(header), gcmHeaderBytes) != 1
        || !runGcm(CipherDirection::Encrypt,
                   derive("value " + QByteArray(header, saltBytes)).m_bytes, header + saltBytes,
                   context, plain, body, body + plain.size()))
        return Error{ErrorCode::Io, u"OpenSSL could not encrypt %1 bytes"_s.arg(plain.size())};
    return encrypted;
}

Result<QByteArray> SecretKey::decrypt(QByteArrayView encrypted, QByteArrayView context) const
{
    if (const qsizetype size = encrypted.size() - gcmHeaderBytes - gcmTagBytes; size >= 0) {
        const char *header = encrypted.data();
        QByteArray tag = encrypted.last(gcmTagBytes).toByteArray();
        QByteArray plain(size, Qt::Uninitialized);
        if (runGcm(CipherDirection::Decrypt,
                   derive("value " + QByteArray(header, saltBytes)).m_bytes, header + saltBytes,
                   context, encrypted.sliced(gcmHeaderBytes, size), plain.data(), tag.data()))
            return plain;
    }
    return Error{ErrorCode::Corrupt, u"the data was altered or encrypted with another key"_s};
}

Result<QByteArray> SecretKey::encryptText(const QByteArray &plain) const
{
    const Result<QByteArray> encrypted = encrypt(plain, encryptedTextPrefix);
    if (!encrypted)
        return encrypted;
    return QByteArray(encryptedTextPrefix + encrypted->toBase64());
}

Result<QByteArray> SecretKey::decryptText(const QByteArray &text) const
{
    const QByteArrayView prefix(encryptedTextPrefix);
    if (!text.startsWith(prefix))
        return text;
    return decrypt(QByteArray::fromBase64(text.sliced(prefix.size())), prefix);
}

} // namespace millrace
