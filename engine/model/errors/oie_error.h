// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Returns what a script has thrown according to an error that OIE has stored, or an empty string
/// for any other error. OIE's message line says only "Error evaluating transformer". Thread-safe.
inline QString oieScriptErrorDetails(const QString &error)
{
    const QLatin1String label("\nDETAILS:\t");
    const qsizetype exception = error.indexOf(QLatin1String("MirthJavascriptTransformerException"));
    const qsizetype at = exception < 0 ? -1 : error.indexOf(label, exception);
    return at < 0 ? QString() : error.mid(at + label.size()).section(u'\n', 0, 0).trimmed();
}

} // namespace millrace
