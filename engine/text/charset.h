// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_source.h"

#include <QByteArray>
#include <QString>

#include <optional>

struct UConverter;

namespace millrace {

/// Converts between an external character set and UTF-8, which the engine uses internally.
///
/// The names and rules are those of java.nio.charset, with ICU's mapping tables: UTF-16 and UTF-32
/// default to big-endian, and UTF-16 is written with a byte order mark. Connectors use this through
/// TextEncoding. Immutable and thread-safe.
class Charset
{
public:
    /// Constructs UTF-8.
    Charset() = default;

    /// Looks up a name or alias, ignoring case. Returns nullopt if it is unknown.
    static std::optional<Charset> find(const QString &name);
    /// Looks up the value of a connector's `charsetEncoding` setting, in which an empty string and
    /// DEFAULT_ENCODING mean UTF-8. Fails with ErrorCode::Invalid if the name is unknown.
    /// Unlike in Java, UTF-16BE and UTF-16LE skip a byte order mark, which would hide the first
    /// segment of a message.
    static Result<Charset> named(const QString &name);
    /// Returns the encoding of the byte order mark that `bytes` start with, if there is one.
    static std::optional<Charset> ofByteOrderMark(QByteArrayView bytes);

    /// Returns the canonical name, such as "windows-1252" for "Cp1252".
    QByteArray name() const;

    bool isUtf8() const { return m_converterName == "UTF-8"; }
    bool isSingleByte() const { return m_shape == Shape::SingleByte; }
    /// Returns whether each character takes at least two bytes, as in UTF-16.
    bool isWide() const { return m_shape == Shape::Wide; }
    /// Returns whether bytes below 0x80 always mean what they do in ASCII, if there are no others.
    bool isAsciiBased() const { return m_isAsciiBased; }

    /// Decodes `bytes`, unless they contradict this encoding: they are malformed, or it has one
    /// byte per character and they are well-formed UTF-8 outside ASCII.
    std::optional<QByteArray> decode(const QByteArray &bytes) const;
    /// Returns `bytes` as text in which only the characters of ASCII are decoded, and all the rest
    /// is kept bytes. withRestoredBytes() reverses that.
    QByteArray keep(const QByteArray &bytes) const;

    /// Decodes `bytes` as Java does, with U+FFFD for malformed ones. UTF-8 is passed through
    /// unchanged, even if it is malformed.
    QByteArray toUtf8(const QByteArray &bytes) const;
    /// Encodes `utf8`, with '?' for unmappable characters, and adds their number to `replacedCount`
    /// unless that is null. Kept bytes are written as they arrived.
    QByteArray fromUtf8(const QByteArray &utf8, qsizetype *replacedCount = nullptr) const;

private:
    friend class CharsetDecoder;
    enum class Shape { SingleByte, MultiByte, Wide };

    static std::optional<Charset> open(const QString &name);
    QByteArray encodeCharacters(const QByteArray &utf8, qsizetype *replacedCount) const;

    QByteArray m_alias = "UTF-8";
    QByteArray m_converterName = "UTF-8";
    Shape m_shape = Shape::MultiByte;
    bool m_isAsciiBased = true;
    bool m_skipsByteOrderMark = false;
};

/// Decodes a stream in chunks, which may end in the middle of a character. Malformed input,
/// including malformed UTF-8, sets hasError(). Not thread-safe.
class CharsetDecoder
{
public:
    /// Whether more input follows. An incomplete character in the last chunk is malformed.
    enum class Chunk { More, Last };
    /// What malformed input becomes: U+FFFD, or kept bytes.
    enum class Malformed { Replace, Keep };

    explicit CharsetDecoder(const Charset &charset, Malformed malformed = Malformed::Replace);
    ~CharsetDecoder();
    Q_DISABLE_COPY_MOVE(CharsetDecoder)

    /// Returns the characters that `bytes` completes, as UTF-8.
    QByteArray decode(QByteArrayView bytes, Chunk chunk);
    /// Returns whether any input so far was malformed.
    bool hasError() const { return m_hasError; }

private:
    UConverter *m_converter;
    bool m_skipsByteOrderMark;
    bool m_hasError = false;
};

/// Reads another source and decodes it. Malformed input becomes kept bytes. Fails only if that
/// source fails. Not thread-safe.
class Utf8Source final : public ByteSource
{
public:
    /// `bytes` must outlive this object.
    Utf8Source(ByteSource &bytes, const Charset &charset);

    Result<qsizetype> read(char *buffer, qsizetype size) override;

private:
    ByteSource &m_bytes;
    std::optional<CharsetDecoder> m_decoder; ///< Unset for UTF-8.
    QByteArray m_decoded;
    qsizetype m_offset = 0;
    bool m_atEnd = false;
};

} // namespace millrace
