// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/document_lines.h"

#include "engine/base/literals.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

constexpr qint64 attachmentPartBytes = 1 << 20;
// The first member tells the kinds of lines apart, so that ordinary messages are parsed only once.
constexpr char partLineStart[] = R"({"attachmentPart":)";
constexpr char streamedLineStart[] = R"({"streamedAttachments":)";

// An empty attachment has one empty part.
Result<void> writeAttachmentParts(const QString &id, const Blob &content,
                                  const DocumentLineSink &sink)
{
    for (qint64 offset = 0; offset == 0 || offset < content.size(); offset += attachmentPartBytes) {
        ASSIGN_OR_RETURN(const QByteArray bytes,
                         content.mid(offset, attachmentPartBytes).read(attachmentPartBytes));
        const QJsonDocument part(QJsonObject{{u"id"_s, id},
                                             {u"offset"_s, offset},
                                             {u"base64"_s, QString::fromLatin1(bytes.toBase64())}});
        RETURN_IF_ERROR(sink(partLineStart + part.toJson(QJsonDocument::Compact) + '}'));
    }
    return {};
}

} // namespace

Result<void> writeDocumentLines(MessageDocument document, const DocumentLineSink &sink)
{
    QJsonArray streamed;
    for (const Attachment &each : document.attachments) {
        if (!each.streamed)
            continue;
        RETURN_IF_ERROR(writeAttachmentParts(each.id, *each.streamed, sink));
        streamed.append(QJsonObject{
            {u"id"_s, each.id}, {u"type"_s, each.type}, {u"size"_s, each.streamed->size()}});
    }
    std::erase_if(document.attachments,
                  [](const Attachment &each) { return each.streamed.has_value(); });
    QByteArray line = messageToDocument(document);
    if (streamed.isEmpty())
        return sink(std::move(line));
    return sink(streamedLineStart + QJsonDocument(streamed).toJson(QJsonDocument::Compact) + ','
                + line.sliced(1));
}

// A part that is malformed or out of place is left out, which the size then shows.
void DocumentLineReader::addPart(const QByteArray &line)
{
    const QJsonValue part = QJsonDocument::fromJson(line)[u"attachmentPart"];
    Parts &parts = m_parts[part[u"id"].toString()];
    const qint64 offset = part[u"offset"].toInteger(-1);
    if (offset == 0)
        parts = {m_spool.newWriter(Spool::Use::Keep)};
    if (parts.error || offset != parts.size)
        return;
    const QByteArray bytes = QByteArray::fromBase64(part[u"base64"].toString().toLatin1());
    if (const Result<void> written = parts.writer->write(bytes); !written)
        parts.error = written.error();
    parts.size += bytes.size();
}

Result<std::optional<MessageDocument>> DocumentLineReader::read(const QByteArray &line)
{
    if (line.startsWith(partLineStart)) {
        addPart(line);
        return std::optional<MessageDocument>();
    }

    std::map<QString, Parts> preceding = std::exchange(m_parts, {});
    ASSIGN_OR_RETURN(MessageDocument document, messageFromDocument(line));
    if (preceding.empty() && !line.startsWith(streamedLineStart))
        return std::optional(std::move(document));

    const QJsonArray streamed = QJsonDocument::fromJson(line)[u"streamedAttachments"].toArray();
    for (const QJsonValue entry : streamed) {
        const QString id = entry[u"id"].toString();
        const Parts parts = std::exchange(preceding[id], {});
        if (parts.error)
            return *parts.error;
        if (!parts.writer || parts.size != entry[u"size"].toInteger(-1))
            return Error{ErrorCode::Invalid, u"the attachment %1 is incomplete"_s.arg(id)};
        ASSIGN_OR_RETURN(const Blob content, parts.writer->finish());
        document.attachments.push_back({id, entry[u"type"].toString(), {}, content});
    }
    return std::optional(std::move(document));
}

Result<void> DocumentLineReader::finish()
{
    if (std::exchange(m_parts, {}).empty())
        return {};
    return Error{ErrorCode::Invalid, u"it ends in the middle of a message"_s};
}

} // namespace millrace
