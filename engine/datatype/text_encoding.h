// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/settings/encoding_setting.h"
#include "engine/text/charset.h"

namespace millrace {

/// The value of a connector's Encoding: a fixed character set, or *As declared*. That is the first
/// of a byte order mark, a Content-Type, an XML declaration and MSH-18, or else UTF-8.
///
/// Bytes that contradict the encoding are never decoded in another one; see kept_bytes.h.
/// Immutable and thread-safe.
class TextEncoding
{
public:
    /// Constructs the fixed encoding `charset`.
    TextEncoding(Charset charset = {}) : m_charset(std::move(charset)) {}

    /// Looks up the value of a setting: `encodingAsDeclared`, or what Charset::named() takes. Fails
    /// as that does.
    static Result<TextEncoding> named(const QString &name);
    /// Like named(), for the setting `key` of a connector. The error names that key.
    static Result<TextEncoding> from(const PropertyTree &properties,
                                     QByteArrayView key = "charsetEncoding",
                                     const QByteArray &defaultValue = defaultEncoding);
    /// Returns the encoding in which a source reads whole messages, if its settings choose one.
    static std::optional<TextEncoding> ofSource(const PropertyTree &properties);
    /// Returns As declared.
    static TextEncoding asDeclared();

    /// Returns the encoding of content whose Content-Type has the charset parameter `name`, which
    /// outranks a fixed encoding. An empty name changes nothing.
    TextEncoding withContentType(const QByteArray &name) const;
    /// Returns the encoding of the answer to the bytes of `request`. As declared, that is the
    /// request's, unless the answer declares its own.
    TextEncoding forAnswerTo(QByteArrayView request) const;
    /// Returns the encoding of a batch that starts with `head`. It stays As declared if each
    /// message has to be asked.
    TextEncoding forBatch(QByteArrayView head) const;

    bool isFixed() const { return m_kind == Kind::Fixed; }
    /// Returns whether it is As declared, and no Content-Type has decided.
    bool asksContent() const { return m_kind == Kind::AsDeclared; }
    /// Returns the character set that `bytes` are read in, or nothing if its name is unknown.
    std::optional<Charset> charsetToRead(QByteArrayView bytes) const;
    /// Returns the character set that `utf8` is written in, or nothing if its name is unknown.
    std::optional<Charset> charsetToWrite(QByteArrayView utf8) const;
    /// Returns the name of that character set for a Content-Type, or else "UTF-8".
    QByteArray nameFor(QByteArrayView utf8) const;

    /// Returns `bytes` as UTF-8. If they contradict the encoding, all but ASCII are kept bytes.
    QByteArray decode(const QByteArray &bytes) const;
    /// Returns a warning if MSH-18 of `utf8` names another character set than the one that is used.
    std::optional<Diagnostic> mismatchWith(const QByteArray &utf8) const;

private:
    enum class Kind { Fixed, AsDeclared, ContentType, UnknownContentType };

    std::optional<Charset> charsetDeclaredIn(QByteArrayView text) const;

    Kind m_kind = Kind::Fixed;
    Charset m_charset; ///< With AsDeclared, that of content which declares nothing.
};

} // namespace millrace
