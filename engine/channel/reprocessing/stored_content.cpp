// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/reprocessing/stored_content.h"

#include "engine/channel/compiled_channel.h"
#include "engine/channel/queue/credential_guard.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/message/earlier_runs.h"
#include "engine/model/scripts/script_text.h"

namespace millrace {

namespace {

// Returns the variables that a Channel Writer passes on.
QStringList passedVariableNames(const PropertyTree &sent)
{
    QStringList names;
    if (const PropertyTree *list = sent.child("mapVariables")) {
        for (const PropertyTree &name : list->children)
            names += QString::fromUtf8(name.text);
    }
    return names;
}

// Sent content has only the names of these variables. The connector reads their values as it sends.
QStringList variablesReadBySend(const PropertyTree &sent)
{
    QStringList names = passedVariableNames(sent) + tableVariablesOf(sent);
    if (sent.flag("isUseAttachmentsVariable", false))
        names += sent.trimmed("attachmentsVariable");
    names.removeAll(QString());
    return names;
}

bool hasResponseSteps(const ConnectorConfig &destination)
{
    return destination.responseTransformer && destination.responseTransformer->hasEnabledStep();
}

bool needsUnstoredValues(const ConnectorConfig &destination, const PropertyTree &sent,
                         const TemplateScope &scope)
{
    const bool passesMapsToScripts = !passedVariableNames(sent).isEmpty()
        || hasResponseSteps(destination);
    if (passesMapsToScripts && runOf(*scope.message).hasInexactMapsAtSend)
        return true;

    return std::ranges::any_of(variablesReadBySend(sent), [&scope](const QString &name) {
        return needsGlobalMap(name, scope);
    });
}

// Returns whether `row` was made while the destination `earlier` had failed or was queued.
bool hasSeenUndelivered(const Message &message, const ConnectorMessage &row, MetaDataId earlier)
{
    const Value seen = row.responseMap.value(responseMapKey(earlier));
    if (const auto response = seen.response())
        return response->status == MessageStatus::Error
            || response->status == MessageStatus::Queued;
    // A destination whose response transformer has failed leaves no response.
    return connectorAt(message, earlier) != nullptr;
}

} // namespace

bool isScriptDestination(const ConnectorConfig &destination)
{
    return destination.properties.child("script")
        || destination.properties.flag("useScript", false);
}

std::vector<MetaDataId> precedingInChain(const ChannelConfig &channel, MetaDataId destination)
{
    for (const auto &chain : destinationChains(channel)) {
        std::vector<MetaDataId> preceding;
        for (const ChainPosition &position : chain) {
            if (position.metaDataId == destination)
                return preceding;
            preceding.push_back(position.metaDataId);
        }
    }
    return {};
}

StateBeforeSend stateBeforeSend(const ConnectorMessage &row)
{
    const RunRecord &run = runOf(row);
    StateBeforeSend state = run.beforeSend.value_or(
        StateBeforeSend{row.connectorMap, row.channelMap, row.responseMap, run.addedAttachments,
                        row.doubt, row.routes});
    state.responseMap.remove(responseMapKey(row.metaDataId));
    if (state.doubt == UnconfirmedReason::IgnoredNack
        || state.doubt == UnconfirmedReason::SimulatedReceiver)
        state.doubt = UnconfirmedReason::None;
    return state;
}

Result<bool> updateAddress(ConnectorMessage &row, const OutgoingProperties &properties,
                           const ScriptMaps &sharedMaps)
{
    ASSIGN_OR_RETURN(const auto change, properties.readdress(row.sent->data, {&row, sharedMaps}));
    if (!change)
        return false;
    if (change->needsGlobalMap) {
        return Error{ErrorCode::Invalid,
                     u"The new address needs a variable that is not stored with the message. "
                     "Process the message again instead."_s};
    }

    row.sent->data = change->sent;
    editRun(row).addressDigest = properties.addressDigest();
    return true;
}

StoredContentCheck::StoredContentCheck(const CompiledChannel &deployed)
    : m_channel(deployed.config), m_inputs(deployed.inputs),
      m_hasPostprocessor(deployed.postprocessor.valid() || deployed.globalPostprocessor.valid()),
      m_warningPolicy(deployed.warningPolicy), m_configuration(deployed.configurationMap)
{
    for (const auto &destination : deployed.destinations)
        m_properties.try_emplace(destination->config().metaDataId, destination->properties());
}

StoredContentCheck::StoredContentCheck(const ChannelConfig &saved, const ChannelServices &services)
    : m_channel(saved), m_inputs(saved, services),
      m_hasPostprocessor(!isEmptyScript(saved.scripts.postprocessing)
                         || !isEmptyScript(services.globalScripts.postprocessing)),
      m_warningPolicy(services.warningPolicy), m_configuration(&services.configurationMap)
{
    for (const ConnectorConfig &each : saved.destinations) {
        if (const ConnectorType *type = services.connectors.find(each.transportName, each.mode))
            m_properties.try_emplace(each.metaDataId, each.properties, *type);
    }
}

bool StoredContentCheck::hasUsableContent(const Message &message, MetaDataId id) const
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    const ConnectorMessage *row = connectorAt(message, id);
    // The source may since have been filtered or have failed, in a run for other destinations.
    const bool isSourceStored = source
        && (source->encoded || source->status != MessageStatus::Transformed);
    return isSourceStored && row && isOpenFailure(*row) && row->sent && row->damage.isEmpty();
}

