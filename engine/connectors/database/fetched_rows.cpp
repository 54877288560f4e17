// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/fetched_rows.h"

#include "engine/base/literals.h"
#include "engine/connectors/database/database_connection.h"
#include "engine/connectors/database/database_settings.h"
#include "engine/connectors/database/row_formatter.h"
#include "engine/model/settings/property_values.h"

#include <QRegularExpression>
#include <QScopeGuard>

namespace millrace {

namespace {

constexpr size_t maxFetchedRows = 10;

// SQL Server needs no semicolon between statements, so their keywords are refused anywhere.
bool isOnlyAQuery(const QString &sql)
{
    static const QRegularExpression quotedOrComment(
        uR"('[^']*'|"[^"]*"|--[^\n]*|(?s:/\*(?!M?!).*?\*/))"_s);
    static const QRegularExpression query(uR"(^[\s(]*(SELECT|WITH)\b[^;]*+[\s;]*$)"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression change(
        uR"(\b(INSERT|UPDATE|DELETE|MERGE|INTO|CALL|EXEC(UTE)?|CREATE|ALTER|DROP|COMMIT)\b)"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QString bare = QString(sql).replace(quotedOrComment, u" "_s);
    return bare.contains(query) && !bare.contains(change);
}

// A function in the query may write. SQL Server has neither statement, and relies on the rollback.
void forbidWrites(ScriptDatabase &database)
{
    if (!database.update(u"SET TRANSACTION READ ONLY"_s, {}))
        std::ignore = database.update(u"PRAGMA query_only = ON"_s, {});
}

Result<ScriptDatabase::Rows> readFirstRows(const ActionRequest &request, const QString &sql)
{
    RETURN_IF_ERROR(checkDatabaseExists(request));
    DatabaseConnection connection(request.context);
    ASSIGN_OR_RETURN(ScriptDatabase *const database,
                     connection.open(request.properties, request.stop));
    // MySQL and MariaDB accept this only before the transaction has begun.
    std::ignore = database->update(u"SET SESSION TRANSACTION READ ONLY"_s, {});
    RETURN_IF_ERROR(database->setCommit(ScriptDatabase::Commit::Manual));
    const QScopeGuard rollback([database] { std::ignore = database->rollback(); });
    forbidWrites(*database);

    // No way to limit the rows suits every database, so the others are read and dropped.
    const auto first = std::make_shared<std::vector<ValueList>>();
    ASSIGN_OR_RETURN(ScriptDatabase::Rows rows, database->scan(sql, {}, [first](ValueList row) {
        if (first->size() < maxFetchedRows)
            first->push_back(std::move(row));
        return Result<void>();
    }));
    rows.values = std::move(*first);
    return rows;
}

} // namespace

Result<ActionOutcome> fetchSampleRows(const ActionRequest &request)
{
    const QString sql = request.properties.string("select");
    if (!isOnlyAQuery(sql))
        return Error{ErrorCode::Invalid, u"Sample rows need one SELECT that changes nothing."_s};
    if (hasVariable(request.properties.value("select"))) {
        return Error{ErrorCode::Invalid,
                     u"To fetch sample rows, put values in place of the query's variables."_s};
    }
    ASSIGN_OR_RETURN(const TextEncoding encoding,
                     TextEncoding::from(request.properties, "encoding"));
    ASSIGN_OR_RETURN(const ScriptDatabase::Rows rows, readFirstRows(request, sql));
    if (rows.values.empty())
        return Error{ErrorCode::NotFound, u"The query returns no rows now."_s};

    const bool aggregates = request.properties.flag("aggregateResults", false);
    RowFormatter formatter(encoding);
    ActionOutcome outcome{
        SpecText::tr("The first rows were fetched as samples. None was changed.")};
    for (const ValueList &values : rows.values) {
        ValueObject row;
        for (size_t at = 0; at < rows.columns.size(); ++at)
            row.emplace_back(rows.columns[at].toLower(), values[at]);
        ASSIGN_OR_RETURN(const QByteArray xml, formatter.format(row, aggregates ? "    " : ""));
        outcome.samples << xml;
    }
    if (aggregates)
        outcome.samples = {"<results>\n" + outcome.samples.join() + "</results>\n"};
    return outcome;
}

} // namespace millrace
