// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/workspace_files.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/server_configuration.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/model/scripts/script_text.h"
#include "engine/runtime/global_scripts.h"
#include "engine/runtime/jobs/prune_scheduler.h"
#include "engine/runtime/monitoring/alert_manager.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/shared_code.h"
#include "engine/workspace/workspace_repository.h"
#include "engine/workspace_files/import_screen.h"

#include <QDateTime>
#include <QSet>

#include <algorithm>
#include <set>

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

template<typename T>
bool lacksAnyOf(const std::vector<T> &items, const std::vector<T> &others)
{
    return std::ranges::any_of(others, [&items](const T &other) {
        return std::ranges::count(items, other.id, &T::id) == 0;
    });
}

bool importedNothing(const ImportOutcome &outcome)
{
    return outcome.channels.empty() && outcome.alerts.isEmpty() && outcome.groups.isEmpty()
        && outcome.tags.isEmpty() && outcome.libraries.isEmpty() && outcome.resources.isEmpty()
        && outcome.configurationEntries == 0 && !outcome.globalScripts && outcome.held.empty()
        && outcome.lookupTables.isEmpty();
}

// The repository would merge any library left in the document, such as one in a repeated element.
BundledParts takeAllBundledParts(ChannelConfig &config)
{
    BundledParts all;
    for (PropertyTree before; before != config.document;) {
        before = config.document;
        const BundledParts parts = takeBundledParts(config);
        all.libraries.insert(all.libraries.end(), parts.libraries.begin(), parts.libraries.end());
        all.tags.insert(all.tags.end(), parts.tags.begin(), parts.tags.end());
    }
    return all;
}

// Returns the library that has the template already, or else the one that collects new templates.
CodeTemplateLibrary libraryFor(const CodeTemplate &code,
                               const std::vector<CodeTemplateLibrary> &known)
{
    CodeTemplateLibrary fallback;
    fallback.id = QLatin1String(looseTemplatesLibraryId);
    fallback.name = u"Imported code templates"_s;
    for (const CodeTemplateLibrary &library : known) {
        if (std::ranges::count(library.templates, code.id, &CodeTemplate::id) > 0)
            return library;
        if (library.id == fallback.id)
            fallback = library;
    }
    return fallback;
}

// Wraps single templates in libraries, so that they pass the same review as other code.
void assignLibraries(ImportFile &file, const std::vector<CodeTemplateLibrary> &known)
{
    for (const CodeTemplate &code : file.templates) {
        CodeTemplateLibrary library = libraryFor(code, known);
        library.templates = {code};
        if (library.enabledChannels.empty() && !library.includeNewChannels) {
            file.warnings << u"The code template \"%1\" is in the library \"%2\", which is not "
                             "enabled for any channel"_s.arg(code.name, library.name);
        }
        mergeLibraries(file.libraries, {library});
    }
}

// The files of a linked folder have placeholders, which must not overwrite the secrets.
ChannelConfig withSecretsOf(const ChannelRepository::ConfigPtr &saved, const ChannelConfig &config)
{
    if (!saved || std::ranges::none_of(findSecrets(config.document), &ChannelSecret::isMissing))
        return config;
    PropertyTree document = config.document;
    restoreSecrets(document, saved->document);
    const Result<ReadChannel> read = readChannel(std::move(document));
    return read ? read->channel : config;
}

// Returns whether the file of a channel has each of `libraries` that applies to new channels.
bool suppliesImpliedLibraries(const ImportFile &file, ChannelConfig config,
                              const std::vector<CodeTemplateLibrary> &libraries)
{
    const std::vector<CodeTemplateLibrary> bundled = takeAllBundledParts(config).libraries;
    return std::ranges::all_of(libraries, [&](const CodeTemplateLibrary &library) {
        return !library.includeNewChannels
            || std::ranges::count(file.libraries, library.id, &CodeTemplateLibrary::id) > 0
            || std::ranges::count(bundled, library.id, &CodeTemplateLibrary::id) > 0;
    });
}

