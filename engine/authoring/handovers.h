// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"

namespace millrace::authoring {

/// A point at which a message came from, or went to, the workspace's broker, publisher or AS4.
struct Handover
{
    enum class Kind { Broker, Document, As4Transfer };
    Kind kind = Kind::Broker;
    MetaDataId connector = sourceMetaDataId; ///< The source has received it; others have sent it.
    QString name = {}; ///< The queue, topic or document type as configured, with any variables.
    /// The ID of the transfer, or the number of a document that went into the outbound store.
    qint64 number = 0;
    QString documentId = {};
};

/// Returns the kind of handover that a connector makes, if any. Thread-safe.
std::optional<Handover::Kind> handoverKindOf(const ConnectorConfig &connector);

/// Returns the handovers of `message`. Transfers and documents are known only if its maps are
/// stored. Thread-safe; cannot fail.
std::vector<Handover> handoversOf(const Message &message, const ChannelConfig &channel);

} // namespace millrace::authoring
