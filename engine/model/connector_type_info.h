// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/model/channel_config.h"
#include "engine/model/connector_action.h"
#include "engine/model/property_spec.h"

#include <functional>
#include <map>
#include <vector>

namespace millrace {

/// An element of `<properties>` that exists only while a setting has certain values, such as
/// `<schemeProperties>`. Several may share a path if their `class` attributes differ.
struct OptionalElement
{
    QByteArray path;
    QByteArray whenKey; ///< May lie inside the element.
    std::vector<QByteArray> whenValues; ///< If empty, any value but the setting's default.
    std::vector<std::pair<QByteArray, QByteArray>> attributes = {};
};

/// Tells from a connector's properties whether a setting has an effect.
using SettingCondition = std::function<bool(const PropertyTree &)>;

/// Describes a connector type. The UI builds its forms, icons and summaries from this alone, so it
/// needs no code for any particular connector. A plain value that can be read from any thread.
struct ConnectorTypeInfo
{
    /// The `<transportName>` in channel files. It is also shown to the user, untranslated.
    QString transportName;
    ConnectorMode mode = ConnectorMode::Source;
    /// The `class` attribute of `<properties>` in channel files.
    QByteArray propertiesClass;
    /// The settings, with their defaults, in the order of their elements in channel files.
    std::vector<PropertySpec> properties;
    /// The `class` attributes that OIE requires on elements inside `<properties>`, by path.
    std::map<QByteArray, QByteArray> elementClasses;
    /// The elements that editors add and remove; see updateOptionalElements().
    std::vector<OptionalElement> optionalElements = {};
    /// The conditions of ConnectorType::showWhile(), by key.
    std::multimap<QByteArray, SettingCondition> settingConditions = {};
    /// The buttons of the form; see ConnectorType::addAction().
    std::vector<ConnectorActionInfo> actions = {};
    /// The name of an icon in resources/icons.
    QString iconName = u"plug"_s;

    /// Returns where a connector reads or sends, such as "lab.test:6660". It must accept incomplete
    /// and invalid properties. Null if the type has no such address.
    std::function<QString(const PropertyTree &properties)> summary;
    /// The label of the summary above a message's Sent content.
    QString summaryLabel = SpecText::tr("To");
    /// Channel if the summary is a channel ID, which editors replace with the channel's name.
    PropertyKind summaryKind = PropertyKind::Text;

    /// The property that holds the content a destination sends. Empty for sources.
    QByteArray payloadKey;
    /// Whether validation warns if that property is empty.
    bool expectsPayload = false;
    /// The only data type that a source produces, such as "DICOM". Empty if it can be any.
    QString dataType = {};
};

/// Returns the element of `types` with this name and mode, or null if there is none.
inline const ConnectorTypeInfo *findConnectorType(const std::vector<ConnectorTypeInfo> &types,
                                                  const QString &transportName, ConnectorMode mode)
{
    for (const ConnectorTypeInfo &type : types) {
        if (type.transportName == transportName && type.mode == mode)
            return &type;
    }
    return nullptr;
}

} // namespace millrace
