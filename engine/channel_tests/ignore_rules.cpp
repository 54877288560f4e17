// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/ignore_rules.h"

namespace millrace {

namespace {

QString rulePattern(const QString &rule)
{
    const QString pattern = QRegularExpression::escape(rule)
                                .replace(uR"(\[\*\])"_s, uR"((?:\[\d+\])?)"_s)
                                .replace(uR"(\*)"_s, u".*"_s);
    // A rule covers what is below it: "PID-3" covers "PID-3[2].1", but not "PID-30".
    return uR"(\A%1(?:\z|[/\[]|[-.]\d))"_s.arg(pattern);
}

} // namespace

IgnoreRules::IgnoreRules(const QStringList &rules)
{
    for (const QString &rule : rules) {
        if (!rule.trimmed().isEmpty())
            m_patterns.emplace_back(rulePattern(rule.trimmed()));
    }
}

bool IgnoreRules::matches(const TestDifference &difference) const
{
    return std::ranges::any_of(m_patterns, [&difference](const QRegularExpression &pattern) {
        return difference.path().contains(pattern) || difference.field.contains(pattern);
    });
}

} // namespace millrace
