// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/message_trail.h"
#include "engine/script/text_reader.h"

namespace millrace {

/// Splits one payload with the channel's batch script. Each next() runs the script, which reads
/// from `reader` and returns one message; null or an empty string ends the batch. next() fails if
/// the script throws or the payload cannot be read. Not thread-safe.
class ScriptSplitter final : public BatchSplitter
{
public:
    /// `compiled.batching` must be set and hold a batch script; this is not checked. The script's
    /// warnings are added to `unstored`. That, `compiled` and `input.payload` must outlive the
    /// splitter.
    ScriptSplitter(const CompiledChannel &compiled, const RawMessage &envelope,
                   const SplitterInput &input, const std::stop_token &halted,
                   ConnectorMessage &unstored)
        : m_compiled(compiled), m_trail(std::make_shared<MessageTrail>(MessageTrail{
                                    compiled.config.id, 0, halted, {}, envelope.trail})),
          m_sourceMap(envelope.sourceMap), m_reader(input.payload), m_unstored(unstored)
    {}

    Result<std::optional<QByteArray>> next() override;
    std::optional<DroppedInput> dropped() const override { return m_dropped; }
    std::optional<qint64> headerLines() const override { return {}; }

private:
    const CompiledChannel &m_compiled;
    const std::shared_ptr<const MessageTrail> m_trail;
    ValueMap m_sourceMap;
    TextReader m_reader;
    ConnectorMessage &m_unstored;
    qint64 m_runs = 0;
    std::optional<DroppedInput> m_dropped;
};

} // namespace millrace
