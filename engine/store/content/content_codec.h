// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/secret_key.h"
#include "engine/model/message/content_type.h"

#include <QByteArray>

#include <initializer_list>
#include <optional>

namespace millrace {

/// Identifies the row that a stored value belongs to. It is part of the value's checksum, so a
/// value that ends up in another row counts as damaged. The encoding is part of the database
/// format.
class RowIdentity
{
public:
    static RowIdentity content(const ChannelId &channel, MessageId message, MetaDataId connector,
                               ContentType type, const QString &dataType);
    static RowIdentity metaData(const ChannelId &channel, MessageId message, MetaDataId connector);
    /// `segment` counts from 1. Including `segmentCount` detects a missing last segment.
    static RowIdentity attachment(const ChannelId &channel, MessageId message, const QString &id,
                                  const QString &type, qint64 segment, qint64 segmentCount);
    static RowIdentity wordList(const ChannelId &channel, qint64 block);
    static RowIdentity channelDefinition(const ChannelId &channel);
    static RowIdentity setting(const QString &category, const QString &name);
    /// A part of a message in the broker. `segment` counts from 0.
    static RowIdentity brokerMessage(qint64 sequence, qint64 segment, qint64 messageSize);
    /// A document of the publisher, in the outbound store or the audit log.
    static RowIdentity document(const QString &documentId);
    /// A value in the row `id` of the AS4 table `table`.
    static RowIdentity as4Row(const QString &table, qint64 id);

    const QByteArray &bytes() const { return m_bytes; }

private:
    RowIdentity(char kind, std::initializer_list<QString> texts,
                std::initializer_list<qint64> numbers);

    QByteArray m_bytes;
};

/// Whether a value is its row's content, or a delta that ContentSharing has made of that.
enum class ValueForm { Whole, Delta };

/// Content below this size in bytes is compressed against contentDictionary().
inline constexpr qsizetype smallContentBytes = 16 << 10;

/// A value that is ready to be stored in any number of rows. Compressing it cannot fail.
struct CompressedValue
{
    CompressedValue() = default;
    explicit CompressedValue(const QByteArray &value, ValueForm valueForm = ValueForm::Whole);
    /// Like the constructor, but uses the dictionary if the content of a message is small.
    static CompressedValue ofContent(const QByteArray &content);

    QByteArray original;
    std::optional<QByteArray> compressed; ///< Unset if the value is small or would not shrink.
    ValueForm form = ValueForm::Whole;
    bool usesDictionary = false;
};

/// How ContentCodec protects a value. An encrypted value has a checksum too.
enum class Protection { Checksum, Encryption };

/// Converts values to and from their stored form, which is compressed if that helps, optionally
/// encrypted, and checksummed. docs/reference/storage.md has the layout. Immutable and thread-safe.
class ContentCodec
{
public:
    /// The number of leading bytes that originalSize() needs.
    static constexpr int headerBytes = 5;
    /// The size of the checksum that follows the value.
    static constexpr int checksumBytes = 4;

    explicit ContentCodec(SecretKey key) : m_key(std::move(key)) {}

    const SecretKey &key() const { return m_key; }

    /// Returns the stored form. Fails with Invalid for 2 GB or more, or with Io if OpenSSL fails.
    Result<QByteArray> encode(const QByteArray &value, const RowIdentity &row,
                              Protection protection) const;
    Result<QByteArray> encode(const CompressedValue &prepared, const RowIdentity &row,
                              Protection protection) const;
    /// Verifies and reverses encode(). Fails with Corrupt.
    Result<QByteArray> decode(const QByteArray &stored, const RowIdentity &row) const;
    /// Returns `stored` encrypted with the key of `next`, or unchanged if it is not encrypted. It
    /// stays compressed as it is. Fails like decode() and encode().
    Result<QByteArray> reencrypt(const QByteArray &stored, const RowIdentity &row,
                                 const ContentCodec &next) const;
    /// Returns the unverified size of the value in bytes, or -1 if `header` is too short.
    static qint64 originalSize(const QByteArray &header);
    /// Returns whether the header, unverified, is that of an encrypted value.
    static bool isEncrypted(const QByteArray &header);
    /// Returns the unverified form of the value. decode() and originalSize() do not expand a delta.
    static ValueForm formOf(const QByteArray &header);

private:
    Result<QByteArray> seal(QByteArray header, const QByteArray &payload,
                            const RowIdentity &row) const;
    Result<QByteArray> unseal(const QByteArray &stored, const RowIdentity &row) const;

    SecretKey m_key;
};

/// Decompresses a zstd frame. Fails with Corrupt, without allocating, if it claims an impossible
/// size, and also if it is malformed. Thread-safe.
Result<QByteArray> decompressContent(const QByteArray &stored);

/// Compresses small content as if it followed contentDictionary() and `base`, which may be empty.
/// Returns std::nullopt if it would not shrink. Thread-safe.
std::optional<QByteArray> compressAgainst(QByteArrayView base, QByteArrayView content);
/// Reverses compressAgainst(). Fails like decompressContent(), and for an unknown version. It need
/// not fail if `base` is another one. Thread-safe.
Result<QByteArray> decompressAgainst(int dictionaryVersion, QByteArrayView base,
                                     QByteArrayView frame);

} // namespace millrace
