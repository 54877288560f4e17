// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decodes what a connector receives. Nothing here fails because of the bytes: those that
/// contradict the encoding are kept, as kept_bytes.h describes.

#include "engine/channel/spi/connector_context.h"
#include "engine/datatype/text_encoding.h"

namespace millrace {

/// Replaces the bytes in `message.content` by their text, and adds the warnings about that.
/// Thread-safe.
void decodeMessage(RawMessage &message, const TextEncoding &encoding);

/// Decodes the stored content of a message anew, in the present encoding of its `source`, if it has
/// kept bytes. Thread-safe.
void decodeKeptBytes(QByteArray &content, const ConnectorConfig &source);

/// Decodes a batch for StreamOptions::decoding. What its start declares applies to all of it, and
/// MSH-18 to each message. Fails only if the other source does. Not thread-safe.
class DecodedBatch final : public ByteSource
{
public:
    /// `bytes` must outlive this object.
    DecodedBatch(ByteSource &bytes, TextEncoding encoding);

    Result<qsizetype> read(char *buffer, qsizetype size) override;
    /// Finishes decoding a message that was split off, as decodeMessage() would.
    void complete(RawMessage &message);
    /// Returns the encoding of the answer to the messages so far.
    const TextEncoding &answerEncoding() const { return m_answerEncoding; }

private:
    // Gives the head that was read ahead, and then the rest.
    struct Bytes final : ByteSource
    {
        explicit Bytes(ByteSource &source) : rest(source) {}
        Result<qsizetype> read(char *buffer, qsizetype size) override;

        ByteSource &rest;
        std::optional<MemorySource> head;
        bool isAtEnd = false;
    };

    Result<void> begin();

    Bytes m_bytes;
    TextEncoding m_encoding;
    TextEncoding m_answerEncoding;
    Charset m_streamCharset;
    std::optional<Utf8Source> m_text;
};

/// Like ConnectorContext::dispatchOrReply(), for a `batch` that has arrived completely. The reply
/// is StreamOptions::earlyReply.
std::optional<Result<DispatchResult>> dispatchBatchOrReply(ConnectorContext &context,
                                                           RawMessage envelope, ByteSource &batch,
                                                           StreamOptions options);

} // namespace millrace
