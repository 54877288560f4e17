// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/model/config/code_template.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/model/workspace/original.h"
#include "engine/model/workspace/workspace.h"
#include "engine/script/script_context.h"
#include "engine/script/script_pool.h"
#include "engine/workspace/lookup_repository.h"
#include "engine/workspace/revision_log.h"

#include <mutex>

namespace millrace {

/// Stores the workspace's settings, channel groups, tags, code template libraries, resources and
/// configuration map. Reads are served from memory; writes block until they are stored.
///
/// Writes fail with Invalid if a check in model/workspace.h or model/code_template.h rejects the
/// value, with Conflict (see Original), or with Io. Thread-safe.
class WorkspaceRepository
{
public:
    /// `store` must outlive this object.
    /// `access` has the paths that are protected from sandboxed scripts.
    /// Relative directories of resources start at `folder`.
    WorkspaceRepository(ConfigurationStore &store, ScriptAccess access, QString folder)
        : m_store(store), m_scriptAccess(std::move(access)), m_folder(std::move(folder)),
          m_lookups(store)
    {}

    /// Loads everything from the store. Unreadable items are logged and skipped, and later saves
    /// preserve them.
    Result<void> load();
    /// Returns a counter that increases with each change.
    int version() const;

    WorkspaceSettings settings() const;
    Result<void> saveSettings(const WorkspaceSettings &settings,
                              const Original<WorkspaceSettings> &original = {});
    /// Returns the script permissions and limits of the current settings.
    ScriptLimits scriptLimits() const;
    /// Returns the setting pathMappings, or the folders of an isolated workspace.
    PathMap pathMap() const;
    const EndpointGate &gate() const { return m_scriptAccess.gate(); }

    std::vector<ChannelGroup> groups() const;
    std::vector<ChannelTag> tags() const;
    std::vector<CodeTemplateLibrary> libraries() const;
    /// Returns the resources, including the default one.
    std::vector<LibraryResource> resources() const;
    /// Like resources(), with absolute directories.
    std::vector<LibraryResource> locatedResources() const;
    ConfigurationMap configurationMap() const;
    /// Returns the configuration map in the form that scripts read.
    const ConfigurationValues &configurationValues() const { return m_configurationValues; }
    /// Returns the lookup tables, which load() and version() include.
    LookupRepository &lookups() { return m_lookups; }

    // These methods replace the whole list and increment the revisions of changed items.
    Result<void> saveGroups(std::vector<ChannelGroup> groups,
                            const Original<std::vector<ChannelGroup>> &original = {});
    Result<void> saveTags(std::vector<ChannelTag> tags,
                          const Original<std::vector<ChannelTag>> &original = {});
    Result<void> saveLibraries(std::vector<CodeTemplateLibrary> libraries, RevisionCause cause = {},
                               const Original<std::vector<CodeTemplateLibrary>> &original = {});
    Result<void> saveResources(std::vector<LibraryResource> resources,
                               const Original<std::vector<LibraryResource>> &original = {});
    Result<void> saveConfigurationMap(ConfigurationMap map,
                                      const Original<ConfigurationMap> &original = {});

    /// Replaces the library that has the same ID, or adds it.
    Result<void> saveLibrary(const CodeTemplateLibrary &library, RevisionCause cause);

    // These methods merge imported items into the existing ones.
    Result<void> importGroups(const std::vector<ChannelGroup> &groups);
    Result<void> importTags(const std::vector<ChannelTag> &tags);
    Result<void> importLibraries(const std::vector<CodeTemplateLibrary> &libraries);
    /// Returns the warnings of mergeBundledLibraries().
    Result<QStringList> importBundledLibraries(const std::vector<CodeTemplateLibrary> &libraries);
    /// Returns the warnings of mergeReviewedLibrary().
    Result<QStringList> importReviewedLibrary(const CodeTemplateLibrary &library);
    /// Replaces the resource that has the same ID, or adds it.
    Result<void> importResource(const LibraryResource &resource);
    Result<void> importConfigurationMap(const ConfigurationMap &map);
    /// Removes a deleted channel from all groups, tags and libraries.
    Result<void> removeChannel(const ChannelId &channel);
    /// Reverses removeChannel() for the groups, tags and libraries that still exist.
    Result<void> restoreChannel(const ChannelId &channel);

    /// Returns the digests of imported code that no user has accepted. Reads from the store.
    Result<QStringList> unreviewedCode() const;
    /// Replaces those digests. The caller serializes changes.
    Result<void> saveUnreviewedCode(const QStringList &digests);

private:
    // These methods require m_saveMutex.
    Result<void> putSettings(const WorkspaceSettings &settings);
    Result<void> put(std::vector<ChannelGroup> groups);
    Result<void> put(std::vector<ChannelTag> tags);
    Result<void> put(std::vector<CodeTemplateLibrary> libraries, RevisionCause cause);
    Result<void> put(std::vector<LibraryResource> resources);
    Result<void> put(ConfigurationMap map);
    Result<void> put(std::vector<ChannelGroup> groups, std::vector<ChannelTag> tags,
                     std::vector<CodeTemplateLibrary> libraries);

    struct Parts
    {
        WorkspaceSettings settings;
        StoredList<ChannelGroup> groups;
        StoredList<ChannelTag> tags;
        StoredList<CodeTemplateLibrary> libraries;
        StoredList<LibraryResource> resources;
        StoredList<ConfigurationEntry> configurationMap;
    };
    template<typename T>
    std::vector<T> get(StoredList<T> Parts::*part) const;
    template<typename T>
    Result<void> store(StoredList<T> Parts::*part, std::vector<T> items, const QString &name,
                       StoredSettings history = {});
    template<typename T>
    void loadPart(StoredList<T> Parts::*part, const std::map<QString, QString> &stored,
                  const QString &name, StoredList<T> (*read)(const QByteArray &));

    ConfigurationStore &m_store;
    const ScriptAccess m_scriptAccess;
    const QString m_folder;
    ConfigurationValues m_configurationValues;
    LookupRepository m_lookups;
    /// Serializes changes. Held while writing to the store; locked before m_mutex.
    std::mutex m_saveMutex;
    mutable std::mutex m_mutex;
    Parts m_parts; ///< Guarded by m_mutex.
    int m_version = 0; ///< Guarded by m_mutex.
};

} // namespace millrace
