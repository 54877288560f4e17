// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/channel/hosting/connector_host.h"
#include "engine/channel/spi/connector_context.h"

#include <list>

namespace millrace::test {

/// Stands in for the channel of a connector under test, and must outlive it. Set the callbacks that
/// the connector needs before starting it. A subclass receives the events and routed messages.
class FakeChannel : public ConnectorHost
{
public:
    /// Returns a new context, owned by this object, to construct a connector with.
    ConnectorContext &context(const ChannelConfig &channel, const ConnectorConfig &config,
                              const ConnectorLimits &limits = {})
    {
        return m_contexts.emplace_back(*this, channel, config, limits);
    }
    /// Returns a new context for the source of `channel`.
    ConnectorContext &sourceContext(const ChannelConfig &channel,
                                    const ConnectorLimits &limits = {})
    {
        return context(channel, channel.source, limits);
    }

    std::function<Result<DispatchResult>(RawMessage)> dispatch;
    /// If this is set, the channel splits batches while they arrive.
    std::function<Result<DispatchResult>(RawMessage, ByteSource &, const StreamOptions &)>
        dispatchStream;
    /// If this is not set, destination scripts are empty.
    std::function<Response()> destinationScript;
    ScriptMaps maps;

private:
    class Context final : public ConnectorContext
    {
    public:
        Context(FakeChannel &fake, const ChannelConfig &channel, const ConnectorConfig &connector,
                const ConnectorLimits &connectorLimits)
            : ConnectorContext(channel, connector, connectorLimits), m_fake(fake)
        {}

        Result<DispatchResult> dispatch(RawMessage payload) override
        {
            return m_fake.dispatch(std::move(payload));
        }
        Result<DispatchResult> dispatchStream(RawMessage envelope, ByteSource &payload,
                                              const StreamOptions &options) override
        {
            return m_fake.dispatchStream(std::move(envelope), payload, options);
        }
        void forgetInput(const QString &) override {}
        Result<void> dispatchAll(const Fetch &) override { return needsRealChannel(); }
        Result<void> dispatchSeries(const Series &) override { return needsRealChannel(); }
        Result<void> storeAsError(const RawMessage &) override { return needsRealChannel(); }
        std::stop_token haltToken() const override { return {}; }
        Splitting splitting() const override
        {
            return m_fake.dispatchStream ? Splitting::Connections : Splitting::Off;
        }
        Result<std::vector<RawMessage>> runSourceScript(const QByteArray &) override
        {
            return needsRealChannel();
        }
        Result<ScriptVerdict> runAuthenticationScript(const QByteArray &, ValueMap) override
        {
            return needsRealChannel();
        }
        std::optional<Response> runDestinationScript(const QByteArray &, const OutgoingMessage &,
                                                     const ScriptResponses &) override
        {
            if (!m_fake.destinationScript)
                return std::nullopt;
            return m_fake.destinationScript();
        }
        Result<ScriptRows> runRowQuery(const QByteArray &) override { return needsRealChannel(); }
        Result<void> runRowUpdate(const QByteArray &, const ProcessedRows &,
                                  ConnectorMessage *) override
        {
            return needsRealChannel();
        }
        ScriptMaps sharedMaps() const override { return m_fake.maps; }
        Result<std::optional<Response>> routeMessage(const ChannelId &target,
                                                     RawMessage message) override
        {
            return m_fake.routeMessage(target, std::move(message));
        }
        void connectionChanged(ConnectionState state, const QString &text) override
        {
            m_fake.connectionChanged(channelId(), config().metaDataId, state, text);
        }
        void reportSourceError(const QString &error) override
        {
            m_fake.sourceFailed(channelId(), error);
        }

    private:
        static Error needsRealChannel() { return {ErrorCode::Invalid, u"Use PipelineHarness."_s}; }

        FakeChannel &m_fake;
    };

    std::list<Context> m_contexts;
};

} // namespace millrace::test
