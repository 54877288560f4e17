// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/er7_check.h"

#include "engine/base/literals.h"
#include "engine/datatype/hl7v2/hl7v2_header.h"

#include <QRegularExpression>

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

// Finds the end of an element of our own tree, such as </PID.3.1> or <PID.3.1/>.
bool hasTagOfField(QByteArrayView line)
{
    static const QRegularExpression tag(uR"(</([A-Z][A-Z\d]{1,2}(?:\.\d+)+)>|<(?1)/>)"_s);
    return line.contains('<') && QString::fromLatin1(line).contains(tag);
}

// Senders use the names of HL7's table 0211, and also the usual ones.
std::optional<Charset> charsetOfMsh18(QByteArrayView field)
{
    QString name = QString::fromLatin1(field).trimmed().toUpper();
    if (name.startsWith(u"8859/"))
        name = u"ISO-8859-"_s + name.sliced(5);
    else if (name.startsWith(u"UNICODE "))
        name = name.sliced(8);
    else if (name == u"GB 18030-2000")
        name = u"GB18030"_s;
    else if (name == u"KS X 1001")
        name = u"EUC-KR"_s;
    else if (name == u"BIG-5")
        name = u"Big5"_s;
    // UNICODE names no encoding.
    return name.isEmpty() || name == u"UNICODE" ? std::nullopt : Charset::find(name);
}

} // namespace

QString brokenSegmentWarning(QByteArrayView message, QByteArrayView segmentDelimiter)
{
    QByteArrayView rest = fromHeaderSegment(message);
    const bool endsAtLineBreaks = segmentDelimiter.isEmpty() || segmentDelimiter.contains('\r')
        || segmentDelimiter.contains('\n') || !rest.contains(segmentDelimiter);
    char separator = '|';
    for (qsizetype number = 1; !rest.isEmpty(); ++number) {
        qsizetype end = endsAtLineBreaks
            ? std::ranges::find_if(rest, [](char c) { return c == '\r' || c == '\n'; })
                - rest.begin()
            : rest.indexOf(segmentDelimiter);
        end = end < 0 ? rest.size() : end;
        // A template may put the bytes of a frame around each message.
        const QByteArrayView line = rest.first(end).sliced(end > 0 && rest[0] == '\v' ? 1 : 0);
        if (startsWithHeaderSegment(line)) {
            separator = line[3];
        } else if (!isSegmentLine(line, separator)
                   && !std::ranges::all_of(line, isBlankOrControl)) {
            return u"Line %1 of the HL7 message is not a segment. A value may contain a line "
                   "break."_s.arg(number);
        }
        if (hasTagOfField(line)) {
            return u"Line %1 of the HL7 message contains the XML tags of a field. If a field or segment repeats, choose one with [0], and read a single component."_s
                .arg(number);
        }
        rest = rest.sliced(end);
        const qsizetype skipped = rest.startsWith("\r\n") && endsAtLineBreaks ? 2
            : rest.startsWith(segmentDelimiter) ? std::max<qsizetype>(1, segmentDelimiter.size())
                                                : 1;
        rest = rest.sliced(std::min(skipped, rest.size()));
    }
    return {};
}

QString strayComponentWarning(QByteArrayView text)
{
    static const QRegularExpression component(uR"(\A([A-Z][A-Z\d]{1,2}\.\d+)(?:\.\d+)+(>|&gt;))"_s);
    constexpr qsizetype maxTagLength = 24;
    const QByteArrayView opening = text.trimmed().startsWith('<') ? "&lt;/" : "</";
    for (qsizetype at = text.indexOf(opening[0]); at >= 0; at = text.indexOf(opening[0], at + 1)) {
        if (!text.sliced(at).startsWith(opening))
            continue;

        // Every message passes here, so most tags are ruled out without the pattern.
        const QByteArrayView rest = text.sliced(at + opening.size());
        const QByteArrayView name = rest.first(std::min(maxTagLength, rest.size()));
        if (const qsizetype dot = name.indexOf('.'); dot != 2 && dot != 3)
            continue;
        const QRegularExpressionMatch match = component.match(QString::fromLatin1(name));
        if (!match.hasMatch())
            continue;

        // A whole field, segment or message in XML is there on purpose.
        const QString field = match.captured(1) + match.captured(2);
        if (text.contains(opening.toByteArray().append(field.toLatin1())))
            return {};
        return u"The output contains the XML tags of a component of %1. If a field or segment "
               "repeats, choose one with [0], and read a single subcomponent."_s.arg(
                   match.captured(1));
    }
    return {};
}

QString declaredCharsetWarning(const QByteArray &message, const Charset &used)
{
    QByteArrayView text = fromHeaderSegment(message);
    if (std::ranges::all_of(text, [](char c) { return uchar(c) < 0x80; }))
        return {};
    const qsizetype start = text.indexOf(QByteArray("MSH").append(text[3])); // After FHS and BHS.
    if (start < 0)
        return {};
    const auto declared = charsetOfMsh18(readHeader(text.sliced(start), {}).field(18));
    if (!declared)
        return {};
    const QByteArray name = declared->name();
    // MSH-18 does not give the byte order of UTF-16 and UTF-32.
    if (name == used.name() || (name.startsWith("UTF-") && used.name().startsWith(name))
        || declared->fromUtf8(message) == used.fromUtf8(message))
        return {};
    return u"MSH-18 declares the character set %1, but the connector uses %2."_s.arg(
        QString::fromLatin1(name), QString::fromLatin1(used.name()));
}

} // namespace millrace
