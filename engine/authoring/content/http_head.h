// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/content_type.h"
#include "engine/model/message/message.h"

namespace millrace::authoring {

/// What precedes the body of an HTTP request or response.
struct HttpHead
{
    QString startLine; ///< Such as "POST /Patient" or "201 Created".
    std::vector<std::pair<QString, QString>> headers; ///< With lower-case names, sorted.

    /// Returns the name of the data type that the Content-Type means, or an empty string.
    QString dataType() const;
};

/// Returns the head that the maps of `message` keep for a source's Raw content or a destination's
/// Response, with credentials masked. Other content has none. Thread-safe.
std::optional<HttpHead> httpHeadOf(ConnectorMessage message, ContentType type);

} // namespace millrace::authoring
