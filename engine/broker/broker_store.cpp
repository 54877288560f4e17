// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/broker_store.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"
#include "engine/db/statement_write.h"
#include "engine/db/writer_pool.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/schema/schema.h"

#include <algorithm>
#include <map>

namespace millrace::broker {

namespace {

// Large rows are slow in SQLite, and are copied whole several times.
constexpr qsizetype segmentBytes = 1 << 20;
constexpr qint64 segmentsPerMessage = Schema::brokerSegmentsPerMessage;
// The rows of broker_sequence.
constexpr qint64 sequenceCounter = 1;
constexpr qint64 idCounter = 2;
// Reserving numbers ahead saves a page write in most commits.
constexpr Sequence sequencesPerReservation = 1000;

qint64 segmentCountOf(qsizetype size)
{
    return std::max<qint64>(1, (size + segmentBytes - 1) / segmentBytes);
}

// Most messages are deleted at once. Compressing a small one takes longer than writing it.
CompressedValue prepareSegment(const QByteArray &segment)
{
    constexpr qsizetype largestUncompressed = 1900; // Two still fit on a page of SQLite.
    if (segment.size() > largestUncompressed)
        return CompressedValue(segment);
    CompressedValue plain;
    plain.original = segment;
    return plain;
}

// A selector can name a patient.
RowIdentity selectorIdentity(SubscriptionId id)
{
    return RowIdentity::setting(u"broker.selector"_s, QString::number(id));
}

// Leaves out the defaults, so that they cannot be mistaken for a user's choice.
QString settingsText(const DestinationSettings &settings)
{
    const SettingValues defaults = toValues(DestinationSettings());
    const SettingValues values = toValues(settings);
    QStringList pairs;
    for (auto value = values.begin(); value != values.end(); ++value) {
        if (*value != defaults[value.key()])
            pairs << value.key() + u'=' + *value;
    }
    return pairs.join(u' ');
}

Result<DestinationSettings> settingsFromText(const QString &text)
{
    SettingValues values;
    for (const QString &pair : text.split(u' ', Qt::SkipEmptyParts))
        values.insert(pair.section(u'=', 0, 0), pair.section(u'=', 1));
    return withValues(DestinationSettings(), values);
}

Result<void> raiseCounter(StatementCache &sql, qint64 counter, qint64 value)
{
    return sql.post(
        "INSERT INTO broker_sequence VALUES (?1, ?2) ON CONFLICT (id) DO UPDATE"
        " SET reserved = excluded.reserved WHERE broker_sequence.reserved < excluded.reserved",
        counter, value);
}

// Executes the operations of changes, except for InsertContent.
struct OperationApplier
{
    Result<void> operator()(const std::shared_ptr<DestinationRow> &row) const
    {
        const Result<void> raised = raiseCounter(sql, idCounter, row->id);
        return !raised
            ? raised
            : sql.post("INSERT INTO broker_destination VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT (id)"
                       " DO UPDATE SET origin = excluded.origin, settings = excluded.settings",
                       row->id, int(row->name.kind), row->name.name, int(row->origin),
                       settingsText(row->settings));
    }
    Result<void> operator()(const std::shared_ptr<SubscriptionRow> &row) const
    {
        const Result<QByteArray> selector = codec.encode(
            row->selector.toUtf8(), selectorIdentity(row->id), Protection::Encryption);
        const Result<void> raised = selector ? raiseCounter(sql, idCounter, row->id)
                                             : selector.error();
        return !raised
            ? raised
            : sql.post("INSERT INTO broker_subscription VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, 0)"
                       " ON CONFLICT DO NOTHING",
                       row->id, int(row->destination.kind), row->destination.name, row->clientId,
                       row->name, *selector, int(row->isShared), int(row->noLocal));
    }
    Result<void> operator()(const InterestRow &row) const
    {
        return sql.post("INSERT INTO broker_interest VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7) ON "
                        "CONFLICT DO NOTHING",
                        row.sequence, row.subscription, row.destination, row.priority, row.size,
                        row.expiry, row.deliveryCount);
    }
    Result<void> operator()(const RecentIdRow &row) const
    {
        return sql.post(
            "INSERT INTO broker_recent_id VALUES (?1, ?2, ?3, ?4) ON CONFLICT (producer, slot)"
            " DO UPDATE SET sequence = excluded.sequence, digest = excluded.digest",
            row.producer, row.slot, row.sequence, row.digest);
    }
    Result<void> operator()(const StoreChange::DeleteDestination &removal) const
    {
        return sql.post("DELETE FROM broker_destination WHERE id = ?1", removal.id);
    }
    Result<void> operator()(const StoreChange::DeleteSubscription &removal) const
    {
        return sql.post("DELETE FROM broker_subscription WHERE id = ?1", removal.id);
    }
    Result<void> operator()(const StoreChange::InsertContent &) const { return {}; }
    Result<void> operator()(const StoreChange::DeleteInterest &removal) const
    {
        const Result<void> deleted = sql.post(
            "DELETE FROM broker_interest WHERE sequence = ?1 AND subscription = ?2",
            removal.sequence, removal.subscription);
        const qint64 first = removal.sequence * segmentsPerMessage;
        return !deleted
            ? deleted
            : sql.post("DELETE FROM broker_content WHERE id >= ?1 AND id < ?2"
                       " AND NOT EXISTS (SELECT 1 FROM broker_interest WHERE sequence = ?3)",
                       first, first + segmentsPerMessage, removal.sequence);
    }
    Result<void> operator()(const StoreChange::SetDeliveryCount &update) const
    {
        return sql.post("UPDATE broker_interest SET delivery_count = ?1 WHERE sequence = ?2 AND "
                        "subscription = ?3",
                        update.count, update.sequence, update.subscription);
    }
    Result<void> operator()(const StoreChange::SetDeliveredThrough &update) const
    {
        return sql.post("UPDATE broker_subscription SET delivered_through = ?1 WHERE id = ?2",
                        update.sequence, update.subscription);
    }
    Result<void> operator()(const StoreChange::FlagAsDelivered &update) const
    {
        return sql.post("UPDATE broker_interest SET delivery_count = 1"
                        " WHERE sequence <= ?1 AND subscription = ?2 AND delivery_count = 0",
                        update.through, update.subscription);
    }