// The history must tell this from a save in the editor, because the check of queues does.
Result<QStringList> importTrustedChannel(ChannelRepository &channels, const ChannelConfig &config)
{
    if (const ChannelRepository::ConfigPtr saved = channels.find(config.id)) {
        ChannelConfig bare = config;
        takeBundledParts(bare);
        RETURN_IF_ERROR(channels.replace(saved, std::move(bare), ChannelRepository::Origin::User,
                                         {RevisionCause::Kind::Imported}));
    }
    return channels.save(config); // Also stores the bundled parts, and warns about them.
}

QSet<QString> codeDigests(const std::vector<CodeTemplate> &templates)
{
    QSet<QString> digests;
    for (const CodeTemplate &codeTemplate : templates)
        digests.insert(codeDigest(codeTemplate));
    return digests;
}

} // namespace

Result<ImportOutcome> WorkspaceFiles::importXml(const QByteArray &xml,
                                                ChannelRepository::Origin origin,
                                                const ImportParts &accepted,
                                                const Original<qint64> &reviewed)
{
    ASSIGN_OR_RETURN(ImportFile file, readChannels(xml));
    const std::lock_guard importing(m_importMutex);
    if (!reviewed.check(versionFor(file))) {
        return Error{
            ErrorCode::Conflict,
            u"The changes were not applied, because someone else has changed the workspace "
            "during the review. Import the file again."_s};
    }

    assignLibraries(file, m_workspace.libraries());
    const bool isTrusted = origin == ChannelRepository::Origin::User;
    RETURN_IF_ERROR(trackUnreviewedCode(file, accepted));
    // Deploying a channel must not run the code of a file that has nothing to do with it.
    for (const ChannelConfig &config : file.channels) {
        if (isTrusted || !suppliesImpliedLibraries(file, config, m_workspace.libraries()))
            RETURN_IF_ERROR(m_channels.withholdUnreviewedLibraries(config.id));
    }
    RETURN_IF_ERROR(isTrusted ? refuseUnreviewedCode(file) : Result<void>());

    ImportScreen screen = screenFor(file, accepted);
    ImportOutcome outcome;
    outcome.warnings = file.warnings;
    outcome.migration = file.migration;
    outcome.migratedItems = file.migratedItems;
    outcome.skipped = file.skipped;
    std::optional<Error> lastError;
    const auto succeeded = [&](const auto &saved) {
        if (!saved) {
            outcome.warnings << u"Left out: "_s + saved.error().message;
            lastError = saved.error();
            ++outcome.skipped;
        }
        return saved.ok();
    };

    // The global scripts come first, because they decide which libraries would run.
    if (const auto scripts = file.globalScripts
            ? screen.globalScripts(m_globalScripts.texts(), *file.globalScripts)
            : std::nullopt) {
        if (const auto saved = m_globalScripts.save(*scripts, {RevisionCause::Kind::Imported});
            succeeded(saved)) {
            outcome.globalScripts = true;
            outcome.warnings << *saved;
        }
    }

    if (isTrusted) {
        if (!file.libraries.empty() && succeeded(m_workspace.importLibraries(file.libraries)))
            outcome.libraries = namesOf(file.libraries);
    } else if (const auto notes = importUntrustedLibraries(file.libraries, screen);
               succeeded(notes)) {
        outcome.libraries = namesOf(file.libraries);
        outcome.warnings << *notes;
    }

    if (!file.groups.empty() && succeeded(m_workspace.importGroups(file.groups)))
        outcome.groups = namesOf(file.groups);
    if (!file.tags.empty() && succeeded(m_workspace.importTags(file.tags)))
        outcome.tags = namesOf(file.tags);
    if (file.configurationMap) {
        const ConfigurationMap entries = screen.configurationMap(m_workspace.configurationMap(),
                                                                 *file.configurationMap);
        if (succeeded(m_workspace.importConfigurationMap(entries)))
            outcome.configurationEntries = int(entries.size());
    }

    if (const LookupTables tables = screen.lookupTables(m_workspace.lookups().tables(),
                                                        file.lookupTables);
        !tables.empty() && succeeded(m_workspace.lookups().import(tables)))
        outcome.lookupTables = namesOf(tables);
    for (const Alert &proposed : file.alerts) {
        const std::optional<Alert> alert = screen.alert(m_alerts.alerts(), proposed);
        if (alert && succeeded(m_alerts.save(*alert)))
            outcome.alerts << alert->name;
    }

    for (const LibraryResource &proposed : file.resources) {
        const auto resource = screen.resource(m_workspace.resources(), proposed);
        if (resource && succeeded(m_workspace.importResource(*resource)))
            outcome.resources << resource->name;
    }

    succeeded(importSettings(file, screen));
    for (const ChannelConfig &inFile : file.channels) {
        const ChannelConfig config = withSecretsOf(m_channels.find(inFile.id), inFile);
        const auto saved = isTrusted ? importTrustedChannel(m_channels, config)
                                     : importUntrustedChannel(config, screen);
        if (succeeded(saved)) {
            outcome.channels.push_back(config.id);
            outcome.warnings << *saved;
        }
    }

    outcome.held = screen.held();
    outcome.version = versionFor(file);
    if (lastError && importedNothing(outcome))
        return *lastError;
    return outcome;
}

