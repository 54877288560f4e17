// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/gcm.h"

#include "engine/as4/ebms/content.h"
#include "engine/as4/ebms/tokens.h"
#include "engine/store/spool/spool.h"

#include <QtEndian>

#include <mutex>

namespace millrace::as4::ebms {

namespace {

constexpr int gcmNonceBytes = 12;
constexpr int gcmTagBytes = 16;
constexpr int aesBlockBytes = 16;
constexpr qint64 maxGcmBytes = (qint64(1) << 36) - 32;

Error cipherError()
{
    return {ErrorCode::Io, u"OpenSSL cannot run AES"_s};
}

class Aes
{
public:
    enum class Mode { EncryptGcm, DecryptGcm, Counter };

    Aes(Mode mode, const QByteArray &key, const QByteArray &iv)
    {
        const bool isLong = key.size() == 32;
        const EVP_CIPHER *cipher = mode == Mode::Counter
            ? (isLong ? EVP_aes_256_ctr() : EVP_aes_128_ctr())
            : (isLong ? EVP_aes_256_gcm() : EVP_aes_128_gcm());
        m_ok = m_context
            && EVP_CipherInit(m_context.get(), cipher, bytesOf(key), bytesOf(iv),
                              mode != Mode::DecryptGcm)
                == 1;
    }

    // `out` may be the start of `in`.
    bool update(QByteArrayView in, char *out)
    {
        int size = 0;
        return m_ok = m_ok
            && EVP_CipherUpdate(m_context.get(), reinterpret_cast<uchar *>(out), &size, bytesOf(in),
                                int(in.size()))
                == 1;
    }

    // Returns an empty array on failure.
    QByteArray makeTag()
    {
        QByteArray tag(gcmTagBytes, '\0');
        return finish() && control(EVP_CTRL_GCM_GET_TAG, tag) ? tag : QByteArray();
    }
    bool checkTag(QByteArray tag) { return m_ok && control(EVP_CTRL_GCM_SET_TAG, tag) && finish(); }

private:
    bool control(int command, QByteArray &tag)
    {
        return EVP_CIPHER_CTX_ctrl(m_context.get(), command, gcmTagBytes, tag.data()) == 1;
    }
    bool finish()
    {
        uchar rest[aesBlockBytes];
        int size = 0;
        return m_ok && EVP_CipherFinal(m_context.get(), rest, &size) == 1;
    }

    std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> m_context{EVP_CIPHER_CTX_new(),
                                                                              EVP_CIPHER_CTX_free};
    bool m_ok = false;
};

// The ciphertext and the tag. Reading from the start yields the tag on the way. Reading from
// elsewhere uses the counter mode that GCM is built on, and needs an extra pass for the tag, once.
class GcmData final : public BlobData
{
public:
    GcmData(Blob plain, QByteArray key, QByteArray nonce)
        : m_plain(std::move(plain)), m_key(std::move(key)), m_nonce(std::move(nonce))
    {}

    qint64 size() const override { return m_plain.size() + gcmTagBytes; }
    Result<std::unique_ptr<ByteSource>> open(qint64 offset) const override
    {
        return std::unique_ptr<ByteSource>(std::make_unique<Reader>(*this, offset));
    }

private:
    class Reader final : public ByteSource
    {
    public:
        Reader(const GcmData &data, qint64 offset)
            : m_data(data), m_start(offset), m_aes(data.cipherAt(offset)),
              m_input(data.m_plain.mid(offset, data.size()).open())
        {}

        Result<qsizetype> read(char *buffer, qsizetype size) override
        {
            if (!m_tag) {
                const Result<qsizetype> length = m_input->read(buffer,
                                                               std::min<qsizetype>(size, 1 << 30));
                if (!length)
                    return length;
                if (*length > 0)
                    return m_aes.update({buffer, *length}, buffer) ? length : cipherError();
                const Result<QByteArray> tag = m_start == 0 ? m_data.keepTag(m_aes.makeTag())
                                                            : m_data.tag();
                if (!tag)
                    return tag.error();
                m_tag = std::make_unique<MemorySource>(
                    tag->mid(std::max<qint64>(0, m_start - m_data.m_plain.size())));
            }
            return m_tag->read(buffer, size);
        }

    private:
        const GcmData &m_data;
        const qint64 m_start;
        Aes m_aes;
        const std::unique_ptr<ByteSource> m_input;
        std::unique_ptr<ByteSource> m_tag;
    };

    Aes cipherAt(qint64 offset) const
    {
        if (offset == 0)
            return {Aes::Mode::EncryptGcm, m_key, m_nonce};
        QByteArray counter(4, '\0'); // The first block has number 2 (NIST SP 800-38D, 7.1).
        qToBigEndian(quint32(2 + offset / aesBlockBytes), counter.data());
        Aes aes(Aes::Mode::Counter, m_key, m_nonce + counter);
        QByteArray skipped(offset % aesBlockBytes, '\0');
        aes.update(skipped, skipped.data());
        return aes;
    }

    Result<QByteArray> keepTag(const QByteArray &tag) const
    {
        if (tag.isEmpty())
            return cipherError();
        const std::lock_guard lock(m_mutex);
        return m_tag = tag;
    }

    Result<QByteArray> tag() const
    {
        if (const std::lock_guard lock(m_mutex); !m_tag.isEmpty())
            return m_tag;
        Reader all(*this, 0);
        const Result<void> read = copyBytes(all, [](QByteArrayView) { return Result<void>(); });
        return read ? tag() : read.error();
    }

    const Blob m_plain;
    const QByteArray m_key;
    const QByteArray m_nonce;
    mutable std::mutex m_mutex;
    mutable QByteArray m_tag;
};

} // namespace

Result<Blob> encryptGcm(const Blob &plain, const QByteArray &key)
{
    if (plain.size() > maxGcmBytes)
        return Error{ErrorCode::Invalid, u"AES-GCM cannot encrypt a payload of 64 GiB"_s};
    const QByteArray nonce = randomBytes(gcmNonceBytes);
    Blob encrypted(nonce);
    encrypted += Blob(std::make_shared<GcmData>(plain, key, nonce));
    return encrypted;
}

Result<Blob> decryptGcm(const Blob &encrypted, const QByteArray &key, const Resources &resources)
{
    const Error wrong{ErrorCode::Invalid, u"a payload cannot be decrypted"_s};
    const qint64 size = encrypted.size() - gcmNonceBytes - gcmTagBytes;
    if (size < 0 || size > maxGcmBytes)
        return wrong;

    const Result<QByteArray> nonce = encrypted.mid(0, gcmNonceBytes).read(gcmNonceBytes);
    const Result<QByteArray> tag =
        encrypted.mid(gcmNonceBytes + size, gcmTagBytes).read(gcmTagBytes);
    if (!nonce || !tag)
        return (nonce ? tag : nonce).error();

    Aes aes(Aes::Mode::DecryptGcm, key, *nonce);
    const std::unique_ptr<Spool::Writer> writer = resources.spool.newWriter(Spool::Use::Keep);
    QByteArray plain;
    const Result<void> read = stream(
        encrypted.mid(gcmNonceBytes, size), resources.stop, [&](QByteArrayView bytes) {
            plain.resize(bytes.size());
            return aes.update(bytes, plain.data()) ? writer->write(plain) : cipherError();
        });
    if (!read)
        return read.error();
    return aes.checkTag(*tag) ? writer->finish() : wrong;
}

} // namespace millrace::as4::ebms
