// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Edits the condition of a row or loop with the inputs of a rule. UI thread only.

#include "ui/editor/steps/mapping_table/row_text.h"

#include <functional>

class QWidget;

namespace millrace::ui {

/// Applies a condition, or removes it if none is given.
using ApplyCondition = std::function<Result<void>(const std::optional<mapping::Condition> &)>;

/// Opens a dialog that starts with the `present` condition. It shows why `apply` has failed, or
/// else closes and deletes itself.
void askForCondition(const std::optional<mapping::Condition> &present, const FieldLookup &lookup,
                     QWidget *parent, const ApplyCondition &apply);

} // namespace millrace::ui
