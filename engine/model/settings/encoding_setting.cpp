// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/settings/encoding_setting.h"

namespace millrace {

namespace {

constexpr const char *asDeclaredAttribute = "asDeclared";

} // namespace

bool isEncodingAsDeclared(const PropertyTree &element)
{
    // The HTTP connectors, whose setting is `charset`, have UTF-8 as their default.
    const QByteArrayView defaultValue = element.name == "charset" ? "UTF-8" : defaultEncoding;

    // Someone who writes another name into the file means that one.
    return element.attribute(asDeclaredAttribute) == "true"
        && element.text.trimmed() == defaultValue;
}

QByteArray encodingValue(const PropertyTree &properties, QByteArrayView key,
                         const QByteArray &defaultValue)
{
    const PropertyTree *element = properties.find(key);
    if (element == nullptr)
        return defaultValue;
    return isEncodingAsDeclared(*element) ? QByteArray(encodingAsDeclared) : element->text;
}

void setEncodingValue(PropertyTree &properties, QByteArrayView key, const QByteArray &value,
                      const QByteArray &defaultValue)
{
    const bool usesAttribute = value == encodingAsDeclared && !key.startsWith("pluginProperties/");
    properties.set(key, usesAttribute ? defaultValue : value);

    auto &attributes = properties.find(key)->attributes;
    std::erase_if(attributes, [](const auto &each) { return each.first == asDeclaredAttribute; });
    if (usesAttribute)
        attributes.emplace_back(asDeclaredAttribute, "true");
}

} // namespace millrace
