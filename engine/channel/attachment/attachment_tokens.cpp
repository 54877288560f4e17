// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/attachment_tokens.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/channel/attachment/attachment_handler.h"
#include "engine/channel/attachment/streamed_content.h"
#include "engine/channel/compiled_channel.h"
#include "engine/datatype/dicom/dicom_pixel_data.h"
#include "engine/datatype/dicom/dicom_streaming.h"
#include "engine/model/message/run_record.h"
#include "engine/text/base64.h"

#include <algorithm>
#include <set>

namespace millrace {

namespace {

Error missingAttachment()
{
    return {
        ErrorCode::Corrupt,
        u"An attachment of the message is missing from the database, or belongs to a message that its token does not name"_s};
}

// Returns one of the two lists in which Channel Writers record the route of a message.
ValueList routeEntries(const ValueMap &sourceMap, const QString &key)
{
    if (const Value all = sourceMap.value(key + u's'); all.list())
        return *all.list();
    return ValueList(sourceMap.contains(key) ? 1 : 0, sourceMap.value(key));
}

Result<std::optional<QByteArray>> asReplacement(Result<QByteArray> content)
{
    if (!content)
        return content.error();
    return std::optional(std::move(*content));
}

} // namespace

Result<QByteArray> Reattacher::replaceTokens(const QByteArray &text, Reattach what,
                                             Streamed streamed, Dicom dicom)
{
    return replaceInSetting({{}, {}, text, {}}, what, streamed, dicom);
}

// One pass, so that inserted content is never searched for tokens.
Result<QByteArray> Reattacher::replaceInSetting(const PropertyTree &setting, Reattach what,
                                                Streamed streamed, Dicom dicom)
{
    const QByteArray &text = setting.text;
    const std::optional<QSet<qsizetype>> marked = templateTokensOf(setting);
    QByteArray replaced;
    qsizetype done = 0, index = 0;
    for (const AttachmentToken &token : tokensIn(text)) {
        const bool isFromTemplate = marked ? marked->contains(index++) : dicom == Dicom::Replace;
        if (token.isDicom() && !isFromTemplate) {
            m_warning = diagnostic("attachment-token/dicom"_code);
            continue;
        }
        ASSIGN_OR_RETURN(const auto content, replacement(token, what, streamed));
        if (!content)
            continue;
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
Result<QByteArray> Reattacher::wholeDicom(Streamed streamed)
{
    const QString dicom = u"DICOM"_s;
    const auto isDicom = [&dicom](const std::optional<Content> &content) {
        return content && content->dataType == dicom;
    };

    const Content *header = isDicom(m_message.encoded) ? &*m_message.encoded
        : isDicom(m_message.raw)                       ? &*m_message.raw
                                                       : nullptr;
    const QByteArray text = header ? header->data
        : m_message.raw            ? m_message.raw->data
                                   : QByteArray();
    if (const auto token = findAttachmentToken(text);
        token && token->isLocal() && token->size == text.size() && m_storage.enabled) {
        const Result<Attachment> file = reader().attachment(m_compiled.config.id,
                                                            m_message.messageId, token->id);
        if (file && file->type == streamedDicomFileType)
            return contentOf(ownKey(), token->id, streamed);
    }

    if (!header)
        return m_message.raw ? m_message.raw->data : QByteArray();
    if (!m_storage.enabled)
        return header->data;

    ASSIGN_OR_RETURN(auto stored, reader().attachments(m_compiled.config.id, m_message.messageId));
    for (const AttachmentInfo &info : stored) {
        if (info.isStreamed && info.type == streamedPixelDataType)
            return withStreamedPixelData(header->data, info.id, streamed);
    }

    std::erase_if(stored, [&dicom](const AttachmentInfo &info) {
        return info.type != dicom || info.isStreamed;
    });

    const bool storesPixels = m_storage.storeAttachments
        && m_compiled.config.attachmentHandler.type == dicom;
    const Content &received = isDicom(m_message.raw) ? *m_message.raw : *header;
    if (storesPixels && stored.empty() && !m_message.sourceMap.contains(arrivedWithoutPixelsKey)
        && lacksPixelData(decodeBase64(received.data)))
        return missingAttachment();
    if (stored.empty())
        return header->data;

    std::sort(stored.begin(), stored.end(), [](const AttachmentInfo &a, const AttachmentInfo &b) {
        return a.id < b.id;
    }); // F1-, F2-

    const size_t extracted = m_message.sourceMap.value(pixelFragmentsKey).toText().toUInt();
    if (storesPixels && stored.front().id.startsWith(u'F') && stored.size() < extracted)
        return missingAttachment();

    std::vector<QByteArray> pieces;
    for (const AttachmentInfo &info : stored) {
        if (storesPixels && info.id.startsWith(u'F')
            && info.id.section(u'-', 0, 0).mid(1).toULongLong() > pieces.size())
            return missingAttachment(); // Fragments are numbered from 0.
        ASSIGN_OR_RETURN(auto attachment,
                         reader().attachment(m_compiled.config.id, m_message.messageId, info.id));
        Budget::addInput(attachment.content.size());
        pieces.push_back(std::move(attachment.content));
    }

    ASSIGN_OR_RETURN(const auto bytes, dicomFromBase64(header->data));
    ASSIGN_OR_RETURN(const auto whole, putPixelData(bytes, std::move(pieces)));
    return encodeBase64(whole);
}

Result<QByteArray> Reattacher::withStreamedPixelData(const QByteArray &header, const QString &id,
                                                     Streamed streamed)
{
    ASSIGN_OR_RETURN(const QByteArray bytes, dicomFromBase64(header));
    ASSIGN_OR_RETURN(const Attachment pixels,
                     reader().attachment(m_compiled.config.id, m_message.messageId, id));
    ASSIGN_OR_RETURN(const Blob file,
                     putStreamedPixelData({bytes, pixels.streamed.value_or(Blob())}));
    const Attachment whole{Attachment::newId(), streamedDicomFileType, {}, file};
    if (streamed == Streamed::Token) {
        const QByteArray token = localAttachmentToken(whole.id);
        m_streamed[token] = whole;
        return token;
    }
    ASSIGN_OR_RETURN(const Attachment loaded, loadIntoMemory(whole, m_compiled.budget));
    Budget::addInput(loaded.content.size());
    return loaded.content;
}

MessageReader &Reattacher::reader()
{
    if (!m_reader)
        m_reader = m_compiled.store->openReader();
    return *m_reader;
}

Reattacher::MessageKey Reattacher::ownKey() const
{
    return {m_compiled.config.id, m_message.messageId};
}

// Returns this message and those that it was routed from. Only the store knows of `router`, and
// only the source map knows of channels that store nothing.
Result<std::vector<Reattacher::MessageKey>> Reattacher::route()
{
    if (m_route)
        return *m_route;

    std::vector<MessageKey> found{ownKey()};
    const ValueList channels = routeEntries(m_message.sourceMap, u"sourceChannelId"_s);
    const ValueList messages = routeEntries(m_message.sourceMap, u"sourceMessageId"_s);
    for (size_t i = std::min(channels.size(), messages.size()); i-- > 0;)
        found.emplace_back(channels[i].toText(), messages[i].toText().toLongLong());
    const auto add = [&found](const MessageKey &message) {
        if (std::ranges::count(found, message) == 0)
            found.push_back(message);
    };

    for (size_t i = m_storage.enabled ? 0 : 1; i < found.size(); ++i) {
        MessageQuery query;
        query.channelId = found[i].first;
        query.ids = {found[i].second};
        const Result<MessagePage> page = reader().find(query);
        if (!page && page.error().code != ErrorCode::NotFound)
            return page.error();
        if (!page || page->messages.empty())
            continue;
        const MessageSummary &message = page->messages.front();
        if (message.origin)
            add({message.origin->channelId, message.origin->messageId});
        if (message.originalId)
            add({query.channelId, *message.originalId});
    }

    m_route = found;
    return found;
}

Result<bool> Reattacher::isStored(const MessageKey &message, const QString &id)
{
    // In Disabled mode every message has ID 1, which may belong to an older, stored message.
    if (message == ownKey() && !m_storage.enabled)
        return false;
    if (!m_storedIds.contains(message)) {
        Budget::check();
        const auto stored = reader().attachments(message.first, message.second);
        if (!stored && stored.error().code != ErrorCode::NotFound)
            return stored.error();
        QSet<QString> &ids = m_storedIds[message];
        for (const AttachmentInfo &info : stored ? *stored : std::vector<AttachmentInfo>())
            ids.insert(info.id);
    }
    return m_storedIds[message].contains(id);
}

// Returns the message that has the attachment, if this message may use it.
Result<std::optional<Reattacher::MessageKey>> Reattacher::findOwner(const AttachmentToken &token)
{
    const MessageKey named = token.isLocal() ? ownKey()
                                             : MessageKey(token.channelId, token.messageId);
    ASSIGN_OR_RETURN(const bool exists, isStored(named, token.id));
    // A peer could guess an ID that a script has chosen.
    if (exists && (named == ownKey() || token.hasGeneratedId()))
        return std::optional(named);
    ASSIGN_OR_RETURN(const std::vector<MessageKey> upstream, route());
    for (const MessageKey &message : upstream) {
        if (!token.isLocal() && message != named)
            continue;
        ASSIGN_OR_RETURN(const bool isOwner, isStored(message, token.id));
        if (isOwner)
            return std::optional(message);
    }
    return std::optional<MessageKey>();
}

Result<std::optional<QByteArray>> Reattacher::replacement(const AttachmentToken &token,
                                                          Reattach what, Streamed streamed)
{
    const std::optional<QByteArray> unchanged;
    const bool keepsTokens = what == Reattach::AbsoluteTokens;
    if (token.isDicom() && !keepsTokens)
        return asReplacement(wholeDicom(streamed));
    if (token.isDicom() || (!token.isLocal() && what != Reattach::Contents))
        return unchanged;
    const auto absoluteIn = [&token](const MessageKey &message) {
        return std::optional(absoluteAttachmentToken(message.first, message.second, token.id));
    };
    ASSIGN_OR_RETURN(const std::optional<MessageKey> owner, findOwner(token));
    if (owner && keepsTokens)
        return absoluteIn(*owner);
    if (owner)
        return asReplacement(contentOf(*owner, token.id, streamed));

    const bool isNeverStored = !m_storage.storeAttachments
        && (token.isLocal() || token.channelId == m_compiled.config.id);
    const QString &handler = m_compiled.config.attachmentHandler.type;
    // As in OIE, extracting attachments without storing them removes them from the message.
    if (token.hasGeneratedId() && isNeverStored && !handler.isEmpty() && handler != "None"_L1)
        return keepsTokens ? absoluteIn(ownKey()) : std::optional(QByteArray());
    if (keepsTokens)
        return unchanged;
    if (token.hasGeneratedId() && !isNeverStored) {
        Error missing = missingAttachment();
        if (token.isLocal())
            missing.message +=
                u". A token that was copied from another message needs the form ${ATTACH:channelId:messageId:id}"_s;
        return missing;
    }
    m_warning = diagnostic("attachment-token/missing"_code);
    return unchanged;
}

Result<QByteArray> Reattacher::contentOf(const MessageKey &owner, const QString &id,
                                         Streamed streamed)
{
    const QByteArray absolute = absoluteAttachmentToken(owner.first, owner.second, id);
    Result<Attachment> attachment = reader().attachment(owner.first, owner.second, id);
    if (attachment && attachment->streamed && streamed == Streamed::Token) {
        const QByteArray left = owner == ownKey() ? localAttachmentToken(id) : absolute;
        m_streamed[left] = std::move(*attachment);
        return left;
    }
    attachment = loadIntoMemory(std::move(attachment), m_compiled.budget);
    Budget::check();
    if (!attachment)
        return attachment.error().code == ErrorCode::NotFound ? missingAttachment()
                                                              : attachment.error();
    // A message can repeat a token, but the attachment counts as input only once.
    if (!m_loaded.contains(absolute)) {
        m_loaded.insert(absolute);
        Budget::addInput(attachment->content.size());
    }
    return m_compiled.attachmentHandler->outbound(std::move(attachment->content));
}

Result<std::vector<Attachment>> restoreAttachments(const CompiledChannel &compiled,
                                                   MessageId messageId, const ValueMap &sourceMap,
                                                   QByteArray &raw)
{
    const std::unique_ptr<MessageReader> reader = compiled.store->openReader();
    ASSIGN_OR_RETURN(const std::vector<AttachmentInfo> stored,
                     reader->attachments(compiled.config.id, messageId));
    std::set<QString> named;
    for (auto token = findAttachmentToken(raw); token;
         token = findAttachmentToken(raw, token->start + token->size)) {
        if (token->isLocal())
            named.insert(token->id);
    }

    std::vector<Attachment> others;
    for (const AttachmentInfo &info : stored) {
        if (named.contains(info.id) && !info.isStreamed)
            continue;
        ASSIGN_OR_RETURN(Attachment attachment,
                         reader->attachment(compiled.config.id, messageId, info.id));
        others.push_back(std::move(attachment));
    }

    ConnectorMessage original;
    original.messageId = messageId;
    original.sourceMap = sourceMap;
    ASSIGN_OR_RETURN(QByteArray whole,
                     Reattacher(compiled, compiled.storage, original)
                         .replaceTokens(raw, Reattach::LocalContents, Reattacher::Streamed::Token));
    raw = std::move(whole);
    return others;
}

bool isAttachmentNeeded(const Message &message, const std::vector<MetaDataId> &replaced,
                        const QString &attachmentId)
{
    const auto mayRunAgain = [](const Continuation &next) {
        return next.kind == Continuation::Kind::Routed && next.outcome >= MessageOutcome::Waiting;
    };
    const auto hasAddedIt = [&](const ConnectorMessage &row) {
        return runOf(row).addedAttachments.contains(attachmentId)
            || runOf(row).replacedAttachments.contains(attachmentId);
    };
    // A script that has yet to run can ask for all attachments, without naming one.
    const bool isFromScript = std::ranges::any_of(message.connectorMessages, hasAddedIt);
    if (isFromScript && std::ranges::any_of(message.continuations, mayRunAgain))
        return true;

    const QByteArray id = attachmentId.toUtf8();
    return std::ranges::any_of(message.connectorMessages, [&](const ConnectorMessage &row) {
        if (row.isSource() || std::ranges::count(replaced, row.metaDataId) > 0)
            return false;
        const bool isInInput = row.raw && row.raw->data.contains(id);
        if ((isFromScript || isInInput) && connectorOutcome(row, {}) == MessageOutcome::Waiting)
            return true;
        return (row.sent && row.sent->data.contains(id))
            || (row.encoded && row.encoded->data.contains(id))
            || mapToStored(row.channelMap).contains(id)
            || mapToStored(row.responseMap).contains(id);
    });
}

Result<void> keepAttachmentIds(const CompiledChannel &compiled, MessageId messageId,
                               const std::optional<std::vector<MetaDataId>> &replaced,
                               std::vector<Attachment> &attachments, QByteArray &raw)
{
    const std::unique_ptr<MessageReader> reader = compiled.store->openReader();
    ASSIGN_OR_RETURN(const Message stored, reader->load(compiled.config.id, messageId));
    std::vector<MetaDataId> all;
    for (const ConnectorMessage &row : stored.connectorMessages)
        all.push_back(row.metaDataId);

    // An ID that a script has chosen stays, because other scripts may ask for it.
    const auto hasNewId = [&stored](const Attachment &attachment) {
        const auto token = findAttachmentToken(localAttachmentToken(attachment.id));
        return token && token->hasGeneratedId()
            && std::ranges::count(stored.attachments, attachment.id, &AttachmentInfo::id) == 0;
    };
    for (const AttachmentInfo &info : stored.attachments) {
        if (std::ranges::count(attachments, info.id, &Attachment::id) > 0)
            continue;
        ASSIGN_OR_RETURN(Attachment old,
                         reader->attachment(compiled.config.id, messageId, info.id));
        const auto same = std::ranges::find_if(attachments, [&](const Attachment &each) {
            return each.content == old.content && hasNewId(each);
        });
        if (same != attachments.end()) {
            raw.replace(localAttachmentToken(same->id), localAttachmentToken(old.id));
            same->id = old.id;
        } else if (isAttachmentNeeded(stored, replaced.value_or(all), old.id)) {
            attachments.push_back(std::move(old));
        }
    }
    return {};
}

} // namespace millrace
