// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/kept_bytes_damage.h"

#include "engine/base/literals.h"
#include "engine/text/kept_bytes.h"

#include <algorithm>

namespace millrace {

QString hl7FieldAtEnd(QByteArrayView start)
{
    constexpr qsizetype nameLength = 3;
    constexpr qsizetype maxPrefix = 4; // A byte order mark, or the start of a frame.
    const qsizetype header = start.indexOf("MSH");
    if (header < 0 || header > maxPrefix || start.size() <= header + nameLength)
        return {};

    const char separator = start[header + nameLength];
    const qsizetype lineStart = std::max(start.lastIndexOf('\r'), start.lastIndexOf('\n')) + 1;
    const QByteArrayView line = start.sliced(std::max(header, lineStart));
    if (line.size() <= nameLength || line[nameLength] != separator)
        return {};

    // The result is logged, so it must be a name and not data.
    const QByteArrayView name = line.first(nameLength);
    const auto isOfName = [](char c) { return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
    if (!std::ranges::all_of(name, isOfName))
        return {};
    const qsizetype number = line.count(separator) + (line.startsWith("MSH") ? 1 : 0);
    return QString::fromLatin1(name) + u'-' + QString::number(number);
}

Diagnostic keptBytesDamage(const QByteArray &text, const QString &use, qsizetype from)
{
    const TextRun first = textRunsOf(QByteArrayView(text).sliced(from)).value(0);
    const qsizetype offset = from + (first.isKept ? 0 : first.content.size());
    const QString field = hl7FieldAtEnd(QByteArrayView(text).first(offset));
    const QString place = field.isEmpty() ? u"text"_s : field;

    const QByteArray bytes = withRestoredBytes(text);
    const bool isUtf8 = bytes.isValidUtf8() && !bytes.contains('\0');
    return isUtf8 ? diagnostic("undeclared-utf8/used"_code, {use, place})
                  : diagnostic("invalid-bytes/used"_code, {use, place});
}

} // namespace millrace
