// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/workspace/channel_repository.h"

#include <mutex>

namespace millrace {

class AlertManager;
class GlobalScripts;
class ImportScreen;
class PruneScheduler;
class WorkspaceRepository;

struct CodeTemplateLibrary;
struct ImportFile;

/// Imports and exports channels and configuration in OIE's XML formats.
///
/// Methods block and are thread-safe. Exports fail with NotFound for an unknown ID.
class WorkspaceFiles
{
public:
    /// The arguments must outlive this object.
    WorkspaceFiles(ChannelRepository &channels, WorkspaceRepository &workspace,
                   GlobalScripts &globalScripts, AlertManager &alerts, PruneScheduler &pruner)
        : m_channels(channels), m_workspace(workspace), m_globalScripts(globalScripts),
          m_alerts(alerts), m_pruner(pruner)
    {}

    /// Stores each item of the file, and returns a warning for each one that is rejected. Fails
    /// with Invalid if the file is malformed, or with the last error if nothing could be stored.
    /// Changes to parts that are not `accepted` are held back as ImportScreen decides.
    Result<ImportOutcome> importXml(const QByteArray &xml, ChannelRepository::Origin origin,
                                    const ImportParts &accepted,
                                    const Original<qint64> &reviewed = {});
    /// Returns whether the code templates, global scripts or alerts of an untrusted `file`, as
    /// `part` says, may replace all those of the workspace: the part is `accepted`, or nothing is
    /// deleted and an import would hold nothing back. If so, the caller stores them. Fails with Io.
    Result<bool> admitReplacement(const ImportFile &file, ImportPart part,
                                  const ImportParts &accepted);

    Result<QByteArray> exportChannel(const ChannelId &id) const;
    Result<QByteArray> exportGroup(const QString &id) const;
    Result<QByteArray> exportLibrary(const QString &id) const;
    Result<QByteArray> exportAlert(const QString &id) const;
    /// Returns a backup of all channels and configuration. Fails with Io.
    Result<QByteArray> exportWorkspace() const;

private:
    qint64 versionFor(const ImportFile &file) const;
    ImportScreen screenFor(const ImportFile &file, const ImportParts &accepted) const;
    Result<void> trackUnreviewedCode(const ImportFile &file, const ImportParts &accepted);
    Result<void> refuseUnreviewedCode(const ImportFile &file) const;
    Result<QStringList> importUntrustedChannel(ChannelConfig config, ImportScreen &screen);
    Result<QStringList> importUntrustedLibraries(const std::vector<CodeTemplateLibrary> &libraries,
                                                 ImportScreen &screen);
    Result<void> importSettings(const ImportFile &file, ImportScreen &screen);
    PropertyTree bundle(const ChannelConfig &config) const;

    ChannelRepository &m_channels;
    WorkspaceRepository &m_workspace;
    GlobalScripts &m_globalScripts;
    AlertManager &m_alerts;
    PruneScheduler &m_pruner;
    std::mutex m_importMutex; ///< Serializes imports. Locked before the repositories' mutexes.
};

} // namespace millrace
