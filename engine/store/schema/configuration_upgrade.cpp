// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/schema/configuration_upgrade.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/migration/earlier_settings.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/message/send_result.h"
#include "engine/model/messaging/as4_summary.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/store/config/sql_configuration_store.h"
#include "engine/store/events/sql_event_store.h"
#include "engine/store/load_queries.h"
#include "engine/store/schema/schema.h"

#include <QDataStream>
#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

using SettingTexts = std::map<QString, QString>;

// The event is committed with the change that it reports.
Result<void> tellUser(const Upgrade &upgrade, const QString &text)
{
    Log::warning("store", text);
    ServerEvent event;
    event.time = QDateTime::currentMSecsSinceEpoch();
    event.name = u"Workspace upgraded"_s;
    event.level = EventLevel::Warning;
    event.attributes.insert(u"reason"_s, text);
    return appendEventIn(upgrade.connection, upgrade.codec, event);
}

// Reads all rows, so that the table can be changed meanwhile.
Result<std::vector<QVariantList>> allRows(const Upgrade &upgrade, const QString &sql, int columns)
{
    ASSIGN_OR_RETURN(QSqlQuery query, upgrade.connection.query(sql));
    std::vector<QVariantList> rows;
    while (query.next()) {
        QVariantList &row = rows.emplace_back();
        for (int column = 0; column < columns; ++column)
            row << query.value(column);
    }
    return rows;
}

// Replaces the intact settings of `category` with what `convert` makes of them.
Result<void> convertCategory(const Upgrade &upgrade, const QString &category,
                             const std::function<Result<SettingTexts>(SettingTexts)> &convert)
{
    const QString select = u"SELECT name FROM configuration WHERE category = '%1'"_s.arg(category);
    ASSIGN_OR_RETURN(const auto rows, allRows(upgrade, select, 1));
    SettingTexts before;
    QStringList damaged;
    for (const QVariantList &row : rows) {
        const QString name = row[0].toString();
        const auto value = selectSetting(upgrade.connection, upgrade.codec, category, name);
        if (value)
            before[name] = value->value_or(QString());
        else if (value.error().code == ErrorCode::Corrupt)
            damaged << name;
        else
            return value.error();
    }

    ASSIGN_OR_RETURN(const SettingTexts after, convert(before));
    for (const auto &[name, value] : after) {
        const auto old = before.extract(name);
        const bool isUnchanged = old && old.mapped() == value;
        if (!isUnchanged && !damaged.contains(name)) // Damage must still be reported.
            RETURN_IF_ERROR(
                upsertSetting(upgrade.connection, upgrade.codec, category, name, value));
    }
    for (const auto &[name, value] : before) {
        RETURN_IF_ERROR(upgrade.connection.query(
            u"DELETE FROM configuration WHERE category = ? AND name = ?"_s, {category, name}));
    }
    return {};
}

// Returns the names of the limits in `values` that no user has chosen.
QStringList defaultLimitsIn(const broker::SettingValues &values, broker::Origin origin)
{
    // Only version 1.0 wrote settings that have their default value.
    const broker::SettingValues defaults = broker::toValues(broker::DestinationSettings());
    const auto isDefault = [&](const QString &name) { return values[name] == defaults[name]; };
    if (std::ranges::none_of(values.keys(), isDefault))
        return {};

    const bool isOfSystem = origin == broker::Origin::System;
    const QString bytes = QString::number(10 << 20);
    broker::SettingValues limits{{u"maxNumMsgs"_s, isOfSystem ? u"1000"_s : u"100000"_s},
                                 {u"maxTotalMsgBytes"_s, bytes}};
    if (!isOfSystem)
        limits.insert({{u"maxBytesPerMsg"_s, bytes}, {u"limitBehavior"_s, u"REJECT_NEWEST"_s}});

    QStringList names = limits.keys();
    const auto isChosen = [&](const QString &name) { return values[name] != limits[name]; };
    const bool hasChosenLimit = names.removeIf(isChosen) > 0;
    return hasChosenLimit && !isOfSystem ? QStringList() : names;
}

// Before version 1.4, a resend ignored the choices of a repair.
QJsonObject withChoicesOfResend(QJsonObject request)
{
    if (request.contains(u"includesWaiting") || request.value(u"repairs").toBool())
        return request;
    QJsonArray results = request.value(u"results").toArray();
    results << int(SendResult::MayHaveArrived) << int(SendResult::Accepted);
    request.insert(u"results", results);
    request.insert(u"sendsPossiblyReplaced", true);
    request.insert(u"includesWaiting", true);
    return request;
}

