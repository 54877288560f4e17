// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/run_record.h"

#include "engine/model/diagnostics/stored_warnings.h"
#include "engine/model/errors/error_cause.h"

#include <QCborArray>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace millrace {

namespace {

// The stored form of a struct is the array of its members in this order. New ones go at the end,
// and one that has been removed keeps its position as std::ignore.
auto storedMembers(SkippedDestination &each)
{
    return std::tie(each.metaDataId, each.chainId, each.orderId, each.channelMap, each.responseMap,
                    each.removedKeys);
}

auto storedMembers(StateBeforeSend &state)
{
    return std::tie(state.connectorMap, state.channelMap, state.responseMap, state.addedAttachments,
                    state.doubt, state.routes);
}

auto storedMembers(KeptPlace &kept)
{
    return std::tie(kept.destination, kept.messageId, kept.place);
}

auto storedMembers(RunStart &start)
{
    return std::tie(start.connector, start.time);
}

auto storedMembers(KnownDamage &damage)
{
    return std::tie(damage.warning, damage.signs, damage.intactForms, damage.firstField);
}

auto storedMembers(RunRecord &run)
{
    return std::tie(run.replaces, run.storedSends, run.earlierStarts, run.wasAnsweredWithError,
                    run.isEdited, run.imitatesChannelWriter, run.takenOver, run.mayHaveArrivedAt,
                    run.inputs, std::ignore, std::ignore, run.sourceResponses, run.skipped,
                    std::ignore, std::ignore, run.hasInexactMapsAtSend, run.sendsByScript,
                    run.beforeSend, run.addedAttachments, run.replacedAttachments, run.inexactKeys,
                    run.handedOn, run.refusals, run.retryAfterMillis, run.addressDigest,
                    run.keptPlaces, run.credentialsDigest, run.contribution, run.sourceDamage,
                    run.contentCheck, run.knownDamage, run.outsideMarks);
}

auto storedMembers(Content &content)
{
    return std::tie(content.data, content.dataType);
}

auto storedMembers(ResolvedWarning &resolved)
{
    return std::tie(resolved.warning, resolved.copy);
}

auto storedMembers(EarlierAttempt &retried)
{
    return std::tie(retried.metaDataId, retried.connectorName, retried.time, retried.sendResult,
                    retried.reason, retried.signature, retried.count, retried.first);
}

auto storedMembers(ConnectorMessage &row)
{
    return std::tie(row.metaDataId, row.connectorName, row.status, row.chainId, row.orderId,
                    row.sendAttempts, row.receivedDate, row.sendDate, row.responseDate, row.encoded,
                    row.sent, row.response, row.responseDataType, row.connectorMap, row.channelMap,
                    row.responseMap, row.metaData, row.processingError, row.responseError,
                    row.damage, row.filteredBy, row.warnings, row.resolvedWarnings, row.resolvedBy,
                    row.sendResult, row.revision, row.doubt, row.routes, row.run, row.retried);
}

auto storedMembers(KeptAttachment &kept)
{
    return std::tie(kept.id, kept.copy.id, kept.copy.type, kept.copy.size, kept.copy.isStreamed);
}

auto storedMembers(EarlierRun &run)
{
    return std::tie(run.replaced, run.connectorMessages, run.attachments);
}

using SharedRunRecord = std::shared_ptr<const RunRecord>;

template<typename T>
constexpr bool isRemovedMember = std::is_same_v<const T, decltype(std::ignore)>;

template<typename T>
QCborValue toCbor(T value)
{
    if constexpr (isRemovedMember<T>) {
        return {};
    } else if constexpr (std::is_scalar_v<T>) {
        return qint64(value);
    } else if constexpr (std::is_same_v<T, QString> || std::is_same_v<T, QByteArray>) {
        return value;
    } else if constexpr (std::is_same_v<T, ValueMap>) {
        return mapToStored(value);
    } else if constexpr (std::is_same_v<T, Diagnostic>) {
        return storedWarnings({value});
    } else if constexpr (std::is_same_v<T, Response> || std::is_same_v<T, SourceLocation>) {
        return value.toStored();
    } else if constexpr (std::is_same_v<T, SharedRunRecord>) {
        return value ? toCbor(*value) : QCborValue();
    } else if constexpr (requires { value.has_value(); }) {
        return value ? toCbor(*value) : QCborValue();
    } else if constexpr (std::ranges::range<T>) {
        QCborArray items;
        for (const auto &item : value)
            items.append(toCbor(item));
        return items;
    } else {
        QCborArray members;
        std::apply([&members](const auto &...each) { (members.append(toCbor(each)), ...); },
                   storedMembers(value));
        return members;
    }
}

// Returns false if `stored` is not what toCbor() makes. A missing member keeps its default.
template<typename T>
bool readCbor(const QCborValue &stored, T &value)
{
    if (stored.isUndefined())
        return true;

    if constexpr (isRemovedMember<T>) {
        return true;
    } else if constexpr (std::is_scalar_v<T>) {
        value = T(stored.toInteger());
        return stored.isInteger();
    } else if constexpr (std::is_same_v<T, QString>) {
        value = stored.toString();
        return stored.isString();
    } else if constexpr (std::is_same_v<T, QByteArray>) {
        value = stored.toByteArray();
        return stored.isByteArray();
    } else if constexpr (std::is_same_v<T, ValueMap>) {
        const Result<ValueMap> map = mapFromStored(stored.toByteArray());
        if (map)
            value = *map;
        return map.ok();
    } else if constexpr (std::is_same_v<T, Diagnostic>) {
        value = warningsFromStored(stored.toByteArray()).value(0);
        return stored.isByteArray();
    } else if constexpr (std::is_same_v<T, Response>) {
        const Result<Response> response = Response::fromStored(stored.toByteArray());
        if (response)
            value = *response;
        return response.ok();
    } else if constexpr (std::is_same_v<T, SourceLocation>) {
        value = SourceLocation::fromStored(stored.toString());
        return stored.isString();
    } else if constexpr (std::is_same_v<T, SharedRunRecord>) {
        const auto run = std::make_shared<RunRecord>();
        value = run;
        return readCbor(stored, *run);
    } else if constexpr (requires { value.has_value(); }) {
        return readCbor(stored, value.emplace());
    } else if constexpr (std::ranges::range<T>) {
        const QCborArray items = stored.toArray();
        for (qsizetype at = 0; at < items.size(); ++at) {
            typename T::value_type item{};
            if (!readCbor(items.at(at), item))
                return false;
            value.insert(value.end(), std::move(item));
        }
        return stored.isArray();
    } else {
        const QCborArray members = stored.toArray();
        qsizetype at = 0;
        return stored.isArray()
            && std::apply([&](auto &...each) { return (readCbor(members.at(at++), each) && ...); },
                          storedMembers(value));
    }
}

bool valueSurvivesStorage(const Value &value)
{
    if (const ValueList *list = value.list())
        return std::ranges::all_of(*list, valueSurvivesStorage);
    return !value.get<DateValue>() && !value.get<std::shared_ptr<const ValueObject>>()
        && !value.get<std::shared_ptr<const ScriptObject>>();
}

} // namespace

