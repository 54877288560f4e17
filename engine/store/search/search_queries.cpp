// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/search_queries.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/matching/base64_runs.h"
#include "engine/store/load_queries.h"
#include "engine/store/message_removal.h"
#include "engine/store/message_rows.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/outcomes/message_paths.h"
#include "engine/store/schema/schema.h"
#include "engine/store/search/content_scanner.h"
#include "engine/store/search/message_matcher.h"
#include "engine/store/search/patient_identity.h"
#include "engine/store/search/search_index.h"
#include "engine/store/search/searchable_content.h"
#include "engine/store/search/skipped_messages.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <limits>
#include <set>

namespace millrace::SearchQueries {

namespace {

constexpr int searchSlice = 256; // Candidates fetched per query when a matcher filters them.
// With more failed or waiting messages than this, a scan finds a page of them sooner.
constexpr int maxOutcomeCandidates = 200'000;
constexpr MessageId idsPerTimedStep = 20'000; // A query cannot be ended at the time limit.

QString statusList(const std::vector<MessageStatus> &statuses)
{
    QStringList letters;
    for (const MessageStatus status : statuses)
        letters += u"'%1'"_s.arg(QLatin1Char(char(status)));
    return letters.join(u',');
}

QString connectorClause(const QString &column, const std::vector<MetaDataId> &connectors)
{
    if (connectors.empty())
        return {};
    QStringList ids;
    for (const MetaDataId id : connectors)
        ids += QString::number(id);
    return u" AND %1 IN (%2)"_s.arg(column, ids.join(u','));
}

bool areAllOf(std::initializer_list<MessageStatus> some, const std::vector<MessageStatus> &statuses)
{
    return !statuses.empty()
        && std::all_of(statuses.begin(), statuses.end(), [&some](MessageStatus status) {
               return std::find(some.begin(), some.end(), status) != some.end();
           });
}

void addRange(QStringList &clauses, QVariantList &values, const QString &column,
              const NumberRange &range)
{
    if (range.from && range.from == range.to) { // An index then also gives the order.
        clauses += column + u" = ?"_s;
        values += *range.from;
        return;
    }
    if (range.from) {
        clauses += column + u" >= ?"_s;
        values += *range.from;
    }
    if (range.to) {
        clauses += column + u" <= ?"_s;
        values += *range.to;
    }
}

// Returns the conditions on the message row, aliased m.
QStringList messageClauses(LocalChannelId local, const MessageQuery &query, QVariantList &values)
{
    QStringList clauses;
    // The unary + stops SQLite from using the date index, which would require a sort.
    if (query.receivedFrom) {
        clauses += u"+m.received_date >= ?"_s;
        values += *query.receivedFrom;
    }

    if (query.receivedBefore) {
        clauses += u"+m.received_date < ?"_s;
        values += *query.receivedBefore;
    }

    addRange(clauses, values, u"m.original_id"_s, query.originalId);
    addRange(clauses, values, u"m.import_id"_s, query.importId);
    if (query.routedFrom) {
        clauses += u"m.origin_message_id = ? AND m.origin_channel_id = ?"_s;
        values << query.routedFrom->messageId << query.routedFrom->channelId;
    }

    if (query.isProcessed)
        clauses += *query.isProcessed ? u"m.processed = TRUE"_s : u"m.processed = FALSE"_s;
    const auto add = [&](const char *table, const QString &where, bool exists) {
        clauses += u"%1 (SELECT 1 FROM %2%3 x WHERE x.message_id = m.id%4)"_s.arg(
            exists ? u"EXISTS"_s : u"NOT EXISTS"_s, QLatin1String(table), QString::number(local),
            where);
    };

    const QString atConnectors = connectorClause(u"x.id"_s, query.connectors);
    addRange(
        clauses, values,
        u"(SELECT max(x.send_date) FROM d_mm%1 x WHERE x.message_id = m.id AND x.status = 'S'"
        " AND x.send_date > 0%2) - m.received_date"_s.arg(QString::number(local), atConnectors),
        query.delay);
    if (query.hasRepair) {
        add("d_mc",
            u" AND x.metadata_id = 0 AND x.content_type = %1"_s.arg(
                int(ContentType::EarlierAttempts)),
            *query.hasRepair);
    }

    const QString isRetried = u" AND x.metadata_id <> 0 AND x.content_type = %1"_s.arg(
                                  int(ContentType::EarlierAttempts))
        + connectorClause(u"x.metadata_id"_s, query.connectors);
    if (query.wasRetried)
        add("d_mc", isRetried, true);
    if (!query.causes.isEmpty() && !query.coversEarlierErrors()) {
        add("d_mm", u" AND (x.error_code <> 0 OR x.status = 'E')"_s + atConnectors, true);
        const QString hasCurrentError = clauses.takeLast();
        add("d_mc", isRetried, true);
        clauses.last() = u"(%1 OR %2)"_s.arg(hasCurrentError, clauses.last());
    }
    if (query.hasFailure) {
        const QString isOpenEntry = u"outcome = %1 AND resolved_by IS NULL"_s.arg(
            storedOutcome(MessageOutcome::Failed));
        const QString failed = atConnectors.isEmpty()
            ? failedMessages(local)
            : failedConnectorMessages(local) + connectorClause(u"id"_s, query.connectors)
                + u" UNION "_s
                + pathEntryMessages(
                    local, isOpenEntry + connectorClause(u"t.metadata_id"_s, query.connectors));
        clauses += u"m.id %1 (%2)"_s.arg(*query.hasFailure ? u"IN"_s : u"NOT IN"_s, failed);
    }

    if (query.hasWaiting) {
        QString waiting = u"SELECT message_id FROM d_mm%1 WHERE status IN ('E', 'F', 'P', 'Q')"
                          " AND status IN ('P', 'Q')"_s.arg(local)
            + connectorClause(u"id"_s, query.connectors) + u" UNION "_s
            + pathEntryMessages(local,
                                u"outcome = %1"_s.arg(storedOutcome(MessageOutcome::Waiting))
                                    + connectorClause(u"t.metadata_id"_s, query.connectors));
        if (query.connectors.empty() || std::ranges::count(query.connectors, sourceMetaDataId) > 0)
            waiting += u" UNION SELECT id FROM d_m%1 WHERE processed = FALSE"_s.arg(local);
        clauses += u"m.id %1 (%2)"_s.arg(*query.hasWaiting ? u"IN"_s : u"NOT IN"_s, waiting);
    }

    // This only spares keepMatchingOutcomes() from reading the path of every delivered message.
    if (query.outcomes == std::vector{MessageOutcome::Filtered}) {
        add("d_mm",
            u" AND x.status = 'S' AND coalesce(x.send_result, 0) <> %1"_s.arg(
                int(SendResult::Routed))
                + connectorClause(u"x.id"_s, query.destinations()),
            false);
    }

    if (query.hasAttachment)
        add("d_ma", {}, *query.hasAttachment);

    const auto addContent = [&](const std::vector<ContentType> &types, bool exists) {
        add("d_mc",
            u" AND x.content_type IN (%1)"_s.arg(sqlList(types))
                + connectorClause(u"x.metadata_id"_s, query.connectors),
            exists);
    };
    if (query.hasWarning)
        addContent({ContentType::Warnings}, *query.hasWarning);
    if (query.hasResolvedWarning)
        addContent({ContentType::ResolvedWarnings}, *query.hasResolvedWarning);
    if (query.asksForWarnings() && query.hasWarning != true) // Saves reading the other messages.
        addContent({ContentType::Warnings, ContentType::ResolvedWarnings}, true);

    if (query.hasError && !*query.hasError)
        add("d_mm", u" AND x.error_code <> 0"_s + atConnectors, false);
    if (!query.withoutStatuses.empty())
        add("d_mm",
            u" AND x.status IN (%1)"_s.arg(statusList(query.withoutStatuses)) + atConnectors,
            false);
    return clauses;
}

// Returns the conditions on a connector message row, aliased c.
QStringList connectorMessageClauses(const MessageQuery &query, QVariantList &values)
{
    QStringList clauses;
    if (!query.statuses.empty())
        clauses += u"c.status IN (%1)"_s.arg(statusList(query.statuses));
    addRange(clauses, values, u"c.send_attempts"_s, query.attempts);
    addRange(clauses, values, u"c.revision"_s, query.revision);
    if (query.hasError.value_or(false))
        clauses += u"c.error_code <> 0"_s;
    if (!query.connectors.empty())
        clauses += connectorClause(u"c.id"_s, query.connectors).sliced(5);
    return clauses;
}

// A destination that a failure has kept the message from has no row. It can match only if the query
// requires nothing of that row. That includes negated terms: `-Smith` would hold for Smith's own
// message, merely because there is no content to find the name in.
bool includesUnreached(const MessageQuery &query)
{
    const auto excludesText = [](const ContentCondition &condition) {
        return condition.wanted == Wanted::Absent && condition.field.isEmpty()
            && condition.kind != ContentCondition::Kind::Patient;
    };
    if (std::ranges::any_of(query.contents, excludesText)
        || std::ranges::count(query.columns, Wanted::Absent, &ColumnCondition::wanted) > 0)
        return false;

    return !query.destinations().empty() && query.statuses.empty() && query.attempts.isEmpty()
        && query.revision.isEmpty() && query.hasError != true && query.hasFailure != true
        && query.hasWaiting != true;
}

QVariant sqlValue(const Value &value)
{
    if (const DateValue *date = value.get<DateValue>())
        return date->time;
    if (const double *number = value.get<double>())
        return *number;
    if (const bool *truth = value.get<bool>())
        return *truth;
    return value.toText();
}

// Returns the condition on a custom metadata row, aliased x.
QString comparisonClause(const ColumnCondition &condition, const QString &column,
                         QVariantList &values)
{
    using enum ColumnCondition::Comparison;
    const QString *text = condition.value.get<QString>();
    if (condition.comparison == HasValue)
        return text ? u"%1 IS NOT NULL AND %1 <> ''"_s.arg(column)
                    : u"%1 IS NOT NULL"_s.arg(column);

    const bool anyCase = text && condition.letters == Qt::CaseInsensitive
        && text->toLower() != text->toUpper();
    if (condition.comparison == Wildcards) {
        values += likePattern(text->toLower());
        return u"lower(%1) LIKE ? ESCAPE '\\'"_s.arg(column);
    }

    values += anyCase && condition.comparison == Equal ? QVariant(text->toLower())
                                                       : sqlValue(condition.value);
    switch (condition.comparison) {
    case Less: return column + u" < ?"_s;
    case LessOrEqual: return column + u" <= ?"_s;
    case Greater: return column + u" > ?"_s;
    case GreaterOrEqual: return column + u" >= ?"_s;
    case Within: values += sqlValue(condition.end); return u"%1 >= ? AND %1 < ?"_s.arg(column);
    default: break;
    }
    return anyCase ? u"lower(%1) = ?"_s.arg(column) : column + u" = ?"_s;
}

// Keeps the IDs that match. A damaged message never matches, so that it is not deleted or
// reprocessed by mistake. Any other error ends the search.
Result<void> filterIds(const ChannelRows &channel, std::vector<MessageId> &ids,
                       const std::function<Result<bool>(MessageId)> &matches)
{
    std::vector<MessageId> kept;
    for (const MessageId id : ids) {
        const Result<bool> doesMatch = matches(id);
        if (!doesMatch && doesMatch.error().code == ErrorCode::Corrupt) {
            Log::warning("store", u"A search skipped a damaged message"_s,
                         {{"channel", channel.id}, {"message", QString::number(id)}});
            if (channel.skipped)
                channel.skipped->add(channel.id, id);
            continue;
        }
        if (!doesMatch)
            return Error{doesMatch.error().code,
                         u"Message %1: %2"_s.arg(id).arg(doesMatch.error().message)};
        if (*doesMatch)
            kept.push_back(id);
    }
    ids = std::move(kept);
    return {};
}

// Narrows the ID range to the dates of the query. Returns false if no message falls in them.
Result<bool> boundByDates(const ChannelRows &channel, MessageQuery &query, MessageId &lowestId)
{
    const bool hasDates = query.receivedFrom || query.receivedBefore;
    const bool isBounded = (query.since || !query.receivedFrom)
        && (query.before || !query.receivedBefore);
    if (!hasDates || isBounded || !query.ids.empty()) // A paging caller supplies the bounds.
        return true;
    ASSIGN_OR_RETURN(const auto range,
                     idsReceived(channel, query.receivedFrom, query.receivedBefore));
    if (!range.has_value())
        return false;
    query.since = std::max(query.since.value_or(0), range->lowest);
    query.before = std::min(query.before.value_or(range->highest + 1), range->highest + 1);
    lowestId = *query.since;
    return true;
}

Result<QStringList> columnClauses(const ChannelRows &channel, const MessageQuery &query,
                                  const MessageMatcher &matcher, QVariantList &values)
{
    QStringList clauses;
    if (query.columns.empty())
        return clauses;

    ASSIGN_OR_RETURN(const std::vector<MetaDataColumn> columns,
                     Schema::metaDataColumns(channel.connection, channel.local));
    for (const ColumnCondition &condition : query.columns) {
        if (!matcher.isEvaluatedInSql(condition))
            continue;
        const QString name = condition.column.toUpper();
        const bool exists = std::any_of(
            columns.begin(), columns.end(),
            [&name](const MetaDataColumn &column) { return column.name == name; });
        if (!exists) { // The column is created at the next deployment and has no values yet.
            clauses += condition.wanted == Wanted::Present ? u"FALSE"_s : u"TRUE"_s;
            continue;
        }
        const QString column = u"x."_s + QString::fromUtf8(Schema::quoted(name));
        const QString comparison = comparisonClause(condition, column, values);
        clauses += u"%1 (SELECT 1 FROM d_mcm%2 x WHERE x.message_id = m.id"_s.arg(
                       condition.wanted == Wanted::Present ? u"EXISTS"_s : u"NOT EXISTS"_s,
                       QString::number(channel.local))
            + connectorClause(u"x.metadata_id"_s, query.connectors) + u" AND "_s + comparison
            + u')';
    }
    return clauses;
}

// Returns the IDs that pass the conditions that SQL can evaluate, newest first. `extraClause` is a
// further condition on the message row, aliased m.
Result<std::vector<MessageId>> candidates(const ChannelRows &channel, const MessageQuery &query,
                                          const MessageMatcher &matcher, int limit,
                                          const QString &extraClause = {})
{
    using enum MessageStatus;
    const bool hasIndex = areAllOf({Error, Filtered, Pending, Queued}, query.statuses);
    const QString id = hasIndex ? u"c.message_id"_s : u"m.id"_s;
    QVariantList values;
    const QString atConnector = connectorMessageClauses(query, values).join(u" AND "_s);
    QString sql;
    if (hasIndex) // The query must repeat the partial index's condition.
        sql = u"SELECT DISTINCT c.message_id FROM d_mm%1 c WHERE c.status IN ('E', "
              "'F', 'P', 'Q') AND %2"_s.arg(QString::number(channel.local), atConnector);
    else if (atConnector.isEmpty())
        sql = u"SELECT m.id FROM d_m%1 m WHERE TRUE"_s.arg(channel.local);
    else if (includesUnreached(query)) // keepReachedOrBlocked() judges the failures.
        sql = u"SELECT m.id FROM d_m%1 m WHERE EXISTS (SELECT 1 FROM d_mm%1 c WHERE "
              "c.message_id = m.id AND (%2 OR (c.status = 'E' AND c.resolved_by IS NULL)))"_s.arg(
                  QString::number(channel.local), atConnector);
    else
        sql = u"SELECT m.id FROM d_m%1 m WHERE EXISTS (SELECT 1 FROM d_mm%1 c WHERE "
              "c.message_id = m.id AND %2)"_s.arg(QString::number(channel.local), atConnector);
    if (areAllOf({Received}, query.statuses)) // Uses the index of unprocessed messages.
        sql += u" AND m.processed = FALSE"_s;
    if (query.before) {
        sql += u" AND %1 < ?"_s.arg(id);
        values += *query.before;
    }

    if (query.since) {
        sql += u" AND %1 >= ?"_s.arg(id);
        values += *query.since;
    }

    if (query.ids.size() == 1) { // The statement is then the same for each message.
        sql += u" AND %1 = ?"_s.arg(id);
        values += query.ids.front();
    } else if (!query.ids.empty()) {
        sql += u" AND %1 IN (%2)"_s.arg(id, sqlList(query.ids));
    }

    if (!query.withoutIds.empty())
        sql += u" AND %1 NOT IN (%2)"_s.arg(id, sqlList(query.withoutIds));

    QStringList ofMessage = messageClauses(channel.local, query, values);
    ASSIGN_OR_RETURN(const QStringList ofColumns, columnClauses(channel, query, matcher, values));
    ofMessage += ofColumns;
    if (!extraClause.isEmpty())
        ofMessage += extraClause;
    if (!ofMessage.isEmpty()) {
        const QString clauses = ofMessage.join(u" AND "_s);
        sql += hasIndex
            ? u" AND EXISTS (SELECT 1 FROM d_m%1 m WHERE m.id = c.message_id AND %2)"_s.arg(
                  QString::number(channel.local), clauses)
            : u" AND "_s + clauses;
    }

    sql += u" ORDER BY %1 DESC LIMIT ?"_s.arg(id);
    values += limit;
    return channel.idList(sql, values);
}

// Keeps those of `ids` whose content matches.
Result<void> keepMatchingContents(const ChannelRows &channel, ContentScanner &scanner,
                                  std::vector<MessageId> &ids)
{
    const Result<ContentScanner::Verdicts> verdicts = scanner.scan(ids);
    return filterIds(channel, ids, [&](MessageId id) -> Result<bool> {
        // A damaged page must affect only the messages that are on it.
        if (!verdicts && verdicts.error().code == ErrorCode::Corrupt && ids.size() > 1) {
            std::vector<MessageId> single{id};
            RETURN_IF_ERROR(keepMatchingContents(channel, scanner, single));
            return !single.empty();
        }
        return verdicts ? verdicts->at(id) : verdicts.error();
    });
}

Result<void> keepMatchingCauses(const ChannelRows &channel, const MessageQuery &query,
                                std::vector<MessageId> &ids)
{
    ASSIGN_OR_RETURN(const auto messages, LoadQueries::summaries(channel, ids));
    const auto hasAny = [&query](const MessageSummary &message, const QStringList &causes) {
        const auto isOne = [&](const ConnectorSummary &error) {
            return causes.contains(error.cause);
        };
        return std::ranges::any_of(errorsOf(message, query), isOne)
            || std::ranges::any_of(endedErrorsOf(message, query), isOne);
    };
    const auto hasAnyWarning = [&query](const MessageSummary &message, const QStringList &causes) {
        for (const ConnectorSummary &connector : message.connectors) {
            for (const Diagnostic &warning : warningsOf(connector, query)) {
                if (hasWarningCause(causes, warning, connector.metaDataId))
                    return true;
            }
        }
        return false;
    };

    ids.clear();
    for (const MessageSummary &message : messages) {
        const bool hasWanted = (query.causes.isEmpty() || hasAny(message, query.causes))
            && (query.warningCauses.isEmpty() || hasAnyWarning(message, query.warningCauses));
        const bool hasUnwanted = hasAny(message, query.withoutCauses)
            || hasAnyWarning(message, query.withoutWarningCauses);
        if (hasWanted && !hasUnwanted)
            ids.push_back(message.messageId);
    }
    return {};
}

Result<void> keepMatchingOutcomes(const ChannelRows &channel, const MessageQuery &query,
                                  std::vector<MessageId> &ids)
{
    SqlTransaction snapshot(channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    ASSIGN_OR_RETURN(const MessagePaths paths,
                     MessagePaths::load(channel, ids, query.destinations()));
    std::erase_if(ids, [&](MessageId id) {
        return std::ranges::count(query.outcomes, paths.outcome(id)) == 0;
    });
    return {};
}

Result<void> keepReachedOrBlocked(const ChannelRows &channel, const MessageQuery &query,
                                  std::vector<MessageId> &ids)
{
    SqlTransaction snapshot(channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    ASSIGN_OR_RETURN(const std::vector<MessageId> unreached,
                     channel.idList(u"SELECT m.id FROM d_m%1 m WHERE m.id IN (%2) AND NOT EXISTS"
                                    " (SELECT 1 FROM d_mm%1 x WHERE x.message_id = m.id%3)"_s.arg(
                                        QString::number(channel.local), sqlList(ids),
                                        connectorClause(u"x.id"_s, query.connectors)),
                                    {}));
    ASSIGN_OR_RETURN(const MessagePaths paths,
                     MessagePaths::load(channel, unreached, query.destinations()));
    std::erase_if(ids, [&](MessageId id) {
        return std::ranges::count(unreached, id) > 0 && !paths.isBlocked(id);
    });
    return {};
}

Result<void> keepMatching(const ChannelRows &channel, const MessageMatcher &matcher,
                          ContentScanner &scanner, std::vector<MessageId> &ids)
{
    if (matcher.readsColumns() && !ids.empty()) {
        QStringList list;
        for (const MessageId id : ids)
            list += QString::number(id);
        ASSIGN_OR_RETURN(const MetaDataRows columns, channel.metaData(list.join(u',')));
        const auto columnsMatch = [&](MessageId id) -> Result<bool> {
            std::vector<std::pair<MetaDataId, const ValueMap *>> rows;
            for (auto row = columns.lower_bound({id, 0});
                 row != columns.end() && row->first.first == id; ++row) {
                if (!row->second)
                    return row->second.error();
                rows.emplace_back(row->first.second, &*row->second);
            }
            return matcher.columnsMatch(rows);
        };
        RETURN_IF_ERROR(filterIds(channel, ids, columnsMatch));
    }
    return matcher.readsContents() && !ids.empty() ? keepMatchingContents(channel, scanner, ids)
                                                   : Result<void>();
}

// Returns tables with conditions that a small index covers. Each match of `query` has a row in one
// of them. The result is empty if there are none.
QStringList problemRowsOf(LocalChannelId local, const MessageQuery &query)
{
    using enum ContentType;
    const auto contentRows = [local](const std::vector<ContentType> &types) {
        QStringList rows;
        for (const ContentType type : types)
            rows += u"d_mc%1 WHERE content_type = %2"_s.arg(local).arg(int(type));
        return rows;
    };
    const auto isIndexed = [](ContentType type) {
        return (type >= ProcessingError && type <= ResponseError) || type == Warnings
            || type == EarlierAttempts;
    };

    if (query.hasRepair == true || query.wasRetried)
        return contentRows({EarlierAttempts});
    const QString withError = u"d_mm%1 WHERE error_code <> 0"_s.arg(local);
    if (query.hasError == true)
        return {withError};
    if (!query.causes.isEmpty() && !query.coversEarlierErrors()) {
        return {withError,
                u"d_mm%1 WHERE status IN ('E', 'F', 'P', 'Q') AND status = 'E'"_s.arg(local),
                contentRows({EarlierAttempts}).first()};
    }
    for (const ContentCondition &condition : query.contents) {
        if (condition.wanted == Wanted::Present && !condition.types.empty()
            && std::ranges::all_of(condition.types, isIndexed))
            return contentRows(condition.types);
    }
    return query.hasWarning == true ? contentRows({Warnings}) : QStringList();
}

// Returns the highest `count` of the ascending `ids` that are in the range of `query`.
std::vector<MessageId> newestInRange(const std::vector<MessageId> &ids, const MessageQuery &query,
                                     size_t count)
{
    const auto first = std::ranges::lower_bound(ids, query.since.value_or(0));
    const auto end = query.before ? std::lower_bound(first, ids.end(), *query.before) : ids.end();
    return {end - std::min(end - first, std::ptrdiff_t(count)), end};
}

// The same for the messages of the result of problemRowsOf().
Result<std::vector<MessageId>> newestWithRows(const ChannelRows &channel, const QStringList &rows,
                                              const MessageQuery &query, size_t count)
{
    // A repair moves the text of an error from one kind of row to another.
    SqlTransaction snapshot(channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));

    std::set<MessageId> all;
    for (const QString &each : rows) {
        ASSIGN_OR_RETURN(
            const std::vector<MessageId> ids,
            channel.idList(
                u"SELECT DISTINCT message_id FROM %1 AND message_id >= ? AND message_id < ?"
                " ORDER BY message_id DESC LIMIT ?"_s.arg(each),
                {query.since.value_or(0),
                 query.before.value_or(std::numeric_limits<MessageId>::max()), qint64(count)}));
        all.insert(ids.begin(), ids.end());
    }
    return newestInRange({all.begin(), all.end()}, query, count);
}

Result<MessageMatcher> matcherFor(const ChannelRows &channel, const MessageQuery &query)
{
    const Result<qint64> lastEncrypted = query.columns.empty()
        ? Result<qint64>(0)
        : channel.number(
              u"SELECT max(message_id) FROM d_mcm%1 WHERE millrace_encrypted IS NOT NULL"_s.arg(
                  channel.local));
    if (!lastEncrypted)
        return lastEncrypted.error();
    using Columns = MessageMatcher::Columns;
    return MessageMatcher::of(query, *lastEncrypted > 0 ? Columns::Encrypted : Columns::Plain);
}

// A query that is ready to run, with its MessageQuery::alternatives and `excluded` ones.
struct CompiledQuery
{
    MessageQuery query;
    MessageMatcher matcher;
    std::vector<std::vector<CompiledQuery>> alternatives = {};
    std::vector<CompiledQuery> excluded = {};
};

Result<CompiledQuery> compileQuery(const ChannelRows &channel, const MessageQuery &query)
{
    ASSIGN_OR_RETURN(MessageMatcher matcher, matcherFor(channel, query));
    CompiledQuery compiled{query, std::move(matcher)};
    const auto addParts = [&](const std::vector<MessageQuery> &parts,
                              std::vector<CompiledQuery> &list) -> Result<void> {
        for (MessageQuery part : parts) {
            part.connectors = query.connectors;
            ASSIGN_OR_RETURN(CompiledQuery each, compileQuery(channel, part));
            list.push_back(std::move(each));
        }
        return {};
    };
    for (const std::vector<MessageQuery> &parts : query.alternatives)
        RETURN_IF_ERROR(addParts(parts, compiled.alternatives.emplace_back()));
    RETURN_IF_ERROR(addParts(query.excluded, compiled.excluded));
    return compiled;
}

bool readsCauses(const MessageQuery &query)
{
    return !query.causes.isEmpty() || !query.withoutCauses.isEmpty()
        || !query.warningCauses.isEmpty() || !query.withoutWarningCauses.isEmpty();
}

Result<void> removeMatchesOfAny(const ChannelRows &channel, const std::vector<CompiledQuery> &parts,
                                std::vector<MessageId> &ids);

// Keeps those of the candidates() `ids` that meet the conditions which SQL cannot evaluate.
Result<void> keepMatchingCandidates(const ChannelRows &channel, const CompiledQuery &compiled,
                                    ContentScanner &scanner, std::vector<MessageId> &ids)
{
    const MessageQuery &query = compiled.query;
    RETURN_IF_ERROR(removeMatchesOfAny(channel, compiled.excluded, ids));
    if (!query.outcomes.empty() && !ids.empty())
        RETURN_IF_ERROR(keepMatchingOutcomes(channel, query, ids));
    RETURN_IF_ERROR(keepMatching(channel, compiled.matcher, scanner, ids));
    if (includesUnreached(query) && !ids.empty())
        RETURN_IF_ERROR(keepReachedOrBlocked(channel, query, ids));
    if (readsCauses(query))
        RETURN_IF_ERROR(keepMatchingCauses(channel, query, ids));

    for (const std::vector<CompiledQuery> &parts : compiled.alternatives) {
        std::vector<MessageId> misses = ids;
        RETURN_IF_ERROR(removeMatchesOfAny(channel, parts, misses));
        std::erase_if(ids, [&misses](MessageId id) { return std::ranges::contains(misses, id); });
    }
    return {};
}

Result<void> removeMatchesOfAny(const ChannelRows &channel, const std::vector<CompiledQuery> &parts,
                                std::vector<MessageId> &ids)
{
    for (const CompiledQuery &part : parts) {
        MessageQuery query = part.query;
        query.ids = ids;
        std::erase_if(query.ids, [&own = part.query.ids](MessageId id) {
            return !own.empty() && !std::ranges::contains(own, id);
        });
        if (query.ids.empty())
            continue;

        ASSIGN_OR_RETURN(std::vector<MessageId> matches,
                         candidates(channel, query, part.matcher, int(query.ids.size())));
        ContentScanner scanner(channel, part.matcher);
        RETURN_IF_ERROR(keepMatchingCandidates(channel, part, scanner, matches));
        std::erase_if(ids, [&matches](MessageId id) { return std::ranges::contains(matches, id); });
    }
    return {};
}

// The state of one search.
struct Matches
{
    size_t limit = 0;
    QDeadlineTimer deadline = QDeadlineTimer::Forever;
    std::vector<MessageId> ids = {}; // Newest first.
    MessageId stoppedAt = 0; // See MessagePage.
    std::optional<std::vector<MessageId>> possible = {}; // See outcomeCandidates().

    bool isAtEnd() const { return ids.size() >= limit || stoppedAt > 0; }
};

// Appends the newest matches of `query` until `found` is at its end.
Result<void> addMatches(const ChannelRows &channel, MessageQuery query,
                        const CompiledQuery &compiled, ContentScanner &scanner, Matches &found)
{
    const MessageMatcher &matcher = compiled.matcher;
    const bool filters = matcher.readsContents() || matcher.readsColumns() || readsCauses(query)
        || query.hasParts() || !query.outcomes.empty() || includesUnreached(query);
    const QStringList problemRows = query.ids.empty() ? problemRowsOf(channel.local, query)
                                                      : QStringList();
    const bool isPreselected = found.possible || !problemRows.isEmpty();
    const size_t slice = filters || isPreselected ? size_t(searchSlice) : found.limit;

    while (!found.isAtEnd()) {
        if (found.possible) {
            query.ids = newestInRange(*found.possible, query, slice);
        } else if (isPreselected) {
            ASSIGN_OR_RETURN(query.ids, newestWithRows(channel, problemRows, query, slice));
        }
        if (isPreselected && query.ids.empty())
            break;

        ASSIGN_OR_RETURN(std::vector<MessageId> ids,
                         candidates(channel, query, matcher, int(slice)));
        const bool isLast = !isPreselected && ids.size() < slice;
        if (isPreselected)
            query.before = query.ids.front();
        else
            query.before = isLast ? query.since.value_or(0) : ids.back();

        RETURN_IF_ERROR(keepMatchingCandidates(channel, compiled, scanner, ids));
        ids.resize(std::min(ids.size(), found.limit - found.ids.size()));
        found.ids.insert(found.ids.end(), ids.begin(), ids.end());
        if (!found.isAtEnd() && found.deadline.hasExpired())
            found.stoppedAt = *query.before;
        if (isLast)
            break;
    }
    return {};
}

Result<void> search(const ChannelRows &channel, MessageQuery query, Matches &found)
{
    ASSIGN_OR_RETURN(const CompiledQuery compiled, compileQuery(channel, query));
    if (!query.outcomes.empty() && query.ids.empty()) {
        // A repair can move a message from one of the outcomes to another that was read before.
        SqlTransaction snapshot(channel.connection);
        RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
        ASSIGN_OR_RETURN(found.possible,
                         outcomeCandidates(channel, query.outcomes, maxOutcomeCandidates));
    }

    constexpr MessageId unlimited = std::numeric_limits<MessageId>::max() / 2;
    IdRange rest{std::max<MessageId>(0, query.since.value_or(0)),
                 std::clamp<MessageId>(query.before.value_or(unlimited), 0, unlimited) - 1};
    const bool isTimed = !found.deadline.isForever();
    if (isTimed) {
        ASSIGN_OR_RETURN(const qint64 lowest,
                         channel.number(u"SELECT min(id) FROM d_m%1"_s.arg(channel.local)));
        rest.lowest = std::max(rest.lowest, lowest);
    }

    std::vector<MetaDataColumn> columns;
    if (query.readsColumns()) {
        ASSIGN_OR_RETURN(columns, Schema::metaDataColumns(channel.connection, channel.local));
    }
    const WordQuery words(query.ids.empty() ? query : MessageQuery(), columns);
    ContentScanner scanner(channel, compiled.matcher);

    while (!found.isAtEnd() && rest.highest >= rest.lowest) {
        const SearchIndex::Candidates possible = SearchIndex::candidates(channel, words, rest);
        for (IdRange range : possible.ranges) {
            while (range.highest >= range.lowest && !found.isAtEnd()) {
                const MessageId lowest = isTimed
                    ? std::max(range.lowest, range.highest - idsPerTimedStep)
                    : range.lowest;
                // A needless bound could make the database prefer the primary key to a better
                // index.
                query.since = lowest > 0 ? std::optional(lowest) : std::nullopt;
                if (range.highest + 1 < unlimited)
                    query.before = range.highest + 1;
                RETURN_IF_ERROR(addMatches(channel, query, compiled, scanner, found));
                range.highest = lowest - 1;
            }
        }

        rest.highest = possible.examinedFrom - 1;
        if (!found.isAtEnd() && found.deadline.hasExpired())
            found.stoppedAt = possible.examinedFrom;
    }

    if (found.stoppedAt <= rest.lowest)
        found.stoppedAt = 0;
    return {};
}

// Returns whether a condition looks at the message itself, rather than at its maps or errors.
bool searchesStages(const ContentCondition &condition)
{
    return condition.types.empty() || std::ranges::any_of(condition.types, [](ContentType type) {
               return type <= ContentType::Sent;
           });
}

// Returns the parts of the query's range that are examined for gaps, newest first. Reading a large
// range would undo the benefit of the index. Its two ends show what is pruned and what arrives.
Result<std::vector<IdRange>> rangesToExamine(const ChannelRows &channel, const MessageQuery &query)
{
    constexpr MessageId idsAtEachEnd = 10'000;
    const QString sql = u"SELECT %2(id) FROM d_m%1"_s.arg(channel.local);
    ASSIGN_OR_RETURN(MessageId lowest, channel.number(sql.arg(u"min"_s)));
    ASSIGN_OR_RETURN(MessageId highest, channel.number(sql.arg(u"max"_s)));
    lowest = std::max(lowest, query.since.value_or(0));
    highest = std::clamp<MessageId>(query.before.value_or(highest + 1), 0, highest + 1) - 1;
    if (highest < lowest || highest - lowest < 2 * idsAtEachEnd || !query.ids.empty())
        return std::vector<IdRange>{{lowest, highest}};
    return std::vector<IdRange>{{highest - idsAtEachEnd + 1, highest},
                                {lowest, lowest + idsAtEachEnd - 1}};
}

// Returns the first of `ids` whose raw content passes `test`, or 0. It gives up after a few MB.
Result<MessageId> firstWithRaw(const ChannelRows &channel, const std::vector<MessageId> &ids,
                               const std::function<bool(const Content &)> &test)
{
    constexpr qint64 maxBytes = 4 << 20;
    qint64 bytes = 0;
    for (auto id = ids.begin(); id != ids.end() && bytes < maxBytes; ++id) {
        ASSIGN_OR_RETURN(
            QSqlQuery row,
            channel.connection.query(
                u"SELECT %1 FROM d_mc%2 x WHERE message_id = ? AND metadata_id = 0 AND content_type = ?"_s
                    .arg(contentColumns, QString::number(channel.local)),
                {*id, int(ContentType::Raw)}));
        if (!row.next())
            continue;
        const Result<QByteArray> content = contentOf(channel, row);
        if (!content)
            continue; // The search reports damage.
        bytes += content->size();
        if (test({*content, row.value(3).toString()}))
            return *id;
    }
    return MessageId(0);
}

bool isAllBase64(const Content &raw)
{
    constexpr qsizetype shortestMessage = 24; // It also allows for a short last line.
    const std::vector<Base64Run> runs = base64Runs(raw.data, shortestMessage);
    return runs.size() == 1 && runs.front().start == 0
        && QByteArrayView(raw.data).sliced(runs.front().end).trimmed().size() < shortestMessage
        && (runs.front().end >= minBase64Line || runs.front().end == raw.data.trimmed().size());
}

// Returns the newest of `ids` with Raw content if none of them names a patient, and otherwise 0.
Result<MessageId> exampleWithoutPatient(const ChannelRows &channel,
                                        const std::vector<MessageId> &ids)
{
    ASSIGN_OR_RETURN(const MessageId named, firstWithRaw(channel, ids, [](const Content &raw) {
                         return !patientsIn(raw.data, raw.dataType).empty();
                     }));
    return named > 0 ? MessageId(0)
                     : firstWithRaw(channel, ids, [](const Content &) { return true; });
}

} // namespace

Result<std::vector<SearchGap>> gaps(const ChannelRows &channel, const MessageQuery &wanted)
{
    using Kind = SearchGap::Kind;
    constexpr int sampleSize = 200;
    std::vector<SearchGap> found;
    MessageQuery query = wanted;
    query.contents.clear();
    const std::vector<ContentCondition> contents = wanted.allContents();
    MessageId lowestId = 0;
    ASSIGN_OR_RETURN(const bool bounded, boundByDates(channel, query, lowestId));
    if (!bounded || contents.empty())
        return found;
    ASSIGN_OR_RETURN(const MessageMatcher matcher, matcherFor(channel, query));
    ContentScanner scanner(channel, matcher);
    // Returns the newest messages that meet the other conditions of the search, and `clause`.
    const auto sample = [&](const QString &clause) -> Result<std::vector<MessageId>> {
        ASSIGN_OR_RETURN(auto ids, candidates(channel, query, matcher, sampleSize, clause));
        if (!query.outcomes.empty() && !ids.empty())
            RETURN_IF_ERROR(keepMatchingOutcomes(channel, query, ids));
        RETURN_IF_ERROR(keepMatching(channel, matcher, scanner, ids));
        return ids;
    };
    const auto add = [&](Kind kind, MessageId example) {
        if (example > 0 && std::ranges::count(found, kind, &SearchGap::kind) == 0)
            found.push_back({kind, channel.id, example});
    };
    const auto addIfAny = [&](Kind kind, const QString &clause) -> Result<void> {
        ASSIGN_OR_RETURN(const std::vector<MessageId> ids, sample(clause));
        add(kind, ids.empty() ? 0 : ids.front());
        return {};
    };

    if (const std::vector<MessageId> damaged = channel.skipped->of(channel.id); !damaged.empty())
        RETURN_IF_ERROR(addIfAny(Kind::Damaged, u"m.id IN (%1)"_s.arg(sqlList(damaged))));
    if (std::ranges::none_of(contents, searchesStages))
        return found;
    const QString lacksRaw =
        u"NOT EXISTS (SELECT 1 FROM d_mc%1 x WHERE x.message_id = m.id AND x.metadata_id = 0 AND x.content_type = %2)"_s
            .arg(channel.local)
            .arg(int(ContentType::Raw));
    // The pixel data of an image has no text to find.
    const QString hasAttachment =
        u"EXISTS (SELECT 1 FROM d_ma%1 x WHERE x.message_id = m.id AND coalesce(x.type, '') <> 'DICOM')"_s
            .arg(channel.local);
    const auto isOfPatient = [](const ContentCondition &condition) {
        return condition.kind == ContentCondition::Kind::Patient;
    };
    // An embedded document does not keep a search from reading the fields around it.
    const bool readsText = std::ranges::any_of(contents, [&](const ContentCondition &each) {
        return each.field.isEmpty() && !isOfPatient(each);
    });
    const auto hasUnreadBase64 = [readsText](const Content &raw) {
        return (isAllBase64(raw) || (readsText && !base64Runs(raw.data).empty()))
            && !dicomFileIn(raw.data, raw.dataType);
    };
    ASSIGN_OR_RETURN(const std::vector<IdRange> ranges, rangesToExamine(channel, query));
    for (const IdRange &range : ranges) {
        query.since = range.lowest;
        query.before = range.highest + 1;
        RETURN_IF_ERROR(addIfAny(Kind::NotStored, lacksRaw));
        ASSIGN_OR_RETURN(const std::vector<MessageId> newest, sample({}));
        if (std::ranges::any_of(contents, isOfPatient)) {
            ASSIGN_OR_RETURN(const MessageId example, exampleWithoutPatient(channel, newest));
            add(Kind::NoPatient, example);
        }
        if (std::ranges::all_of(contents, isOfPatient))
            continue;

        RETURN_IF_ERROR(addIfAny(Kind::Attachment, hasAttachment));
        ASSIGN_OR_RETURN(const MessageId encoded, firstWithRaw(channel, newest, hasUnreadBase64));
        add(Kind::Base64, encoded);
    }
    return found;
}

Result<MessagePage> find(const ChannelRows &channel, const MessageQuery &wanted)
{
    MessageQuery query = wanted;
    MessagePage page;
    ASSIGN_OR_RETURN(
        const std::vector<MessageId> newest,
        channel.idList(u"SELECT coalesce(max(id), 0) FROM d_m%1"_s.arg(channel.local), {}));
    page.newestId = newest.front();
    ASSIGN_OR_RETURN(const bool bounded, boundByDates(channel, query, page.lowestId));
    if (!bounded)
        return page;

    const size_t limit = size_t(std::max(1, query.limit));
    Matches found;
    if (query.maxMillis > 0 && query.isSearch() && query.ids.empty()) {
        found.deadline.setRemainingTime(query.maxMillis, Qt::PreciseTimer);
        query.before = std::min(query.before.value_or(page.newestId + 1), page.newestId + 1);
    }

    // One snapshot for the whole search would keep the database from reclaiming space for minutes.
    // Without it, a match can be gone when its summary is read.
    do {
        const size_t missing = limit - page.messages.size();
        found.limit = missing + 1;
        found.ids.clear();
        RETURN_IF_ERROR(search(channel, query, found));
        page.more = found.ids.size() > missing;
        if (page.more) {
            found.ids.pop_back();
            query.before = found.ids.back();
        }

        ASSIGN_OR_RETURN(auto rows,
                         LoadQueries::summaries(channel, found.ids, query.destinations()));
        std::ranges::move(rows, std::back_inserter(page.messages));
    } while (page.more && page.messages.size() < limit);

    if (found.stoppedAt > 0) {
        page.stoppedAt = found.stoppedAt;
        ASSIGN_OR_RETURN(
            page.stoppedAtDate,
            channel.number(u"SELECT max(received_date) FROM d_m%1 WHERE id = (SELECT max(id) FROM "
                           "d_m%1 WHERE id < %2)"_s.arg(channel.local)
                               .arg(found.stoppedAt)));
    }
    return page;
}

Result<std::vector<MessageId>> findIds(const ChannelRows &channel, const MessageQuery &wanted)
{
    MessageQuery query = wanted;
    MessageId lowestId = 0;
    ASSIGN_OR_RETURN(const bool bounded, boundByDates(channel, query, lowestId));
    Matches found{size_t(std::max(1, query.limit))};
    if (bounded)
        RETURN_IF_ERROR(search(channel, query, found));
    return found.ids;
}

Result<std::optional<IdRange>> idsReceived(const ChannelRows &channel,
                                           std::optional<Timestamp> from,
                                           std::optional<Timestamp> before)
{
    QString sql = u"SELECT min(id), max(id) FROM d_m%1 WHERE TRUE"_s.arg(channel.local);
    QVariantList values;
    if (from) {
        sql += u" AND received_date >= ?"_s;
        values += *from;
    }
    if (before) {
        sql += u" AND received_date < ?"_s;
        values += *before;
    }
    ASSIGN_OR_RETURN(QSqlQuery row, channel.connection.query(sql, values));
    if (!row.next() || row.isNull(0))
        return std::optional<IdRange>();
    return std::optional(IdRange{row.value(0).toLongLong(), row.value(1).toLongLong()});
}

Result<std::vector<MessageId>> removableIds(const ChannelRows &channel,
                                            const MessageRemoval &removal, MessageId after,
                                            MessageId upTo)
{
    QString sql = u"SELECT m.id FROM d_m%1 m WHERE m.id > ? AND m.id <= ?"_s.arg(channel.local)
        + removableCondition(channel.local, removal);
    QVariantList values{after, upTo};
    // Most old messages may have no content left.
    if (removal.part == MessageRemoval::Part::Contents) {
        sql +=
            u" AND m.id IN (SELECT message_id FROM d_mc%1 WHERE message_id > ? AND "
            "message_id <= ?"
            " UNION SELECT message_id FROM d_ma%1 WHERE message_id > ? AND message_id <= ?)"_s.arg(
                channel.local);
        values << after << upTo << after << upTo;
    }
    return channel.idList(sql + u" ORDER BY m.id"_s, values);
}

Result<std::set<MessageId>> idsWithValues(const ChannelRows &channel, const QString &column,
                                          std::span<const Value> values, MessageId since)
{
    constexpr size_t valuesPerQuery = 5000;
    std::set<MessageId> found;
    const QString name = column.toUpper();
    ASSIGN_OR_RETURN(const auto columns,
                     Schema::metaDataColumns(channel.connection, channel.local));
    if (std::ranges::count(columns, name, &MetaDataColumn::name) == 0)
        return found;

    while (!values.empty()) {
        const auto some = values.first(std::min(values.size(), valuesPerQuery));
        values = values.subspan(some.size());
        QVariantList bound{since};
        std::ranges::transform(some, std::back_inserter(bound), sqlValue);
        ASSIGN_OR_RETURN(
            const std::vector<MessageId> ids,
            channel.idList(
                u"SELECT message_id FROM d_mcm%1 WHERE message_id >= ? AND metadata_id = 0"
                " AND (%2 IN (%3) OR millrace_encrypted IS NOT NULL)"_s.arg(
                    QString::number(channel.local), QString::fromUtf8(Schema::quoted(name)),
                    QStringList(std::ssize(some), u"?"_s).join(u',')),
                bound));
        found.insert(ids.begin(), ids.end());
    }
    return found;
}

} // namespace millrace::SearchQueries
