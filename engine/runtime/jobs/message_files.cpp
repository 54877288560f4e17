// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/message_files.h"
#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/channel/attachment/streamed_content.h"
#include "engine/channel_xml/message_xml.h"
#include "engine/model/secrets/credential_mask.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/jobs/document_lines.h"
#include "engine/runtime/jobs/message_archive.h"
#include "engine/runtime/jobs/message_import.h"
#include "engine/store/message_cursor.h"
#include "engine/testing/deidentification.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/reserved_files.h"

#include "engine/authoring/sent_content.h"
#include "engine/base/log.h"
#include "engine/model/message/message_document.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QScopeGuard>

#include <algorithm>
#include <variant>

#include <ranges>

namespace millrace {

namespace {

// Returns what the Message Browser shows, or nothing if the content is not stored.
std::optional<QByteArray> contentOf(const ConnectorMessage &row, ContentType type)
{
    const auto bytes = [](const std::optional<Content> &content) {
        return content ? std::optional(content->data) : std::nullopt;
    };

    const auto message = [](const std::optional<Response> &response) {
        return response ? std::optional(response->message) : std::nullopt;
    };

    const auto map = [](const ValueMap &values) {
        QJsonObject object;
        for (auto entry = values.begin(); entry != values.end(); ++entry)
            object.insert(entry.key(), valueToPlainJson(entry.value()));
        return values.isEmpty() ? std::nullopt : std::optional(QJsonDocument(object).toJson());
    };

    const auto text = [](const QString &error) {
        return error.isEmpty() ? std::nullopt : std::optional(error.toUtf8());
    };

    switch (type) {
    case ContentType::Raw: return bytes(row.raw);
    case ContentType::ProcessedRaw: return bytes(row.processedRaw);
    case ContentType::Transformed: return bytes(row.transformed);
    case ContentType::Encoded: return bytes(row.encoded);
    case ContentType::Sent:
        return row.sent ? std::optional(authoring::sentPayload(row.sent->data)) : std::nullopt;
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
    case ContentType::Warnings: return text(textsOf(row.warnings).join(u'\n'));
    case ContentType::FilteredBy:
    case ContentType::EarlierAttempts:
    case ContentType::EarlierRuns:
    case ContentType::RunRecord:
    case ContentType::ResolvedWarnings:
    case ContentType::WarningNote:
    case ContentType::ResolutionNote: break;
    }
    return std::nullopt;
}

// Expands the user's pattern to a name that cannot escape the export directory.
Result<QString> fileNameFor(const ExportRequest::SingleContent &content,
                            const ChannelConfig &channel, MessageId messageId)
{
    static const QRegularExpression variable(uR"(\$\{[^}]*\}?)"_s);
    const QMap<QString, QString> values{{u"${messageId}"_s, QString::number(messageId)},
                                        {u"${message.messageId}"_s, QString::number(messageId)},
                                        {u"${connector}"_s, QString::number(content.connector)},
                                        {u"${channelId}"_s, channel.id},
                                        {u"${channelName}"_s, channel.name}};
    QString name;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : variable.globalMatch(content.fileName)) {
        if (!values.contains(match.captured())) {
            return Error{ErrorCode::Invalid,
                         u"The file name has the unknown variable %1. It may contain %2"_s.arg(
                             match.captured(), values.keys().join(u", "))};
        }
        name += content.fileName.mid(end, match.capturedStart() - end) + values[match.captured()];
        end = match.capturedEnd();
    }
    return confinedFileName(name + content.fileName.mid(end));
}

// Only the message ID varies within an export, so if two names differ, all do.
Result<void> checkFileNames(const ExportRequest::SingleContent &content,
                            const ChannelConfig &channel, size_t messageCount)
{
    ASSIGN_OR_RETURN(const QString first, fileNameFor(content, channel, 1));
    if (messageCount > 1 && first == *fileNameFor(content, channel, 2)) {
        return Error{
            ErrorCode::Invalid,
            u"All messages would get the file name %1. Add ${messageId} to it"_s.arg(first)};
    }
    return {};
}

// The user has not chosen this very file, which may be all that is left of another message. Equal
// content is accepted, so that an interrupted export can be repeated.
Result<void> checkNothingIsReplaced(const QString &path, const QByteArray &content)
{
    QFile file(path);
    if (!file.exists()
        || (file.size() == content.size() && file.open(QIODevice::ReadOnly)
            && file.readAll() == content))
        return {};
    return Error{ErrorCode::Invalid,
                 u"%1 exists with other content. Choose another folder or file name"_s.arg(path)};
}

void maskForExport(Message &message, const ExportRequest &request)
{
    if (request.credentials == ExportRequest::Credentials::Included)
        return;
    for (ConnectorMessage &row : message.connectorMessages)
        maskCredentials(row);
}

struct ExportedFile
{
    QString name;
    std::variant<QByteArray, MessageDocument> content;

