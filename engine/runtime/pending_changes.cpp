// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/pending_changes.h"

#include "engine/base/literals.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/deployment_record.h"
#include "engine/workspace/channel_repository.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// The texts of scripts, by their places for display.
using ScriptsByPlace = std::map<QString, QString>;

void addSharedScripts(const WorkspaceCode &code, ScriptsByPlace &scripts)
{
    for (const CodeTemplate &codeTemplate : codeTemplatesOf(code.libraries)) {
        if (codeTemplate.type != CodeTemplateType::DragAndDropCode)
            scripts[u"Code template \"%1\""_s.arg(codeTemplate.name)] += QString::fromUtf8(
                codeTemplate.code);
    }
    scripts[u"Global deploy script"_s] = code.globalScripts.deploy;
    scripts[u"Global undeploy script"_s] = code.globalScripts.undeploy;
    scripts[u"Global preprocessor"_s] = code.globalScripts.preprocessing;
    scripts[u"Global postprocessor"_s] = code.globalScripts.postprocessing;
}

// Returns the places of the scripts of `version` that seem to route to the channel `name`. The name
// may be anywhere in the script, since it is often assigned to a variable first.
QStringList placesRoutingTo(const QString &name, const DeployedVersion &version,
                            const ChannelServices &services)
{
    ScriptsByPlace scripts;
    for (const ChannelScript &script :
         scriptsOfChannel(version.channel, services.connectors, services.scriptLimits.access)) {
        scripts[u"Channel \"%1\", %2"_s.arg(version.channel.name, script.where)] +=
            QString::fromUtf8(script.text.value_or(QByteArray()));
    }
    addSharedScripts(version.code, scripts);
    static const QRegularExpression call(uR"(\brouteMessage\b)"_s);
    const QRegularExpression literal(uR"((['"`])%1\1)"_s.arg(QRegularExpression::escape(name)));
    QStringList places;
    for (const auto &[place, text] : scripts) {
        if (text.contains(call) && text.contains(literal))
            places << place;
    }
    return places;
}

// A destination that keeps its name has been edited, and one that keeps its settings renamed.
bool isOtherDestination(const ConnectorConfig *before, const ConnectorConfig &after)
{
    return !before
        || (before->name != after.name
            && (before->transportName != after.transportName
                || before->properties != after.properties));
}

} // namespace

QStringList PendingChanges::lostRoutes(std::vector<ChannelId> ids) const
{
    if (ids.empty())
        ids = m_channels.enabledIds();
    const auto deployedVersion = [this](const ChannelId &id) {
        const auto recorded = m_record.versions().find(id);
        return recorded ? *recorded : std::nullopt;
    };
    std::map<QString, QString> newNames;
    for (const ChannelId &id : ids) {
        const ChannelRepository::ConfigPtr saved = m_channels.find(id);
        if (const auto deployed = deployedVersion(id);
            saved && deployed && deployed->channel.name != saved->name)
            newNames[deployed->channel.name] = saved->name;
    }
    if (newNames.empty())
        return {};

    QStringList sentences;
    for (const ChannelRepository::ConfigPtr &channel : m_channels.all()) {
        const ChannelServices services = m_compiler.servicesFor(*channel, {});
        const DeployedVersion saved{*channel, m_compiler.savedCode(channel->id)};
        // A channel that is not part of this deployment keeps running with its old scripts.
        const auto running = std::ranges::count(ids, channel->id) > 0
            ? std::nullopt
            : deployedVersion(channel->id);
        for (const auto &[name, newName] : newNames) {
            const QString sentence = u": routes to \"%1\", which is renamed to \"%2\"."_s.arg(
                name, newName);
            const QStringList places = placesRoutingTo(name, saved, services);
            for (const QString &place : places)
                sentences << place + sentence;
            for (const QString &place :
                 running ? placesRoutingTo(name, *running, services) : QStringList()) {
                if (!places.contains(place))
                    sentences << place + u", as deployed in \"%1\""_s.arg(channel->name) + sentence;
            }
        }
    }
    sentences.removeDuplicates(); // Channels share their code.
    return sentences;
}

QStringList PendingChanges::withoutDestination(std::vector<ChannelId> ids) const
{
    if (ids.empty())
        ids = m_channels.enabledIds();
    QStringList names;
    for (const ChannelId &id : ids) {
        const ChannelRepository::ConfigPtr saved = m_channels.find(id);
        if (!saved || m_compiler.applyLevels(checkEnabledDestinations(*saved), id).empty())
            continue;
        const auto deployed = m_record.versions().find(id);
        // A new channel may be tried out before it gets its first destination.
        const bool isChange = deployed && *deployed
            ? checkEnabledDestinations((*deployed)->channel).empty()
            : !saved->destinations.empty();
        if (isChange)
            names << saved->name;
    }
    return names;
}

bool PendingChanges::wasReplacedFromOutside(const ChannelId &id, MetaDataId destination,
                                            const QString &name) const
{
    const HistorySubject subject{HistorySubject::Kind::Channel, id};
    const Result<std::vector<Revision>> revisions = m_log.revisions(subject);
    if (!revisions)
        return true;

    std::optional<ConnectorConfig> fromOutside; // As the next newer revision has brought it.
    for (const Revision &revision : *revisions) {
        const Result<PropertyTree> document = m_log.document(subject, revision.number);
        const Result<ReadChannel> read = document ? readChannel(*document) : document.error();
        if (!read)
            return true;
        const ConnectorConfig *connector = read->channel.connector(destination);
        if (fromOutside && isOtherDestination(connector, *fromOutside))
            return true;
        if (connector && connector->name == name)
            return false;
        fromOutside.reset();
        if (connector && revision.cause.kind != RevisionCause::Kind::Saved)
            fromOutside = *connector;
    }
    return false;
}

std::optional<ChannelConfig> PendingChanges::lastDeployed(const ChannelId &id) const
{
    if (const auto recorded = m_record.versions().find(id); recorded && *recorded)
        return (*recorded)->channel;
    const auto revision = m_record.versions().undeployedRevision(id);
    if (!revision || !*revision)
        return std::nullopt;
    if (const auto saved = m_channels.find(id); saved && saved->revision == **revision)
        return *saved;

    const Result<PropertyTree> document = m_log.document({HistorySubject::Kind::Channel, id},
                                                         **revision);
    const Result<ReadChannel> read = document ? readChannel(*document) : document.error();
    return read ? read->channel : ChannelConfig();
}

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
