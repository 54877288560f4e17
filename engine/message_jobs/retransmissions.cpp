// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/retransmissions.h"

#include "engine/channel/attachment/token_text.h"
#include "engine/channel/response_selector.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace millrace {

namespace {

// Each message has its own attachment tokens, so those are left out. Empty without Raw content.
QByteArray digestOfRaw(const Message &message)
{
    if (message.connectorMessages.empty() || !message.connectorMessages.front().raw)
        return {};
    const QByteArray &raw = message.connectorMessages.front().raw->data;
    QCryptographicHash hash(QCryptographicHash::Sha256);
    qsizetype from = 0;
    for (const AttachmentToken &token : tokensIn(raw)) {
        if (!token.isLocal() || !token.hasGeneratedId())
            continue;
        hash.addData(QByteArrayView(raw).sliced(from, token.start - from));
        from = token.start + token.size;
    }
    hash.addData(QByteArrayView(raw).sliced(from));
    return hash.result();
}

} // namespace

bool wasAnsweredWithError(const Message &message, const ChannelConfig &channel)
{
    if (message.originalId || message.importId || message.connectorMessages.empty()
        || message.connectorMessages.front().sendAttempts == 0)
        return false;
    const ConnectorMessage &source = message.connectorMessages.front();
    if (source.response) {
        // A response that a script has written has the status SENT whatever it says.
        static const QRegularExpression nack(uR"([\r\n]MSA.[AC][ER]\b)"_s);
        return source.response->status == MessageStatus::Error
            || QString::fromLatin1(source.response->message).contains(nack);
    }
    const ResponseKind kind = responseKind(SourceSettings::from(channel.source.properties));
    return kind == ResponseKind::DeliveryStatus
        || (kind == ResponseKind::SourceStatus && source.status == MessageStatus::Error);
}

Result<std::vector<Message>> Retransmissions::find(const Message &message)
{
    std::vector<Message> equal;
    const QByteArray digest = digestOfRaw(message);
    if (digest.isEmpty())
        return equal;
    RETURN_IF_ERROR(readAround(message.messageId));
    for (const MessageId id : m_byDigest[digest]) {
        if (id == message.messageId || std::abs(id - message.messageId) > reach)
            continue;
        Result<Message> other = m_reader.load(m_channelId, id);
        if (!other && other.error().code == ErrorCode::NotFound)
            continue;
        RETURN_IF_ERROR(other);
        ASSIGN_OR_RETURN(const bool isEqual, haveSameAttachments(message, *other));
        if (isEqual && !other->importId)
            equal.push_back(std::move(*other));
    }
    return equal;
}

Result<void> Retransmissions::readAround(MessageId id)
{
    constexpr int blockSize = 1000;
    for (MessageId start = std::max<MessageId>(0, id - reach) / blockSize * blockSize;
         start <= id + reach; start += blockSize) {
        const MessageId end = start + blockSize;
        MessageId &unread = m_unread.try_emplace(start, start).first->second;
        if (unread >= end)
            continue;
        ASSIGN_OR_RETURN(std::vector<MessageId> ids, m_reader.ids(m_channelId, unread, blockSize));
        const bool isComplete = !ids.empty() && ids.back() >= end - 1;
        std::erase_if(ids, [end](MessageId each) { return each >= end; });
        RETURN_IF_ERROR(addDigests(ids));
        if (!isComplete) { // The sender may still add to it.
            unread = ids.empty() ? unread : ids.back() + 1;
            break;
        }
        unread = end;
    }
    return {};
}

Result<void> Retransmissions::addDigests(std::span<const MessageId> ids)
{
    constexpr qint64 bytesPerRead = 16 << 20;
    std::vector<ContentType> omitted;
    for (int type = int(ContentType::Raw) + 1; type <= int(ContentType::EarlierAttempts); ++type)
        omitted.push_back(ContentType(type));
    while (!ids.empty()) {
        ASSIGN_OR_RETURN(const auto messages,
                         m_reader.loadBatch(m_channelId, ids, omitted, bytesPerRead));
        for (const Result<Message> &message : messages) {
            if (message)
                m_byDigest[digestOfRaw(*message)].insert(message->messageId);
        }
        ids = ids.subspan(messages.size());
    }
    return {};
}

// Streamed attachments are too large to compare, and count as different.
Result<bool> Retransmissions::haveSameAttachments(const Message &first, const Message &second) const
{
    const auto contentsOf = [this](const Message &message) -> Result<QByteArrayList> {
        QByteArrayList contents;
        for (const AttachmentToken &token : tokensIn(message.connectorMessages.front().raw->data)) {
            if (std::ranges::count(message.attachments, token.id, &AttachmentInfo::id) == 0) {
                contents += token.id.toUtf8();
                continue;
            }
            ASSIGN_OR_RETURN(const Attachment attachment,
                             m_reader.attachment(m_channelId, message.messageId, token.id));
            contents += attachment.streamed ? token.id.toUtf8() : attachment.content;
        }
        return contents;
    };
    if (digestOfRaw(second).isEmpty()) // It has been pruned since it was read.
        return false;
    // The pixel data of DICOM are attachments without tokens, but the header identifies them.
    ASSIGN_OR_RETURN(const QByteArrayList ofFirst, contentsOf(first));
    ASSIGN_OR_RETURN(const QByteArrayList ofSecond, contentsOf(second));
    return ofFirst == ofSecond;
}

} // namespace millrace
