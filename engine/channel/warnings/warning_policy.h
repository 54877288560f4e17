// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/diagnostics/diagnostic_levels.h"
#include "engine/model/message/run_record.h"

#include <functional>

namespace millrace {

enum class WarningReach;

/// Applies the levels of a channel to the warnings of its messages; see docs/reference/warnings.md.
/// Thread-safe.
class WarningPolicy
{
public:
    WarningPolicy() = default;
    /// `levels` is called for each message that has a warning, so a change applies at once.
    explicit WarningPolicy(std::function<DiagnosticLevels()> levels) : m_levels(std::move(levels))
    {}

    DiagnosticLevels levels() const { return m_levels ? m_levels() : DiagnosticLevels(); }
    bool isOff(const Diagnostic &warning) const;
    /// Removes the warnings that are turned off, except for the `stored` ones.
    void removeSilenced(Diagnostics &warnings, const Diagnostics &stored = {}) const;

    /// Returns those of `warnings` that have the level Fail and this `reach`.
    Diagnostics failing(const Diagnostics &warnings, WarningReach reach) const;
    /// Fails with Invalid if content with these warnings must not be sent. The error names each
    /// cause and its remedy.
    Result<void> check(const Diagnostics &warnings,
                       ContentCheck check = ContentCheck::AllLevels) const;

private:
    std::function<DiagnosticLevels()> m_levels;
};

/// Returns the error of a connector message that has failed for `causes`: a line for each, with its
/// remedy. Thread-safe.
QString failureText(const Diagnostics &causes);

} // namespace millrace
