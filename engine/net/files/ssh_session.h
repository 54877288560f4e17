// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/files/file_server.h"

struct ssh_session_struct;

namespace millrace {

/// Returns whether `name`, an option of OIE's SSH library JSch, has an effect in
/// SftpOptions::configuration. Thread-safe.
bool isSshSetting(const QByteArray &name);

/// The transport and authentication of an SSH connection (RFC 4252 and 4253). It uses neither the
/// user's SSH configuration nor an agent. Use it from one thread at a time.
class SshSession
{
public:
    /// The arguments must outlive this object.
    SshSession(const FileServer &server, const SftpOptions &options);
    ~SshSession();
    SshSession(const SshSession &) = delete;
    SshSession &operator=(const SshSession &) = delete;

    /// Verifies the server on the connected `socket`, and only then logs in. Run it on a
    /// SupervisedThread, because it may not notice a broken connection. Fails with Io.
    Result<void> logIn(int socket);
    /// Returns the fingerprint of the host key if logIn() failed because of it.
    const QString &rejectedHostKey() const { return m_rejectedHostKey; }
    /// Returns libssh's last error as Io.
    Error lastError() const;
    ssh_session_struct *handle() const { return m_session; }

private:
    Result<void> configure();
    QString hostKeyFingerprint() const;
    Result<void> verifyHostKey();
    Result<void> recordHostKey();
    Result<void> authenticate();
    int answerPasswordPrompt();

    const FileServer &m_server;
    const SftpOptions &m_options;
    ssh_session_struct *const m_session;
    QString m_rejectedHostKey;
};

} // namespace millrace
