// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/documents.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"

namespace millrace::authoring {

Result<ChannelConfig> readChannel(PropertyTree document)
{
    auto read = millrace::readChannel(std::move(document));
    if (!read)
        return read.error();
    return std::move(read->channel);
}

Result<ChannelConfig> readChannelFile(const QByteArray &xml)
{
    Result<ImportFile> file = readChannels(xml);
    if (!file)
        return file.error();
    if (file->channels.size() != 1)
        return Error{ErrorCode::Invalid,
                     u"The file holds %1 channels, not one"_s.arg(file->channels.size())};
    return std::move(file->channels.front());
}

Result<PropertyTree> readElement(const QByteArray &xml)
{
    return readXml(xml);
}

Result<std::vector<CodeTemplate>> readCodeTemplates(const QByteArray &xml)
{
    const Result<PropertyTree> root = readXml(xml);
    if (!root)
        return root.error();
    std::vector<CodeTemplate> templates;
    for (const PropertyTree &tree :
         root->name == "codeTemplate" ? std::vector{*root} : root->children) {
        if (tree.name != "codeTemplate")
            continue; // A library nests its templates in <codeTemplates>.
        Result<CodeTemplate> read = readCodeTemplate(tree);
        if (!read)
            return read.error();
        templates.push_back(std::move(*read));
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