Result<bool> WorkspaceFiles::admitReplacement(const ImportFile &file, ImportPart part,
                                              const ImportParts &accepted)
{
    const std::lock_guard importing(m_importMutex);
    ImportScreen screen = screenFor(file, accepted);
    const ChannelScripts scripts = m_globalScripts.texts();
    bool goesBeyondImport = false;
    if (part == ImportPart::GlobalScripts) {
        screen.globalScripts(scripts, file.globalScripts.value_or(ChannelScripts()));
    } else if (part == ImportPart::Alerts) {
        for (const Alert &alert : file.alerts)
            screen.alert(m_alerts.alerts(), alert);
        goesBeyondImport = lacksAnyOf(file.alerts, m_alerts.alerts());
    } else {
        const std::vector<CodeTemplateLibrary> current = m_workspace.libraries();
        for (const CodeTemplateLibrary &library : file.libraries)
            screen.library(current, library, scripts);
        goesBeyondImport = screen.changesTrustedCode(current, file.libraries, scripts)
            || lacksAnyOf(file.libraries, current)
            || lacksAnyOf(codeTemplatesOf(file.libraries), codeTemplatesOf(current));
    }

    if (!accepted.contains(part) && (goesBeyondImport || !screen.held().empty()))
        return false;
    const Result<void> tracked = trackUnreviewedCode(file, accepted);
    return tracked ? Result<bool>(true) : tracked.error();
}

qint64 WorkspaceFiles::versionFor(const ImportFile &file) const
{
    qint64 version = qint64(m_workspace.version()) + m_globalScripts.version() + m_alerts.version();
    if (file.lookupTables.empty()) // Scripts may change those all the time.
        version -= m_workspace.lookups().version();
    for (const ChannelConfig &inFile : file.channels) {
        if (const ChannelRepository::ConfigPtr saved = m_channels.find(inFile.id))
            version += saved->revision;
    }
    return version;
}

ImportScreen WorkspaceFiles::screenFor(const ImportFile &file, const ImportParts &accepted) const
{
    std::vector<ChannelId> ids = m_channels.ids();
    for (const ChannelConfig &config : file.channels)
        ids.push_back(config.id);
    std::set<ChannelId> trusted;
    std::set<ChannelId> unreviewed;
    for (const ChannelId &id : ids)
        (m_channels.trusted(id) ? trusted : unreviewed).insert(id);

    // A file must not choose the name under which one of the user's channels is listed.
    std::map<ChannelId, QString> names;
    for (const ChannelRepository::ConfigPtr &saved : m_channels.all()) {
        const ChannelRepository::ConfigPtr reviewed = m_channels.trusted(saved->id);
        names.emplace(saved->id, (reviewed ? reviewed : saved)->name);
    }
    for (const ChannelConfig &config : file.channels)
        names.emplace(config.id, config.name);
    return ImportScreen(accepted, std::move(trusted), std::move(unreviewed), std::move(names));
}

