// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/datatype/data_type.h"
#include "engine/model/testing/preview.h"
#include "engine/model/workspace/endpoint.h"

namespace millrace {

/// Returns whether a destination with these properties sends by running a script. It then really
/// runs in a preview, where the calls of that script are simulated. Thread-safe.
bool sendsByScript(const ConnectorTypeInfo &type, const PropertyTree &properties);

/// Returns the type of a connector that Millrace lacks, such as that of a plugin. A source receives
/// nothing by itself. A destination renders what it would send, and its factory fails with
/// Unsupported. Thread-safe.
ConnectorType unknownConnectorType(const ConnectorConfig &connector);

/// How the real peer of a destination once replied.
struct RecordedReply
{
    Response response;
    ValueMap connectorMap = {}; ///< For the variables that the connector sets, such as the status.
    /// Whether it is an HL7 acknowledgment of the message that was sent, and not of another one.
    bool echoesControlId = false;
};

/// Returns how the peer has replied to a stored message, if it was asked. Thread-safe.
std::optional<RecordedReply> recordedReplyOf(const ConnectorMessage &stored);

/// Returns `response` with a status message that names the `origin` of a simulated response, unless
/// that is empty. recordedReplyOf() reverses this. Thread-safe.
Response withOrigin(Response response, const QString &origin);

/// What a simulated receiver may answer to a message. The first member that applies decides, and
/// without any the receiver accepts the message.
struct PossibleReplies
{
    EndpointRule host = {}; ///< Applies if it is down or refuses.
    std::optional<SimulatedReply> chosen = {}; ///< For this run.
    std::optional<RecordedReply> original = {}; ///< What the real receiver has answered.
    QByteArray sample = {}; ///< The destination's sample reply.
    QByteArray inboundTemplate = {}; ///< That of the response transformer.
};

/// The destination of previews, checks and isolated workspaces. It sends nothing, and makes up what
/// the receiver would answer, together with the variables that the real connector sets.
///
/// A text that is an HL7 acknowledgment gets the message's control ID in MSA-2, so that it fits
/// every message. A connector that reads no reply gets none, whatever is possible. Thread-safe.
class SimulatedDestination final : public DestinationConnector
{
public:
    /// Is asked for each message, on the sending thread.
    using Replies = std::function<PossibleReplies(const OutgoingMessage &)>;

    /// `successText` is the status message of a success, unless the connector has its own.
    SimulatedDestination(ConnectorContext &context, const ConnectorType &type,
                         const DataTypeRegistry &dataTypes, const QString &successText,
                         Replies replies);

    /// Makes `script`, the real connector, run in place of the receiver if the reply Ack is
    /// chosen. Call it before the first send. See sendsByScript().
    void setScript(std::unique_ptr<DestinationConnector> script) { m_script = std::move(script); }

    bool discards(const PropertyTree &settings) const override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;

private:
    Result<void> checkEncoding(const OutgoingMessage &message) const;
    Response answer(const OutgoingMessage &message, const SimulatedReply &reply) const;
    Response replay(const OutgoingMessage &message, const RecordedReply &recorded) const;
    QByteArray acknowledgment(const OutgoingMessage &message, MessageStatus status) const;

    const QString m_successText;
    const Replies m_replies;
    const QByteArray m_payloadKey; ///< Empty if the payload is a script.
    const std::function<void(const OutgoingMessage &, Response &)> m_complete;
    const decltype(ConnectorType::refusal) m_refusal;
    const bool m_readsReply; ///< Whether the connector can get content in a reply.
    const bool m_validates;
    std::optional<PropertySpec> m_encoding; ///< The setting, if the payload is encoded text.
    QByteArray m_channelKey; ///< The setting with the target of a Channel Writer.
    std::unique_ptr<DataType> m_peerType; ///< Null if the connector expects no acknowledgment.
    std::unique_ptr<DestinationConnector> m_script;
};

/// Returns the response to a message that has not left, for a reason that may pass.
Response notSentResponse(const QString &reason);

} // namespace millrace