    Result<void> copyTo(const ByteSink &sink) const
    {
        if (const auto *bytes = std::get_if<QByteArray>(&content))
            return sink(*bytes);
        return writeDocumentLines(std::get<MessageDocument>(content),
                                  [&sink](QByteArray line) { return sink(line.append('\n')); });
    }
};

// Writes the files of an export: into a folder, into an archive, or one after another into a file.
class ExportTarget
{
public:
    ExportTarget(const ExportRequest &request, const ReservedFiles &reserved)
        : m_request(request), m_reserved(reserved), m_file(request.path, FileAccess::OwnerOnly)
    {}

    bool isFolder() const { return m_request.writesFolder(); }

    Result<void> open()
    {
        if (!m_request.password.isEmpty() && m_request.archive != Archive::Zip)
            return Error{ErrorCode::Invalid, u"Only a ZIP archive can have a password"_s};
        RETURN_IF_ERROR(m_reserved.checkTarget(m_request.path, m_request.existing));
        if (isFolder())
            return createFolders(m_request.path, FileAccess::OwnerOnly);
        if (const auto opened = m_file.open(); !opened || m_request.archive == Archive::None)
            return opened;
        return m_archive.emplace(m_file).open(m_request.archive, m_request.password);
    }

    Result<void> write(const ExportedFile &file)
    {
        if (m_archive)
            return addToArchive(file);
        if (!isFolder())
            return file.copyTo([this](QByteArrayView bytes) { return m_file.write(bytes); });
        const auto &content = std::get<QByteArray>(file.content);
        const QString path = QDir(m_request.path).filePath(file.name);
        RETURN_IF_ERROR(m_reserved.check(QFile::encodeName(path)));
        RETURN_IF_ERROR(checkNothingIsReplaced(path, content));
        return writeFileAtomically(path, content, FileAccess::OwnerOnly);
    }

    Result<void> commit()
    {
        RETURN_IF_ERROR(m_archive ? m_archive->close() : Result<void>());
        return isFolder() ? Result<void>() : m_file.commit();
    }

private:
    using Archive = ExportRequest::Archive;

    // The header has the size, and the content may not fit in memory, so it is produced twice.
    Result<void> addToArchive(const ExportedFile &file)
    {
        qint64 size = 0;
        Result<void> state = file.copyTo([&size](QByteArrayView bytes) {
            size += bytes.size();
            return Result<void>();
        });
        if (state)
            state = m_archive->beginFile(file.name, size);
        if (state)
            state = file.copyTo([this](QByteArrayView bytes) { return m_archive->write(bytes); });
        return state;
    }