    StatementCache &sql;
    const ContentCodec &codec;
};

// Refers to its changes, because the submitting thread waits for it.
struct BrokerWrite final : StatementWrite
{
    BrokerWrite(std::span<const StoreChange> group, const ContentCodec &contentCodec)
        : changes(group), codec(contentCodec)
    {}

    QString description() const override { return u"broker"_s; }

    Result<void> addContent(const StoreChange::InsertContent &content)
    {
        const QByteArray &encoded = content.encoded;
        for (qint64 segment = 0; segment < segmentCountOf(encoded.size()); ++segment) {
            ASSIGN_OR_RETURN(
                QByteArray stored,
                codec.encode(prepareSegment(encoded.mid(segment * segmentBytes, segmentBytes)),
                             RowIdentity::brokerMessage(content.sequence, segment, encoded.size()),
                             Protection::Encryption));
            bytes += stored.size();
            segments.emplace_back(content.sequence * segmentsPerMessage + segment,
                                  std::move(stored));
        }
        return {};
    }

    Result<void> apply(StatementCache &sql) const override
    {
        Result<void> state = reservation > 0 ? raiseCounter(sql, sequenceCounter, reservation)
                                             : Result<void>();
        for (const auto &[id, stored] : segments) {
            if (state)
                state = sql.post(
                    "INSERT INTO broker_content VALUES (?1, ?2) ON CONFLICT DO NOTHING", id,
                    stored);
        }
        for (const StoreChange &change : changes) {
            for (const StoreChange::Operation &operation : change.operations) {
                if (state)
                    state = std::visit(OperationApplier{sql, codec}, operation);
            }
        }
        return state;
    }

