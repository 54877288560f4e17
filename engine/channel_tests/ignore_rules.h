// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_test.h"

#include <QRegularExpression>
#include <QSet>

namespace millrace {

/// Decides which differences do not count; docs/reference/testing.md describes the rules. Every
/// text is a valid rule. Immutable, and usable from any thread.
class IgnoreRules
{
public:
    explicit IgnoreRules(const QStringList &rules);

    /// Returns whether a rule matches the start of the difference's path or of its field.
    bool matches(const TestDifference &difference) const;

private:
    QSet<QString> m_rules;
    std::vector<QRegularExpression> m_patterns;
};

/// Returns rules that ignore the values at `paths`, which are those of TestDifference. A value that
/// occurs in several messages of a batch gets one rule for all of them. Thread-safe; cannot fail.
QStringList rulesForPaths(QStringList paths);

} // namespace millrace