bool RunRecord::isAlwaysStored() const
{
    return !replaces.empty() || !takenOver.empty() || isEdited || imitatesChannelWriter
        || sendsByScript || !addedAttachments.isEmpty() || !sourceResponses.isEmpty()
        || wasAnsweredWithError || contribution || !sourceDamage.isEmpty() || !knownDamage.empty()
        || !outsideMarks.isEmpty();
}

bool RunRecord::skips(MetaDataId destination) const
{
    return std::ranges::count(skipped, destination, &SkippedDestination::metaDataId) > 0;
}

QByteArray RunRecord::toStored() const
{
    return toCbor(*this).toCbor();
}

Result<RunRecord> RunRecord::fromStored(const QByteArray &stored)
{
    QCborParserError parsing;
    const QCborValue members = QCborValue::fromCbor(stored, &parsing);
    // A record without this member was written when its content had passed only these levels.
    RunRecord run{.contentCheck = ContentCheck::ChosenLevels};
    if (parsing.error != QCborError::NoError || !members.isArray() || !readCbor(members, run))
        return Error{ErrorCode::Corrupt, u"the record of its run cannot be read"_s};
    return run;
}

QByteArray earlierRunsToStored(const std::vector<EarlierRun> &runs)
{
    return runs.empty() ? QByteArray() : toCbor(runs).toCbor();
}

