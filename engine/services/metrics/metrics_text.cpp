// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/metrics/metrics_text.h"

namespace millrace {

void MetricsText::add(const char *name, const char *help, const Labels &labels, double value)
{
    const QByteArray metric(name);
    QByteArray &lines = m_linesByName[metric];
    if (lines.isEmpty()) {
        lines += "# HELP " + metric + ' ' + help + '\n';
        lines += "# TYPE " + metric + (metric.endsWith("_total") ? " counter\n" : " gauge\n");
    }
    lines += metric;
    char separator = '{';
    for (const auto &[label, text] : labels) {
        QByteArray escaped = text.toUtf8();
        escaped.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
        lines += std::exchange(separator, ',');
        lines += label;
        lines += "=\"" + escaped + '"';
    }
    lines += labels.empty() ? " " : "} ";
    lines += QByteArray::number(value, 'g', 15) + '\n';
}

QByteArray MetricsText::toUtf8() const
{
    QByteArray text;
    for (const auto &[name, lines] : m_linesByName)
        text += lines;
    return text;
}

} // namespace millrace
