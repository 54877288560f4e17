// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/envelope_scanner.h"

#include "engine/datatype/delimiter.h"

#include <algorithm>
#include <cctype>
#include <utility>

namespace millrace {

namespace {

// Enough for any header, even one that is wrapped into lines.
constexpr qsizetype envelopeHeaderBytes = 256;
constexpr size_t messageDepth = 2;
constexpr int isaFieldCount = 16;
constexpr qsizetype paddedIsaLength = 105;

bool canBeEnvelopeDelimiter(char c)
{
    return uchar(c) < 0x80 && std::isalnum(uchar(c)) == 0 && c != ' ';
}

bool isEnvelopeLineBreak(char c)
{
    return c == '\r' || c == '\n';
}

} // namespace

EnvelopeReport EnvelopeScanner::scan(QByteArrayView text)
{
    EnvelopeScanner scanner;
    scanner.add(text);
    return scanner.finish();
}

void EnvelopeScanner::add(QByteArrayView piece)
{
    if (m_syntax == Syntax::Undecided) {
        if (m_start.isEmpty())
            piece = withoutLeadingBlanks(piece);
        // Most texts are single messages, which need not be copied.
        if (m_start.isEmpty() && piece.startsWith("MSH")) {
            m_syntax = Syntax::None;
            return;
        }
        const qsizetype taken = std::min(piece.size(), envelopeHeaderBytes - m_start.size());
        m_start += piece.first(taken);
        piece = piece.sliced(taken);
        if (m_start.size() < envelopeHeaderBytes)
            return;
        chooseSyntax();
    }
    split(piece);
}

void EnvelopeScanner::chooseSyntax()
{
    constexpr qsizetype unaLength = 9;
    const QByteArray start = std::exchange(m_start, {});
    m_syntax = Syntax::None;
    if (start.size() < unaLength || !canBeEnvelopeDelimiter(start[3]))
        return;

    m_separator = start[3];
    if (start.startsWith("FHS") || start.startsWith("BHS")) {
        m_syntax = Syntax::Hl7;
        m_segmentEnds = "\r\n\x0b\x1c"; // With the bytes of an MLLP frame.
        m_levels = {{{"FHS", "FTS"}, {"BHS", "BTS"}, {"MSH", {}}}};
    } else if (start.startsWith("ISA")) {
        readX12Delimiters(start);
        m_levels = {{{"ISA", "IEA", 13}, {"GS", "GE", 6}, {"ST", "SE", 2}}};
    } else if (start.startsWith("UNA") || start.startsWith("UNB+")) {
        const QByteArray advice = start.startsWith("UNA") ? start : QByteArray("UNA:+.? '");
        m_syntax = Syntax::Edifact;
        m_separator = advice[4];
        m_release = advice[6] == ' ' ? '\0' : advice[6];
        m_segmentEnds = advice.mid(8, 1);
        m_levels = {{{"UNB", "UNZ", 5}, {"UNG", "UNE", 5}, {"UNH", "UNT", 1}}};
    }

    for (const char c : QByteArray(m_segmentEnds + "\r\n"))
        m_isSpecial[uchar(c)] = true;
    m_isSpecial[uchar(m_release)] = m_release != '\0';
    split(start);
}

// The segment's end follows ISA16. A line break there may only wrap the line before the real end.
void EnvelopeScanner::readX12Delimiters(QByteArrayView text)
{
    for (int separators = 0; separators < isaFieldCount; ++separators) {
        const qsizetype at = text.indexOf(m_separator);
        if (at < 0)
            return;
        text = text.sliced(at + 1);
    }

    const auto lastField = std::ranges::find_if_not(text, isEnvelopeLineBreak);
    if (text.end() - lastField < 2)
        return;
    const auto end = std::find_if_not(lastField + 1, text.end(), isEnvelopeLineBreak);
    if (end != text.end() && *end != '\t' && canBeEnvelopeDelimiter(*end))
        m_segmentEnds = QByteArray(1, *end);
    else if (end != lastField + 1)
        m_segmentEnds = "\r\n";
    if (!m_segmentEnds.isEmpty())
        m_syntax = Syntax::X12;
}

void EnvelopeScanner::split(QByteArrayView text)
{
    while (m_syntax != Syntax::None && !text.isEmpty()) {
        if (std::exchange(m_isReleased, false) && !isEnvelopeLineBreak(text.front())) {
            text = text.sliced(1);
            continue;
        }

        const auto special = std::ranges::find_if(text,
                                                  [this](char c) { return m_isSpecial[uchar(c)]; });
        const qsizetype length = special - text.begin();
        m_segment += text.first(std::min(length, envelopeHeaderBytes - m_segment.size()));
        if (special == text.end())
            return;

        if (m_segmentEnds.contains(*special)) {
            readSegment(withoutLeadingBlanks(m_segment));
            m_segment.resize(0);
        }
        m_isReleased = *special == m_release;
        text = text.sliced(length + 1);
    }
}

void EnvelopeScanner::readSegment(QByteArrayView segment)
{
    if (segment.isEmpty())
        return;

    ++m_segments;
    const QByteArrayView id = field(segment, 0);
    if (m_syntax == Syntax::X12 && (id == "BIN" || id == "BDS"))
        m_hasBinaryData = true;
    if (m_syntax == Syntax::X12 && id == "ISA" && utf16Length(segment) != paddedIsaLength)
        addFault("ISA");
    for (size_t depth = 0; depth < m_levels.size() && !id.isEmpty(); ++depth) {
        if (id == m_levels[depth].header)
            open(depth, segment);
        else if (id == m_levels[depth].trailer)
            close(depth, segment);
    }
}

void EnvelopeScanner::open(size_t depth, QByteArrayView header)
{
    closeInnerLevels(depth);
    Level &level = m_levels[depth];
    level.isOpen = !level.trailer.isEmpty();
    level.groups = 0;
    level.messages = 0;
    if (level.controlField > 0)
        level.controlNumber = field(header, level.controlField).toByteArray();

    for (size_t outer = 0; outer < depth; ++outer)
        ++(depth == messageDepth ? m_levels[outer].messages : m_levels[outer].groups);
    if (depth == messageDepth) {
        ++m_report.messages;
        m_segments = 1;
    }
}

void EnvelopeScanner::close(size_t depth, QByteArrayView trailer)
{
    closeInnerLevels(depth + 1);
    Level &level = m_levels[depth];
    if (!std::exchange(level.isOpen, false) || m_hasBinaryData)
        return;

    const QByteArray id = level.trailer.toByteArray();
    if (level.controlField > 0 && field(trailer, 2) != level.controlNumber)
        addFault(id + "02");

    const qint64 members = level.groups > 0 ? level.groups : level.messages;
    const qint64 found = depth == messageDepth ? m_segments : members;
    bool isNumber = false;
    const qint64 stated = field(trailer, 1).toLongLong(&isNumber);
    // HL7 leaves BHS optional, so senders count either batches or messages in FTS-1.
    const bool isRightFileCount = m_syntax == Syntax::Hl7 && depth == 0
        && (stated == level.messages || (level.groups == 0 && stated == 1));
    const QByteArray name = id + (m_syntax == Syntax::Hl7 ? "-1" : "01");
    if (!isNumber || stated == found || isRightFileCount || m_report.faults.contains(name))
        return;

    addFault(name);
    m_report.wrongCounts += diagnostic(
        "wrong-count"_code,
        {QString::fromLatin1(name), QString::number(stated), QString::number(found)});
}

// Notes that the levels from `depth` inward have ended without their trailers.
void EnvelopeScanner::closeInnerLevels(size_t depth)
{
    for (; depth < m_levels.size(); ++depth) {
        if (std::exchange(m_levels[depth].isOpen, false))
            addFault(m_levels[depth].trailer.toByteArray());
    }
}

void EnvelopeScanner::addFault(const QByteArray &name)
{
    if (!m_report.faults.contains(name))
        m_report.faults += name;
}

QByteArrayView EnvelopeScanner::field(QByteArrayView segment, int number) const
{
    PieceReader fields(segment, QByteArrayView(&m_separator, 1));
    QByteArrayView value;
    for (int at = 0; at <= number; ++at) {
        if (!fields.next(value))
            return {};
    }
    return trimmed(value);
}

EnvelopeReport EnvelopeScanner::finish()
{
    if (m_syntax == Syntax::Undecided)
        chooseSyntax();
    // With a delimiter of its own, the whole text looks like one header.
    if (m_syntax == Syntax::None || m_segments == 0)
        return {};

    const QByteArrayView last = trimmed(m_segment);
    readSegment(last);
    const auto isLast = [&](const Level &level) { return field(last, 0) == level.trailer; };
    const bool endsAfterMessage = std::ranges::any_of(m_levels, isLast);
    for (const Level &level : m_levels) {
        if (level.isOpen)
            m_report.missingTrailer = level.trailer.toByteArray();
    }
    if (!m_report.missingTrailer.isEmpty() && !endsAfterMessage)
        m_report.cutSegment = last.toByteArray();

    closeInnerLevels(0);
    m_report.hasEnvelope = true;
    return std::move(m_report);
}

} // namespace millrace
