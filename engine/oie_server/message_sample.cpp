// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/message_sample.h"

#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/message_xml.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/message/imported_message.h"
#include "engine/testing/deidentification.h"

namespace millrace::oie {
namespace {

enum class Sampled { Failed, Others };

bool hasFailedConnector(const PropertyTree &listed)
{
    return std::ranges::any_of(
        childrenOf(listed, "connectorMessages"),
        [](const PropertyTree &row) { return row.trimmed("connectorMessage/status") == u"ERROR"; });
}

// Adds the latest messages that match `filter`, until there are `count`. Pages follow the IDs,
// because an offset would shift with each new message. They have no content, so they are small.
// Returns false if it has given up, because failures are in the way.
Result<bool> addLatest(Client &client, const ChannelId &id, const QByteArray &filter, Sampled kind,
                       size_t count, std::map<MessageId, ServerMessage> &found)
{
    constexpr size_t pageSize = 100;
    constexpr int maxSkipped = 2000;
    int skipped = 0;
    for (MessageId below = 0; found.size() < count && below != 1;) {
        if (skipped >= maxSkipped)
            return false;
        const QByteArray path = channelPath(id) + "/messages?includeContent=false&offset=0&limit="
            + QByteArray::number(qint64(pageSize)) + filter
            + (below > 0 ? QByteArray("&maxMessageId=" + QByteArray::number(below - 1))
                         : QByteArray());
        ASSIGN_OR_RETURN(const PropertyTree page, client.get(path, "list"));
        for (const PropertyTree &message : page.children) {
            const MessageId messageId = message.number("messageId", 0);
            if (messageId < 1 || (below > 0 && messageId >= below))
                return client.malformed(path, u"the messages are not in descending order"_s);
            below = messageId;
            if (kind == Sampled::Others && hasFailedConnector(message))
                ++skipped;
            else if (message.flag("processed", false) && found.size() < count)
                found[messageId] = {messageId, message.number("receivedDate/time", 0),
                                    message.trimmed("serverId").left(36)};
        }
        if (page.children.size() < pageSize)
            break;
    }
    return true;
}

} // namespace

Result<MessageSample> selectSample(Client &client, const ChannelId &id, int count)
{
    // Only the messages that have succeeded can show that a fix breaks something.
    const auto size = size_t(count);
    std::map<MessageId, ServerMessage> found;
    RETURN_IF_ERROR(addLatest(client, id, "&status=ERROR", Sampled::Failed, size / 2, found));
    ASSIGN_OR_RETURN(const bool isComplete,
                     addLatest(client, id, {}, Sampled::Others, size, found));
    if (!isComplete)
        RETURN_IF_ERROR(addLatest(client, id, "&status=SENT", Sampled::Others, size, found));
    MessageSample sample{id};
    if (found.empty())
        return sample;

    for (const auto &[messageId, message] : found)
        sample.messages.push_back(message);
    const QByteArray range = "&minMessageId=" + QByteArray::number(found.begin()->first)
        + "&maxMessageId=" + QByteArray::number(found.rbegin()->first);
    ASSIGN_OR_RETURN(
        const PropertyTree any,
        client.get(channelPath(id)
                       + "/messages?includeContent=false&offset=0&limit=1&attachment=true" + range,
                   "list"));
    sample.hasAttachments = !any.children.empty();
    return sample;
}

namespace {

constexpr size_t listedPageSize = 100;

// Returns a page of the messages that match `filter`, from `highest` down if that is positive.
// `lowest` becomes the ID of the last one, or zero if there are no more.
Result<std::vector<ListedOnServer>> listProcessed(Client &client, const ChannelId &id,
                                                  const QByteArray &filter, MessageId highest,
                                                  MessageId &lowest)
{
    QByteArray path = channelPath(id) + "/messages?includeContent=false&offset=0&limit="
        + QByteArray::number(qint64(listedPageSize)) + filter;
    if (highest > 0)
        path += "&maxMessageId=" + QByteArray::number(highest);
    ASSIGN_OR_RETURN(const PropertyTree page, client.get(path, "list"));
    std::vector<ListedOnServer> messages;
    lowest = highest > 0 ? highest + 1 : std::numeric_limits<MessageId>::max();
    for (const PropertyTree &message : page.children) {
        ListedOnServer listed{{message.number("messageId", 0),
                               message.number("receivedDate/time", 0),
                               message.trimmed("serverId").left(36)}};
        if (listed.message.id < 1 || listed.message.id >= lowest)
            return client.malformed(path, u"the messages are not in descending order"_s);
        lowest = listed.message.id;
        for (const PropertyTree &entry : childrenOf(message, "connectorMessages"))
            listed.connectors.push_back({MetaDataId(entry.number("int", 0)),
                                         entry.string("connectorMessage/connectorName"),
                                         entry.trimmed("connectorMessage/status"),
                                         entry.number("connectorMessage/receivedDate/time", 0)});
        if (message.flag("processed", false))
            messages.push_back(std::move(listed));
    }

    if (page.children.size() < listedPageSize || lowest == 1)
        lowest = 0;
    return messages;
}

} // namespace

bool ListedOnServer::hasChangedSince(Message copy) const
{
    std::ranges::for_each(copy.connectorMessages, restoreUnfinished);
    return std::ranges::any_of(connectors, [&copy](const Connector &now) {
        const auto row = std::ranges::find(copy.connectorMessages, now.id,
                                           &ConnectorMessage::metaDataId);
        return row == copy.connectorMessages.end() || now.status != statusName(row->status)
            || now.receivedDate != row->receivedDate;
    });
}

Result<std::vector<ListedOnServer>> findMessages(Client &client, const ChannelId &id,
                                                 const std::set<MessageId> &ids)
{
    std::vector<ListedOnServer> found;
    for (auto rest = ids.end(); rest != ids.begin();) {
        MessageId lowest = 0;
        ASSIGN_OR_RETURN(const std::vector<ListedOnServer> page,
                         listProcessed(client, id,
                                       "&minMessageId=" + QByteArray::number(*ids.begin()),
                                       *std::prev(rest), lowest));
        for (const ListedOnServer &listed : page) {
            if (ids.contains(listed.message.id))
                found.push_back(listed);
        }
        rest = ids.lower_bound(lowest);
    }
    std::ranges::reverse(found);
    return found;
}

Result<std::vector<ListedOnServer>> findFailures(Client &client, const ChannelId &id, size_t count)
{
    std::vector<ListedOnServer> found;
    MessageId lowest = 0;
    do {
        ASSIGN_OR_RETURN(const std::vector<ListedOnServer> page,
                         listProcessed(client, id, "&status=ERROR", lowest - 1, lowest));
        found.insert(found.end(), page.begin(), page.end());
    } while (lowest > 0 && found.size() < count);
    if (found.size() > count)
        found.erase(found.begin() + std::ptrdiff_t(count), found.end());
    return found;
}

Result<MessageDocument> readMessage(Client &client, const ChannelId &id, MessageId messageId)
{
    ASSIGN_OR_RETURN(
        const QByteArray xml,
        client.send("GET", channelPath(id) + "/messages/" + QByteArray::number(messageId)));
    if (xml.isEmpty())
        return Error{ErrorCode::NotFound, u"the server does not have it"_s};
    Result<MessageDocument> document = messageFromXml(xml);
    if (document && document->message.messageId == messageId)
        return document;
    return Error{ErrorCode::Corrupt,
                 document ? u"the server has sent another message"_s : document.error().message};
}

Result<std::vector<Attachment>> readAttachments(Client &client, const ChannelId &id,
                                                MessageId messageId)
{
    ASSIGN_OR_RETURN(const PropertyTree list,
                     client.get(channelPath(id) + "/messages/" + QByteArray::number(messageId)
                                    + "/attachments?includeContent=true",
                                "list"));
    Result<std::vector<Attachment>> attachments = attachmentsFromXml(list);
    return attachments ? std::move(attachments)
                       : Error{ErrorCode::Corrupt, attachments.error().message};
}

// Only what is named here is copied, so that no new member of a message can leak.
Result<MessageDocument> deidentified(const MessageDocument &document, quint64 seed,
                                     QStringList &unverified)
{
    const Message &original = document.message;
    const ConnectorMessage &source = original.connectorMessages.front();
    if (!source.raw)
        return Error{ErrorCode::Invalid, u"its raw content is not stored"_s};
    TestDraft draft{{.input = source.raw->data, .sourceMap = source.sourceMap}};
    for (const ConnectorMessage &row : original.connectorMessages) {
        if (!row.isSource() && row.response)
            draft.storedReplies[row.metaDataId] = row.response->message;
    }
    ASSIGN_OR_RETURN(Deidentified result, deidentify(draft, seed));
    unverified += result.unverified;
    unverified.removeDuplicates();

    Message message{original.messageId,
                    original.channelId,
                    original.processed,
                    original.receivedDate,
                    original.originalId,
                    original.importId,
                    {},
                    {}};
    const auto category = [](const QString &error) {
        const QString start = errorCategory(error);
        return error.isEmpty() || !start.isEmpty() ? start : u"Error"_s;
    };
    for (const ConnectorMessage &row : original.connectorMessages) {
        ConnectorMessage &copy = message.connectorMessages.emplace_back();
        copy.metaDataId = row.metaDataId;
        copy.connectorName = row.connectorName;
        copy.status = row.status;
        copy.chainId = row.chainId;
        copy.orderId = row.orderId;
        copy.sendAttempts = row.sendAttempts;
        copy.sendResult = row.sendResult;
        copy.receivedDate = row.receivedDate;
        copy.processingError = category(row.processingError);
        copy.postprocessorError = category(row.postprocessorError);
        copy.responseError = category(row.responseError);
        if (row.isSource()) {
            copy.raw = Content{result.draft.test.input, source.raw->dataType};
            copy.sourceMap = result.draft.test.sourceMap;
            copy.sourceMap.insert(deidentifiedKey, true);
        } else if (row.response) {
            copy.response = Response{row.response->status,
                                     result.draft.storedReplies[row.metaDataId],
                                     {},
                                     category(row.response->error)};
            copy.responseDataType = row.responseDataType;
        }
    }
    return MessageDocument{std::move(message), {}, document.serverId};
}

} // namespace millrace::oie
