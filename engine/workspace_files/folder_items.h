// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/workspace/revision_log.h"
#include "engine/workspace_files/folder_layout.h"
#include "engine/workspace_files/messaging_items.h"

namespace millrace {

class AlertManager;
class ChannelRepository;
class ChannelService;
class DeploymentService;
class GlobalScripts;
class TestRepository;
class UndeliveredMonitor;
class WorkspaceFiles;
class WorkspaceRepository;
struct Alert;

/// Presents the contents of a workspace as the items of a folder, and stores items from one under
/// the trust rules of an import. Deploys and runs nothing.
///
/// Methods block, are thread-safe, and fail with the errors of the repositories.
class FolderItems
{
public:
    /// The objects referred to must outlive this one.
    struct Sources
    {
        ConfigurationStore &store;
        ChannelRepository &channels;
        TestRepository &tests;
        WorkspaceRepository &workspace;
        GlobalScripts &globalScripts;
        AlertManager &alerts;
        WorkspaceFiles &imports;
        ChannelService &channelService;
        DeploymentService &deployment;
        UndeliveredMonitor &undelivered;
        MessagingItems messaging;
    };
    /// Whether the user has agreed to a change that can affect trusted channels.
    enum class Consent { None, Given };
    enum class Outcome { Stored, HeldForReview };

    explicit FolderItems(const Sources &sources) : m_sources(sources) {}

    /// Returns a value that changes whenever an item may have changed.
    size_t version() const;
    /// Returns the keys of all channels and of the other kinds.
    std::vector<FolderKey> keys() const;
    /// Returns an item, including its secrets, or nothing if it does not exist or is empty.
    Result<std::optional<FolderItem>> find(const FolderKey &key) const;

    /// Returns the channels that would run differently if the item were `proposed`, which is null
    /// for one that is missing.
    std::vector<ChannelId> channelsAffectedBy(const FolderKey &key,
                                              const Result<const FolderItem *> &proposed) const;

    /// An entry of the configuration map, or a resource, in the files.
    struct Setting
    {
        QString path;
        QString key;
        QString value;
        bool isSameInWorkspace = false;
    };
    /// Lists a result of FolderLayout::readSettings().
    std::vector<Setting> settingsIn(const PropertyTree &settings) const;

    /// Replaces `current`, which is a result of find(), with `proposed`, and updates it, also after
    /// a partial failure. A changed channel needs review, unless `trust` says otherwise, and keeps
    /// the secrets that `proposed` lacks. Fails with Conflict if `current` is outdated, or with
    /// Invalid.
    Result<Outcome> store(const FolderKey &key, const FolderItem &proposed, Consent consent,
                          FolderTrust trust, std::optional<FolderItem> &current);
    /// Imports a result of FolderLayout::readSettings(). Without consent, it skips what an import
    /// would hold back, such as another value for a key. Fails like WorkspaceFiles::importXml().
    Result<void> importSettings(const PropertyTree &settings, Consent consent);
    /// Ends a channel's need for review, unless that would change its pruning or disable it.
    Result<void> approve(const ChannelId &id);
    /// Ends the need for review of all code templates.
    Result<void> approveCode();
    /// Deletes an item. A channel is undeployed and loses its messages. Fails with Conflict if
    /// `undelivered` forbids that.
    Result<void> remove(const FolderKey &key, UndeliveredMessages undelivered);
    /// Undeploys and disables a channel.
    Result<void> setAside(const ChannelId &id);

private:
    PropertyTree sharedDocument(FolderItemKind kind) const;
    Result<void> checkNothingUndelivered(const ChannelId &id) const;
    Result<void> storeChannel(const ChannelId &id, PropertyTree document, FolderTrust trust,
                              std::optional<FolderItem> &current);
    Result<void> storeTags(const ChannelId &id, std::vector<ChannelTag> tags);
    void restoreSecretsFromHistory(const ChannelId &id, PropertyTree &document) const;
    Result<Outcome> storeShared(FolderItemKind kind, const PropertyTree &document, Consent consent);
    Result<void> replaceAlerts(const std::vector<Alert> &alerts);

    const Sources m_sources;
};

} // namespace millrace
