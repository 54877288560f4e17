// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/diagnostics/diagnostic.h"

#include "engine/model/diagnostics/diagnostic_table.h"

#include <algorithm>

namespace millrace {

namespace {

struct FilledText
{
    QString text;
    qsizetype usedArguments = 0; // The others are confidential.
};

// Unlike repeated calls of QString::arg(), this leaves a "%2" inside an argument alone.
FilledText filledText(const Diagnostic &diagnostic)
{
    const auto &texts = diagnostic.type().texts;
    const auto found = std::ranges::find_if(texts, [&](const DiagnosticType::Text &each) {
        return diagnostic.variant == each.variant;
    });
    if (found == texts.end()) // A later version has written it.
        return {QString::fromUtf8(diagnostic.code) + u'.'};

    const QString pattern = QString::fromUtf8(found->text);
    FilledText filled;
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        const bool mayBePlaceholder = pattern[i] == u'%' && i + 1 < pattern.size();
        const qsizetype number = mayBePlaceholder ? pattern[i + 1].digitValue() : 0;
        if (number < 1 || number > diagnostic.arguments.size()) {
            filled.text += pattern[i];
            continue;
        }
        filled.text += diagnostic.arguments[number - 1];
        filled.usedArguments = std::max(filled.usedArguments, number);
        ++i;
    }
    return filled;
}

} // namespace

bool Diagnostic::is(DiagnosticCode other) const
{
    const Diagnostic wanted = diagnostic(other);
    return code == wanted.code && (wanted.variant.isEmpty() || variant == wanted.variant);
}

const DiagnosticType &Diagnostic::type() const
{
    static const DiagnosticType unknown{.code = "unclassified",
                                        .category = DiagnosticCategory::Message,
                                        .choice = LevelChoice::None,
                                        .lifetime = WarningLifetime::Message,
                                        .confidentialLabel = "Details",
                                        .meaning = "",
                                        .texts = {}};
    const DiagnosticType *found = findDiagnosticType(code);
    return found ? *found : unknown;
}

QString Diagnostic::text() const
{
    auto [result, usedArguments] = filledText(*this);
    const QLatin1String label(type().confidentialLabel);
    if (!label.isEmpty() && usedArguments < arguments.size())
        result += u" %1: %2"_s.arg(label, arguments.mid(usedArguments).join(u", "_s));

    // The user of a mapping table sees its row, and not the script behind it.
    if (origin == Origin::Script && variant != "row")
        result.prepend(u"Script: "_s);
    if (!connector.isEmpty())
        result += u" (%1)"_s.arg(connector);
    return result;
}

Diagnostic Diagnostic::withoutConfidential() const
{
    Diagnostic copy = *this;
    copy.arguments.resize(filledText(*this).usedArguments);
    return copy;
}

Diagnostic diagnostic(DiagnosticCode code, QStringList arguments)
{
    return diagnosticNamed(code.name, std::move(arguments));
}

Diagnostic diagnosticNamed(const QByteArray &name, QStringList arguments)
{
    const qsizetype slash = name.indexOf('/');
    if (slash < 0)
        return {name, {}, std::move(arguments)};
    return {name.first(slash), name.sliced(slash + 1), std::move(arguments)};
}

QStringList textsOf(const Diagnostics &diagnostics)
{
    QStringList texts;
    for (const Diagnostic &each : diagnostics)
        texts += each.text();
    return texts;
}

} // namespace millrace
