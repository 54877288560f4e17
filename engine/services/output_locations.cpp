// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/output_locations.h"

#include "engine/base/literals.h"
#include "engine/runtime/deployed_versions.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/workspace_repository.h"

#include <QDir>

namespace millrace {

namespace {

// It has a setting for each location, whose name is the path.
const QString outputLocationsCategory = u"output.locations"_s;

bool mentionsFolder(const PropertyTree &tree, const QByteArray &folder)
{
    const auto isFollowedBy = [&](char end) {
        return tree.text.contains(QByteArray(folder + end));
    };
    return tree.text.endsWith(folder) || std::ranges::any_of(QByteArrayView("/'\""), isFollowedBy)
        || std::ranges::any_of(tree.children, [&folder](const PropertyTree &child) {
               return mentionsFolder(child, folder);
           });
}

// A workspace can be opened through a link, and need not have the folder yet.
bool isInSameWorkspace(const QString &first, const QString &second)
{
    return QFileInfo(first).dir().canonicalPath() == QFileInfo(second).dir().canonicalPath();
}

} // namespace

OutputLocations::OutputLocations(const QString &dataDir, ConfigurationStore &store,
                                 const ChannelRepository &channels,
                                 const DeployedVersions &deployed,
                                 const WorkspaceRepository &workspace)
    : m_present(QDir::cleanPath(QDir(dataDir).absoluteFilePath(u"out"_s))), m_store(store),
      m_channels(channels), m_deployed(deployed), m_workspace(workspace)
{}

Result<void> OutputLocations::record()
{
    ASSIGN_OR_RETURN(QStringList known, m_store.settingNames(outputLocationsCategory));
    if (!known.contains(m_present)) {
        RETURN_IF_ERROR(m_store.saveSetting(outputLocationsCategory, m_present, u"true"_s));
        known << m_present;
    }
    m_recorded = known;
    return {};
}

Result<FormerOutput> OutputLocations::findFormer() const
{
    FormerOutput found{m_present};
    QStringList locations = m_recorded;
    if (locations.isEmpty()) {
        ASSIGN_OR_RETURN(locations, m_store.settingNames(outputLocationsCategory));
    }

    const PathMap paths = m_workspace.pathMap();
    QStringList outdated;
    for (const QString &location : std::as_const(locations)) {
        // A mapping that was made after an earlier move leads to a former location too.
        const Result<QString> used = paths.toLocal(location);
        if (used && locations.contains(*used) && !isInSameWorkspace(*used, m_present))
            outdated << location;
    }
    if (outdated.isEmpty())
        return found;

    for (const ChannelRepository::ConfigPtr &channel : m_channels.all()) {
        const Result<std::optional<DeployedVersion>> deployed = m_deployed.find(channel->id);
        QStringList used = outdated;
        used.removeIf([&](const QString &location) {
            const QByteArray folder = location.toUtf8();
            return !mentionsFolder(channel->document, folder)
                && !(deployed && *deployed
                     && mentionsFolder((*deployed)->channel.document, folder));
        });
        if (used.isEmpty())
            continue;
        found.folders += used;
        found.channels.push_back(channel->id);
        found.channelNames << channel->name;
    }
    found.folders.removeDuplicates();
    found.channelNames.sort();
    return found;
}

} // namespace millrace
