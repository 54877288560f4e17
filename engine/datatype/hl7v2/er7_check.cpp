// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/er7_check.h"

#include "engine/base/literals.h"
#include "engine/datatype/hl7v2/hl7v2_header.h"
#include "engine/text/byte_search.h"
#include "engine/text/kept_bytes.h"

#include <algorithm>

namespace millrace {

namespace {

bool isBlankOrControl(char c)
{
    return uchar(c) <= ' ';
}

bool isSegmentNameCharacter(char c)
{
    return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

bool startsWithHeaderSegment(QByteArrayView text)
{
    return text.size() > 3 && isHeaderSegment(text.first(3)) && !isBlankOrControl(text[3])
        && !isSegmentNameCharacter(text[3]) && (text[3] < 'a' || text[3] > 'z');
}

// Returns `text` from its header segment on, or nothing if it does not start with one.
QByteArrayView fromHeaderSegment(QByteArrayView text)
{
    if (text.startsWith("\xef\xbb\xbf"))
        text = text.sliced(3);
    text = {std::ranges::find_if_not(text, isBlankOrControl), text.end()};
    return startsWithHeaderSegment(text) ? text : QByteArrayView();
}

bool isSegmentLine(QByteArrayView line, char separator)
{
    return line.size() >= 3 && line[0] >= 'A'
        && std::ranges::all_of(line.first(3), isSegmentNameCharacter)
        && (line.size() == 3 || line[3] == separator);
}

// Senders use the names of HL7's table 0211, and also the usual ones.
QByteArray usualCharsetName(QByteArrayView field)
{
    QByteArray name = field.trimmed().toByteArray().toUpper();
    if (name.startsWith("8859/"))
        return "ISO-8859-" + name.sliced(5);
    if (name.startsWith("UNICODE "))
        return name.sliced(8);
    if (name == "GB 18030-2000")
        return "GB18030";
    if (name == "KS X 1001")
        return "EUC-KR";
    if (name == "BIG-5")
        return "Big5";
    if (name == "ISO IR6")
        return "US-ASCII";
    // UNICODE names no encoding, and two quotes are HL7's null.
    return name == "UNICODE" || name == "\"\"" ? QByteArray() : name;
}

// Returns the number of the first line that meets `condition`, from 1, or 0.
template<typename Condition>
qsizetype findHl7Line(QByteArrayView message, QByteArrayView segmentDelimiter, Condition condition)
{
    QByteArrayView rest = fromHeaderSegment(message);
    const bool endsAtLineBreaks = segmentDelimiter.isEmpty() || segmentDelimiter.contains('\r')
        || segmentDelimiter.contains('\n') || !rest.contains(segmentDelimiter);
    for (qsizetype number = 1; !rest.isEmpty(); ++number) {
        qsizetype end = endsAtLineBreaks ? findAnyByte<'\r', '\n'>(rest)
                                         : rest.indexOf(segmentDelimiter);
        end = end < 0 ? rest.size() : end;
        // A template may put the bytes of a frame around each message.
        if (condition(rest.first(end).sliced(end > 0 && rest[0] == '\v' ? 1 : 0)))
            return number;

        rest = rest.sliced(end);
        qsizetype skipped = 1;
        if (endsAtLineBreaks && rest.startsWith("\r\n"))
            skipped = 2;
        else if (!segmentDelimiter.isEmpty() && rest.startsWith(segmentDelimiter))
            skipped = segmentDelimiter.size();
        rest = rest.sliced(std::min(skipped, rest.size()));
    }
    return 0;
}

} // namespace

qsizetype firstBrokenLine(QByteArrayView message, QByteArrayView segmentDelimiter)
{
    char separator = '|';
    return findHl7Line(message, segmentDelimiter, [&separator](QByteArrayView line) {
        if (startsWithHeaderSegment(line)) {
            separator = line[3];
            return false;
        }
        return !isSegmentLine(line, separator) && !std::ranges::all_of(line, isBlankOrControl);
    });
}

std::optional<Diagnostic> receivedLineWarning(QByteArrayView message,
                                              QByteArrayView segmentDelimiter)
{
    const qsizetype broken = firstBrokenLine(message, segmentDelimiter);
    if (broken == 0)
        return {};

    QByteArrayView previous;
    findHl7Line(message, segmentDelimiter, [&, number = 0](QByteArrayView line) mutable {
        if (++number < broken && !std::ranges::all_of(line, isBlankOrControl))
            previous = line.first(3);
        return number == broken;
    });
    return diagnostic("broken-segment/received"_code,
                      {QString::number(broken), QString::fromLatin1(previous)});
}

qsizetype hl7LineAt(QByteArrayView message, qsizetype offset, QByteArrayView segmentDelimiter)
{
    return findHl7Line(message, segmentDelimiter,
                       [&](QByteArrayView line) { return line.end() > message.begin() + offset; });
}

QByteArray declaredHl7Charset(QByteArrayView message)
{
    const QByteArrayView text = fromHeaderSegment(message);
    if (text.isEmpty())
        return {};
    const qsizetype start = text.indexOf(QByteArray("MSH").append(text[3])); // After FHS and BHS.
    if (start < 0)
        return {};
    const Hl7v2Header header = readHeader(text.sliced(start), {});
    const QByteArrayView field = header.field(18);
    const QByteArrayView repetition = header.delimiters.repetition;
    const qsizetype end = repetition.isEmpty() ? -1 : field.indexOf(repetition);
    return usualCharsetName(end < 0 ? field : field.first(end));
}

std::optional<Diagnostic> declaredCharsetWarning(const QByteArray &message, const Charset &used)
{
    if (hasOnlyAscii(fromHeaderSegment(message)) || hasKeptBytes(message))
        return {};
    const auto declared = Charset::find(QString::fromLatin1(declaredHl7Charset(message)));
    if (!declared)
        return {};
    const QByteArray name = declared->name();
    // MSH-18 does not give the byte order of UTF-16 and UTF-32.
    if (name == used.name() || (name.startsWith("UTF-") && used.name().startsWith(name))
        || declared->fromUtf8(message) == used.fromUtf8(message))
        return {};
    return diagnostic("charset-mismatch"_code,
                      {QString::fromLatin1(name), QString::fromLatin1(used.name())});
}

} // namespace millrace
