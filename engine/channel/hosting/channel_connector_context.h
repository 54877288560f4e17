// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/script/script_pool.h"

#include <map>
#include <memory>

namespace millrace {

class Channel;

/// The ConnectorContext of a connector in a real channel; see there for errors and threading.
/// buildChannel() creates it along with the connector, and the Channel attaches itself before it
/// starts any connector.
class ChannelConnectorContext final : public ConnectorContext
{
public:
    using ConnectorContext::ConnectorContext;

    /// Registers the compiled script of property `key`. An invalid ID denotes an empty script.
    void addScript(const QByteArray &key, ScriptId script) { m_scripts[key] = script; }
    /// Sets the channel, which owns this context from then on.
    void attach(Channel &channel) { m_channel = &channel; }
    /// Returns a context for the same connector, channel and scripts, but with other properties.
    std::unique_ptr<ChannelConnectorContext> withProperties(PropertyTree properties) const;
    /// Returns this connector's part of the pulled or imported message that `copy` was reprocessed
    /// from. Returns nothing if there is none, if the copy was edited, or if the store fails.
    std::optional<ConnectorMessage> importedOriginalOf(const ConnectorMessage &copy) const;

    Result<DispatchResult> dispatch(RawMessage payload) override;
    Result<DispatchResult> dispatchStream(RawMessage envelope, ByteSource &payload,
                                          const StreamOptions &options) override;
    void forgetInput(const QString &inputId) override;
    Result<void> dispatchAll(const Fetch &fetch) override;
    Result<void> dispatchSeries(const Series &series) override;
    Result<void> storeAsError(const RawMessage &input) override;
    DeliveryWatch *deliveryWatch() override;
    std::stop_token haltToken() const override;
    Splitting splitting() const override;
    Result<std::vector<RawMessage>> runSourceScript(const QByteArray &key) override;
    Result<ScriptVerdict> runAuthenticationScript(const QByteArray &key,
                                                  ValueMap sourceMap) override;
    std::optional<Response> runDestinationScript(const QByteArray &key,
                                                 const OutgoingMessage &message,
                                                 const ScriptResponses &responses) override;
    Result<ScriptRows> runRowQuery(const QByteArray &key) override;
    Result<void> runRowUpdate(const QByteArray &key, const ProcessedRows &rows,
                              ConnectorMessage *message) override;
    ScriptMaps sharedMaps() const override;
    Result<std::optional<Response>> routeMessage(const ChannelId &target,
                                                 RawMessage message) override;
    void connectionChanged(ConnectionState state, const QString &text) override;
    void reportBadFrame(const QString &text, const ByteExcerpt &bytes) override;
    void reportSourceError(const QString &error) override;
    void reportLateRejection(MessageId id, const Diagnostic &warning) override;
    void recordWarningEvent(const QString &name, const QString &details) override;

private:
    Channel &channel() const;
    Result<ScriptId> findScript(const QByteArray &key) const;
    Error sourceScriptError(const ScriptFailure &failure) const;

    Channel *m_channel = nullptr;
    std::map<QByteArray, ScriptId> m_scripts;
};

} // namespace millrace
