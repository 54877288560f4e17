// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/display_text.h"

#include "engine/authoring/content/indentation.h"

#include <QStringDecoder>

#include <algorithm>
#include <cstdint>

namespace millrace::ui {

namespace {

constexpr int longestLine = 4096; // Longer lines are slow to draw.

bool isTextControl(char c)
{
    // Tab, line ends, form feed; 0x0b 0x1c 0x1d 0x1e: MLLP, NCPDP and old HL7 batches.
    return (c >= '\t' && c <= '\r') || (c >= 0x1c && c <= 0x1e);
}

void appendLine(DisplayText &out, QStringView line, LineEnd end)
{
    while (line.size() > longestLine) {
        qsizetype cut = longestLine;
        if (line[cut - 1].isHighSurrogate())
            --cut;
        out.text += line.first(cut);
        out.text += QLatin1Char('\n');
        out.ends.push_back(LineEnd::Broken);
        line = line.sliced(cut);
    }
    out.text += line;
    if (end != LineEnd::None)
        out.text += QLatin1Char('\n');
    out.ends.push_back(end);
}

// Appends the lines of `source`. `lineFeed` is what a line feed stands for, and `last` ends the
// last line.
void appendLines(DisplayText &out, const QString &source, LineEnd lineFeed, LineEnd last)
{
    qsizetype start = 0;
    for (qsizetype i = 0; i < source.size(); ++i) {
        const QChar c = source[i];
        if (c != QLatin1Char('\r') && c != QLatin1Char('\n'))
            continue;
        const bool both = c == QLatin1Char('\r') && i + 1 < source.size()
            && source[i + 1] == QLatin1Char('\n');
        const LineEnd end = c == QLatin1Char('\n') ? lineFeed : both ? LineEnd::CrLf : LineEnd::Cr;
        appendLine(out, QStringView(source).sliced(start, i - start), end);
        i += both ? 1 : 0;
        start = i + 1;
    }
    appendLine(out, QStringView(source).sliced(start), last);
}

// Returns the offsets of the segments that begin in the line of the segment before them.
std::vector<qsizetype> inlineSegmentStarts(QByteArrayView utf8, const TextFormat &format)
{
    std::vector<qsizetype> starts;
    std::optional<qsizetype> previous;
    for (const OutlineNode &node : authoring::outline(utf8.toByteArray(), format, SIZE_MAX).nodes) {
        if (node.parent != 0 || node.start <= previous.value_or(-1))
            continue;
        const QByteArrayView before = utf8.first(node.start).sliced(previous.value_or(0));
        if (previous && !before.contains('\n') && !before.contains('\r'))
            starts.push_back(node.start);
        previous = node.start;
    }
    return starts;
}

} // namespace

QStringView DisplayText::lineFrom(qsizetype start) const
{
    const qsizetype end = text.indexOf(u'\n', start);
    return QStringView(text).mid(start, end < 0 ? -1 : end - start);
}

bool DisplayText::isMasked(int start, int end) const
{
    return !unmasked.isEmpty()
        && QStringView(text).mid(start, end - start)
        != QStringView(unmasked).mid(start, end - start);
}

bool DisplayText::isFiller(size_t line) const
{
    return line < ends.size() && ends[line] == LineEnd::Filler;
}

OutlineSource::OutlineSource(const DisplayText &text, TextKind kind)
{
    DisplayText source = text;
    if (kind == TextKind::Records) {
        // The commas in a placeholder must not split its column.
        for (const TextFold &fold : text.folds)
            std::replace(source.text.begin() + fold.start, source.text.begin() + fold.end,
                         QChar(u','), QChar(u' '));
    }

    m_bytes.reserve(text.text.size());
    m_positions.reserve(size_t(text.text.size()) + text.ends.size());
    int contentEnd = 0; // Fillers may follow.
    int position = text.text.startsWith(QChar(QChar::ByteOrderMark)) ? 1 : 0;
    for (const LineEnd end : text.ends) {
        const QByteArray line = source.lineFrom(position).toUtf8();
        for (const char byte : line) {
            m_positions.push_back(position);
            if ((uchar(byte) & 0xc0) != 0x80)
                position += uchar(byte) >= 0xf0 ? 2 : 1;
        }
        const QLatin1String ending = originalLineEnd(end);
        m_bytes.append(line).append(ending.data(), ending.size());
        if (!line.isEmpty() || !ending.isEmpty())
            contentEnd = ending.isEmpty() ? position : position + 1;
        m_positions.resize(size_t(m_bytes.size()), position++);
    }
    m_positions.push_back(contentEnd);
}

bool isReadableText(QByteArrayView data)
{
    for (const char c : data) {
        if (c >= 0 && c < ' ' && !isTextControl(c))
            return false;
    }
    return data.isValidUtf8();
}

bool isMostlyText(QByteArrayView data)
{
    const auto controls = std::ranges::count_if(
        data, [](char c) { return uchar(c) < ' ' && !isTextControl(c); });
    if (controls * 20 > data.size())
        return false;
    if (data.isValidUtf8())
        return true;
    const qsizetype undecodable = QString::fromUtf8(data).count(QChar(QChar::ReplacementCharacter));
    return undecodable * 4 <= data.size() && !data.startsWith("%PDF");
}

QChar visibleSymbolFor(QChar character)
{
    constexpr char16_t controlPictures = 0x2400;
    const char16_t code = character.unicode();
    if ((code >= u' ' && code <= u'~') || code == u'\n' || code == u'\t')
        return {};
    if (code < u' ')
        return QChar(controlPictures + code);
    if (code == QChar::ReplacementCharacter)
        return character;

    const bool isInvisible = character.isSpace() || character.isNonCharacter()
        || character.category() == QChar::Other_Control
        || character.category() == QChar::Other_Format;
    return isInvisible ? QChar(u'·') : QChar();
}

QString withVisibleSymbols(QString text)
{
    for (QChar &character : text) {
        if (const QChar symbol = visibleSymbolFor(character); !symbol.isNull())
            character = symbol;
    }
    return text;
}

QByteArrayView startOfText(QByteArrayView data, qsizetype limit)
{
    if (data.size() <= limit)
        return data;
    while (limit > 0 && (uchar(data[limit]) & 0xc0) == 0x80)
        --limit;
    return data.first(limit);
}

DisplayText displayText(QByteArrayView utf8, const TextFormat &format, Indent indent)
{
    DisplayText out;
    out.text.reserve(utf8.size() + utf8.size() / longestLine + 1);
    if (indent == Indent::On && (format.kind == TextKind::Xml || format.kind == TextKind::Json)) {
        const auto indented = format.kind == TextKind::Xml ? authoring::indentXml
                                                           : authoring::indentJson;
        appendLines(out, QString::fromUtf8(indented(utf8)), LineEnd::Layout, LineEnd::None);
        return out;
    }
    qsizetype done = 0;
    if (indent == Indent::On && format.kind == TextKind::Records) {
        for (const qsizetype start : inlineSegmentStarts(utf8, format)) {
            appendLines(out, QString::fromUtf8(utf8.first(start).sliced(done)), LineEnd::Lf,
                        LineEnd::Segment);
            done = start;
        }
    }
    appendLines(out, QString::fromUtf8(utf8.sliced(done)), LineEnd::Lf, LineEnd::None);
    return out;
}

DisplayText displayText(const FoldedContent &content, const TextFormat &format, Indent indent)
{
    DisplayText out = displayText(QByteArrayView(content.bytes), format, indent);
    qsizetype from = 0;
    for (const FoldedRun &run : content.runs) {
        const qsizetype at = out.text.indexOf(run.placeholder, from);
        if (at < 0)
            continue; // Beyond the displayed part.
        from = at + run.placeholder.size();
        out.folds.push_back({int(at), int(from), run.hidden});
    }
    return out;
}

QLatin1String originalLineEnd(LineEnd end)
{
    switch (end) {
    case LineEnd::Cr: return QLatin1String("\r");
    case LineEnd::CrLf: return QLatin1String("\r\n");
    case LineEnd::Lf:
    case LineEnd::Layout: return QLatin1String("\n");
    case LineEnd::Broken:
    case LineEnd::Segment:
    case LineEnd::Filler:
    case LineEnd::None: break;
    }
    return {};
}

QString originalText(const DisplayText &content, qsizetype start, qsizetype end)
{
    const QString &text = content.text;
    auto line = size_t(std::count(text.begin(), text.begin() + start, QLatin1Char('\n')));
    auto fold = std::partition_point(content.folds.begin(), content.folds.end(),
                                     [start](const TextFold &each) { return each.start < start; });
    QString out;
    for (qsizetype at = start; at < end; ++line) {
        const qsizetype newLine = text.indexOf(QLatin1Char('\n'), at);
        const qsizetype lineEnd = newLine < 0 ? end : std::min(newLine, end);
        for (; fold != content.folds.end() && fold->end <= lineEnd; ++fold) {
            out += QStringView(text).sliced(at, fold->start - at);
            out += QString::fromUtf8(fold->hidden);
            at = fold->end;
        }
        out += QStringView(text).sliced(at, lineEnd - at);
        if (lineEnd < end)
            out += originalLineEnd(content.ends[line]);
        at = lineEnd + 1;
    }
    return out;
}

} // namespace millrace::ui
