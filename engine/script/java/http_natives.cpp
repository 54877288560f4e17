// SPDX-License-Identifier: GPL-3.0-or-later
// Connects Apache HttpClient (http.js) and java.net.HttpURLConnection (net.js) to HttpClient.
#include "engine/base/literals.h"
#include "engine/net/http_client.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/java/native_arguments.h"
#include "engine/script/sharing/run_control.h"

#include <algorithm>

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

// httpRequest({method, url, headers, body, …}): [status line and header lines, body]
JSValue httpRequest(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    std::optional<HttpRequest> request = requestFrom(context,
                                                     NativeArguments(context, argc, argv).value(0));
    if (!request || !checkAccess(context, AccessKind::Network, QString::fromUtf8(request->url)))
        return JS_EXCEPTION;
    Host &host = Host::of(context);
    // The body is copied once, so it may take half of the script's remaining memory.
    request->maxResponseBytes = std::max<qint64>(1, qint64(host.environment().memoryLeft() / 2));
    HttpClient client;
    const Result<HttpResponse> response = withRealmUnlocked(
        [&] { return client.send(std::move(*request), {.poll = RunControl::shouldStop}); });
    if (!response && response.error().code == ErrorCode::Stopped)
        return JS_ThrowInternalError(context, "interrupted");
    if (!response && client.lastFailure() == HttpFailure::ResponseTooLarge)
        return throwJava(context, "java.lang.OutOfMemoryError", u"Java heap space"_s);
    if (!response)
        return throwJava(context, exceptionFor(client.lastFailure()), response.error().message);
    QByteArrayList head{response->statusLine};
    for (const auto &[name, value] : response->headers)
        head.append(name + ": " + value);
    const JSValue lines = JS_NewArray(context);
    uint32_t index = 0;
    for (const QByteArray &line : head)
        JS_DefinePropertyValueUint32(context, lines, index++,
                                     js::newString(context, QString::fromLatin1(line)),
                                     JS_PROP_C_W_E);
    const JSValue array = JS_NewArray(context);
    JS_DefinePropertyValueUint32(context, array, 0, lines, JS_PROP_C_W_E);
    JS_DefinePropertyValueUint32(context, array, 1, bytesToScript(host, response->body),
                                 JS_PROP_C_W_E);
    return array;
}

} // namespace

void addHttpNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native, {{"httpRequest", httpRequest, 1}});
}

} // namespace millrace
