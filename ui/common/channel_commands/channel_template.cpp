// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/channel_commands/channel_template.h"

#include "engine/authoring/adt_example.h"
#include "engine/authoring/broker_example.h"
#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/icons.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>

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
        return {u":/examples/publish_admissions.xml"_s, authoring::broker_example::publisherId, 0};
    case Example::Admissions: break;
    }
    return {u":/examples/adt_example.xml"_s, u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d01"_s,
            examplePort};
}

} // namespace

std::vector<ChannelTemplate> channelTemplates()
{
    return {
        {ChannelTemplateTr::tr("MLLP → File"), u"mllp-to-file"_s,
         ChannelTemplateTr::tr("MLLP to File"), true, true},
        {ChannelTemplateTr::tr("MLLP only"), u"mllp"_s, ChannelTemplateTr::tr("MLLP in"), true,
         false},
        {ChannelTemplateTr::tr("Channel → File"), u"reader-to-file"_s,
         ChannelTemplateTr::tr("Reader to File"), false, true},
        {ChannelTemplateTr::tr("Blank"), u"blank"_s, ChannelTemplateTr::tr("New channel"), false,
         false, true},
    };
}

std::vector<ChannelTemplate> offeredTemplates()
{
    constexpr MetaDataId firstDestination = 1;
    std::vector<ChannelTemplate> all = channelTemplates();
    all.push_back({.title = ChannelTemplateTr::tr("MLLP → MLLP"),
                   .recipe = u"mllp-to-mllp"_s,
                   .defaultName = ChannelTemplateTr::tr("MLLP to MLLP"),
                   .listens = true,
                   .unfinishedConnector = firstDestination});
    all.push_back({.title = ChannelTemplateTr::tr("Channel → Queue"),
                   .recipe = u"reader-to-queue"_s,
                   .defaultName = ChannelTemplateTr::tr("Reader to Queue"),
                   .unfinishedConnector = firstDestination});
    all.push_back({.title = ChannelTemplateTr::tr("Queue → File"),
                   .recipe = u"queue-to-file"_s,
                   .defaultName = ChannelTemplateTr::tr("Queue to File"),
                   .writesFiles = true,
                   .unfinishedConnector = sourceMetaDataId});
    all.push_back({.title = ChannelTemplateTr::tr("File → AS4"),
                   .recipe = u"file-to-as4"_s,
                   .defaultName = ChannelTemplateTr::tr("File to AS4"),
                   .unfinishedConnector = firstDestination,
                   .readsFiles = true});
    all.push_back({.title = ChannelTemplateTr::tr("AS4 → File"),
                   .recipe = u"as4-to-file"_s,
                   .defaultName = ChannelTemplateTr::tr("AS4 to File"),
                   .listens = true,
                   .writesFiles = true,
                   .unfinishedConnector = sourceMetaDataId});
    return all;
}

QString folderFor(const QString &name, const QString &parent, const ChannelList &channels)
{
    static const QRegularExpression others(uR"([^\p{L}\p{N}]+)"_s);
    const QString words = name.toLower().split(others, Qt::SkipEmptyParts).join(u'-');
    const QString first = QDir(parent).filePath(words.isEmpty() ? u"files"_s : words);
    QString folder = first;
    // The folders of an attached engine may be on another machine.
    const auto usesFolder = [&folder](const ChannelSnapshot &channel) {
        return std::ranges::any_of(channel.connectors, [&folder](const ConnectorSnapshot &each) {
            return QString(each.endpoint + u'/').contains(folder + u'/');
        });
    };
    for (int number = 2;
         QFileInfo::exists(folder) || std::ranges::any_of(channels.all(), usesFolder); ++number)
        folder = u"%1-%2"_s.arg(first).arg(number);
    return folder;
}

QByteArray fillTemplate(const ChannelTemplate &channelTemplate, const TemplateValues &values)
{
    return writeProperties(
        authoring::channelFrom(authoring::channelRecipe(channelTemplate.recipe), values));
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
    if (example == Example::Fhir && !folder.isEmpty())
        return authoring::adt_example::withFileWriter(xml, folder + u"/fhir"_s);
    return folder.isEmpty() ? xml : authoring::withOutputFolder(xml, folder);
}

QString exampleLabId()
{
    return authoring::adt_example::labId;
}

QString exampleSubscriberId()
{
    return authoring::broker_example::subscriberId;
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
