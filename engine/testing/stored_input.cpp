// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/stored_input.h"

#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/attachment/streamed_content.h"
#include "engine/channel/attachment/token_text.h"
#include "engine/model/secrets/credential_mask.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/values/multi_map.h"

#include <set>

namespace millrace {

namespace {

// An HTTP Listener has the query of the request in three entries.
void maskQueryCredentials(ValueMap &sourceMap)
{
    for (const auto &[key, prefix] : {std::pair(u"uri"_s, ""), std::pair(u"query"_s, "?")}) {
        const Value value = sourceMap.value(key);
        if (const QString *text = value.get<QString>())
            sourceMap[key] = QString::fromUtf8(
                maskedUrl(prefix + text->toUtf8()).mid(qstrlen(prefix)));
    }
    const Value parameters = sourceMap.value(u"parameters"_s);
    const MultiMap *map = MultiMap::in(parameters);
    if (!map)
        return;
    ValueObject entries = **map->entries().get<std::shared_ptr<const ValueObject>>();
    for (auto &[name, values] : entries) {
        if (isCredentialName(name.toUtf8()))
            values = ValueList{u"********"_s};
    }
    sourceMap[u"parameters"_s] = MultiMap::fromEntries(map->kind(), entries);
}

bool changesAttachments(const AttachmentHandlerConfig &handler)
{
    const auto replacement = handler.properties.lowerBound(u"regex.replaceKey"_s);
    return replacement != handler.properties.end()
        && replacement.key().startsWith(u"regex.replaceKey");
}

} // namespace

Result<RawMessage> storedInput(MessageReader &reader, const Message &message,
                               const ChannelConfig &channel)
{
    if (const QString damage = message.damage(); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, damage};
    if (message.connectorMessages.empty() || !message.connectorMessages.front().isSource()
        || !message.connectorMessages.front().raw)
        return Error{ErrorCode::NotFound,
                     u"The raw content of message %1 is not stored"_s.arg(message.messageId)};
    const auto unusable = [&message](const QString &why) {
        return Error{ErrorCode::Invalid,
                     u"An attachment of message %1 is %2"_s.arg(message.messageId).arg(why)};
    };
    if (channel.attachmentHandler.type == u"DICOM")
        return unusable(u"DICOM pixel data"_s);

    const ConnectorMessage &source = message.connectorMessages.front();
    RawMessage input;
    input.content = source.raw->data;
    input.sourceMap = source.sourceMap;
    input.sourceMap.remove(MapKey::destinationSet);
    qsizetype from = 0;
    while (const std::optional<AttachmentToken> token = findAttachmentToken(input.content, from)) {
        const Result<Attachment> attachment = token->isLocal()
            ? reader.attachment(message.channelId, message.messageId, token->id)
            : Error{ErrorCode::NotFound, {}};
        if (!attachment && attachment.error().code == ErrorCode::NotFound) {
            if (token->hasGeneratedId() || !token->isLocal())
                return unusable(u"not stored with it"_s);
            from = token->start + token->size;
            continue;
        }
        if (!attachment)
            return attachment.error();
        if (attachment->streamed) { // The channel saw only its token.
            input.attachments.push_back(*attachment);
            from = token->start + token->size;
            continue;
        }
        if (!attachment->content.isValidUtf8())
            return unusable(u"binary"_s);
        if (changesAttachments(channel.attachmentHandler))
            return unusable(u"changed by inbound replacements"_s);
        input.content.replace(token->start, token->size, attachment->content);
        from = token->start + attachment->content.size();
    }
    return input;
}

Result<TestDraft> draftFromStore(MessageReader &reader, const ChannelConfig &channel,
                                 MessageId messageId)
{
    ASSIGN_OR_RETURN(Message message, reader.load(channel.id, messageId));
    TestDraft draft;
    for (ConnectorMessage &connector : message.connectorMessages) {
        if (connector.isSource())
            maskCredentials(connector);
        else if (connector.response && !connector.response->message.isEmpty())
            draft.storedReplies[connector.metaDataId] = connector.response->message;
    }
    ASSIGN_OR_RETURN(const RawMessage input, storedInput(reader, message, channel));
    draft.test.input = input.content;
    for (const Attachment &streamed : input.attachments) {
        ASSIGN_OR_RETURN(const Attachment loaded, loadIntoMemory(streamed));
        draft.test.input.replace(localAttachmentToken(streamed.id), loaded.content);
    }
    draft.test.sourceMap = input.sourceMap;
    maskQueryCredentials(draft.test.sourceMap);
    return draft;
}

std::vector<Attachment> loadSentAttachments(MessageReader &reader, const Message &stored)
{
    std::set<QString> ids;
    for (const ConnectorMessage &row : stored.connectorMessages) {
        for (const AttachmentToken &token : tokensIn(row.sent ? row.sent->data : QByteArray())) {
            if (!token.isDicom())
                ids.insert(token.id);
        }
    }
    std::vector<Attachment> attachments;
    for (const QString &id : ids) {
        if (Result<Attachment> found = reader.attachment(stored.channelId, stored.messageId, id))
            attachments.push_back(std::move(*found));
    }
    return attachments;
}

} // namespace millrace
