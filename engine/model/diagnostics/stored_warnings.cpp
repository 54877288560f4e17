// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/diagnostics/stored_warnings.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace millrace {

namespace {

// These words belong to the stored form of version 1.3, and do not follow the table's texts. They
// mark the warnings that outlast an attempt, or that can end with something confidential.
struct PlainWarning
{
    QLatin1String start;
    QLatin1String confidentialLabel;
    DiagnosticCode code;
};

constexpr PlainWarning plainWarnings[] = {
    {"Possible duplicate: "_L1, {}, "possible-duplicate/plain"_code},
    {"An interrupted write "_L1, " File: "_L1, "interrupted-write/plain"_code},
    {"The message replaces a file "_L1, " File: "_L1, "replaced-file/plain"_code},
    {"In a later acknowledgment "_L1, " Control ID: "_L1, "late-rejection/plain"_code},
};

// Gives a stored warning whose code or variant is not in the table the one that has its text.
Diagnostic withKnownCode(Diagnostic stored)
{
    if (stored.code == "mapping-table") {
        stored.code = "unclassified";
        stored.arguments = {stored.arguments.join(u": "_s)};
    } else if (stored.code == "object-became-text" && stored.variant == "xml") {
        stored.code = "member-of-text";
    } else if (stored.code == "unavailable-in-script" && stored.variant == "class") {
        stored.code = "mapper-lacks-class";
    } else {
        return stored;
    }
    stored.variant.clear();
    return stored;
}

} // namespace

QJsonObject warningToJson(const Diagnostic &warning)
{
    QJsonObject object{{u"code"_s, QString::fromUtf8(warning.code)}};
    if (!warning.variant.isEmpty())
        object.insert(u"variant"_s, QString::fromUtf8(warning.variant));
    if (!warning.arguments.isEmpty())
        object.insert(u"arguments"_s, QJsonArray::fromStringList(warning.arguments));
    if (warning.origin == Diagnostic::Origin::Script)
        object.insert(u"script"_s, true);
    if (!warning.connector.isEmpty())
        object.insert(u"connector"_s, warning.connector);
    return object;
}

Diagnostic warningFromJson(const QJsonObject &object)
{
    return withKnownCode(
        {object.value(u"code").toString().toUtf8(), object.value(u"variant").toString().toUtf8(),
         object.value(u"arguments").toVariant().toStringList(),
         object.value(u"script").toBool() ? Diagnostic::Origin::Script : Diagnostic::Origin::Other,
         object.value(u"connector").toString()});
}

Diagnostic warningFromPlainText(QString text)
{
    constexpr auto scriptPrefix = "Script: "_L1;
    const bool isOfScript = text.startsWith(scriptPrefix);
    if (isOfScript)
        text.remove(0, scriptPrefix.size());

    Diagnostic warning = diagnostic("unclassified"_code, {text});
    for (const auto &[start, label, code] : plainWarnings) {
        if (!text.startsWith(start))
            continue;
        warning = diagnostic(code, {text});
        if (const qsizetype at = text.indexOf(label); at > 0)
            warning.arguments = {text.first(at), text.sliced(at + label.size())};
    }

    // The most common one joins the group of the new ones, and a corrected copy can resolve it.
    static const QRegularExpression unsetVariable(
        u"^(.+) has no value and was left as text in the setting \"(.+)\"\\.$"_s);
    if (const QRegularExpressionMatch match = unsetVariable.match(text); match.hasMatch())
        warning = diagnostic("unset-variable"_code, match.capturedTexts().mid(1));

    if (isOfScript)
        warning.origin = Diagnostic::Origin::Script;
    return warning;
}

QByteArray storedWarnings(const Diagnostics &warnings)
{
    QByteArrayList lines;
    for (const Diagnostic &warning : warnings)
        lines += QJsonDocument(warningToJson(warning)).toJson(QJsonDocument::Compact);
    return lines.join('\n');
}

Diagnostics warningsFromStored(const QByteArray &stored)
{
    Diagnostics warnings;
    for (const QByteArray &line : stored.split('\n')) {
        if (const QJsonDocument json = QJsonDocument::fromJson(line); json.isObject())
            warnings += warningFromJson(json.object());
        else if (!line.isEmpty())
            warnings += warningFromPlainText(QString::fromUtf8(line));
    }
    return warnings;
}

} // namespace millrace
