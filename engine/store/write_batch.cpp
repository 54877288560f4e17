// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/write_batch.h"

#include "engine/model/diagnostics/stored_warnings.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/message/run_record.h"
#include "engine/store/message_rows.h"

#include <algorithm>

namespace millrace {

namespace {

WriteBatch::UpdateSend sendUpdateOf(const ConnectorMessage &owner)
{
    return {owner.messageId,    owner.metaDataId,
            owner.sendAttempts, owner.sendDate,
            owner.responseDate, owner.isSource() ? std::nullopt : std::optional(owner.sendResult)};
}

} // namespace

// A visitor that folds an operation into an earlier one, and returns whether it has.
class WriteBatch::Absorber
{
public:
    explicit Absorber(std::vector<Operation> &earlier) : m_earlier(earlier) {}

    bool operator()(const MarkProcessed &operation)
    {
        auto *row = last<InsertMessage>(
            [&](const InsertMessage &each) { return each.messageId == operation.messageId; });
        if (row)
            row->processed = true;
        return row;
    }
    bool operator()(const UpdateStatus &operation)
    {
        InsertConnectorMessage *row = rowOf(operation);
        if (!row)
            return extendEarlierUpdate(operation);
        row->status = operation.now;
        return !operation.send || (*this)(*operation.send);
    }
    bool operator()(const UpdateSend &operation)
    {
        InsertConnectorMessage *row = rowOf(operation);
        if (row) {
            row->attempts = operation.attempts;
            row->sendDate = operation.sendDate;
            row->responseDate = operation.responseDate;
            row->sendResult = operation.result;
        }
        return row;
    }
    bool operator()(const UpdateErrorCode &operation)
    {
        InsertConnectorMessage *row = rowOf(operation);
        if (row)
            row->errorCode = (row->errorCode & operation.preservedBits) | operation.errorCode;
        return row;
    }
    bool operator()(const StoreContent &operation) { return dropEarlier(operation); }
    bool operator()(const DeleteContent &operation) { return dropEarlier(operation); }
    bool operator()(const RemoveContent &operation)
    {
        const std::optional<bool> happens = takesEffect(operation);
        if (happens == true && operation.scope == RemovalScope::All) {
            dropAll<StoreContent>([&](const StoreContent &each) {
                return each.messageId == operation.messageId && each.type != ContentType::Warnings
                    && each.type != ContentType::ResolvedWarnings;
            });
        }
        return happens == false;
    }
    bool operator()(const RemoveAttachments &operation)
    {
        const std::optional<bool> happens = takesEffect(operation);
        if (happens == true) {
            dropAll<StoreAttachment>(
                [&](const StoreAttachment &each) { return each.messageId == operation.messageId; });
        }
        return happens == false;
    }
    bool operator()(const auto &) { return false; }

private:
    // For example, QUEUED to PENDING and PENDING to SENT become QUEUED to SENT.
    bool extendEarlierUpdate(const UpdateStatus &operation)
    {
        const auto isSameRow = [&operation](const auto &each) {
            return each.metaDataId == operation.metaDataId && each.messageId == operation.messageId;
        };
        UpdateStatus *earlier = last<UpdateStatus>(isSameRow);
        if (!earlier || earlier->now != MessageStatus::Pending || operation.previous != earlier->now
            || (operation.send && last<UpdateSend>(isSameRow)))
            return false;

        earlier->now = operation.now;
        if (operation.send)
            earlier->send = operation.send;
        return true;
    }
    // Returns nothing if only the database can tell.
    std::optional<bool> takesEffect(const auto &removal)
    {
        if (removal.when == RemovalCondition::Always)
            return true;
        const auto *message = last<InsertMessage>(
            [&](const InsertMessage &each) { return each.messageId == removal.messageId; });
        if (!message)
            return std::nullopt;
        return message->processed
            && !last<InsertConnectorMessage>(
                   [](const InsertConnectorMessage &each) { return !isCompleted(each.status); });
    }
    template<typename Kind, typename Test>
    void dropAll(const Test &test)
    {
        std::erase_if(m_earlier, [&test](const Operation &each) {
            const Kind *found = std::get_if<Kind>(&each);
            return found && test(*found);
        });
    }
    // A removal depends on the statuses at its time, so nothing may be folded into a row before it.
    template<typename Kind, typename Test>
    Kind *last(const Test &test)
    {
        for (auto each = m_earlier.rbegin(); each != m_earlier.rend(); ++each) {
            if (Kind *found = std::get_if<Kind>(&*each); found && test(*found))
                return found;
            if (std::holds_alternative<RemoveContent>(*each)
                || std::holds_alternative<RemoveAttachments>(*each))
                break;
        }
        return nullptr;
    }
    InsertConnectorMessage *rowOf(const auto &operation)
    {
        return last<InsertConnectorMessage>([&](const InsertConnectorMessage &each) {
            return each.metaDataId == operation.metaDataId && each.messageId == operation.messageId;
        });
    }
    bool dropEarlier(const auto &operation)
    {
        std::erase_if(m_earlier, [&](const Operation &each) {
            const auto *content = std::get_if<StoreContent>(&each);
            return content && content->type == operation.type
                && content->metaDataId == operation.metaDataId
                && content->messageId == operation.messageId;
        });
        return false;
    }

