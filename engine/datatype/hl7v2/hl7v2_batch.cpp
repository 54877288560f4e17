// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/hl7v2_batch.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/hl7v2_properties.h"

#include <algorithm>
#include <utility>

namespace millrace {

namespace {

bool isEnvelope(QByteArrayView line)
{
    for (const QByteArrayView id : {"FHS", "BHS", "BTS", "FTS"}) {
        if (line.startsWith(id))
            return true;
    }
    return false;
}

QByteArray lineEnds(const Er7ReadOptions &reading)
{
    QByteArray ends = reading.segmentDelimiter;
    for (const char lineBreak : {'\r', '\n'}) {
        if (reading.convertLineBreaks && !ends.contains(lineBreak))
            ends += lineBreak;
    }
    return ends;
}

} // namespace

Hl7v2Splitter::Hl7v2Splitter(const SplitterInput &input, const Er7ReadOptions &reading)
    : m_input(input), m_reading(reading), m_lineEnds(lineEnds(reading))
{}

// Returns the length of the next line with its ending, 0 at the end, or -1 if the line is
// incomplete.
qsizetype Hl7v2Splitter::lineLength() const
{
    const qsizetype end = m_scanned + findAnyOf(rest().sliced(m_scanned), m_lineEnds);
    if (end == rest().size())
        return m_ended ? end : -1;
    if (rest()[end] != '\r' || !m_lineEnds.contains('\n'))
        return end + 1;
    if (end + 1 == rest().size() && !m_ended)
        return -1; // an LF may follow
    return end + (rest().sliced(end).startsWith("\r\n") ? 2 : 1);
}

std::optional<Error> Hl7v2Splitter::readPiece()
{
    m_buffer.remove(0, std::exchange(m_at, 0));
    if (m_input.isTooLong(m_message.size() + m_buffer.size()))
        return m_input.tooLong();
    const qsizetype before = m_buffer.size();
    m_scanned = std::max<qsizetype>(0, before - 1); // its last byte may be a CR
    ASSIGN_OR_RETURN(const bool more, readMore(m_input.payload, m_buffer));
    m_ended = !more;
    const auto isDropped = [](char c) { return c == '\x0b' || c == '\x1c'; };
    m_buffer.erase(std::remove_if(m_buffer.begin() + before, m_buffer.end(), isDropped),
                   m_buffer.end());
    return std::nullopt;
}

// Returns `line` without its terminator and surrounding white space.
QByteArrayView Hl7v2Splitter::textOf(QByteArrayView line) const
{
    if (m_lineEnds.contains(line.back()))
        line.chop(1); // The CR of a CRLF is trimmed below.
    return trimmed(line);
}

void Hl7v2Splitter::takeLine(qsizetype length)
{
    const QByteArrayView line = rest().first(length);
    m_at += length;
    m_scanned = 0;
    m_blanks = std::max<qsizetype>(0, m_blanks - length);
    Budget::spend(1);
    const QByteArrayView text = textOf(line);
    if (text.isEmpty() || isEnvelope(text))
        return;
    if (m_input.origin == BatchOrigin::Payload) {
        m_message += text;
        m_message += m_reading.segmentDelimiter;
    } else {
        // If only the delimiter ends lines, the LF of a CRLF begins the next line.
        m_message += m_message.isEmpty() ? withoutLeadingBlanks(line) : line;
    }
}

// Remembers its progress, so that a run of blank lines is not scanned again for each of them.
bool Hl7v2Splitter::atNextMessage()
{
    const QByteArrayView text = withoutLeadingBlanks(rest().sliced(m_blanks));
    m_blanks = rest().size() - text.size();
    return text.startsWith("MSH");
}

Result<std::optional<QByteArray>> Hl7v2Splitter::next()
{
    // End a message as soon as the next one starts, because the sender may be waiting for the
    // response.
    while (m_message.isEmpty() || !atNextMessage()) {
        const qsizetype length = lineLength();
        if (length == 0)
            break;
        if (length > 0)
            takeLine(length);
        else if (const auto error = readPiece())
            return *error;
        if (m_input.isTooLong(m_message.size()))
            return m_input.tooLong();
    }
    QByteArray message = std::exchange(m_message, {});
    return message.isEmpty() ? std::optional<QByteArray>() : std::optional(std::move(message));
}

Result<BatchFormat> hl7v2BatchFormat(const PropertyTree &properties)
{
    const QString splitType = properties.trimmed("batchProperties/splitType", u"MSH_Segment"_s);
    if (splitType == QLatin1String("JavaScript"))
        return scriptBatchFormat(properties);
    if (splitType != QLatin1String("MSH_Segment"))
        return Error{
            ErrorCode::Invalid,
            u"HL7 v2 property batchProperties/splitType: \"%1\" is not known"_s.arg(splitType)};
    ASSIGN_OR_RETURN(auto own, Hl7v2Properties::from(properties));
    BatchFormat format;
    format.createSplitter = [reading = own.reading](const SplitterInput &input) {
        return std::make_unique<Hl7v2Splitter>(input, reading);
    };
    format.splitsConnections = true;
    return format;
}

} // namespace millrace
