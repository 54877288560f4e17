// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Selects the response to the sender of a message. The functions can be called from any thread.

#include "engine/channel/compiled_channel.h"
#include "engine/model/message/message.h"

namespace millrace {

/// Returns the effective Response setting. With the source queue on, the reply precedes processing,
/// so every Auto-generate choice acts as "Before processing" and any other as "None".
QString responseSetting(const SourceSettings &settings);
/// Returns whether that setting is anything but None.
bool sendsResponses(const SourceSettings &settings);

/// What the response to a message reports.
enum class ResponseKind {
    Receipt, ///< Nothing that depends on processing: None, or an acknowledgment before it.
    SourceStatus, ///< A generated acknowledgment after the source transformer.
    DeliveryStatus, ///< A generated acknowledgment after the destinations.
    Content, ///< What a destination or a script has produced.
};
ResponseKind responseKind(const SourceSettings &settings);

/// Returns whether the sender gets the response to `source`. In a batch, that holds only for the
/// first or the last message.
bool answersSender(const SourceSettings &settings, const ConnectorMessage &source);

/// Returns the entry of the response map that the settings name, for ResponseKind::Content.
std::optional<Response> responseInMap(const SourceSettings &settings,
                                      const ConnectorMessage &source);

/// Returns the response, or nothing if none is to be sent. `source` holds the merged response map,
/// and `merged` the maps for acknowledgment templates, whose unset variables are reported in
/// `warnings`. Fails if the data type cannot generate the acknowledgment.
Result<std::optional<Response>> selectResponse(
    const CompiledChannel &compiled, const ConnectorMessage &source,
    const std::vector<const ConnectorMessage *> &destinations, const ConnectorMessage &merged,
    Diagnostics &warnings);

} // namespace millrace
