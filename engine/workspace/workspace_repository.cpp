// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/workspace_repository.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/revision.h"
#include "engine/model/errors/warning_levels.h"

#include <QDir>

#include <algorithm>

namespace millrace {

namespace {

const QString settingsCategory = u"core"_s; // The same as in OIE.
const QString partsCategory = u"workspace"_s;
const QString groupsName = u"channelGroups"_s;
const QString tagsName = u"channelTags"_s;
const QString librariesName = u"codeTemplateLibraries"_s;
const QString resourcesName = u"resources"_s;
const QString configurationName = u"configurationMap"_s;
// One setting per deleted channel, which lists what it belonged to, one on each line.
const QString membershipsCategory = u"deletedChannelMemberships"_s;

ValueMap valuesOf(const ConfigurationMap &map)
{
    ValueMap values;
    for (const ConfigurationEntry &entry : map)
        values.insert(entry.key, Value(entry.value));
    return values;
}

// Increments the revision if the item changed. A higher revision from an imported file is kept.
template<typename T>
void countRevision(T &item, const std::vector<T> &old)
{
    const auto before = std::find_if(old.begin(), old.end(),
                                     [&](const T &other) { return other.id == item.id; });
    if (before == old.end())
        return;
    T compared = item;
    compared.revision = before->revision;
    compared.document = before->document; // Ignore its revisions and timestamps.
    item.revision = std::max(
        item.revision, compared == *before ? before->revision : nextRevision(before->revision));
}

RevisionLog::Version libraryVersion(const CodeTemplateLibrary &library)
{
    return {{HistorySubject::Kind::Library, library.id},
            library.name,
            writeCodeTemplateLibrary(library)};
}

// Returns the revisions to store when the libraries `before` are replaced with `after`.
Result<StoredSettings> libraryHistory(const RevisionLog &log,
                                      const std::vector<CodeTemplateLibrary> &before,
                                      const std::vector<CodeTemplateLibrary> &after,
                                      RevisionCause cause)
{
    std::map<QString, std::optional<RevisionLog::Version>> replaced;
    for (const CodeTemplateLibrary &library : before)
        replaced[library.id] = libraryVersion(library);
    StoredSettings history;
    for (const CodeTemplateLibrary &library : after) {
        const RevisionLog::Version version = libraryVersion(library);
        const auto old = std::exchange(replaced[library.id], std::nullopt);
        if (old && withoutRevisions(old->document) == withoutRevisions(version.document))
            continue;
        RETURN_IF_ERROR(log.add(old, version, cause, history));
    }
    for (const auto &[id, deleted] : replaced)
        RETURN_IF_ERROR(deleted ? log.preserve(*deleted, history) : Result<void>());
    return history;
}

} // namespace

template<typename T>
std::vector<T> WorkspaceRepository::get(StoredList<T> Parts::*part) const
{
    const std::lock_guard lock(m_mutex);
    return (m_parts.*part).items;
}

template<typename T>
Result<void> WorkspaceRepository::store(StoredList<T> Parts::*part, std::vector<T> items,
                                        const QString &name, StoredSettings history)
{
    StoredList<T> list{std::move(items)};
    {
        const std::lock_guard lock(m_mutex);
        list.unread = (m_parts.*part).unread;
    }
    history.push_back({partsCategory, name, QString::fromUtf8(writeStored(list))});
    RETURN_IF_ERROR(m_store.saveSettings(history));
    const std::lock_guard lock(m_mutex);
    m_parts.*part = std::move(list);
    ++m_version;
    return {};
}

template<typename T>
void WorkspaceRepository::loadPart(StoredList<T> Parts::*part,
                                   const std::map<QString, QString> &stored, const QString &name,
                                   StoredList<T> (*read)(const QByteArray &))
{
    const auto found = stored.find(name);
    if (found == stored.end())
        return;
    StoredList<T> list = read(found->second.toUtf8());
    for (const QString &problem : list.problems)
        Log::error("engine",
                   u"Part of the stored %1 can't be read; it is preserved but not used. %2"_s.arg(
                       name, problem));
    const std::lock_guard lock(m_mutex);
    m_parts.*part = std::move(list);
}

Result<void> WorkspaceRepository::load()
{
    ASSIGN_OR_RETURN(const auto settings, m_store.settings(settingsCategory));
    ASSIGN_OR_RETURN(const auto stored, m_store.settings(partsCategory));
    {
        const std::lock_guard lock(m_mutex);
        m_parts.settings = settingsFrom(settings);
    }
    loadPart(&Parts::groups, stored, groupsName, readStoredGroups);
    loadPart(&Parts::tags, stored, tagsName, readStoredTags);
    loadPart(&Parts::libraries, stored, librariesName, readStoredLibraries);
    loadPart(&Parts::resources, stored, resourcesName, readStoredResources);
    loadPart(&Parts::configurationMap, stored, configurationName, readStoredConfiguration);
    m_configurationValues.replace(valuesOf(configurationMap()));
    return m_lookups.load();
}

int WorkspaceRepository::version() const
{
    const int lookupVersion = m_lookups.version();
    const std::lock_guard lock(m_mutex);
    return m_version + lookupVersion;
}

WorkspaceSettings WorkspaceRepository::settings() const
{
    const std::lock_guard lock(m_mutex);
    return m_parts.settings;
}

Result<void> WorkspaceRepository::saveSettings(const WorkspaceSettings &settings,
                                               const Original<WorkspaceSettings> &original)
{
    RETURN_IF_ERROR(checkSettings(settings));
    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(this->settings()));
    RETURN_IF_ERROR(checkNewLevels(settings.warningLevels, this->settings().warningLevels));
    return putSettings(settings);
}

