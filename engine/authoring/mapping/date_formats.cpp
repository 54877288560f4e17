// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/date_formats.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

QStringList namedDateFormats()
{
    return {hl7DateFormat, isoDateTimeFormat, isoDateFormat, isoOffsetFormat, isoInstantFormat};
}

Result<void> checkDateFormat(const QString &format)
{
    static const QRegularExpression quoted(u"'[^']+'"_s);
    static const QRegularExpression letters(uR"(([A-SU-Za-z'])\1*)"_s);
    static const QStringList known =
        u"yyyy yy MMMM MMM MM M dd d HH H hh h a mm ss SSS Z XXX"_s.split(u' ');
    if (namedDateFormats().contains(format))
        return {};

    const auto refused = [&format](const QString &reason) {
        return Error{ErrorCode::Invalid, u"the date format \"%1\" %2"_s.arg(format, reason)};
    };
    QString used;
    for (const QRegularExpressionMatch &match :
         letters.globalMatch(QString(format).replace(quoted, u" "_s))) {
        if (!known.contains(match.captured())) {
            return refused(
                u"has %1, which is none of %2. Put other letters between apostrophes"_s.arg(
                    match.captured(), known.join(u", "_s)));
        }
        used += match.captured(1);
    }

    if (used.isEmpty())
        return refused(u"is not HL7, ISO or a pattern such as M/d/yyyy"_s);
    if (used.contains(u'm') && !used.contains(u'h', Qt::CaseInsensitive))
        return refused(u"has mm, the minutes, but no hour. The month is MM"_s);
    if (used.contains(u'h') != used.contains(u'a'))
        return refused(u"needs both h and a for a time with AM or PM. For 0 to 23, use HH"_s);
    return {};
}

bool needsOffset(const Conversion &conversion)
{
    static const QRegularExpression offset(u"'[^']*'(*SKIP)(*FAIL)|[ZX]"_s);
    const QString &to = conversion.to;
    return conversion.kind == Conversion::Kind::Date
        && (to == isoOffsetFormat || to == isoInstantFormat || to.contains(offset));
}

bool needsZone(const std::vector<Row> &rows)
{
    return std::ranges::any_of(rows, [](const Row &row) {
        const auto *assignment = std::get_if<Assignment>(&row.content);
        return assignment ? std::ranges::any_of(assignment->conversions, needsOffset)
                          : needsZone(row.rows);
    });
}

} // namespace millrace::authoring::mapping
