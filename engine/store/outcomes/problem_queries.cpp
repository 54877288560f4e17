// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/outcomes/problem_queries.h"

#include "engine/base/literals.h"
#include "engine/model/message/message.h"
#include "engine/model/messaging/as4_summary.h"
#include "engine/model/monitoring/volume.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/schema/schema.h"

#include <QDataStream>

#include <set>

namespace millrace {

namespace {

// No index finds successes, so the search for one ends after this many messages.
constexpr qint64 successSearchLength = 10'000;

// Returns the numbers in the first row, or zeros if there is none.
template<size_t count>
Result<std::array<qint64, count>> firstRowNumbers(SqlConnection &connection, const QString &sql,
                                                  const QVariantList &values = {})
{
    ASSIGN_OR_RETURN(QSqlQuery row, connection.query(sql, values));
    std::array<qint64, count> numbers{};
    if (row.next()) {
        for (size_t at = 0; at < count; ++at)
            numbers[at] = row.value(int(at)).toLongLong();
    }
    return numbers;
}

// `sql` selects the ID and the time of each failure.
Result<FailureSample> readFailureSample(SqlConnection &connection, const QString &sql)
{
    constexpr int maxSize = 1000;
    ASSIGN_OR_RETURN(QSqlQuery rows,
                     connection.query(sql + u" ORDER BY 1 DESC LIMIT %1"_s.arg(maxSize)));
    FailureSample sample;
    while (rows.next())
        sample.push_back({rows.value(0).toLongLong(), rows.value(1).toLongLong()});
    return sample;
}

Result<void> readRecovery(SqlConnection &connection, LocalChannelId local, MessageId highest,
                          ConnectorFailures &failures)
{
    const QString rows = u"FROM d_mm%1 WHERE id = %2 AND %3"_s.arg(local)
                             .arg(failures.metaDataId)
                             .arg(isOwnMessage(local));

    // A Channel Writer has done its work even if its target then fails.
    const QString successes = rows
        + (failures.metaDataId == sourceMetaDataId
               ? u" AND status NOT IN ('E', 'R')"_s
               : u" AND status IN ('S', 'E') AND NOT (%1)"_s.arg(isFailedConnector()));

    // Returns the ID and the time of the first success in `order` that has an ID above `after`.
    const auto successAfter = [&](MessageId after, const QString &order) {
        return firstRowNumbers<2>(
            connection,
            u"SELECT message_id, received_date %1 AND message_id > %2 AND message_id <= %3"
            " ORDER BY message_id %4 LIMIT 1"_s.arg(successes, QString::number(after),
                                                    QString::number(after + successSearchLength),
                                                    order));
    };

    // A success between these two ranges was seen while it was new, and the rules remember it.
    for (const MessageId after :
         std::set{failures.newestId, std::max(failures.newestId, highest - successSearchLength)}) {
        ASSIGN_OR_RETURN(const auto next, successAfter(after, u"ASC"_s));
        failures.recovered = next[1];
        if (next[0] > 0)
            return {};
    }

    const MessageId searchedFrom = failures.newestId - successSearchLength;
    ASSIGN_OR_RETURN(const auto lastSuccess, successAfter(searchedFrom, u"DESC"_s));
    ASSIGN_OR_RETURN(
        const auto errors,
        firstRowNumbers<2>(
            connection,
            u"SELECT count(*), min(received_date) %1 AND %2 AND status IN ('E', 'F', 'P', 'Q')"
            " AND message_id > %3 AND (message_id > %4 OR resolved_by IS NULL)"_s.arg(
                rows, isFailedConnector(), QString::number(lastSuccess[0]),
                QString::number(searchedFrom))));
    failures.errorsInARow = errors[0];
    failures.firstInARow = errors[1];
    return {};
}

Result<void> addFailureGroups(SqlConnection &connection, const ChannelId &id, LocalChannelId local,
                              MessageId highest, StoredProblems &problems)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(u"SELECT id, count(*), min(received_date), max(received_date),"
                         " max(message_id) FROM d_mm%1 WHERE %2 AND resolved_by IS NULL"
                         " AND %3 GROUP BY id ORDER BY id"_s.arg(
                             QString::number(local), isFailedConnector(), isOwnMessage(local))));
    while (rows.next()) {
        ConnectorFailures failures{id,
                                   rows.value(0).toInt(),
                                   rows.value(1).toLongLong(),
                                   rows.value(2).toLongLong(),
                                   rows.value(3).toLongLong(),
                                   rows.value(4).toLongLong()};
        RETURN_IF_ERROR(readRecovery(connection, local, highest, failures));
        const QString open = u"SELECT message_id, received_date FROM d_mm%1 WHERE %2"
                             " AND resolved_by IS NULL AND %3 AND +id = %4"_s.arg(
                                 QString::number(local), isFailedConnector(), isOwnMessage(local),
                                 QString::number(failures.metaDataId));
        ASSIGN_OR_RETURN(failures.sample, readFailureSample(connection, open));
        problems.failures.push_back(failures);
    }

