// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/decoded_text.h"

#include "engine/text/kept_bytes.h"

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
