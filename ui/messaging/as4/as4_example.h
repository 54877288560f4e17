// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/as4_service.h"
#include "engine/api/engine_services.h"
#include "ui/common/core/navigation_target.h"

#include <deque>
#include <functional>

namespace millrace::ui {

class MessageBar;

/// Sets up two AS4 partners on loopback, and lets the user send files and interrupt the receiver.
/// All operations are asynchronous and report in the message bar. UI thread only.
class As4Example : public QObject
{
    Q_OBJECT

public:
    /// The services and `bar` must outlive this object.
    As4Example(const EngineServices &services, MessageBar &bar, QObject *parent = nullptr);

    /// Creates the certificates, channels, policy and profiles that are missing, and deploys the
    /// channels. What exists is left as it is. Sends a file only if the sending channel is new,
    /// since the user may have given its profile a real partner.
    void open();
    /// Returns the folder that holds the folders "outbox" and "inbox".
    QString folder() const;
    /// Puts a file into the outbox.
    void sendFile();
    /// Starts or stops the channel of the archive.
    void switchReceiver(ChannelAction action);

Q_SIGNALS:
    /// Emitted when open() has succeeded.
    void opened();
    /// Asks to show the transfers. Emitted when open() has succeeded.
    void navigationRequested(const millrace::ui::NavigationTarget &location);

private:
    template<typename T>
    void proceedAfter(const QFuture<Result<T>> &step);
    void proceed();
    void fail(const QString &reason);
    void showFailure(const QString &reason);
    void addListener(const ChannelId &id, const std::function<QByteArray(int)> &xml);
    void addConfiguration(const as4::Configuration &existing);
    void deploy(const std::function<void()> &next);

    const EngineServices m_services;
    MessageBar &m_bar;
    std::deque<std::function<void()>> m_steps; ///< What remains of open(). The first is running.
};

} // namespace millrace::ui
