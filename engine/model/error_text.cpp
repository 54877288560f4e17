// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/error_text.h"

#include "engine/base/literals.h"
#include "engine/model/event.h"

#include <QCryptographicHash>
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

QString errorCause(const QString &summary, MetaDataId connector, const SourceLocation &location)
{
    // A status code is part of the cause, unlike other numbers.
    static const QRegularExpression variable(
        uR"((?:HTTP|status|code):? \d{3}\b(*SKIP)(*FAIL)|"[^"]*"|“[^”]*”|(?<!\w)'[^']*'|\S*[\d/]\S*)"_s);
    constexpr qsizetype maxLength = 500;
    const QString text = location.line > 0 ? errorCategory(summary) + location.toStored()
                                           : summary.left(maxLength).replace(variable, u"*"_s);
    const QByteArray identity = QByteArray::number(connector) + ' ' + text.toUtf8();
    return QString::fromLatin1(
        QCryptographicHash::hash(identity, QCryptographicHash::Sha256).first(4).toHex());
}

} // namespace millrace