std::vector<EarlierRun> earlierRunsOf(const ConnectorMessage &source)
{
    std::vector<EarlierRun> runs;
    if (source.earlierRuns.isEmpty() || !readCbor(QCborValue::fromCbor(source.earlierRuns), runs))
        return {};

    std::erase_if(runs, [](const EarlierRun &run) { return run.connectorMessages.empty(); });
    for (EarlierRun &run : runs) {
        for (ConnectorMessage &row : run.connectorMessages) {
            row.messageId = source.messageId;
            row.channelId = source.channelId;
            row.channelName = source.channelName;
            row.sourceMap = source.sourceMap;
            row.raw = row.isSource() ? source.raw : run.connectorMessages.front().encoded;
        }
    }
    return runs;
}

const RunRecord &runOf(const ConnectorMessage &row)
{
    static const RunRecord empty;
    return row.run ? *row.run : empty;
}

RunRecord &editRun(ConnectorMessage &row)
{
    const auto copy = std::make_shared<RunRecord>(runOf(row));
    row.run = copy;
    return *copy;
}

RunRecord recordForNext(const RunRecord &before)
{
    return {.replaces = before.replaces,
            .storedSends = before.storedSends,
            .takenOver = before.takenOver,
            .mayHaveArrivedAt = before.mayHaveArrivedAt,
            .inputs = before.inputs,
            .replacedAttachments = before.replacedAttachments,
            .keptPlaces = before.keptPlaces,
            .sourceDamage = before.sourceDamage,
            .knownDamage = before.knownDamage,
            .outsideMarks = before.outsideMarks};
}

bool survivesStorage(const ValueMap &map)
{
    return std::all_of(map.cbegin(), map.cend(), valueSurvivesStorage);
}

void recordInexactMaps(ConnectorMessage &row)
{
    for (const ValueMap *map : {&row.channelMap, &row.responseMap}) {
        for (auto entry = map->begin(); entry != map->end(); ++entry) {
            if (!valueSurvivesStorage(entry.value())
                && !runOf(row).inexactKeys.contains(entry.key()))
                editRun(row).inexactKeys += entry.key();
        }
    }
}

void inheritMaps(ConnectorMessage &next, const ConnectorMessage &before,
                 const std::vector<SkippedDestination> &skipped)
{
    next.channelMap = before.channelMap;
    next.responseMap = before.responseMap;

    for (const SkippedDestination &each : skipped) {
        const bool isBetween = each.chainId == next.chainId && each.orderId < next.orderId
            && (before.isSource() || each.orderId > before.orderId);
        if (!isBetween)
            continue;
        next.channelMap.insert(each.channelMap);
        next.responseMap.insert(each.responseMap);
        for (const QString &key : each.removedKeys)
            next.channelMap.remove(key);
    }
}

std::shared_ptr<EarlierRoutes> earlierRoutesOf(const ConnectorMessage &row,
                                               EarlierRoutes::Sender sender)
{
    const RunRecord &run = runOf(row);
    if (run.replaces.empty())
        return nullptr;
    return std::make_shared<EarlierRoutes>(EarlierRoutes{sender, run.replaces, row.receivedDate});
}

std::vector<MetaDataId> destinationSetOf(const ValueMap &sourceMap)
{
    std::vector<MetaDataId> ids;
    const Value set = sourceMap.value(MapKey::destinationSet);
    if (const ValueList *list = set.list()) {
        for (const Value &id : *list) {
            const qint32 *exact = id.get<qint32>(); // Scripts may also store doubles.
            ids.push_back(exact ? *exact : int(id.toText().toDouble()));
        }
    }
    return ids;
}

ValueList connectorList(const std::vector<MetaDataId> &ids)
{
    ValueList list;
    for (const MetaDataId id : ids)
        list.emplace_back(qint32(id));
    return list;
}

void removeRunEntries(ValueMap &sourceMap)
{
    for (const QString &key :
         {MapKey::destinationSet, MapKey::reprocessed, MapKey::replaced, MapKey::awaitedInput})
        sourceMap.remove(key);
}

