// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/diagnostics/diagnostic.h"

#include <map>

namespace millrace {

/// What a diagnostic leads to. Fail stops a message or, for a problem, the deployment.
enum class DiagnosticLevel { Off, Warn, Fail };

/// The levels that apply to one channel. A plain value.
struct DiagnosticLevels
{
    std::map<QByteArray, DiagnosticLevel> chosen = {}; ///< By code.

    /// Returns the level of `diagnostic`. A choice that its code does not allow has no effect.
    DiagnosticLevel levelOf(const Diagnostic &diagnostic) const;
    bool operator==(const DiagnosticLevels &) const = default;
};

} // namespace millrace
