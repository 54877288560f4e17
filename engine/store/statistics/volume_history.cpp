// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/statistics/volume_history.h"

#include "engine/base/literals.h"
#include "engine/db/statement_list.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/schema/schema.h"

#include <numeric>

namespace millrace {

namespace {

constexpr qint64 volumeRetention = 31 * 24 * 3'600'000LL;
// These keep each query and each transaction short, also while an old workspace catches up.
constexpr qint64 idsPerVolumeQuery = 20'000;
constexpr size_t rowsPerVolumeWrite = 1000;

// The highest IDs that have been counted. Errors lag behind while a message is queued, since it can
// still get one.
struct VolumePosition
{
    MessageId messages = 0;
    MessageId errors = 0;

    bool operator==(const VolumePosition &) const = default;
};

Result<std::map<ChannelId, VolumePosition>> volumePositions(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(
            u"SELECT channel_id, messages_through, errors_through FROM volume_position"_s));
    std::map<ChannelId, VolumePosition> positions;
    while (rows.next())
        positions[rows.value(0).toString()] = {rows.value(1).toLongLong(),
                                               rows.value(2).toLongLong()};
    return positions;
}

// A connector's lifetime statistics when they were last counted.
struct CountedResults
{
    qint64 filtered = 0;
    qint64 sent = 0;
    Timestamp since = 0; // When counting began, if that was after the channel's first message.

    // A total falls if it is cleared, or if a repair replaces a result.
    VolumeInterval growthTo(const Counters &total) const
    {
        return {.filtered = std::max(0LL, total.filtered - filtered),
                .sent = std::max(0LL, total.sent - sent)};
    }
};

using CountedConnectors = std::map<MetaDataId, CountedResults>;

Result<std::map<ChannelId, CountedConnectors>> countedResults(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(
            u"SELECT channel_id, metadata_id, filtered, sent, since FROM volume_total"_s));
    std::map<ChannelId, CountedConnectors> counted;
    while (rows.next()) {
        counted[rows.value(0).toString()][rows.value(1).toInt()] = {
            rows.value(2).toLongLong(), rows.value(3).toLongLong(), rows.value(4).toLongLong()};
    }
    return counted;
}

std::map<MetaDataId, Counters> lifetimeTotals(const ChannelStatistics &statistics)
{
    if (!statistics.isKnown)
        return {};
    std::map<MetaDataId, Counters> totals{{wholeChannel, statistics.channel.lifetime}};
    for (const auto &[connector, counters] : statistics.connectors)
        totals[connector] = counters.lifetime;
    return totals;
}

