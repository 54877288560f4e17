// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_items.h"

#include "engine/api/deployment_service.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/model/scripts/script_text.h"
#include "engine/runtime/global_scripts.h"
#include "engine/runtime/monitoring/alert_manager.h"
#include "engine/runtime/monitoring/undelivered_monitor.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/test_repository.h"
#include "engine/workspace/workspace_repository.h"
#include "engine/workspace_files/lookup_items.h"
#include "engine/workspace_files/mirth_sync_format.h"
#include "engine/workspace_files/workspace_files.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr RevisionCause fromFiles{RevisionCause::Kind::Files};

Error changedMeanwhile()
{
    return {ErrorCode::Conflict, u"It has just been changed in the workspace"_s};
}

template<typename T>
std::vector<T> sortedByName(std::vector<T> items)
{
    std::ranges::sort(items, {}, [](const T &item) { return std::pair(item.name, item.id); });
    return items;
}

template<typename T, typename Read>
Result<void> readListItems(const PropertyTree &list, const char *elementName, Read read,
                           std::vector<T> &items)
{
    for (const PropertyTree &element : list.children) {
        if (element.name != elementName) {
            return Error{ErrorCode::Invalid,
                         u"<%1> was found instead of <%2>"_s.arg(QString::fromUtf8(element.name),
                                                                 QLatin1String(elementName))};
        }
        ASSIGN_OR_RETURN(const T item, read(element));
        if (std::ranges::count(items, item.id, &T::id) > 0)
            return Error{ErrorCode::Invalid, u"The id %1 is not unique"_s.arg(item.id)};
        items.push_back(item);
    }
    return {};
}

Result<ImportFile> readSharedDocument(FolderItemKind kind, const PropertyTree &document)
{
    ImportFile file;
    Result<void> read;
    if (kind == FolderItemKind::GlobalScripts) {
        ASSIGN_OR_RETURN(const ChannelScripts scripts, readGlobalScriptsDocument(document));
        file.globalScripts = scripts;
    } else if (kind == FolderItemKind::CodeTemplates) {
        read = readListItems(document, "codeTemplateLibrary", readCodeTemplateLibrary,
                             file.libraries);
    } else if (kind == FolderItemKind::Alerts) {
        read = readListItems(document, "alertModel", readAlert, file.alerts);
    } else if (kind == FolderItemKind::Groups) {
        read = readListItems(document, "channelGroup", readChannelGroup, file.groups);
    } else if (kind == FolderItemKind::Tags) {
        read = readListItems(document, "channelTag", readChannelTag, file.tags);
    }
    return read ? Result<ImportFile>(std::move(file)) : read.error();
}

// The engine acts on these settings without a deployment.
bool actsBeforeDeployment(const ChannelRepository::ConfigPtr &trusted, const ChannelConfig &next)
{
    const auto pruningOf = [](const ChannelConfig &channel) {
        const PruningSettings &all = channel.pruning;
        return std::tie(all.metadataDays, all.contentDays, all.archive, all.pruneErrored);
    };
    return trusted
        && (pruningOf(*trusted) != pruningOf(next) || (trusted->enabled && !next.enabled));
}

// Returns the code that the deployment of a channel puts into use, in order.
auto codeRunBy(const ChannelId &id, const std::vector<CodeTemplateLibrary> &libraries,
               const ChannelScripts &globalScripts)
{
    std::vector<std::pair<QByteArray, std::set<CodeContext>>> code;
    for (const CodeTemplate &each : codeTemplatesOf(id, libraries))
        code.emplace_back(each.code, each.contexts);
    const auto addCodeOf = [&](const QString &script, CodeContext context) {
        if (isEmptyScript(script))
            return;
        for (const CodeTemplate &each : codeTemplatesOf(libraries)) {
            if (each.contexts.contains(context))
                code.emplace_back(each.code, each.contexts);
        }
    };
    addCodeOf(globalScripts.deploy, CodeContext::GlobalDeploy);
    addCodeOf(globalScripts.undeploy, CodeContext::GlobalUndeploy);
    return code;
}

