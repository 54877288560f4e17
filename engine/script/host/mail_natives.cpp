// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/testing/preview.h"
#include "engine/net/smtp.h"
#include "engine/script/host/access.h"
#include "engine/script/host/natives.h"
#include "engine/script/host/script_endpoints.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/effects.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/run_control.h"
#include "engine/text/charset.h"

namespace millrace {

namespace {

std::optional<QStringList> texts(JSContext *context, JSValueConst array)
{
    const js::Owned lengthValue(context, JS_GetPropertyStr(context, array, "length"));
    uint32_t length = 0;
    if (lengthValue.isException() || JS_ToUint32(context, &length, lengthValue) < 0)
        return std::nullopt;
    QStringList list;
    for (uint32_t i = 0; i < length; ++i) {
        const js::Owned item(context, JS_GetPropertyUint32(context, array, i));
        QString text;
        if (!js::toQString(context, item, text))
            return std::nullopt;
        list << text;
    }
    return list;
}

JSValue throwMailFailure(JSContext *context, const QString &reason)
{
    return throwJava(context, "org.apache.commons.mail.EmailException",
                     u"The mail was not sent: %1"_s.arg(reason));
}

// sendMail([host, port, timeout, secure, authenticates, user, password],
//          [from, to, cc, subject, body, charset])
// For OAuth, the first array goes on with the members of OAuthClient.
JSValue sendMailFunction(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const std::optional<QStringList> settings = texts(context, argv[0]);
    const std::optional<QStringList> fields = settings ? texts(context, argv[1]) : std::nullopt;
    if (!fields)
        return JS_EXCEPTION;

    QStringList recipients = fields->mid(1, 2);
    recipients.removeAll(QString());
    const OutsideCall call{OutsideCall::Kind::Mail, recipients.join(u','),
                           fields->mid(3, 2).join(u"\n\n"_s).toUtf8()};
    if (!admitOutput(
            context,
            {.kind = OwnOutput::Kind::Mail, .texts = {call.target.toUtf8(), *call.content}}))
        return JS_EXCEPTION;
    if (skipWrite(context, SideEffect::Network, call))
        return JS_UNDEFINED;

    if (!checkReadAccess(context, AccessKind::Network, settings->value(0)))
        return JS_EXCEPTION;
    std::optional<OAuthClient> client;
    if (settings->size() > 7) {
        client = OAuthClient{settings->value(7).trimmed(), settings->value(8).trimmed(),
                             settings->value(9), settings->value(10).trimmed()};
    }

    Result<SmtpServer> server = SmtpServer::from({.host = settings->value(0),
                                                  .port = settings->value(1),
                                                  .timeout = settings->value(2),
                                                  .security = settings->value(3),
                                                  .authenticates = settings->value(4) == "true"_L1,
                                                  .user = settings->value(5),
                                                  .password = settings->value(6),
                                                  .oAuth = client});
    if (!server)
        return throwMailFailure(context, server.error().message);

    server->gate = gateOfScript(context);
    const HostAndPort address{server->address.host, server->address.port};
    if (const EndpointRoute route = server->gate.route(
            Endpoint::ofHost(address, server->gate.role()));
        route.isSimulated()) {
        noteSimulatedCall(context, call, {settings->value(6)});
        const QString failure = simulatedFailure(route.rule);
        return failure.isEmpty() ? JS_UNDEFINED : throwMailFailure(context, failure);
    }

    noteEffect(context);
    if (const ScriptContext *run = client ? runContext(context) : nullptr;
        run && run->services.mail)
        server->tokens = &run->services.mail->tokens();
    const std::optional<Charset> charset = Charset::find(fields->value(5));
    if (!charset)
        return throwMailFailure(context, u"unknown character set %1"_s.arg(fields->value(5)));

    const Mail mail{
        .from = fields->value(0),
        .to = fields->value(1),
        .cc = fields->value(2),
        .subject = fields->value(3),
        .body = {encodeForScript(context, *charset, withMailLineBreaks(fields->value(4).toUtf8())),
                 "text/plain; charset=" + charset->name()}};
    const Result<QByteArray> sent = withRealmUnlocked(
        [&] { return sendMail(*server, mail, {.poll = RunControl::shouldStop}); });
    return sent ? JS_UNDEFINED : throwMailFailure(context, sent.error().message);
}

// smtpSetting(name). The password is only for scripts that could use it.
JSValue smtpSettingFunction(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const ScriptContext *run = runContext(context);
    QString name;
    if (!run || !js::toQString(context, argv[0], name))
        return JS_EXCEPTION;
    if (skipsWrites(context, SideEffect::Network)) // A test must not depend on the workspace.
        return JS_NewString(context, name == u"smtpHost" ? "mail.invalid" : "");
    if (!checkReadAccess(context, AccessKind::Network, u"the mail server"_s))
        return JS_EXCEPTION;
    const Result<QString> setting = run->services.mail ? run->services.mail->smtpSetting(name)
                                                       : QString();
    // The site's mail server is in its settings, which an isolated workspace may lack.
    const bool lacksHost = name == u"smtpHost" && setting && setting->isEmpty();
    if (lacksHost && Host::of(context).environment().access.gate().isIsolated())
        return JS_NewString(context, "mail.invalid");
    return setting ? js::newString(context, *setting)
                   : throwJava(context, "java.lang.Exception", setting.error().message);
}

} // namespace

void addMailFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"sendMail", sendMailFunction, 2}, {"smtpSetting", smtpSettingFunction, 1}});
}

} // namespace millrace
