// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The messages between an engine and its clients: JSON-RPC 2.0, one message per line. See
/// docs/internals/formats.md. The functions are reentrant.

#include "engine/api/engine_services.h"
#include "engine/model/workspace/endpoint.h"

#include <QJsonObject>

namespace millrace::rpc {

/// Increase this with every change of a method or of a type in types.cpp.
inline constexpr int protocolVersion = 18;
/// The size limit of one message, in bytes.
inline constexpr qsizetype maxMessageSize = qsizetype(1) << 30;
/// The most that one call of `blob.read` returns, in bytes.
inline constexpr qint64 maxBlobReadSize = 1 << 20;

/// The `code` of an error response. Those from -32700 to -32600 are defined by JSON-RPC.
enum class Fault {
    ParseError = -32700,
    InvalidRequest = -32600,
    MethodNotFound = -32601,
    InvalidParams = -32602,
    Failed = 1, ///< The method returned an Error.
    Canceled = 2,
};

/// Which getters a client can use. Status covers only ChannelService::snapshots() and
/// channelIdByName(), and spares the engine from sending its configuration.
enum class Subscription { Everything, Status };

/// The result of `session.subscribe`.
struct EngineInfo
{
    QString dataDir;
    QByteArray recoveryKey; ///< As text.
    Isolation isolation = Isolation::Ordinary;
    QString serverId;
};

/// The results of the getters of ConfigurationService and FolderService.
struct SharedState
{
    std::vector<ChannelGroup> channelGroups;
    std::vector<ChannelTag> channelTags;
    std::vector<CodeTemplateLibrary> codeTemplateLibraries;
    ConfigurationMap configurationMap;
    std::vector<LibraryResource> resources;
    std::vector<CertificateInfo> certificates;
    std::vector<Alert> alerts;
    ChannelScripts globalScripts;
    WorkspaceSettings workspaceSettings;
    FolderStatus folderStatus;
};

/// The signals that the services have emitted.
struct Announcements
{
    bool workspace = false;
    bool channelList = false;
    bool folder = false;
    std::set<ChannelId> channels = {};
    std::set<ChannelId> messages = {};

    bool operator==(const Announcements &) const = default;
};

/// The parameter of the notification `state.changed`: what differs from the previous one.
struct StateUpdate
{
    qint64 number = 0; ///< Counts from 1 in each session.
    std::optional<std::vector<ChannelId>> channelIds = {}; ///< All channels, sorted by name.
    std::vector<ChannelSnapshot> snapshots = {};
    std::vector<ChannelConfig> channels = {};
    QJsonObject shared = {}; ///< Members of SharedState.
    Announcements announcements = {};
};

/// Returns a request as a line, or a notification if `id` is undefined.
QByteArray requestLine(const QJsonValue &id, const QString &method, const QJsonValue &params);
QByteArray resultLine(const QJsonValue &id, const QJsonValue &result);
QByteArray errorLine(const QJsonValue &id, Fault fault, const Error &error);
/// Returns the result or the error in a response.
Result<QJsonValue> outcomeOf(const QJsonObject &response);

/// Splits a stream into lines.
class LineBuffer
{
public:
    /// Adds bytes. Returns false if the current line is now longer than maxMessageSize.
    bool append(QByteArrayView bytes);
    /// Removes and returns the next complete line, without its end.
    std::optional<QByteArray> take();

private:
    QByteArray m_bytes;
    qsizetype m_searched = 0; ///< So many bytes are known to have no line end.
};

} // namespace millrace::rpc