bool hasConnectorNamed(const ChannelConfig &channel, QStringView prefix)
{
    const auto matches = [prefix](const ConnectorConfig &connector) {
        return connector.transportName.startsWith(prefix);
    };
    return matches(channel.source) || std::ranges::any_of(channel.destinations, matches);
}

// The name of a table may be computed, so any use counts.
bool usesLookupTables(const ChannelConfig &channel,
                      const std::vector<CodeTemplateLibrary> &libraries,
                      const ChannelScripts &globalScripts)
{
    QByteArray code = writeProperties(channel.document)
        + writeProperties(globalScriptsDocument(globalScripts));
    for (const CodeTemplate &each : codeTemplatesOf(channel.id, libraries))
        code += each.code;
    return code.contains("LookupHelper");
}

} // namespace

size_t FolderItems::version() const
{
    const int counters = m_sources.channels.version() + m_sources.tests.version()
        + m_sources.workspace.version() + m_sources.globalScripts.version()
        + m_sources.alerts.version();
    return qHashMulti(0, counters, writeProperties(m_sources.messaging.documentTypes()),
                      as4FileOf(m_sources.messaging.as4()));
}

std::vector<FolderKey> FolderItems::keys() const
{
    using enum FolderItemKind;
    std::vector<FolderKey> all{{GlobalScripts}, {CodeTemplates}, {Alerts}, {Groups},
                               {Tags},          {DocumentTypes}, {As4},    {LookupTables}};
    for (const ChannelId &id : m_sources.channels.ids())
        all.push_back({Channel, id});
    return all;
}

Result<std::optional<FolderItem>> FolderItems::find(const FolderKey &key) const
{
    if (key.kind != FolderItemKind::Channel) {
        const PropertyTree document = sharedDocument(key.kind);
        return document.children.empty() ? std::nullopt : std::optional(FolderItem{document});
    }
    const ChannelRepository::ConfigPtr channel = m_sources.channels.find(key.id);
    if (!channel)
        return std::optional<FolderItem>();
    ASSIGN_OR_RETURN(const FileSet tests, m_sources.tests.read(key.id));
    return std::optional(FolderItem{withoutRevisions(channel->document), tests,
                                    tagsOf(m_sources.workspace.tags(), key.id)});
}

std::vector<ChannelId> FolderItems::channelsAffectedBy(
    const FolderKey &key, const Result<const FolderItem *> &proposed) const
{
    if (key.kind == FolderItemKind::Channel)
        return {key.id};

    const std::vector<CodeTemplateLibrary> libraries = m_sources.workspace.libraries();
    const ChannelScripts scripts = m_sources.globalScripts.texts();
    const Result<ImportFile> file = proposed
        ? readSharedDocument(key.kind, *proposed ? (*proposed)->document : PropertyTree())
        : proposed.error();
    const auto isAffected = [&](const ChannelConfig &channel) {
        switch (key.kind) {
        case FolderItemKind::GlobalScripts: return true;
        case FolderItemKind::CodeTemplates:
            return !file
                || codeRunBy(channel.id, libraries, scripts)
                != codeRunBy(channel.id, file->libraries, scripts);
        case FolderItemKind::DocumentTypes:
            return hasConnectorNamed(channel, u"Document Publisher");
        case FolderItemKind::As4: return hasConnectorNamed(channel, u"AS4 ");
        case FolderItemKind::LookupTables: return usesLookupTables(channel, libraries, scripts);
        default: return false;
        }
    };

    std::vector<ChannelId> ids;
    for (const ChannelRepository::ConfigPtr &channel : m_sources.channels.all()) {
        if (isAffected(*channel))
            ids.push_back(channel->id);
    }
    return ids;
}

