// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/commands/channel_template.h"

#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "ui/theme/icons.h"

#include <QCoreApplication>
#include <QDir>

namespace millrace::ui {

namespace {

struct ChannelTemplateTr
{
    Q_DECLARE_TR_FUNCTIONS(ChannelTemplate)
};

struct ExampleFile
{
    QString resource;
    QString id;
    int port;
};

ExampleFile fileOf(Example example)
{
    switch (example) {
    case Example::Fhir:
        return {u":/examples/hl7_to_fhir.xml"_s, u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d02"_s, 8090};
    case Example::Database:
        return {u":/examples/hl7_to_database.xml"_s, u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d03"_s,
                6663};
    case Example::Broker:
        return {u":/examples/publish_admissions.xml"_s, u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d05"_s,
                0};
    case Example::Admissions: break;
    }
    return {u":/examples/adt_example.xml"_s, u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d01"_s,
            examplePort};
}

} // namespace

std::vector<ChannelTemplate> channelTemplates()
{
    return {
        {ChannelTemplateTr::tr("MLLP → File"), u":/templates/mllp_to_file.xml"_s,
         ChannelTemplateTr::tr("MLLP to File"), true, true},
        {ChannelTemplateTr::tr("MLLP only"), u":/templates/mllp_to_nowhere.xml"_s,
         ChannelTemplateTr::tr("MLLP in"), true, false},
        {ChannelTemplateTr::tr("Channel → File"), u":/templates/reader_to_file.xml"_s,
         ChannelTemplateTr::tr("Reader to File"), false, true},
        {ChannelTemplateTr::tr("Blank"), u":/templates/blank.xml"_s,
         ChannelTemplateTr::tr("New channel"), false, false, true},
    };
}

QByteArray fillTemplate(const ChannelTemplate &channelTemplate, const TemplateValues &values)
{
    return authoring::filledTemplate(channelTemplate.resource, values);
}

int defaultPortOf(Example example)
{
    return fileOf(example).port;
}

QString exampleChannelId(Example example)
{
    return fileOf(example).id;
}

QByteArray exampleChannel(int port, Example example, const QString &folder)
{
    const auto portElement = [](int number) { return u"<port>%1</port>"_s.arg(number).toLatin1(); };
    QByteArray xml = authoring::builtInFile(fileOf(example).resource);
    xml.replace(portElement(defaultPortOf(example)), portElement(port));
    return folder.isEmpty() ? xml : authoring::withDatabaseFolder(xml, folder);
}

QString exampleLabId()
{
    return u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d04"_s;
}

QByteArray exampleLabChannel()
{
    PropertyTree lab = *authoring::readElement(authoring::builtInFile(u":/templates/blank.xml"_s));
    lab.set("id", exampleLabId().toUtf8());
    lab.set("name", "Example lab");
    lab.set("description", "Stands in for the laboratory system that the ADT example sends to.");
    lab.set("sourceConnector/properties/sourceConnectorProperties/responseVariable",
            "Auto-generate (After source transformer)");
    const PropertyTree discarding = *authoring::readElement(
        authoring::builtInFile(u":/templates/mllp_to_nowhere.xml"_s));
    for (const char *element : {"nextMetaDataId", "destinationConnectors"})
        *lab.child(element) = *discarding.child(element);
    return writeProperties(lab);
}

QByteArray connectedToExampleLab(const QByteArray &admissions)
{
    PropertyTree channel = *authoring::readElement(admissions);
    std::vector<PropertyTree> &destinations = channel.child("destinationConnectors")->children;
    PropertyTree &lab = destinations.at(0);
    const PropertyTree &channelWriter = destinations.at(1);
    for (const char *element : {"properties", "transportName"})
        *lab.child(element) = *channelWriter.child(element);
    lab.set("properties/channelId", exampleLabId().toUtf8());
    return writeProperties(channel);
}

QString exampleSubscriberId()
{
    return u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d06"_s;
}

QByteArray exampleSubscriberChannel()
{
    return authoring::builtInFile(u":/examples/receive_admissions.xml"_s);
}

std::vector<SampleMessage> sampleMessages()
{
    useResources();
    std::vector<SampleMessage> messages;
    const QDir folder(u":/examples/messages"_s);
    for (const QString &name : folder.entryList(QDir::Files, QDir::Name))
        messages.push_back(
            {name, authoring::builtInFile(folder.filePath(name)).replace('\n', '\r')});
    return messages;
}

std::vector<SampleMessage> syntheticSamples(const QString &dataType)
{
    useResources();
    const bool isHl7 = dataType == u"HL7V2";
    std::vector<SampleMessage> messages;
    if (isHl7) {
        messages = sampleMessages();
        messages.resize(5); // The others repeat the same events.
    }
    const QDir folder(u":/samples/"_s + QString(dataType).remove(u'/'));
    for (const QString &name : folder.entryList(QDir::Files, QDir::Name)) {
        QByteArray content = authoring::builtInFile(folder.filePath(name));
        messages.push_back({name, isHl7 ? content.replace('\n', '\r') : content});
    }
    return messages;
}

} // namespace millrace::ui
