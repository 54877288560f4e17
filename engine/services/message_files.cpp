// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/message_files.h"
#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/model/credential_mask.h"
#include "engine/services/channel_repository.h"
#include "engine/services/deployment_registry.h"
#include "engine/services/reserved_files.h"

#include "engine/base/log.h"
#include "engine/channel/metadata_columns.h"
#include "engine/channel_xml/message_xml.h"
#include "engine/model/message_document.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <deque>

namespace millrace {

namespace {

constexpr size_t maxPendingImports = 100; // Submitted to the store but not yet awaited.

// Returns nothing if the content is not stored.
std::optional<QByteArray> contentOf(const ConnectorMessage &row, ContentType type)
{
    const auto bytes = [](const std::optional<Content> &content) {
        return content ? std::optional(content->data) : std::nullopt;
    };
    const auto message = [](const std::optional<Response> &response) {
        return response ? std::optional(response->message) : std::nullopt;
    };
    const auto map = [](const ValueMap &values) {
        return values.isEmpty() ? std::nullopt : std::optional(mapToStored(values));
    };
    const auto text = [](const QString &error) {
        return error.isEmpty() ? std::nullopt : std::optional(error.toUtf8());
    };
    switch (type) {
    case ContentType::Raw: return bytes(row.raw);
    case ContentType::ProcessedRaw: return bytes(row.processedRaw);
    case ContentType::Transformed: return bytes(row.transformed);
    case ContentType::Encoded: return bytes(row.encoded);
    case ContentType::Sent: return bytes(row.sent);
    case ContentType::Response: return message(row.response);
    case ContentType::ResponseTransformed: return bytes(row.responseTransformed);
    case ContentType::ProcessedResponse: return message(row.processedResponse);
    case ContentType::ConnectorMap: return map(row.connectorMap);
    case ContentType::ChannelMap: return map(row.channelMap);
    case ContentType::ResponseMap: return map(row.responseMap);
    case ContentType::SourceMap: return map(row.sourceMap);
    case ContentType::ProcessingError: return text(row.processingError);
    case ContentType::PostprocessorError: return text(row.postprocessorError);
    case ContentType::ResponseError: return text(row.responseError);
    case ContentType::FilteredBy: break;
    }
    return std::nullopt;
}

// Expands the user's pattern to a name that cannot escape the export directory.
QString fileNameFor(const ExportRequest::SingleContent &content, const ChannelConfig &channel,
                    MessageId messageId)
{
    QString name = content.fileName;
    name.replace(QLatin1String("${messageId}"), QString::number(messageId));
    name.replace(QLatin1String("${connector}"), QString::number(content.connector));
    name.replace(QLatin1String("${channelId}"), channel.id);
    name.replace(QLatin1String("${channelName}"), channel.name);
    return confinedFileName(name);
}

void maskForExport(Message &message, const ExportRequest &request)
{
    if (request.credentials == ExportRequest::Credentials::Included)
        return;
    for (ConnectorMessage &row : message.connectorMessages)
        maskCredentials(row);
}

Result<bool> exportContent(MessageReader &reader, const ExportRequest &request,
                           const ChannelConfig &channel, MessageId messageId,
                           const ReservedFiles &reserved)
{
    Result<Message> message = reader.load(channel.id, messageId);
    if (!message)
        return message.error();
    if (const QString damage = message->damage(); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, damage};
    maskForExport(*message, request);
    const auto &rows = message->connectorMessages;
    const auto row = std::find_if(rows.begin(), rows.end(), [&request](const ConnectorMessage &m) {
        return m.metaDataId == request.content->connector;
    });
    const std::optional<QByteArray> content = row == rows.end()
        ? std::nullopt
        : contentOf(*row, request.content->type);
    if (!content)
        return false;
    const QString path =
        QDir(request.path).filePath(fileNameFor(*request.content, channel, messageId));
    if (const Result<void> allowed = reserved.check(QFile::encodeName(path)); !allowed)
        return allowed.error();
    if (const auto written = writeFileAtomically(path, *content, FileAccess::OwnerOnly); !written)
        return written.error();
    return true;
}

// Parses a message that OIE exported, or a line that Millrace wrote.
Result<MessageDocument> parseRecord(const QByteArray &record, const SecretKey &archiveKey)
{
    if (record.startsWith('<'))
        return messageFromXml(record);
    const Result<QByteArray> plain = archiveKey.decryptText(record);
    if (!plain)
        return plain.error();
    return messageFromDocument(*plain);
}

// Writes a complete message as one line.
Result<bool> exportDocument(MessageReader &reader, const ExportRequest &request,
                            const ChannelId &channelId, MessageId id, AtomicFile &file)
{
    Result<MessageDocument> document = loadDocument(reader, channelId, id);
    if (!document)
        return document.error();
    if (const QString damage = document->message.damage(); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, damage};
    maskForExport(document->message, request);
    const QByteArray line = messageToDocument(*document) + '\n';
    if (const Result<void> written = file.write(line); !written)
        return written.error();
    return true;
}

} // namespace

Result<MessageDocument> loadDocument(MessageReader &reader, const ChannelId &channelId,
                                     MessageId messageId)
{
    Result<Message> message = reader.load(channelId, messageId);
    if (!message)
        return message.error();
    MessageDocument document;
    for (const AttachmentInfo &info : message->attachments) {
        Result<Attachment> attachment = reader.attachment(channelId, messageId, info.id);
        if (attachment) {
            document.attachments.push_back(std::move(*attachment));
            continue;
        }
        if (attachment.error().code != ErrorCode::Corrupt || message->connectorMessages.empty())
            return attachment.error();
        ConnectorMessage &source = message->connectorMessages.front();
        source.damage = attachment.error().message;
        source.processingError.prepend(source.damage + u'\n');
    }
    document.message = std::move(*message);
    return document;
}

QString confinedFileName(QString name)
{
    name.replace(QLatin1Char('/'), QLatin1Char('_')).replace(QChar(), QLatin1Char('_'));
    return name == "."_L1 || name == ".."_L1 ? u"_"_s : name;
}

Result<qint64> MessageFiles::exportMessages(const ExportRequest &request, const JobControl &control)
{
    const Result<ChannelConfig> channel = m_channels.config(request.messages.query.channelId);
    if (!channel)
        return channel.error();
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    const Result<std::vector<MessageId>> ids = selectMessages(*reader, request.messages, control);
    if (!ids)
        return ids.error();
    if (const Result<void> allowed = m_reserved.check(QFile::encodeName(request.path)); !allowed)
        return allowed.error();
    AtomicFile file(request.path, FileAccess::OwnerOnly);
    const Result<void> opened = request.content ? createFolders(request.path, FileAccess::OwnerOnly)
                                                : file.open();
    if (!opened)
        return opened.error();

    qint64 written = 0;
    qint64 looked = 0;
    qint64 damaged = 0;
    for (const MessageId id : *ids) {
        if (!control.checkpoint(looked++, qint64(ids->size())))
            return Error{ErrorCode::Stopped, JobControl::reason()};
        const Result<bool> exported = request.content
            ? exportContent(*reader, request, *channel, id, m_reserved)
            : exportDocument(*reader, request, channel->id, id, file);
        if (exported)
            written += *exported ? 1 : 0;
        else if (exported.error().code == ErrorCode::Corrupt)
            ++damaged;
        // Skip messages deleted in the meantime.
        else if (exported.error().code != ErrorCode::NotFound)
            return exported.error();
        if (request.content) // These files remain if the job is canceled.
            control.setCount(written);
    }
    if (const auto committed = request.content ? Result<void>() : file.commit(); !committed)
        return committed.error();
    control.setCount(written);
    if (damaged > 0) {
        return Error{
            ErrorCode::Corrupt,
            u"%1 messages were exported, and %2 were left out because they are damaged. Check the workspace to list them."_s
                .arg(written)
                .arg(damaged)};
    }
    return written;
}

Result<JobOutcome> MessageFiles::importMessages(const ChannelId &channelId,
                                                const QStringList &files, const JobControl &control)
{
    const Result<ChannelConfig> channel = m_channels.config(channelId);
    if (!channel)
        return channel.error();
    if (!m_deployments.channel(channelId))
        return notDeployed(channel->name);
    if (!StorageSettings::forMode(channel->storageMode).enabled)
        return Error{ErrorCode::Invalid, u"Channel \"%1\" stores no messages"_s.arg(channel->name)};
    JobOutcome outcome;
    qint64 bytes = 0;
    for (const QString &path : files)
        bytes += QFileInfo(path).size();
    qint64 before = 0;
    JobControl ofFile = control;
    ofFile.report = [&](qint64 done, qint64) { control.report(before + done, bytes); };
    for (const QString &path : files) {
        if (const Result<void> imported = importFile(*channel, path, outcome, ofFile); !imported)
            return imported.error();
        before += QFileInfo(path).size();
        control.setCount(outcome.done);
    }
    return outcome;
}

Result<void> MessageFiles::importFile(const ChannelConfig &channel, const QString &path,
                                      JobOutcome &outcome, const JobControl &control)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, u"%1 can't be read: %2"_s.arg(path, file.errorString())};
    if (file.peek(4) == "PK\3\4" || file.peek(2) == "\x1f\x8b" || file.peek(3) == "BZh") {
        outcome.addFailure(0, u"%1 is compressed. Unpack it and import its files."_s.arg(path));
        return {};
    }
    if (file.peek(3) == "\xef\xbb\xbf") // A byte order mark.
        file.seek(3);
    StorageSettings storage = StorageSettings::forMode(channel.storageMode);
    storage.encryption = channel.encryption;
    const auto failed = [&](qint64 line, const QString &reason) {
        outcome.addFailure(0, u"%1, line %2: %3"_s.arg(path).arg(line).arg(reason));
    };
    std::deque<std::pair<qint64, CommitTicket>> pending;
    const auto settle = [&](size_t left) {
        for (; pending.size() > left; pending.pop_front()) {
            if (const Result<void> stored = m_store.wait(pending.front().second); stored)
                ++outcome.done;
            else
                failed(pending.front().first, stored.error().message);
        }
    };
    // The last batch is committed durably, which also syncs all earlier ones.
    std::optional<std::pair<qint64, WriteBatch>> last;
    for (qint64 next = 1; !file.atEnd() && control.checkpoint(file.pos(), file.size());) {
        const qint64 number = next;
        QByteArray record = file.readLine();
        if (record.startsWith('<'))
            record = readMessageLines(record, file);
        next += record.count('\n');
        record = record.trimmed();
        if (record.isEmpty())
            continue;
        Result<MessageDocument> document = parseRecord(record, m_archiveKey);
        if (!document) {
            failed(number, document.error().message);
            continue;
        }
        const Result<MessageId> id = m_store.nextMessageId(channel.id);
        if (!id)
            return id.error();
        Message &message = document->message;
        const MessageId importId = message.importId.value_or(message.messageId);
        message.messageId = *id;
        for (ConnectorMessage &row : message.connectorMessages) {
            row.messageId = *id;
            castMetaDataColumns(row, channel.metaDataColumns); // The original channel's may differ.
        }
        WriteBatch batch(channel.id, storage);
        batch.importMessage(message, document->attachments, importId,
                            message.channelId == channel.id ? ChannelId() : message.channelId);
        if (last)
            pending.emplace_back(last->first,
                                 m_store.submit(std::move(last->second), Durability::Relaxed));
        last.emplace(number, std::move(batch));
        settle(maxPendingImports);
    }
    if (last)
        pending.emplace_back(last->first,
                             m_store.submit(std::move(last->second), Durability::Durable));
    settle(0);
    if (control.isStopped())
        outcome.abortReason = JobControl::reason();
    return {};
}

} // namespace millrace
