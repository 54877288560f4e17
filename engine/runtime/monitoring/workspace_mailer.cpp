// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/workspace_mailer.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/template_series.h"
#include "engine/net/smtp.h"
#include "engine/workspace/workspace_repository.h"

namespace millrace {

namespace {

constexpr std::chrono::seconds mailTimeAtShutdown{5};

} // namespace

Result<void> WorkspaceMailer::send(const QString &to, const QString &subject,
                                   const QByteArray &body) const
{
    const WorkspaceSettings settings = m_workspace.settings();
    TemplateSeries templates = newTemplates();
    return deliver(settings, templates,
                   {.from = templates.expand(settings.smtpFrom),
                    .to = templates.expand(to),
                    .subject = subject,
                    .body = {withMailLineBreaks(body)}},
                   m_deadline);
}

Result<void> WorkspaceMailer::sendTest(const WorkspaceSettings &settings) const
{
    TemplateSeries templates = newTemplates();
    const QString from = templates.expand(settings.smtpFrom);
    return deliver(settings, templates, testMail(from, from), m_testDeadline);
}

void WorkspaceMailer::close()
{
    m_deadline = Clock::now() + mailTimeAtShutdown;
}

void WorkspaceMailer::limitTests()
{
    m_testDeadline = Clock::now() + mailTimeAtShutdown;
}

Result<QString> WorkspaceMailer::smtpSetting(const QString &name) const
{
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        if (!setting.isSmtp() || setting.name != name)
            continue;
        const WorkspaceSettings settings = m_workspace.settings();
        const QString secret = settings.usesSmtpOAuth() ? u"smtpOAuthClientSecret"_s
                                                        : u"smtpPassword"_s;
        const bool isCredential = (settings.smtpAuth || settings.usesSmtpOAuth())
            && (name == "smtpUsername"_L1 || name == secret);
        TemplateSeries templates = newTemplates();
        const QString value = isCredential ? templates.expandCredential(setting.text(settings))
                                           : templates.expand(setting.text(settings));
        if (templates.error())
            return *templates.error();
        return value;
    }
    return QString();
}

TemplateSeries WorkspaceMailer::newTemplates() const
{
    ScriptMaps maps;
    maps.global = &m_globalMap;
    maps.configuration = m_workspace.configurationValues().current();
    return TemplateSeries({&m_noMessage, maps});
}

Result<void> WorkspaceMailer::deliver(const WorkspaceSettings &settings, TemplateSeries &templates,
                                      const Mail &mail,
                                      const std::atomic<Clock::time_point> &deadline) const
{
    std::optional<OAuthClient> client;
    if (settings.usesSmtpOAuth()) {
        client = OAuthClient{templates.expand(settings.smtpOAuthTokenEndpointUrl).trimmed(),
                             templates.expand(settings.smtpOAuthClientId).trimmed(),
                             templates.expandCredential(settings.smtpOAuthClientSecret),
                             templates.expand(settings.smtpOAuthScope).trimmed()};
    }

    const bool usesPassword = settings.smtpAuth && !client;
    Result<SmtpServer> server = SmtpServer::from(
        {.host = templates.expand(settings.smtpHost),
         .port = templates.expand(settings.smtpPort),
         .timeout = templates.expand(settings.smtpTimeout),
         .security = settings.smtpSecure,
         .authenticates = usesPassword,
         .user = usesPassword || client ? templates.expandCredential(settings.smtpUsername)
                                        : QString(),
         .password = usesPassword ? templates.expandCredential(settings.smtpPassword) : QString(),
         .oAuth = client});
    if (templates.error())
        return Error{ErrorCode::Invalid,
                     u"The email was not sent: "_s + templates.error()->message};
    if (!server)
        return Error{ErrorCode::Invalid, u"In the workspace settings, "_s + server.error().message};

    server->tokens = &m_tokens;
    server->gate = m_workspace.gate().of({EndpointUser::Kind::Alerts});
    const Cancellation cancellation{.poll = [&deadline] { return Clock::now() > deadline.load(); }};
    if (cancellation.isRequested())
        return Error{ErrorCode::Stopped, u"The engine shut down before the email was sent"_s};

    const Result<QByteArray> sent = sendMail(*server, mail, cancellation);
    return sent ? Result<void>() : Result<void>(sent.error());
}

} // namespace millrace
