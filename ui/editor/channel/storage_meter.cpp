// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/storage_meter.h"

#include "engine/base/when_ready.h"

#include <algorithm>
#include <utility>

namespace millrace::ui {

namespace {

constexpr int sampleCount = 20;
constexpr double rowBytes = 90; // The overhead of a row and its index entries.
constexpr qint64 millisPerDay = 24 * 60 * 60 * 1000;

double bytesOf(const std::optional<Content> &content)
{
    return content ? double(content->data.size()) : 0;
}

double bytesOf(const std::optional<Response> &response)
{
    return response ? double(response->message.size()) : 0;
}

double bytesOf(const ValueMap &map)
{
    double bytes = 0;
    for (auto it = map.begin(); it != map.end(); ++it)
        bytes += double(it.key().size()) + double(it.value().toText().toUtf8().size());
    return bytes;
}

} // namespace

std::array<double, storageRowCount> messageBytes(const Message &message)
{
    std::array<double, storageRowCount> bytes{};
    const auto add = [&bytes](StorageRow row, double amount) { bytes[size_t(row)] += amount; };
    add(StorageRow::Metadata, rowBytes);
    for (const ConnectorMessage &connector : message.connectorMessages) {
        const bool isSource = connector.isSource();
        if (isSource) {
            // A destination's Raw content is the source's Encoded content and is stored only once.
            add(StorageRow::Raw, bytesOf(connector.raw));
            add(StorageRow::ProcessedRaw, bytesOf(connector.processedRaw));
            add(StorageRow::SourceMap, bytesOf(connector.sourceMap));
        }
        add(StorageRow::Transformed, bytesOf(connector.transformed));
        add(isSource ? StorageRow::SourceEncoded : StorageRow::DestinationContents,
            bytesOf(connector.encoded));
        add(StorageRow::DestinationContents, bytesOf(connector.sent) + bytesOf(connector.response));
        add(StorageRow::ResponseContents,
            bytesOf(connector.responseTransformed) + bytesOf(connector.processedResponse));
        add(StorageRow::Maps,
            bytesOf(connector.connectorMap) + bytesOf(connector.channelMap)
                + bytesOf(connector.responseMap));
        add(StorageRow::Metadata,
            rowBytes + bytesOf(connector.metaData)
                + double(connector.processingError.size() + connector.postprocessorError.size()
                         + connector.responseError.size()));
    }

    for (const AttachmentInfo &attachment : message.attachments)
        add(StorageRow::Attachments, double(attachment.size));
    return bytes;
}

StorageMeter::StorageMeter(MessageService &messageService, ChannelId id, QObject *parent)
    : QObject(parent), m_messageService(messageService), m_id(std::move(id))
{}

void StorageMeter::measure()
{
    if (m_isMeasuring)
        return;

    m_isMeasuring = true;
    MessageQuery query;
    query.channelId = m_id;
    query.limit = 200;
    whenReady(
        this, m_messageService.findMessages(query),
        [this](const Result<MessagePage> &page) {
            m_waiting.clear();
            m_sums = {};
            m_count = 0;
            m_perDay = 0;
            if (page && !page->messages.empty()) {
                const auto &messages = page->messages;
                const double days = double(messages.front().receivedDate
                                           - messages.back().receivedDate)
                    / double(millisPerDay);
                if (days >= 1)
                    m_perDay = double(messages.size()) / days;
                for (size_t at = 0; at < std::min<size_t>(messages.size(), sampleCount); ++at)
                    m_waiting.push_back(messages[at].messageId);
            }
            load();
        },
        [this] { m_isMeasuring = false; });
}

void StorageMeter::load()
{
    if (m_waiting.empty()) {
        m_isMeasuring = false;
        finish();
        Q_EMIT measured();
        return;
    }
    const MessageId next = m_waiting.back();
    m_waiting.pop_back();
    whenReady(
        this, m_messageService.loadMessage(m_id, next),
        [this](const Result<Message> &message) {
            if (message) // it may be gone by now
                addSample(*message);
            load();
        },
        [this] { m_isMeasuring = false; });
}

void StorageMeter::addSample(const Message &message)
{
    // Samples come oldest first. An earlier revision may have had another storage mode.
    const int revision = message.connectorMessages.empty()
        ? 0
        : message.connectorMessages.front().revision;
    if (std::exchange(m_revision, revision) != revision) {
        m_sums = {};
        m_count = 0;
    }
    const auto bytes = messageBytes(message);
    for (size_t row = 0; row < bytes.size(); ++row)
        m_sums[row] += bytes[row];
    ++m_count;
}

void StorageMeter::finish()
{
    m_cost = {};
    m_cost.measuredMessages = m_count;
    m_cost.messagesPerDay = m_perDay;
    for (size_t row = 0; m_count > 0 && row < m_sums.size(); ++row)
        m_cost.bytes[row] = m_sums[row] / m_count;
}

} // namespace millrace::ui

#include "moc_storage_meter.cpp"