    const std::span<const StoreChange> changes;
    const ContentCodec &codec;
    std::vector<std::pair<qint64, QByteArray>> segments;
    Sequence reservation = 0;
};

bool followsFailure(const StoreChange &change)
{
    return change.hasSeriesFailed && *change.hasSeriesFailed;
}

} // namespace

BrokerStore::BrokerStore(QString database, WriterPool &writers, const ContentCodec &codec,
                         Listener listener)
    : m_database(std::move(database)), m_writers(writers), m_codec(codec),
      m_listener(std::move(listener)), m_thread([this] { run(); })
{}

BrokerStore::~BrokerStore()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isStopping = true;
    }
    m_changed.notify_one();
    m_thread.join();
}

Result<SqlConnection *> BrokerStore::reader()
{
    if (!m_reader || m_reader->isLost()) {
        ASSIGN_OR_RETURN(auto opened, SqlConnection::open(m_database, DatabaseAccess::ReadOnly));
        m_reader = std::move(opened);
    }
    return m_reader.get();
}

Result<BrokerStore::Definitions> BrokerStore::loadDefinitions()
{
    ASSIGN_OR_RETURN(SqlConnection *const connection, reader());
    SqlTransaction snapshot(*connection);
    Result<void> state = snapshot.begin(SqlTransaction::Kind::Read);
    const auto scan = [&](const QString &sql, const SqlConnection::RowVisitor &visit) {
        if (state)
            state = connection->scan(sql, 1000, visit);
    };

    const auto nameIn = [](const QSqlQuery &row) {
        return DestinationName{DestinationKind(row.value(1).toInt() & 1), row.value(2).toString()};
    };

    Definitions loaded;
    scan(u"SELECT id, reserved FROM broker_sequence"_s, [&](const QSqlQuery &row) -> Result<void> {
        (row.value(0).toLongLong() == idCounter ? loaded.highestId : loaded.highestSequence) =
            row.value(1).toLongLong();
        return {};
    });

    scan(u"SELECT id, kind, name, origin, settings FROM broker_destination"_s,
         [&](const QSqlQuery &row) -> Result<void> {
             const auto origin = Origin(row.value(3).toInt());
             const auto settings = settingsFromText(row.value(4).toString());
             if (!settings)
                 return Error{ErrorCode::Corrupt,
                              u"%1: %2"_s.arg(nameIn(row).address(), settings.error().message)};
             loaded.destinations.push_back({row.value(0).toInt(), nameIn(row), origin, *settings});
             return {};
         });
    scan(u"SELECT id, kind, destination, client_id, name, selector, is_shared, no_local, "
         u"delivered_through"
         " FROM broker_subscription"_s,
         [&](const QSqlQuery &row) -> Result<void> {
             const SubscriptionId id = row.value(0).toLongLong();
             const Result<QByteArray> selector = m_codec.decode(row.value(5).toByteArray(),
                                                                selectorIdentity(id));
             if (!selector)
                 return Error{ErrorCode::Corrupt,
                              u"subscription %1: %2"_s.arg(id).arg(selector.error().message)};
             loaded.subscriptions.emplace_back(
                 SubscriptionRow{id, nameIn(row), row.value(3).toString(), row.value(4).toString(),
                                 QString::fromUtf8(*selector), row.value(6).toBool(),
                                 row.value(7).toBool()},
                 row.value(8).toLongLong());
             return {};
         });
    scan(u"SELECT producer, slot, sequence, digest FROM broker_recent_id ORDER BY sequence"_s,
         [&](const QSqlQuery &row) -> Result<void> {
             loaded.recentIds.push_back({row.value(0).toString(), row.value(1).toInt(),
                                         row.value(2).toLongLong(), row.value(3).toByteArray()});
             return {};
         });
    if (!state)
        return state.error();
    return loaded;
}

Result<void> BrokerStore::loadInterests(const std::function<void(const InterestRow &)> &visit)
{
    ASSIGN_OR_RETURN(SqlConnection *const connection, reader());
    SqlTransaction snapshot(*connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    return connection->scan(
        u"SELECT sequence, subscription, destination, priority, size, expiry, delivery_count"
        " FROM broker_interest ORDER BY sequence"_s,
        10'000, [&visit](const QSqlQuery &row) {
            visit({row.value(0).toLongLong(), row.value(1).toLongLong(), row.value(2).toInt(),
                   row.value(3).toInt(), row.value(4).toInt(), row.value(5).toLongLong(),
                   row.value(6).toInt()});
            return Result<void>();
        });
}

