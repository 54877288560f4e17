// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/message_sample.h"

#include "engine/model/matching/message_filter.h"
#include "engine/store/message_store.h"
#include "engine/store/search/message_matcher.h"
#include "engine/store/search/searchable_content.h"
#include "engine/store/search/shown_text.h"

namespace millrace::search_aids {

namespace {

std::vector<StageContent> contentsOf(const Message &message, const SampledChannel &channel,
                                     const std::set<ContentType> &types)
{
    using enum ContentType;
    std::vector<StageContent> contents;
    for (const ConnectorMessage &row : message.connectorMessages) {
        const auto add = [&](ContentType type, const QByteArray &shown, const QByteArray &stored,
                             const QString &dataType) {
            contents.push_back({row.metaDataId, type, shown, stored, dataType,
                                findRecordFormat(channel.formats, row.metaDataId, type)});
        };
        // Each test would unwrap the message again, so it stays wrapped only if it could be taken
        // for a wrapper itself.
        const auto addContent = [&](ContentType type, const std::optional<Content> &content) {
            if (!content || !types.contains(type))
                return;
            const QByteArray shown = shownMessage(type, content->data);
            add(type, shown, shown.contains("Properties") ? content->data : shown,
                content->dataType);
        };
        const auto addResponse = [&](ContentType type, const auto &response) {
            if (!response || !types.contains(type))
                return;
            const QByteArray &shown = response->message;
            add(type, shown, shown.contains('{') ? response->toStored() : shown, {});
        };

        if (row.isSource()) {
            addContent(Raw, row.raw);
            addContent(ProcessedRaw, row.processedRaw);
        }
        addContent(Transformed, row.transformed);
        addContent(Encoded, row.encoded);
        addContent(Sent, row.sent);
        addResponse(Response, row.response);
        addContent(ResponseTransformed, row.responseTransformed);
        addResponse(ProcessedResponse, row.processedResponse);
    }
    return contents;
}

std::vector<ContentCondition> textConditions(const SampleRequest &request)
{
    using enum ContentType;
    std::vector<ContentType> types{ProcessingError, PostprocessorError, ResponseError};
    types.append_range(request.types);
    std::vector<ContentCondition> texts;
    // CSV doubles a quotation mark, and a search for text does not undo that.
    for (const QString &word : request.words.join(u'"').split(u'"', Qt::SkipEmptyParts))
        texts.push_back({.text = word, .types = types});
    return texts;
}

bool isTooLarge(const MessageSummary &message)
{
    constexpr qint64 maxRawBytes = 4 << 20;
    return message.rawSize > maxRawBytes;
}

// Returns the IDs of as many of the first `messages` as are loaded at once.
std::vector<MessageId> nextBatch(std::span<const MessageSummary> messages)
{
    constexpr size_t messagesPerBatch = 64;
    std::vector<MessageId> ids;
    for (const MessageSummary &message : messages) {
        if (ids.size() == messagesPerBatch || isTooLarge(message))
            break;
        ids.push_back(message.messageId);
    }
    return ids;
}

std::optional<MessageMatcher> matcherFor(const QString &condition, const SampledChannel &channel)
{
    MessageFilter filter = parseMessageFilter(condition, *channel.config);
    const std::vector<ContentCondition> &contents = filter.conditions.contents;
    if (!filter.isValid() || contents.size() != 1 || contents.front().field.isEmpty())
        return std::nullopt;

    filter.conditions.connectors = channel.query.connectors;
    Result<MessageMatcher> matcher = MessageMatcher::of(filter.conditions,
                                                        MessageMatcher::Columns::Plain);
    return matcher ? std::optional(std::move(matcher).value()) : std::nullopt;
}

} // namespace

qint64 SampledMessage::bytes() const
{
    qint64 sum = 0;
    for (const StageContent &content : contents)
        sum += content.stored.size();
    return sum;
}

Result<bool> sampleMessages(const Context &context, const SampleRequest &request,
                            const IsOver &isOver, const std::function<void(SampledMessage)> &visit)
{
    constexpr qint64 bytesPerBatch = 256 << 10;
    const std::vector<ContentType> omitted = contentTypesExcept(request.types);
    std::map<ChannelId, std::shared_ptr<const SampledChannel>> channels;
    bool hasVisited = false;
    bool hasLeftOut = false;

    const auto visitPage = [&](const MessageQuery &query,
                               std::span<MessageSummary> page) -> Result<size_t> {
        auto &channel = channels[query.channelId];
        if (!channel) {
            const auto config = context.channel(query.channelId);
            if (!config)
                return page.size();
            channel = std::make_shared<SampledChannel>(config, query, stageFormatsOf(*config));
        }

        size_t done = 0;
        while (done < page.size() && !(hasVisited && isOver())) {
            if (isTooLarge(page[done])) {
                hasLeftOut = true;
                ++done;
                continue;
            }
            ASSIGN_OR_RETURN(const auto batch,
                             context.reader.loadBatch(query.channelId,
                                                      nextBatch(page.subspan(done)), omitted,
                                                      bytesPerBatch));
            for (const Result<Message> &message : batch) {
                MessageSummary &summary = page[done++];
                if (message)
                    visit({channel, std::move(summary),
                           contentsOf(*message, *channel, request.types)});
            }
            hasVisited = true;
        }
        return done;
    };
    ASSIGN_OR_RETURN(
        const Queries rest,
        walkMatches(context, request.queries, textConditions(request), isOver, visitPage));
    return rest.empty() && !hasLeftOut;
}

struct ConditionCheck::Matchers
{
    std::map<ChannelId, std::optional<MessageMatcher>> byChannel;
};

ConditionCheck::ConditionCheck(QString condition)
    : m_condition(std::move(condition)), m_matchers(std::make_unique<Matchers>())
{}

ConditionCheck::~ConditionCheck() = default;

bool ConditionCheck::holds(const SampledMessage &message)
{
    const auto [entry, isNew] = m_matchers->byChannel.try_emplace(message.channel->query.channelId);
    std::optional<MessageMatcher> &matcher = entry->second;
    if (isNew)
        matcher = matcherFor(m_condition, *message.channel);
    if (!matcher)
        return false;

    MessageMatcher::ContentScan scan(*matcher);
    for (const StageContent &content : message.contents) {
        if (!scan.take(content.connector, content.type, content.stored))
            return false;
    }
    return scan.matches();
}

} // namespace millrace::search_aids
