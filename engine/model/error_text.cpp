// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/error_text.h"

#include "engine/base/literals.h"
#include "engine/model/event.h"

#include <QRegularExpression>

namespace millrace {

QString errorSummary(const QString &error)
{
    const QString what = error.section(QLatin1Char('\n'), 0, 0).trimmed();
    const QString why = errorMessageLine(error);
    return why.isEmpty() || what.endsWith(why) ? what : what + QLatin1String(": ") + why;
}

QString errorCategory(const QString &summary)
{
    static const QRegularExpression category(
        uR"(^(?:[\w/.]+ ){0,2}(?:Filter|[Tt]ransformer|\w+processor|[Ss]cript|serializer|Sender|Writer))"
        uR"( error(?:: [A-Za-z.]*(?:Error|Exception))*(?=:|$))"_s);
    return category.match(summary).captured();
}

} // namespace millrace
