// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_dependencies.h"
#include "engine/model/workspace/original.h"
#include "engine/workspace/revision_log.h"

#include <atomic>
#include <map>
#include <memory>
#include <mutex>

namespace millrace {

class WorkspaceRepository;

/// The saved channels of a workspace. Reads are served from memory; writes block until they are
/// stored and can fail with Io. Knows nothing about deployment. Thread-safe.
class ChannelRepository
{
public:
    /// One saved version of a channel. Stays valid after later saves.
    using ConfigPtr = std::shared_ptr<const ChannelConfig>;

    /// Both arguments must outlive this object.
    ChannelRepository(ConfigurationStore &store, WorkspaceRepository &workspace)
        : m_store(store), m_workspace(workspace)
    {}

    /// Loads the stored channels. Unreadable ones are logged, skipped and left in the store.
    Result<void> load();

    /// Returns all channels, sorted by ID.
    std::vector<ConfigPtr> all() const;
    /// Returns a channel, or null.
    ConfigPtr find(const ChannelId &id) const;
    /// Returns a copy of a channel. Fails with NotFound.
    Result<ChannelConfig> config(const ChannelId &id) const;
    /// Returns the ID of the channel with this name, or an empty ID.
    ChannelId idByName(const QString &name) const;
    std::vector<ChannelId> ids() const;
    std::vector<ChannelId> enabledIds() const;
    ChannelDependencies dependencies() const;
    /// Returns a counter that increases with each change.
    int version() const { return m_version; }

    /// Returns whether the saved version came from an untrusted file and has not been approved.
    bool needsReview(const ChannelId &id) const;
    /// Returns the version that the engine may use automatically: the saved one or, while that
    /// needs review, the one it replaced. Returns null if there is none.
    ConfigPtr trusted(const ChannelId &id) const;
    /// Ends the need for review, unless another version than `config` is saved by now.
    Result<void> approve(const ChannelConfig &config);
    /// Marks a saved channel as needing review, with no trusted version.
    Result<void> distrust(const ChannelId &id);
    /// Before the user adds the channel `id`, excludes it from the libraries for new channels whose
    /// code has been imported but not reviewed. Does nothing if it exists. save() calls this too.
    Result<void> withholdUnreviewedLibraries(const ChannelId &id);

    /// Where a version comes from. After a change by an UntrustedFile, the channel needs review.
    enum class Origin { User, UntrustedFile };
    /// Adds or replaces a channel, incrementing its revision if it changed and never lowering its
    /// nextMetaDataId. Moves bundled libraries and tags to the workspace and returns warnings about
    /// them. Fails with Invalid if the name is taken or the dependencies would form a cycle. A
    /// change is added to the channel's history in the same transaction.
    Result<QStringList> save(ChannelConfig config, Origin origin = Origin::User,
                             const Original<ChannelConfig> &original = {});
    /// Like save(), but fails with Conflict unless `expected` is what find() returns.
    Result<void> replace(const ConfigPtr &expected, ChannelConfig config, Origin origin,
                         RevisionCause cause);
    /// Enables or disables a channel without changing its revision. Fails with NotFound.
    Result<void> setEnabled(const ChannelId &id, bool enabled);
    /// Deletes an undeployed channel and removes it from groups, tags and libraries.
    Result<void> remove(const ChannelId &id);

private:
    Result<void> loadReviewMarks();
    Result<void> markForReview(const ChannelId &id, const ConfigPtr &replaced);
    Result<void> clearReviewMark(const ChannelId &id);
    Result<QStringList> saveRevision(ChannelConfig config, Origin origin, RevisionCause cause);
    RevisionLog::Version versionOf(const ChannelConfig &config) const;
    Result<void> store(ChannelConfig config, const StoredSettings &history = {});
    Result<QStringList> unbundle(ChannelConfig &config);

    ConfigurationStore &m_store;
    WorkspaceRepository &m_workspace;
    const RevisionLog m_log{m_store};
    std::atomic<int> m_version = 0;
    /// Serializes changes. Held while writing; locked before the workspace's locks and m_mutex.
    std::mutex m_saveMutex;
    mutable std::mutex m_mutex;
    std::map<ChannelId, ConfigPtr> m_channels; ///< Guarded by m_mutex.
    /// The channels that need review, each with its trusted version or null. Guarded by m_mutex.
    std::map<ChannelId, ConfigPtr> m_unreviewed;
};

/// Returns the NotFound error for an unknown channel.
Error noSuchChannel(const ChannelId &id);

} // namespace millrace
