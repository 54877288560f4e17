// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/ignore_rules.h"

namespace millrace {

namespace {

QString rulePattern(const QString &rule)
{
    const QString pattern = QRegularExpression::escape(rule)
                                .replace(uR"(\[\*\])"_s, uR"((?:\[[\d*]+\])?)"_s)
                                .replace(uR"(\*)"_s, u".*"_s);
    // A rule covers what is below it: "PID-3" covers "PID-3[2].1", but not "PID-30".
    return uR"(\A%1(?:\z|[/\[]|[-.]\d))"_s.arg(pattern);
}

} // namespace

IgnoreRules::IgnoreRules(const QStringList &rules) : m_rules(rules.begin(), rules.end())
{
    for (const QString &rule : rules) {
        if (!rule.trimmed().isEmpty())
            m_patterns.emplace_back(rulePattern(rule.trimmed()));
    }
}

bool IgnoreRules::matches(const TestDifference &difference) const
{
    // Most rules were proposed by rulesForPaths(), and those are found without trying each pattern.
    const QString path = difference.path();
    if (m_rules.contains(path) || m_rules.contains(ruleForBatch(path)))
        return true;
    return std::ranges::any_of(m_patterns, [&](const QRegularExpression &pattern) {
        return path.contains(pattern) || difference.field.contains(pattern);
    });
}

QStringList rulesForPaths(QStringList paths)
{
    paths.removeDuplicates();
    QHash<QString, int> counts;
    for (const QString &path : std::as_const(paths))
        ++counts[ruleForBatch(path)];
    for (QString &path : paths) {
        if (const QString rule = ruleForBatch(path); counts.value(rule) > 1)
            path = rule;
    }
    paths.removeDuplicates();
    return paths;
}

} // namespace millrace
