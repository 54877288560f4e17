// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/database_reader.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/connectors/database/database_settings.h"
#include "engine/connectors/database/row_formatter.h"
#include "engine/connectors/database/sample_row.h"
#include "engine/connectors/shared_properties.h"
#include "engine/model/settings/property_values.h"

#include <QRegularExpression>

namespace millrace {

namespace {

std::vector<PropertySpec> databaseReaderSpecs()
{
    return {
        {.key = "select",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = SpecText::tr("SQL"),
         .help = SpecText::tr("The query. A script must return a result set or a list of maps."),
         .requiredWhen = always,
         .syntax = PropertySyntax::Sql,
         .scriptWhenKey = "useScript"},
        {.key = "update",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = SpecText::tr("Post-process SQL"),
         .help = SpecText::tr(
             "Marks rows as read, even if their message was filtered or failed. SQL reads the "
             "row's values as ${column}, and a script reads them from resultMap."),
         .shownWhenKey = "updateMode",
         .shownWhenValues = {"3", "2"},
         .requiredWhen = always,
         .syntax = PropertySyntax::Sql,
         .scriptWhenKey = "useScript"},
        useScriptSpec(),
        {.key = "aggregateResults",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Aggregate results"),
         .help = SpecText::tr("Puts all rows of a poll into one message.")},
        {.key = "cacheResults",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Cache results"),
         .help = SpecText::tr("Keeps a small result in memory. A large one always goes to an "
                              "encrypted temporary file."),
         .shownWhenKey = "useScript",
         .shownWhenValues = {"false"},
         .rank = PropertyRank::Rare},
        {.key = "keepConnectionOpen",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Keep connection open"),
         .help = SpecText::tr("Reuses the connection for the next poll."),
         .shownWhenKey = "useScript",
         .shownWhenValues = {"false"}},
        {.key = "updateMode",
         .kind = PropertyKind::Choice,
         .defaultValue = "1",
         .label = SpecText::tr("Run post-process SQL"),
         .help = SpecText::tr("When to run the statement that marks rows as read."),
         .choices = {{"1", SpecText::tr("Never")},
                     {"3", SpecText::tr("After each message")},
                     {"2", SpecText::tr("Once after all messages")}}},
        {.key = "retryCount",
         .kind = PropertyKind::Number,
         .defaultValue = "3",
         .label = SpecText::tr("Retries on error"),
         .help = SpecText::tr("How often a failed statement is repeated."),
         .rank = PropertyRank::Rare},
        {.key = "retryInterval",
         .kind = PropertyKind::Duration,
         .defaultValue = "10000",
         .label = SpecText::tr("Retry interval"),
         .help = SpecText::tr("The time before a failed query is repeated."),
         .rank = PropertyRank::Rare},
        {.key = "fetchSize",
         .kind = PropertyKind::Number,
         .defaultValue = "1000",
         .label = SpecText::tr("Fetch size"),
         .help = SpecText::tr("The number of rows to load into memory at a time."),
         .shownWhenKey = "cacheResults",
         .shownWhenValues = {"false"},
         .rank = PropertyRank::Rare},
        {.key = "encoding",
         .kind = PropertyKind::Encoding,
         .defaultValue = "DEFAULT_ENCODING",
         .label = SpecText::tr("Encoding"),
         .help = SpecText::tr("The character set of binary columns.")},
    };
}

// Looks for a statement or subquery that begins with such a keyword, unlike SELECT ... FOR UPDATE.
bool changesRows(const QByteArray &sql)
{
    static const QRegularExpression quotedOrComment(
        uR"('[^']*'|"[^"]*"|--[^\n]*|(?s:/\*.*?\*/))"_s);
    static const QRegularExpression change(uR"((?:^|[;()])\s*(?:UPDATE|DELETE|MERGE)\s)"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return QString::fromUtf8(sql).replace(quotedOrComment, u" "_s).contains(change);
}

// A procedure, a variable or a condition on the time can select other rows at each poll.
bool readsSameRows(const PropertyTree &properties)
{
    static const QRegularExpression query(uR"(^\s*(SELECT|WITH)\b(?s:.*)\bFROM\b)"_s,
                                          QRegularExpression::CaseInsensitiveOption
                                              | QRegularExpression::MultilineOption);
    static const QRegularExpression timeCondition(
        uR"(\bWHERE\b(?s:.*)\b(now|getdate|getutcdate|sysdate\w*|systimestamp|curdate|current_(date|time\w*))\b)"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QByteArray select = properties.value("select");
    const bool marksRows = properties.number("updateMode", 1) != 1
        && !properties.trimmed("update").isEmpty();
    const QString sql = QString::fromUtf8(select);
    return !marksRows && !changesRows(select) && !hasVariable(select) && sql.contains(query)
        && !sql.contains(timeCondition);
}

// A script can mark the rows itself.
bool lacksStatementToMarkRows(const PropertyTree &properties)
{
    return properties.number("updateMode", 1) != 1 && properties.trimmed("update").isEmpty()
        && !properties.flag("useScript", false) && readsSameRows(properties);
}

std::vector<SettingProblem> databaseReaderWarnings(const PropertyTree &properties)
{
    std::vector<SettingProblem> problems;
    if (properties.flag("useScript", false) || lacksStatementToMarkRows(properties))
        return problems;
    if (changesRows(properties.value("select"))) {
        problems.push_back({"select", diagnostic("select-changes-rows"_code)});
    }
    if (readsSameRows(properties))
        problems.push_back({"updateMode", diagnostic("rows-read-again"_code)});
    if (properties.number("updateMode", 1) == 3 && !properties.value("update").contains("${")) {
        problems.push_back({"update", diagnostic("update-ignores-row"_code)});
    }
    return problems;
}

// Reports the rest of `rows`, and `taken` more. A script or procedure can consume rows too, so this
// does not depend on changesRows().
void logDroppedRows(const ConnectorContext &context, const RowSource::Rows &rows, qint64 taken)
{
    qint64 count = taken;
    for (auto next = rows.next(); next && *next; next = rows.next())
        ++count;
    Log::warning(
        "connector.database",
        u"Rows were read but not stored. They are lost unless the query returns them again"_s,
        {{"channel", context.channelName()}, {"rows", QString::number(count)}});
}

// Such a failure must not keep the other rows from being read.
bool concernsOneRow(const Error &error)
{
    return error.code == ErrorCode::Invalid || error.code == ErrorCode::Script
        || error.code == ErrorCode::Exhausted || error.code == ErrorCode::Conflict;
}

} // namespace

ConnectorType DatabaseReader::descriptor()
{
    ConnectorType type;
    type.transportName = u"Database Reader"_s;
    type.readsAgain = true;
    type.mode = ConnectorMode::Source;
    type.propertiesClass = "com.mirth.connect.connectors.jdbc.DatabaseReceiverProperties";
    type.properties = joinSpecs({pollConnectorSpecs(), sourceConnectorSpecs(),
                                 databaseConnectionSpecs(PropertyUse::Literal),
                                 databaseReaderSpecs()});
    type.overriddenSettings = databaseReaderWarnings;
    type.createSource = create;
    type.dataType = [](const PropertyTree &) { return u"XML"_s; };
    type.sampleMessage = sampleRow;
    addDatabaseFeatures(type);
    return type;
}

Result<std::unique_ptr<SourceConnector>> DatabaseReader::create(ConnectorContext &context)
{
    const PropertyTree &settings = context.config().properties;
    RETURN_IF_ERROR(checkDatabaseSettings(context));
    if (lacksStatementToMarkRows(settings))
        return Error{ErrorCode::Invalid, u"update is empty"_s};
    ASSIGN_OR_RETURN(PollSchedule schedule, PollSchedule::from(settings));
    ASSIGN_OR_RETURN(const TextEncoding encoding, TextEncoding::from(settings, "encoding"));
    return std::unique_ptr<SourceConnector>(
        std::make_unique<DatabaseReader>(context, std::move(schedule), encoding));
}

DatabaseReader::DatabaseReader(ConnectorContext &context, PollSchedule schedule,
                               const TextEncoding &encoding)
    : PollingSource(context, std::move(schedule)), m_encoding(encoding),
      m_updateMode(UpdateMode(properties().number("updateMode", 1))),
      m_source(RowSource::create(context))
{}

QString DatabaseReader::endpoint() const
{
    return databaseSummary(properties());
}

Result<void> DatabaseReader::poll(const std::stop_token &stop)
{
    const Result<void> polled = context().dispatchSeries(
        [&](const Dispatch &dispatch) -> Result<void> {
            ASSIGN_OR_RETURN(const RowSource::Rows rows, selectWithRetries(stop));
            return rows.canAggregate && properties().flag("aggregateResults", false)
                ? dispatchTogether(rows, dispatch)
                : dispatchEach(rows, dispatch, stop);
        });
    if (!properties().flag("keepConnectionOpen", true))
        m_source->close();
    if (polled)
        m_hasLoggedUpdateFailure = false;
    return polled;
}

Result<RowSource::Rows> DatabaseReader::selectWithRetries(const std::stop_token &stop)
{
    const std::chrono::milliseconds interval(properties().number("retryInterval", 10000));
    for (qint64 retries = properties().number("retryCount", 3);; --retries) {
        Result<RowSource::Rows> rows = m_source->select(stop);
        if (rows || retries <= 0 || rows.error().code == ErrorCode::Stopped)
            return rows;
        Log::warning("connector.database", u"The query failed and will be retried"_s,
                     {{"channel", context().channelName()}, Log::reason(rows.error())});
        setFailing(true);
        if (!sleepUnlessStopped(interval, stop))
            return rows;
    }
}

Result<void> DatabaseReader::dispatchEach(const RowSource::Rows &rows, const Dispatch &dispatch,
                                          const std::stop_token &stop)
{
    static constexpr char declaration[] =
        "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"no\"?>\n";
    RowFormatter formatter(m_encoding);
    const bool consumesRows = changesRows(properties().value("select"));
    Result<void> firstFailure;
    for (;;) {
        ASSIGN_OR_RETURN(const std::optional<ValueObject> next, rows.next());
        if (!next)
            break;
        const ValueObject &row = *next;
        // Otherwise the next poll could skip or repeat rows, so the result is finished.
        const bool canResume = m_updateMode == UpdateMode::Each && !consumesRows
            && m_source->identifies(row);
        if (canResume && stop.stop_requested())
            break;
        Result<QByteArray> xml = formatter.format(row);
        if (!xml) {
            if (consumesRows) // Otherwise every poll would report the same rows.
                logDroppedRows(context(), rows, 1);
            return xml.error();
        }
        Result<ConnectorMessage> message = dispatchXml(std::move(xml->prepend(declaration)),
                                                       dispatch);
        Result<void> done;
        if (!message)
            done = message.error();
        else if (m_updateMode == UpdateMode::Each)
            done = update({&row}, &*message);
        if (!done && !concernsOneRow(done.error()) && (canResume || !message)) {
            if (!canResume)
                logDroppedRows(context(), rows, 1);
            return done;
        }
        if (firstFailure.ok())
            firstFailure = done;
    }

    return firstFailure.ok() && m_updateMode == UpdateMode::Once ? update({}, nullptr)
                                                                 : firstFailure;
}

Result<void> DatabaseReader::dispatchTogether(const RowSource::Rows &rows, const Dispatch &dispatch)
{
    RowFormatter formatter(m_encoding);
    std::vector<ValueObject> all;
    QByteArray elements;
    qint64 count = 0;
    for (;;) {
        ASSIGN_OR_RETURN(std::optional<ValueObject> next, rows.next());
        if (!next)
            break;
        ASSIGN_OR_RETURN(const QByteArray xml, formatter.format(*next, "    "));
        elements += xml;
        ++count;
        if (elements.size() > context().limits().maxFrameBytes) {
            return Error{
                ErrorCode::Exhausted,
                u"The aggregated result exceeds %1 bytes. Limit the rows of the query or turn "
                "off Aggregate results."_s.arg(context().limits().maxFrameBytes)};
        }
        if (m_updateMode != UpdateMode::Never)
            all.push_back(std::move(*next));
    }

    if (elements.isEmpty()) { // As in OIE, SQL runs even then, but a script relies on `results`.
        const bool runs = m_updateMode == UpdateMode::Once
            && !properties().flag("useScript", false);
        return runs ? update({}, nullptr) : Result<void>();
    }

    elements.prepend("<results>\n").append("</results>\n");
    Result<ConnectorMessage> message = dispatchXml(std::move(elements), dispatch);
    if (!message) {
        if (message.error().code == ErrorCode::Stopped)
            logDroppedRows(context(), rows, count);
        return message.error();
    }
    if (m_updateMode == UpdateMode::Once)
        return update({.all = &all}, &*message);

    Result<void> firstFailure;
    for (const ValueObject &row : all) {
        const Result<void> updated = update({&row}, &*message);
        if (!updated && !concernsOneRow(updated.error()))
            return updated;
        if (firstFailure.ok())
            firstFailure = updated;
    }
    return firstFailure;
}

Result<ConnectorMessage> DatabaseReader::dispatchXml(QByteArray xml, const Dispatch &dispatch)
{
    receiving();
    RawMessage raw;
    raw.content = std::move(xml);
    ASSIGN_OR_RETURN(const DispatchResult result, dispatch(std::move(raw)));
    if (m_updateMode == UpdateMode::Never)
        return ConnectorMessage();
    if (result.messageId == 0)
        return Error{ErrorCode::Invalid, u"Process Batch found no message in the result"_s};
    if (result.sourceStatus == MessageStatus::Error) {
        Log::warning(
            "connector.database", u"A row is marked as read although its message failed"_s,
            {{"channel", context().channelName()}, {"message", QString::number(result.messageId)}});
    }
    return result.merged();
}

Result<void> DatabaseReader::update(const ProcessedRows &rows, ConnectorMessage *message)
{
    const Result<void> updated = m_source->update(rows, message);
    if (updated)
        return {};
    // The failed poll is logged too, but its reason may quote the row and is then withheld.
    if (updated.error().code != ErrorCode::Stopped
        && !std::exchange(m_hasLoggedUpdateFailure, true)) {
        Log::error(
            "connector.database",
            u"The post-process step failed, so a row that was not marked will be read again"_s,
            {{"channel", context().channelName()}, Log::reason(updated.error())});
    }
    return Error{updated.error().code,
                 u"The post-process step failed, so rows may be read again: %1"_s.arg(
                     updated.error().message)};
}

} // namespace millrace
