// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/steps/mapping_table/row_text.h"

#include <functional>

class QMenu;

namespace millrace::ui {

/// Adds the choices among several values to `menu`, for each field that `assignment` reads. An
/// entry calls `accept` with the changed assignment. Dialogs belong to the menu's parent. UI thread
/// only.
void addValueChoices(QMenu *menu, const mapping::Assignment &assignment,
                     const mapping::Table &table, const FieldLookup &lookup,
                     const std::function<void(const mapping::Assignment &)> &accept);

} // namespace millrace::ui
