// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/document_parts.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"

#include <map>

namespace millrace {

namespace {

const std::map<QByteArray, QString ChannelScripts::*> &scriptMembersByElement()
{
    static const std::map<QByteArray, QString ChannelScripts::*> members{
        {"deployScript", &ChannelScripts::deploy},
        {"undeployScript", &ChannelScripts::undeploy},
        {"preprocessingScript", &ChannelScripts::preprocessing},
        {"postprocessingScript", &ChannelScripts::postprocessing}};
    return members;
}

void removeRevisions(PropertyTree &tree)
{
    static const QByteArrayList owners{"channel", "metadata", "channelGroup", "codeTemplate",
                                       "codeTemplateLibrary"};
    static const QByteArrayList lists{"list", "channels", "codeTemplates", "exportData"};
    const bool isOwner = owners.contains(tree.name);
    if (!isOwner && !lists.contains(tree.name))
        return;
    for (PropertyTree &child : tree.children)
        removeRevisions(child);
    std::erase_if(tree.children, [isOwner](const PropertyTree &child) {
        // The first save may have added these two elements only to hold the time.
        if (child.name == "metadata" || child.name == "exportData")
            return child.children.empty() && child.attributes.empty()
                && child.text.trimmed().isEmpty();
        return isOwner && (child.name == "revision" || child.name == "lastModified");
    });
}

} // namespace

bool isScriptElement(const PropertyTree &parent, const PropertyTree &element)
{
    const QByteArray &name = element.name;
    if (!element.children.empty())
        return false;
    if (name == "select" || name == "update" || name == "query")
        return parent.flag("useScript", false);
    if (name == "code")
        return parent.name == "properties" && parent.child("type");
    if (parent.name == "entry") {
        return parent.children.size() == 2 && &element == &parent.children[1]
            && parent.children[0].text.trimmed() == "javascript.script";
    }
    return name == "script" || name == "batchScript" || scriptMembersByElement().contains(name);
}

bool isStepList(const PropertyTree &element)
{
    return element.name == "elements" || element.name == "children";
}

bool isDataTypeElement(const PropertyTree &element)
{
    return element.name == "inboundProperties" || element.name == "outboundProperties";
}

const PropertyTree *findDefinition(const PropertyTree &tree, QByteArrayView name, const QString &id)
{
    if (tree.name == name && tree.trimmed("id") == id && tree.child("name"))
        return &tree;
    for (const PropertyTree &child : tree.children) {
        if (const PropertyTree *found = findDefinition(child, name, id))
            return found;
    }
    return nullptr;
}

PropertyTree withoutRevisions(PropertyTree document)
{
    removeRevisions(document);
    return document;
}

PropertyTree withFirstRevision(PropertyTree document)
{
    auto &children = document.children;
    auto position = std::ranges::find(children, "sourceConnector", &PropertyTree::name);
    if (const auto name = std::ranges::find(children, "name", &PropertyTree::name);
        position == children.end() && name != children.end())
        position = name + 1;
    children.insert(position, {"revision", {}, "1", {}});
    return document;
}

PropertyTree globalScriptsDocument(const ChannelScripts &scripts)
{
    PropertyTree document = element("globalScripts");
    for (const auto &[name, member] : scriptMembersByElement())
        document.children.push_back(element(name, (scripts.*member).toUtf8()));
    return document;
}

Result<ChannelScripts> readGlobalScriptsDocument(const PropertyTree &document)
{
    ChannelScripts scripts;
    for (const PropertyTree &child : document.children) {
        const auto member = scriptMembersByElement().find(child.name);
        if (member == scriptMembersByElement().end() || !child.children.empty())
            return invalid(u"<%1> is not a global script"_s.arg(QString::fromUtf8(child.name)));
        scripts.*(member->second) = QString::fromUtf8(child.text);
    }
    return scripts;
}

} // namespace millrace
