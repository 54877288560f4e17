// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and changes settings as their specs describe. The functions accept incomplete and invalid
/// properties, cannot fail and can be called from any thread.

#include "engine/model/config/connector_type_info.h"

namespace millrace {

/// Returns the text of a setting, or its default if it is missing. For an ElementChoice, returns
/// the name of the element that exists, preferring any other to the default.
QByteArray propertyValue(const PropertySpec &spec, const PropertyTree &properties);
/// Sets a value that has the form of PropertySpec::defaultValue.
void setPropertyValue(const PropertySpec &spec, PropertyTree &properties, const QByteArray &value);

/// Returns `specs` with each setting whose PropertySpec::scriptWhenKey is on turned into a Script,
/// and each folder whose PropertySpec::protocolKey selects a server turned into a RemoteFolder.
std::vector<PropertySpec> effectiveSpecs(std::vector<PropertySpec> specs,
                                         const PropertyTree &properties);

/// Returns whether variables in this setting of a connector are resolved when the connector starts.
/// That applies to Literal lines, numbers and tables, except for queue and schedule settings.
bool resolvesAtStart(const PropertySpec &spec);
/// Returns whether `text` contains something like `${name}` or `$name`.
bool hasVariable(const QByteArray &text);
/// Returns the specs of a connector as forms see them: effectiveSpecs(), with every
/// setting that accepts variables marked as a Template.
std::vector<PropertySpec> editableSpecs(const ConnectorTypeInfo &type,
                                        const PropertyTree &properties);

/// Returns whether `spec`, a setting of `type`, has an effect given the values in `properties`.
/// Editors hide a setting that has none, so its value must not stop a channel or a message.
bool isInUse(const PropertySpec &spec, const ConnectorTypeInfo &type,
             const PropertyTree &properties);

/// Returns whether `spec` selects or lies in one of the optional elements of `type`.
bool isOptionalSetting(const ConnectorTypeInfo &type, const PropertySpec &spec);
/// Adds, completes or removes the optional elements that contain or depend on the setting
/// `changedKey`. New settings get their defaults.
void updateOptionalElements(const ConnectorTypeInfo &type, PropertyTree &properties,
                            const QByteArray &changedKey);

/// Returns whether `action`, which is one of those of `type`, applies to `properties`.
bool isActionAvailable(const ConnectorTypeInfo &type, const ConnectorActionInfo &action,
                       const PropertyTree &properties);
/// Applies the changes that an action returned.
void applySettingChanges(const ConnectorTypeInfo &type, PropertyTree &properties,
                         const std::vector<SettingChange> &changes);

} // namespace millrace
