// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Interfaces through which scripts reach the rest of the engine. Other modules implement them.
/// Except for ScriptDatabase, implementations must be thread-safe.

#include "engine/base/ids.h"
#include "engine/base/jvm/class_path.h"
#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/model/messaging/publisher.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/values/value.h"
#include "engine/net/cancellation.h"
#include "engine/script/script_access.h"

#include <QByteArray>
#include <QString>

#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace millrace {

/// An ordered list of names and values.
using TextPairs = std::vector<std::pair<QString, QString>>;

/// Data type conversions, for SerializerFactory, ACKGenerator and DICOMUtil.
class ScriptDataTypes
{
public:
    virtual ~ScriptDataTypes() = default;

    virtual bool exists(const QString &dataType) const = 0;
    enum class Direction { Serialization, Deserialization };
    /// Returns the names and default values of the data type's properties.
    virtual TextPairs defaults(const QString &dataType, Direction direction) const = 0;
    /// Serializes a message to XML; `properties` override the defaults. Returns std::nullopt if the
    /// data type has no XML form. Fails with Invalid on malformed input.
    virtual Result<std::optional<QByteArray>> toXml(const QString &dataType,
                                                    const TextPairs &properties,
                                                    const QByteArray &message) const = 0;
    /// The inverse of toXml().
    virtual Result<std::optional<QByteArray>> fromXml(const QString &dataType,
                                                      const TextPairs &properties,
                                                      const QByteArray &xml) const = 0;
    /// Returns whether `properties` make a channel convert messages even if it has no steps. Fails
    /// with Invalid.
    virtual Result<bool> requiresConversion(const QString &dataType, Direction direction,
                                            const TextPairs &properties) const = 0;
    /// Adds pixel data, whole or in fragments, to a DICOM file and returns it as Base64. Fails with
    /// Invalid.
    virtual Result<QByteArray> withPixelData(const QByteArray &dicom,
                                             std::vector<QByteArray> pieces) const = 0;
    /// Returns the number of image frames. Fails with Invalid.
    virtual Result<int> frameCount(const QByteArray &dicom) const = 0;
    /// Returns the frame with the index `frame` as a picture file of a `format` such as "png".
    /// Fails with Invalid.
    virtual Result<QByteArray> framePicture(const QByteArray &dicom, int frame,
                                            const QString &format) const = 0;
    /// Returns those of "type", "version" and "source" that the message contains.
    virtual TextPairs metaData(const QString &dataType, const QByteArray &message) const = 0;

    /// The arguments of ACKGenerator.
    struct Acknowledgement
    {
        QString dataType = u"HL7V2"_s;
        QString code;
        QString text;
        QString dateFormat = u"yyyyMMddHHmmss"_s;
        QString error;
    };
    /// Builds an acknowledgment of `message`. Fails with Invalid if it has no header.
    virtual Result<QByteArray> acknowledge(const QByteArray &message,
                                           const Acknowledgement &answer) const = 0;
};

/// Channel status and control, for ChannelUtil.
class ScriptChannels
{
public:
    virtual ~ScriptChannels() = default;

    virtual std::vector<ChannelSnapshot> channels() const = 0;
    /// Returns the name of the deployed version, or nothing if the channel is not deployed.
    virtual std::optional<QString> deployedName(const ChannelId &channel) const = 0;
    /// Returns whether the engine is deploying the channels that it starts with.
    virtual bool isInitialDeploy() const = 0;
    enum class Operation {
        Deploy,
        Undeploy,
        Start,
        Stop,
        Pause,
        Resume,
        Halt,
        StartConnector,
        StopConnector
    };
    /// Called on any thread if a queued operation fails.
    using OnFailure = std::function<void(const Error &)>;
    /// Queues the operation and returns at once. `connector` applies to StartConnector and
    /// StopConnector. The outcome is NotFound for an unknown channel.
    virtual std::future<Result<void>> operate(const ChannelId &channel, Operation operation,
                                              MetaDataId connector, OnFailure onFailure) = 0;
    /// Resets counters and waits for the commit. Fails with NotFound or Io.
    virtual Result<void> resetStatistics(const ClearStatisticsRequest &request) = 0;
};

/// A database connection of a script or connector, closed on destruction. Methods fail with Invalid
/// if the database rejects a statement, otherwise with Io. Use it from one thread at a time.
class ScriptDatabase
{
public:
    virtual ~ScriptDatabase() = default;

