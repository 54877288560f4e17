// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/batch.h"

#include "engine/base/literals.h"
#include "engine/channel/script_splitter.h"
#include "engine/text/byte_order_mark.h"

namespace millrace {

namespace {

std::unique_ptr<BatchSplitter> makeSplitter(const CompiledChannel &parts,
                                            const RawMessage &envelope, const SplitterInput &input)
{
    if (parts.batching->format.createSplitter)
        return parts.batching->format.createSplitter(input);
    return std::make_unique<ScriptSplitter>(parts, envelope.sourceMap, input);
}

// Copies a result for replying at the end of the batch, without its permit and callbacks.
DispatchResult answerOf(const DispatchResult &result)
{
    DispatchResult answer;
    answer.messageId = result.messageId;
    answer.sourceStatus = result.sourceStatus;
    answer.response = result.response;
    answer.delivered = [](const QString &) {}; // As in OIE, this delivery is not recorded.
    answer.notDelivered = [] {};
    return answer;
}

} // namespace

Result<DispatchResult> runBatch(const CompiledChannel &parts, RawMessage envelope,
                                ByteSource &payload, const StreamOptions &options,
                                const DispatchOne &dispatch)
{
    if (envelope.form == ContentForm::Binary)
        return Error{ErrorCode::Invalid,
                     u"Binary data cannot be split into messages (Process Batch is on)"_s};
    ByteOrderMarkFilter text(payload);
    const std::unique_ptr<BatchSplitter> splitter = makeSplitter(
        parts, envelope, {text, options.origin, options.maxMessageBytes});
    DispatchResult answer = answerOf({});

    envelope.batch.emplace();
    BatchPosition &place = *envelope.batch;
    auto content = splitter->next();
    while (content && *content) {
        auto following = splitter->next();
        // A failed batch is incomplete, so the message before the failure is not marked as last.
        place.isLast = following && !*following;
        envelope.content = std::move(**content);
        auto result = dispatch(envelope);
        if (!result)
            return result.error();

        const bool answers = parts.sourceSettings.firstResponse ? !place.firstId : place.isLast;
        if (answers && options.reply)
            options.reply(*result);
        else if (result->response)
            result->notDelivered();
        if (answers && !options.reply)
            answer = answerOf(*result);

        if (!place.firstId)
            place.firstId = result->messageId;
        ++place.sequenceId;
        content = std::move(following);
    }
    if (!content)
        return content.error();
    return answer;
}

} // namespace millrace
