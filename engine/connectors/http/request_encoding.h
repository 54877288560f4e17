// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/datatype/text_encoding.h"
#include "engine/net/http_content.h"

namespace millrace {

/// The Request encoding of an HTTP Listener. Immutable and thread-safe.
class RequestEncoding
{
public:
    /// Constructs the value of an imported listener: ISO-8859-1 for a body that has no charset in
    /// its Content-Type and is neither JSON nor XML.
    RequestEncoding() = default;

    /// Adds the setting to the descriptor of the listener.
    static void describe(ConnectorType &type);
    /// Reads the setting. Fails with Invalid for an unknown name.
    static Result<RequestEncoding> from(const PropertyTree &properties);

    /// Returns the encoding of `body`, whose Content-Type is `type`.
    TextEncoding ofBody(const HttpContentType &type, QByteArrayView body) const;
    /// Returns the encoding of a field in a multipart form, whose Content-Type is `type`.
    TextEncoding ofFormField(const HttpContentType &type) const;

private:
    std::optional<TextEncoding> m_chosen;
};

} // namespace millrace