    // The messages that have failed only further along their path belong to no connector. Those
    // with a failed transfer or document are listed with its store.
    const QString isOpen = u"outcome = %1 AND resolved_by IS NULL"_s.arg(
        storedOutcome(MessageOutcome::Failed));
    const QString isInNoStore = u"message_id NOT IN (%1)"_s.arg(
        pathEntryMessages(local, isOpen + u" AND reference IS NOT NULL"_s));
    ASSIGN_OR_RETURN(const auto later,
                     firstRowNumbers<1>(connection, failedOnlyLaterCount(local, isInNoStore)));
    if (later[0] > 0)
        problems.failures.push_back({id, wholeChannel, later[0]});
    return {};
}

Result<void> addPostprocessorFailures(SqlConnection &connection, const ChannelId &id,
                                      LocalChannelId local, MessageId highest,
                                      StoredProblems &problems)
{
    // A message that the source has filtered or failed does not show that the postprocessor works.
    const QString finished =
        u"FROM d_m%1 m CROSS JOIN d_mm%1 c WHERE c.message_id = m.id AND c.id = 0 AND m.id > %2"
        " AND c.message_id > %2 AND m.processed AND m.import_id IS NULL"_s.arg(local)
            .arg(highest - successSearchLength);
    const QString hasFailed = u"(c.error_code & %1) <> 0"_s.arg(int(ErrorKind::Postprocessor));
    ASSIGN_OR_RETURN(const auto lastSuccess,
                     firstRowNumbers<1>(connection,
                                        u"SELECT m.id %1 AND c.status NOT IN ('E', 'F') AND NOT %2"
                                        " ORDER BY m.id DESC LIMIT 1"_s.arg(finished, hasFailed)));
    if (lastSuccess[0] == highest)
        return {};

    ASSIGN_OR_RETURN(
        const auto failed,
        firstRowNumbers<3>(
            connection,
            u"SELECT count(*), min(m.received_date), max(m.id) %1 AND %2 AND m.id > %3"_s
                .arg(finished, hasFailed)
                .arg(lastSuccess[0])));
    if (failed[0] == 0)
        return {};

    const QString affected = u"SELECT m.id, c.received_date %1 AND %2 AND m.id > %3"_s.arg(
        finished, hasFailed, QString::number(lastSuccess[0]));
    ASSIGN_OR_RETURN(const FailureSample sample, readFailureSample(connection, affected));
    problems.postprocessors.push_back({id, failed[0], failed[1], failed[2], sample});
    return {};
}

// A queue can be interrupted in its response transformer after the message was marked processed.
// A message that was interrupted after it had been queued is counted with that queue instead.
QString unfinishedMessages(LocalChannelId local)
{
    return u"SELECT m.id FROM d_m%1 m WHERE m.processed = FALSE AND NOT EXISTS"
           " (SELECT 1 FROM d_mm%1 c WHERE c.message_id = m.id AND c.status = 'Q')"
           " UNION SELECT message_id FROM d_mm%1"
           " WHERE status IN ('E', 'F', 'P', 'Q') AND status = 'P'"_s.arg(local);
}

