// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/http_request_builder.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/oauth_setting.h"
#include "engine/connectors/base64_text.h"
#include "engine/connectors/name_values.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/mime.h"
#include "engine/text/deflate.h"

#include <QUuid>

#include <algorithm>

namespace millrace {

namespace {

constexpr qint64 defaultTimeout = 30000;

HttpAuthentication authenticationOf(const PropertyTree &properties)
{
    if (!properties.flag("useAuthentication", false))
        return HttpAuthentication::None;
    // Digest cannot be preemptive, because it needs the server's nonce.
    if (properties.trimmed("authenticationType").compare(u"Digest"_s, Qt::CaseInsensitive) == 0)
        return HttpAuthentication::Digest;
    return properties.flag("usePreemptiveAuthentication", false)
        ? HttpAuthentication::PreemptiveBasic
        : HttpAuthentication::Basic;
}

// Like encodedForm(), but fails as OutgoingMessage::encode() does.
Result<QByteArray> checkedForm(const OutgoingMessage &message, const HttpHeaders &parameters,
                               const TextEncoding &encoding)
{
    for (const auto &[name, value] : parameters)
        RETURN_IF_ERROR(message.encode(name + '=' + value, encoding));
    return encodedForm(parameters, encoding.charsetToWrite({}).value_or(Charset()));
}

QByteArray httpMethodOf(const PropertyTree &properties)
{
    return properties.trimmed("method", u"post"_s).toUpper().toLatin1();
}

bool methodHasBody(const QByteArray &method)
{
    return method == "POST" || method == "PUT" || method == "PATCH";
}

bool sendsMultipart(const PropertyTree &properties)
{
    return httpMethodOf(properties) == "POST" && properties.flag("multipart", false);
}

bool sendsForm(const PropertyTree &properties)
{
    return !sendsMultipart(properties)
        && HttpContentType::parse(properties.value("contentType").trimmed())
               .mimeType.startsWith("application/x-www-form-urlencoded");
}

// Sets the body and Content-Type if the method has a body. Fails with Invalid.
Result<void> addBody(HttpRequest &request, const OutgoingMessage &message,
                     const HttpHeaders &parameters, const TextEncoding &encoding,
                     const QByteArray &charsetName)
{
    QByteArray contentType = message.value("contentType").trimmed();
    if (contentType.isEmpty())
        contentType = "text/plain";
    const HttpContentType type = HttpContentType::parse(contentType);
    const bool isBinary = message.properties->flag("dataTypeBinary", false);
    const TextEncoding textEncoding = encoding.withContentType(type.charsetName());
    const bool isMultipart = sendsMultipart(*message.properties);
    const bool isForm = sendsForm(*message.properties);
    const QByteArray text = message.value("content");
    if (!isBinary && !charsetName.isEmpty() && !type.parameters.contains("charset")) {
        const QByteArray declaring = isForm && !parameters.empty() ? QByteArray() : text;
        contentType += "; charset="
            + (encoding.asksContent() ? encoding.nameFor(declaring) : charsetName);
    }

    ASSIGN_OR_RETURN(const QByteArray form, checkedForm(message, parameters, textEncoding));
    if (isForm && !parameters.empty()) { // Without parameters, the content is the form.
        request.body = form;
    } else if (isBinary) {
        request.body = bytesFromBase64(text);
        if (!request.body)
            return Error{ErrorCode::Invalid, u"the content is not base64"_s};
    } else {
        ASSIGN_OR_RETURN(const QByteArray encoded, message.encode(text, textEncoding));
        request.body = encoded;
    }
    if (!isForm)
        request.url = withQuery(request.url, form);
    if (isMultipart) {
        if (contentType.contains('\r') || contentType.contains('\n'))
            return Error{ErrorCode::Invalid, u"the content type contains a line break"_s};
        const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
        const QByteArray name = mimeQuoted(id + ".tmp");
        MimePart part{.body = *request.body};
        part.headers.emplace_back("Content-Disposition",
                                  "form-data; name=" + name + "; filename=" + name);
        part.headers.emplace_back("Content-Type", contentType);
        part.headers.emplace_back("Content-Transfer-Encoding", "binary");
        ASSIGN_OR_RETURN(const QByteArray body, writeMultipart({part}, id));
        request.body = body;
        contentType = "multipart/form-data; boundary=" + id;
    }
    const QByteArray coding = headerValue(request.headers, "Content-Encoding").toLower();
    if (coding == "gzip" || coding == "x-gzip")
        request.body = deflateBytes(*request.body, DeflateFormat::Gzip);
    removeHeader(request.headers, "Content-Type");
    request.headers.emplace_back("Content-Type", contentType);
    return {};
}

} // namespace

bool sendsHttpContent(const PropertyTree &properties)
{
    const bool mayHaveParameters = properties.flag("useParametersVariable", false)
        || !nameValues(properties.find("parameters")).empty();
    return methodHasBody(httpMethodOf(properties)) && !(sendsForm(properties) && mayHaveParameters);
}

bool sendsContentAsForm(const PropertyTree &properties)
{
    return sendsForm(properties) && sendsHttpContent(properties)
        && !properties.trimmed("content").isEmpty();
}

Result<std::optional<TextEncoding>> httpCharset(const PropertyTree &properties)
{
    if (properties.trimmed("charset").compare(QLatin1String("NONE"), Qt::CaseInsensitive) == 0)
        return std::optional<TextEncoding>();
    ASSIGN_OR_RETURN(const TextEncoding encoding,
                     TextEncoding::from(properties, "charset", "UTF-8"));
    return std::optional(encoding);
}

Result<HttpRequest> buildHttpRequest(const ConnectorContext &context,
                                     const OutgoingMessage &message)
{
    ASSIGN_OR_RETURN(
        HttpHeaders headers,
        outgoingHeaders(context, message, {"headers", "useHeadersVariable", "headersVariable"}));
    ASSIGN_OR_RETURN(const HttpHeaders parameters,
                     nameValues(context, message,
                                {"parameters", "useParametersVariable", "parametersVariable"}));
    Result<HttpRequest> request = buildHttpRequest(message, std::move(headers), parameters);
    if (request)
        request->maxResponseBytes = context.limits().maxFrameBytes;
    return request;
}

Result<HttpRequest> buildHttpRequest(const OutgoingMessage &message, HttpHeaders headers,
                                     const HttpHeaders &parameters)
{
    const PropertyTree &properties = *message.properties;
    HttpRequest request;
    request.method = httpMethodOf(properties);
    request.url = properties.value("host").trimmed();
    if (request.url.isEmpty())
        return Error{ErrorCode::Invalid, u"the URL is empty"_s};
    const qint64 timeout = properties.number("socketTimeout", defaultTimeout);
    request.connectTimeout = std::chrono::milliseconds(
        std::clamp<qint64>(timeout, 0, 24LL * 3600 * 1000));
    request.idleTimeout = request.connectTimeout;
    request.redirects = HttpRedirects::Safe;
    request.keepsCookies = true;
    request.authentication = request.proxyAuthentication = authenticationOf(properties);
    request.credentials = {properties.value("username"), properties.value("password")};
    if (properties.flag("useProxyServer", false))
        request.proxy = properties.trimmed("proxyAddress").toUtf8() + ':'
            + properties.trimmed("proxyPort").toUtf8();

    ASSIGN_OR_RETURN(const std::optional<TextEncoding> charset, httpCharset(properties));
    const TextEncoding textEncoding = charset ? *charset : Charset::named(u"ISO-8859-1"_s).value();
    QByteArray charsetName = charset ? properties.trimmed("charset", u"UTF-8"_s).toLatin1()
                                     : QByteArray();
    if (charsetName == "DEFAULT_ENCODING")
        charsetName = "UTF-8";

    request.headers = std::move(headers);
    if (properties.flag(oAuthSwitchKey, false)) { // The sender inserts the token.
        request.authentication = HttpAuthentication::None;
        removeHeader(request.headers, "Authorization");
        request.headers.emplace_back("Authorization", credentialMask);
    }
    if (!hasHeader(request.headers, "User-Agent"))
        request.headers.emplace_back("User-Agent", "Millrace");
    if (methodHasBody(request.method)) {
        RETURN_IF_ERROR(addBody(request, message, parameters, textEncoding, charsetName));
    } else {
        ASSIGN_OR_RETURN(const QByteArray form, checkedForm(message, parameters, textEncoding));
        request.url = withQuery(request.url, form);
    }
    return request;
}

} // namespace millrace
