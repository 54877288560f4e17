// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/connector_forms.h"

#include "engine/settings/property_values.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

// All destinations share these settings.
bool queueSettingApplies(const QByteArray &key, const PropertyTree &properties)
{
    const QByteArray parent = "destinationConnectorProperties/";
    const auto isOn = [&](const char *name) {
        return properties.flag(QByteArray(parent + name), false);
    };
    if (key == parent + "retryCount")
        return !isOn("queueEnabled") || isOn("sendFirst");
    if (key == parent + "threadAssignmentVariable")
        return properties.number(QByteArray(parent + "threadCount"), 1) != 1;
    return true;
}

// Returns whether `spec` decides if a setting with a field of its own is shown.
bool revealsField(const PropertySpec &spec, const std::vector<PropertySpec> &specs)
{
    return std::ranges::any_of(specs, [&spec](const PropertySpec &other) {
        return other.shownWhenKey == spec.key && other.rank == PropertyRank::Usual
            && (other.kind == PropertyKind::Text || other.kind == PropertyKind::Password);
    });
}

// A destination's form shares its page with the table and the preview. To keep the address and the
// content in sight, it states the values of switches and timeouts instead of showing their fields.
bool isFolded(const PropertySpec &spec, const ConnectorTypeInfo &type)
{
    const QByteArray parent = "destinationConnectorProperties/";
    if (spec.key.startsWith(parent)) {
        const QByteArray name = spec.key.mid(parent.size());
        return name != "queueEnabled" && name != "sendFirst" && name != "retryIntervalMillis";
    }
    if (type.mode == ConnectorMode::Source || spec.group == PropertyGroup::Authentication
        || spec.group == PropertyGroup::Tls)
        return false;
    if (spec.key == "outputAppend") // If it is off, each message can overwrite the last one.
        return false;
    return spec.kind == PropertyKind::Duration || spec.kind == PropertyKind::Encoding
        || (spec.kind == PropertyKind::Flag && !revealsField(spec, type.properties));
}

PropertyGroup groupOf(const PropertySpec &spec, ConnectorMode mode)
{
    if (spec.group != PropertyGroup::Automatic)
        return spec.group;
    static const QByteArrayList login{"anonymous", "passwordAuth", "keyAuth", "keyFile",
                                      "useDefaultCredentialProviderChain"};
    const QByteArray name = spec.key.mid(spec.key.lastIndexOf('/') + 1);
    if (targetOf(spec) == TemplateTarget::UserName || login.contains(name)
        || (spec.kind == PropertyKind::Password && !spec.protectsOutput))
        return PropertyGroup::Authentication;
    if (mode == ConnectorMode::Destination && name.toLower().contains("response"))
        return PropertyGroup::Response;
    return name == "updateMode" ? PropertyGroup::Content : PropertyGroup::Automatic;
}

} // namespace

std::vector<PropertySpec> formSpecs(const ConnectorTypeInfo &type, const PropertyTree &properties)
{
    std::vector<PropertySpec> specs = editableSpecs(type, properties);
    for (PropertySpec &spec : specs) {
        spec.group = groupOf(spec, type.mode);
        if (isFolded(spec, type))
            spec.rank = PropertyRank::Rare;
        if (spec.kind != PropertyKind::Script || spec.scriptWhenKey.isEmpty())
            continue;
        // Only the post-process statement depends on another setting.
        const auto mode = std::ranges::find(specs, spec.shownWhenKey, &PropertySpec::key);
        if (mode == specs.end()) {
            spec.label = SpecText::tr("JavaScript");
        } else {
            spec.label = SpecText::tr("Post-process script");
            mode->label = SpecText::tr("Run post-process script");
        }
    }
    return specs;
}

void updateDependentSettings(const ConnectorTypeInfo &type, const QByteArray &edited,
                             PropertyTree &properties)
{
    if (edited != "url")
        return;
    const auto driver = std::ranges::find(type.properties, QByteArray("driver"),
                                          &PropertySpec::key);
    const QByteArrayList url = properties.value("url").trimmed().split(':');
    if (driver == type.properties.end() || properties.value("driver") != driver->defaultValue
        || url.size() < 3 || url[0] != "jdbc")
        return;
    const auto choice = std::ranges::find_if(driver->choices, [&url](const PropertyChoice &each) {
        return each.value.split('.').contains(url[1]);
    });
    if (choice != driver->choices.end())
        properties.set("driver", choice->value);
}

std::optional<TestProtocol> testProtocolFor(const QString &transportName)
{
    if (transportName == u"TCP Listener")
        return TestProtocol::Mllp;
    return transportName == u"HTTP Listener" ? std::optional(TestProtocol::Http) : std::nullopt;
}

bool settingApplies(const ConnectorTypeInfo &type, const QByteArray &key,
                    const PropertyTree &properties)
{
    const auto spec = std::ranges::find(type.properties, key, &PropertySpec::key);
    if (spec != type.properties.end() && !isInUse(*spec, type, properties))
        return false;
    return queueSettingApplies(key, properties);
}

bool reportsFileNames(const QString &transportName)
{
    return transportName == u"File Reader";
}

} // namespace millrace::authoring
