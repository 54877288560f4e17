// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/datatype/data_type.h"
#include "engine/model/preview.h"

namespace millrace {

/// Returns whether a destination with these properties sends by running a script. It then really
/// runs in a preview, where the calls of that script are simulated. Thread-safe.
bool sendsByScript(const ConnectorTypeInfo &type, const PropertyTree &properties);

/// Returns the type of a connector that Millrace lacks, such as that of a plugin. A source receives
/// nothing by itself. A destination renders what it would send, but has no factory. Thread-safe.
ConnectorType unknownConnectorType(const ConnectorConfig &connector);

/// How the real peer of a destination once replied.
struct RecordedReply
{
    Response response;
    ValueMap connectorMap = {}; ///< For the variables that the connector sets, such as the status.
};

/// Returns how the peer has replied to a stored message, if it was asked. Thread-safe.
std::optional<RecordedReply> recordedReplyOf(const ConnectorMessage &stored);

/// Makes up what the receiver of a destination would answer. Cannot fail. Thread-safe.
class SimulatedPeer
{
public:
    SimulatedPeer(const ConnectorConfig &destination, const ConnectorType &type,
                  const DataTypeRegistry &dataTypes);

    /// Returns the connector's response to `reply`, and sets its variables. `successText` is the
    /// status message of a success, unless the connector has its own. A text that is an HL7
    /// acknowledgment gets the message's control ID in MSA-2, so that it fits every message.
    Response answer(const OutgoingMessage &message, const SimulatedReply &reply,
                    const QString &successText) const;
    /// Returns the response that was recorded, and sets the connector's variables as they were.
    Response replay(const OutgoingMessage &message, const RecordedReply &recorded) const;

private:
    QByteArray acknowledgment(const OutgoingMessage &message, MessageStatus status) const;

    const QByteArray m_payloadKey; ///< Empty if the payload is a script.
    const std::function<void(const OutgoingMessage &, Response &)> m_complete;
    const bool m_validates;
    std::unique_ptr<DataType> m_peerType; ///< Null if the connector expects no acknowledgment.
};

} // namespace millrace