Result<void> WorkspaceRepository::putSettings(const WorkspaceSettings &settings)
{
    for (const auto &[name, value] : settingValues(settings))
        RETURN_IF_ERROR(m_store.saveSetting(settingsCategory, name, value));
    const std::lock_guard lock(m_mutex);
    m_parts.settings = settings;
    ++m_version;
    return {};
}

PathMap WorkspaceRepository::pathMap() const
{
    if (gate().isIsolated())
        return gate().directory().pathMap();

    std::unique_lock lock(m_mutex);
    const QString text = m_parts.settings.pathMappings;
    lock.unlock();
    const Result<PathMap> map = text.isEmpty() ? PathMap() : PathMap::parse(text);
    return map ? *map : PathMap();
}

ScriptLimits WorkspaceRepository::scriptLimits() const
{
    const WorkspaceSettings now = settings();
    ScriptLimits limits;
    limits.access = m_scriptAccess;
    limits.access.setPathMap(pathMap());
    limits.timeout = std::chrono::seconds(now.scriptSeconds);
    limits.memoryBytes = size_t(now.scriptMegabytes) << 20;
    limits.message.memoryBytes = qint64(now.messageMegabytes) << 20;
    limits.message.inputBytes = qint64(now.messageSizeMegabytes) << 20;
    limits.message.processorTime = std::chrono::seconds(now.messageSeconds);
    limits.access.setUpdater([this](ScriptAccess &access) {
        if (access.pathMap().isConfined())
            access.setPathMap(pathMap());
        const WorkspaceSettings present = settings();
        if (!present.scriptsMayUseFiles)
            access.deny(AccessKind::Files);
        if (!present.scriptsMayUseNetwork)
            access.deny(AccessKind::Network);
        if (!present.scriptsMayRunPrograms)
            access.deny(AccessKind::Processes);
    });
    limits.access.update();
    return limits;
}

std::vector<ChannelGroup> WorkspaceRepository::groups() const
{
    return get(&Parts::groups);
}

std::vector<ChannelTag> WorkspaceRepository::tags() const
{
    return get(&Parts::tags);
}

std::vector<CodeTemplateLibrary> WorkspaceRepository::libraries() const
{
    return get(&Parts::libraries);
}

std::vector<LibraryResource> WorkspaceRepository::resources() const
{
    return withDefaultResource(get(&Parts::resources));
}

std::vector<LibraryResource> WorkspaceRepository::locatedResources() const
{
    std::vector<LibraryResource> all = resources();
    for (LibraryResource &resource : all) {
        // A path that is not mapped stays as it is, for listLibraries() to refuse.
        if (const Result<QString> local = pathMap().unconfined().toLocal(resource.directory))
            resource.directory = QDir::cleanPath(QDir(m_folder).absoluteFilePath(*local));
    }
    return all;
}

ConfigurationMap WorkspaceRepository::configurationMap() const
{
    return get(&Parts::configurationMap);
}

Result<void> WorkspaceRepository::put(std::vector<ChannelGroup> groups)
{
    RETURN_IF_ERROR(checkGroups(groups));
    const std::vector<ChannelGroup> old = this->groups();
    for (ChannelGroup &group : groups)
        countRevision(group, old);
    return groups == old ? Result<void>() : store(&Parts::groups, std::move(groups), groupsName);
}

Result<void> WorkspaceRepository::put(std::vector<ChannelTag> tags)
{
    RETURN_IF_ERROR(checkTags(tags));
    return tags == this->tags() ? Result<void>() : store(&Parts::tags, std::move(tags), tagsName);
}

