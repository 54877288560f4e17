// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/property_spec.h"

namespace millrace::ui {

/// The column of a two-column form.
enum class FormColumn { Left, Right };

/// A section of a form, with its translated heading.
struct FormGroup
{
    QString title;
    FormColumn column = FormColumn::Left;
    std::vector<PropertySpec> specs;
};

/// Groups the properties of a connector or data type by their parent element, kind and
/// PropertySpec::group, in order of first appearance. At least one group is in the left column.
/// Cannot fail and can be called from any thread.
std::vector<FormGroup> formGroups(const std::vector<PropertySpec> &specs);

/// Returns whether a setting of this kind has an editor with several lines.
constexpr bool isEditorKind(PropertyKind kind)
{
    return kind == PropertyKind::MultiLine || kind == PropertyKind::Script;
}

} // namespace millrace::ui
