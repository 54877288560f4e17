// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/channel/channel_reader.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"

namespace millrace {

ConnectorType ChannelReader::descriptor()
{
    ConnectorType type;
    type.transportName = u"Channel Reader"_s;
    type.mode = ConnectorMode::Source;
    type.propertiesClass = "com.mirth.connect.connectors.vm.VmReceiverProperties";
    type.properties = propertySpecs();
    type.iconName = u"channel"_s;
    type.createSource = create;
    return type;
}

std::vector<PropertySpec> ChannelReader::propertySpecs()
{
    return sourceConnectorSpecs();
}

Result<std::unique_ptr<SourceConnector>> ChannelReader::create(ConnectorContext &context)
{
    return std::unique_ptr<SourceConnector>(std::make_unique<ChannelReader>(context));
}

} // namespace millrace