Result<void> WorkspaceRepository::put(std::vector<CodeTemplateLibrary> libraries,
                                      RevisionCause cause)
{
    RETURN_IF_ERROR(checkLibraries(libraries));
    const std::vector<CodeTemplateLibrary> old = this->libraries();
    for (CodeTemplateLibrary &library : libraries) {
        const auto before = std::find_if(
            old.begin(), old.end(),
            [&](const CodeTemplateLibrary &one) { return one.id == library.id; });
        if (before != old.end()) {
            for (CodeTemplate &codeTemplate : library.templates)
                countRevision(codeTemplate, before->templates);
        }
        countRevision(library, old);
    }
    if (libraries == old)
        return {};
    const auto history = libraryHistory(RevisionLog(m_store), old, libraries, cause);
    return history ? store(&Parts::libraries, std::move(libraries), librariesName, *history)
                   : history.error();
}

Result<void> WorkspaceRepository::put(std::vector<LibraryResource> resources)
{
    if (auto checked = checkResources(resources); !checked || resources == this->resources())
        return checked;
    return store(&Parts::resources, std::move(resources), resourcesName);
}

Result<void> WorkspaceRepository::put(ConfigurationMap map)
{
    RETURN_IF_ERROR(checkConfiguration(map));
    if (map == configurationMap())
        return {};
    ValueMap values = valuesOf(map);
    RETURN_IF_ERROR(store(&Parts::configurationMap, std::move(map), configurationName));
    m_configurationValues.replace(std::move(values));
    return {};
}

Result<void> WorkspaceRepository::saveGroups(std::vector<ChannelGroup> groups,
                                             const Original<std::vector<ChannelGroup>> &original)
{
    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(this->groups()));
    return put(std::move(groups));
}

Result<void> WorkspaceRepository::saveTags(std::vector<ChannelTag> tags,
                                           const Original<std::vector<ChannelTag>> &original)
{
    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(this->tags()));
    return put(std::move(tags));
}

Result<void> WorkspaceRepository::saveLibraries(
    std::vector<CodeTemplateLibrary> libraries, RevisionCause cause,
    const Original<std::vector<CodeTemplateLibrary>> &original)
{
    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(this->libraries()));
    return put(std::move(libraries), cause);
}

Result<void> WorkspaceRepository::saveLibrary(const CodeTemplateLibrary &library,
                                              RevisionCause cause)
{
    const std::lock_guard saving(m_saveMutex);
    std::vector<CodeTemplateLibrary> all = libraries();
    const auto known = std::ranges::find(all, library.id, &CodeTemplateLibrary::id);
    (known == all.end() ? all.emplace_back() : *known) = library;
    return put(std::move(all), cause);
}

Result<void> WorkspaceRepository::saveResources(
    std::vector<LibraryResource> resources, const Original<std::vector<LibraryResource>> &original)
{
    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(this->resources()));
    return put(std::move(resources));
}

Result<void> WorkspaceRepository::saveConfigurationMap(ConfigurationMap map,
                                                       const Original<ConfigurationMap> &original)
{
    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(configurationMap()));
    return put(std::move(map));
}

Result<void> WorkspaceRepository::importGroups(const std::vector<ChannelGroup> &others)
{
    const std::lock_guard saving(m_saveMutex);
    std::vector<ChannelGroup> all = groups();
    mergeGroups(all, others);
    return put(std::move(all));
}

Result<void> WorkspaceRepository::importTags(const std::vector<ChannelTag> &others)
{
    const std::lock_guard saving(m_saveMutex);
    std::vector<ChannelTag> all = tags();
    mergeTags(all, others);
    return put(std::move(all));
}

Result<void> WorkspaceRepository::importLibraries(const std::vector<CodeTemplateLibrary> &others)
{
    const std::lock_guard saving(m_saveMutex);
    std::vector<CodeTemplateLibrary> all = libraries();
    mergeLibraries(all, others);
    return put(std::move(all), {RevisionCause::Kind::Imported});
}

Result<QStringList> WorkspaceRepository::importBundledLibraries(
    const std::vector<CodeTemplateLibrary> &others)
{
    const std::lock_guard saving(m_saveMutex);
    std::vector<CodeTemplateLibrary> all = libraries();
    QStringList notes = mergeBundledLibraries(all, others);
    RETURN_IF_ERROR(put(std::move(all), {RevisionCause::Kind::Imported}));
    return notes;
}

Result<QStringList> WorkspaceRepository::importReviewedLibrary(const CodeTemplateLibrary &library)
{
    const std::lock_guard saving(m_saveMutex);
    std::vector<CodeTemplateLibrary> all = libraries();
    QStringList notes = mergeReviewedLibrary(all, library);
    RETURN_IF_ERROR(put(std::move(all), {RevisionCause::Kind::Imported}));
    return notes;
}