// Selects the time, whether the last attempt failed, and the ID.
QString queueHeadQuery(const UndeliveredItem &item, LocalChannelId local)
{
    switch (item.store) {
    case UndeliveredStore::SourceQueue:
        return u"SELECT m.received_date, 0, m.id FROM d_m%1 m WHERE m.processed = FALSE AND m.id > "
               u"0"
               " AND (SELECT c.status FROM d_mm%1 c WHERE c.message_id = m.id AND c.id = 0) = 'R'"
               " ORDER BY m.id LIMIT 1"_s.arg(local);
    case UndeliveredStore::DestinationQueue: // Each of the two orders is that of an index.
        return u"SELECT * FROM (SELECT received_date, error_code, message_id,"
               " message_id * %3 AS place FROM d_mm%1 WHERE id = %2 AND status = 'Q'"
               " AND status IN ('P', 'Q') AND queue_place IS NULL ORDER BY server_id, message_id"
               " LIMIT 1) a UNION ALL SELECT * FROM (SELECT received_date, error_code, message_id,"
               " queue_place FROM d_mm%1 WHERE id = %2 AND status = 'Q' AND queue_place > 0"
               " ORDER BY queue_place LIMIT 1) b ORDER BY 4 LIMIT 1"_s.arg(local)
                   .arg(item.metaDataId)
                   .arg(queuePlacesPerId);
    case UndeliveredStore::Unfinished:
        return u"SELECT received_date, 0, id FROM d_m%1 WHERE id = (SELECT min(id) FROM (%2) u)"_s
            .arg(QString::number(local), unfinishedMessages(local));
    case UndeliveredStore::OutboundStore:
        return u"SELECT published, 0, 0 FROM outbound_document WHERE connection_name = ?"
               " ORDER BY number LIMIT 1"_s;
    case UndeliveredStore::As4:
        return u"SELECT (SELECT e.time FROM as4_event e WHERE e.transfer = t.id ORDER BY e.id LIMIT"
               " 1), (SELECT e.is_error FROM as4_event e WHERE e.transfer = t.id ORDER BY e.id DESC"
               " LIMIT 1), t.id FROM as4_transfer t WHERE t.expires = 0 AND t.profile = ?"
               " ORDER BY t.id LIMIT 1"_s;
    case UndeliveredStore::Broker:
    case UndeliveredStore::DeadMessageQueue: break;
    }
    return {};
}

} // namespace

Result<StoredProblems> readStoredProblems(SqlConnection &connection,
                                          const std::vector<ChannelAttention> &counts)
{
    SqlTransaction snapshot(connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(connection));
    StoredProblems problems;
    for (const auto &[id, local] : channels) {
        ASSIGN_OR_RETURN(
            const auto newest,
            firstRowNumbers<2>(connection,
                               u"SELECT id, received_date FROM d_m%1 WHERE import_id IS NULL"
                               " ORDER BY id DESC LIMIT 1"_s.arg(local)));
        if (newest[0] == 0)
            continue;
        problems.lastMessages[id] = newest[1];
        const auto counted = std::ranges::find(counts, id, &ChannelAttention::channelId);
        if (counted != counts.end() && counted->failed > 0)
            RETURN_IF_ERROR(addFailureGroups(connection, id, local, newest[0], problems));
        RETURN_IF_ERROR(addPostprocessorFailures(connection, id, local, newest[0], problems));
    }
    return problems;
}

Result<QString> readTransferError(SqlConnection &connection, const ContentCodec &codec, qint64 id)
{
    ASSIGN_OR_RETURN(QSqlQuery row,
                     connection.query(u"SELECT content FROM as4_transfer WHERE id = ?"_s, {id}));
    if (!row.next())
        return QString();
    const Result<QByteArray> record = codec.decode(row.value(0).toByteArray(),
                                                   RowIdentity::as4Row(u"transfer"_s, id));
    QDataStream stream(record ? *record : QByteArray());
    as4::Transfer transfer;
    return as4::readSummary(stream, transfer) ? transfer.error : QString();
}

Result<qint64> countUnfinished(SqlConnection &connection, const ChannelId &id)
{
    ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(connection, id));
    if (!local)
        return 0;
    ASSIGN_OR_RETURN(
        const auto count,
        firstRowNumbers<1>(connection,
                           u"SELECT count(*) FROM (%1) u"_s.arg(unfinishedMessages(*local))));
    return count[0];
}

Result<std::optional<QueueHead>> readQueueHead(SqlConnection &connection,
                                               const UndeliveredItem &item)
{
    SqlTransaction snapshot(connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    const bool isOfChannel = !item.channelId.isEmpty();
    ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(connection, item.channelId));
    const QString sql = queueHeadQuery(item, local.value_or(0));
    if (sql.isEmpty() || (isOfChannel && !local))
        return std::optional<QueueHead>();
    ASSIGN_OR_RETURN(const auto head,
                     firstRowNumbers<3>(connection, sql,
                                        isOfChannel ? QVariantList() : QVariantList{item.name}));
    return head[0] == 0 ? std::nullopt
                        : std::optional(QueueHead{head[0], head[1] != 0, {}, head[2]});
}

} // namespace millrace
