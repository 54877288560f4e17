// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/connector_context.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/model/config/storage_settings.h"
#include "engine/text/kept_bytes.h"

namespace millrace {

namespace {

ConnectorLimits limitsOfConnector(ConnectorLimits limits, const ChannelId &channel,
                                  const ConnectorConfig &connector)
{
    limits.gate = limits.gate.of({EndpointUser::Kind::Connector, channel, connector.metaDataId},
                                 connector.isSource() ? Endpoint::Role::Source
                                                      : Endpoint::Role::Destination);
    return limits;
}

} // namespace

ConnectorContext::ConnectorContext(const ChannelConfig &channel, ConnectorConfig config,
                                   ConnectorLimits limits, std::optional<ClassPath> jvm)
    : m_channelId(channel.id), m_channelName(channel.name), m_config(std::move(config)),
      m_limits(limitsOfConnector(std::move(limits), channel.id, m_config)), m_jvm(std::move(jvm)),
      m_storesAttachments(channel.storeAttachments
                          && StorageSettings::forMode(channel.storageMode).storeAttachments)
{}

std::optional<Result<DispatchResult>> ConnectorContext::dispatchOrReply(RawMessage payload,
                                                                        const EarlyReply &early)
{
    if (splitting() == Splitting::Off)
        return dispatch(std::move(payload));
    MemorySource batch(std::exchange(payload.content, {}));
    return dispatchBatchOrReply(*this, std::move(payload), batch, {.earlyReply = early});
}

Value ConnectorContext::variable(const ConnectorMessage &message, const QString &name) const
{
    for (const ValueMap *map :
         {&message.responseMap, &message.connectorMap, &message.channelMap, &message.sourceMap}) {
        if (const auto found = map->find(name); found != map->end())
            return *found;
    }
    const ScriptMaps maps = sharedMaps();
    const Value shared = maps.shared(name);
    return shared.isNull() ? message.connectorMap.value(maps.fallbackKey(name)) : shared;
}

Result<QByteArray> ConnectorContext::render(const TemplateText &text, TemplateTarget target,
                                            const ValueMap &sourceMap) const
{
    ConnectorMessage message;
    message.channelId = m_channelId;
    message.channelName = m_channelName;
    message.sourceMap = sourceMap;
    const TemplateScope scope{&message, sharedMaps()};
    const bool isCredential = target == TemplateTarget::UserName
        || target == TemplateTarget::Password;
    Result<RenderedText> rendered = Error{};
    const auto trace = [&] {
        rendered = isCredential ? text.traceCredential(scope) : text.trace(scope);
    };

    // The source map comes from a peer, who may not even be authenticated yet.
    if (Budget::current())
        trace();
    else
        RETURN_IF_ERROR(withinBudget(m_limits.message, 0, {}, trace));
    if (!rendered)
        return rendered.error();
    RETURN_IF_ERROR(rendered->check(target));
    return rendered->text;
}

} // namespace millrace

namespace millrace {

namespace {

void warnOfOtherDeclaration(RawMessage &message, const TextEncoding &encoding)
{
    if (const std::optional<Diagnostic> warning = encoding.mismatchWith(message.content))
        message.warnings += *warning;
}

// A sender may be waiting for its reply, so no more is read than the declaration needs.
bool needsLongerHead(const QByteArray &head)
{
    constexpr qsizetype markBytes = 4;
    constexpr qsizetype wideMarkBytes = 12;
    constexpr qsizetype maxDeclarationBytes = 256;
    if (head.startsWith("<?xm"))
        return !head.contains("?>") && head.size() < maxDeclarationBytes;
    return head.size() < (head.contains('\0') ? wideMarkBytes : markBytes);
}

} // namespace

void decodeMessage(RawMessage &message, const TextEncoding &encoding)
{
    message.content = encoding.decode(message.content);
    warnOfOtherDeclaration(message, encoding);
}

void decodeKeptBytes(QByteArray &content, const ConnectorConfig &source)
{
    if (!hasKeptBytes(content))
        return;
    if (const std::optional<TextEncoding> encoding = TextEncoding::ofSource(source.properties))
        content = encoding->decode(withRestoredBytes(content));
}

Result<qsizetype> DecodedBatch::Bytes::read(char *buffer, qsizetype size)
{
    const qsizetype length = head ? head->read(buffer, size).value() : 0;
    if (length > 0 || isAtEnd)
        return length;
    return rest.read(buffer, size);
}

DecodedBatch::DecodedBatch(ByteSource &bytes, TextEncoding encoding)
    : m_bytes(bytes), m_encoding(std::move(encoding)), m_answerEncoding(m_encoding)
{}

Result<void> DecodedBatch::begin()
{
    QByteArray head;
    while (!m_encoding.isFixed() && !m_bytes.isAtEnd && needsLongerHead(head)) {
        ASSIGN_OR_RETURN(const bool hasMore, readMore(m_bytes.rest, head));
        m_bytes.isAtEnd = !hasMore;
    }
    m_answerEncoding = m_encoding.forAnswerTo(head);
    m_encoding = m_encoding.forBatch(head);
    if (m_encoding.isFixed())
        m_streamCharset = m_encoding.charsetToRead(head).value_or(Charset());
    m_bytes.head.emplace(std::move(head));
    m_text.emplace(m_bytes, m_streamCharset);
    return {};
}

Result<qsizetype> DecodedBatch::read(char *buffer, qsizetype size)
{
    if (!m_text)
        RETURN_IF_ERROR(begin());
    return m_text->read(buffer, size);
}

// The stream has only kept what is malformed. Whether a message contradicts it is known only now.
void DecodedBatch::complete(RawMessage &message)
{
    if (m_streamCharset.isUtf8()) {
        message.content = withRestoredBytes(message.content); // A batch script has escaped them.
        m_answerEncoding = m_encoding.forAnswerTo(message.content);
        decodeMessage(message, m_encoding);
        return;
    }

    if (hasKeptBytes(message.content)) {
        message.content = m_streamCharset.keep(m_streamCharset.fromUtf8(message.content));
    } else if (m_streamCharset.isSingleByte()) {
        qsizetype replacedCount = 0; // A batch script may have added characters.
        const QByteArray bytes = m_streamCharset.fromUtf8(message.content, &replacedCount);
        if (replacedCount == 0)
            message.content = m_encoding.decode(bytes);
    }
    warnOfOtherDeclaration(message, m_encoding);
}

std::optional<Result<DispatchResult>> dispatchBatchOrReply(ConnectorContext &context,
                                                           RawMessage envelope, ByteSource &batch,
                                                           StreamOptions options)
{
    bool hasReplied = false;
    options.earlyReply.send = [&hasReplied,
                               send = options.earlyReply.send](const DispatchResult &result) {
        hasReplied = true;
        send(result);
    };
    Result<DispatchResult> result = context.dispatchStream(std::move(envelope), batch, options);
    if (hasReplied && result) // A refused batch has both a reply and an error.
        return std::nullopt;
    return result;
}

} // namespace millrace
