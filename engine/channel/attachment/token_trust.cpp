// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/token_trust.h"

#include "engine/base/literals.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/spi/rendered_text.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/channel/validation/channel_scripts.h"

#include <QUuid>

namespace millrace {

namespace {

constexpr char templateTokensAttribute[] = "tokens";
// These source map entries exist only while they are not empty.
const QString literalTokensKey = u"literalTokens"_s;
const QString routedTokensKey = u"routedTokens"_s;

QSet<QString> tokensAt(const ValueMap &sourceMap, const QString &key)
{
    QSet<QString> tokens;
    const Value entry = sourceMap.value(key);
    if (const ValueList *list = entry.list()) {
        for (const Value &token : *list)
            tokens.insert(token.toText());
    }
    return tokens;
}

void setTokensAt(ValueMap &sourceMap, const QString &key, const QSet<QString> &tokens)
{
    if (tokens.isEmpty()) {
        sourceMap.remove(key);
        return;
    }
    QStringList sorted = tokens.values();
    sorted.sort();
    sourceMap.insert(key, ValueList(sorted.begin(), sorted.end()));
}

QSet<QString> possibleTokensOf(const RawMessage &raw)
{
    QSet<QString> tokens = possibleTokensIn(raw.content);
    for (const Value &value : raw.sourceMap)
        tokens += possibleTokensIn(value.toText().toUtf8());
    return tokens;
}

// `text` is a result of AttachmentToken::text().
AttachmentToken parsedToken(const QString &text)
{
    return findAttachmentToken(text.toUtf8()).value_or(AttachmentToken());
}

// Returns whether Channel Writers led here from the message that `token` names.
bool namesUpstreamMessage(const AttachmentToken &token, const ValueMap &sourceMap)
{
    const auto names = [&token](const Value &channel, const Value &message) {
        return channel.toText() == token.channelId
            && message.toText() == QString::number(token.messageId);
    };
    const Value channels = sourceMap.value(u"sourceChannelIds"_s);
    const Value messages = sourceMap.value(u"sourceMessageIds"_s);
    if (channels.list() && messages.list()) {
        for (size_t i = 0; i < std::min(channels.list()->size(), messages.list()->size()); ++i) {
            if (names(channels.list()->at(i), messages.list()->at(i)))
                return true;
        }
    }
    return names(sourceMap.value(u"sourceChannelId"_s), sourceMap.value(u"sourceMessageId"_s));
}

} // namespace

// Code often writes the '$' separately, to keep it from being interpreted.
void SpelledTokens::add(const QByteArray &code)
{
    attachment = attachment || code.contains(attachmentTokenStart.sliced(1));
    dicom = dicom || code.contains(dicomToken.sliced(1));
}

void SpelledTokens::add(const PropertyTree &settings)
{
    add(settings.text);
    for (const PropertyTree &child : settings.children)
        add(child);
}

TokenMakers TokenMakers::of(const ChannelConfig &config, const ChannelServices &services)
{
    QByteArrayList code{services.globalScripts.preprocessing.toUtf8(),
                        services.globalScripts.postprocessing.toUtf8(),
                        config.source.transformer.outboundTemplate};
    for (const ConnectorConfig &destination : config.destinations)
        code += destination.transformer.outboundTemplate;
    for (const ChannelScript &script : scriptsOfChannel(config, services.connectors))
        code += script.text.value_or(QByteArray());
    for (const CodeTemplate &each : services.codeTemplates)
        code += each.code;

    TokenMakers makers;
    makers.source.add(config.source.properties);
    makers.scripts = makers.source;
    const QString &handler = config.attachmentHandler.type;
    makers.addsAttachments = !handler.isEmpty() && handler != "None"_L1;
    for (const QByteArray &text : std::as_const(code)) {
        makers.scripts.add(text);
        makers.addsAttachments = makers.addsAttachments || text.contains("Attachment");
    }
    return makers;
}

void markTemplateTokens(PropertyTree &setting, const RenderedText &rendered)
{
    const auto &data = rendered.data;
    if (data.size() == 1 && data[0].end - data[0].begin == rendered.text.size())
        return; // Avoids searching the usual ${message.encodedData}.
    QByteArrayList own;
    auto span = data.begin();
    qsizetype index = 0;
    for (const AttachmentToken &token : tokensIn(rendered.text)) {
        while (span != data.end() && span->end <= token.start)
            ++span;
        // The IDs may come from variables, as in ${ATTACH:${id}}.
        const qsizetype fixedSize = token.isDicom() ? token.size : attachmentTokenStart.size();
        if (span == data.end() || span->begin >= token.start + fixedSize)
            own += QByteArray::number(index);
        ++index;
    }
    if (!own.isEmpty())
        setting.attributes.emplace_back(templateTokensAttribute, own.join(' '));
}

QSet<qsizetype> templateTokensOf(const PropertyTree &setting)
{
    QSet<qsizetype> indexes;
    for (const QByteArray &index : setting.attribute(templateTokensAttribute).split(' ')) {
        if (!index.isEmpty())
            indexes.insert(index.toLongLong());
    }
    return indexes;
}

void recordReceivedTokens(RawMessage &raw, const TokenMakers &makers)
{
    if (raw.reprocessing)
        return;
    // Only the engine sets the origin, so a sender cannot vouch for itself.
    QSet<QString> routed = raw.origin ? tokensAt(raw.sourceMap, routedTokensKey) : QSet<QString>();
    QSet<QString> literal = possibleTokensOf(raw) - routed;
    for (const Attachment &attachment : raw.attachments)
        literal.remove(QString::fromUtf8(localAttachmentToken(attachment.id)));
    literal.removeIf(
        [&makers](const QString &text) { return makers.source.includes(parsedToken(text)); });
    // The usual cases need no record, which leaves the source map as it is in OIE.
    routed.removeIf([&raw](const QString &text) {
        const AttachmentToken token = parsedToken(text);
        return token.isLocal() || namesUpstreamMessage(token, raw.sourceMap);
    });
    setTokensAt(raw.sourceMap, literalTokensKey, literal);
    setTokensAt(raw.sourceMap, routedTokensKey, routed);
}

QSet<QString> literalTokensOf(const ConnectorMessage &message)
{
    QSet<QString> tokens;
    for (const Value &entry : message.responseMap) {
        if (const Response *response = entry.response())
            tokens += possibleTokensIn(response->message);
    }
    if (message.response)
        tokens += possibleTokensIn(message.response->message);
    // A peer that echoes a genuine token does not make it invalid.
    tokens -= tokensAt(message.sourceMap, routedTokensKey);
    tokens.removeIf([&message](const QString &text) {
        return namesUpstreamMessage(parsedToken(text), message.sourceMap);
    });
    return tokens + tokensAt(message.sourceMap, literalTokensKey);
}

bool TokenTrust::namesThisMessage(const AttachmentToken &token) const
{
    if (token.isLocal())
        return !token.isDicom();
    return token.channelId == m_parts.config.id && token.messageId == m_message.messageId;
}

bool TokenTrust::isLiteral(const AttachmentToken &token)
{
    if (!m_literal)
        m_literal = literalTokensOf(m_message);
    return m_literal->contains(token.text());
}

bool TokenTrust::isGenuine(const AttachmentToken &token, SpelledTokens byTemplate)
{
    if (isLiteral(token))
        return false;
    if (byTemplate.includes(token) || m_parts.tokenMakers.scripts.includes(token))
        return true;
    if (namesThisMessage(token)) { // A generated ID counts even if its attachment is gone.
        return !QUuid::fromString(token.id).isNull()
            && (m_parts.storage.storeAttachments || m_parts.tokenMakers.addsAttachments);
    }
    return namesUpstreamMessage(token, m_message.sourceMap)
        || tokensAt(m_message.sourceMap, routedTokensKey).contains(token.text());
}

void TokenTrust::vouchFor(RawMessage &routed, const QSet<QString> &made)
{
    QSet<QString> tokens = possibleTokensOf(routed);
    tokens.removeIf([&](const QString &text) {
        const AttachmentToken token = parsedToken(text);
        if (token.isDicom()) // It would stand for another message there.
            return true;
        return !made.contains(text)
            && (namesThisMessage(token) ? isLiteral(token) : !isGenuine(token));
    });
    setTokensAt(routed.sourceMap, routedTokensKey, tokens);
}

} // namespace millrace
