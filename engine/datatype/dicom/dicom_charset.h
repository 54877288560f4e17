// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <memory>
#include <optional>
#include <vector>

namespace millrace {

struct DicomCodeSet;
class Iconv;

/// Converts text between UTF-8 and a DICOM Specific Character Set (0008,0005), including ISO 2022
/// escape sequences (PS3.3 C.12.1.1.2, PS3.5 section 6.1). DCMTK converts in only one direction.
/// Not thread-safe.
class DicomCharset
{
public:
    /// `terms` is the element's value, such as `\ISO 2022 IR 87`. An empty value means that no
    /// character set is declared, and text is then UTF-8.
    explicit DicomCharset(const QByteArray &terms = {});
    ~DicomCharset();
    DicomCharset(DicomCharset &&) noexcept;
    DicomCharset &operator=(DicomCharset &&) noexcept;

    /// Selects the delimiters after which the initial character set is active again.
    enum class Delimiters { Controls, Values, PersonName };

    /// Returns UTF-8. Text that is invalid in the declared set, or in an unknown one, has kept
    /// bytes; see kept_bytes.h.
    QByteArray decode(QByteArrayView bytes, Delimiters delimiters);
    /// Returns the encoded text, or nullopt if a character is in none of the declared sets. Kept
    /// bytes are written as they arrived.
    std::optional<QByteArray> encode(QByteArrayView utf8, Delimiters delimiters);

    /// Returns whether encode() has written UTF-8 outside ASCII although no set is declared.
    bool needsDeclaration() const { return m_needsDeclaration; }
    /// Returns whether encode() has written kept bytes.
    bool hasWrittenKeptBytes() const { return m_hasWrittenKeptBytes; }

private:
    std::optional<QByteArray> decodeShifted(QByteArrayView bytes, Delimiters delimiters);
    std::optional<QByteArray> encodeShifted(QByteArrayView utf8, Delimiters delimiters);
    std::optional<QByteArray> toUtf8(const DicomCodeSet &set, QByteArrayView code);
    std::optional<QByteArray> fromUtf8(const DicomCodeSet &set, QByteArrayView character);
    std::optional<QByteArray> convert(const char *from, const char *to, QByteArrayView bytes);
    const DicomCodeSet *firstRight() const;

    enum class Scheme { Undeclared, Unknown, Utf8, Whole, Shifted };
    Scheme m_scheme = Scheme::Undeclared;
    bool m_needsDeclaration = false;
    bool m_hasWrittenKeptBytes = false;
    const char *m_wholeName = nullptr;
    std::vector<const DicomCodeSet *> m_sets; ///< In addition to ASCII.
    bool m_isRoman = false; ///< Whether JIS X 0201 Roman replaces ASCII.
    std::vector<std::unique_ptr<Iconv>> m_converters; ///< Created on first use.
};

} // namespace millrace
