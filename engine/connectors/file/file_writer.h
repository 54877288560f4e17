// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/file/partial_write.h"
#include "engine/connectors/output_names.h"
#include "engine/connectors/write_claims.h"
#include "engine/text/charset.h"

#include <memory>
#include <mutex>

namespace millrace {

class RemoteWriter;

/// The File Writer destination. Writes or appends each message to a file, creating missing
/// folders. An I/O error fails the send as QUEUED, and an unusable name, invalid Base64 or a
/// damaged attachment as ERROR.
///
/// If the message requires it, a local file and its folder are synced before send() returns.
///
/// send() is thread-safe, and appends do not interleave. A file is open only while it is written,
/// because readers wait for that to end.
class FileWriter : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    FileWriter(ConnectorContext &context, TextEncoding encoding);
    ~FileWriter() override;

    Result<void> start() override;
    void stop() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override;

private:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<DestinationConnector>> create(ConnectorContext &context);

    class Output;
    class AppendedFile;

    /// These return the name that the file got. They fail with Invalid if retrying cannot help.
    Result<QByteArray> writeLocally(const OutgoingMessage &message, const Output &content);
    Result<QByteArray> writeRemotely(const OutgoingMessage &message, const Output &content,
                                     const std::stop_token &stop);
    Result<OutputNames::Choice> chooseName(const OutgoingMessage &message, const Output &content,
                                           const PathMap &paths, const QString &localFolder);
    Result<void> write(const QByteArray &path, const Output &content,
                       const OutgoingMessage &message, const OutputNames::Choice &choice);
    /// Returns how much of the existing file `path` an earlier attempt at `message` wrote.
    WriteClaims::Progress earlierProgress(const QByteArray &path, const Output &content,
                                          const ConnectorMessage &message);
    bool wasLastAppendedTo(const QByteArray &path);
    Result<void> append(const QByteArray &path, const Output &content, Durability durability);

    const TextEncoding m_encoding;
    const QString m_urlPrefix; ///< Empty for local files.
    PartialWriteRecord m_partialWrite;
    WriteClaims m_claims;
    OutputNames m_names;

    std::mutex m_mutex;
    std::shared_ptr<AppendedFile> m_last; ///< The last file appended to. Guarded by m_mutex.
    std::shared_ptr<RemoteWriter> m_remote; ///< Null unless started. Guarded by m_mutex.
    std::mutex m_replaceMutex; ///< Keeps two sends from sharing a temporary file.
};

} // namespace millrace