    const ExportRequest &m_request;
    const ReservedFiles &m_reserved;
    AtomicFile m_file;
    std::optional<ArchiveWriter> m_archive;
};

// Fails with NotFound if the message lacks the content.
Result<ExportedFile> exportContent(MessageCursor &messages, const ExportRequest &request,
                                   const ChannelConfig &channel)
{
    ASSIGN_OR_RETURN(Message message, messages.next());
    if (const QString damage = message.damage(); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, damage};
    maskForExport(message, request);
    const auto &rows = message.connectorMessages;
    const auto row = std::find_if(rows.begin(), rows.end(), [&request](const ConnectorMessage &m) {
        return m.metaDataId == request.content->connector;
    });
    const std::optional<QByteArray> content = row == rows.end()
        ? std::nullopt
        : contentOf(*row, request.content->type);
    if (!content)
        return Error{ErrorCode::NotFound, u"the content is not stored"_s};
    ASSIGN_OR_RETURN(const QString name, fileNameFor(*request.content, channel, message.messageId));
    return ExportedFile{name, *content};
}

// The name has neither the message's ID nor its channel, which would lead back to the patient.
// Fails with NotFound unless the message has Raw content that can be de-identified.
Result<ExportedFile> exportDeidentified(MessageCursor &messages, MessageDeidentifier &deidentifier,
                                        qint64 number)
{
    ASSIGN_OR_RETURN(const Message message, messages.next());
    if (const QString damage = message.damage(); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, damage};

    const auto &rows = message.connectorMessages;
    const auto source = std::ranges::find(rows, sourceMetaDataId, &ConnectorMessage::metaDataId);
    if (source == rows.end() || !source->raw)
        return Error{ErrorCode::NotFound, u"the content is not stored"_s};
    const Result<QByteArray> content = deidentifier.deidentify(source->raw->data);
    if (!content)
        return Error{ErrorCode::NotFound, content.error().message};

    const QString suffix = content->startsWith('<') ? u"xml"_s : u"hl7"_s;
    return ExportedFile{u"message-%1.%2"_s.arg(number, 4, 10, QLatin1Char('0')).arg(suffix),
                        *content};
}

Error nothingToExport(const ExportRequest &request)
{
    if (request.isDeidentified())
        return {ErrorCode::NotFound,
                u"None of the selected messages can be de-identified. Their Raw content must be "
                "HL7 v2, without missing or extra separators and line breaks"_s};
    if (request.content->connector == sourceMetaDataId)
        return {ErrorCode::NotFound,
                u"None of the selected messages has this content at its source. "
                "Choose a destination as the connector"_s};
    return {ErrorCode::NotFound,
            u"None of the selected messages has this content at connector %1"_s.arg(
                request.content->connector)};
}

Result<ExportedFile> exportDocument(MessageCursor &messages, MessageReader &reader,
                                    const ExportRequest &request)
{
    const MessageId id = messages.nextId();
    ASSIGN_OR_RETURN(MessageDocument document, nextDocument(messages, reader));
    if (const QString damage = document.message.damage(); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, damage};
    maskForExport(document.message, request);
    if (request.format == ExportRequest::Format::Oie) {
        for (Attachment &attachment : document.attachments) {
            if (attachment.streamed) {
                ASSIGN_OR_RETURN(attachment, loadIntoMemory(attachment));
            }
        }
        return ExportedFile{u"%1.xml"_s.arg(id), messageToXml(document)};
    }
    return ExportedFile{u"%1.messages"_s.arg(id), std::move(document)};
}

} // namespace

static Result<MessageDocument> withAttachments(Message message, MessageReader &reader)
{
    MessageDocument document;
    for (const AttachmentInfo &info : message.attachments) {
        Result<Attachment> attachment = reader.attachment(message.channelId, message.messageId,
                                                          info.id);
        if (attachment && attachment->streamed) { // Damage must be known before any is written.
            const auto discard = [](QByteArrayView) { return Result<void>(); };
            if (const Result<void> read = attachment->streamed->copyTo(discard); !read)
                attachment = read.error();
        }
        if (attachment) {
            document.attachments.push_back(std::move(*attachment));
            continue;
        }
        if (attachment.error().code != ErrorCode::Corrupt || message.connectorMessages.empty())
            return attachment.error();
        ConnectorMessage &source = message.connectorMessages.front();
        source.damage = attachment.error().message;
        source.processingError.prepend(source.damage + u'\n');
    }

    document.message = std::move(message);
    return document;
}

Result<MessageDocument> nextDocument(MessageCursor &messages, MessageReader &reader)
{
    ASSIGN_OR_RETURN(const Message message, messages.next());
    Result<MessageDocument> document = withAttachments(message, reader);
    if (document || document.error().code != ErrorCode::NotFound)
        return document;

    // A repair may have replaced its attachments since its page was read.
    ASSIGN_OR_RETURN(Message current, reader.load(message.channelId, message.messageId));
    return withAttachments(std::move(current), reader);
}

QString confinedFileName(QString name)
{
    name.replace(QLatin1Char('/'), QLatin1Char('_')).replace(QChar(), QLatin1Char('_'));
    return name == "."_L1 || name == ".."_L1 ? u"_"_s : name;
}

