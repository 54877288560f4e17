// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/rpc/server.h"

#include <QJsonObject>
#include <QThreadPool>
#include <QTimer>

namespace millrace {

/// Serves a running engine to commands and attached UIs; see control_protocol.h. A malformed or
/// unknown request gets an Invalid response, and engine errors are passed on.
///
/// Runs in the main thread's event loop and never blocks it. The services must outlive the server.
class ControlServer : public QObject
{
    Q_OBJECT

public:
    explicit ControlServer(const EngineServices &services);

    /// Starts listening, replacing any socket left by a killed engine. Fails with Io. The socket
    /// is reopened if it disappears later.
    Result<void> listen();
    /// Waits for the messages that clients have sent, and writes their replies. Call it after the
    /// event loop has ended, because a channel can stop just before a reply is ready.
    void answerSends();

private:
    struct Reply;
    void answer(const QJsonObject &request, const Reply &reply);
    void send(const QJsonObject &request, const Reply &reply);
    void replyWhenDone(const QFuture<Result<void>> &future, const Reply &reply);
    void messageJob(const QString &command, const ChannelId &id, const QJsonObject &request,
                    const Reply &reply);
    void status(const Reply &reply);
    void deploy(const ChannelId &id, const Reply &reply);
    void prune(const Reply &reply);
    void prunerSettings(const QJsonObject &changes, const Reply &reply);
    void lifecycle(const QString &command, const QJsonObject &request, const Reply &reply);

    const EngineServices m_services;
    rpc::Server m_server;
    QString m_path;
    QTimer m_socketCheck;
    QThreadPool m_blockingRequests; ///< Its destructor waits for them.
    std::vector<QFuture<Result<SendOutcome>>> m_sends; ///< Includes all that are unfinished.
};

/// Returns the part of `millrace status` that describes the channels.
QJsonObject statusJson(const std::vector<ChannelSnapshot> &channels);

} // namespace millrace
