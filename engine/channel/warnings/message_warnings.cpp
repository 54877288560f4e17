// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/message_warnings.h"

#include "engine/datatype/delimited/delimited_header.h"
#include "engine/model/diagnostics/diagnostic_table.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// The source map tells, because it is all that remains of the request when it is reprocessed.
bool isRequestWithoutBody(const RawMessage &raw)
{
    const QString method = raw.sourceMap.value(u"method"_s).toText();
    return method == u"GET" || method == u"HEAD" || method == u"DELETE" || method == u"OPTIONS";
}

bool isRequestWithForm(const RawMessage &raw)
{
    return raw.sourceMap.value(u"headers"_s)
        .toText()
        .contains(u"application/x-www-form-urlencoded", Qt::CaseInsensitive);
}

// The start of a message that was posted as a form becomes the name of a parameter.
Diagnostic emptyFormWarning(const RawMessage &raw)
{
    static const QRegularExpression message(uR"((?:\A\{|\], )\W?(?:MSH\||[FB]HS\||ISA\*))"_s);
    const bool isMessage = raw.sourceMap.value(u"parameters"_s).toText().contains(message);
    return isMessage ? diagnostic("message-as-form"_code) : diagnostic("empty-message/form"_code);
}

} // namespace

Diagnostics inputWarnings(const RawMessage &raw, const QStringList &mappedTitles)
{
    Diagnostics warnings;
    for (const Diagnostic &warning : raw.warnings) {
        if (!warnings.contains(warning))
            warnings += warning;
    }

    const bool isMeantToBeEmpty = raw.content.isEmpty()
        && (isRequestWithoutBody(raw) || raw.sourceMap.value(u"tombstone"_s).toText() == u"true");
    if (raw.content.isEmpty() && raw.attachments.empty() && !isMeantToBeEmpty)
        warnings += isRequestWithForm(raw) ? emptyFormWarning(raw)
                                           : diagnostic("empty-message"_code);

    if (const auto moved = movedColumnWarning(raw.sourceMap, mappedTitles))
        warnings.prepend(*moved);
    return warnings;
}

Diagnostics warningsOfInput(const ConnectorMessage &source)
{
    Diagnostics kept = source.warnings;
    kept.removeIf(
        [](const Diagnostic &each) { return each.type().lifetime != WarningLifetime::Input; });
    return kept;
}

Diagnostic scriptWarning(Diagnostic warning)
{
    warning.origin = Diagnostic::Origin::Script;
    return warning;
}

Diagnostic scriptWarning(DiagnosticCode code, QStringList arguments)
{
    return scriptWarning(diagnostic(code, std::move(arguments)));
}

bool isRoutingWarning(const Diagnostic &warning)
{
    return warning.is("input-routing-failed"_code) || warning.is("routing-error-read"_code);
}

bool isAboutAttempt(const Diagnostic &warning)
{
    return warning.is("unset-credential"_code) || warning.is("replaced-file"_code);
}

Diagnostics contentWarnings(const ConnectorMessage &row)
{
    Diagnostics warnings = runOf(row).sourceDamage + row.warnings;
    warnings.removeIf(isAboutAttempt);
    return warnings;
}

void removeOutdated(Diagnostics &warnings, WarningLifetime repeated)
{
    warnings.removeIf([repeated](const Diagnostic &warning) {
        const WarningLifetime least = warning.origin == Diagnostic::Origin::Script
            ? WarningLifetime::Transformation
            : WarningLifetime::Attempt;
        return std::max(least, warning.type().lifetime) <= repeated;
    });
}

bool LoggedWarnings::admit(MetaDataId connector, const QString &warning)
{
    const std::lock_guard lock(m_mutex);
    if (const auto time = std::chrono::steady_clock::now(); time >= m_expiry) {
        m_logged.clear();
        m_expiry = time + std::chrono::minutes(1);
    }
    return m_logged.emplace(connector, warning).second;
}

} // namespace millrace
