// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/setting_rules.h"

#include "engine/model/settings/connector_content.h"

namespace millrace {

namespace {

constexpr char wholeDicomTemplate[] = "${DICOMMESSAGE}";

bool isWholeMessage(const QByteArray &text)
{
    return text.trimmed() == "${message.encodedData}" || text.trimmed() == wholeDicomTemplate;
}

// With a source queue, the response is sent before anything else is known.
SettingRule queuedResponseRule()
{
    static constexpr char key[] = "sourceConnectorProperties/responseVariable";
    return {{key}, [](const PropertyTree &properties, const ConnectorContent &) -> QByteArrayList {
                const QByteArray response = properties.value(key, "None").trimmed();
                if (properties.flag("sourceConnectorProperties/respondAfterProcessing", true)
                    || response == "None")
                    return {};
                return {response.startsWith("Auto-generate") ? "Auto-generate (Before processing)"
                                                             : "None"};
            }};
}

// The encoded message lacks the pixel data if the attachment handler has extracted it.
SettingRule dicomTemplateRule(const QByteArray &key)
{
    return {
        {key},
        [key](const PropertyTree &properties, const ConnectorContent &content) -> QByteArrayList {
            if (content.dataType == dicomName && isWholeMessage(properties.value(key)))
                return {wholeDicomTemplate};
            return {};
        }};
}

} // namespace

void addSharedRules(ConnectorTypeInfo &type)
{
    if (type.mode == ConnectorMode::Source)
        type.settingRules.insert(type.settingRules.begin(), queuedResponseRule());
    else if (!type.payloadKey.isEmpty())
        type.settingRules.insert(type.settingRules.begin(), dicomTemplateRule(type.payloadKey));
}

bool sendsBinaryMessage(const PropertyTree &properties, const QByteArray &payloadKey,
                        const ConnectorContent &content)
{
    const QByteArray payload = properties.value(payloadKey);
    return content.isBinary
        && (isWholeMessage(payload) || payload.trimmed() == "${message.rawData}");
}

SettingRule binaryPayloadRule(const QByteArray &key, const QByteArray &payloadKey)
{
    return {{key}, [payloadKey](const PropertyTree &properties, const ConnectorContent &content) {
                return sendsBinaryMessage(properties, payloadKey, content) ? QByteArrayList{"true"}
                                                                           : QByteArrayList();
            }};
}

} // namespace millrace
