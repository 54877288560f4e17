// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/destination_connector.h"
#include "engine/channel/spi/external_resource.h"
#include "engine/model/property_spec.h"
#include "engine/text/charset.h"

#include <memory>
#include <mutex>

namespace millrace {

/// The File Writer destination. Writes or appends each message to a local file, creating missing
/// folders. An I/O error fails the send as QUEUED, and invalid Base64 in binary mode as ERROR.
///
/// send() is thread-safe, and appends do not interleave. The last file appended to stays open and
/// is reopened if it is removed or rotated.
class FileWriter : public DestinationConnector
{
public:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<DestinationConnector>> create(const ChannelConfig &channel,
                                                                const ConnectorConfig &config,
                                                                ConnectorHost &host);

    FileWriter(const ChannelConfig &channel, const ConnectorConfig &config, ConnectorHost &host,
               Charset charset);
    ~FileWriter() override;

    void stop() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override { return properties().trimmed("host"); }

private:
    class OpenFile;

    Result<void> write(const QByteArray &path, const QByteArray &content,
                       const PropertyTree &settings);
    Result<void> append(const QByteArray &path, const QByteArray &content);

    const Charset m_charset;

    std::mutex m_mutex;
    std::shared_ptr<OpenFile> m_last; ///< The last file appended to. Guarded by m_mutex.
    std::mutex m_replaceMutex; ///< Keeps two sends from sharing a temporary file.
};

} // namespace millrace
