// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Presents the answers to a drag. UI thread only.

#include "engine/authoring/mapping/drop_planner.h"
#include "ui/common/document/table_edits.h"

#include <functional>

class QMenu;
class QWidget;

namespace millrace::ui {

/// Gives each new loop over an HL7 segment a row that counts its Set ID.
void countSetIds(mapping::DropChoice &choice);

/// Returns a line such as "One OBX for each row", with what the choice would overwrite or mix.
QString choiceText(const mapping::DropChoice &choice);

/// Returns `text` followed by what becomes of the `earlier` conversions of a row that gets `now`.
QString withConversionsText(const QString &text, const std::vector<mapping::Conversion> &earlier,
                            const std::vector<mapping::Conversion> &now);

/// Returns a menu of the answers `texts` below `question`, which calls `accept` with the index of
/// the chosen one. It deletes itself when it closes.
QMenu *questionMenu(const QString &question, const QStringList &texts, QWidget *parent,
                    const std::function<void(size_t)> &accept);

} // namespace millrace::ui