std::vector<FolderItems::Setting> FolderItems::settingsIn(const PropertyTree &settings) const
{
    std::vector<Setting> all;
    if (const PropertyTree *map = settings.child("configurationMap")) {
        const ConfigurationMap ours = m_sources.workspace.configurationMap();
        for (const ConfigurationEntry &entry :
             readConfigurationMap(*map).value_or(ConfigurationMap())) {
            const auto known = findItemBy(ours, &ConfigurationEntry::key, entry.key);
            all.push_back({mirth_sync::configurationMapFile, entry.key, entry.value,
                           known && known->value == entry.value});
        }
    }

    if (const PropertyTree *list = settings.find("resourceProperties/list")) {
        const std::vector<LibraryResource> ours = m_sources.workspace.resources();
        for (const PropertyTree &element : list->children) {
            if (const Result<LibraryResource> resource = readResource(element)) {
                const LibraryResource *known = findResource(ours, resource->id, resource->name);
                all.push_back({mirth_sync::resourcesFile, resource->name, resource->directory,
                               known && known->directory == resource->directory});
            }
        }
    }
    return all;
}

// Only libraries keep their order, because it decides which of two equally named functions is used.
PropertyTree FolderItems::sharedDocument(FolderItemKind kind) const
{
    if (kind == FolderItemKind::DocumentTypes)
        return m_sources.messaging.documentTypes();
    if (kind == FolderItemKind::As4)
        return m_sources.messaging.as4();
    if (kind == FolderItemKind::LookupTables)
        return lookupDocumentOf(m_sources.workspace.lookups().tables());

    PropertyTree list{"list", {}, {}, {}};
    if (kind == FolderItemKind::GlobalScripts) {
        const PropertyTree scripts = globalScriptsDocument(m_sources.globalScripts.texts());
        return scripts == globalScriptsDocument({}) ? PropertyTree() : scripts;
    }

    if (kind == FolderItemKind::CodeTemplates) {
        for (const CodeTemplateLibrary &library : m_sources.workspace.libraries())
            list.children.push_back(writeCodeTemplateLibrary(library));
    } else if (kind == FolderItemKind::Alerts) {
        for (const Alert &alert : m_sources.alerts.alerts())
            list.children.push_back(alert.document);
    } else if (kind == FolderItemKind::Groups) {
        for (ChannelGroup &group : sortedByName(m_sources.workspace.groups())) {
            std::ranges::sort(group.channels);
            list.children.push_back(writeChannelGroup(group));
        }
    } else {
        for (const ChannelTag &tag : sortedByName(m_sources.workspace.tags()))
            list.children.push_back(writeChannelTag(tag));
    }
    return withoutRevisions(std::move(list));
}

Result<FolderItems::Outcome> FolderItems::store(const FolderKey &key, const FolderItem &proposed,
                                                Consent consent, FolderTrust trust,
                                                std::optional<FolderItem> &current)
{
    if (key.kind != FolderItemKind::Channel) {
        if (*find(key) != current)
            return changedMeanwhile();
        // As in an import, even a new table is held back if a trusted channel could read it.
        if (key.kind == FolderItemKind::LookupTables && consent == Consent::None
            && trust != FolderTrust::Trusted) {
            for (const ChannelId &id : m_sources.channels.ids()) {
                if (m_sources.channels.trusted(id))
                    return Outcome::HeldForReview;
            }
        }
        const Result<Outcome> outcome = storeShared(key.kind, proposed.document, consent);
        current = *find(key);
        return outcome;
    }

    RETURN_IF_ERROR(storeChannel(key.id, proposed.document, trust, current));
    if (proposed.tags)
        RETURN_IF_ERROR(storeTags(key.id, *proposed.tags));
    current->tags = tagsOf(m_sources.workspace.tags(), key.id);
    if (proposed.tests == current->tests)
        return Outcome::Stored;

    const auto replaced = m_sources.tests.modify(key.id, [&](FileSet &tests) -> Result<void> {
        if (tests != current->tests)
            return changedMeanwhile();
        tests = proposed.tests;
        return {};
    });
    if (!replaced)
        return replaced.error();

    current->tests = proposed.tests;
    return Outcome::Stored;
}

