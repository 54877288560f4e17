// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/content_codec.h"

#include "engine/base/literals.h"

#include <QtEndian>

#include <zlib.h>
#include <zstd.h>

#include <limits>
#include <memory>

namespace millrace {

namespace {

constexpr qsizetype smallestCompressed = 513;
constexpr int compressionLevel = 1;
constexpr qint64 maxValueBytes = std::numeric_limits<qint32>::max();
constexpr qint64 maxExpansion = 32 << 10; // A zstd block of four bytes yields at most 128 KiB.
constexpr char compressedFlag = 1;
constexpr char encryptedFlag = 2;
constexpr char deltaFlag = 4;

template<auto free>
struct FreeWith
{
    template<typename T>
    void operator()(T *p) const
    {
        free(p);
    }
};

template<typename Number>
void appendLittleEndian(QByteArray &bytes, Number number)
{
    const Number stored = qToLittleEndian(number);
    bytes.append(reinterpret_cast<const char *>(&stored), sizeof stored);
}

quint32 checksumOf(const RowIdentity &row, QByteArrayView stored)
{
    uLong checksum = 0;
    for (const QByteArrayView part : {QByteArrayView(row.bytes()), stored})
        checksum = crc32_z(checksum, reinterpret_cast<const Bytef *>(part.data()),
                           size_t(part.size()));
    return quint32(checksum);
}

// Returns std::nullopt if the content is small or would not shrink.
std::optional<QByteArray> compressContent(const QByteArray &content)
{
    if (content.size() < smallestCompressed || content.size() > maxValueBytes)
        return std::nullopt;
    // Creating a context costs more than compressing a typical message.
    thread_local const std::unique_ptr<ZSTD_CCtx, FreeWith<ZSTD_freeCCtx>> context{
        ZSTD_createCCtx()};
    if (!context)
        return std::nullopt;
    // Compression fails, as intended, unless it saves at least one byte.
    QByteArray compressed(content.size() - 1, Qt::Uninitialized);
    const size_t size = ZSTD_compressCCtx(context.get(), compressed.data(),
                                          size_t(compressed.size()), content.constData(),
                                          size_t(content.size()), compressionLevel);
    if (ZSTD_isError(size))
        return std::nullopt;
    compressed.resize(qsizetype(size));
    return compressed;
}

} // namespace

CompressedValue::CompressedValue(const QByteArray &value, ValueForm valueForm)
    : original(value), compressed(compressContent(value)), form(valueForm)
{}

RowIdentity::RowIdentity(char kind, std::initializer_list<QString> texts,
                         std::initializer_list<qint64> numbers)
{
    m_bytes.reserve(96);
    m_bytes.append(kind);
    for (const QString &text : texts) // PostgreSQL stores a text only up to its first NUL.
        m_bytes.append(text.toUtf8().constData()).append('\0');
    for (const qint64 number : numbers)
        appendLittleEndian(m_bytes, number);
}

RowIdentity RowIdentity::content(const ChannelId &channel, MessageId message, MetaDataId connector,
                                 ContentType type, const QString &dataType)
{
    return RowIdentity('C', {channel, dataType}, {message, connector, qint64(type)});
}

RowIdentity RowIdentity::metaData(const ChannelId &channel, MessageId message, MetaDataId connector)
{
    return RowIdentity('M', {channel}, {message, connector});
}

RowIdentity RowIdentity::attachment(const ChannelId &channel, MessageId message, const QString &id,
                                    const QString &type, qint64 segment, qint64 segmentCount)
{
    return RowIdentity('A', {channel, id, type}, {message, segment, segmentCount});
}

RowIdentity RowIdentity::wordList(const ChannelId &channel, qint64 block)
{
    // Version 1.4 had other words, and no number here. So neither version uses the other's lists.
    constexpr qint64 format = 2;
    return RowIdentity('W', {channel}, {block, format});
}

RowIdentity RowIdentity::channelDefinition(const ChannelId &channel)
{
    return RowIdentity('D', {channel}, {});
}

RowIdentity RowIdentity::brokerMessage(qint64 sequence, qint64 segment, qint64 messageSize)
{
    return RowIdentity('B', {}, {sequence, segment, messageSize});
}

RowIdentity RowIdentity::document(const QString &documentId)
{
    return RowIdentity('P', {documentId}, {});
}

RowIdentity RowIdentity::as4Row(const QString &table, qint64 id)
{
    return RowIdentity('4', {table}, {id});
}

RowIdentity RowIdentity::setting(const QString &category, const QString &name)
{
    return RowIdentity('S', {category, name}, {});
}

Result<QByteArray> ContentCodec::encode(const QByteArray &value, const RowIdentity &row,
                                        Protection protection) const
{
    return encode(CompressedValue(value), row, protection);
}

Result<QByteArray> ContentCodec::encode(const CompressedValue &prepared, const RowIdentity &row,
                                        Protection protection) const
{
    const auto &[value, compressed, form] = prepared;
    if (value.size() > maxValueBytes)
        return Error{ErrorCode::Invalid, u"%1 bytes are too many to store"_s.arg(value.size())};
    const bool encrypts = protection == Protection::Encryption;
    Result<QByteArray> payload = compressed.value_or(value);
    QByteArray stored;
    stored.reserve(headerBytes + (encrypts ? 0 : payload->size()) + checksumBytes);
    stored.append(char((compressed ? compressedFlag : 0) | (encrypts ? encryptedFlag : 0)
                       | (form == ValueForm::Delta ? deltaFlag : 0)));
    appendLittleEndian(stored, quint32(value.size()));
    if (encrypts)
        payload = m_key.encrypt(*payload, QByteArray(row.bytes() + stored));
    if (!payload)
        return payload;
    stored.reserve(headerBytes + payload->size() + checksumBytes);
    stored.append(*payload);
    appendLittleEndian(stored, checksumOf(row, stored));
    return stored;
}

Result<QByteArray> ContentCodec::decode(const QByteArray &stored, const RowIdentity &row) const
{
    const qsizetype end = stored.size() - checksumBytes;
    if (end < headerBytes
        || qFromLittleEndian<quint32>(stored.last(checksumBytes).data())
            != checksumOf(row, QByteArrayView(stored).first(end)))
        return Error{ErrorCode::Corrupt, u"the checksum does not match"_s};
    const char flags = stored.front();
    const QByteArrayView payload = QByteArrayView(stored).first(end).sliced(headerBytes);
    if (!(flags & encryptedFlag)) {
        return (flags & compressedFlag)
            ? decompressContent(QByteArray::fromRawData(payload.data(), payload.size()))
            : payload.toByteArray();
    }
    const Result<QByteArray> plain = m_key.decrypt(
        payload, QByteArray(row.bytes() + stored.first(headerBytes)));
    return plain && (flags & compressedFlag) ? decompressContent(*plain) : plain;
}

qint64 ContentCodec::originalSize(const QByteArray &header)
{
    return header.size() < headerBytes ? -1
                                       : qint64(qFromLittleEndian<quint32>(header.constData() + 1));
}

bool ContentCodec::isEncrypted(const QByteArray &header)
{
    return !header.isEmpty() && (header.front() & encryptedFlag);
}

ValueForm ContentCodec::formOf(const QByteArray &header)
{
    return !header.isEmpty() && (header.front() & deltaFlag) ? ValueForm::Delta : ValueForm::Whole;
}

Result<QByteArray> decompressContent(const QByteArray &stored)
{
    thread_local const std::unique_ptr<ZSTD_DCtx, FreeWith<ZSTD_freeDCtx>> context{
        ZSTD_createDCtx()};
    if (!context)
        return Error{ErrorCode::Io, u"not enough memory to decompress"_s};
    // zstd's values for an unknown size and for an error become negative.
    const auto expected = qint64(
        ZSTD_getFrameContentSize(stored.constData(), size_t(stored.size())));
    if (expected < 0 || expected > maxValueBytes || expected > stored.size() * maxExpansion)
        return Error{ErrorCode::Corrupt, u"a compressed content has no valid header"_s};
    QByteArray content(expected, Qt::Uninitialized);
    const size_t size = ZSTD_decompressDCtx(context.get(), content.data(), size_t(expected),
                                            stored.constData(), size_t(stored.size()));
    if (ZSTD_isError(size) || qint64(size) != expected)
        return Error{ErrorCode::Corrupt,
                     u"a compressed content can't be read: %1"_s.arg(
                         QLatin1String(ZSTD_getErrorName(size)))};
    return content;
}

} // namespace millrace
