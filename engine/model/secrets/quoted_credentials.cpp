// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/secrets/quoted_credentials.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// Masks the group `value` of each match, unless its group `name` is that of something else.
QString withMaskedValues(const QString &text, const QRegularExpression &form, const QString &mask)
{
    QString result;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : form.globalMatch(text)) {
        const QString name = match.captured(u"name");
        const qsizetype start = match.capturedStart(u"value");
        if (start < copied || (!name.isEmpty() && !isCredentialName(name.toUtf8())))
            continue;
        result += QStringView(text).sliced(copied, start - copied);
        result += mask;
        copied = match.capturedEnd(u"value");
    }
    return result + text.sliced(copied);
}

} // namespace

QString withoutCredentials(QString text)
{
    static const QRegularExpression forms[] = {
        // "name": "value"
        QRegularExpression(uR"re("(?<name>[\w.-]++)"\s*:[\s\[]*"(?<value>(?:[^"\\]++|\\.)++))re"_s),
        // The same, inside another JSON string.
        QRegularExpression(uR"re(\\"(?<name>[\w.-]++)\\"\s*:\s*\\"(?<value>.+?)\\")re"_s),
        // <name>value</name>
        QRegularExpression(
            uR"(<(?:\w+:)?(?<name>[\w.-]++)[^<>]*+(?<!/)>\s*+(?<value><!\[CDATA\[(?s:.*?)\]\]>|[^<]++))"_s),
        // A header in the XML that the HTTP connectors can make of a message.
        QRegularExpression(uR"(<name>(?<name>[^<]++)</name>\s*<value>(?<value>[^<]++))"_s),
        // name="value" and name=value
        QRegularExpression(
            uR"((?<![\w.-])(?<name>[\w.-]++)=(?=(?|"(?<value>[^"]++)|'(?<value>[^']++)|(?<value>[^\s&;"'<|]{1,8000}+))))"_s),
        // Name: value
        QRegularExpression(uR"((?<![^\r\n])(?<name>[\w-]++): *(?<value>[^\r\n]++))"_s),
        QRegularExpression(uR"(://(?<value>[^\s/@"<|]++)@)"_s),
        QRegularExpression(uR"(\bBearer (?<value>[\w.~+/=-]{8,}+))"_s),
        QRegularExpression(uR"((?<!\w)MSH\|(?:[^|\r\n]*+\|){6}(?<value>[^|\r\n]++))"_s),
        QRegularExpression(uR"((?i)authorization[:=] *(?<value>\w+ [^\s"<]++))"_s),
        QRegularExpression(uR"(<MSH\.8>(?:\s*<MSH\.8\.1>)?(?<value>[^<]++))"_s),
    };
    // The authorization and security information of X12, where asterisks would look like
    // separators.
    static const QRegularExpression x12Forms[] = {
        QRegularExpression(uR"(\bISA\W(?!00)\d\d\W(?<value>.{10}))"_s),
        QRegularExpression(uR"(\bISA\W\d\d\W.{10}\W(?!00)\d\d\W(?<value>.{10}))"_s),
    };

    if (!text.isValidUtf16()) // PCRE would match nothing.
        text = QString::fromUtf8(text.toUtf8());
    for (const QRegularExpression &form : forms)
        text = withMaskedValues(text, form, QLatin1String(credentialMask));
    for (const QRegularExpression &form : x12Forms)
        text = withMaskedValues(text, form, u"(withheld)"_s);
    return text;
}

} // namespace millrace