Result<QStringList> WorkspaceRepository::unreviewedCode() const
{
    ASSIGN_OR_RETURN(auto stored, m_store.settings(u"unreviewedCode"_s));
    return stored[u"digests"_s].split(u' ', Qt::SkipEmptyParts);
}

Result<void> WorkspaceRepository::saveUnreviewedCode(const QStringList &digests)
{
    return digests.isEmpty()
        ? m_store.removeSetting(u"unreviewedCode"_s, u"digests"_s)
        : m_store.saveSetting(u"unreviewedCode"_s, u"digests"_s, digests.join(u' '));
}

Result<void> WorkspaceRepository::importResource(const LibraryResource &resource)
{
    const std::lock_guard saving(m_saveMutex);
    return put(withResource(resources(), resource));
}

Result<void> WorkspaceRepository::importConfigurationMap(const ConfigurationMap &others)
{
    const std::lock_guard saving(m_saveMutex);
    ConfigurationMap all = configurationMap();
    mergeConfiguration(all, others);
    return put(std::move(all));
}

Result<void> WorkspaceRepository::removeChannel(const ChannelId &channel)
{
    const std::lock_guard saving(m_saveMutex);
    QStringList memberships;
    std::vector<ChannelGroup> allGroups = groups();
    if (const ChannelGroup *group = groupOf(allGroups, channel))
        memberships << u"group "_s + group->id;
    moveToGroup(allGroups, {channel}, {});
    std::vector<ChannelTag> allTags = tags();
    for (ChannelTag &tag : allTags) {
        if (tag.channels.erase(channel) > 0)
            memberships << u"tag "_s + tag.id;
    }

    std::vector<CodeTemplateLibrary> allLibraries = libraries();
    for (CodeTemplateLibrary &library : allLibraries) {
        if (library.enabledChannels.erase(channel) > 0)
            memberships << u"enabled "_s + library.id;
        if (library.disabledChannels.erase(channel) > 0)
            memberships << u"disabled "_s + library.id;
    }

    WorkspaceSettings remaining = settings();
    for (const ChosenLevel &each : chosenLevels(remaining.warningLevels)) {
        if (each.channelId != channel)
            continue;
        memberships << u"level "_s + withLevel({}, {}, each.code, each.level);
        remaining.warningLevels = withLevel(remaining.warningLevels, channel, each.code,
                                            std::nullopt);
    }

    RETURN_IF_ERROR(m_store.saveSetting(membershipsCategory, channel, memberships.join(u'\n')));
    if (remaining != settings())
        RETURN_IF_ERROR(putSettings(remaining));
    return put(std::move(allGroups), std::move(allTags), std::move(allLibraries));
}

Result<void> WorkspaceRepository::restoreChannel(const ChannelId &channel)
{
    const std::lock_guard saving(m_saveMutex);
    ASSIGN_OR_RETURN(const auto stored, m_store.setting(membershipsCategory, channel));
    const QStringList memberships = stored.value_or(QString()).split(u'\n');
    std::vector<ChannelGroup> allGroups = groups();
    for (const ChannelGroup &group : groups()) {
        if (memberships.contains(QString(u"group "_s + group.id)))
            moveToGroup(allGroups, {channel}, group.id);
    }

    std::vector<ChannelTag> allTags = tags();
    for (ChannelTag &tag : allTags) {
        if (memberships.contains(QString(u"tag "_s + tag.id)))
            tag.channels.insert(channel);
    }

    std::vector<CodeTemplateLibrary> allLibraries = libraries();
    for (CodeTemplateLibrary &library : allLibraries) {
        if (memberships.contains(QString(u"enabled "_s + library.id)))
            library.enabledChannels.insert(channel);
        if (memberships.contains(QString(u"disabled "_s + library.id)))
            library.disabledChannels.insert(channel);
    }

    WorkspaceSettings restored = settings();
    for (const QString &line : memberships) {
        if (!line.startsWith(u"level "))
            continue;
        for (const ChosenLevel &each : chosenLevels(line.section(u' ', 1)))
            restored.warningLevels = withLevel(restored.warningLevels, channel, each.code,
                                               each.level);
    }
    if (restored != settings())
        RETURN_IF_ERROR(putSettings(restored));
    return put(std::move(allGroups), std::move(allTags), std::move(allLibraries));
}

Result<void> WorkspaceRepository::put(std::vector<ChannelGroup> groups,
                                      std::vector<ChannelTag> tags,
                                      std::vector<CodeTemplateLibrary> libraries)
{
    RETURN_IF_ERROR(put(std::move(groups)));
    RETURN_IF_ERROR(put(std::move(tags)));
    return put(std::move(libraries), {});
}

} // namespace millrace
