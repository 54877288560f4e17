// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/attachment_tokens.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/channel/attachment/attachment_handler.h"
#include "engine/channel/attachment/streamed_content.h"
#include "engine/channel/compiled_channel.h"
#include "engine/datatype/dicom/dicom_file.h"
#include "engine/datatype/dicom/dicom_pixel_data.h"

#include <QUuid>

#include <algorithm>
#include <set>

namespace millrace {

namespace {

Error missingAttachment()
{
    return {ErrorCode::Corrupt, u"An attachment of the message is missing from the database"_s};
}

// Pixel data leaves no token, but the header of an image still describes it (PS3.3, C.7.6.3).
bool lacksPixelData(const QByteArray &base64)
{
    constexpr quint32 bitsStored = 0x00280101, pixelDataProviderUrl = 0x00287fe0;
    const QByteArray bytes = QByteArray::fromBase64(base64);
    const auto file = readDicom(bytes);
    return file && findDicomElement(file->data, bitsStored)
        && !findDicomElement(file->data, DicomTag::pixelData)
        && !findDicomElement(file->data, pixelDataProviderUrl);
}

Result<bool> wasRouted(MessageReader &reader, const MessageOrigin &from, const MessageOrigin &to)
{
    MessageQuery query;
    query.channelId = to.channelId;
    query.ids = {to.messageId};
    query.routedFrom = from;
    const Result<std::vector<MessageId>> found = reader.findIds(query);
    if (!found)
        return found.error();
    return !found->empty();
}

// Returns whether `token` names a stored attachment of a message that `message` was routed to or
// from. Nothing else vouches for the tokens in a channel's response, or those that 1.0 routed.
Result<bool> namesLinkedAttachment(MessageReader &reader, const AttachmentToken &token,
                                   const MessageOrigin &message)
{
    const auto stored = reader.attachments(token.channelId, token.messageId);
    if (!stored && stored.error().code != ErrorCode::NotFound)
        return stored.error();
    if (!stored || std::ranges::count(*stored, token.id, &AttachmentInfo::id) == 0)
        return false;
    const MessageOrigin owner{token.channelId, token.messageId};
    const Result<bool> isTarget = wasRouted(reader, message, owner);
    return !isTarget || *isTarget ? isTarget : wasRouted(reader, owner, message);
}

} // namespace

Result<QByteArray> Reattacher::replaceTokens(const QByteArray &text, Reattach what,
                                             Streamed streamed)
{
    return replaceInSetting({{}, {}, text, {}}, {}, what, streamed);
}

// One pass, so that inserted content is never searched for tokens.
Result<QByteArray> Reattacher::replaceInSetting(const PropertyTree &setting,
                                                SpelledTokens byTemplate, Reattach what,
                                                Streamed streamed)
{
    const QByteArray &text = setting.text;
    const QSet<qsizetype> marked = templateTokensOf(setting);
    // Without marks, the template built its tokens in variables, or version 1.0 rendered it.
    if (!marked.isEmpty())
        byTemplate = {};
    const auto isConfirmedByStore = [this](const AttachmentToken &token) -> Result<bool> {
        if (m_trust.namesThisMessage(token))
            return namesOwnAttachment(token);
        // A peer could predict an ID that was not generated.
        if (!m_parts.storage.enabled || QUuid::fromString(token.id).isNull())
            return false;
        return namesLinkedAttachment(reader(), token, {m_parts.config.id, m_message.messageId});
    };
    QByteArray replaced;
    qsizetype done = 0, index = 0;
    for (const AttachmentToken &token : tokensIn(text)) {
        const Result<bool> isValid = marked.contains(index++)
                || m_trust.isGenuine(token, byTemplate)
            ? true
            : isConfirmedByStore(token);
        if (!isValid)
            return isValid.error();
        if (!*isValid) {
            m_distrusted += token.text();
            continue;
        }
        if (token.isDicom() && (m_dicom == Dicom::Keep || what == Reattach::AbsoluteTokens))
            continue;
        const Result<QByteArray> content = token.isDicom() ? wholeDicom()
                                                           : replacement(token, what, streamed);
        if (!content)
            return content.error();
        replaced += QByteArrayView(text).sliced(done, token.start - done);
        Budget::charge(content->size());
        replaced += *content;
        done = token.start + token.size;
    }
    if (done == 0)
        return text;
    replaced += QByteArrayView(text).sliced(done);
    return replaced;
}

bool Reattacher::hasLeftUnknownToken() const
{
    return !m_distrusted.isEmpty() && !literalTokensOf(m_message).contains(m_distrusted);
}

std::vector<Attachment> Reattacher::split(const QByteArray &text) const
{
    std::vector<Attachment> parts;
    qsizetype done = 0;
    for (auto token = m_streamed.empty() ? std::nullopt : findAttachmentToken(text); token;
         token = findAttachmentToken(text, token->start + token->size)) {
        const auto found = m_streamed.find(text.mid(token->start, token->size));
        if (found == m_streamed.end())
            continue;
        if (token->start > done)
            parts.push_back({{}, {}, text.mid(done, token->start - done)});
        parts.push_back(found->second);
        done = token->start + token->size;
    }
    if (done < text.size() || parts.empty())
        parts.push_back({{}, {}, text.mid(done)});
    return parts;
}

// Merges the extracted pixel data into the encoded header, or the raw one if there is none.
Result<QByteArray> Reattacher::wholeDicom()
{
    const QString dicom = u"DICOM"_s;
    const auto isDicom = [&dicom](const std::optional<Content> &content) {
        return content && content->dataType == dicom;
    };
    const Content *header = isDicom(m_message.encoded) ? &*m_message.encoded
        : isDicom(m_message.raw)                       ? &*m_message.raw
                                                       : nullptr;
    if (!header)
        return m_message.raw ? m_message.raw->data : QByteArray();
    if (!m_parts.storage.enabled)
        return header->data;
    auto stored = reader().attachments(m_parts.config.id, m_message.messageId);
    if (!stored)
        return stored.error();
    std::erase_if(*stored, [&dicom](const AttachmentInfo &info) {
        return info.type != dicom || info.isStreamed;
    });
    const bool storesPixels = m_parts.storage.storeAttachments
        && m_parts.config.attachmentHandler.type == dicom;
    if (storesPixels && stored->empty() && lacksPixelData(header->data))
        return missingAttachment();
    if (stored->empty())
        return header->data;
    std::sort(stored->begin(), stored->end(), [](const AttachmentInfo &a, const AttachmentInfo &b) {
        return a.id < b.id;
    }); // F1-, F2-
    std::vector<QByteArray> pieces;
    for (const AttachmentInfo &info : *stored) {
        if (storesPixels && info.id.startsWith(u'F')
            && info.id.section(u'-', 0, 0).mid(1).toULongLong() > pieces.size())
            return missingAttachment(); // Fragments are numbered from 0.
        auto attachment = reader().attachment(m_parts.config.id, m_message.messageId, info.id);
        if (!attachment)
            return attachment.error();
        Budget::addInput(attachment->content.size());
        pieces.push_back(std::move(attachment->content));
    }
    const auto bytes = dicomFromBase64(header->data);
    if (!bytes)
        return bytes.error();
    const auto whole = putPixelData(*bytes, std::move(pieces));
    if (!whole)
        return whole.error();
    return whole->toBase64();
}

MessageReader &Reattacher::reader()
{
    if (!m_reader)
        m_reader = m_parts.store->openReader();
    return *m_reader;
}

Result<bool> Reattacher::namesOwnAttachment(const AttachmentToken &token)
{
    if (!m_parts.storage.enabled)
        return false;
    if (!m_own) {
        auto stored = reader().attachments(m_parts.config.id, m_message.messageId);
        if (!stored)
            return stored.error();
        m_own = std::move(*stored);
    }
    return std::ranges::find(*m_own, token.id, &AttachmentInfo::id) != m_own->end();
}

Result<QByteArray> Reattacher::replacement(const AttachmentToken &token, Reattach what,
                                           Streamed streamed)
{
    const ChannelId &channelId = token.isLocal() ? m_parts.config.id : token.channelId;
    const MessageId messageId = token.isLocal() ? m_message.messageId : token.messageId;
    if (what == Reattach::AbsoluteTokens || (what == Reattach::LocalContents && !token.isLocal())) {
        const QByteArray absolute = absoluteAttachmentToken(channelId, messageId, token.id);
        m_madeAbsolute.insert(QString::fromUtf8(absolute));
        return absolute;
    }
    // In Disabled mode every message has ID 1, which may belong to an older, stored message.
    if (token.isLocal() && !m_parts.storage.enabled)
        return QByteArray();
    Result<Attachment> attachment = reader().attachment(channelId, messageId, token.id);
    if (attachment && attachment->streamed && streamed == Streamed::Token) {
        const QByteArray left = token.isLocal()
            ? localAttachmentToken(token.id)
            : absoluteAttachmentToken(channelId, messageId, token.id);
        m_streamed[left] = std::move(*attachment);
        return left;
    }
    attachment = loadIntoMemory(std::move(attachment), m_parts.budget);
    Budget::check();
    if (attachment) {
        // A message can repeat a token, but the attachment counts as input only once.
        if (const QByteArray key = absoluteAttachmentToken(channelId, messageId, token.id);
            !m_loaded.contains(key)) {
            m_loaded.insert(key);
            Budget::addInput(attachment->content.size());
        }
        return m_parts.attachmentHandler->outbound(std::move(attachment->content));
    }
    if (attachment.error().code != ErrorCode::NotFound)
        return attachment.error();
    // OIE drops every unknown token, but a generated ID shows that there was content.
    const bool isDiscarded = channelId == m_parts.config.id && !m_parts.storage.storeAttachments;
    if (isDiscarded || QUuid::fromString(token.id).isNull())
        return QByteArray();
    return missingAttachment();
}

Result<std::vector<Attachment>> restoreAttachments(const CompiledChannel &parts,
                                                   MessageId messageId, const ValueMap &sourceMap,
                                                   QByteArray &raw)
{
    const std::unique_ptr<MessageReader> reader = parts.store->openReader();
    const Result<std::vector<AttachmentInfo>> stored = reader->attachments(parts.config.id,
                                                                           messageId);
    if (!stored)
        return stored.error();
    std::set<QString> named;
    for (auto token = findAttachmentToken(raw); token;
         token = findAttachmentToken(raw, token->start + token->size)) {
        if (token->isLocal())
            named.insert(token->id);
    }
    std::vector<Attachment> others;
    for (const AttachmentInfo &info : *stored) {
        if (named.contains(info.id) && !info.isStreamed)
            continue;
        Result<Attachment> attachment = reader->attachment(parts.config.id, messageId, info.id);
        if (!attachment)
            return attachment.error();
        others.push_back(std::move(*attachment));
    }
    ConnectorMessage original;
    original.messageId = messageId;
    original.sourceMap = sourceMap;
    Result<QByteArray> whole = Reattacher(parts, original, Reattacher::Dicom::Keep)
                                   .replaceTokens(raw, Reattach::LocalContents,
                                                  Reattacher::Streamed::Token);
    if (!whole)
        return whole.error();
    raw = std::move(*whole);
    return others;
}

} // namespace millrace
