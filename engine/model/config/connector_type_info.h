// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/connector_action.h"
#include "engine/model/config/property_spec.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/values/value.h"

#include <QByteArrayList>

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

/// What a channel says about the content that one of its connectors reads or sends.
struct ConnectorContent
{
    QString dataType = {}; ///< The inbound type of a source, or the outbound type of a destination.
    bool isBinary = false; ///< Whether messages hold Base64 that stands for other bytes.
    bool isFhir = false;
    int partitionsAtOnce = 0; ///< How many partitions a Kafka Listener works on; otherwise 0.
};

/// Gives settings the values that follow from other choices, such as a content type from a data
/// type. Only an edit applies a rule; see docs/internals/ui_code.md.
struct SettingRule
{
    QByteArrayList keys; ///< Several settings are changed together, or not at all.
    /// Returns a value for each key, or none if the initial values will do. It must accept
    /// incomplete and invalid properties.
    std::function<QByteArrayList(const PropertyTree &properties, const ConnectorContent &)> values;
    /// Names the values, where the label of the first key's setting and its value would not.
    QString description = {};
    /// What validation reports if the settings have other values.
    std::optional<DiagnosticCode> warning = {};
    /// If set, the rule is a part of each edit of these settings, and of no other. It then gets no
    /// ConnectorContent.
    QByteArrayList completesKeys = {};
};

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
    /// Returns the only data type that a source produces or a destination sends, such as "DICOM",
    /// or an empty string if it can be any. "RAW" stands for binary data as Base64. May be null.
    std::function<QString(const PropertyTree &properties)> dataType = {};
    /// Returns a message like those of a source with these settings. May be null.
    std::function<QByteArray(const PropertyTree &properties)> sampleMessage = {};
    /// A rule sees the values that the earlier ones have set.
    std::vector<SettingRule> settingRules = {};
    /// Set for a source that accepts only the messages of exchange profiles that name its channel.
    bool needsExchangeProfile = false;
    /// Returns a source map like that of a message which such a source has received. May be null.
    std::function<ValueMap(const PropertyTree &properties)> sampleSourceMap = {};
    /// Tells the user what the sender still gets from a source if the channel makes no reply. Empty
    /// if there is nothing to tell.
    QString noReplyHelp = {};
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
