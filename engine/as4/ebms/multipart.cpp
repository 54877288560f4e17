// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/multipart.h"

#include "engine/as4/ebms/content.h"
#include "engine/as4/ebms/envelope.h"
#include "engine/net/mime.h"
#include "engine/store/spool/spool.h"

#include <gmime/gmime.h>

#include <mutex>

// GMime parses the headers and decodes the content. It is not given the whole entity, because it
// would keep the preamble, the epilogue and any number of headers and nested parts in memory.

namespace millrace::as4::ebms {

namespace {

constexpr qint64 maxPartHeaderBytes = 16 << 10;

struct Unref
{
    void operator()(void *object) const { g_object_unref(object); }
};
template<typename T>
using GOwned = std::unique_ptr<T, Unref>;

void initializeGMime()
{
    static std::once_flag once;
    std::call_once(once, g_mime_init);
}

// GMime remembers every charset name that it sees in an encoded word or parameter, for as long as
// the process runs. AS4 needs neither.
QByteArray withoutEncodedWords(QByteArray header)
{
    return header.replace("=?", "=_").replace('*', '_');
}

class ContentType
{
public:
    explicit ContentType(const QByteArray &text)
    {
        initializeGMime();
        const QByteArray value = withoutEncodedWords(text.left(maxPartHeaderBytes));
        m_type.reset(g_mime_content_type_parse(nullptr, value.constData()));
    }

