// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/messaging_channels.h"

#include "engine/authoring/adt_example.h"
#include "engine/authoring/broker_address.h"
#include "engine/authoring/built_in_channels.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

namespace millrace::authoring {

Result<PropertyTree> publishingChannel(const publisher::DocumentType &type)
{
    ASSIGN_OR_RETURN(PropertyTree channel,
                     newChannelFrom(u":/examples/publish_admissions.xml"_s, {}));
    channel.set("destinationConnectors/connector/properties/documentType", type.name.toUtf8());
    return channel;
}

Result<PropertyTree> subscribingChannel(const publisher::DocumentType &type,
                                        const QString &clientId, const QString &folder)
{
    ASSIGN_OR_RETURN(PropertyTree channel,
                     newChannelFrom(u":/examples/receive_admissions.xml"_s, {}));
    channel.set("sourceConnector/properties/destinationName",
                topicOfDocuments(type.name).name.toUtf8());
    channel.set("sourceConnector/properties/clientId", clientId.toUtf8());
    channel.set("destinationConnectors/connector/name", "File");
    const QByteArrayList endings{".txt", ".xml", ".json"}; // In the order of publisher::Format.
    return readElement(adt_example::withFileWriter(
        writeProperties(channel), folder, "${message.messageId}" + endings.at(int(type.format))));
}

Result<PropertyTree> as4ListeningChannel(const QString &host, int port, const QString &folder)
{
    ASSIGN_OR_RETURN(PropertyTree channel,
                     newChannelFrom(u":/templates/as4_receive.xml"_s, {{}, port, folder}));
    channel.set("sourceConnector/properties/listenerConnectorProperties/host", host.toUtf8());
    return channel;
}

Result<PropertyTree> as4SendingChannel(const QString &profile, const QString &folder)
{
    ASSIGN_OR_RETURN(PropertyTree channel,
                     newChannelFrom(u":/templates/as4_send.xml"_s, {{}, 0, folder}));
    channel.set("destinationConnectors/connector/name", "Partner");
    setExchangeProfile(channel, profile);
    return channel;
}

void setExchangeProfile(PropertyTree &channel, const QString &profile)
{
    if (PropertyTree *setting = channel.find(
            "destinationConnectors/connector/properties/exchangeProfile"))
        setting->text = profile.toUtf8();
}

bool isAs4Listener(const QString &transportName)
{
    return transportName == u"AS4 Listener";
}

} // namespace millrace::authoring
