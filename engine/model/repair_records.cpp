// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/repair_records.h"

#include "engine/model/error_text.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace millrace {

namespace {

std::vector<MetaDataId> connectorsInList(const Value &value)
{
    std::vector<MetaDataId> ids;
    if (const ValueList *list = value.list()) {
        for (const Value &id : *list) {
            const qint32 *exact = id.get<qint32>(); // Scripts may also store doubles.
            ids.push_back(exact ? *exact : int(id.toText().toDouble()));
        }
    }
    return ids;
}

} // namespace

std::vector<MetaDataId> listedConnectors(const ValueMap &sourceMap, const QString &key)
{
    return connectorsInList(sourceMap.value(key));
}

bool listsConnector(const ValueMap &sourceMap, const QString &key, MetaDataId id)
{
    return std::ranges::count(listedConnectors(sourceMap, key), id) > 0;
}

ValueList connectorList(const std::vector<MetaDataId> &ids)
{
    ValueList list;
    for (const MetaDataId id : ids)
        list.emplace_back(qint32(id));
    return list;
}

void setListedConnectors(ValueMap &sourceMap, const QString &key,
                         const std::vector<MetaDataId> &ids)
{
    if (ids.empty())
        sourceMap.remove(key);
    else
        sourceMap.insert(key, connectorList(ids));
}

void removeRunRecords(ValueMap &sourceMap)
{
    for (const QString &key : {MapKey::destinationSet, MapKey::skippedDestinations,
                               MapKey::mayHaveArrivedAt, MapKey::repairedConnectors,
                               MapKey::earlierFailures, MapKey::reprocessed, MapKey::replaced})
        sourceMap.remove(key);
}

EarlierAttempt attemptOf(const ConnectorMessage &failed)
{
    return {failed.metaDataId, failed.connectorName, std::max(failed.receivedDate, failed.sendDate),
            failed.sendResult,
            errorSummary(failed.processingError.isEmpty() ? failed.responseError
                                                          : failed.processingError)};
}

QByteArray attemptsToStored(const std::vector<EarlierAttempt> &attempts)
{
    QJsonArray all;
    for (const EarlierAttempt &each : attempts) {
        all.append(QJsonArray{each.metaDataId, each.connectorName, qint64(each.time),
                              int(each.sendResult), each.reason});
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
    }
    return attempts;
}

std::vector<EarlierFailure> earlierFailures(const ValueMap &sourceMap)
{
    constexpr size_t memberCount = 5;
    std::vector<EarlierFailure> failures;
    const Value stored = sourceMap.value(MapKey::earlierFailures);
    if (!stored.list())
        return failures;
    for (const Value &item : *stored.list()) {
        if (const ValueList *members = item.list(); members && members->size() == memberCount) {
            failures.push_back({members->at(0).toText().toInt(), members->at(1).toText(),
                                members->at(2).toText(), members->at(3).toText().toLongLong(),
                                connectorsInList(members->at(4))});
        }
    }
    return failures;
}

void setEarlierFailures(ValueMap &sourceMap, const std::vector<EarlierFailure> &failures)
{
    ValueList list;
    for (const EarlierFailure &each : failures) {
        list.emplace_back(ValueList{qint32(each.via), each.nextChannel, each.channelId,
                                    qint64(each.messageId), connectorList(each.connectors)});
    }
    if (list.empty())
        sourceMap.remove(MapKey::earlierFailures);
    else
        sourceMap.insert(MapKey::earlierFailures, std::move(list));
}

void passOnEarlierFailures(const ConnectorMessage &sender, RawMessage &routed)
{
    std::vector<EarlierFailure> failures = earlierFailures(sender.sourceMap);
    std::erase_if(failures, [&sender](const EarlierFailure &each) {
        return each.via != sender.metaDataId && each.via != EarlierFailure::anyConnector;
    });
    setEarlierFailures(routed.sourceMap, failures);
}

} // namespace millrace
