// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes settings and their values for forms. Returned texts are translated. The functions can
/// be called from any thread.

#include "engine/model/config/property_spec.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/settings/setting_schema.h"

namespace millrace::ui {

/// Translates a spec's label or help in the "PropertySpec" context. An unknown text is returned
/// unchanged.
QString specText(const QString &text);

/// Describes the accepted values, such as "1–65535, ${…}".
QString acceptedText(const PropertySpec &spec);
/// Returns `value` for display, such as the label of a choice.
QString valueText(const PropertySpec &spec, const QByteArray &value);
/// Returns whether the setting has another value than its default.
bool differsFromDefault(const PropertySpec &spec, const PropertyTree &properties);

/// What a line says in place of the fields that are folded under it.
struct FoldedValues
{
    QString text; ///< The settings, separated by " · ".
    bool isChanged = false; ///< Whether any of them differs from its default.
};
/// Describes those of `specs` that differ from their defaults.
FoldedValues foldedValues(const std::vector<PropertySpec> &specs, const PropertyTree &properties);

} // namespace millrace::ui
