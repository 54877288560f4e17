// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/http_xml.h"

#include "engine/base/literals.h"
#include "engine/base/nesting.h"
#include "engine/net/in_flight_budget.h"
#include "engine/net/mime.h"
#include "engine/text/xml/xml_escaping.h"

#include <QByteArrayList>
#include <QRegularExpression>

#include <array>
#include <functional>

namespace millrace {

namespace {

// Each level of nesting holds a copy of the body, and each part adds markup.
constexpr int maxMultipartDepth = 5;
constexpr size_t maxPartCount = 10000;

constexpr XmlEscaper contentEscaper("&<>", XmlEscaper::Range::HexadecimalControls);

QByteArray elementName(const QByteArray &name)
{
    static const QRegularExpression forbidden(uR"(^(?=[0-9.-]|$)|[^\p{L}0-9_.-]|[\xaa\xb5\xba])"_s);
    return QString::fromUtf8(name).replace(forbidden, u"_"_s).toUtf8();
}

// Only ASCII is escaped, so each byte has its own size.
qsizetype escapedContentSize(const QByteArray &text)
{
    static const auto sizes = [] {
        std::array<qsizetype, 256> result;
        for (size_t byte = 0; byte < result.size(); ++byte)
            result[byte] = contentEscaper.escaped(QByteArray(1, char(byte))).size();
        return result;
    }();
    qsizetype size = 0;
    for (const char c : text)
        size += sizes[uchar(c)];
    return size;
}

// An uploaded file is no field, and is read like the body of a request.
QByteArray decodeRequestPart(const RequestEncoding &encoding, const QByteArray &body,
                             const HttpHeaders &headers)
{
    const HttpContentType type = HttpContentType::of(headers);
    const auto disposition = HttpContentType::parse(headerValue(headers, "Content-Disposition"));
    const bool isField = disposition.mimeType == "form-data"
        && !disposition.parameters.contains("filename")
        && !disposition.parameters.contains("filename*");
    return (isField ? encoding.ofFormField(type) : encoding.ofBody(type, body)).decode(body);
}

// Writes a document with four spaces of indentation per level.
class HttpXmlWriter
{
public:
    using Decoder = std::function<QByteArray(const QByteArray &, const HttpHeaders &)>;

    // The reservation in `memory`, which may be null, stays at least that for `bodyBytes`.
    HttpXmlWriter(const HttpXmlOptions &options, Decoder decode,
                  MemoryReservation *memory = nullptr, qsizetype bodyBytes = 0)
        : m_options(options), m_decode(std::move(decode)), m_memory(memory), m_bodyBytes(bodyBytes)
    {}

    void open(const QByteArray &name, const QByteArray &attributes = {})
    {
        indented() += '<' + name + attributes + ">\n";
        m_open.append(name);
    }

    void close()
    {
        const QByteArray name = m_open.takeLast();
        indented() += "</" + name + ">\n";
    }

    void leaf(const QByteArray &name, const QByteArray &text, const QByteArray &attributes = {})
    {
        indented() += '<' + name + attributes + (text.isEmpty() ? "/>\n" : ">");
        if (text.isEmpty())
            return;
        if (m_memory && m_reserved)
            m_reserved = m_memory->admit(
                std::max(m_bodyBytes, m_xml.size() + escapedContentSize(text)));
        if (!m_reserved)
            return;
        m_xml += contentEscaper.escaped(text).replace("&#xd;", "&#13;"); // As OIE writes it.
        m_xml += "</" + name + ">\n";
    }

    void table(const QByteArray &name, const HttpHeaders &pairs)
    {
        if (pairs.empty())
            return leaf(name, {});
        open(name);
        for (const auto &[key, value] : pairs)
            leaf(elementName(key), value);
        close();
    }