Result<void> FolderItems::storeChannel(const ChannelId &id, PropertyTree document,
                                       FolderTrust trust, std::optional<FolderItem> &current)
{
    const ChannelRepository::ConfigPtr saved = m_sources.channels.find(id);
    if (bool(saved) != bool(current)
        || (saved && withoutRevisions(saved->document) != current->document))
        return changedMeanwhile();
    if (!restoreSecrets(document, current ? current->document : PropertyTree()))
        restoreSecretsFromHistory(id, document);
    if (current && withoutStepNumbers(document) == withoutStepNumbers(current->document))
        return {};

    ASSIGN_OR_RETURN(ReadChannel read, readChannel(withFirstRevision(std::move(document))));
    // The repository would store them without review.
    if (ChannelConfig copy = read.channel; !takeBundledParts(copy).isEmpty()) {
        return Error{ErrorCode::Invalid,
                     u"The channel contains code template libraries or tags. Import the file "
                     "instead of copying it here."_s};
    }
    const bool isOwn = trust == FolderTrust::Trusted
        && !actsBeforeDeployment(m_sources.channels.trusted(id), read.channel);
    using enum ChannelRepository::Origin;
    RETURN_IF_ERROR(
        m_sources.channels.replace(saved, read.channel, isOwn ? User : UntrustedFile, fromFiles));
    const ChannelRepository::ConfigPtr stored = m_sources.channels.find(id);
    if (!stored)
        return changedMeanwhile();
    current = FolderItem{withoutRevisions(stored->document), current ? current->tests : FileSet()};
    return isOwn ? m_sources.channels.approve(*stored) : Result<void>();
}

// A channel's file decides only whether that channel has a tag.
Result<void> FolderItems::storeTags(const ChannelId &id, std::vector<ChannelTag> tags)
{
    const std::vector<ChannelTag> before = m_sources.workspace.tags();
    std::vector<ChannelTag> all = before;
    for (ChannelTag &tag : all)
        tag.channels.erase(id);
    for (ChannelTag &tag : tags)
        tag.channels = {id};
    mergeTags(all, tags);
    return all == before ? Result<void>() : m_sources.workspace.saveTags(all, before);
}

Result<void> FolderItems::importSettings(const PropertyTree &settings, Consent consent)
{
    if (settings.children.empty())
        return {};
    const ImportParts accepted = consent == Consent::Given
        ? ImportParts{ImportPart::ConfigurationMap, ImportPart::Resources}
        : ImportParts();
    RETURN_IF_ERROR(m_sources.imports.importXml(
        writeProperties(settings), ChannelRepository::Origin::UntrustedFile, accepted));
    return {};
}

Result<void> FolderItems::approve(const ChannelId &id)
{
    const ChannelRepository::ConfigPtr saved = m_sources.channels.find(id);
    if (!saved || actsBeforeDeployment(m_sources.channels.trusted(id), *saved))
        return {};
    return m_sources.channels.approve(*saved);
}

Result<void> FolderItems::approveCode()
{
    return m_sources.workspace.saveUnreviewedCode({});
}

// After a checkout of another branch and back, only an earlier revision may have a secret.
void FolderItems::restoreSecretsFromHistory(const ChannelId &id, PropertyTree &document) const
{
    constexpr size_t maxRevisions = 50;
    const RevisionLog log(m_sources.store);
    const HistorySubject subject{HistorySubject::Kind::Channel, id};
    const Result<std::vector<Revision>> revisions = log.revisions(subject);
    for (size_t i = 0; revisions && i < std::min(revisions->size(), maxRevisions); ++i) {
        const Result<PropertyTree> earlier = log.document(subject, (*revisions)[i].number);
        if (earlier && restoreSecrets(document, *earlier))
            return;
    }
}

