// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <map>
#include <utility>
#include <vector>

namespace millrace {

/// Builds a document in Prometheus' text exposition format, version 0.0.4. Samples can be added in
/// any order; those of one metric must have different labels.
class MetricsText
{
public:
    using Labels = std::vector<std::pair<const char *, QString>>;

    /// Adds a sample. The metric is a counter if `name` ends with "_total", and otherwise a gauge.
    /// `help` is one line without backslashes. Label values may be any text.
    void add(const char *name, const char *help, const Labels &labels, double value);
    void add(const char *name, const char *help, const Labels &labels, qint64 value)
    {
        add(name, help, labels, double(value));
    }

    /// Returns the metrics, sorted by name.
    QByteArray toUtf8() const;

private:
    std::map<QByteArray, QByteArray> m_linesByName;
};

} // namespace millrace
