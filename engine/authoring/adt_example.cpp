// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/adt_example.h"

#include "engine/authoring/built_in_channels.h"
#include "engine/authoring/channel_templates.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/starting_values.h"

namespace millrace::authoring::adt_example {

namespace {

constexpr char portPath[] = "sourceConnector/properties/listenerConnectorProperties/port";

PropertyTree standaloneChannel()
{
    return *readElement(builtInFile(u":/examples/adt_example.xml"_s));
}

void useSettingsOf(PropertyTree &destination, const PropertyTree &channel)
{
    const PropertyTree &model = *channel.find("destinationConnectors/connector");
    *destination.child("properties") = *model.child("properties");
    destination.set("transportName", model.value("transportName"));
}

void makeFileWriter(PropertyTree &destination, const QString &folder)
{
    ChannelRecipe recipe = channelRecipe(u"reader-to-file"_s);
    recipe.dataType = destination.trimmed("transformer/outboundDataType");
    useSettingsOf(destination, channelFrom(recipe, {{}, 0, folder}));
}

void makeLabSender(PropertyTree &destination, int port)
{
    useSettingsOf(destination, channelFrom(channelRecipe(u"mllp-to-mllp"_s), {}));
    PropertyTree &sender = *destination.child("properties");
    sender.set("remoteAddress", "127.0.0.1");
    sender.set("remotePort", QByteArray::number(port));
    // The example shows a queue at work, also with several threads.
    sender.set("destinationConnectorProperties/sendFirst", "false");
    sender.set("destinationConnectorProperties/retryIntervalMillis", "2000");
    sender.set("destinationConnectorProperties/threadAssignmentVariable", "mrn");
}

} // namespace

QByteArray labFile(int port, const QString &folder)
{
    PropertyTree lab = channelFrom(channelRecipe(u"mllp-to-file"_s),
                                   {u"Example lab"_s, port, folder + u"/lab"_s});
    lab.set("id", labId.toUtf8());
    lab.set("sourceConnector/properties/sourceConnectorProperties/responseVariable",
            "Auto-generate (Destinations completed)");
    lab.set("description", "Stands in for the laboratory system that the ADT example sends to.");
    lab.set("sourceConnector/properties/sourceConnectorProperties/processingThreads", "4");
    replaceMetaDataColumns(lab,
                           {{u"CONTROL_ID"_s, MetaDataColumnType::String, u"controlId"_s},
                            {u"MRN"_s, MetaDataColumnType::String, u"mrn"_s}});

    const QString script =
        uR"(// After the first samples, the lab is slow enough to watch its threads.
if (connectorMessage.getMessageId() > %1)
    java.lang.Thread.sleep(750);)"_s.arg(sampleCount);
    const PropertyTree mapping =
        standaloneChannel().find("sourceConnector/transformer/elements")->children.front();
    PropertyTree delay = mapping;
    delay.set("name", "Take some time");
    delay.set("sequenceNumber", "1");
    delay.set("script", script.toUtf8());
    lab.find("sourceConnector/transformer/elements")->children = {mapping, delay};
    return writeProperties(lab);
}

QByteArray channelFile(int port, const QString &folder, const Result<ChannelConfig> &lab)
{
    PropertyTree channel = standaloneChannel();
    channel.set(portPath, QByteArray::number(port));
    std::vector<PropertyTree> &destinations = channel.child("destinationConnectors")->children;

    if (const int labPort = lab ? int(lab->document.number(portPath, 0)) : 0)
        makeLabSender(destinations.at(0), labPort);
    makeFileWriter(destinations.at(1), folder + u"/archive"_s);
    makeFileWriter(destinations.at(2), folder + u"/ward"_s);
    return writeProperties(channel);
}

QByteArray withFileWriter(const QByteArray &example, const QString &folder)
{
    PropertyTree channel = *readElement(example);
    PropertyTree &destination = *channel.find("destinationConnectors/connector");
    makeFileWriter(destination, folder);
    removeQueueIfAwaited(channel, destination);
    return writeProperties(channel);
}

std::vector<QByteArray> numberedMessages()
{
    constexpr int updatesPerPatient = 5;
    const QString pattern =
        u"MSH|^~\\&|REGADT|TESTHOSP|MILLRACE|TESTHOSP|2026030211%1||ADT^A08|%1|P|2.5\r"
        "EVN|A08|2026030211%1\r"
        "PID|1||20000%2^^^TESTHOSP^MR||%3||19700101|U\r"
        "PV1|1|I|WARD1^%1^A\r"_s;
    const QStringList patients{u"Alpha^Alex"_s, u"Bravo^Billie"_s, u"Charlie^Chris"_s,
                               u"Delta^Dana"_s};

    std::vector<QByteArray> messages;
    for (int at = 0; at < patients.size() * updatesPerPatient; ++at) {
        const int patient = at / updatesPerPatient;
        const QString controlId = QString::number(at + 1).rightJustified(2, u'0');
        messages.push_back(
            pattern.arg(controlId, QString::number(patient + 1), patients[patient]).toUtf8());
    }
    return messages;
}

} // namespace millrace::authoring::adt_example