Result<std::vector<Result<QByteArray>>> BrokerStore::loadContents(
    std::span<const ContentRequest> requests)
{
    QStringList ids;
    for (const ContentRequest &request : requests) {
        for (qint64 segment = 0; segment < segmentCountOf(request.size); ++segment)
            ids << QString::number(request.sequence * segmentsPerMessage + segment);
    }
    ASSIGN_OR_RETURN(SqlConnection *const connection, reader());
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection->query(
            u"SELECT id, content FROM broker_content WHERE id IN (%1)"_s.arg(ids.join(u','))));
    std::map<qint64, QByteArray> segments;
    while (rows.next())
        segments[rows.value(0).toLongLong()] = rows.value(1).toByteArray();

    const auto assemble = [&](const ContentRequest &request) -> Result<QByteArray> {
        QByteArray encoded;
        for (qint64 segment = 0; segment < segmentCountOf(request.size); ++segment) {
            const Result<QByteArray> part = m_codec.decode(
                segments[request.sequence * segmentsPerMessage + segment],
                RowIdentity::brokerMessage(request.sequence, segment, request.size));
            if (!part)
                return Error{ErrorCode::Corrupt,
                             u"The stored message is damaged: "_s + part.error().message};
            encoded += *part;
        }
        return encoded;
    };
    std::vector<Result<QByteArray>> contents;
    std::ranges::transform(requests, std::back_inserter(contents), assemble);
    return contents;
}

void BrokerStore::submit(std::vector<StoreChange> changes)
{
    {
        const std::lock_guard lock(m_mutex);
        std::ranges::move(changes, std::back_inserter(m_queue));
    }
    m_changed.notify_one();
}

void BrokerStore::run()
{
    const ThreadName name(u"Broker Store"_s);
    for (;;) {
        std::vector<StoreChange> changes;
        {
            std::unique_lock lock(m_mutex);
            m_changed.wait(lock, [this] { return m_isStopping || !m_queue.empty(); });
            changes.swap(m_queue);
        }
        if (changes.empty())
            return;
        const bool isShared = changes.size() > 1 && std::ranges::none_of(changes, followsFailure)
            && commit(changes);
        m_listener(isShared ? std::vector<Result<void>>(changes.size()) : commitEach(changes));
    }
}

// One message that does not fit on the disk must not fail the others.
std::vector<Result<void>> BrokerStore::commitEach(std::span<const StoreChange> changes)
{
    std::vector<Result<void>> results;
    for (const StoreChange &change : changes) {
        results.push_back(
            followsFailure(change)
                ? Error{ErrorCode::Stopped, u"An earlier message could not be stored"_s}
                : commit({&change, 1}));
        if (!results.back() && change.hasSeriesFailed)
            *change.hasSeriesFailed = true;
    }
    return results;
}

Result<void> BrokerStore::commit(std::span<const StoreChange> changes)
{
    if (std::ranges::all_of(changes,
                            [](const StoreChange &change) { return change.operations.empty(); }))
        return {};

    auto write = std::make_unique<BrokerWrite>(changes, m_codec);
    for (const StoreChange &change : changes) {
        for (const StoreChange::Operation &operation : change.operations) {
            const auto *content = std::get_if<StoreChange::InsertContent>(&operation);
            if (!content)
                continue;
            RETURN_IF_ERROR(write->addContent(*content));
            if (content->sequence > std::max(m_reservedSequence, write->reservation))
                write->reservation = content->sequence + sequencesPerReservation;
        }
    }

    const Sequence reservation = write->reservation;
    if (const Result<void> committed = m_writers.wait(m_writers.submit(std::move(write)));
        !committed)
        return Error{ErrorCode::Io, committed.error().message};

    m_reservedSequence = std::max(m_reservedSequence, reservation);
    return {};
}

} // namespace millrace::broker
