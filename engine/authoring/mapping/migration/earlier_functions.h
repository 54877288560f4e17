// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The helper steps of versions up to 1.6, whose functions are in the object `Mapping`. They stay
/// in a transformer as long as one of its steps calls them. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// The name of that object.
inline const QString earlierFunctionsObject = QStringLiteral("Mapping");

/// Returns whether `step` defines those functions, even if it has been edited.
bool definesEarlierFunctions(const PropertyTree &step);

/// Returns whether `step` is the unedited first or last step of such a table.
bool isEarlierHelperStep(const PropertyTree &step);

/// Returns whether `step`, or a step in it, calls one of those functions that the present ones
/// cannot replace. They can replace those that the editor has put into users' scripts.
bool needsEarlierFunctions(const PropertyTree &step);

/// Returns `code` with those that they can replace under their present names.
QString withPresentFunctions(QString code);

/// Adds those of the earlier helper steps in `before` that `steps` need and lack, around them.
/// What the helpers did for rows that are no longer among `steps` is taken out.
void keepEarlierHelperSteps(std::vector<PropertyTree> &steps,
                            const std::vector<PropertyTree> &before);

} // namespace millrace::authoring::mapping
