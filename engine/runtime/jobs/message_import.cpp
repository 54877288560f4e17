// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/message_import.h"

#include "engine/base/literals.h"
#include "engine/channel/attachment/token_text.h"
#include "engine/channel/metadata_columns.h"
#include "engine/channel_xml/message_xml.h"
#include "engine/model/message/imported_message.h"
#include "engine/runtime/jobs/message_archive.h"
#include "engine/store/message_cursor.h"

#include <QBuffer>
#include <QCollator>
#include <QDirIterator>
#include <QFile>

namespace millrace {

namespace {

constexpr size_t maxPendingImports = 100; // Submitted to the store but not yet awaited.

// Parses a message that OIE exported, or a line that Millrace wrote.
Result<std::optional<MessageDocument>> parseRecord(const QByteArray &record,
                                                   const ArchiveKeys &archiveKeys,
                                                   DocumentLineReader &lines)
{
    if (record.startsWith('<')) {
        ASSIGN_OR_RETURN(MessageDocument document, messageFromXml(record));
        return std::optional(std::move(document));
    }
    ASSIGN_OR_RETURN(const QByteArray plain, archiveKeys.decryptText(record));
    return lines.read(plain);
}

// Names usually contain the message ID, so numbers in them are compared by value.
QStringList filesBelow(const QString &folder)
{
    QStringList files;
    for (QDirIterator entry(folder, QDir::Files, QDirIterator::Subdirectories); entry.hasNext();)
        files += entry.next();
    QCollator order{QLocale(QLocale::English)};
    order.setNumericMode(true);
    std::sort(files.begin(), files.end(), std::cref(order));
    return files;
}

// OIE exports attachments only on request, and leaves their tokens in the content either way.
qint64 countMissingAttachments(const MessageDocument &document)
{
    QSet<QString> missing;
    for (const ConnectorMessage &row : document.message.connectorMessages) {
        for (const std::optional<Content> *content : {&row.raw, &row.encoded, &row.sent}) {
            for (const AttachmentToken &token : tokensIn(content->value_or(Content()).data)) {
                if (token.isLocal() && !token.isDicom())
                    missing.insert(token.id);
            }
        }
    }
    for (const Attachment &attachment : document.attachments)
        missing.remove(attachment.id);
    return missing.size();
}

bool hasRawContent(const Message &message)
{
    return std::ranges::any_of(message.connectorMessages, [](const ConnectorMessage &row) {
        return row.isSource() && row.raw;
    });
}

} // namespace

Result<void> MessageImport::begin()
{
    ASSIGN_OR_RETURN(const auto known, m_store.openReader()->importedMessages(m_channel.id));
    for (const ImportedMessage &message : known)
        m_known.emplace(message.importId, message);
    return {};
}

Result<void> MessageImport::addFiles(const QStringList &paths, const QString &password)
{
    QStringList files;
    for (const QString &path : paths)
        files += QFileInfo(path).isDir() ? filesBelow(path) : QStringList(path);
    for (const QString &path : files)
        m_bytesInAll += QFileInfo(path).size();
    Result<void> read;
    for (qsizetype i = 0; i < files.size() && read && !m_control.isStopped(); ++i) {
        read = readFile(files[i], password);
        m_bytesRead += QFileInfo(files[i]).size();
    }
    return read;
}

JobOutcome MessageImport::finish()
{
    submitLast(Durability::Durable); // This also syncs all earlier batches.
    waitUntilPending(0);

    if (m_control.isStopped())
        m_outcome.abortReason = JobControl::reason();
    return m_outcome;
}

Result<void> MessageImport::readFile(const QString &path, const QString &password)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, u"%1 can't be read: %2"_s.arg(path, file.errorString())};
    if (!isArchive(file))
        return readMessages(file, path, file);
    Result<void> stored;
    const auto visit = [&](const QString &name, QByteArray content) {
        QBuffer input(&content);
        input.open(QIODevice::ReadOnly);
        stored = readMessages(input, u"%1, %2"_s.arg(path, name), file);
        return stored && !m_control.isStopped();
    };
    if (const Result<void> unpacked = readArchive(file, password, visit); !unpacked)
        m_outcome.addFailure(0, u"%1 can't be unpacked: %2"_s.arg(path, unpacked.error().message));
    return stored;
}

// `input` is `file` or a part of it.
Result<void> MessageImport::readMessages(QIODevice &input, const QString &name,
                                         const QIODevice &file)
{
    if (input.peek(3) == "\xef\xbb\xbf") // A byte order mark.
        input.seek(3);
    if (isAtMessageList(input))
        return readList(input, name, file);
    for (qint64 line = 1;
         !input.atEnd() && m_control.checkpoint(m_bytesRead + file.pos(), m_bytesInAll);) {
        const QString position = u"%1, line %2: "_s.arg(name, QString::number(line));
        QByteArray record = input.readLine();
        if (record.startsWith('<'))
            record = readMessageLines(record, input);
        line += record.count('\n');
        record = record.trimmed();
        if (record.isEmpty())
            continue;
        RETURN_IF_ERROR(store(record, position));
    }
    if (const Result<void> ended = m_lines.finish(); !ended && !m_control.isStopped())
        m_outcome.addFailure(0, u"%1: %2"_s.arg(name, ended.error().message));
    return {};
}