// Runs before the file is stored, so that a crash cannot leave its code trusted.
Result<void> WorkspaceFiles::trackUnreviewedCode(const ImportFile &file,
                                                 const ImportParts &accepted)
{
    ASSIGN_OR_RETURN(const QStringList stored, m_workspace.unreviewedCode());
    QSet<QString> supplied = codeDigests(codeTemplatesOf(file.libraries));
    for (ChannelConfig config : file.channels)
        supplied.unite(codeDigests(codeTemplatesOf(takeAllBundledParts(config).libraries)));

    const std::vector<CodeTemplateLibrary> libraries = m_workspace.libraries();
    const QSet<QString> before(stored.begin(), stored.end());
    QSet<QString> digests = before;
    if (accepted.contains(ImportPart::CodeTemplates))
        digests.subtract(supplied);
    else
        digests.unite(supplied.subtract(codeDigests(codeTemplatesOf(libraries))));
    // Only a user can have given code to a trusted channel.
    for (const ChannelId &id : m_channels.ids()) {
        if (!digests.isEmpty() && m_channels.trusted(id))
            digests.subtract(codeDigests(codeTemplatesOf(id, libraries)));
    }
    return digests == before ? Result<void>() : m_workspace.saveUnreviewedCode(digests.values());
}

// An earlier import may have left code under the ID of a trusted file's channel or library.
Result<void> WorkspaceFiles::refuseUnreviewedCode(const ImportFile &file) const
{
    ASSIGN_OR_RETURN(const QStringList unreviewed, m_workspace.unreviewedCode());
    if (unreviewed.isEmpty())
        return {};
    std::vector<CodeTemplateLibrary> libraries = m_workspace.libraries();
    mergeLibraries(libraries, file.libraries);
    std::vector<ChannelId> ids = m_channels.ids();
    std::erase_if(ids, [this](const ChannelId &id) { return !m_channels.trusted(id); });
    for (ChannelConfig config : file.channels) {
        mergeBundledLibraries(libraries, takeAllBundledParts(config).libraries);
        ids.push_back(config.id);
    }
    QSet<QString> used;
    for (const ChannelId &id : ids)
        used.unite(codeDigests(codeTemplatesOf(id, libraries)));

    const ChannelScripts scripts = file.globalScripts.value_or(ChannelScripts());
    for (const CodeTemplate &code : codeTemplatesOf(libraries)) {
        const QString digest = codeDigest(code);
        const bool runs = used.contains(digest)
            || (code.contexts.contains(CodeContext::GlobalDeploy) && !isEmptyScript(scripts.deploy))
            || (code.contexts.contains(CodeContext::GlobalUndeploy)
                && !isEmptyScript(scripts.undeploy));
        if (runs && unreviewed.contains(digest)) {
            return Error{ErrorCode::Invalid,
                         u"This would run the imported code template \"%1\", which has not been "
                         "reviewed. Delete it, or import its file again with "
                         "--accept code-templates."_s.arg(code.name)};
        }
    }
    return {};
}

Result<QStringList> WorkspaceFiles::importUntrustedChannel(ChannelConfig config,
                                                           ImportScreen &screen)
{
    const BundledParts bundled = takeAllBundledParts(config);
    auto warnings = m_channels.save(std::move(config), ChannelRepository::Origin::UntrustedFile);
    if (!warnings)
        return warnings;
    if (const auto merged = m_workspace.importTags(bundled.tags); !merged)
        *warnings << u"Left out: "_s + merged.error().message;
    const auto notes = importUntrustedLibraries(bundled.libraries, screen);
    *warnings << (notes ? *notes : QStringList(u"Left out: "_s + notes.error().message));
    return warnings;
}

