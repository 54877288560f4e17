// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/text/charset.h"

#include <memory>
#include <mutex>

namespace millrace {

/// The File Writer destination. Writes or appends each message to a local file, creating missing
/// folders. An I/O error fails the send as QUEUED, and an unusable name or invalid Base64 as ERROR.
///
/// If the message requires it, the file and its folder are synced before send() returns.
///
/// send() is thread-safe, and appends do not interleave. The last file appended to stays open and
/// is reopened if it is removed or rotated.
class FileWriter : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    FileWriter(ConnectorContext &context, Charset charset);
    ~FileWriter() override;

    void stop() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override { return properties().trimmed("host"); }

private:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<DestinationConnector>> create(ConnectorContext &context);

    class OpenFile;

    Result<void> write(const QByteArray &path, const QByteArray &content,
                       const PropertyTree &settings, Durability durability);
    Result<void> append(const QByteArray &path, const QByteArray &content, Durability durability);

    const Charset m_charset;

    std::mutex m_mutex;
    std::shared_ptr<OpenFile> m_last; ///< The last file appended to. Guarded by m_mutex.
    std::mutex m_replaceMutex; ///< Keeps two sends from sharing a temporary file.
};

} // namespace millrace
