// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Changes a data type together with those that follow from it, for use with
/// ChannelDocument::edit(). Reentrant.
///
/// A message passes through the source's inbound and outbound type, then through each destination's
/// inbound and outbound type, and its response through two more. Each of them follows the one
/// before it. A destination's inbound type always does, and the others unless
/// - it differs from that one, or the user has chosen it since the channel was saved,
/// - it is an outbound type and there is an outbound template or a step that may replace `msg`, or
/// - it is the type of a response that has steps, or that is validated as an HL7 acknowledgment.

#include "ui/common/document/step_edits.h"

namespace millrace::ui {

/// Sets a data type of the list's transformer, and of those that follow it. Each gets the
/// properties that it last had with this type (see TypeMemory), or the defaults.
void setTransformerDataType(PropertyTree &document, const StepList &list, TemplateSide side,
                            const DataTypeDescription &type);
/// Returns whether the user may give this side of the list's transformer the data type `name`. A
/// destination reads what the source passes on, so it can only get the source's outbound type.
bool mayChooseDataType(const PropertyTree &document, const StepList &list, TemplateSide side,
                       const QString &name);
/// Does what setTransformerDataType() does after a form has replaced only the type's name, which
/// was `before`.
void completeDataTypeChange(PropertyTree &document, const StepList &list, TemplateSide side,
                            const QString &before);

} // namespace millrace::ui
