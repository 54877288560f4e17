// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/javascript/javascript_writer.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"

namespace millrace {

ConnectorType JavaScriptWriter::descriptor()
{
    ConnectorType type;
    type.transportName = u"JavaScript Writer"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.js.JavaScriptDispatcherProperties";
    type.properties = propertySpecs();
    type.iconName = u"script"_s;
    type.payloadKey = "script";
    type.createDestination = create;
    return type;
}

std::vector<PropertySpec> JavaScriptWriter::propertySpecs()
{
    const std::vector<PropertySpec> own = {
        {.key = "script",
         .kind = PropertyKind::Script,
         .defaultValue = "",
         .label = SpecText::tr("Script"),
         .help = SpecText::tr("Its return value is the response: a Response, a Status, or text."),
         .requiredWhen = always},
    };
    return joinSpecs({destinationConnectorSpecs(), own});
}

Result<std::unique_ptr<DestinationConnector>> JavaScriptWriter::create(ConnectorContext &context)
{
    return std::unique_ptr<DestinationConnector>(std::make_unique<JavaScriptWriter>(context));
}

Response JavaScriptWriter::send(const OutgoingMessage &message, std::stop_token)
{
    if (std::optional<Response> response = context().runDestinationScript("script", message))
        return *std::move(response);
    return {
        MessageStatus::Sent, {}, u"JavaScript evaluation successful."_s, {}, ResponseCheck::None};
}

} // namespace millrace