    struct Rows
    {
        std::vector<QString> columns;
        std::vector<ValueList> values;
    };
    /// Runs a query, binding `parameters` to its `?` placeholders, and returns all rows.
    virtual Result<Rows> query(const QString &statement, const ValueList &parameters) = 0;
    /// Receives a row of a scan(), on another thread. It can outlive an interrupted call, so it
    /// must own everything it uses. Its error fails the scan.
    using RowVisitor = std::function<Result<void>(ValueList row)>;
    /// Like query(), but passes the rows to `visit` as they arrive, and returns only the columns.
    virtual Result<Rows> scan(const QString &statement, const ValueList &parameters,
                              const RowVisitor &visit) = 0;
    /// Returns the schema, table and name of each column of each table. The schema may be empty or
    /// null.
    virtual Result<Rows> listColumns() = 0;
    /// Returns the number of rows changed, or -1 if the statement is a query.
    virtual Result<int> update(const QString &statement, const ValueList &parameters) = 0;
    /// Runs an INSERT and returns the generated keys.
    virtual Result<Rows> insertedKeys(const QString &statement, const ValueList &parameters) = 0;
    /// Whether each statement commits automatically.
    enum class Commit { Each, Manual };
    virtual Result<void> setCommit(Commit commit) = 0;
    virtual Result<void> commit() = 0;
    virtual Result<void> rollback() = 0;
    virtual void close() = 0;
};

/// Opens database connections, for DatabaseConnectionFactory.
class ScriptDatabases
{
public:
    virtual ~ScriptDatabases() = default;

    struct Address
    {
        QString driver; ///< A Java class name, or empty.
        QString url; ///< A JDBC URL.
        QString user;
        QString password;
        TextPairs properties;
        size_t maxResultBytes = 0; ///< A larger result fails with Invalid; 0 means no limit.
        ScriptAccess access = {}; ///< The permissions of the script that connects.
        /// If set, decides which files SQLite may open, in place of `access`.
        std::function<bool(const QByteArray &path)> fileFilter = {};
        /// Properties that name a file, such as a key, with its content instead of a path.
        std::vector<std::pair<QString, QByteArray>> files = {};
        /// If set, a statement that leaves a transaction open fails with Invalid.
        bool requiresCommit = false;
        /// If set, JDBC drivers may be used, and are looked for in these classes.
        std::optional<ClassPath> jvm = {};
    };
    /// Fails with Invalid (unsupported URL), NotFound (driver not installed) or Io. Connecting and
    /// all later calls poll `isCanceled` while they block, and fail with Stopped if it is true.
    virtual Result<std::unique_ptr<ScriptDatabase>> connect(const Address &address,
                                                            std::function<bool()> isCanceled) = 0;
    /// Returns whether an installed ODBC driver can take the JDBC URL of SQL Server or Oracle.
    virtual bool hasOdbcDriver(const QString &url) const = 0;
};

/// Supplies the key for EncryptionUtil.
class ScriptKeys
{
public:
    virtual ~ScriptKeys() = default;

    /// Returns the workspace's 32-byte key, generating it on first use. Fails with Io.
    virtual Result<QByteArray> encryptionKey() = 0;
};

class OAuthTokens;

/// Supplies the workspace's mail server, for SMTPConnectionFactory.
class ScriptMail
{
public:
    virtual ~ScriptMail() = default;

    /// Returns a setting such as "smtpHost" with its variables resolved, or an empty string.
    /// Fails if its template does, or if a credential stays unresolved.
    virtual Result<QString> smtpSetting(const QString &name) const = 0;
    /// Returns where the token for that server is kept.
    virtual OAuthTokens &tokens() const = 0;
};

/// Publishes documents, for the `publisher` object.
class ScriptPublisher
{
public:
    virtual ~ScriptPublisher() = default;

    /// Blocks, and fails like PublisherService::publish() or with Stopped.
    virtual Result<publisher::Receipt> publish(const publisher::PublishRequest &request,
                                               const Cancellation &cancellation) = 0;
    /// Only checks the request, as a preview does. Fails with NotFound or Invalid.
    virtual Result<void> validate(const publisher::PublishRequest &request) const = 0;
};

class ScriptLookups;

/// The services available to a run; not owned. A script that uses a null service gets an error.
struct ScriptServices
{
    const ScriptDataTypes *dataTypes = nullptr;
    ScriptChannels *channels = nullptr;
    ScriptDatabases *databases = nullptr;
    ScriptKeys *keys = nullptr;
    const ScriptMail *mail = nullptr;
    QString serverId = {};
    ScriptPublisher *publisher = nullptr;
    const ScriptLookups *lookups = nullptr;
};

} // namespace millrace
