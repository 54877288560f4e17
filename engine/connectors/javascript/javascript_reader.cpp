// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/javascript/javascript_reader.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"

namespace millrace {

ConnectorType JavaScriptReader::descriptor()
{
    ConnectorType type;
    type.transportName = u"JavaScript Reader"_s;
    type.mode = ConnectorMode::Source;
    type.propertiesClass = "com.mirth.connect.connectors.js.JavaScriptReceiverProperties";
    type.properties = propertySpecs();
    type.iconName = u"script"_s;
    type.createSource = create;
    return type;
}

std::vector<PropertySpec> JavaScriptReader::propertySpecs()
{
    const std::vector<PropertySpec> own = {
        {.key = "script",
         .kind = PropertyKind::Script,
         .defaultValue = "",
         .label = SpecText::tr("Script"),
         .help = SpecText::tr("Returns a string, a RawMessage, or a list of them. Return nothing "
                              "if there are no messages."),
         .requiredWhen = always},
    };
    return joinSpecs({pollConnectorSpecs(), sourceConnectorSpecs(), own});
}

Result<std::unique_ptr<SourceConnector>> JavaScriptReader::create(ConnectorContext &context)
{
    Result<PollSchedule> schedule = PollSchedule::from(context.config().properties);
    if (!schedule)
        return schedule.error();
    return std::unique_ptr<SourceConnector>(
        std::make_unique<JavaScriptReader>(context, std::move(schedule).value()));
}

Result<void> JavaScriptReader::poll(const std::stop_token &)
{
    return context().dispatchAll([this] { return context().runSourceScript("script"); });
}

} // namespace millrace