Result<ExportOutcome> MessageFiles::exportMessages(const ExportRequest &request,
                                                   const JobControl &control)
{
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    const bool hasSeveralChannels = request.messages.size() > 1;
    std::vector<ChannelConfig> channels;
    std::vector<std::vector<MessageId>> ids; // For each of `channels`.
    qint64 total = 0;
    for (const MessageSelection &selection : request.messages) {
        ASSIGN_OR_RETURN(ChannelConfig channel, m_channels.config(selection.query.channelId));
        const Result<std::vector<MessageId>> found = selectMessages(*reader, selection, control);
        if (hasSeveralChannels && !found && found.error().code == ErrorCode::NotFound)
            continue; // The channel has never been deployed.
        RETURN_IF_ERROR(found);
        if (request.content && !request.isDeidentified())
            RETURN_IF_ERROR(checkFileNames(*request.content, channel, found->size()));
        total += std::ssize(ids.emplace_back(*found));
        channels.push_back(std::move(channel));
    }
    ExportTarget target(request, m_reserved);
    RETURN_IF_ERROR(target.open());

    qint64 written = 0;
    qint64 looked = 0;
    qint64 damaged = 0;
    MessageDeidentifier deidentifier(QRandomGenerator::system()->generate64());
    const auto nextFile = [&](const ChannelConfig &channel,
                              MessageCursor &messages) -> Result<ExportedFile> {
        if (request.isDeidentified())
            return exportDeidentified(messages, deidentifier, written + 1);

        ASSIGN_OR_RETURN(ExportedFile file,
                         request.content ? exportContent(messages, request, channel)
                                         : exportDocument(messages, *reader, request));
        if (hasSeveralChannels) // Their message IDs repeat.
            file.name.prepend(confinedFileName(channel.name) + u'-');
        return file;
    };
    for (const auto &[channel, ofChannel] : std::views::zip(channels, ids)) {
        for (MessageCursor messages(*reader, channel.id, ofChannel); !messages.atEnd();) {
            if (!control.checkpoint(looked++, total))
                return Error{ErrorCode::Stopped, JobControl::reason()};
            const Result<ExportedFile> exported = nextFile(channel, messages);
            if (exported) {
                RETURN_IF_ERROR(target.write(*exported));
                ++written;
            } else if (exported.error().code == ErrorCode::Corrupt) {
                ++damaged;
            } else if (exported.error().code != ErrorCode::NotFound) { // It may have been deleted.
                return exported.error();
            }
            if (target.isFolder()) // These files remain if the job is canceled.
                control.setCount(written);
        }
    }
    if ((request.content || request.isDeidentified()) && total > 0 && written + damaged == 0)
        return nothingToExport(request);
    RETURN_IF_ERROR(target.commit());
    control.setCount(written);
    if (damaged > 0) {
        return Error{
            ErrorCode::Corrupt,
            u"%1 messages were exported, and %2 were left out because they are damaged. Check the workspace to list them."_s
                .arg(written)
                .arg(damaged)};
    }
    return ExportOutcome{written, total - written};
}

Result<JobOutcome> MessageFiles::importMessages(const ChannelId &channelId,
                                                const QStringList &files, const QString &password,
                                                const JobControl &control)
{
    Result<JobOutcome> outcome = importWith(channelId, control, [&](MessageImport &import) {
        return import.addFiles(files, password);
    });
    if (outcome)
        control.setCount(outcome->done);
    return outcome;
}

Result<JobOutcome> MessageFiles::importWith(
    const ChannelId &channelId, const JobControl &control,
    const std::function<Result<void>(MessageImport &)> &feed)
{
    ASSIGN_OR_RETURN(const ChannelConfig channel, m_channels.config(channelId));
    if (!StorageSettings::forMode(channel.storageMode).enabled)
        return Error{ErrorCode::Invalid, u"Channel \"%1\" stores no messages"_s.arg(channel.name)};
    // Two imports at once would not see each other's messages, and so could both add the same one.
    if (const std::lock_guard lock(m_mutex); !m_importing.insert(channelId).second)
        return Error{
            ErrorCode::Busy,
            u"Messages are being imported into channel \"%1\" already"_s.arg(channel.name)};
    const auto release = qScopeGuard([&] {
        const std::lock_guard lock(m_mutex);
        m_importing.erase(channelId);
    });
    if (!m_deployments.channel(channelId)) // A deployed channel keeps its own columns.
        RETURN_IF_ERROR(m_store.openChannel(channelId, channel.metaDataColumns));

    MessageImport import(channel, m_store, m_spool, m_archiveKeys, control);
    RETURN_IF_ERROR(import.begin());
    const Result<void> fed = feed(import);
    const JobOutcome outcome = import.finish();
    if (fed)
        return outcome;
    control.setCount(outcome.done);
    return fed.error();
}

} // namespace millrace
