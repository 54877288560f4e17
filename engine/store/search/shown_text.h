// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Unwraps stored content for a search, which must match only what the Message Browser shows. Sent
/// content is stored inside the connector's settings, and responses and maps inside JSON. Content
/// that cannot be unwrapped is returned as it is. The functions are thread-safe.

#include "engine/base/ids.h"
#include "engine/model/message/content_type.h"

#include <QByteArray>

#include <vector>

namespace millrace {

/// Returns whether content of this type has what is shown inside XML or JSON.
bool isWrappedContent(ContentType type);
/// Returns whether `stored` holds a response that is not UTF-8, and so hides its text in Base64.
bool hasBinaryResponse(const QByteArray &stored);
/// Returns the message in a stage: for Sent its payload, and for a response its body.
QByteArray shownMessage(ContentType type, const QByteArray &stored);
/// Whether a text includes the words that the engine adds to any message: the status message of a
/// response without an error, and the keys of the source map.
enum class RoutineWords { Included, Omitted };
/// Returns that message, and what is shown beside it on lines of their own: the address and the SQL
/// values of Sent, and the status message of a response. A map gives its keys and values. Earlier
/// attempts give their reasons, and only those at `connectors` unless that is empty.
QByteArray shownText(ContentType type, const QByteArray &stored,
                     const std::vector<MetaDataId> &connectors,
                     RoutineWords routine = RoutineWords::Included);

} // namespace millrace