Result<FolderItems::Outcome> FolderItems::storeShared(FolderItemKind kind,
                                                      const PropertyTree &document, Consent consent)
{
    ASSIGN_OR_RETURN(const ImportFile file, readSharedDocument(kind, document));
    Result<void> saved;
    if (kind == FolderItemKind::DocumentTypes) { // These three take effect without a deployment.
        if (consent == Consent::None && !m_sources.messaging.onlyAddsDocumentTypes(document))
            return Outcome::HeldForReview;
        saved = m_sources.messaging.replaceDocumentTypes(document);
    } else if (kind == FolderItemKind::As4) {
        if (consent == Consent::None && document != m_sources.messaging.as4())
            return Outcome::HeldForReview;
        saved = m_sources.messaging.replaceAs4(document);
    } else if (kind == FolderItemKind::LookupTables) {
        ASSIGN_OR_RETURN(const auto tables, lookupTablesIn(document));
        const auto before = m_sources.workspace.lookups().tables();
        const auto isKept = [&tables](const LookupTable &old) {
            return std::ranges::count(tables, old) > 0;
        };
        if (consent == Consent::None && !std::ranges::all_of(before, isKept))
            return Outcome::HeldForReview;
        saved = m_sources.workspace.lookups().save(tables, before);
    } else if (kind == FolderItemKind::Groups) {
        saved = m_sources.workspace.saveGroups(file.groups);
    } else if (kind == FolderItemKind::Tags) {
        saved = m_sources.workspace.saveTags(file.tags);
    } else {
        const ImportPart part = kind == FolderItemKind::GlobalScripts ? ImportPart::GlobalScripts
            : kind == FolderItemKind::CodeTemplates                   ? ImportPart::CodeTemplates
                                                                      : ImportPart::Alerts;
        const Result<bool> admitted = m_sources.imports.admitReplacement(
            file, part, consent == Consent::Given ? ImportParts{part} : ImportParts());
        if (!admitted)
            return admitted.error();
        if (!*admitted)
            return Outcome::HeldForReview;
        if (part == ImportPart::CodeTemplates)
            saved = m_sources.workspace.saveLibraries(file.libraries, fromFiles);
        else if (part == ImportPart::Alerts)
            saved = replaceAlerts(file.alerts);
        else if (auto scripts = m_sources.globalScripts.save(*file.globalScripts, fromFiles);
                 !scripts)
            saved = scripts.error();
    }
    return saved ? Result<Outcome>(Outcome::Stored) : saved.error();
}

Result<void> FolderItems::replaceAlerts(const std::vector<Alert> &alerts)
{
    Result<void> state;
    for (const Alert &old : m_sources.alerts.alerts()) {
        if (state && std::ranges::count(alerts, old.id, &Alert::id) == 0)
            state = m_sources.alerts.remove(old.id);
    }
    for (const Alert &alert : alerts) {
        if (state)
            state = m_sources.alerts.save(alert);
    }
    return state;
}

Result<void> FolderItems::checkNothingUndelivered(const ChannelId &id) const
{
    ASSIGN_OR_RETURN(const UndeliveredWork work, m_sources.undelivered.read().result());
    QStringList queues;
    for (const UndeliveredItem &item : work.items) {
        if (item.channelId == id)
            queues << u"%1 in %2"_s.arg(QString::number(item.waiting + item.failed), item.name);
    }
    const auto attention = findItemBy(work.channels, &ChannelAttention::channelId, id);
    if (attention && attention->failed > 0)
        queues << u"%1 failed and not resolved"_s.arg(attention->failed);
    if (!queues.isEmpty()) {
        return Error{ErrorCode::Conflict,
                     u"The channel has undelivered messages: %1."_s.arg(queues.join(u", "_s))};
    }
    if (!work.problem.isEmpty()) {
        return Error{ErrorCode::Conflict,
                     u"The channel's undelivered messages could not be counted. "_s + work.problem};
    }
    return {};
}

Result<void> FolderItems::setAside(const ChannelId &id)
{
    RETURN_IF_ERROR(m_sources.deployment.apply(ChannelAction::Undeploy, id).result());
    return m_sources.channels.setEnabled(id, false);
}

Result<void> FolderItems::remove(const FolderKey &key, UndeliveredMessages undelivered)
{
    if (key.kind == FolderItemKind::Channel) {
        // The first count spares a running channel, and only the second one is final.
        if (undelivered == UndeliveredMessages::Protect) {
            RETURN_IF_ERROR(checkNothingUndelivered(key.id));
            RETURN_IF_ERROR(m_sources.deployment.apply(ChannelAction::Undeploy, key.id).result());
            RETURN_IF_ERROR(checkNothingUndelivered(key.id));
        }
        return m_sources.channelService.removeChannel(key.id).result();
    }
    const Result<Outcome> emptied = storeShared(key.kind, {}, Consent::Given);
    return emptied ? Result<void>() : emptied.error();
}

} // namespace millrace
