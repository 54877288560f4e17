// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/static_resources.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/spi/encoded_text.h"
#include "engine/connectors/http_source.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/shared_properties.h"
#include "engine/net/http_content.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace millrace {

namespace {

// Larger files are streamed as they are.
constexpr qint64 maxCompressedFileBytes = 1 << 20;

class StaticFile final : public ByteSource
{
public:
    explicit StaticFile(QFile &file) : m_file(file) {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        const qsizetype length = m_file.read(buffer, size);
        if (length < 0)
            return Error{ErrorCode::Io, m_file.errorString()};
        return length;
    }

private:
    QFile &m_file;
};

Result<void> sendStaticFile(HttpExchange &exchange, HttpReply reply, const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, file.errorString()};
    StaticFile content(file);
    if (file.size() > maxCompressedFileBytes)
        return exchange.respond(reply, content, file.size());
    ASSIGN_OR_RETURN(const QByteArray bytes, readAll(content));
    reply.body = bytes;
    compressIfAccepted(reply, exchange.request());
    return exchange.respond(reply);
}

std::vector<PropertyTree> configuredResources(const PropertyTree &properties)
{
    const PropertyTree *list = properties.find("staticResources");
    return list ? list->children : std::vector<PropertyTree>();
}

} // namespace

Result<StaticResources> StaticResources::load(const ConnectorContext &context,
                                              const TextEncoding &encoding)
{
    StaticResources all(context, encoding);
    for (const PropertyTree &item : configuredResources(context.config().properties)) {
        ASSIGN_OR_RETURN(const QByteArray rendered,
                         context.render(TemplateText::literalIfInvalid(item.value("contextPath")),
                                        TemplateTarget::Content));
        const QByteArray &target = rendered;
        const qsizetype mark = target.contains('?') ? target.indexOf('?') : target.size();
        const Result<HttpHeaders> parameters = decodedForm(target.mid(mark + 1), Charset());
        if (!parameters)
            return Error{ErrorCode::Invalid,
                         u"staticResources: in \"%1\", %2"_s.arg(QString::fromUtf8(target),
                                                                 parameters.error().message)};
        Resource resource;
        const QByteArray type = item.value("resourceType").trimmed();
        if (type != "CUSTOM")
            resource.type = type == "DIRECTORY" ? Type::Directory : Type::File;
        resource.path = normalizedContextPath(target.left(mark));
        resource.parameters = *parameters;
        std::ranges::stable_sort(resource.parameters, {}, &HttpHeaders::value_type::first);
        resource.value = TemplateText::literalIfInvalid(item.value("value"));
        resource.contentType = TemplateText::literalIfInvalid(item.value("contentType").trimmed());
        all.m_resources.push_back(std::move(resource));
    }

    std::ranges::stable_sort(all.m_resources, std::greater(), &Resource::path);
    return all;
}

std::vector<ExternalResource> StaticResources::folders(const PropertyTree &properties)
{
    std::vector<ExternalResource> resources;
    for (const PropertyTree &item : configuredResources(properties)) {
        const QByteArray type = item.value("resourceType").trimmed();
        if (type == "CUSTOM")
            continue;
        QString path = fixedText(item, "value");
        if (PathMap::isForeign(path))
            path.replace(u'\\', u'/');
        const bool isFolder = type == "DIRECTORY" || path.isEmpty();
        resources.push_back({.kind = ExternalResource::Kind::ReadsFolder,
                             .key = "staticResources",
                             .target = isFolder ? path : QFileInfo(path).path()});
    }
    return resources;
}

bool StaticResources::serve(HttpExchange &exchange, const QByteArray &path,
                            const ValueMap &sourceMap) const
{
    if (m_resources.empty() || exchange.request().method != "GET")
        return false;

    const HttpHeaders parameters = nameValues(sourceMap.value(u"parameters"_s));
    const QByteArray wanted = normalizedContextPath(path);
    const QByteArray fileName = wanted.mid(wanted.lastIndexOf('/') + 1);
    for (const Resource &resource : m_resources) {
        const bool matches = resource.type == Type::Directory
            ? wanted == resource.path + '/' + fileName
            : wanted == resource.path;
        if (!matches || resource.parameters != parameters)
            continue;
        const Result<bool> isSent = send(exchange, resource, fileName, sourceMap);
        if (!isSent)
            exchange.refuse({500,
                             {ErrorCode::Io,
                              u"static resource \"%1\": %2"_s.arg(QString::fromUtf8(resource.path),
                                                                  isSent.error().message)}});
        if (!isSent || *isSent)
            return true;
    }
    return false;
}

// Returns false if a directory has no such file. Errors omit paths, which may hold request data.
Result<bool> StaticResources::send(HttpExchange &exchange, const Resource &resource,
                                   const QByteArray &fileName, const ValueMap &sourceMap) const
{
    const bool isCustom = resource.type == Type::Custom;
    const Result<QByteArray> type = m_context->render(resource.contentType, TemplateTarget::Line,
                                                      sourceMap);
    const Result<QByteArray> value = m_context->render(
        resource.value, isCustom ? TemplateTarget::Content : TemplateTarget::Folder, sourceMap);
    if (!type || !value)
        return type ? value.error() : type.error();
    HttpReply reply;
    reply.headers.emplace_back("Content-Type",
                               type->isEmpty() ? "text/plain; charset="
                                       + m_encoding.nameFor(isCustom ? *value : QByteArray())
                                               : *type);
    if (isCustom) {
        const EncodedText encoded(
            *value, m_encoding.withContentType(HttpContentType::parse(*type).charsetName()));
        if (encoded.warning) // There is no message to store it with.
            Log::warning("connector", encoded.warning->text(),
                         {{"channel", m_context->channelName()}});
        reply.body = encoded.bytes;
        compressIfAccepted(reply, exchange.request());
        const Result<void> sent = exchange.respond(reply);
        return sent ? Result<bool>(true) : sent.error();
    }

    const Result<QByteArray> local = m_context->limits().pathMap().toLocal(value->trimmed());
    if (!local) // The client may see the error, so it does not quote the path.
        return Error{ErrorCode::Invalid, u"the resource has a Windows path that is not mapped"_s};
    QString path = QFile::decodeName(*local);
    if (resource.type == Type::Directory) {
        if (!QFileInfo(path).isDir())
            return Error{ErrorCode::NotFound, u"the directory does not exist"_s};
        path += u'/' + QFile::decodeName(fileName);
    }
    if (!QFileInfo(path).isFile()) { // Opening a pipe would block.
        if (resource.type == Type::Directory)
            return false;
        return Error{ErrorCode::NotFound, u"the file does not exist"_s};
    }
    if (!m_context->limits().checkPath(QFile::encodeName(path)))
        return Error{ErrorCode::Invalid, u"connectors may not read this file"_s};
    const Result<void> sent = sendStaticFile(exchange, std::move(reply), path);
    return sent ? Result<bool>(true) : sent.error();
}

} // namespace millrace