// Returns how far the messages can be counted. An ID is allocated before its message is committed,
// so a lower one may still be missing among those of the last minute. An unfinished message may
// still reach destinations, unless it has been left behind for an hour.
Result<VolumePosition> finalPosition(SqlConnection &connection, LocalChannelId local,
                                     const VolumePosition &counted, Timestamp now)
{
    ASSIGN_OR_RETURN(
        QSqlQuery row,
        connection.query(
            u"SELECT (SELECT id FROM d_m%1 WHERE id > %2 AND processed AND received_date + 0 < %3"
            " ORDER BY id DESC LIMIT 1),"
            " (SELECT min(id) FROM d_m%1 WHERE processed = FALSE AND id > %2"
            " AND received_date + 0 > %4),"
            " (SELECT min(message_id) FROM d_mm%1 WHERE status = 'Q' AND status IN ('E', 'F', 'P', 'Q'))"_s
                .arg(local)
                .arg(counted.messages)
                .arg(now - 60'000)
                .arg(now - 3'600'000)));
    row.next();
    const auto below = [&row](int column, MessageId limit) {
        return row.isNull(column) ? limit : std::min(limit, row.value(column).toLongLong() - 1);
    };
    const MessageId messages = std::max(counted.messages, below(1, row.value(0).toLongLong()));
    return VolumePosition{messages, std::max(counted.errors, below(2, messages))};
}

// Counts the messages and errors after `from`, up to and including `to`, by the time of the
// message.
Result<VolumeBuckets> countVolume(SqlConnection &connection, LocalChannelId local,
                                  const VolumePosition &from, const VolumePosition &to,
                                  Timestamp earliest)
{
    const QString bucket = u"m.received_date / %1"_s.arg(volumeBucketMillis);
    const auto rows = [&](MessageId after, MessageId upTo) {
        return u"FROM d_mm%1 c CROSS JOIN d_m%1 m WHERE m.id = c.message_id AND c.message_id > %2"
               " AND c.message_id <= %3 AND m.id > %2 AND m.id <= %3"
               " AND m.received_date + 0 >= %4 AND m.import_id IS NULL"_s.arg(local)
                   .arg(after)
                   .arg(upTo)
                   .arg(earliest);
    };

    const QString errors = rows(from.errors, to.errors)
        + u" AND %1 AND c.status IN ('E', 'F', 'P', 'Q')"_s.arg(isFailedConnector());
    ASSIGN_OR_RETURN(
        QSqlQuery counts,
        connection.query(
            u"SELECT %1, c.id, count(*), 0 %2 GROUP BY 1, 2"
            " UNION ALL SELECT %1, c.id, 0, count(*) %3 GROUP BY 1, 2"
            " UNION ALL SELECT %1, %4, 0, count(DISTINCT m.id) %3 GROUP BY 1"_s.arg(
                bucket, rows(from.messages, to.messages), errors, QString::number(wholeChannel))));
    VolumeBuckets buckets;
    while (counts.next()) {
        const Timestamp start = counts.value(0).toLongLong() * volumeBucketMillis;
        const MetaDataId connector = counts.value(1).toInt();
        const qint64 messages = counts.value(2).toLongLong();
        buckets[{connector, start}].add(
            {.messages = messages, .errors = counts.value(3).toLongLong()});
        if (connector == sourceMetaDataId && messages > 0)
            buckets[{wholeChannel, start}].messages += messages;
    }
    return buckets;
}

using VolumeParts = std::map<MetaDataId, std::vector<VolumeInterval>>;

Result<VolumeParts> storedVolume(SqlConnection &connection, const ChannelId &id,
                                 const VolumeRequest &request)
{
    const Timestamp from = request.boundaries.front();
    // The database adds up the buckets as far as no boundary lies between them.
    qint64 step = 0;
    for (const Timestamp boundary : request.boundaries)
        step = std::gcd(step, boundary - from);
    const auto sums = [&](const QString &columns, const QString &table) {
        return connection.query(
            u"SELECT metadata_id, (start_time - %1) / %2, %3 FROM %4 WHERE channel_id = ?"
            " AND metadata_id %5 %6 AND start_time >= %1 GROUP BY 1, 2"_s.arg(from)
                .arg(step)
                .arg(columns, table, request.withConnectors.contains(id) ? u">="_s : u"="_s)
                .arg(wholeChannel),
            {id});
    };

    VolumeParts parts;
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        sums(u"sum(messages), sum(errors), max(waiting), max(has_outage), sum(deployments)"_s,
             u"volume_history"_s));
    while (rows.next()) {
        parts[rows.value(0).toInt()].push_back(
            {from + rows.value(1).toLongLong() * step, 0, rows.value(2).toLongLong(),
             rows.value(3).toLongLong(), rows.value(4).toLongLong(), rows.value(5).toInt() != 0,
             rows.value(6).toLongLong()});
    }

    ASSIGN_OR_RETURN(QSqlQuery results, sums(u"sum(filtered), sum(sent)"_s, u"volume_result"_s));
    while (results.next()) {
        parts[results.value(0).toInt()].push_back(
            {.start = from + results.value(1).toLongLong() * step,
             .filtered = results.value(2).toLongLong(),
             .sent = results.value(3).toLongLong()});
    }
    return parts;
}

void addVolumeParts(VolumeParts &parts, const VolumeBuckets &buckets)
{
    for (const auto &[key, figures] : buckets)
        parts[key.first].emplace_back(figures).start = key.second;
}

} // namespace

VolumeHistory::VolumeHistory(SqlConnection &connection, WriterPool &writers)
    : m_connection(connection), m_writers(writers)
{}

VolumeHistory::~VolumeHistory() = default;

StatementList &VolumeHistory::write()
{
    if (!m_write)
        m_write = std::make_unique<StatementList>(u"volume history"_s);
    return *m_write;
}

