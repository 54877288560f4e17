// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/budget.h"
#include "engine/base/jvm/class_path.h"
#include "engine/base/path_map.h"
#include "engine/base/result.h"
#include "engine/channel/spi/dispatch_result.h"
#include "engine/channel/spi/outgoing_message.h"
#include "engine/channel/spi/serial_name.h"
#include "engine/channel/spi/template_text.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/secrets/certificate.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/model/workspace/workspace_names.h"
#include "engine/text/charset.h"

#include <functional>
#include <stop_token>

namespace millrace {

class DeliveryWatch;
class InFlightBudget;
class Spool;

/// Engine-wide limits that protect connectors from misbehaving peers.
struct ConnectorLimits
{
    /// The largest frame or response that a connector reads from the network, in bytes.
    qint64 maxFrameBytes = 128 << 20;
    /// Fails for a local file that connectors must neither read nor write. Thread-safe.
    std::function<Result<void>(const QByteArray &path)> checkPath = &allowAnyPath;
    /// Returns an entry of the workspace's certificate store, or fails with NotFound. Thread-safe.
    /// Null if there is no workspace.
    std::function<Result<CertificateBundle>(const QString &alias)> findCertificate = {};
    /// The SSH host keys of connectors that name no file. Empty if there is no workspace.
    QByteArray knownHostsFile = {};
    /// For the content of streamed attachments. Null if there is no workspace.
    Spool *spool = nullptr;
    /// Where connectors record the effects that a crash may interrupt. It may not exist yet. Empty
    /// if there is no workspace.
    QString recoveryFolder = {};
    /// Returns the map that a configured path must pass before checkPath. Thread-safe.
    std::function<PathMap()> pathMap = &noPathMap;
    /// The memory that all listeners share. Null if there is no limit.
    InFlightBudget *inFlight = nullptr;
    /// Returns what settings can name. Thread-safe. Null if there is no workspace.
    std::function<WorkspaceNames()> workspaceNames = {};
    /// The limits of a message. They also apply to what a source does before it has one.
    BudgetLimits message = {};
    /// Shared by all copies of these limits, and thus by all connectors of an engine.
    std::shared_ptr<FilesInUse> filesInUse = std::make_shared<FilesInUse>();
    /// Every connection and listener must pass it. A ConnectorContext makes it its connector's.
    EndpointGate gate = {};

    /// The default of pathMap.
    static PathMap noPathMap() { return {}; }
    /// The default of checkPath.
    static Result<void> allowAnyPath(const QByteArray &) { return {}; }
};

/// What a destination's script yields unless it returns a Response.
struct ScriptResponses
{
    QString successText = {}; ///< The status message; if empty, that of the JavaScript Writer.
    MessageStatus failureStatus = MessageStatus::Error; ///< For a script that throws.
    const char *loggerName = nullptr; ///< If null, that of the JavaScript Writer.
};

/// How a channel splits the payloads that its source dispatches.
enum class Splitting {
    Off, ///< Process Batch is off.
    Payloads, ///< Complete payloads are split.
    Connections, ///< A payload can also be split while it is still arriving.
};

/// Everything that a connector may use of its channel and the engine. Each connector receives its
/// own context at construction, and the context outlives it.
///
/// Connectors are also constructed just to validate a channel, so until it is started a connector
/// may call only channelId(), channelName(), config(), limits() and jvm(). All methods are
/// thread-safe.
class ConnectorContext
{
public:
    ConnectorContext(const ChannelConfig &channel, ConnectorConfig config, ConnectorLimits limits,
                     std::optional<ClassPath> jvm = {});
    virtual ~ConnectorContext() = default;
    ConnectorContext(const ConnectorContext &) = delete;
    ConnectorContext &operator=(const ConnectorContext &) = delete;

    const ChannelId &channelId() const { return m_channelId; }
    const QString &channelName() const { return m_channelName; }
    const ConnectorConfig &config() const { return m_config; }
    const ConnectorLimits &limits() const { return m_limits; }
    /// Returns the channel's class path if it uses the JVM.
    const std::optional<ClassPath> &jvm() const { return m_jvm; }
    /// Returns false if dispatch() refuses a message that has attachments.
    bool storesAttachments() const { return m_storesAttachments; }

    // Dispatching, for sources