Result<QJsonObject> convertJob(const Upgrade &upgrade, QJsonObject job)
{
    bool wasOnlyChanged = job.take(u"onlyChanged").toBool();
    QJsonArray requests;
    for (const QJsonValue each : job.value(u"requests").toArray()) {
        QJsonObject request = each.toObject();
        wasOnlyChanged = request.take(u"onlyChanged").toBool() || wasOnlyChanged;
        requests << withChoicesOfResend(request);
    }
    job.insert(u"requests", requests);
    job.insert(u"version", 1);

    const QJsonObject first = requests.at(0).toObject();
    const bool repairs = first.value(u"repairs").toBool();
    const bool lacksWay = repairs && !first.contains(u"way"); // Before version 1.4.
    const QString state = job.value(u"state").toString();
    if (state == "finished"_L1 || !(wasOnlyChanged || lacksWay))
        return job;

    // A new resend leaves out what a canceled one has sent. A new repair does so anyway.
    const QString reason = wasOnlyChanged
        ? u"It was started with --only-changed, which has been removed. Search for the affected "
          "messages and resend them"_s
        : u"It does not say whether to send the stored content or to process again. Its "
          "remaining failures are still open, so repair them"_s;
    job.insert(u"state", repairs ? u"finished"_s : u"canceled"_s);
    job.insert(u"position", job.value(u"total"));
    job.insert(u"reason", reason);
    if (state != "canceled"_L1) {
        const QString id = QString::number(job.value(u"id").toInteger());
        RETURN_IF_ERROR(tellUser(upgrade, u"Job %1 has been ended. %2"_s.arg(id, reason)));
    }
    return job;
}

// Returns the destination whose connector map names `transfer`. A run in place has replaced that
// map, and a copy of the message may have sent the same document, so both give NULL.
Result<QVariant> destinationOfTransfer(const Upgrade &upgrade, const as4::Transfer &transfer)
{
    ASSIGN_OR_RETURN(const auto local,
                     Schema::localChannelId(upgrade.connection, transfer.channelId));
    if (!local)
        return QVariant();
    const QString id = QString::number(transfer.channelMessageId);
    const QString selectCopies = u"SELECT id FROM d_m%1 WHERE import_id IS NULL"
                                 " AND original_id IS NOT NULL"
                                 " AND (id = %2 OR original_id = %2)"_s.arg(*local)
                                     .arg(id);
    ASSIGN_OR_RETURN(const auto copies, allRows(upgrade, selectCopies, 1));
    if (!copies.empty())
        return QVariant();

    const ChannelRows channel{upgrade.connection, upgrade.codec, transfer.channelId, *local, {}};
    auto messages = LoadQueries::withoutStages(channel, id);
    if (!messages && messages.error().code == ErrorCode::Corrupt)
        return QVariant();
    if (!messages)
        return messages.error();
    for (const ConnectorMessage &row : (*messages)[transfer.channelMessageId].connectorMessages) {
        if (row.connectorMap.value(u"as4Transfer"_s).toText().toLongLong() == transfer.id)
            return QVariant(row.metaDataId);
    }
    return QVariant();
}

// Returns the unfinished and failed transfers of messages whose path has no destination for them.
Result<std::vector<as4::Transfer>> transfersWithoutDestination(const Upgrade &upgrade)
{
    const QString select = u"SELECT id, content FROM as4_transfer t WHERE direction = %1"
                           " AND (expires = 0 OR state = %2) AND NOT EXISTS (SELECT 1"
                           " FROM path_entry WHERE kind = %3 AND reference = CAST(t.id AS TEXT)"
                           " AND (metadata_id IS NOT NULL OR resolved_by IS NOT NULL))"
                           " ORDER BY id"_s.arg(int(as4::Direction::Outbound))
                               .arg(int(as4::TransferState::Failed))
                               .arg(int(Continuation::Kind::Transfer));
    ASSIGN_OR_RETURN(QSqlQuery rows, upgrade.connection.query(select));
    std::vector<as4::Transfer> transfers;
    while (rows.next()) {
        const auto identity = RowIdentity::as4Row(u"transfer"_s, rows.value(0).toLongLong());
        const auto record = upgrade.codec.decode(rows.value(1).toByteArray(), identity);
        QDataStream stream(record ? *record : QByteArray());
        as4::Transfer transfer;
        if (as4::readSummary(stream, transfer) && transfer.channelMessageId > 0)
            transfers.push_back(std::move(transfer));
    }
    return transfers;
}

} // namespace

