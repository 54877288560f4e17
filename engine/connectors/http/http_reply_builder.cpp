// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/http_reply_builder.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/encoded_text.h"
#include "engine/channel/spi/template_series.h"
#include "engine/connectors/base64_text.h"
#include "engine/connectors/name_values.h"
#include "engine/net/http_content.h"

namespace millrace {

namespace {

int replyStatusCode(QByteArray configured, const std::optional<Response> &response)
{
    if (configured.endsWith(".0")) // A JavaScript number.
        configured.chop(2);
    bool isNumber = false;
    const int code = configured.toInt(&isNumber);
    if (isNumber)
        return code;
    return response && response->status == MessageStatus::Error ? 500 : 200;
}

} // namespace

HttpReplyBuilder::HttpReplyBuilder(const ConnectorContext &context, const TextEncoding &encoding)
    : m_context(context), m_encoding(encoding)
{
    const PropertyTree &properties = context.config().properties;
    m_statusCode = TemplateText(properties.value("responseStatusCode"));
    m_contentType = TemplateText(properties.value("responseContentType"));
    m_isBinary = properties.flag("responseDataTypeBinary", false);
    if (properties.flag("useResponseHeadersVariable", false)) {
        m_headersVariable = properties.trimmed("responseHeadersVariable");
    } else {
        for (const auto &[name, value] : nameValues(properties.find("responseHeaders")))
            m_headers.emplace_back(TemplateText(name), TemplateText(value));
    }
    m_needsMessage = m_statusCode.hasReferences() || m_contentType.hasReferences()
        || m_headersVariable || !m_headers.empty();
}

Result<HttpReply> HttpReplyBuilder::build(const DispatchResult &result) const
{
    ConnectorMessage message;
    message.messageId = result.messageId;
    if (m_needsMessage && result.merged)
        message = result.merged();
    TemplateSeries templates({&message, m_context.sharedMaps()});

    HttpReply reply;
    reply.statusCode = replyStatusCode(templates.render(m_statusCode).trimmed(), result.response);
    templates.takeReplyWarnings(); // An unset status code selects the default, and is not sent.
    if (reply.statusCode < 200 || reply.statusCode > 999)
        return Error{ErrorCode::Invalid, u"the response status code is not from 200 to 999"_s};
    if (m_headersVariable)
        reply.headers = nameValues(m_context.variable(message, *m_headersVariable));
    for (const auto &[name, value] : m_headers)
        reply.headers.emplace_back(templates.render(name).trimmed(), templates.render(value));

    QByteArray typeText = hasHeader(reply.headers, "Content-Type")
        ? headerValue(reply.headers, "Content-Type")
        : templates.render(m_contentType).trimmed();
    if (templates.error())
        return *templates.error();
    for (const Diagnostic &warning : templates.takeReplyWarnings()) {
        if (result.warn)
            result.warn(warning);
    }
    if (typeText.isEmpty())
        typeText = "text/plain";
    const QByteArray text = result.response ? result.response->message : QByteArray();
    if (m_isBinary) {
        const std::optional<QByteArray> bytes = bytesFromBase64(text);
        if (!bytes)
            return Error{ErrorCode::Invalid, u"the binary response is not Base64"_s};
        reply.body = *bytes;
    } else {
        const HttpContentType type = HttpContentType::parse(typeText);
        const EncodedText encoded(text, m_encoding.withContentType(type.charsetName()));
        if (!type.parameters.contains("charset"))
            typeText += "; charset=" + encoded.charset.name();
        if (const auto warning = encoded.replyWarning(); warning && result.warn)
            result.warn(*warning);
        reply.body = encoded.bytes;
        // Headers copied from another response may describe a compression that has been undone.
        removeHeader(reply.headers, "Content-Encoding");
    }
    removeHeader(reply.headers, "Content-Type");
    reply.headers.emplace_back("Content-Type", typeText);
    return reply;
}

} // namespace millrace
