// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/adt_example.h"

#include "engine/authoring/built_in_channels.h"
#include "engine/authoring/documents.h"

namespace millrace::authoring::adt_example {

namespace {

constexpr char portPath[] = "sourceConnector/properties/listenerConnectorProperties/port";

PropertyTree standaloneChannel()
{
    return *readElement(builtInFile(u":/examples/adt_example.xml"_s));
}

// Has no queue, so that every storage mode can be tried.
PropertyTree mllpToFile(const TemplateValues &values)
{
    PropertyTree channel = *readElement(filledTemplate(u":/templates/mllp_to_file.xml"_s, values));
    PropertyTree &queue = *channel.find(
        "destinationConnectors/connector/properties/destinationConnectorProperties");
    queue.set("queueEnabled", "false");
    queue.set("sendFirst", "false");
    return channel;
}

void makeFileWriter(PropertyTree &destination, const QString &folder, const QByteArray &fileName)
{
    *destination.child("properties") =
        *mllpToFile({{}, 0, folder}).find("destinationConnectors/connector/properties");
    destination.set("transportName", "File Writer");
    destination.set("properties/outputPattern", fileName);
}

} // namespace

QByteArray labFile(int port, const QString &folder)
{
    PropertyTree lab = mllpToFile({u"Example lab"_s, port, folder + u"/lab"_s});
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

    if (const int labPort = lab ? int(lab->document.number(portPath, 0)) : 0) {
        PropertyTree &sender = destinations.at(0);
        *sender.child("properties") = *readElement(
            filledTemplate(u":/templates/parts/lab_sender.xml"_s, {{}, labPort, {}}));
        sender.set("transportName", "TCP Sender");
    }

    makeFileWriter(destinations.at(1), folder + u"/archive"_s, "${message.messageId}.hl7");
    makeFileWriter(destinations.at(2), folder + u"/ward"_s, "${message.messageId}.hl7");
    return writeProperties(channel);
}

QByteArray withFileWriter(const QByteArray &example, const QString &folder,
                          const QByteArray &fileName)
{
    PropertyTree channel = *readElement(example);
    makeFileWriter(*channel.find("destinationConnectors/connector"), folder, fileName);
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
