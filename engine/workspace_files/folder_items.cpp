// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_items.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/runtime/global_scripts.h"
#include "engine/runtime/monitoring/alert_manager.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/test_repository.h"
#include "engine/workspace/workspace_repository.h"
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
    } else {
        read = readListItems(document, "channelTag", readChannelTag, file.tags);
    }
    return read ? Result<ImportFile>(std::move(file)) : read.error();
}

} // namespace

int FolderItems::version() const
{
    return m_sources.channels.version() + m_sources.tests.version() + m_sources.workspace.version()
        + m_sources.globalScripts.version() + m_sources.alerts.version();
}

std::vector<FolderKey> FolderItems::keys() const
{
    using enum FolderItemKind;
    std::vector<FolderKey> all{{GlobalScripts}, {CodeTemplates}, {Alerts}, {Groups}, {Tags}};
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
    return std::optional(FolderItem{withoutRevisions(channel->document), tests});
}

// Only libraries keep their order, because it decides which of two equally named functions is used.
PropertyTree FolderItems::sharedDocument(FolderItemKind kind) const
{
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
                                                Consent consent, std::optional<FolderItem> &current)
{
    if (key.kind != FolderItemKind::Channel) {
        if (*find(key) != current)
            return changedMeanwhile();
        const Result<Outcome> outcome = storeShared(key.kind, proposed.document, consent);
        current = *find(key);
        return outcome;
    }
    RETURN_IF_ERROR(storeChannel(key.id, proposed.document, current));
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
                                       std::optional<FolderItem> &current)
{
    const ChannelRepository::ConfigPtr saved = m_sources.channels.find(id);
    if (bool(saved) != bool(current)
        || (saved && withoutRevisions(saved->document) != current->document))
        return changedMeanwhile();
    if (!restoreSecrets(document, current ? current->document : PropertyTree()))
        restoreSecretsFromHistory(id, document);
    if (current && document == current->document)
        return {};

    auto &children = document.children;
    children.insert(std::ranges::find(children, "sourceConnector", &PropertyTree::name),
                    {"revision", {}, "1", {}});
    ASSIGN_OR_RETURN(ReadChannel read, readChannel(std::move(document)));
    // The repository would store them without review.
    if (ChannelConfig copy = read.channel; !takeBundledParts(copy).isEmpty()) {
        return Error{ErrorCode::Invalid,
                     u"The channel contains code template libraries or tags. Import the file "
                     "instead of copying it here."_s};
    }
    RETURN_IF_ERROR(m_sources.channels.replace(
        saved, read.channel, ChannelRepository::Origin::UntrustedFile, fromFiles));
    const ChannelRepository::ConfigPtr stored = m_sources.channels.find(id);
    if (!stored)
        return changedMeanwhile();
    current = FolderItem{withoutRevisions(stored->document), current ? current->tests : FileSet()};
    return {};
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
    if (kind == FolderItemKind::Groups) {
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

Result<void> FolderItems::remove(const FolderKey &key)
{
    if (key.kind == FolderItemKind::Channel)
        return m_sources.channelService.removeChannel(key.id).result();
    const Result<Outcome> emptied = storeShared(key.kind, {}, Consent::Given);
    return emptied ? Result<void>() : emptied.error();
}

} // namespace millrace