QByteArray passedVariables(ValueMap sourceMap)
{
    removeRunEntries(sourceMap);
    for (const QString &key : {MapKey::batchId, MapKey::batchSequenceId, MapKey::batchComplete,
                               MapKey::sourceMessageId, u"sourceMessageIds"_s})
        sourceMap.remove(key);
    return mapToStored(sourceMap);
}

QString responseMapKey(MetaDataId destination)
{
    return QLatin1Char('d') + QString::number(destination);
}

bool isErrorAnswer(const Response &response)
{
    // A response that a script has written has the status SENT whatever it says.
    static const QRegularExpression nack(uR"([\r\n]MSA.[AC][ER]\b)"_s);
    return response.status == MessageStatus::Error
        || QString::fromLatin1(response.message).contains(nack);
}

const ConnectorMessage *connectorAt(const Message &message, MetaDataId id)
{
    const auto found = std::ranges::find(message.connectorMessages, id,
                                         &ConnectorMessage::metaDataId);
    return found == message.connectorMessages.end() ? nullptr : &*found;
}

bool wasDeletedAt(const Message &message, MetaDataId destination)
{
    const auto isDeletedRow = [&](const Continuation &next) {
        return next.kind == Continuation::Kind::Removed && next.connector == destination
            && next.place.channelId == message.channelId;
    };
    return !connectorAt(message, destination)
        && std::ranges::any_of(message.continuations, isDeletedRow);
}

bool isBlockedByFailure(const Message &message, MetaDataId destination)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    const bool hasFailed = std::ranges::any_of(message.connectorMessages,
                                               isOpenFailure<ConnectorMessage>);
    if (!source || !hasFailed || connectorAt(message, destination)
        || wasDeletedAt(message, destination))
        return false;

    // The channel may have been edited since, but the set has the order in which it ran.
    const RunRecord &run = runOf(*source);
    const std::vector<MetaDataId> order = destinationSetOf(source->sourceMap);
    const bool hasOrder = source->sourceMap.contains(
        MapKey::destinationSet); // Not in Metadata mode.
    const bool wasMeantForIt = !hasOrder || std::ranges::count(order, destination) > 0;

    if (source->status != MessageStatus::Transformed) {
        const bool endedAtSource = isOpenFailure(*source)
            || source->status == MessageStatus::Filtered;
        return endedAtSource
            && (run.takenOver.contains(destination) || (wasMeantForIt && !run.skips(destination)));
    }

    const bool hasResponded = source->responseMap.contains(responseMapKey(destination));
    if (!wasMeantForIt || hasResponded)
        return false;

    const ConnectorMessage *lastReached = nullptr;
    for (const MetaDataId id : order) {
        if (id == destination)
            break;
        if (const ConnectorMessage *row = connectorAt(message, id))
            lastReached = row;
    }
    return lastReached ? isOpenFailure(*lastReached) : !hasOrder;
}

bool hasFailureToTakeOver(const Message &message, MetaDataId connector)
{
    const auto isFailedHandover = [connector](const Continuation &next) {
        return !next.isStoredMessage() && next.connector == connector
            && next.outcome == MessageOutcome::Failed;
    };
    if (const ConnectorMessage *row = connectorAt(message, connector))
        return isOpenFailure(*row)
            || (!row->isSource() && std::ranges::any_of(message.continuations, isFailedHandover));

    // Say that destination 2 had failed, and its repair has then failed at the source. It has no
    // row now, but its failure must still not end in a filter.
    return isBlockedByFailure(message, connector)
        && runOf(message.connectorMessages.front()).takenOver.contains(connector);
}

SendResult resultOfFailures(const Message &message, MetaDataId destination)
{
    const ConnectorMessage *row = connectorAt(message, destination);
    // A Channel Writer whose target has failed is an ERROR, but has handed the message over.
    const bool hasFailed = row && row->status != MessageStatus::Sent
        && row->sendResult != SendResult::Routed;
    const SendResult last = hasFailed ? row->sendResult : SendResult::NotSent;

    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    if (source && runOf(*source).mayHaveArrivedAt.contains(destination))
        return std::max(last, SendResult::MayHaveArrived);
    return last;
}

