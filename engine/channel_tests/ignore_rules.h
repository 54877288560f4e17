// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_test.h"

#include <QRegularExpression>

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
    std::vector<QRegularExpression> m_patterns;
};

} // namespace millrace
