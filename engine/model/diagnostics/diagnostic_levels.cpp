// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/diagnostics/diagnostic_levels.h"

#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace {

DiagnosticLevel DiagnosticLevels::levelOf(const Diagnostic &diagnostic) const
{
    const DiagnosticType &type = diagnostic.type();
    const auto choice = chosen.find(diagnostic.code);
    return choice != chosen.end() && type.allows(choice->second) ? choice->second : type.level;
}

} // namespace millrace
