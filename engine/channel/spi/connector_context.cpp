// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/connector_context.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/model/config/storage_settings.h"

namespace millrace {

namespace {

ConnectorLimits limitsOfConnector(ConnectorLimits limits, const ChannelId &channel,
                                  const ConnectorConfig &connector)
{
    limits.gate = limits.gate.of({EndpointUser::Kind::Connector, channel, connector.metaDataId},
                                 connector.isSource() ? Endpoint::Role::Source
                                                      : Endpoint::Role::Destination);
    return limits;
}

} // namespace

ConnectorContext::ConnectorContext(const ChannelConfig &channel, ConnectorConfig config,
                                   ConnectorLimits limits, std::optional<ClassPath> jvm)
    : m_channelId(channel.id), m_channelName(channel.name), m_config(std::move(config)),
      m_limits(limitsOfConnector(std::move(limits), channel.id, m_config)), m_jvm(std::move(jvm)),
      m_storesAttachments(channel.storeAttachments
                          && StorageSettings::forMode(channel.storageMode).storeAttachments)
{}

std::optional<Result<DispatchResult>> ConnectorContext::dispatchOrReply(RawMessage payload,
                                                                        const EarlyReply &early)
{
    if (splitting() == Splitting::Off)
        return dispatch(std::move(payload));
    MemorySource batch(std::exchange(payload.content, {}));
    return dispatchBatchOrReply(*this, std::move(payload), batch, {.earlyReply = early});
}

Value ConnectorContext::variable(const ConnectorMessage &message, const QString &name) const
{
    for (const ValueMap *map :
         {&message.responseMap, &message.connectorMap, &message.channelMap, &message.sourceMap}) {
        if (const auto found = map->find(name); found != map->end())
            return *found;
    }
    const ScriptMaps maps = sharedMaps();
    const Value shared = maps.shared(name);
    return shared.isNull() ? message.connectorMap.value(maps.fallbackKey(name)) : shared;
}

Result<QByteArray> ConnectorContext::render(const TemplateText &text, TemplateTarget target,
                                            const ValueMap &sourceMap) const
{
    ConnectorMessage message;
    message.channelId = m_channelId;
    message.channelName = m_channelName;
    message.sourceMap = sourceMap;
    const TemplateScope scope{&message, sharedMaps()};
    const bool isCredential = target == TemplateTarget::UserName
        || target == TemplateTarget::Password;
    Result<RenderedText> rendered = Error{};
    const auto trace = [&] {
        rendered = isCredential ? text.traceCredential(scope) : text.trace(scope);
    };

    // The source map comes from a peer, who may not even be authenticated yet.
    if (Budget::current())
        trace();
    else
        RETURN_IF_ERROR(withinBudget(m_limits.message, 0, {}, trace));
    if (!rendered)
        return rendered.error();
    RETURN_IF_ERROR(rendered->check(target));
    return rendered->text;
}

} // namespace millrace