Result<void> addDestinationsOfTransfers(const Upgrade &upgrade)
{
    ASSIGN_OR_RETURN(const auto transfers, transfersWithoutDestination(upgrade));
    QStringList unknown;
    for (const as4::Transfer &transfer : transfers) {
        ASSIGN_OR_RETURN(const QVariant destination, destinationOfTransfer(upgrade, transfer));
        const bool hasFailed = transfer.state == as4::TransferState::Failed;
        const MessageOutcome outcome = hasFailed ? MessageOutcome::Failed : MessageOutcome::Waiting;
        RETURN_IF_ERROR(upgrade.connection.query(
            u"INSERT INTO path_entry (kind, reference, channel_id, message_id, outcome)"
            " VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING"_s,
            {int(Continuation::Kind::Transfer), QString::number(transfer.id), transfer.channelId,
             transfer.channelMessageId, int(storedOutcome(outcome))}));
        if (destination.isNull()) {
            unknown << QString::number(transfer.id);
            continue;
        }
        RETURN_IF_ERROR(upgrade.connection.query(
            u"UPDATE path_entry SET metadata_id = ? WHERE kind = ? AND reference = ?"
            " AND channel_id = ? AND message_id = ?"_s,
            {destination, int(Continuation::Kind::Transfer), QString::number(transfer.id),
             transfer.channelId, transfer.channelMessageId}));
    }
    if (unknown.isEmpty())
        return {};
    return tellUser(
        upgrade,
        u"It is not known whether the messages of these AS4 transfers have been sent "
        "again: %1. Remove each failed one, or resubmit it by its ID"_s.arg(unknown.join(u", "_s)));
}

Result<void> removeDefaultBrokerLimits(const Upgrade &upgrade)
{
    ASSIGN_OR_RETURN(const auto rows,
                     allRows(upgrade, u"SELECT id, origin, settings FROM broker_destination"_s, 3));
    for (const QVariantList &row : rows) {
        QStringList pairs = row[2].toString().split(u' ', Qt::SkipEmptyParts);
        broker::SettingValues values;
        for (const QString &pair : std::as_const(pairs))
            values.insert(pair.section(u'=', 0, 0), pair.section(u'=', 1));
        const QStringList limits = defaultLimitsIn(values, broker::Origin(row[1].toInt()));
        const auto isLimit = [&limits](const QString &pair) {
            return limits.contains(pair.section(u'=', 0, 0));
        };
        if (pairs.removeIf(isLimit) == 0)
            continue;
        RETURN_IF_ERROR(
            upgrade.connection.query(u"UPDATE broker_destination SET settings = ? WHERE id = ?"_s,
                                     {pairs.join(u' '), row[0]}));
    }
    return {};
}

Result<void> disableChannelsWithoutScripts(const Upgrade &upgrade)
{
    ASSIGN_OR_RETURN(const auto rows,
                     allRows(upgrade, u"SELECT id, name, channel FROM channel"_s, 3));
    for (const QVariantList &row : rows) {
        const RowIdentity identity = RowIdentity::channelDefinition(row[0].toString());
        const Result<QByteArray> xml = upgrade.codec.decode(row[2].toByteArray(), identity);
        Result<PropertyTree> document = xml ? readXml(*xml) : xml.error();
        if (!document || refuseFileReferences(*document))
            continue;

        removeFileReferences(*document);
        document->set("exportData/metadata/enabled", "false");
        ASSIGN_OR_RETURN(
            const QByteArray stored,
            upgrade.codec.encode(writeProperties(*document), identity, Protection::Encryption));
        RETURN_IF_ERROR(upgrade.connection.query(u"UPDATE channel SET channel = ? WHERE id = ?"_s,
                                                 {stored, row[0]}));
        RETURN_IF_ERROR(tellUser(upgrade,
                                 u"The channel \"%1\" was imported without its scripts, and is "
                                 "disabled. Import it again"_s.arg(row[1].toString())));
    }
    return {};
}

Result<void> storeOutputLocations(const Upgrade &upgrade)
{
    QFile list(QDir(upgrade.folder).filePath(u"out.locations"_s));
    if (!list.open(QIODevice::ReadOnly))
        return {};
    for (const QString &path : QString::fromUtf8(list.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
        RETURN_IF_ERROR(upsertSetting(upgrade.connection, upgrade.codec, u"output.locations"_s,
                                      path, u"true"_s));
    }
    return {};
}

Result<void> convertStoredSettings(const Upgrade &upgrade)
{
    return convertCategory(upgrade, u"core"_s, upgradedSettings);
}

Result<void> convertStoredJobs(const Upgrade &upgrade)
{
    const auto convert = [&upgrade](SettingTexts jobs) -> Result<SettingTexts> {
        for (auto &[id, text] : jobs) {
            const QJsonObject stored = QJsonDocument::fromJson(text.toUtf8()).object();
            ASSIGN_OR_RETURN(const QJsonObject job, convertJob(upgrade, stored));
            text = QString::fromUtf8(QJsonDocument(job).toJson(QJsonDocument::Compact));
        }
        return jobs;
    };
    return convertCategory(upgrade, u"reprocess.jobs"_s, convert);
}

} // namespace millrace
