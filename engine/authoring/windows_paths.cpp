// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/windows_paths.h"

#include "engine/authoring/connector_forms.h"
#include "engine/authoring/connector_types.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring {

namespace {

struct UsedPaths
{
    QStringList all;
    QStringList folders;
};

void addPathsInScripts(const PropertyTree &element, UsedPaths &paths)
{
    // The second form is a path in a JDBC or file URL.
    static const QRegularExpression path(
        uR"(['"]([A-Za-z]:(?:/|\\\\)[^'"\n]*|\\{4}[\w.-]{2,}\\\\\w[^'"\n]*))"
        uR"(|\b(?:jdbc|file):(?:[^'"\s]*?[:/=])?([A-Za-z]:[/\\](?!/)[^'";\n]*))"_s);
    if (element.name == "scriptPath")
        paths.all << QString::fromUtf8(element.text).trimmed();
    if (element.name == "description" || element.name.endsWith("boundTemplate"))
        return;
    for (auto matches = path.globalMatch(QString::fromUtf8(element.text)); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        paths.all << match.captured(1).replace(uR"(\\)"_s, uR"(\)"_s) + match.captured(2);
    }
    for (const PropertyTree &child : element.children)
        addPathsInScripts(child, paths);
}

void addConnectorPaths(const ConnectorConfig &connector, UsedPaths &paths)
{
    const ConnectorTypeInfo *type = findConnectorType(connectorTypes(), connector.transportName,
                                                      connector.mode);
    if (!type || !connector.enabled)
        return;
    const PropertyTree &settings = connector.properties;
    const bool isRemote = std::ranges::any_of(type->properties, [&](const PropertySpec &spec) {
        return !spec.protocolKey.isEmpty()
            && settings.value(spec.protocolKey, "FILE").trimmed().toUpper() != "FILE";
    });
    for (const PropertySpec &spec : type->properties) {
        const bool isFolder = spec.kind == PropertyKind::Folder && !isRemote;
        if ((!isFolder && spec.kind != PropertyKind::File)
            || !settingApplies(*type, spec.key, settings))
            continue;
        paths.all << settings.trimmed(spec.key);
        if (isFolder && !paths.all.last().contains(u'$'))
            paths.folders << paths.all.last();
    }
}

// Returns the drive, share or relative start of a Windows path, and the name of a folder for it.
std::pair<QString, QString> rootOf(QString path)
{
    static const QRegularExpression drive(u"^/?([A-Za-z]):"_s);
    static const QRegularExpression share(u"^//+(\\w[^/=;$]*)"_s);
    path.replace(u'\\', u'/');
    if (const auto match = drive.match(path); match.hasMatch())
        return {match.captured(1).toUpper() + u':', match.captured(1).toUpper()};
    if (const auto match = share.match(path); match.hasMatch())
        return {uR"(\\)"_s + match.captured(1).toLower(), match.captured(1).toLower()};
    if (path.startsWith(u"../"))
        return {uR"(..\)"_s, u"parent"_s};
    if (path.startsWith(u"./"))
        return {uR"(.\)"_s, u"current"_s};
    return {uR"(\)"_s, u"root"_s};
}

} // namespace

PathProposal proposePathMappings(const std::vector<ChannelConfig> &channels, const PathMap &known,
                                 const QString &dataDir)
{
    UsedPaths paths;
    for (const ChannelConfig &channel : channels) {
        addConnectorPaths(channel.source, paths);
        for (const ConnectorConfig &destination : channel.destinations)
            addConnectorPaths(destination, paths);
        addPathsInScripts(channel.document, paths);
    }

    // Not in the workspace folder, which scripts with restricted permissions may not use.
    const QString base = QDir::cleanPath(QDir(dataDir).absolutePath()) + u"-files/"_s;
    PathProposal proposal;
    for (const QString &path : std::as_const(paths.all)) {
        const auto [root, name] = rootOf(path);
        if (known.toLocal(path) || known.toLocal(root + u'\\'))
            continue; // The second case is a path that is refused for its "..".
        proposal.mappings << root + u'=' + base + name;
        proposal.folders << base + name;
    }

    proposal.mappings.removeDuplicates();
    if (const Result<PathMap> added = PathMap::parse(proposal.mappings.join(u';'))) {
        for (const QString &folder : std::as_const(paths.folders)) {
            if (const Result<QString> local = added->toLocal(folder);
                local && !known.toLocal(folder))
                proposal.folders << *local;
        }
    }

    proposal.folders.removeDuplicates();
    return proposal;
}

} // namespace millrace::authoring
