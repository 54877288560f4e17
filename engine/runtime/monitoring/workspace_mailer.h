// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/workspace.h"
#include "engine/net/oauth_tokens.h"
#include "engine/script/script_context.h"

#include <atomic>
#include <chrono>

namespace millrace {

class TemplateSeries;
class WorkspaceRepository;
struct Mail;

/// Sends email through the mail server of the workspace settings. Sending blocks, and fails with
/// Invalid, Io, Timeout or Stopped. Thread-safe.
class WorkspaceMailer final : public ScriptMail
{
public:
    /// The arguments must outlive this object.
    WorkspaceMailer(const WorkspaceRepository &workspace, SharedMap &globalMap)
        : m_workspace(workspace), m_globalMap(globalMap)
    {}

    /// Sends the UTF-8 text `body` to addresses that are separated by commas.
    Result<void> send(const QString &to, const QString &subject, const QByteArray &body) const;
    /// Uses `settings` instead of the saved ones to send a test email to their From address.
    Result<void> sendTest(const WorkspaceSettings &settings) const;
    /// Makes sendTest() fail a few seconds from now, like close().
    void limitTests();
    /// Makes send() fail a few seconds from now, so that an unresponsive server cannot keep
    /// the engine from shutting down.
    void close();

    Result<QString> smtpSetting(const QString &name) const override;
    OAuthTokens &tokens() const override { return m_tokens; }

private:
    using Clock = std::chrono::steady_clock;

    TemplateSeries newTemplates() const;
    /// Also fails if `templates` failed for the addresses of `mail`.
    Result<void> deliver(const WorkspaceSettings &settings, TemplateSeries &templates,
                         const Mail &mail, const std::atomic<Clock::time_point> &deadline) const;

    const WorkspaceRepository &m_workspace;
    SharedMap &m_globalMap;
    const ConnectorMessage m_noMessage = {};
    mutable OAuthTokens m_tokens;
    std::atomic<Clock::time_point> m_deadline{Clock::time_point::max()};
    std::atomic<Clock::time_point> m_testDeadline{Clock::time_point::max()};
};

} // namespace millrace
