// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/stored_samples.h"

#include "engine/authoring/samples/shape_census.h"

namespace millrace {

namespace {

// Calls `visit` with each of the messages that still has its Raw content.
Result<void> forEachRawContent(
    MessageReader &reader, const ChannelId &channel, std::vector<MessageId> ids,
    const std::stop_token &stop,
    const std::function<void(const Message &, const QByteArray &)> &visit)
{
    constexpr qint64 bytesAtOnce = 8 << 20;
    constexpr ContentType omitted[] = {ContentType::ProcessedRaw, ContentType::Transformed,
                                       ContentType::Encoded, ContentType::Sent,
                                       ContentType::ResponseTransformed};
    std::ranges::sort(ids);
    for (std::span<const MessageId> rest = ids; !rest.empty();) {
        if (stop.stop_requested())
            return Error{ErrorCode::Stopped, u"The choice of samples was canceled"_s};
        ASSIGN_OR_RETURN(const auto batch, reader.loadBatch(channel, rest, omitted, bytesAtOnce));
        rest = rest.subspan(batch.size());

        for (const Result<Message> &message : batch) {
            if (!message || message->connectorMessages.empty())
                continue;
            const ConnectorMessage &source = message->connectorMessages.front();
            if (source.isSource() && source.raw && source.damage.isEmpty())
                visit(*message, source.raw->data);
        }
    }
    return {};
}

} // namespace

Result<std::vector<KeptSample>> chooseSamplesAmong(MessageReader &reader,
                                                   const ChannelConfig &channel,
                                                   std::vector<MessageId> ids,
                                                   const std::stop_token &stop)
{
    constexpr size_t maxSamples = 20;
    authoring::ShapeCensus census(channel.source.transformer.inbound);
    const auto add = [&census](const Message &message, const QByteArray &raw) {
        std::set<MetaDataId> connectors;
        for (const ConnectorMessage &row : message.connectorMessages) {
            const bool isPassedOn = row.isSource() && row.status != MessageStatus::Error;
            if (!isPassedOn && row.status != MessageStatus::Filtered)
                connectors.insert(row.metaDataId);
        }
        census.add(message.messageId, message.receivedDate, raw, connectors);
    };
    RETURN_IF_ERROR(forEachRawContent(reader, channel.id, std::move(ids), stop, add));
    return std::move(census).choose(maxSamples);
}

Result<std::vector<KeptSample>> withoutPrunedSamples(MessageReader &reader,
                                                     const ChannelId &channel,
                                                     std::vector<KeptSample> samples)
{
    std::vector<MessageId> ids;
    for (const KeptSample &sample : samples) {
        if (sample.kind == KeptSample::Kind::Stored)
            ids.push_back(sample.messageId);
    }

    std::set<std::pair<MessageId, Timestamp>> present;
    const auto note = [&present](const Message &message, const QByteArray &) {
        present.emplace(message.messageId, message.receivedDate);
    };
    RETURN_IF_ERROR(forEachRawContent(reader, channel, std::move(ids), {}, note));
    std::erase_if(samples, [&present](const KeptSample &sample) {
        return sample.kind == KeptSample::Kind::Stored
            && !present.contains({sample.messageId, sample.receivedDate});
    });
    return samples;
}

} // namespace millrace
