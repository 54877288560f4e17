// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"
#include "engine/channel/spi/outgoing_message.h"

#include <functional>
#include <optional>

namespace millrace {

/// What is handed to a connector: its properties, with the templates filled in.
struct OutgoingContent
{
    std::shared_ptr<const PropertyTree> properties;
    /// The labels of the credential settings that have used an unset variable.
    QStringList unsetCredentials = {};
};

/// The result of one attempt to send.
struct SendReport
{
    Response response; ///< Its status is SENT, ERROR or, with a queue, QUEUED.
    RetryAdvice advice = {};
    Routing routing = Routing::None;
    QString responseOrigin = {}; ///< Set if the response was simulated.
    /// Set if the attempt has run a script. It has the calls to simulated endpoints.
    std::optional<QByteArray> simulatedCalls = {};
    /// Set if the connector has discarded the message instead of sending it.
    std::optional<SendResult> resultBeforeDiscarding = {};
    bool isDamaged = false; ///< The connector has found the content damaged, and sent nothing.
};

/// Hands a connector message to its destination's connector: reattaches the attachments,
/// sends, and validates the response. It records the attempt and its warnings in the
/// message, but sets no status and stores nothing; DestinationProcessor does that.
///
/// It is used on one thread, and the constructor's arguments must outlive it.
class DestinationSender
{
public:
    /// `newScriptContext` is called if the connector runs a script.
    DestinationSender(const CompiledChannel &compiled, Destination &destination,
                      ConnectorMessage &message, const ProcessingContext &processing,
                      std::function<ScriptContext()> newScriptContext);

    /// Warns if `content` lacks a credential. Returns the failure if the level of that warning
    /// forbids the send. Call it before each send().
    std::optional<SendReport> checkCredentials(const OutgoingContent &content);
    /// Makes one attempt. Throws std::bad_alloc if the message exceeds its Budget.
    SendReport send(const OutgoingContent &content);
    /// Returns whether the connector has reported SENT in the last attempt, even if the response
    /// then failed validation, or send() threw.
    bool hasDelivered() const { return m_hasDelivered; }
    /// Returns the warnings with the level Fail that arose while a script made the last attempt.
    const Diagnostics &damageInScript() const { return m_damageInScript; }

private:
    void sendAndValidate(const PropertyTree &properties, SendReport &report);
    Response callConnector(const PropertyTree &properties, SendReport &report);
    OutgoingMessage outgoing(const PropertyTree &properties, SendReport &report);
    Response validate(Response response);
    MessageStatus failedStatus() const;

    const CompiledChannel &m_compiled;
    Destination &m_destination;
    const DestinationSettings &m_settings;
    ConnectorMessage &m_message;
    const ProcessingContext &m_processing;
    const std::function<ScriptContext()> m_newScriptContext;
    bool m_wasSendable = false; ///< Whether the last attempt had content that may be sent.
    bool m_hasDelivered = false;
    Diagnostics m_damageInScript;
};

/// Makes the status of `response` one with which a send can end: SENT, ERROR or, if `settings` have
/// a queue, QUEUED. Returns the reason if it had to be changed, and otherwise an empty string.
QString normalizeStatus(Response &response, const DestinationSettings &settings);

} // namespace millrace
