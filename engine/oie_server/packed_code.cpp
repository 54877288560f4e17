// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/packed_code.h"

#include "engine/authoring/document_fields.h"
#include "engine/authoring/documents.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"

namespace millrace::oie {

QByteArray packCode(const PropertyTree &channel, const std::vector<CodeTemplateLibrary> &libraries,
                    const ChannelScripts &globalScripts)
{
    PropertyTree tree{"code", {}, {}, {channel, authoring::documentOf(globalScripts)}};
    for (const CodeTemplateLibrary &library : libraries) {
        if (library.isEnabledFor(channel.trimmed("id")))
            tree.children.push_back(writeCodeTemplateLibrary(library));
    }
    return qCompress(writeProperties(tree));
}

Result<ChannelCode> unpackCode(const QByteArray &packed)
{
    if (packed.isEmpty())
        return Error{ErrorCode::NotFound, u"The server's version has not been kept"_s};
    ASSIGN_OR_RETURN(const PropertyTree tree, readXml(qUncompress(packed)));
    if (tree.children.size() < 2)
        return Error{ErrorCode::Corrupt, u"The server's version is incomplete"_s};
    ChannelCode code;
    ASSIGN_OR_RETURN(code.channel, authoring::readChannel(tree.children[0]));
    ASSIGN_OR_RETURN(code.globalScripts, authoring::globalScriptsOf(tree.children[1]));
    for (size_t at = 2; at < tree.children.size(); ++at) {
        ASSIGN_OR_RETURN(CodeTemplateLibrary library, readCodeTemplateLibrary(tree.children[at]));
        code.libraries.push_back(std::move(library));
    }
    return code;
}

} // namespace millrace::oie
