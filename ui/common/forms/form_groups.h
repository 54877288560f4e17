// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_spec.h"

namespace millrace::ui {

/// The column of a two-column form.
enum class FormColumn { Left, Right };

/// A section or tab of a form, with its translated heading.
struct FormGroup
{
    QString title;
    FormColumn column = FormColumn::Left;
    std::vector<PropertySpec> specs;
    /// A folded group is one line under the heading "More", which states its values. It must be in
    /// the right column.
    bool isFolded = false;
};

/// Groups the properties of a data type by their parent element, in order of first appearance. At
/// least one group is in the left column. Cannot fail and can be called from any thread.
std::vector<FormGroup> dataTypeGroups(const std::vector<PropertySpec> &specs);

/// Groups the properties of a connector by their parent element, kind, rank and
/// PropertySpec::group. The first group is the address, which has no title, and the others are
/// tabs. The address and General are always there, even if empty. Cannot fail and can be called
/// from any thread.
std::vector<FormGroup> connectorGroups(const std::vector<PropertySpec> &specs);
/// Returns the title of the first tab. It has a connector's template or data type, its queue and
/// its response.
QString generalTitle();
/// Returns the title of the tab with a source's settings for batches.
QString batchTitle();
/// Returns the heading in the manual for the tab `title`, if all connectors share its settings. It
/// is empty for a tab that the connector's own page describes.
QString helpHeadingOfTab(const QString &title);

/// Returns whether a setting of this kind has an editor with several lines.
constexpr bool isEditorKind(PropertyKind kind)
{
    return kind == PropertyKind::MultiLine || kind == PropertyKind::Script;
}

/// Returns whether `spec` holds a script, SQL or XML, which needs more room than other text.
inline bool isCode(const PropertySpec &spec)
{
    return spec.kind == PropertyKind::Script || spec.syntax != PropertySyntax::Plain;
}

} // namespace millrace::ui
