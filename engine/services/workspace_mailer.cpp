// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/workspace_mailer.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/template_text.h"
#include "engine/net/smtp.h"
#include "engine/services/workspace_repository.h"

namespace millrace {

Result<void> WorkspaceMailer::send(const QString &to, const QString &subject,
                                   const QByteArray &body) const
{
    const WorkspaceSettings settings = m_workspace.settings();
    return deliver(settings,
                   {.from = resolved(settings.smtpFrom),
                    .to = resolved(to),
                    .subject = subject,
                    .body = {withMailLineBreaks(body)}});
}

Result<void> WorkspaceMailer::sendTest(const WorkspaceSettings &settings) const
{
    const QString from = resolved(settings.smtpFrom);
    return deliver(settings, testMail(from, from));
}

void WorkspaceMailer::close()
{
    m_deadline = Clock::now() + std::chrono::seconds(5);
}

QString WorkspaceMailer::smtpSetting(const QString &name) const
{
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        if (setting.isSmtp() && setting.name == name)
            return resolved(setting.text(m_workspace.settings()));
    }
    return {};
}

QString WorkspaceMailer::resolved(const QString &text) const
{
    ConnectorMessage noMessage;
    ScriptMaps maps;
    maps.global = &m_globalMap;
    maps.configuration = m_workspace.configurationValues().current();
    return QString::fromUtf8(TemplateText(text.toUtf8()).render({&noMessage, maps}));
}

Result<void> WorkspaceMailer::deliver(const WorkspaceSettings &settings, const Mail &mail) const
{
    const Result<SmtpServer> server = SmtpServer::from(
        {.host = resolved(settings.smtpHost),
         .port = resolved(settings.smtpPort),
         .timeout = resolved(settings.smtpTimeout),
         .security = settings.smtpSecure,
         .authenticates = settings.smtpAuth,
         .user = resolved(settings.smtpUsername),
         .password = resolved(settings.smtpPassword)});
    if (!server)
        return Error{ErrorCode::Invalid, u"In the workspace settings, "_s + server.error().message};
    const Cancellation cancellation{.poll = [this] { return Clock::now() > m_deadline.load(); }};
    if (cancellation.isRequested())
        return Error{ErrorCode::Stopped, u"The engine shut down before the email was sent"_s};
    const Result<QByteArray> sent = sendMail(*server, mail, cancellation);
    return sent ? Result<void>() : Result<void>(sent.error());
}

} // namespace millrace