Result<QStringList> WorkspaceFiles::importUntrustedLibraries(
    const std::vector<CodeTemplateLibrary> &libraries, ImportScreen &screen)
{
    QStringList warnings;
    for (const CodeTemplateLibrary &proposed : libraries) {
        const auto library = screen.library(m_workspace.libraries(), proposed,
                                            m_globalScripts.texts());
        if (!library)
            continue;
        const auto notes = m_workspace.importReviewedLibrary(*library);
        if (!notes)
            return notes;
        warnings << *notes;
    }
    return warnings;
}

Result<void> WorkspaceFiles::importSettings(const ImportFile &file, ImportScreen &screen)
{
    const WorkspaceSettings original = m_workspace.settings();
    WorkspaceSettings settings = file.settings ? file.settings->workspace : original;
    settings.pathMappings = original.pathMappings; // They belong to this machine.
    settings.clearGlobalMapAtRedeploy = file.clearGlobalMap.value_or(
        settings.clearGlobalMapAtRedeploy);
    settings.newChannelColumns = file.newChannelColumns.value_or(settings.newChannelColumns);
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        const auto found = file.smtpSettings.find(setting.name);
        if (found != file.smtpSettings.end() && !setting.set(settings, found->second))
            return Error{ErrorCode::Invalid, u"The setting %1 is malformed"_s.arg(setting.name)};
    }
    settings = screen.settings(original, settings);
    if (settings != original)
        RETURN_IF_ERROR(m_workspace.saveSettings(settings, original));
    if (!file.settings)
        return {};
    ASSIGN_OR_RETURN(const PrunerSettings pruner, m_pruner.settings());
    return m_pruner.setSettings(screen.pruner(pruner, file.settings->pruner), pruner);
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
    return writeExport(bundle(*config)).chopped(1);
}

Result<QByteArray> WorkspaceFiles::exportGroup(const QString &id) const
{
    ASSIGN_OR_RETURN(const auto group, findById(m_workspace.groups(), id, u"channel group"_s));
    std::vector<PropertyTree> documents;
    for (const ChannelId &channelId : group.channels) {
        if (const auto config = m_channels.find(channelId))
            documents.push_back(bundle(*config));
    }
    return writeGroupFile(group, documents);
}

Result<QByteArray> WorkspaceFiles::exportLibrary(const QString &id) const
{
    ASSIGN_OR_RETURN(const auto library,
                     findById(m_workspace.libraries(), id, u"code template library"_s));
    return writeExport(writeCodeTemplateLibrary(library)).chopped(1);
}

Result<QByteArray> WorkspaceFiles::exportAlert(const QString &id) const
{
    ASSIGN_OR_RETURN(const auto alert, findById(m_alerts.alerts(), id, u"alert"_s));
    return writeAlert(alert);
}

Result<QByteArray> WorkspaceFiles::exportWorkspace() const
{
    ASSIGN_OR_RETURN(const PrunerSettings prunerSettings, m_pruner.settings());
    const WorkspaceSettings settings = m_workspace.settings();
    ImportFile file;
    for (const auto &config : m_channels.all())
        file.channels.push_back(*config);
    file.alerts = m_alerts.alerts();
    file.groups = m_workspace.groups();
    file.tags = m_workspace.tags();
    file.libraries = m_workspace.libraries();
    file.resources = m_workspace.resources();
    file.configurationMap = m_workspace.configurationMap();
    file.lookupTables = m_workspace.lookups().tables();
    file.globalScripts = m_globalScripts.texts();
    file.clearGlobalMap = settings.clearGlobalMapAtRedeploy;
    file.newChannelColumns = settings.newChannelColumns;
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        if (setting.isSmtp() && !settings.smtpHost.isEmpty()
            && (!setting.isSmtpOAuth() || settings.usesSmtpOAuth()))
            file.smtpSettings[setting.name] = setting.text(settings);
    }

    file.settings = MillraceSettings{settings, prunerSettings};
    file.settings->workspace.pathMappings.clear();
    return writeServerConfiguration(
        file, QDateTime::currentDateTime().toString(u"yyyy-MM-dd HH:mm:ss"_s));
}

} // namespace millrace
