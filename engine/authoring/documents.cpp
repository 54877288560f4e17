// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/documents.h"

#include "engine/authoring/text_file.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/migration/migration.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"

namespace millrace::authoring {

Result<ChannelConfig> readChannel(PropertyTree document)
{
    ASSIGN_OR_RETURN(auto read, millrace::readChannel(std::move(document)));
    return std::move(read.channel);
}

Result<ChannelConfig> readChannelFile(const QByteArray &xml)
{
    ASSIGN_OR_RETURN(ImportFile file, readChannels(xml));
    if (file.channels.size() != 1)
        return Error{ErrorCode::Invalid,
                     u"The file holds %1 channels, not one"_s.arg(file.channels.size())};
    return std::move(file.channels.front());
}

Result<PropertyTree> readElement(const QByteArray &xml)
{
    return readXml(xml);
}

Result<PropertyTree> readExport(const QByteArray &xml, QStringList &report)
{
    ASSIGN_OR_RETURN(PropertyTree root, readXml(xml));
    RETURN_IF_ERROR(refuseFileReferences(root));
    report << migrateExport(root);
    return root;
}

Result<PreparedImport> prepareImport(const QString &fileName, const QByteArray &content)
{
    PreparedImport prepared{content, {}};
    if (isPropertiesFile(fileName)) {
        ASSIGN_OR_RETURN(const QByteArray text, decodeTextFile(content));
        ASSIGN_OR_RETURN(const ConfigurationMap map, readConfigurationFile(text));
        prepared.xml = writeProperties(writeConfigurationMap("map", map));
    } else if (const Result<ImportFile> file = readChannels(content)) {
        for (const ChannelConfig &channel : file->channels)
            prepared.channels.emplace(channel.id, channel.name);
    } else {
        prepared.refusal = file.error();
    }
    return prepared;
}

Result<std::vector<CodeTemplate>> readCodeTemplates(const QByteArray &xml)
{
    QStringList report; // Converting a template changes nothing that needs a review.
    ASSIGN_OR_RETURN(const PropertyTree root, readExport(xml, report));
    std::vector<CodeTemplate> templates;
    for (const PropertyTree &tree :
         root.name == "codeTemplate" ? std::vector{root} : root.children) {
        if (tree.name != "codeTemplate")
            continue; // A library nests its templates in <codeTemplates>.
        ASSIGN_OR_RETURN(CodeTemplate read, readCodeTemplate(tree));
        templates.push_back(std::move(read));
    }
    return templates;
}

QByteArray writeLibraries(std::vector<CodeTemplateLibrary> libraries)
{
    for (CodeTemplateLibrary &library : libraries) {
        if (library.name.trimmed().isEmpty())
            library.name = library.id;
    }
    return writeStored(StoredList<CodeTemplateLibrary>{std::move(libraries)});
}

std::vector<CodeTemplateLibrary> readLibraries(const QByteArray &xml)
{
    return readStoredLibraries(xml).items;
}

} // namespace millrace::authoring
