// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/preview/simulation_gaps.h"

#include "engine/channel/channel.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/model/scripts/script_text.h"
#include "engine/model/settings/property_values.h"
#include "engine/script/trace/script_trace.h"

#include <QRegularExpression>

namespace millrace {

namespace {

bool hasScriptSetting(const ConnectorConfig &connector, const ConnectorRegistry &connectors)
{
    const ConnectorType *type = connectors.find(connector.transportName, connector.mode);
    const PropertyTree &properties = connector.properties;
    const auto isScript = [&](const PropertySpec &spec) {
        return spec.kind == PropertyKind::Script && isInUse(spec, *type, properties)
            && !isEmptyScript(properties.string(spec.key));
    };
    return type && std::ranges::any_of(effectiveSpecs(type->properties, properties), isScript);
}

bool hasAnyScriptError(const Message &message)
{
    return std::ranges::any_of(message.connectorMessages, [](const ConnectorMessage &row) {
        return !row.errorLocations.isEmpty();
    });
}

bool mayUseMsg(const ScriptElement &step)
{
    static const QRegularExpression use(uR"(\bmsg\b|<scriptPath>)"_s);
    return step.enabled && QString::fromUtf8(writeProperties(step.properties)).contains(use);
}

// No reply can define a misspelled name.
bool hasReferenceError(const PreviewResult &trace, MetaDataId connector)
{
    return std::ranges::any_of(trace.errors, [connector](const PreviewScriptError &error) {
        return error.position.connector == connector && error.text.startsWith(u"ReferenceError");
    });
}

} // namespace

SimulationGaps::SimulationGaps(const ChannelConfig &channel, const ChannelServices &real)
    : m_hasBatchScript(batchScriptOf(channel).has_value())
{
    if (hasScriptSetting(channel.source, real.connectors))
        m_neverRun.push_back({sourceMetaDataId, {CodeContext::SourceReceiver}});
    if (!isEmptyScript(channel.scripts.undeploy))
        m_neverRun.push_back({sourceMetaDataId, {CodeContext::Undeploy}});
    if (!isEmptyScript(real.globalScripts.undeploy))
        m_neverRun.push_back({sourceMetaDataId, {CodeContext::GlobalUndeploy}});

    for (const ConnectorConfig &config : channel.destinations) {
        const ConnectorType *type = real.connectors.find(config.transportName, config.mode);
        const std::optional<TransformerConfig> &steps = config.responseTransformer;
        Destination &destination = m_destinations[config.metaDataId];
        destination.isScript = type && sendsByScript(*type, config.properties);
        destination.getsReplyContent = !type
            || (type->getsReplyContent && type->getsReplyContent(config.properties));
        destination.skipsEmptyReply = steps && steps->hasEnabledStep()
            && steps->inbound.name != u"RAW";
        destination.usesMsg = steps && std::ranges::any_of(steps->steps, mayUseMsg);
    }
}

void SimulationGaps::report(PreviewOutput &output, Input input, const SimulatedReplies &replies,
                            ScriptTrace &trace) const
{
    output.scriptsNotRun = m_neverRun;
    const auto addScript = [&output](MetaDataId connector, CodeContext context) {
        const ScriptPosition script{connector, {context}};
        if (std::ranges::count(output.scriptsNotRun, script) == 0)
            output.scriptsNotRun.push_back(script);
    };
    if (m_hasBatchScript && input == Input::AlreadySplit)
        addScript(sourceMetaDataId, CodeContext::Batch);

    const bool hasReadEmptyResponse = trace.takeEmptyResponseRead();
    std::set<MetaDataId> reported; // A batch has each destination many times.
    for (const Message &message : output.messages) {
        for (const ConnectorMessage &row : message.connectorMessages) {
            const MetaDataId id = row.metaDataId;
            if (row.isSource() || !row.response || row.sendAttempts == 0)
                continue;

            const Destination &destination = m_destinations.at(id);
            const bool isChosen = replies.chosen.contains(id)
                && replies.chosen.at(id).kind != SimulatedReply::Kind::Ack;
            if (destination.isScript && isChosen)
                addScript(id, CodeContext::DestinationDispatcher);
            if (!row.response->message.isEmpty())
                continue;
            if (destination.skipsEmptyReply)
                addScript(id, CodeContext::ResponseTransformer);

            const bool isMadeUp = destination.getsReplyContent && !isChosen
                && !replies.recorded.contains(id);
            const SourceLocation location = row.errorLocations.value(
                ErrorKind::Response, SourceLocation{CodeContext::ResponseTransformer});
            const bool isUnrelated = location.kind == SourceLocation::Kind::Step
                && !destination.usesMsg;
            const bool isMissed = destination.skipsEmptyReply
                || (row.status != MessageStatus::Sent && !isUnrelated)
                || (hasReadEmptyResponse && hasAnyScriptError(message));
            if (!isMadeUp || !isMissed || !reported.insert(id).second
                || hasReferenceError(trace.result(), id))
                continue;
            trace.addBlockedCall({SideEffect::Network,
                                  row.connectorName,
                                  {id, location},
                                  BlockedCall::Reason::NoReply});
        }
    }
}

} // namespace millrace
