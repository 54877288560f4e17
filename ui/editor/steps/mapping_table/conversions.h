// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Proposes the conversions of a row in a mapping table. UI thread only.

#include "ui/editor/steps/field_drag.h"

namespace millrace::ui {

/// Returns the conversions that the types and value sets of two fields call for.
std::vector<mapping::Conversion> proposeConversions(const FieldDrag &source,
                                                    const FieldDrag &target);

/// The fields between which a row converts. Either may be empty.
struct ConvertedFields
{
    FieldDrag source = {};
    FieldDrag target = {};
    bool areSame = false; ///< The row rewrites its own field.
};

/// Returns what a conversion starts with when the user adds it. A format that cannot be told from
/// the sample is empty.
mapping::Conversion startingConversion(mapping::Conversion::Kind kind,
                                       const ConvertedFields &fields);
/// Returns the codes that `field` may have, each with its meaning if that is known.
std::vector<std::pair<QString, QString>> knownCodes(const FieldDrag &field);
/// Returns the formats that the lists of a Date conversion offer.
QStringList offeredDateFormats();

} // namespace millrace::ui
