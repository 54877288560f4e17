// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/workspace_files.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/server_configuration.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/services/alert_manager.h"
#include "engine/services/channel_repository.h"
#include "engine/services/global_scripts.h"
#include "engine/services/prune_scheduler.h"
#include "engine/services/workspace_repository.h"

#include <QDateTime>

namespace millrace {

namespace {

template<typename T>
Result<T> findById(const std::vector<T> &items, const QString &id, const QString &kind)
{
    for (const T &item : items) {
        if (item.id == id)
            return item;
    }
    return Error{ErrorCode::NotFound, u"There is no %1 with the id %2"_s.arg(kind, id)};
}

template<typename T>
QStringList namesOf(const std::vector<T> &items)
{
    QStringList names;
    for (const T &item : items)
        names << item.name;
    return names;
}

bool importedNothing(const ImportOutcome &outcome)
{
    return outcome.channels.empty() && outcome.alerts.isEmpty() && outcome.groups.isEmpty()
        && outcome.tags.isEmpty() && outcome.libraries.isEmpty()
        && outcome.configurationEntries == 0 && !outcome.globalScripts;
}

} // namespace

Result<ImportOutcome> WorkspaceFiles::importXml(const QByteArray &xml)
{
    const Result<ImportFile> file = readChannels(xml);
    if (!file)
        return file.error();
    ImportOutcome outcome;
    outcome.warnings = file->warnings;
    std::optional<Error> lastError;
    const auto succeeded = [&](const auto &saved) {
        if (!saved) {
            outcome.warnings << u"Left out: "_s + saved.error().message;
            lastError = saved.error();
        }
        return saved.ok();
    };
    if (!file->libraries.empty() && succeeded(m_workspace.importLibraries(file->libraries)))
        outcome.libraries = namesOf(file->libraries);
    if (!file->groups.empty() && succeeded(m_workspace.importGroups(file->groups)))
        outcome.groups = namesOf(file->groups);
    if (!file->tags.empty() && succeeded(m_workspace.importTags(file->tags)))
        outcome.tags = namesOf(file->tags);
    if (file->configurationMap
        && succeeded(m_workspace.importConfigurationMap(*file->configurationMap)))
        outcome.configurationEntries = int(file->configurationMap->size());
    for (const Alert &alert : file->alerts) {
        if (succeeded(m_alerts.save(alert)))
            outcome.alerts << alert.name;
    }
    if (file->globalScripts) {
        if (const auto saved = m_globalScripts.save(*file->globalScripts); succeeded(saved)) {
            outcome.globalScripts = true;
            outcome.warnings << *saved;
        }
    }
    succeeded(importSettings(*file));
    for (const ChannelConfig &config : file->channels) {
        if (const auto saved = m_channels.save(config); succeeded(saved)) {
            outcome.channels.push_back(config.id);
            outcome.warnings << *saved;
        }
    }
    if (lastError && importedNothing(outcome))
        return *lastError;
    return outcome;
}

Result<void> WorkspaceFiles::importSettings(const ImportFile &file)
{
    WorkspaceSettings settings = file.settings ? file.settings->workspace : m_workspace.settings();
    settings.clearGlobalMapAtRedeploy = file.clearGlobalMap.value_or(
        settings.clearGlobalMapAtRedeploy);
    settings.newChannelColumns = file.newChannelColumns.value_or(settings.newChannelColumns);
    if (settings != m_workspace.settings()) {
        if (auto saved = m_workspace.saveSettings(settings); !saved)
            return saved;
    }
    return file.settings ? m_pruner.setSettings(file.settings->pruner) : Result<void>();
}

PropertyTree WorkspaceFiles::bundle(const ChannelConfig &config) const
{
    return withBundledParts(config, m_workspace.libraries(), m_workspace.tags());
}

Result<QByteArray> WorkspaceFiles::exportChannel(const ChannelId &id) const
{
    const auto config = m_channels.find(id);
    if (!config)
        return noSuchChannel(id);
    return writeProperties(bundle(*config)).chopped(1);
}

Result<QByteArray> WorkspaceFiles::exportGroup(const QString &id) const
{
    const auto group = findById(m_workspace.groups(), id, u"channel group"_s);
    if (!group)
        return group.error();
    std::vector<PropertyTree> documents;
    for (const ChannelId &channelId : group->channels) {
        if (const auto config = m_channels.find(channelId))
            documents.push_back(bundle(*config));
    }
    return writeGroupFile(*group, documents);
}

Result<QByteArray> WorkspaceFiles::exportLibrary(const QString &id) const
{
    const auto library = findById(m_workspace.libraries(), id, u"code template library"_s);
    if (!library)
        return library.error();
    return writeProperties(writeCodeTemplateLibrary(*library)).chopped(1);
}

Result<QByteArray> WorkspaceFiles::exportAlert(const QString &id) const
{
    const auto alert = findById(m_alerts.alerts(), id, u"alert"_s);
    if (!alert)
        return alert.error();
    return writeAlert(*alert);
}

Result<QByteArray> WorkspaceFiles::exportWorkspace() const
{
    const Result<PrunerSettings> prunerSettings = m_pruner.settings();
    if (!prunerSettings)
        return prunerSettings.error();
    const WorkspaceSettings settings = m_workspace.settings();
    ImportFile file;
    for (const auto &config : m_channels.all())
        file.channels.push_back(*config);
    file.alerts = m_alerts.alerts();
    file.groups = m_workspace.groups();
    file.tags = m_workspace.tags();
    file.libraries = m_workspace.libraries();
    file.configurationMap = m_workspace.configurationMap();
    file.globalScripts = m_globalScripts.texts();
    file.clearGlobalMap = settings.clearGlobalMapAtRedeploy;
    file.newChannelColumns = settings.newChannelColumns;
    file.settings = MillraceSettings{settings, *prunerSettings};
    return writeServerConfiguration(
        file, QDateTime::currentDateTime().toString(u"yyyy-MM-dd HH:mm:ss"_s));
}

} // namespace millrace
