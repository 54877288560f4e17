// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/channel/spi/connector_type.h"

namespace millrace::test {

/// An invented connector that neither the engine nor the UI knows. It runs the scripts listed in
/// its `route` property and responds with their results, or with the first script error.
class PigeonSender : public DestinationConnector
{
public:
    using DestinationConnector::DestinationConnector;

    static ConnectorType descriptor()
    {
        const auto spec = [](const char *key, PropertyKind kind, const char *defaultValue) {
            return PropertySpec{key, kind, defaultValue, QString::fromLatin1(key), {}};
        };
        ConnectorType type;
        type.transportName = u"Pigeon Sender"_s;
        type.mode = ConnectorMode::Destination;
        type.propertiesClass = "test.Pigeon";
        type.properties = {spec("loft/town", PropertyKind::Text, "Ghent"),
                           spec("route", PropertyKind::Text, "takeOff land"),
                           spec("takeOff", PropertyKind::Script, ""),
                           spec("land", PropertyKind::Script, ""),
                           spec("note", PropertyKind::Text, "")};
        type.properties.back().group = PropertyGroup::Content;
        type.elementClasses = {{"loft", "test.Loft"}};
        type.summary = [](const PropertyTree &tree) {
            return u"Loft in %1"_s.arg(tree.trimmed("loft/town"));
        };
        type.payloadKey = "note";
        type.createDestination =
            [](ConnectorContext &context) -> std::unique_ptr<DestinationConnector> {
            return std::make_unique<PigeonSender>(context);
        };
        return type;
    }

    Response send(const OutgoingMessage &message, std::stop_token) override
    {
        Response response;
        for (const QByteArray &key : message.value("route").split(' ')) {
            const Response result =
                context().runDestinationScript(key, message).value_or(Response());
            if (result.status != MessageStatus::Sent)
                return result;
            response.message += result.message;
        }
        return response;
    }
};

} // namespace millrace::test
