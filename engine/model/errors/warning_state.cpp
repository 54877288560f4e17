// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/errors/warning_state.h"

#include "engine/model/diagnostics/stored_warnings.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace millrace {

const ResolvedWarning *findResolved(const ResolvedWarnings &resolved, const Diagnostic &warning)
{
    for (const ResolvedWarning &each : resolved) {
        if (each.warning == warning)
            return &each;
    }
    return nullptr;
}

QByteArray resolvedWarningsToStored(const ResolvedWarnings &resolved)
{
    QByteArrayList lines;
    for (const ResolvedWarning &each : resolved)
        lines += QByteArray::number(each.copy).append(' ').append(
            storedWarnings({each.warning}).trimmed());
    return lines.join('\n');
}

void addStoredWarnings(ContentType type, const QByteArray &stored, Diagnostics &all,
                       ResolvedWarnings &resolved)
{
    if (type == ContentType::Warnings) {
        for (const Diagnostic &open : warningsFromStored(stored)) {
            resolved.removeIf(
                [&open](const ResolvedWarning &each) { return each.warning == open; });
            if (!all.contains(open))
                all += open;
        }
        return;
    }

    for (const QByteArray &line : stored.split('\n')) {
        const qsizetype space = line.indexOf(' ');
        for (const Diagnostic &warning : warningsFromStored(line.mid(space + 1))) {
            if (all.contains(warning))
                continue;
            all += warning;
            resolved += ResolvedWarning{warning, line.left(space).toLongLong()};
        }
    }
}

QString warningCause(const Diagnostic &warning, MetaDataId connector)
{
    QStringList parts{QString::number(connector), warning.connector,
                      QString::fromUtf8(warning.code), QString::fromUtf8(warning.variant)};

    // The numbers in these are positions, which differ from message to message.
    const bool hasPosition = warning.is("broken-segment"_code) || warning.is("xml-in-value"_code)
        || warning.is("interrupted-write"_code);
    static const QRegularExpression number(uR"(\A\d+\z)"_s);
    for (const QString &argument : warning.withoutConfidential().arguments) {
        if (!hasPosition || !argument.contains(number))
            parts += argument;
    }

    const QByteArray hash = QCryptographicHash::hash(parts.join(u'\n').toUtf8(),
                                                     QCryptographicHash::Sha256);
    return u'w' + QString::fromLatin1(hash.first(4).toHex());
}

bool hasWarningCause(const QStringList &causes, const Diagnostic &warning, MetaDataId connector)
{
    return causes.contains(QString::fromUtf8(warning.code))
        || causes.contains(warningCause(warning, connector));
}

Diagnostics warningsOf(const ConnectorSummary &connector, const MessageQuery &query)
{
    if (!query.connectors.empty()
        && std::ranges::count(query.connectors, connector.metaDataId) == 0)
        return {};

    const bool wantsOpen = query.hasWarning == true;
    const bool wantsResolved = query.hasResolvedWarning == true;
    if (wantsOpen == wantsResolved)
        return connector.warnings;
    if (wantsOpen)
        return openWarnings(connector);

    Diagnostics resolved;
    for (const ResolvedWarning &each : connector.resolvedWarnings)
        resolved += each.warning;
    return resolved;
}

QString textWithCode(const Diagnostic &warning)
{
    return u"%1 [%2]"_s.arg(warning.text(), QString::fromUtf8(warning.code));
}

} // namespace millrace
