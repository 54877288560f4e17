// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Validates and describes property values for forms and problem badges, without calling the
/// engine. Returned texts are translated. The functions can be called from any thread.

#include "engine/model/property_spec.h"
#include "engine/model/property_tree.h"
#include "engine/settings/property_values.h"
#include "engine/settings/setting_schema.h"

namespace millrace::ui {

/// An invalid property value.
struct PropertyProblem
{
    QByteArray key;
    QString sentence; ///< Says what is wrong and what is allowed.
};

/// Translates a spec's label or help in the "PropertySpec" context. An unknown text is returned
/// unchanged.
QString specText(const QString &text);

/// Returns an error message if the property's value is invalid. Ports must be 1 to 65535 (or 0 if
/// that is the default), numbers must be integers, and choices must be listed in `spec`. Cron lists
/// must be non-empty and parse, and at least one weekday must be active. Values other than lists
/// must also pass `spec.validate`. A template that has a variable is always accepted.
std::optional<QString> propertyProblem(const PropertySpec &spec, const PropertyTree &properties);
/// Returns the problems of all shown properties, in the order of `specs`.
std::vector<PropertyProblem> propertyProblems(const std::vector<PropertySpec> &specs,
                                              const PropertyTree &properties);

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
