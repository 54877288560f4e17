// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes filters and transformers in English, without any of their code. The functions cannot
/// fail and are thread-safe.

#include "engine/authoring/site/site_report.h"

namespace millrace::site {

/// A rule or row. Those inside an Iterator or loop follow it.
struct StepLine
{
    int depth = 0;
    QString text; ///< May have several lines.
};

/// Returns the enabled rules of a filter.
std::vector<StepLine> ruleLines(const std::vector<ScriptElement> &rules, RuleValues values);

/// Returns the enabled rows of the child `part` of a connector's element, such as "transformer".
std::vector<StepLine> rowLines(const PropertyTree &connector, QByteArrayView part,
                               RuleValues values);

} // namespace millrace::site