void VolumeHistory::queue(const ChannelId &id, const VolumeBuckets &buckets, Timestamp now)
{
    std::set<MetaDataId> connectors;
    for (const auto &[key, figures] : buckets) {
        write().add(
            "INSERT INTO volume_history VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)"
            " ON CONFLICT (channel_id, metadata_id, start_time) DO UPDATE SET"
            " messages = volume_history.messages + excluded.messages,"
            " errors = volume_history.errors + excluded.errors,"
            " waiting = CASE WHEN excluded.waiting > volume_history.waiting THEN excluded.waiting"
            " ELSE volume_history.waiting END,"
            " has_outage = volume_history.has_outage | excluded.has_outage,"
            " deployments = volume_history.deployments + excluded.deployments",
            id, qint64(key.first), key.second, figures.messages, figures.errors, figures.waiting,
            qint64(figures.hasOutage), figures.deployments);
        connectors.insert(key.first);
    }

    // A series grows only here, so this bounds it, and an idle engine has nothing to delete.
    for (const MetaDataId connector : connectors) {
        write().add("DELETE FROM volume_history WHERE channel_id = ?1 AND metadata_id = ?2"
                    " AND start_time < ?3",
                    id, qint64(connector), now - volumeRetention);
    }
    m_queuedRows += buckets.size() + 1;
}

Result<void> VolumeHistory::commit()
{
    m_queuedRows = 0;
    return m_write ? m_writers.wait(m_writers.submit(std::move(m_write))) : Result<void>();
}

Result<void> VolumeHistory::countMessages(Timestamp now, const std::stop_token &stop)
{
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(m_connection));
    ASSIGN_OR_RETURN(auto positions, volumePositions(m_connection));
    for (const auto &[id, local] : channels) {
        VolumePosition counted = positions[id];
        ASSIGN_OR_RETURN(const VolumePosition goal,
                         finalPosition(m_connection, local, counted, now));
        while (counted != goal && !stop.stop_requested()) {
            const VolumePosition next{std::min(goal.messages, counted.messages + idsPerVolumeQuery),
                                      std::min(goal.errors, counted.errors + idsPerVolumeQuery)};
            ASSIGN_OR_RETURN(
                const VolumeBuckets buckets,
                countVolume(m_connection, local, counted, next, now - volumeRetention));
            queue(id, buckets, now);
            // If the channel has just been removed, another with its ID must start from zero.
            write().add("INSERT INTO volume_position SELECT channel_id, CAST(?2 AS BIGINT),"
                        " CAST(?3 AS BIGINT) FROM d_channels WHERE channel_id = ?1"
                        " ON CONFLICT (channel_id) DO UPDATE SET"
                        " messages_through = excluded.messages_through,"
                        " errors_through = excluded.errors_through",
                        id, next.messages, next.errors);
            counted = next;
            if (m_queuedRows >= rowsPerVolumeWrite)
                RETURN_IF_ERROR(commit());
        }
    }
    return commit();
}

Result<void> VolumeHistory::countResults(const Statistics &statistics, Timestamp now)
{
    ASSIGN_OR_RETURN(auto counted, countedResults(m_connection));
    for (const auto &[id, ofChannel] : statistics) {
        for (const auto &[connector, total] : lifetimeTotals(ofChannel)) {
            const CountedResults &before = counted[id][connector];
            if (total.filtered == before.filtered && total.sent == before.sent)
                continue;

            // Nothing is inserted for a channel that has just been removed.
            const VolumeInterval growth = before.growthTo(total);
            write().add("INSERT INTO volume_result SELECT channel_id, CAST(?2 AS INT),"
                        " CAST(?3 AS BIGINT), CAST(?4 AS BIGINT), CAST(?5 AS BIGINT)"
                        " FROM d_channels WHERE channel_id = ?1"
                        " ON CONFLICT (channel_id, metadata_id, start_time) DO UPDATE SET"
                        " filtered = volume_result.filtered + excluded.filtered,"
                        " sent = volume_result.sent + excluded.sent",
                        id, qint64(connector), now - now % volumeBucketMillis, growth.filtered,
                        growth.sent);
            write().add("INSERT INTO volume_total SELECT channel_id, CAST(?2 AS INT),"
                        " CAST(?3 AS BIGINT), CAST(?4 AS BIGINT), 0"
                        " FROM d_channels WHERE channel_id = ?1"
                        " ON CONFLICT (channel_id, metadata_id) DO UPDATE SET"
                        " filtered = excluded.filtered, sent = excluded.sent",
                        id, qint64(connector), total.filtered, total.sent);
            write().add("DELETE FROM volume_result WHERE channel_id = ?1 AND metadata_id = ?2"
                        " AND start_time < ?3",
                        id, qint64(connector), now - volumeRetention);
            m_queuedRows += 3;
        }
        if (m_queuedRows >= rowsPerVolumeWrite)
            RETURN_IF_ERROR(commit());
    }
    return commit();
}