StoredContentVerdict StoredContentCheck::judge(const Message &stored, MetaDataId id) const
{
    using Obstacle = StoredContentObstacle;
    const ConnectorConfig &destination = *m_channel.connector(id);
    if (stored.importId)
        return {Obstacle::Imported};
    if (isScriptDestination(destination))
        return {Obstacle::Script};

    const std::optional<EarlierRun> earlier = earlierContentOf(stored, id);
    const Message message = earlier ? withEarlierContent(stored, *earlier) : stored;
    if (!hasUsableContent(message, id) || !m_properties.contains(id))
        return {Obstacle::NoContent};

    // The destination may have had another type then, or have been a script.
    ConnectorMessage row = *connectorAt(message, id);
    const auto sent = readSentContent(row.sent->data);
    if (!sent || sent->name != destination.properties.attribute("class")
        || sent->flag("useScript", false))
        return {Obstacle::NoContent};

    const StateBeforeSend state = stateBeforeSend(row);
    row.connectorMap = state.connectorMap;
    row.channelMap = state.channelMap;
    row.responseMap = state.responseMap;
    ScriptMaps maps;
    maps.configuration = m_configuration->current();

    if (needsUnstoredValues(destination, *sent, {&row, maps}))
        return {Obstacle::MapsNotStored};
    const Result<bool> isReaddressed = updateAddress(row, m_properties.at(id), maps);
    if (!isReaddressed)
        return {Obstacle::Address};

    StoredContentVerdict verdict{.concerns = concernsAt(message, id),
                                 .server = *isReaddressed ? serverOf(id, row.sent->data)
                                                          : m_properties.at(id).serverOf(*sent),
                                 .needsConfirmation = exposesCredentials({&row, maps})};
    if (earlier)
        verdict.concerns.insert(StoredContentConcern::EarlierRun);
    return verdict;
}

QString StoredContentCheck::serverOf(MetaDataId id, const QByteArray &sent) const
{
    const auto properties = readSentContent(sent);
    return properties && m_properties.contains(id) ? m_properties.at(id).serverOf(*properties)
                                                   : QString();
}

// Suppose that a step has put the server into a variable, and the user has since corrected both
// that step and the token. Nothing shows that the address has changed, so the old server would get
// the new token.
bool StoredContentCheck::exposesCredentials(const TemplateScope &scope) const
{
    const ConnectorMessage &row = *scope.message;
    const OutgoingProperties &properties = m_properties.at(row.metaDataId);
    if (!properties.hasVariableServer() || m_inputs.editsSince(runOf(row).inputs).empty()
        || properties.variableServerWithCredentials(&row.sent->data, scope).isEmpty())
        return false;

    QStringList unset;
    const Result<PropertyTree> current = properties.fromSent(row.sent->data, scope, unset);
    return !current
        || m_inputs.digestOf(properties.credentialsIn(*current))
        != digestOfSentCredentials(runOf(row));
}

std::set<StoredContentConcern> StoredContentCheck::concernsAt(const Message &message,
                                                              MetaDataId id) const
{
    const ConnectorMessage &row = *connectorAt(message, id);
    std::set<StoredContentConcern> concerns = m_inputs.editsSince(runOf(row).inputs);
    for (const MetaDataId earlier : precedingInChain(m_channel, id)) {
        if (hasSeenUndelivered(message, row, earlier))
            concerns.insert(StoredContentConcern::EarlierUndelivered);
    }
    if (!m_warningPolicy.check(contentWarnings(row)))
        concerns.insert(StoredContentConcern::Damaged);
    if (m_hasPostprocessor)
        concerns.insert(StoredContentConcern::PostprocessorSkipped);
    if (m_channel.connector(id)->properties.child("channelId"))
        concerns.insert(StoredContentConcern::ChannelWriter);
    if (hasResponseSteps(*m_channel.connector(id)))
        concerns.insert(StoredContentConcern::ResponseTransformer);
    return concerns;
}

} // namespace millrace
