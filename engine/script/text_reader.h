// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_source.h"

#include <QString>
#include <QStringDecoder>

#include <optional>

namespace millrace {

/// Reads a UTF-8 stream incrementally, like java.io.BufferedReader. Batch scripts see it as
/// `reader`. Counts are in UTF-16 code units.
///
/// A read error looks like the end of input; check failure() to distinguish them. Not thread-safe.
class TextReader
{
public:
    /// `utf8` must outlive the reader.
    explicit TextReader(ByteSource &utf8) : m_source(utf8) {}

    /// Returns the next code unit, or -1 at the end.
    int read();
    /// Returns the next line without its LF, CR or CRLF, or std::nullopt at the end.
    std::optional<QString> readLine();
    /// Skips up to `count` code units and returns the number skipped.
    qsizetype skip(qsizetype count);
    /// Marks the position for reset(). The mark stays valid for at least `limit` code units.
    void mark(qsizetype limit);
    /// Returns to the mark. Returns false if there is no valid mark.
    bool reset();

    /// Returns the source's error, if reading has failed.
    const std::optional<Error> &failure() const { return m_failure; }

private:
    bool fill(); ///< Returns false at the end.
    bool hasNext() { return m_at < m_text.size() || fill(); }
    void skipLineFeed();

    ByteSource &m_source;
    QStringDecoder m_decoder{QStringDecoder::Utf8};
    QString m_text; ///< Buffered text, including everything since the mark.
    qsizetype m_at = 0;
    std::optional<qsizetype> m_mark; ///< An index into m_text.
    qsizetype m_markLimit = 0;
    bool m_skipsLineFeed = false; ///< The last line ended with CR, so skip a following LF.
    bool m_markSkipsLineFeed = false;
    bool m_ended = false;
    std::optional<Error> m_failure;
};

} // namespace millrace