// The REST API lists the newest message first.
Result<void> MessageImport::readList(QIODevice &input, const QString &name, const QIODevice &file)
{
    const std::vector<ListedMessage> listed = findListedMessages(input);
    qint64 bytes = 0;
    for (const ListedMessage &message : listed) {
        if (!m_control.checkpoint(m_bytesRead + (&input == &file ? bytes : file.pos()),
                                  m_bytesInAll))
            break;
        input.seek(message.offset);
        RETURN_IF_ERROR(store(input.read(message.size),
                              u"%1, message %2: "_s.arg(name, QString::number(message.id))));
        bytes += message.size;
    }
    return {};
}

Result<void> MessageImport::store(const QByteArray &record, const QString &position)
{
    Result<std::optional<MessageDocument>> parsed = parseRecord(record, m_archiveKeys, m_lines);
    if (!parsed) {
        m_outcome.addFailure(0, position + parsed.error().message);
        return {};
    }
    return *parsed ? add(std::move(**parsed), position) : Result<void>();
}

ImportedMessage MessageImport::originOf(const MessageDocument &document) const
{
    const Message &message = document.message;
    return {0, message.importId.value_or(message.messageId), message.receivedDate,
            message.channelId == m_channel.id ? ChannelId() : message.channelId, document.serverId};
}

// An ID alone identifies nothing: every server counts from 1, and so does a channel that was
// deleted and created again.
const ImportedMessage *MessageImport::find(const MessageDocument &document) const
{
    const ImportedMessage origin = originOf(document);
    const auto [first, last] = m_known.equal_range(origin.importId);
    const auto found = std::find_if(first, last, [&](const auto &entry) {
        const ImportedMessage &known = entry.second;
        // The export of an imported message does not name the channel that it first came from.
        return known.receivedDate == origin.receivedDate
            && (known.channelId == origin.channelId || document.message.importId)
            && (known.serverId == origin.serverId || known.serverId.isEmpty()
                || origin.serverId.isEmpty());
    });
    return found == last ? nullptr : &found->second;
}

bool MessageImport::contains(const MessageDocument &document) const
{
    return find(document) != nullptr;
}

// The pruner archives a message again after it has removed the content, and that archive may have
// been imported first.
Result<bool> MessageImport::lacksContentOf(MessageId id, const Message &offered)
{
    const StorageSettings storage = StorageSettings::forMode(m_channel.storageMode);
    if (!storage.enabled || !storage.storeRaw || !hasRawContent(offered))
        return false;

    if (!m_reader)
        m_reader = m_store.openReader();
    const auto load = [&] {
        const auto parts = MessageCursor::Parts::only({ContentType::Raw});
        return MessageCursor(*m_reader, m_channel.id, {&id, 1}, parts).next();
    };
    Result<Message> stored = load();
    const auto isMissing = [&stored] {
        return !stored && stored.error().code == ErrorCode::NotFound;
    };
    if (isMissing()) { // This run may just have added it.
        submitLast(Durability::Durable);
        waitUntilPending(0);
        stored = load();
    }
    if (isMissing())
        return false;
    RETURN_IF_ERROR(stored);
    return !hasRawContent(*stored);
}

Result<void> MessageImport::add(MessageDocument document, const QString &position)
{
    if (const ImportedMessage *known = find(document)) {
        ASSIGN_OR_RETURN(const bool lacksContent, lacksContentOf(known->id, document.message));
        if (lacksContent) {
            m_outcome.addFailure(
                0,
                position
                    + u"It is stored without content as message %1. Delete that message, "
                      "and import this one again."_s.arg(known->id));
        } else {
            ++m_outcome.skipped;
        }
        return {};
    }

    ASSIGN_OR_RETURN(const MessageId id, m_store.nextMessageId(m_channel.id));
    ImportedMessage origin = originOf(document);
    origin.id = id;
    m_known.emplace(origin.importId, origin);

    Message &message = document.message;
    message.messageId = id;
    for (ConnectorMessage &row : message.connectorMessages) {
        row.messageId = id;
        labelIfUnfinished(row);
        castMetaDataColumns(row, m_channel.metaDataColumns); // The original channel's may differ.
    }
    StorageSettings storage = StorageSettings::forMode(m_channel.storageMode);
    storage.encryption = m_channel.encryption;
    WriteBatch batch(m_channel.id, storage);
    batch.importMessage(message, document.attachments, origin.importId, origin.channelId,
                        origin.serverId);
    submitLast(Durability::Relaxed);
    m_last.emplace(Entry{position, !origin.channelId.isEmpty(), countMissingAttachments(document)},
                   std::move(batch));
    waitUntilPending(maxPendingImports);
    return {};
}

Result<void> MessageImport::remove(MessageId id)
{
    RETURN_IF_ERROR(m_store.removeMessages({m_channel.id, {id}}));
    std::erase_if(m_known, [id](const auto &entry) { return entry.second.id == id; });
    return {};
}

void MessageImport::submitLast(Durability durability)
{
    if (m_last)
        m_pending.emplace_back(m_last->first,
                               m_store.submit(std::move(m_last->second), durability));
    m_last.reset();
}

void MessageImport::waitUntilPending(size_t count)
{
    for (; m_pending.size() > count; m_pending.pop_front()) {
        const auto &[entry, ticket] = m_pending.front();
        if (const Result<void> stored = m_store.wait(ticket); stored) {
            ++m_outcome.done;
            m_outcome.foreign += entry.isForeign;
            m_outcome.missingAttachments += entry.missingAttachments;
        } else {
            m_outcome.addFailure(0, entry.position + stored.error().message);
        }
    }
}

} // namespace millrace