    Result<void> content(const QByteArray &name, const HttpHeaders &headers, const QByteArray &body,
                         int depth = 0)
    {
        const HttpContentType type = HttpContentType::of(headers);
        if (m_options.parsesMultipart && type.mimeType.startsWith("multipart/"))
            return multipart(name, body, type.parameters.value("boundary"), depth);
        if (m_options.binaryTypes.contains(type.mimeType)) {
            leaf(name, mimeBase64(body), R"( encoding="Base64" multipart="no")");
            return {};
        }
        leaf(name, m_decode(body, headers), R"( multipart="no")");
        return {};
    }

    const QByteArray &xml() const { return m_xml; }
    // After a failure, xml() is incomplete.
    const Result<void> &reserved() const { return m_reserved; }

private:
    QByteArray &indented() { return m_xml.append(4 * m_open.size(), ' '); }

    Result<void> multipart(const QByteArray &name, const QByteArray &body,
                           const QByteArray &boundary, int depth)
    {
        ASSIGN_OR_RETURN(MimeMultipart parsed, readMultipart(body, boundary));
        m_partCount += parsed.parts.size();
        if (isNestedTooDeeply(depth + 1, maxMultipartDepth) || m_partCount > maxPartCount)
            return Error{ErrorCode::Invalid, u"the multipart body has too many parts or levels"_s};
        open(name, " boundary=\"" + xmlAttributeEscaper.escaped(boundary) + "\" multipart=\"yes\"");
        if (!parsed.preamble.trimmed().isEmpty())
            leaf("Preamble", parsed.preamble.replace("\r\n", "\n"));
        for (const MimePart &part : parsed.parts) {
            open("Part");
            table("Headers", part.headers);
            RETURN_IF_ERROR(content("Content", part.headers, part.body, depth + 1));
            close();
        }
        close();
        return {};
    }

    const HttpXmlOptions &m_options;
    const Decoder m_decode;
    MemoryReservation *const m_memory;
    const qsizetype m_bodyBytes;
    Result<void> m_reserved;
    QByteArray m_xml;
    QByteArrayList m_open;
    size_t m_partCount = 0;
};

} // namespace

Result<QByteArray> requestXml(const HttpRequestHead &request, const HttpHeaders &parameters,
                              const QByteArray &body, const HttpXmlOptions &options,
                              const RequestEncoding &encoding, MemoryReservation &memory)
{
    HttpXmlWriter writer(options, std::bind_front(decodeRequestPart, std::cref(encoding)), &memory,
                         body.size());
    writer.open("HttpRequest");
    if (options.includesMetadata) {
        writer.leaf("RemoteAddress", request.peer.host.toUtf8());
        writer.leaf("RequestUrl", request.origin + request.path);
        writer.leaf("Method", request.method);
        writer.leaf("RequestPath", request.query); // Despite its name, as in OIE.
        writer.leaf("RequestContextPath", request.path);
        if (!parameters.empty())
            writer.table("Parameters", parameters);
        writer.table("Header", request.headers);
    }
    RETURN_IF_ERROR(writer.content("Content", request.headers, body));
    RETURN_IF_ERROR(writer.reserved());
    writer.close();
    return writer.xml();
}

QByteArray responseXml(const HttpResponse &response, const TextEncoding &encoding,
                       HttpXmlOptions options)
{
    HttpXmlWriter writer(options, [&encoding](const QByteArray &body, const HttpHeaders &headers) {
        return encoding.withContentType(HttpContentType::of(headers).charsetName()).decode(body);
    });

    writer.open("HttpResponse");
    if (options.includesMetadata) {
        writer.leaf("Status", response.statusLine);
        writer.open("Header");
        for (const auto &[name, value] : response.headers) {
            writer.open("Field");
            writer.leaf("Name", name);
            writer.leaf("Value", value);
            writer.close();
        }
        writer.close();
    }

    if (!writer.content("Body", response.headers, response.body)) {
        // The server has accepted the message, so failing would only send it again.
        options.parsesMultipart = false;
        return responseXml(response, encoding, options);
    }

    writer.close();
    return writer.xml();
}

} // namespace millrace