Result<void> VolumeHistory::add(const std::map<ChannelId, VolumeBuckets> &figures, Timestamp now)
{
    for (const auto &[id, buckets] : figures)
        queue(id, buckets, now);
    return commit();
}

Result<std::vector<VolumeSeries>> VolumeHistory::read(
    const VolumeRequest &request, const std::map<ChannelId, VolumeBuckets> &unsaved,
    const Statistics &statistics, Timestamp now)
{
    const std::vector<Timestamp> &boundaries = request.boundaries;
    const auto isUneven = [](Timestamp time) { return time < 0 || time % volumeBucketMillis != 0; };
    if (boundaries.size() < 2 || std::ranges::any_of(boundaries, isUneven)
        || std::ranges::adjacent_find(boundaries, std::greater_equal()) != boundaries.end())
        return Error{ErrorCode::Invalid, u"The boundaries must be ascending quarter hours"_s};

    SqlTransaction snapshot(m_connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(m_connection));
    ASSIGN_OR_RETURN(auto positions, volumePositions(m_connection));
    ASSIGN_OR_RETURN(auto counted, countedResults(m_connection));
    std::vector<VolumeSeries> result;
    for (const auto &[id, local] : channels) {
        if (!request.channels.contains(id))
            continue;
        ASSIGN_OR_RETURN(VolumeParts parts, storedVolume(m_connection, id, request));
        ASSIGN_OR_RETURN(QSqlQuery newest,
                         m_connection.query(u"SELECT id FROM d_m%1 WHERE import_id IS NULL"
                                            " ORDER BY id DESC LIMIT 1"_s.arg(local)));
        if (const MessageId highest = newest.next() ? newest.value(0).toLongLong() : 0;
            highest > positions[id].errors) {
            ASSIGN_OR_RETURN(const VolumeBuckets recent,
                             countVolume(m_connection, local, positions[id], {highest, highest},
                                         boundaries.front()));
            addVolumeParts(parts, recent);
        }

        // A copy that a user has resent does not say when the sender was last heard from.
        ASSIGN_OR_RETURN(
            QSqlQuery received,
            m_connection.query(u"SELECT received_date FROM d_m%1 WHERE import_id IS NULL"
                               " AND original_id IS NULL ORDER BY id DESC LIMIT 1"_s.arg(local)));
        const Timestamp lastMessage = received.next() ? received.value(0).toLongLong() : 0;
        if (const auto found = unsaved.find(id); found != unsaved.end())
            addVolumeParts(parts, found->second);
        if (const auto found = statistics.find(id); found != statistics.end()) {
            for (const auto &[connector, total] : lifetimeTotals(found->second))
                parts[connector].emplace_back(counted[id][connector].growthTo(total)).start = now;
        }

        parts.try_emplace(wholeChannel);
        for (const auto &[connector, ofConnector] : parts) {
            if (connector != wholeChannel && !request.withConnectors.contains(id))
                continue;
            VolumeSeries series{id, connector, volumeBetween(boundaries, ofConnector)};
            std::erase_if(series.intervals, [](const auto &each) { return each.isEmpty(); });
            for (VolumeInterval &each : series.intervals)
                each.lacksResults = each.messages > 0 && each.start < counted[id][connector].since;
            if (connector == wholeChannel && lastMessage > 0)
                series.lastMessage = lastMessage;
            result.push_back(std::move(series));
        }
    }
    return result;
}

} // namespace millrace
