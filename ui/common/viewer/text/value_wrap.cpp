// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/value_wrap.h"

#include "engine/authoring/content/syntax_spans.h"

namespace millrace::ui {

QString valueDelimiters(const DisplayText &text, const TextFormat &format)
{
    constexpr qsizetype sampleSize = 4096;
    if (format.kind == TextKind::Hl7) {
        constexpr qsizetype escapeIndex = 3; // An escape sequence is a part of its value.
        return Hl7Delimiters::of(QStringView(text.text).left(sampleSize))
            .characters.remove(escapeIndex, 1);
    }
    if (format.kind != TextKind::Records)
        return {};
    const QByteArray sample =
        originalText(text, 0, std::min(text.text.size(), sampleSize)).left(sampleSize).toUtf8();
    QString delimiters;
    for (const OutlineNode &node : authoring::outline(sample, format, sampleSize).nodes) {
        const QChar next = QChar::fromLatin1(node.end < sample.size() ? sample[node.end] : ' ');
        if (next.unicode() < 0x80 && next != u' ' && !next.isLetterOrNumber()
            && !delimiters.contains(next))
            delimiters += next;
    }
    return delimiters;
}

int wrapPosition(QStringView line, int start, int limit, TextKind kind, QStringView delimiters)
{
    int betweenValues = 0;
    int afterSpace = 0;
    bool hasText = false; // A row of nothing but indentation would be wasted.
    bool isInTag = false;
    bool isQuoted = false;
    bool isEscaped = false;
    for (int at = 1; at <= limit; ++at) {
        const QChar before = line[at - 1];
        bool isBetween = false;
        if (kind == TextKind::Xml) {
            isQuoted = isQuoted != (isInTag && before == u'"');
            isInTag = isQuoted || before == u'<' || (isInTag && before != u'>');
            isBetween = isInTag ? !isQuoted && before == u' ' : before == u'>' || line[at] == u'<';
        } else if (kind == TextKind::Json) {
            isQuoted = isQuoted != (before == u'"' && !isEscaped);
            isEscaped = !isEscaped && before == u'\\';
            isBetween = !isQuoted && QStringView(u" ,:[{").contains(before);
        } else {
            // A delimiter stays behind its value, unless only the value fits.
            isBetween = delimiters.contains(before)
                || (at == limit && delimiters.contains(line[at]));
        }
        hasText = hasText || (at > start && !before.isSpace());
        if (hasText && isBetween)
            betweenValues = at;
        if (hasText && before.isSpace())
            afterSpace = at;
    }
    return betweenValues > 0 ? betweenValues : afterSpace > 0 ? afterSpace : limit;
}

} // namespace millrace::ui
