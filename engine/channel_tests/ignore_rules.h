// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/outline.h"
#include "engine/model/channel_test.h"
#include "engine/search/field_search.h"

#include <QRegularExpression>
#include <QSet>

namespace millrace {

/// Decides which differences do not count; docs/reference/testing.md describes the rules. Every
/// text is a valid rule. Immutable, and usable from any thread.
class IgnoreRules
{
public:
    explicit IgnoreRules(const QStringList &rules);

    /// What the rules need to know of the content that has a difference.
    struct Content
    {
        TextFormat format;
        QSet<QString> qualified; ///< The fields that rules with `where` select in it.
    };
    Content examine(const QByteArray &content, const TextFormat &format) const;

    /// Returns whether a rule matches the start of the difference's path or of its field, in the
    /// present notation or that of version 1.3.
    bool matches(const TestDifference &difference, const Content &content = {}) const;

private:
    QSet<QString> m_rules;
    std::vector<QRegularExpression> m_patterns;
    std::vector<FieldSelector> m_paths; ///< Of the rules that are paths without a qualifier.
    std::vector<FieldSelector> m_qualified;
};

/// Returns rules that ignore the values at `paths`, which are those of TestDifference. A value that
/// occurs in several messages of a batch gets one rule for all of them. Thread-safe; cannot fail.
QStringList rulesForPaths(QStringList paths);

} // namespace millrace
