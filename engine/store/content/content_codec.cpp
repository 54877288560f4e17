// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/content/content_codec.h"

#include "engine/base/literals.h"
#include "engine/store/content/content_dictionary.h"

#include <QtEndian>

#include <zlib.h>
#include <zstd.h>

#include <limits>
#include <memory>

namespace millrace {

namespace {

constexpr qsizetype smallestCompressed = 513;
constexpr qsizetype smallestWithDictionary = 32; // A frame has about 15 bytes of its own.
constexpr int compressionLevel = 1;
constexpr qint64 maxValueBytes = std::numeric_limits<qint32>::max();
constexpr qint64 maxExpansion = 32 << 10; // A zstd block of four bytes yields at most 128 KiB.
constexpr char compressedFlag = 1;
constexpr char encryptedFlag = 2;
constexpr char deltaFlag = 4;
constexpr int dictionaryShift = 4; // The upper bits of the flags are its version, or 0.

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

// Creating a context costs more than compressing a typical message. Null without memory.
ZSTD_CCtx *compressionContext()
{
    thread_local const std::unique_ptr<ZSTD_CCtx, FreeWith<ZSTD_freeCCtx>> context{
        ZSTD_createCCtx()};
    return context.get();
}

// Returns std::nullopt unless `compress`, a function of zstd, saves at least one byte.
template<typename Compress>
std::optional<QByteArray> shrunk(qsizetype contentSize, const Compress &compress)
{
    ZSTD_CCtx *const context = compressionContext();
    if (!context)
        return std::nullopt;
    QByteArray compressed(contentSize - 1, Qt::Uninitialized);
    const size_t size = compress(context, compressed.data(), size_t(compressed.size()));
    if (ZSTD_isError(size))
        return std::nullopt;
    compressed.resize(qsizetype(size));
    return compressed;
}

// Returns std::nullopt if the content is small or would not shrink.
std::optional<QByteArray> compressContent(const QByteArray &content)
{
    if (content.size() < smallestCompressed || content.size() > maxValueBytes)
        return std::nullopt;
    return shrunk(content.size(), [&content](ZSTD_CCtx *context, char *target, size_t capacity) {
        return ZSTD_compressCCtx(context, target, capacity, content.constData(),
                                 size_t(content.size()), compressionLevel);
    });
}

// zstd takes this for plain text, because it does not begin with the number of a trained
// dictionary.
QByteArray dictionaryWith(QByteArrayView base)
{
    const QByteArrayView dictionary = contentDictionary();
    if (base.isEmpty())
        return QByteArray::fromRawData(dictionary.data(), dictionary.size());
    QByteArray joined;
    joined.reserve(dictionary.size() + base.size());
    joined.append(dictionary).append(base);
    return joined;
}

Result<QByteArray> decompressFrame(QByteArrayView frame, QByteArrayView dictionary, qint64 maxBytes)
{
    thread_local const std::unique_ptr<ZSTD_DCtx, FreeWith<ZSTD_freeDCtx>> context{
        ZSTD_createDCtx()};
    if (!context)
        return Error{ErrorCode::Io, u"not enough memory to decompress"_s};
    // zstd's values for an unknown size and for an error become negative.
    const auto expected = qint64(ZSTD_getFrameContentSize(frame.data(), size_t(frame.size())));
    if (expected < 0 || expected > maxBytes)
        return Error{ErrorCode::Corrupt, u"a compressed content has no valid header"_s};
    QByteArray content(expected, Qt::Uninitialized);
    const size_t size = ZSTD_decompress_usingDict(context.get(), content.data(), size_t(expected),
                                                  frame.data(), size_t(frame.size()),
                                                  dictionary.data(), size_t(dictionary.size()));
    if (ZSTD_isError(size) || qint64(size) != expected)
        return Error{ErrorCode::Corrupt,
                     u"a compressed content can't be read: %1"_s.arg(
                         QLatin1String(ZSTD_getErrorName(size)))};
    return content;
}

} // namespace

CompressedValue::CompressedValue(const QByteArray &value, ValueForm valueForm)
    : original(value), compressed(compressContent(value)), form(valueForm)
{}

CompressedValue CompressedValue::ofContent(const QByteArray &content)
{
    if (content.size() >= smallContentBytes)
        return CompressedValue(content);
    CompressedValue value;
    value.original = content;
    value.compressed = compressAgainst({}, content);
    value.usesDictionary = value.compressed.has_value();
    return value;
}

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
    // Raise this when the words change. A list of another format is then not used, but rebuilt.
    constexpr qint64 format = 3;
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
    const auto &[value, compressed, form, usesDictionary] = prepared;
    if (value.size() > maxValueBytes)
        return Error{ErrorCode::Invalid, u"%1 bytes are too many to store"_s.arg(value.size())};
    QByteArray header(1,
                      char((compressed ? compressedFlag : 0)
                           | (protection == Protection::Encryption ? encryptedFlag : 0)
                           | (form == ValueForm::Delta ? deltaFlag : 0)
                           | (usesDictionary ? contentDictionaryVersion << dictionaryShift : 0)));
    appendLittleEndian(header, quint32(value.size()));
    return seal(std::move(header), compressed.value_or(value), row);
}

