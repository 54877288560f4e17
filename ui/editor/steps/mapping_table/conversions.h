// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Proposes and edits the conversions of a row in a mapping table. UI thread only.

#include "ui/editor/steps/field_drag.h"

#include <functional>

class QMenu;
class QWidget;

namespace millrace::ui {

/// Returns the conversions that the types and value sets of two fields call for.
std::vector<mapping::Conversion> proposeConversions(const FieldDrag &source,
                                                    const FieldDrag &target);

/// What the menu of conversions edits.
struct ConversionSubject
{
    mapping::Assignment assignment;
    bool isForJson = false;
    bool mayCopyWhole = false;
    FieldDrag source = {}; ///< Its types and codes are offered. May be empty, as may `target`.
    FieldDrag target = {};
};

/// Returns a menu that turns each conversion on or off, or opens its dialog, and then calls
/// `accept` with the changed assignment. It deletes itself when it closes.
QMenu *conversionMenu(const ConversionSubject &subject, QWidget *parent,
                      const std::function<void(const mapping::Assignment &)> &accept);

} // namespace millrace::ui
