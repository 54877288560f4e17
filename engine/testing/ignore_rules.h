// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/outline.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/testing/channel_test.h"

#include <QRegularExpression>
#include <QSet>

namespace millrace {

/// Decides which differences do not count; docs/reference/testing.md describes the rules. Every
/// text is a valid rule. Immutable, and usable from any thread.
class IgnoreRules
{
public:
    /// `channel` gives the names of connectors, for a rule such as `sent[Lab]:PID-3`.
    explicit IgnoreRules(const QStringList &rules, const ChannelConfig &channel = {});

    bool isEmpty() const { return m_rules.isEmpty(); }

    /// What the rules need to know of the content that has a difference.
    struct Content
    {
        TextFormat format;
        /// The fields that rules with `where` select in it, each with the parts of its rule.
        QMultiHash<QString, QRegularExpression> qualified;
    };
    Content examine(const QByteArray &content, const TextFormat &format) const;

    /// Returns whether a rule matches the start of the difference's path or of its field, in the
    /// present notation or that of version 1.3.
    bool matches(const TestDifference &difference, const Content &content = {}) const;

private:
    struct PathRule
    {
        FieldSelector path;
        QRegularExpression parts; ///< Matches the parts that its stage names.
    };

    QSet<QString> m_rules;
    std::vector<QRegularExpression> m_patterns;
    std::vector<PathRule> m_paths; ///< Of the rules that are paths without a qualifier.
    std::vector<PathRule> m_qualified;
};

/// Returns rules that ignore the values at `paths`, which are those of TestDifference. A value that
/// occurs in several messages of a batch gets one rule for all of them. Thread-safe; cannot fail.
QStringList rulesForPaths(QStringList paths);

} // namespace millrace
