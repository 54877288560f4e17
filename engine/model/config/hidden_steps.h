// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The step with the functions of a mapping table has no row, so SourceLocation::index does not
/// count it. Its own index is -1. Thread-safe.

#include "engine/model/config/channel_config.h"

namespace millrace {

/// Returns whether `script` is that of such a step, even if it has been edited.
inline bool definesTableFunctions(const QByteArray &script)
{
    constexpr qsizetype titleBytes = 200;
    return script.left(titleBytes).contains("// Functions for the steps of the mapping table.");
}

/// Returns 1 if `elements` begin with that step, and otherwise 0.
inline int hiddenLeadingSteps(const std::vector<ScriptElement> &elements)
{
    return !elements.empty() && definesTableFunctions(elements.front().properties.value("script"));
}

/// Returns the SourceLocation::index of the rule or step at `position`.
inline int listedIndex(const std::vector<ScriptElement> &elements, size_t position)
{
    return int(position) - hiddenLeadingSteps(elements);
}

/// Returns the rule or step with a SourceLocation::index, or null.
inline const ScriptElement *listedElement(const std::vector<ScriptElement> &elements, int index)
{
    const auto position = size_t(qint64(index) + hiddenLeadingSteps(elements));
    return position < elements.size() ? &elements[position] : nullptr;
}

} // namespace millrace