// Encrypts `payload` if the header says so, and adds the checksum.
Result<QByteArray> ContentCodec::seal(QByteArray header, const QByteArray &payload,
                                      const RowIdentity &row) const
{
    const Result<QByteArray> body = isEncrypted(header)
        ? m_key.encrypt(payload, QByteArray(row.bytes() + header))
        : Result<QByteArray>(payload);
    RETURN_IF_ERROR(body);
    QByteArray stored = std::move(header);
    stored.reserve(headerBytes + body->size() + checksumBytes);
    stored.append(*body);
    appendLittleEndian(stored, checksumOf(row, stored));
    return stored;
}

// Reverses seal(). To save a copy, a compressed payload may refer to the bytes of `stored`.
Result<QByteArray> ContentCodec::unseal(const QByteArray &stored, const RowIdentity &row) const
{
    const qsizetype end = stored.size() - checksumBytes;
    if (end < headerBytes
        || qFromLittleEndian<quint32>(stored.last(checksumBytes).data())
            != checksumOf(row, QByteArrayView(stored).first(end)))
        return Error{ErrorCode::Corrupt, u"the checksum does not match"_s};
    const QByteArrayView body = QByteArrayView(stored).first(end).sliced(headerBytes);
    if (isEncrypted(stored))
        return m_key.decrypt(body, QByteArray(row.bytes() + stored.first(headerBytes)));
    return (stored.front() & compressedFlag) ? QByteArray::fromRawData(body.data(), body.size())
                                             : body.toByteArray();
}

Result<QByteArray> ContentCodec::decode(const QByteArray &stored, const RowIdentity &row) const
{
    Result<QByteArray> payload = unseal(stored, row);
    if (!payload || !(stored.front() & compressedFlag))
        return payload;
    const int dictionaryVersion = quint8(stored.front()) >> dictionaryShift;
    return dictionaryVersion == 0 ? decompressContent(*payload)
                                  : decompressAgainst(dictionaryVersion, {}, *payload);
}

Result<QByteArray> ContentCodec::reencrypt(const QByteArray &stored, const RowIdentity &row,
                                           const ContentCodec &next) const
{
    if (!isEncrypted(stored))
        return stored;
    ASSIGN_OR_RETURN(const QByteArray payload, unseal(stored, row));
    return next.seal(stored.first(headerBytes), payload, row);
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
    return decompressFrame(stored, {}, std::min(maxValueBytes, stored.size() * maxExpansion));
}

std::optional<QByteArray> compressAgainst(QByteArrayView base, QByteArrayView content)
{
    if (content.size() < smallestWithDictionary || content.size() >= smallContentBytes)
        return std::nullopt;

    // Indexing the dictionary takes longer than compressing a map, so that is done only once.
    static const ZSTD_CDict *const indexed = ZSTD_createCDict(
        contentDictionary().data(), size_t(contentDictionary().size()), compressionLevel);
    return shrunk(content.size(), [&](ZSTD_CCtx *context, char *target, size_t capacity) {
        if (base.isEmpty() && indexed) {
            return ZSTD_compress_usingCDict(context, target, capacity, content.data(),
                                            size_t(content.size()), indexed);
        }
        const QByteArray dictionary = dictionaryWith(base);
        return ZSTD_compress_usingDict(context, target, capacity, content.data(),
                                       size_t(content.size()), dictionary.constData(),
                                       size_t(dictionary.size()), compressionLevel);
    });
}

Result<QByteArray> decompressAgainst(int dictionaryVersion, QByteArrayView base,
                                     QByteArrayView frame)
{
    if (dictionaryVersion != contentDictionaryVersion) {
        return Error{ErrorCode::Corrupt,
                     u"it needs the unknown dictionary %1"_s.arg(dictionaryVersion)};
    }
    return decompressFrame(frame, dictionaryWith(base), smallContentBytes);
}

} // namespace millrace
