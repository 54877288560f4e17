// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/error_text.h"

#include "engine/base/literals.h"
#include "engine/model/event.h"
#include "engine/model/oie_error.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace millrace {

namespace {

// Scripts see the error for a NACK, so it keeps OIE's layout: a fixed line, a line each for MSA-3
// and ERR-1 if they are set, an empty line, and the acknowledgment.
QString reasonOfNack(const QString &error)
{
    if (const QString text = error.section(u'\n', 1, 1).simplified(); !text.isEmpty())
        return text;
    static const QRegularExpression er7(uR"([\r\n]ERR([^\r\n]+))"_s);
    const QString segment = er7.match(error).captured(1);
    for (const int field : {8, 7, 3}) { // The user message, the diagnostics and the error code.
        const QRegularExpression xml(uR"(<ERR\.%1>(?:\s*<[^/>]*>)*([^<]*))"_s.arg(field));
        const QString text = segment.isEmpty() ? xml.match(error).captured(1)
                                               : segment.section(segment.front(), field, field);
        if (!text.trimmed().isEmpty())
            return text.simplified();
    }
    return {};
}

} // namespace

QString errorSummary(const QString &error)
{
    const QString what = error.section(QLatin1Char('\n'), 0, 0).trimmed();
    QString why = what.startsWith("NACK sent from receiver."_L1) ? reasonOfNack(error)
                                                                 : oieScriptErrorDetails(error);
    if (why.isEmpty() && !what.startsWith("NACK sent from receiver."_L1))
        why = errorMessageLine(error);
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
