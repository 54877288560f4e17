// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/row_source.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/sql_template.h"
#include "engine/connectors/database/database_connection.h"
#include "engine/connectors/database/row_spool.h"

namespace millrace {

namespace {

using NextRow = Result<std::optional<ValueObject>>;

class SqlRowSource final : public RowSource
{
public:
    explicit SqlRowSource(const ConnectorContext &context)
        : m_context(context), m_properties(context.config().properties),
          m_select(m_properties.value("select")), m_update(m_properties.value("update")),
          m_connection(context)
    {}

    Result<Rows> select(const std::stop_token &stop) override
    {
        // A first query must run with the name of an unset variable, if its messages then set that.
        ASSIGN_OR_RETURN(const auto parameters, m_select.trace(scopeOf(nullptr)));
        ValueList values;
        QString unset;
        for (const SqlTemplate::Traced &parameter : parameters) {
            values.push_back(parameter ? Value(QString::fromUtf8(parameter->text.constData(),
                                                                 parameter->text.size()))
                                       : Value());
            if (parameter && !parameter->unresolved.empty())
                unset = values.back().toText();
        }

        ASSIGN_OR_RETURN(ScriptDatabase *const database, m_connection.open(m_properties, stop));
        m_connection.interruptOn(m_context.haltToken());
        const auto spool = std::make_shared<RowSpool>(
            m_properties.flag("cacheResults", true)
                ? 0
                : size_t(m_properties.number("fetchSize", 1000)));
        const QByteArray &sql = m_select.statement();
        auto result = database->scan(QString::fromUtf8(sql.constData(), sql.size()), values,
                                     [&](ValueList row) {
                                         unset.clear();
                                         return spool->append(std::move(row));
                                     });
        if (!result) {
            close();
            return result.error();
        }
        if (result->columns.empty())
            return Error{ErrorCode::Invalid, u"The SQL statement returns no result set"_s};
        if (!unset.isEmpty())
            return Error{ErrorCode::Invalid,
                         u"The query finds nothing, and its variable %1 is not set"_s.arg(unset)};

        for (QString &column : result->columns)
            column = column.toLower();
        return Rows{[spool, columns = result->columns] { return takeRow(*spool, columns); }};
    }

    Result<void> update(const ProcessedRows &rows, ConnectorMessage *message) override
    {
        ASSIGN_OR_RETURN(const ValueList values, m_update.values(scopeOf(message), rows));
        for (qint64 retries = m_properties.number("retryCount", 3);; --retries) {
            const Result<int> count = m_connection.update(m_properties, m_update.statement(),
                                                          values, m_context.haltToken());
            if (count)
                return {};
            if (retries <= 0 || count.error().code == ErrorCode::Stopped)
                return count.error();
        }
    }

    bool identifies(const ValueObject &row) const override { return m_update.usesColumnOf({&row}); }
    void close() override { m_connection.close(); }

private:
    static NextRow takeRow(RowSpool &spool, const std::vector<QString> &columns)
    {
        ASSIGN_OR_RETURN(std::optional<ValueList> values, spool.take());
        std::optional<ValueObject> row;
        if (values) {
            row.emplace();
            for (size_t i = 0; i < columns.size(); ++i)
                row->emplace_back(columns[i], std::move((*values)[i]));
        }
        return row;
    }

    TemplateScope scopeOf(const ConnectorMessage *message)
    {
        m_noMessage.channelId = m_context.channelId();
        m_noMessage.channelName = m_context.channelName();
        return {message ? message : &m_noMessage, m_context.sharedMaps()};
    }

    const ConnectorContext &m_context;
    const PropertyTree &m_properties;
    const SqlTemplate m_select;
    const SqlTemplate m_update;
    DatabaseConnection m_connection;
    ConnectorMessage m_noMessage; // Supplies ${channelId} and ${channelName}.
};

class ScriptRowSource final : public RowSource
{
public:
    explicit ScriptRowSource(ConnectorContext &context) : m_context(context) {}

    Result<Rows> select(const std::stop_token &) override
    {
        ASSIGN_OR_RETURN(ScriptRows result, m_context.runRowQuery("select"));
        auto next = [rows = std::move(result.rows), index = size_t(0)]() mutable -> NextRow {
            return index < rows.size() ? std::optional(std::move(rows[index++])) : std::nullopt;
        };
        return Rows{std::move(next), !result.isList}; // As in OIE, a list is never aggregated.
    }

    Result<void> update(const ProcessedRows &rows, ConnectorMessage *message) override
    {
        return m_context.runRowUpdate("update", rows, message);
    }

private:
    ConnectorContext &m_context;
};

} // namespace

std::unique_ptr<RowSource> RowSource::create(ConnectorContext &context)
{
    if (context.config().properties.flag("useScript", false))
        return std::make_unique<ScriptRowSource>(context);
    return std::make_unique<SqlRowSource>(context);
}

} // namespace millrace
