// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/channel/spi/external_resource.h"
#include "engine/net/http_exchange.h"

namespace millrace {

/// The texts and files that an HTTP Listener serves without creating a message. Immutable and
/// thread-safe.
class StaticResources
{
public:
    /// Reads `<staticResources>` and resolves the variables in their paths. `context` must be
    /// starting, and must outlive the result. Fails with Invalid.
    static Result<StaticResources> load(const ConnectorContext &context,
                                        const TextEncoding &encoding);
    /// Returns the folders from which the settings in `properties` serve files.
    static std::vector<ExternalResource> folders(const PropertyTree &properties);

    /// Responds if the request is for a resource, and returns whether it is. `path` is decoded and
    /// relative to the listener's context path.
    bool serve(HttpExchange &exchange, const QByteArray &path, const ValueMap &sourceMap) const;

private:
    enum class Type { File, Directory, Custom };
    struct Resource
    {
        Type type = Type::Custom;
        QByteArray path;
        HttpHeaders parameters; ///< Sorted by name.
        TemplateText value;
        TemplateText contentType;
    };

    StaticResources(const ConnectorContext &context, const TextEncoding &encoding)
        : m_context(&context), m_encoding(encoding)
    {}
    Result<bool> send(HttpExchange &exchange, const Resource &resource, const QByteArray &fileName,
                      const ValueMap &sourceMap) const;

    const ConnectorContext *m_context;
    TextEncoding m_encoding;
    std::vector<Resource> m_resources; ///< The most specific path first.
};

} // namespace millrace