    bool isMultipart() const { return g_mime_content_type_is_type(m_type.get(), "multipart", "*"); }
    QByteArray parameter(const char *name) const
    {
        return g_mime_content_type_get_parameter(m_type.get(), name);
    }
    QString start() const { return withoutAngleBrackets(QString::fromUtf8(parameter("start"))); }

private:
    GOwned<GMimeContentType> m_type;
};

Fault badMime(const QString &reason)
{
    return {EbmsCode::MimeInconsistency, reason};
}

bool isPrintableAscii(QChar c)
{
    return c >= u' ' && c <= u'~';
}

// Returns what follows each delimiter, up to the next one.
Result<std::vector<Blob>, Fault> splitAtBoundary(const Blob &body, const QByteArray &boundary,
                                                 const std::stop_token &stop)
{
    const QByteArray delimiter = "\r\n--" + boundary;
    std::vector<qint64> offsets;
    QByteArray window = "\r\n"; // The first delimiter needs no line break.
    qint64 windowOffset = -window.size();
    const Result<void> scanned = stream(body, stop, [&](QByteArrayView bytes) -> Result<void> {
        window.append(bytes);
        const char *end = window.cend();
        for (const char *at = window.cbegin();
             (at = static_cast<const char *>(
                  memmem(at, size_t(end - at), delimiter.constData(), size_t(delimiter.size()))));
             ++at) {
            if (offsets.size() == maxPayloads + 2)
                return Error{ErrorCode::Invalid, u"the message has too many MIME parts"_s};
            offsets.push_back(windowOffset + (at - window.cbegin()));
        }
        const qsizetype done = std::max<qsizetype>(0, window.size() - delimiter.size() + 1);
        window.remove(0, done);
        windowOffset += done;
        return {};
    });
    if (!scanned)
        return faultOf(scanned.error(), EbmsCode::MimeInconsistency);

    offsets.push_back(body.size());
    std::vector<Blob> sections;
    for (size_t i = 0; i + 1 < offsets.size(); ++i) {
        const qint64 start = offsets[i] + delimiter.size();
        sections.push_back(body.mid(start, offsets[i + 1] - start));
    }
    return sections;
}

Result<Blob> decodeTransfer(const Blob &content, GMimeContentEncoding encoding,
                            const Resources &resources)
{
    GMimeEncoding state;
    g_mime_encoding_init_decode(&state, encoding);
    const std::unique_ptr<Spool::Writer> writer = resources.spool.newWriter(Spool::Use::Keep);
    QByteArray decoded;
    const Result<void> copied = stream(content, resources.stop, [&](QByteArrayView bytes) {
        decoded.resize(qsizetype(g_mime_encoding_outlen(&state, size_t(bytes.size()))));
        decoded.resize(qsizetype(
            g_mime_encoding_step(&state, bytes.data(), size_t(bytes.size()), decoded.data())));
        return writer->write(decoded);
    });
    return copied ? writer->finish() : copied.error();
}

// `section` begins with the rest of the delimiter's line.
Result<Part, Fault> readPart(const Blob &section, const Resources &resources)
{
    const Result<QByteArray> head = section.mid(0, maxPartHeaderBytes).read(maxPartHeaderBytes);
    if (!head)
        return Fault(head.error());
    const qsizetype lineEnd = head->indexOf("\r\n");
    const qsizetype headerEnd = head->indexOf("\r\n\r\n");
    if (headerEnd < 0 || !head->first(lineEnd).trimmed().isEmpty())
        return badMime(u"the header of a MIME part is malformed or too long"_s);
    const QByteArray text = withoutEncodedWords(head->first(headerEnd + 4).sliced(lineEnd + 2));
    const GOwned<GMimeStream> input(
        g_mime_stream_mem_new_with_buffer(text.constData(), size_t(text.size())));
    const GOwned<GMimeParser> parser(g_mime_parser_new_with_stream(input.get()));
    const GOwned<GMimeObject> object(g_mime_parser_construct_part(parser.get(), nullptr));
    if (!object)
        return badMime(u"the header of a MIME part is malformed"_s);
    const auto header = [&](const char *name) {
        return QString::fromUtf8(g_mime_object_get_header(object.get(), name)).trimmed();
    };

    Part part{withoutAngleBrackets(header("Content-ID")), header("Content-Type"),
              section.mid(headerEnd + 4, section.size())};
    const QByteArray encoding = header("Content-Transfer-Encoding").toLatin1().toLower();
    if (encoding == "base64" || encoding == "quoted-printable") {
        const Result<Blob> decoded = decodeTransfer(
            part.content, g_mime_content_encoding_from_string(encoding.constData()), resources);
        if (!decoded)
            return Fault(decoded.error());
        part.content = *decoded;
    } else if (!QByteArrayList{"", "binary", "8bit", "7bit"}.contains(encoding)) {
        return badMime(u"a MIME part has an unknown transfer encoding"_s);
    }
    return part;
}

Result<std::vector<Part>, Fault> readParts(const Blob &body, const QByteArray &boundary,
                                           const Resources &resources)
{
    if (boundary.isEmpty() || boundary.size() > maxIdLength)
        return badMime(u"the Content-Type has no usable boundary"_s);
    ASSIGN_OR_RETURN(auto sections, splitAtBoundary(body, boundary, resources.stop));
    const Result<QByteArray> end = (sections.empty() ? Blob() : sections.back()).mid(0, 2).read(2);
    if (!end)
        return Fault(end.error());
    if (*end != "--")
        return badMime(u"the closing MIME boundary is missing"_s);
    sections.pop_back();
    std::vector<Part> parts;
    for (const Blob &section : sections) {
        ASSIGN_OR_RETURN(const auto part, readPart(section, resources));
        if (std::ranges::count(parts, part.id, &Part::id) > 0)
            return badMime(u"two MIME parts have the same Content-ID"_s);
        parts.push_back(part);
    }
    return parts;
}

} // namespace

Result<Related, Fault> readRelated(const Package &package, const Resources &resources)
{
    Related related;
    Part root{{}, QString::fromLatin1(package.contentType), package.body};
    if (const ContentType type(package.contentType); type.isMultipart()) {
        ASSIGN_OR_RETURN(auto parts,
                         readParts(package.body, type.parameter("boundary"), resources));
        const auto found = type.start().isEmpty()
            ? parts.begin()
            : std::ranges::find(parts, type.start(), &Part::id);
        if (found == parts.end())
            return badMime(u"the MIME part with the envelope is missing"_s);
        root = *found;
        parts.erase(found);
        related.attachments = std::move(parts);
    }

    if (root.content.size() > maxEnvelopeBytes)
        return Fault(EbmsCode::InvalidHeader, u"the envelope is larger than 1 MiB"_s);
    const Result<QByteArray> envelope = root.content.read(maxEnvelopeBytes);
    if (!envelope)
        return Fault(envelope.error());

    related.envelope = *envelope;
    related.charset = ContentType(root.type.toLatin1()).parameter("charset");
    return related;
}

Result<Related, Fault> readFirstPart(const QByteArray &contentType, const QByteArray &start,
                                     const Resources &resources)
{
    const QByteArray delimiter = "--" + ContentType(contentType).parameter("boundary");
    const qsizetype end = start.indexOf("\r\n" + delimiter, start.indexOf(delimiter) + 1);
    if (end < 0)
        return badMime(u"the first MIME part is incomplete"_s);
    return readRelated({contentType, Blob(start.first(end) + "\r\n" + delimiter + "--")},
                       resources);
}

Result<Package> writeRelated(const Related &related)
{
    const QString soapType = u"application/soap+xml; charset=UTF-8"_s;
    if (related.attachments.empty())
        return Package{soapType.toLatin1(), Blob(related.envelope)};

    const QByteArray boundary = newMimeBoundary();
    std::vector<Part> parts{{u"soap-envelope@millrace"_s, soapType, Blob(related.envelope)}};
    std::ranges::copy(related.attachments, std::back_inserter(parts));
    Package package{contentTypeOf({QString::fromLatin1(boundary), {}, parts.front().id})};
    for (const Part &part : parts) {
        if (part.id.isEmpty() || std::ranges::count(parts, part.id, &Part::id) > 1
            || !std::ranges::all_of(
                part.id, [](QChar c) { return isPrintableAscii(c) && !" <>*?"_L1.contains(c); })) {
            return Error{ErrorCode::Invalid,
                         u"the content ID \"%1\" is malformed or not unique"_s.arg(part.id)};
        }
        if (part.type.size() > maxIdLength || !std::ranges::all_of(part.type, isPrintableAscii)) {
            return Error{ErrorCode::Invalid,
                         u"the MIME type of \"%1\" is malformed"_s.arg(part.id)};
        }
        package.body += Blob("--" + boundary + "\r\nContent-Type: " + part.type.toLatin1()
                             + "\r\nContent-Transfer-Encoding: binary\r\nContent-ID: <"
                             + part.id.toLatin1() + ">\r\n\r\n");
        package.body += part.content;
        package.body += Blob(QByteArray("\r\n"));
    }
    package.body += Blob("--" + boundary + "--\r\n");
    return package;
}

std::vector<std::pair<QString, Blob>> contentsOf(const std::vector<Part> &parts)
{
    std::vector<std::pair<QString, Blob>> contents;
    contents.reserve(parts.size());
    for (const Part &part : parts)
        contents.emplace_back(part.id, part.content);
    return contents;
}

QString withoutAngleBrackets(const QString &id)
{
    return id.startsWith(u'<') && id.endsWith(u'>') ? id.sliced(1).chopped(1) : id;
}

} // namespace millrace::as4::ebms

namespace millrace::as4 {

FragmentHeader::MimeHeader mimeHeaderOf(const QByteArray &contentType)
{
    const ebms::ContentType type(contentType);
    return {QString::fromUtf8(type.parameter("boundary")), u"text/xml"_s, type.start()};
}

QByteArray contentTypeOf(const FragmentHeader::MimeHeader &header)
{
    const auto quoted = [](QString value) {
        return mimeQuoted(value.removeIf(std::not_fn(ebms::isPrintableAscii)).toLatin1());
    };
    QByteArray type = "multipart/related; type=\"application/soap+xml\"; boundary=";
    type += quoted(header.boundary);
    if (!header.start.isEmpty())
        type += "; start=" + quoted(u'<' + header.start + u'>');
    return type;
}

} // namespace millrace::as4
