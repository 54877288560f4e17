// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/pending_changes.h"

#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/deployment_record.h"
#include "engine/workspace/channel_repository.h"

namespace millrace {

std::vector<PendingChange> PendingChanges::find(const std::vector<ChannelId> &ids) const
{
    std::vector<PendingChange> all;
    for (const ChannelId &id : ids) {
        for (PendingChange &change : changesOf(id)) {
            if (std::ranges::count(all, change) == 0) // Channels share their code.
                all.push_back(std::move(change));
        }
    }
    return all;
}

std::vector<PendingChange> PendingChanges::changesOf(const ChannelId &id) const
{
    using Kind = HistorySubject::Kind;
    const ChannelRepository::ConfigPtr saved = m_channels.find(id);
    if (!saved)
        return {};
    bool isFromOutside = m_channels.needsReview(id);
    const auto recorded = m_record.versions().find(id);
    if (!recorded || !*recorded) {
        if (!isFromOutside)
            return {};
        const ChannelRepository::ConfigPtr trusted = m_channels.trusted(id);
        return {{saved->name, trusted ? trusted->document : PropertyTree(), saved->document}};
    }

    std::vector<PendingChange> changes;
    const auto add = [&](const HistorySubject &subject, const QString &name,
                         const PropertyTree &before, const PropertyTree &after,
                         std::optional<qint64> revision = {}) {
        PendingChange change{name, withoutRevisions(before), withoutRevisions(after)};
        if (change.before == change.after)
            return;
        changes.push_back(std::move(change));
        isFromOutside = isFromOutside || hasRevisionFromFiles(subject, revision);
    };
    const auto &[channel, deployedCode] = **recorded;
    const WorkspaceCode code = m_compiler.savedCode(id);
    add({Kind::Channel, id}, saved->name, channel.document, saved->document, channel.revision);
    const auto documentIn = [](const WorkspaceCode &side, const QString &library) {
        const auto found = findItemBy(side.libraries, &CodeTemplateLibrary::id, library);
        return found ? writeCodeTemplateLibrary(*found)
                     : PropertyTree{"codeTemplateLibrary", {}, {}, {}};
    };
    std::map<QString, QString> names;
    for (const WorkspaceCode *side : {&deployedCode, &code}) {
        for (const CodeTemplateLibrary &library : side->libraries)
            names[library.id] = library.name;
    }
    for (const auto &[library, name] : names)
        add({Kind::Library, library}, name, documentIn(deployedCode, library),
            documentIn(code, library));
    add({Kind::GlobalScripts}, {}, globalScriptsDocument(deployedCode.globalScripts),
        globalScriptsDocument(code.globalScripts));
    return isFromOutside ? changes : std::vector<PendingChange>();
}

// Without `after`, only the newest revision counts.
bool PendingChanges::hasRevisionFromFiles(const HistorySubject &subject,
                                          std::optional<qint64> after) const
{
    const Result<std::vector<Revision>> revisions = m_log.revisions(subject);
    return revisions && std::ranges::any_of(*revisions, [&](const Revision &revision) {
               return revision.cause.kind == RevisionCause::Kind::Files
                   && revision.number > after.value_or(revisions->front().number - 1);
           });
}

} // namespace millrace
