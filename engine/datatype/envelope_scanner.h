// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/diagnostics/diagnostic.h"

#include <QByteArrayList>

#include <array>

namespace millrace {

/// What the headers and trailers of an HL7 v2 batch, or of an X12 or EDIFACT interchange, say about
/// the text between them. A plain value.
struct EnvelopeReport
{
    bool hasEnvelope = false; ///< If not, the other members are empty.
    qint64 messages = 0; ///< The number of messages or transaction sets.
    /// The ID of the innermost trailer that is missing at the end, such as "BTS".
    QByteArray missingTrailer;
    /// If that is missing and the last segment is not ended, the start of that segment.
    QByteArray cutSegment;
    /// The first wrong count of each kind of trailer.
    Diagnostics wrongCounts;
    /// The names of all that is wrong, such as "SE01" for a count, "SE02" for a control number,
    /// "SE" for a missing trailer, and "ISA" for the widths of that header.
    QByteArrayList faults;
};

/// Reads a text piece by piece to check its envelope, in constant memory. It takes the syntax and
/// the delimiters from the first segment, and ignores a text that does not begin with a header.
/// Accepts any bytes. Not thread-safe.
class EnvelopeScanner
{
public:
    /// Returns the report on a whole text. Reentrant.
    static EnvelopeReport scan(QByteArrayView text);

    /// Reads the next piece of the text.
    void add(QByteArrayView piece);
    /// Returns the report. Call it once, after the last piece.
    EnvelopeReport finish();

private:
    enum class Syntax { Undecided, None, Hl7, X12, Edifact };
    /// One of the nested envelopes, from the outermost to that of a single message.
    struct Level
    {
        QByteArrayView header;
        QByteArrayView trailer;
        int controlField = 0; ///< The field of the header that the trailer repeats, or 0.
        bool isOpen = false;
        qint64 groups = 0;
        qint64 messages = 0;
        QByteArray controlNumber = {};
    };

    void chooseSyntax();
    void readX12Delimiters(QByteArrayView text);
    void split(QByteArrayView text);
    void readSegment(QByteArrayView segment);
    void open(size_t depth, QByteArrayView header);
    void close(size_t depth, QByteArrayView trailer);
    void closeInnerLevels(size_t depth);
    void addFault(const QByteArray &name);
    QByteArrayView field(QByteArrayView segment, int number) const;

    Syntax m_syntax = Syntax::Undecided;
    QByteArray m_start; ///< The input so far, while the syntax is undecided.
    std::array<bool, 256> m_isSpecial =
        {}; ///< Segment ends, line breaks and the release character.
    QByteArray m_segmentEnds;
    char m_separator = 0;
    char m_release = 0; ///< Makes the next character of EDIFACT an ordinary one.
    bool m_isReleased = false;
    QByteArray m_segment; ///< The start of the current segment.
    std::array<Level, 3> m_levels = {};
    qint64 m_segments = 0; ///< Since the header of the current message.
    bool m_hasBinaryData = false; ///< It can contain delimiters, so nothing can be counted.
    EnvelopeReport m_report;
};

} // namespace millrace
