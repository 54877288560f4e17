// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/warning_policy.h"

#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace {

bool WarningPolicy::isOff(const Diagnostic &warning) const
{
    return levels().levelOf(warning) == DiagnosticLevel::Off;
}

void WarningPolicy::removeSilenced(Diagnostics &warnings, const Diagnostics &stored) const
{
    warnings.removeIf(
        [&](const Diagnostic &each) { return !stored.contains(each) && isOff(each); });
}

Diagnostics WarningPolicy::failing(const Diagnostics &warnings, WarningReach reach) const
{
    if (warnings.isEmpty())
        return {};

    const DiagnosticLevels current = levels();
    Diagnostics found = warnings;
    found.removeIf([&](const Diagnostic &each) {
        return each.type().reach != reach || current.levelOf(each) != DiagnosticLevel::Fail;
    });
    return found;
}

Result<void> WarningPolicy::check(const Diagnostics &warnings, ContentCheck check) const
{
    if (check == ContentCheck::None)
        return {};

    Diagnostics causes = failing(warnings, WarningReach::Message)
        + failing(warnings, WarningReach::Output);
    if (causes.isEmpty())
        return {};

    const DiagnosticLevels current = levels();
    if (check == ContentCheck::ChosenLevels) {
        causes.removeIf([&current](const Diagnostic &each) {
            return each.type().level == DiagnosticLevel::Fail
                && !current.chosen.contains(each.code);
        });
    }
    if (causes.isEmpty())
        return {};

    const Diagnostic &first = causes.first();
    QString leadIn = u"Not sent"_s;
    if (first.type().level != DiagnosticLevel::Fail)
        leadIn += u", because the level of %1 is Fail"_s.arg(QString::fromUtf8(first.code));
    return Error{ErrorCode::Invalid, leadIn + u": "_s + failureText(causes)};
}

QString failureText(const Diagnostics &causes)
{
    QStringList lines;
    for (Diagnostic cause : causes) {
        cause.origin = Diagnostic::Origin::Other; // A list of errors has no room for "Script:".
        const QString text = cause.text();
        const QString remedy = cause.type().plainRemedy();
        lines += remedy.isEmpty() ? text : text + (text.endsWith(u'.') ? u" "_s : u". "_s) + remedy;
    }
    lines.removeDuplicates();
    return lines.join(u'\n');
}

} // namespace millrace