    /// Processes `payload` on the calling thread, splitting it if Process Batch is on. An error
    /// means that a message was not stored (Stopped, Busy, Io) or that splitting or attachment
    /// extraction failed (Invalid, Script), so the payload must not be acknowledged. Earlier
    /// messages of a batch stay processed.
    virtual Result<DispatchResult> dispatch(RawMessage payload) = 0;
    /// Like dispatch(), but reads the content from `payload`, which must be UTF-8 unless the form
    /// of `envelope` is Binary.
    virtual Result<DispatchResult> dispatchStream(RawMessage envelope, ByteSource &payload,
                                                  const StreamOptions &options) = 0;
    /// Like dispatch(), for a sender that is waiting. Returns nothing if a batch has already been
    /// answered through `early`.
    std::optional<Result<DispatchResult>> dispatchOrReply(RawMessage payload,
                                                          const EarlyReply &early);
    /// Discards the progress stored for StreamOptions::inputId. A failure is logged.
    virtual void forgetInput(const QString &inputId) = 0;
    /// Produces messages that cannot be fetched a second time.
    using Fetch = std::function<Result<std::vector<RawMessage>>()>;
    /// Calls `fetch` and dispatches all of its messages, without replies, even if one fails or the
    /// channel is asked to stop meanwhile. Fails with Stopped, without calling `fetch`, if the
    /// channel is not running; with the error of `fetch`; or with another code if messages were
    /// lost.
    virtual Result<void> dispatchAll(const Fetch &fetch) = 0;
    /// Works like dispatch(), for input that is discarded afterwards: it waits out an outage of the
    /// store, syncs the output, and stores the response as not sent.
    using DispatchNext = std::function<Result<DispatchResult>(RawMessage)>;
    /// Fetches messages and passes them to `dispatch` one at a time.
    using Series = std::function<Result<void>(const DispatchNext &dispatch)>;
    /// Runs `series` and returns its result. Until then the channel accepts its messages, even if
    /// it is asked to stop. Fails with Stopped if the channel is not running.
    virtual Result<void> dispatchSeries(const Series &series) = 0;
    /// Stores input that cannot be dispatched as one message with the status ERROR and the text
    /// `input.error`, and raises an error event. It is not split, and no script runs. Fails with
    /// the store's error.
    virtual Result<void> storeAsError(const RawMessage &input) = 0;
    /// Returns the channel's watch, which lives as long as this context. Null without a channel.
    virtual DeliveryWatch *deliveryWatch() { return nullptr; }
    /// Returns a token that is triggered by a halt, but not by a stop. Valid until the next start.
    virtual std::stop_token haltToken() const = 0;
    virtual Splitting splitting() const = 0;

    // Scripts. Every property of kind Script is compiled at deployment and is named by its key.

    /// Runs a source's script and returns the messages it produced; an empty script produces none.
    /// Fails with Script, Stopped (halted), or NotFound if `key` is not a script property.
    virtual Result<std::vector<RawMessage>> runSourceScript(const QByteArray &key) = 0;
    /// Runs a listener's authentication script. An empty one rejects. Fails as runSourceScript()
    /// does.
    virtual Result<ScriptVerdict> runAuthenticationScript(const QByteArray &key,
                                                          ValueMap sourceMap) = 0;
    /// Runs a destination's script on `message` and returns its result, or nothing if the script is
    /// empty. An unknown `key` gives a response with status ERROR.
    virtual std::optional<Response> runDestinationScript(const QByteArray &key,
                                                         const OutgoingMessage &message,
                                                         const ScriptResponses &responses = {}) = 0;
    /// Runs a source's script that returns database rows. Fails like runSourceScript().
    virtual Result<ScriptRows> runRowQuery(const QByteArray &key) = 0;
    /// Runs a source's script for `rows`, with the maps of `message` unless that is null. Fails
    /// like runSourceScript().
    virtual Result<void> runRowUpdate(const QByteArray &key, const ProcessedRows &rows,
                                      ConnectorMessage *message) = 0;

    // Maps

    /// Returns the global channel map, the global map and the current configuration map.
    virtual ScriptMaps sharedMaps() const = 0;
    /// Looks up `name` as `$(name)` does in scripts: in the response, connector, channel and source
    /// maps of `message`, then in the shared maps. Returns null if it is not found.
    Value variable(const ConnectorMessage &message, const QString &name) const;
    /// Renders a source's template with `sourceMap` and the shared maps. Fails if the template
    /// does or exceeds the limits of a message, if the result is not safe to use as `target`, or if
    /// a credential stays unresolved.
    Result<QByteArray> render(const TemplateText &text, TemplateTarget target,
                              const ValueMap &sourceMap = {}) const;

    // Other channels and events

    /// Sends `message` through channel `target` and waits for its response. Fails with NotFound if
    /// that is not deployed, Busy if waiting would deadlock, or as dispatch() does.
    virtual Result<std::optional<Response>> routeMessage(const ChannelId &target,
                                                         RawMessage message) = 0;
    /// Updates the connection state on the dashboard and in the connection log.
    virtual void connectionChanged(ConnectionState state, const QString &text) = 0;
    /// Like connectionChanged() with the state Failure, but the connection log also keeps `bytes`.
    virtual void reportBadFrame(const QString &text, const ByteExcerpt & /*bytes*/)
    {
        connectionChanged(ConnectionState::Failure, text);
    }
    /// Raises an error event, for alerts, about a source failure that belongs to no stored message.
    virtual void reportSourceError(const QString &error) = 0;
    /// Records that a receiver has rejected a message whose send had succeeded. That makes it a
    /// failure, or Unconfirmed if `warning` does not have the level Fail. It may block, and a
    /// failure of the store is logged.
    virtual void reportLateRejection(MessageId /*id*/, const Diagnostic & /*warning*/) {}
    /// Adds a warning about the channel to the event log. The texts must not quote a message.
    virtual void recordWarningEvent(const QString & /*name*/, const QString & /*details*/) {}

private:
    const ChannelId m_channelId;
    const QString m_channelName;
    const ConnectorConfig m_config;
    const ConnectorLimits m_limits;
    const std::optional<ClassPath> m_jvm;
    const bool m_storesAttachments;
};

} // namespace millrace
