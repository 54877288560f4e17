// SPDX-License-Identifier: GPL-3.0-or-later
// Connects Apache HttpClient (http.js) and java.net.HttpURLConnection (net.js) to HttpClient.
#include "engine/base/literals.h"
#include "engine/model/testing/preview.h"
#include "engine/net/http_client.h"
#include "engine/script/host/native_arguments.h"
#include "engine/script/host/script_endpoints.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/effects.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/run_control.h"

#include <algorithm>

#include <QUrl>

namespace millrace {

namespace {

const char *exceptionFor(HttpFailure failure)
{
    switch (failure) {
    case HttpFailure::UnknownHost: return "java.net.UnknownHostException";
    case HttpFailure::ConnectionFailed: return "java.net.ConnectException";
    case HttpFailure::Timeout: return "java.net.SocketTimeoutException";
    case HttpFailure::InvalidRequest:
    case HttpFailure::TooManyRedirects: return "org.apache.http.client.ClientProtocolException";
    case HttpFailure::Tls: return "javax.net.ssl.SSLException";
    case HttpFailure::NoResponse: return "org.apache.http.NoHttpResponseException";
    default: return "java.io.IOException";
    }
}

// Reads the request object of http.js. Returns nothing if an exception is pending.
std::optional<HttpRequest> requestFrom(JSContext *context, JSValueConst object)
{
    HttpRequest request;
    bool failed = false;
    const auto text = [&](const char *name, QByteArray &target) {
        const js::Owned value(context, JS_GetPropertyStr(context, object, name));
        failed = failed || value.isException()
            || (!JS_IsUndefined(value) && !JS_IsNull(value) && !js::toUtf8(context, value, target));
    };

    const auto flag = [&](const char *name) {
        const js::Owned value(context, JS_GetPropertyStr(context, object, name));
        return JS_ToBool(context, value) == 1;
    };

    const auto millis = [&](const char *name) {
        const js::Owned value(context, JS_GetPropertyStr(context, object, name));
        double number = 0;
        JS_ToFloat64(context, &number, value);
        return std::chrono::milliseconds(number > 0 ? qint64(std::min(number, 1e9)) : 0);
    };

    text("method", request.method);
    text("url", request.url);
    request.redirects = flag("followsRedirects") ? HttpRedirects::All : HttpRedirects::None;
    request.connectTimeout = millis("connectTimeout");
    request.idleTimeout = millis("readTimeout");
    const js::Owned body(context, JS_GetPropertyStr(context, object, "body"));
    if (const auto bytes = bytesFromScript(context, body))
        request.body = *bytes;
    const js::Owned headers(context, JS_GetPropertyStr(context, object, "headers"));
    for (uint32_t i = 0; !failed; ++i) {
        const js::Owned header(context, JS_GetPropertyUint32(context, headers, i));
        QByteArray line;
        if (JS_IsUndefined(header))
            break;
        failed = header.isException() || !js::toUtf8(context, header, line);
        const qsizetype colon = line.indexOf(':');
        request.headers.emplace_back(line.left(colon), line.mid(colon + 1));
    }

    if (!hasHeader(request.headers, "User-Agent")) // Servers know these scripts by this name.
        request.headers.emplace_back("User-Agent", "Apache-HttpClient/4.5 (Java)");
    return failed ? std::nullopt : std::optional(request);
}

OutsideCall outsideCallOf(const HttpRequest &request)
{
    OutsideCall call{OutsideCall::Kind::Http, QString::fromUtf8(request.method + ' ' + request.url),
                     request.body};
    for (const auto &[name, value] : request.headers)
        call.headers += QString::fromUtf8(name + ": " + value.trimmed());
    return call;
}

OwnOutput ownOutputOf(JSContext *context, const HttpRequest &request)
{
    OwnOutput output{.kind = OwnOutput::Kind::Request, .texts = {request.url}};
    if (const OwnOutputCheck *check = ownOutputCheck(context); check && check->looksAtBytes())
        output.bytes = request.body.value_or(QByteArray());
    return output;
}

Endpoint endpointOfRequest(const HttpRequest &request)
{
    const QUrl url = QUrl::fromEncoded(request.url);
    const int port = url.port(url.scheme() == u"https" ? 443 : 80);
    return Endpoint::ofHost({url.host(), quint16(port)}, request.gate.role());
}

// Returns nothing if an exception is pending.
std::optional<CallAnswer> simulateRequest(JSContext *context, const HttpRequest &request,
                                          const EndpointRule &rule)
{
    const OutsideCall call = outsideCallOf(request);
    const OutsideCall shown = noteSimulatedCall(context, call);
    switch (rule.behavior) {
    case EndpointRule::Behavior::Accepts: break;
    case EndpointRule::Behavior::Refuses:
        return CallAnswer{.status = u"500 Internal Server Error"_s};
    case EndpointRule::Behavior::IsDown:
        return CallAnswer{simulatedFailure(rule), u"java.net.ConnectException"_s};
    }
    return requireRecordedAnswer(context, rule.endpoint, call, shown);
}

// Returns nothing if an exception is pending. `statusLine` gets the whole line.
std::optional<CallAnswer> sendRequest(JSContext *context, HttpRequest request, QString &statusLine)
{
    if (!checkReadAccess(context, AccessKind::Network, QString::fromUtf8(request.url)))
        return std::nullopt;

    request.gate = gateOfScript(context);
    if (request.gate.isIsolated()) {
        const EndpointRoute route = request.gate.route(endpointOfRequest(request));
        if (route.isSimulated())
            return simulateRequest(context, request, route.rule);
    }

    noteEffect(context);

    // The body is copied once, so it may take half of the script's remaining memory.
    request.maxResponseBytes = std::max<qint64>(
        1, qint64(Host::of(context).environment().memoryLeft() / 2));
    HttpClient client;
    const Result<HttpResponse> response = withRealmUnlocked(
        [&] { return client.send(std::move(request), {.poll = RunControl::shouldStop}); });

    const HostRun *run = Host::of(context).run();
    if (client.wasRepeated() && run && run->context && run->context->warn)
        run->context->warn(diagnostic("possible-duplicate/retry"_code));

    if (!response && response.error().code == ErrorCode::Stopped) {
        JS_ThrowInternalError(context, "interrupted");
        return std::nullopt;
    }
    if (!response && client.lastFailure() == HttpFailure::ResponseTooLarge)
        return CallAnswer{u"Java heap space"_s, u"java.lang.OutOfMemoryError"_s};
    if (!response)
        return CallAnswer{response.error().message,
                          QLatin1String(exceptionFor(client.lastFailure()))};
    statusLine = QString::fromLatin1(response->statusLine);
    CallAnswer answer{.status = statusLine.section(u' ', 1).trimmed(), .body = response->body};
    for (const auto &[name, value] : response->headers)
        answer.lines += QString::fromLatin1(name + ": " + value);
    return answer;
}

// httpRequest({method, url, headers, body, …}): [status line and header lines, body]
JSValue httpRequest(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    std::optional<HttpRequest> request = requestFrom(context,
                                                     NativeArguments(context, argc, argv).value(0));
    if (!request)
        return JS_EXCEPTION;

    // A lookup may well be made with a missing key, and find nothing.
    const bool isLookup = request->method == "GET" || request->method == "HEAD";
    if (!isLookup && !admitOutput(context, ownOutputOf(context, *request)))
        return JS_EXCEPTION;

    QString statusLine;
    const auto send = [&] { return sendRequest(context, std::move(*request), statusLine); };
    const std::optional<CallAnswer> answer = interceptsCalls(context, SideEffect::Network)
        ? answerCall(context, SideEffect::Network, outsideCallOf(*request), send)
        : send();
    if (!answer)
        return JS_EXCEPTION;
    if (!answer->error.isEmpty()) {
        const QByteArray type = answer->exception.toUtf8();
        return throwJava(context, type.isEmpty() ? "java.io.IOException" : type.constData(),
                         answer->error);
    }

    if (statusLine.isEmpty()) // It was replayed.
        statusLine = u"HTTP/1.1 "_s + answer->status;
    const QStringList head = QStringList(statusLine) + answer->lines;
    const JSValue lines = JS_NewArray(context);
    uint32_t index = 0;
    for (const QString &line : head)
        JS_DefinePropertyValueUint32(context, lines, index++, js::newString(context, line),
                                     JS_PROP_C_W_E);
    const JSValue array = JS_NewArray(context);
    JS_DefinePropertyValueUint32(context, array, 0, lines, JS_PROP_C_W_E);
    JS_DefinePropertyValueUint32(context, array, 1, bytesToScript(Host::of(context), answer->body),
                                 JS_PROP_C_W_E);
    return array;
}

} // namespace

void addHttpNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native, {{"httpRequest", httpRequest, 1}});
}

} // namespace millrace
