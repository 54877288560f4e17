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

} // namespace

std::vector<PropertySpec> formSpecs(const ConnectorTypeInfo &type, const PropertyTree &properties)
{
    std::vector<PropertySpec> specs = editableSpecs(type, properties);
    for (PropertySpec &spec : specs) {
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

bool settingApplies(const ConnectorTypeInfo &type, const QByteArray &key,
                    const PropertyTree &properties)
{
    const auto spec = std::ranges::find(type.properties, key, &PropertySpec::key);
    if (spec != type.properties.end() && !isInUse(*spec, type, properties))
        return false;
    return queueSettingApplies(key, properties);
}

} // namespace millrace::authoring
