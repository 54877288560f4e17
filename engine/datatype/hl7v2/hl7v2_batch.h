// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/batch_splitter.h"
#include "engine/datatype/hl7v2/er7.h"

namespace millrace {

/// Splits an HL7 v2 batch at each line that starts with MSH, holding only one message and one chunk
/// of input in memory.
///
/// FHS, BHS, BTS and FTS segments, blank lines and the MLLP bytes VT and FS are dropped. A blank
/// line does not end a message, because it may be part of a field. Lines end at any character of
/// the segment delimiter and, if convertLineBreaks is set, at CR, LF and CRLF. For
/// BatchOrigin::Payload, lines are trimmed and joined with the segment delimiter; otherwise they
/// keep their endings.
///
/// next() fails with Invalid if a message exceeds the size limit, or with the source's error. Not
/// thread-safe.
class Hl7v2Splitter final : public BatchSplitter
{
public:
    Hl7v2Splitter(const SplitterInput &input, const Er7ReadOptions &reading);

    Result<std::optional<QByteArray>> next() override;

    /// Returns the number of buffered bytes, so that tests can check the memory bound.
    qsizetype heldBytes() const { return m_buffer.size() + m_message.size(); }

private:
    QByteArrayView rest() const { return QByteArrayView(m_buffer).sliced(m_at); }

    qsizetype lineLength() const;
    bool atNextMessage();
    std::optional<Error> readPiece();
    QByteArrayView textOf(QByteArrayView line) const;
    void takeLine(qsizetype length);

    const SplitterInput m_input;
    const Er7ReadOptions m_reading;
    const QByteArray m_lineEnds; ///< Each of its characters ends a line.
    QByteArray m_buffer; ///< Input that has been read from the source.
    qsizetype m_at = 0; ///< The start of the next line in m_buffer.
    qsizetype m_scanned = 0; ///< Bytes of that line known to contain no line end.
    qsizetype m_blanks = 0; ///< Bytes from m_at on that are known to be white space.
    QByteArray m_message; ///< The lines of the current message.
    bool m_ended = false; ///< Whether the source is exhausted.
};

/// Reads the batch properties, which split by MSH segment or by script. Fails with Invalid, naming
/// the property.
Result<BatchFormat> hl7v2BatchFormat(const PropertyTree &properties);

} // namespace millrace