EarlierAttempt attemptOf(const ConnectorMessage &failed)
{
    const bool isOfResponse = failed.processingError.isEmpty();
    QString text = isOfResponse ? failed.responseError : failed.processingError;
    const bool failsOrWaits = failed.status == MessageStatus::Error
        || failed.status == MessageStatus::Queued;
    if (text.isEmpty() && failsOrWaits && !failed.isSource())
        text = reasonFromResponse(failed);

    const ParsedError error = ParsedError::of(text);
    const SourceLocation location = failed.errorLocations.value(
        isOfResponse ? ErrorKind::Response : ErrorKind::Processing);
    return {.metaDataId = failed.metaDataId,
            .connectorName = failed.connectorName,
            .time = std::max(failed.receivedDate, failed.sendDate),
            .sendResult = failed.sendResult,
            .reason = error.summary,
            .signature = errorSignature(error, location)};
}

void recordRetriedAttempt(ConnectorMessage &row, const ConnectorMessage &failed)
{
    EarlierAttempt attempt = attemptOf(failed);
    attempt.count = row.retried ? std::min(row.retried->count, INT_MAX - 1) + 1 : 1;
    attempt.first = row.retried ? row.retried->first : attempt.time;
    row.retried = std::move(attempt);
}

bool hasEnded(const EarlierAttempt &retried, MessageStatus status, const QString &signature)
{
    // A message that is given up or taken out of its queue keeps the error of its last attempt.
    return isCompleted(status)
        || (status == MessageStatus::Error && signature != retried.signature);
}

const EarlierAttempt *endedFailureOf(const ConnectorMessage &row)
{
    const bool isOver = row.retried && hasEnded(*row.retried, row.status, attemptOf(row).signature);
    return isOver ? &*row.retried : nullptr;
}

QString concernName(StoredContentConcern concern)
{
    using enum StoredContentConcern;
    switch (concern) {
    case ChannelEdited: return u"channel-edited"_s;
    case CodeEdited: return u"code-edited"_s;
    case ConfigurationMapEdited: return u"configuration-map-edited"_s;
    case LookupTableEdited: return u"lookup-table-edited"_s;
    case EditsUnknown: return u"edits-unknown"_s;
    case EarlierUndelivered: return u"earlier-undelivered"_s;
    case FollowerSkipped: return u"follower-skipped"_s;
    case PostprocessorSkipped: return u"postprocessor-skipped"_s;
    case EarlierRun: return u"earlier-run"_s;
    case ChannelWriter: return u"channel-writer"_s;
    case ResponseTransformer: return u"response-transformer"_s;
    case Damaged: return u"damaged"_s;
    }
    return {};
}

QByteArray attemptsToStored(const std::vector<EarlierAttempt> &attempts)
{
    QJsonArray all;
    for (const EarlierAttempt &each : attempts) {
        QJsonArray concerns;
        for (const StoredContentConcern concern : each.concerns)
            concerns.append(concernName(concern));
        all.append(QJsonArray{each.metaDataId, each.connectorName, qint64(each.time),
                              int(each.sendResult), each.reason,
                              each.way ? QJsonValue(int(*each.way)) : QJsonValue(),
                              QJsonValue(), // Version 1.4 had the codes of a NACK here.
                              concerns, each.signature, each.user, each.count, qint64(each.first)});
    }
    return QJsonDocument(all).toJson(QJsonDocument::Compact);
}

std::vector<EarlierAttempt> attemptsFromStored(const QByteArray &stored)
{
    std::vector<EarlierAttempt> attempts;
    const QJsonArray all = QJsonDocument::fromJson(stored).array();
    for (const QJsonValue each : all) {
        attempts.push_back(
            {each[0].toInt(), each[1].toString(), each[2].toInteger(),
             std::clamp(SendResult(each[3].toInt()), SendResult::NotSent, SendResult::Routed),
             each[4].toString()});
        attempts.back().signature = each[8].toString();
        attempts.back().user = each[9].toString();
        attempts.back().count = each[10].toInt(1);
        attempts.back().first = each[11].toInteger();
        for (const StoredContentConcern concern : concernsKeptWithRepair) {
            if (each[7].toArray().contains(concernName(concern)))
                attempts.back().concerns.insert(concern);
        }
        if (each[5].isDouble()) {
            attempts.back().way = std::clamp(ReprocessWay(each[5].toInt()),
                                             ReprocessWay::StoredContent,
                                             ReprocessWay::ProcessAgain);
        }
    }
    return attempts;
}

} // namespace millrace