    std::vector<Operation> &m_earlier;
};

WriteBatch::WriteBatch(ChannelId channelId, const StorageSettings &settings,
                       Transaction transaction)
    : m_channelId(std::move(channelId)), m_settings(settings), m_transaction(transaction)
{
    m_operations.reserve(settings.storeMaps ? 12 : 4);
}

void WriteBatch::insertMessage(MessageId messageId, Timestamp receivedDate,
                               std::optional<MessageId> originalId,
                               std::optional<MessageOrigin> origin)
{
    if (m_settings.enabled)
        m_operations.push_back(
            InsertMessage{messageId, receivedDate, false, originalId, {}, {}, std::move(origin)});
}

void WriteBatch::reopenMessage(MessageId messageId,
                               const std::optional<std::vector<MetaDataId>> &destinations)
{
    if (!m_settings.enabled)
        return;
    m_reads = true;
    m_operations.push_back(ReopenMessage{messageId, destinations, {}});
}

void WriteBatch::reopenDestinations(MessageId messageId,
                                    const std::vector<MetaDataId> &destinations,
                                    const QStringList &attachmentIds)
{
    m_reads = true;
    m_operations.push_back(ReopenMessage{.messageId = messageId,
                                         .destinations = destinations,
                                         .counted = {},
                                         .keepsSource = true,
                                         .attachmentIds = attachmentIds});
}

void WriteBatch::resolveFailures(ResolveFailures operation)
{
    if (!m_settings.enabled)
        return;
    m_reads = true;
    m_operations.push_back(std::move(operation));
}

void WriteBatch::resolveEarlierWarnings(const ConnectorMessage &owner)
{
    const std::set<MessageId> &earlier = runOf(owner).replaces;
    if (!m_settings.enabled || earlier.empty())
        return;
    m_reads = true;
    m_operations.push_back(ResolveWarnings{owner.messageId, {earlier.begin(), earlier.end()}});
}

void WriteBatch::storeQueuePlace(const ConnectorMessage &owner)
{
    if (!m_settings.enabled || !owner.queuePlace)
        return;
    m_reads = true;
    m_operations.push_back(StoreQueuePlace{owner.messageId, owner.metaDataId, *owner.queuePlace});
}

void WriteBatch::importMessage(const Message &message, const std::vector<Attachment> &attachments,
                               MessageId importId, const ChannelId &importChannelId,
                               const QString &importServerId)
{
    if (!m_settings.enabled)
        return;

    m_operations.push_back(InsertMessage{message.messageId,
                                         message.receivedDate,
                                         true,
                                         message.originalId,
                                         importId,
                                         importChannelId,
                                         {},
                                         importServerId});
    for (const ConnectorMessage &row : message.connectorMessages) {
        const bool isFinal = isCompleted(row.status) || row.status == MessageStatus::Error;
        m_operations.push_back(
            InsertConnectorMessage{message.messageId, row.metaDataId, row.receivedDate,
                                   isFinal ? row.status : MessageStatus::Error, row.connectorName,
                                   row.chainId, row.orderId, false});
        if (isFinal || row.isSource()) {
            updateSend(row);
        } else { // The engine that it comes from may have sent it since.
            ConnectorMessage unfinished = row;
            unfinished.sendResult = std::max(row.sendResult, SendResult::MayHaveArrived);
            updateSend(unfinished);
        }
        const std::pair<ContentType, const std::optional<Content> *> contents[] = {
            {ContentType::Raw, &row.raw},
            {ContentType::ProcessedRaw, &row.processedRaw},
            {ContentType::Transformed, &row.transformed},
            {ContentType::Encoded, &row.encoded},
            {ContentType::Sent, &row.sent},
            {ContentType::ResponseTransformed, &row.responseTransformed}};
        for (const auto &[type, content] : contents) {
            if (*content)
                storeContent(row, type, (*content)->data, (*content)->dataType);
        }
        if (row.response)
            storeContent(row, ContentType::Response, row.response->toStored(),
                         row.responseDataType);
        if (row.processedResponse)
            storeContent(row, ContentType::ProcessedResponse, row.processedResponse->toStored(),
                         row.processedResponseDataType);
        storeMap(row, ContentType::ConnectorMap, row.connectorMap);
        storeMap(row, ContentType::ChannelMap, row.channelMap);
        storeMap(row, ContentType::ResponseMap, row.responseMap);
        if (row.isSource())
            storeMap(row, ContentType::SourceMap, row.sourceMap);
        if (row.doubt != UnconfirmedReason::None || row.routes > 0)
            updateUnconfirmedReason(row);
        if (row.errorCode() != 0)
            storeErrors(row);
        if (!row.warnings.isEmpty())
            storeWarnings(row);
        if (!row.metaData.isEmpty())
            m_operations.push_back(StoreMetaData{row.messageId, row.metaDataId, row.metaData});
    }

    for (const Attachment &attachment : attachments)
        m_operations.push_back(StoreAttachment{message.messageId, attachment});
}

// This and updateStatus() are recorded even in Disabled mode, because they drive the statistics.
void WriteBatch::insertConnectorMessage(const ConnectorMessage &message)
{
    m_operations.push_back(InsertConnectorMessage{
        message.messageId, message.metaDataId, message.receivedDate, message.status,
        message.connectorName, message.chainId, message.orderId, true, message.revision});
    storeRun(message);
}

void WriteBatch::storeContent(const ConnectorMessage &owner, ContentType type,
                              const QByteArray &content, const QString &dataType)
{
    const bool isStoredElsewhere = type == ContentType::Raw && !owner.isSource();
    if (m_settings.enabled && !isStoredElsewhere && m_settings.stores(type, owner.isSource()))
        putContent(StoreContent{owner.messageId, owner.metaDataId, type, content, dataType, false});
}

void WriteBatch::storeRun(const ConnectorMessage &owner)
{
    if (!owner.run)
        return;
    const bool failsOrWaits = owner.status == MessageStatus::Error
        || owner.status == MessageStatus::Queued
        || (owner.status == MessageStatus::Pending && owner.sendResult < SendResult::Accepted);
    const bool mayBeNeeded = m_settings.storeMaps && !owner.isSource()
        && (failsOrWaits || !owner.run->inexactKeys.isEmpty());
    if (mayBeNeeded || owner.run->isAlwaysStored())
        storeContent(owner, ContentType::RunRecord, owner.run->toStored());
}

void WriteBatch::storeEarlierAttempts(const ConnectorMessage &owner)
{
    const std::vector attempts = owner.retried ? std::vector{*owner.retried}
                                               : owner.earlierAttempts;
    if (!attempts.empty())
        storeContent(owner, ContentType::EarlierAttempts, attemptsToStored(attempts));
}

void WriteBatch::storeMaps(const ConnectorMessage &owner)
{
    if (!m_settings.enabled || !m_settings.storeMaps)
        return;
    storeMap(owner, ContentType::ConnectorMap, owner.connectorMap);
    storeMap(owner, ContentType::ChannelMap, owner.channelMap);
    storeMap(owner, ContentType::ResponseMap, owner.responseMap);
}

// Raw mode writes the source map once, together with the source's row.
void WriteBatch::storeSourceMap(const ConnectorMessage &source)
{
    const bool wanted = isNew(source) ? m_settings.storeSourceMap : m_settings.storeMaps;
    if (m_settings.enabled && wanted)
        storeMap(source, ContentType::SourceMap, source.sourceMap);
}

void WriteBatch::storeErrors(const ConnectorMessage &owner, ErrorKinds kinds)
{
    if (!m_settings.enabled)
        return;

    const struct
    {
        ErrorKind kind;
        ContentType type;
        const QString *text;
    } errors[] = {
        {ErrorKind::Processing, ContentType::ProcessingError, &owner.processingError},
        {ErrorKind::Postprocessor, ContentType::PostprocessorError, &owner.postprocessorError},
        {ErrorKind::Response, ContentType::ResponseError, &owner.responseError},
    };

    for (const auto &[kind, type, text] : errors) {
        if (!kinds.testFlag(kind))
            continue;
        if (text->isEmpty())
            dropContent(owner, type);
        else
            putContent(StoreContent{owner.messageId, owner.metaDataId, type, text->toUtf8(),
                                    owner.errorLocations.value(kind).toStored(), false});
    }

    const int written = kinds.toInt();
    m_operations.push_back(UpdateErrorCode{owner.messageId, owner.metaDataId,
                                           owner.errorCode() & written,
                                           allErrorKinds.toInt() & ~written});
}

void WriteBatch::storeWarnings(const ConnectorMessage &owner)
{
    if (const Diagnostics open = openWarnings(owner); !open.isEmpty())
        storeContent(owner, ContentType::Warnings, storedWarnings(open));
    else if (m_settings.enabled)
        dropContent(owner, ContentType::Warnings);

    if (owner.resolvedWarnings.isEmpty())
        return;

    // A later attempt of a queue may no longer have a warning that was resolved.
    ResolvedWarnings resolved = owner.resolvedWarnings;
    resolved.removeIf(
        [&owner](const ResolvedWarning &each) { return !owner.warnings.contains(each.warning); });
    if (!resolved.isEmpty())
        storeContent(owner, ContentType::ResolvedWarnings, resolvedWarningsToStored(resolved));
    else if (m_settings.enabled)
        dropContent(owner, ContentType::ResolvedWarnings);
}

template<typename Kind>
std::vector<WriteBatch::Operation>::iterator WriteBatch::find(const ConnectorMessage &owner)
{
    return std::find_if(m_operations.begin(), m_operations.end(),
                        [&owner](const Operation &operation) {
                            const Kind *found = std::get_if<Kind>(&operation);
                            return found && found->metaDataId == owner.metaDataId
                                && found->messageId == owner.messageId;
                        });
}

// Repeated calls are merged into one write, in which null does not overwrite a value.
void WriteBatch::storeMetaData(const ConnectorMessage &owner)
{
    if (!m_settings.enabled || !m_settings.storeCustomMetaData || owner.metaData.isEmpty())
        return;
    const auto earlier = find<StoreMetaData>(owner);
    if (earlier == m_operations.end()) {
        m_operations.push_back(StoreMetaData{owner.messageId, owner.metaDataId, owner.metaData});
        return;
    }
    for (auto it = owner.metaData.begin(); it != owner.metaData.end(); ++it) {
        if (!it.value().isNull())
            std::get<StoreMetaData>(*earlier).columns.insert(it.key(), it.value());
    }
}

// Absorbs a pending updateSend(), so that the row is updated only once.
void WriteBatch::updateStatus(const ConnectorMessage &owner, MessageStatus previous)
{
    UpdateStatus update{owner.messageId, owner.metaDataId, previous, owner.status, {}};
    if (const auto send = find<UpdateSend>(owner); send != m_operations.end()) {
        update.send = std::get<UpdateSend>(*send);
        m_operations.erase(send);
    }
    if (m_settings.enabled && owner.sendResult != SendResult::NotSent)
        update.send = sendUpdateOf(owner);
    m_operations.push_back(std::move(update));
    storeRun(owner);
    if (owner.status == MessageStatus::Filtered && !owner.filteredBy.empty())
        storeContent(owner, ContentType::FilteredBy, rulesToStored(owner.filteredBy));
    else if (previous == MessageStatus::Filtered && m_settings.enabled)
        dropContent(owner, ContentType::FilteredBy);
}

void WriteBatch::updateSend(const ConnectorMessage &owner)
{
    if (const auto earlier = find<UpdateSend>(owner); earlier != m_operations.end())
        m_operations.erase(earlier);
    if (m_settings.enabled)
        m_operations.push_back(sendUpdateOf(owner));
}

void WriteBatch::updateUnconfirmedReason(const ConnectorMessage &owner)
{
    if (m_settings.enabled)
        m_operations.push_back(
            UpdateUnconfirmedReason{owner.messageId, owner.metaDataId, owner.doubt, owner.routes});
}

void WriteBatch::markProcessed(MessageId messageId)
{
    if (m_settings.enabled)
        m_operations.push_back(MarkProcessed{messageId});
}

// Metadata mode has no content to remove, and keeps the errors.
void WriteBatch::removeContent(MessageId messageId, RemovalScope scope, RemovalCondition when)
{
    if (m_settings.enabled && m_settings.mode != StorageMode::Metadata)
        m_operations.push_back(RemoveContent{messageId, scope, when});
}

void WriteBatch::removeAttachments(MessageId messageId, RemovalCondition when)
{
    if (m_settings.enabled && m_settings.mode != StorageMode::Metadata)
        m_operations.push_back(RemoveAttachments{messageId, when});
}

void WriteBatch::storeAttachment(MessageId messageId, Attachment attachment)
{
    if (m_settings.enabled && m_settings.storeAttachments)
        m_operations.push_back(StoreAttachment{messageId, std::move(attachment)});
}

void WriteBatch::storeBatchPosition(const BatchPosition &position)
{
    m_operations.push_back(StoreBatchPosition{m_channelId, position});
}

void WriteBatch::removeBatchPosition(const QString &inputId)
{
    m_operations.push_back(RemoveBatchPosition{m_channelId, inputId});
}

void WriteBatch::whenCommitted(std::function<void()> callback)
{
    m_callbacks.push_back(std::move(callback));
}

void WriteBatch::setSeries(std::shared_ptr<BatchSeries> series)
{
    m_series = std::move(series);
    if (m_series && m_settings.enabled)
        m_series->rows.removeRedundantWrites(*this);
}

void WriteBatch::absorb(WriteBatch &&later)
{
    for (Operation &operation : later.m_operations) {
        if (!std::visit(Absorber(m_operations), operation))
            m_operations.push_back(std::move(operation));
    }
}

bool WriteBatch::isProgress() const
{
    const auto isOrdinary = [](const Operation &operation) {
        if (const auto *update = std::get_if<UpdateStatus>(&operation)) {
            return update->previous == MessageStatus::Received
                || update->previous == MessageStatus::Pending
                || update->previous == MessageStatus::Queued;
        }
        if (const auto *insert = std::get_if<InsertConnectorMessage>(&operation))
            return insert->isCounted && insert->status == MessageStatus::Received;
        return !std::holds_alternative<RemoveBatchPosition>(operation);
    };
    return !m_reads && std::ranges::all_of(m_operations, isOrdinary);
}

bool WriteBatch::beginsMessage() const
{
    return !m_operations.empty() && std::holds_alternative<InsertMessage>(m_operations.front());
}

MessageId WriteBatch::messageId() const
{
    MessageId id = 0;
    for (const Operation &operation : m_operations) {
        std::visit(
            [&id](const auto &each) {
                if constexpr (requires { each.messageId; })
                    id = each.messageId;
            },
            operation);
    }
    return id;
}

void WriteBatch::storeMap(const ConnectorMessage &owner, ContentType type, const ValueMap &map)
{
    if (map.isEmpty())
        dropContent(owner, type);
    else
        putContent(
            StoreContent{owner.messageId, owner.metaDataId, type, mapToStored(map), {}, false});
}

// Only the last write of a content row in a batch is kept.
void WriteBatch::putContent(StoreContent content)
{
    for (auto it = m_operations.rbegin(); it != m_operations.rend(); ++it) {
        if (std::holds_alternative<RemoveContent>(*it)
            || std::holds_alternative<DeleteContent>(*it))
            break;
        auto *earlier = std::get_if<StoreContent>(&*it);
        if (earlier && earlier->type == content.type && earlier->metaDataId == content.metaDataId
            && earlier->messageId == content.messageId) {
            *earlier = std::move(content);
            return;
        }
    }
    m_operations.push_back(std::move(content));
}

void WriteBatch::dropContent(const ConnectorMessage &owner, ContentType type)
{
    bool stored = !isNew(owner); // A row inserted by this batch has no stored content yet.
    for (const Operation &operation : m_operations) {
        const auto *earlier = std::get_if<StoreContent>(&operation);
        stored = stored
            || (earlier && earlier->type == type && earlier->metaDataId == owner.metaDataId
                && earlier->messageId == owner.messageId);
    }
    if (stored)
        m_operations.push_back(DeleteContent{owner.messageId, owner.metaDataId, type});
}

bool WriteBatch::isNew(const ConnectorMessage &owner) const
{
    return std::any_of(m_operations.begin(), m_operations.end(),
                       [&owner](const Operation &operation) {
                           const auto *insert = std::get_if<InsertConnectorMessage>(&operation);
                           return insert && insert->metaDataId == owner.metaDataId
                               && insert->messageId == owner.messageId;
                       });
}

} // namespace millrace
