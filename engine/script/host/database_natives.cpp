// SPDX-License-Identifier: GPL-3.0-or-later
// Wraps a ScriptDatabase in a script object. services.js builds the OIE API on top of it.

#include "engine/base/budget.h"
#include "engine/model/secrets/jdbc_paths.h"
#include "engine/model/secrets/jdbc_secrets.h"
#include "engine/model/values/decimal_value.h"
#include "engine/model/values/sql_date_value.h"
#include "engine/script/host/access.h"
#include "engine/script/host/natives.h"
#include "engine/script/host/script_endpoints.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/effects.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/outside_text.h"
#include "engine/script/realm/run_control.h"
#include "engine/script/realm/values.h"
#include "engine/script/trace/tracing.h"
#include "engine/text/java/java_time_zone.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>

#include <QFile>
#include <QRegularExpression>

#include <ranges>

namespace millrace {

namespace {

bool isFileDatabase(const QString &url)
{
    return url.startsWith("jdbc:sqlite:"_L1);
}

SideEffect sideEffectOf(const QString &url)
{
    return isFileDatabase(url) ? SideEffect::Files : SideEffect::Network;
}

// Threads may share a connection through a map, and take turns.
class Connection
{
public:
    Connection(ScriptDatabases &databases, ScriptDatabases::Address address)
        : m_databases(databases), m_address(std::move(address))
    {}

    AccessKind accessKind() const
    {
        return isFileDatabase(m_address.url) ? AccessKind::Files : AccessKind::Network;
    }
    QString databaseName() const { return m_address.url.section(u':', 1, 1); }
    SideEffect sideEffect() const { return sideEffectOf(m_address.url); }
    QStringList secrets() const
    {
        return jdbcSecrets(m_address.url, m_address.properties) << m_address.password;
    }
    // Returns the rule of the database while an isolated workspace simulates it.
    std::optional<EndpointRule> simulation() const
    {
        const EndpointGate &gate = m_address.access.gate();
        if (!gate.isIsolated())
            return std::nullopt;
        const EndpointRoute route = gate.route(Endpoint::ofDatabase(m_address.url, gate.role()));
        return route.isSimulated() ? std::optional(route.rule) : std::nullopt;
    }

    bool isRedirected() const
    {
        const EndpointGate &gate = m_address.access.gate();
        return gate.isIsolated()
            && gate.route(Endpoint::ofDatabase(m_address.url, gate.role())).handling
            == EndpointHandling::Redirected;
    }
    // Returns another connection to the same database, which is not open yet. Although a preview
    // blocks files, it may open a SQLite database that exists.
    Connection anotherForReading() const
    {
        ScriptDatabases::Address address = m_address;
        address.fileFilter = [access = m_address.access](const QByteArray &path) {
            static const QRegularExpression sideFile(u"-(journal|wal|shm)$"_s);
            return QFile::exists(QFile::decodeName(path).remove(sideFile))
                && !access.isProtected(path);
        };
        return {m_databases, std::move(address)};
    }

    // A preview that skips writes leaves this to use(), since it may never need the database.
    Result<void> open()
    {
        if (m_database)
            return {};
        ASSIGN_OR_RETURN(m_database, m_databases.connect(m_address, [this] {
            return RunControl::shouldStop() || m_deadline.hasExpired();
        }));
        return m_initialCommit == ScriptDatabase::Commit::Each
            ? Result<void>()
            : m_database->setCommit(m_initialCommit);
    }
    bool isOpen() const { return m_database != nullptr; }
    void setInitialCommit(ScriptDatabase::Commit mode) { m_initialCommit = mode; }

    Result<void> close()
    {
        if (!m_isClosed.exchange(true))
            m_whileOpen.reset();
        return !m_database ? Result<void>() : use([](ScriptDatabase &database) {
            database.close();
            return Result<void>();
        });
    }
    bool isClosed() const { return m_isClosed; }
    // Call it before other threads know the connection.
    std::weak_ptr<void> whileOpen() const { return m_whileOpen; }

    // The running script may have fewer permissions than the one that opened the connection.
    bool checkUse(JSContext *context) const
    {
        if (!simulation())
            noteEffect(context);
        if (!checkReadAccess(context, accessKind(), u"a database connection"_s))
            return false;
        if (m_address.access.isSandboxed() || !Host::of(context).environment().access.isSandboxed())
            return true;
        throwProtected(context, "a connection that an unrestricted script opened");
        return false;
    }

    // A timeout of 0 means none. Exceeding it closes the connection, like any interruption.
    template<typename Work>
    std::invoke_result_t<Work, ScriptDatabase &> use(Work work, std::chrono::seconds timeout = {})
    {
        return withRealmUnlocked([&] { return useInTurn(work, timeout); });
    }

private:
    template<typename Work>
    std::invoke_result_t<Work, ScriptDatabase &> useInTurn(Work &work, std::chrono::seconds timeout)
    {
        std::unique_lock lock(m_mutex, std::defer_lock);
        // ThreadSanitizer does not see a lock that is taken with the steady clock.
        while (!lock.try_lock_until(std::chrono::system_clock::now() + RunControl::pollInterval)) {
            if (RunControl::shouldStop())
                return Error{ErrorCode::Stopped, u"The wait for the connection was interrupted"_s};
        }
        m_deadline = timeout.count() > 0 ? QDeadlineTimer(timeout)
                                         : QDeadlineTimer(QDeadlineTimer::Forever);
        RETURN_IF_ERROR(open());
        auto result = work(*m_database);
        if (!result && result.error().code == ErrorCode::Stopped && m_deadline.hasExpired())
            return Error{ErrorCode::Io, u"The statement timed out, so the connection was closed"_s};
        return result;
    }

    ScriptDatabases &m_databases;
    const ScriptDatabases::Address m_address;
    ScriptDatabase::Commit m_initialCommit = ScriptDatabase::Commit::Each;
    std::atomic<bool> m_isClosed = false;
    std::shared_ptr<void> m_whileOpen = std::make_shared<char>();
    std::timed_mutex m_mutex;
    QDeadlineTimer m_deadline{QDeadlineTimer::Forever};
    std::unique_ptr<ScriptDatabase> m_database;
};

JSClassID connectionClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

void finalizeConnection(JSRuntime *, JSValue value)
{
    delete static_cast<Connection *>(JS_GetOpaque(value, connectionClass()));
}

Connection *databaseOf(JSContext *context, JSValueConst self)
{
    return static_cast<Connection *>(JS_GetOpaque2(context, self, connectionClass()));
}

JSValue sqlException(JSContext *context, const Error &error)
{
    return throwJava(context, "java.sql.SQLException", error.message);
}

std::chrono::seconds timeoutOf(JSContext *context, JSValueConst value)
{
    int32_t seconds = 0;
    if (JS_IsNumber(value))
        JS_ToInt32(context, &seconds, value);
    return std::chrono::seconds(seconds);
}

// As a Value, a java.sql.Date loses its time and a LocalDateTime its type. This restores them
// where the JDBC driver of `database` uses them. Returns nothing if an exception is pending.
std::optional<Value> sqlParameterFromScript(JSContext *context, JSValueConst item,
                                            const QString &database)
{
    if (JS_IsUndefined(item))
        return Value();
    std::optional<Value> value = valueFromScript(Host::of(context), item);
    if (!value || !JS_IsObject(item))
        return value;

    const SqlDateValue *date = SqlDateValue::in(*value);
    if (database == "sqlite"_L1 && date && date->kind() == SqlDateValue::Kind::Date) {
        const js::OwnedAtom getTime(context, "getTime");
        const js::Owned result(context, JS_Invoke(context, item, getTime, 0, nullptr));
        int64_t time = 0;
        if (result.isException() || JS_ToInt64(context, &time, result) < 0)
            return std::nullopt;
        return time == date->date().time ? *value : Value(DateValue{time});
    }

    static const QRegularExpression localDateTime(uR"(\A\d{4}-\d\d-\d\dT\d\d:\d\d(:[\d.]+)?\z)"_s);
    const bool bindsTimestamp = database != "sqlite"_L1;
    const QString *text = value->get<QString>();
    if (!bindsTimestamp || !text || !text->contains(localDateTime))
        return value;

    // A Java string can have the same text.
    const js::Owned method(context, JS_GetPropertyStr(context, item, "toLocalTime"));
    if (method.isException())
        return std::nullopt;
    if (!JS_IsFunction(context, method))
        return value;
    const bool hasSeconds = text->count(u':') == 2;
    return SqlDateValue::of(hasSeconds ? *text : QString(*text + ":00"_L1));
}

// An SQL statement with its optional parameters and timeout.
struct Statement
{
    Connection *database = nullptr;
    QString text;
    ValueList parameters;
    std::chrono::seconds timeout{};
};
std::optional<Statement> statement(JSContext *context, JSValueConst self, int argc,
                                   JSValueConst *argv)
{
    Statement result;
    result.database = databaseOf(context, self);
    if (!result.database || argc < 1 || !js::toQString(context, argv[0], result.text))
        return std::nullopt;

    if (argc > 2)
        result.timeout = timeoutOf(context, argv[2]);
    if (argc < 2 || JS_IsUndefined(argv[1]) || JS_IsNull(argv[1]))
        return result;

    const js::Owned length(context, JS_GetPropertyStr(context, argv[1], "length"));
    uint32_t count = 0;
    if (!JS_IsObject(argv[1]) || !JS_IsNumber(length) || JS_ToUint32(context, &count, length) < 0) {
        JS_ThrowTypeError(context, "the parameters of a statement must be a list");
        return std::nullopt;
    }

    const QString database = result.database->databaseName();
    // One at a time, because a byte[] inside a list would become a list of numbers.
    for (uint32_t i = 0; i < count; ++i) {
        const js::Owned item(context, JS_GetPropertyUint32(context, argv[1], i));
        const std::optional<Value> value = item.isException()
            ? std::nullopt
            : sqlParameterFromScript(context, item, database);
        if (!value)
            return std::nullopt;
        Budget::charge(qint64(sizeof(Value)));
        result.parameters.push_back(*value);
    }
    return result;
}

// Decimals and dates become [is a date, literal]; row_set.js makes their objects on demand. A Long
// in a script is a double, which would round a large key. Its text is exact.
JSValue cellToScript(Host &host, const Value &value)
{
    JSContext *context = host.context();
    if (const SqlDateValue *date = SqlDateValue::in(value))
        return js::newArray(context, {JS_TRUE, js::newString(context, date->literal())});
    if (const DecimalValue *decimal = DecimalValue::in(value))
        return js::newArray(context, {JS_FALSE, js::newString(context, decimal->text())});
    constexpr qint64 maxExact = qint64(1) << 53;
    const qint64 *number = value.get<qint64>();
    const bool isInexact = number && (*number > maxExact || *number < -maxExact);
    return valueToScript(host, isInexact ? Value(value.toText()) : value);
}

JSValue textsToScript(JSContext *context, const QStringList &texts)
{
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const QString &text : texts)
        JS_DefinePropertyValueUint32(context, array, index++, js::newString(context, text),
                                     JS_PROP_C_W_E);
    return array;
}

// [names of the columns, rows]
JSValue rowsToScript(JSContext *context, const CallAnswer &answer)
{
    const JSValue columns = textsToScript(context, answer.columns);
    const JSValue list = JS_NewArray(context);
    uint32_t index = 0;
    for (const ValueList &values : answer.rows) {
        const JSValue row = JS_NewArray(context);
        uint32_t column = 0;
        for (const Value &value : values)
            JS_DefinePropertyValueUint32(context, row, column++,
                                         cellToScript(Host::of(context), value), JS_PROP_C_W_E);
        JS_DefinePropertyValueUint32(context, list, index++, row, JS_PROP_C_W_E);
    }
    const JSValue result = JS_NewArray(context);
    JS_DefinePropertyValueUint32(context, result, 0, columns, JS_PROP_C_W_E);
    JS_DefinePropertyValueUint32(context, result, 1, list, JS_PROP_C_W_E);
    return result;
}

// What a statement is run for.
enum class Wanted { Rows, Count, Keys };

OutsideCall callOfStatement(const Statement &s, Wanted wanted)
{
    using Kind = OutsideCall::Kind;
    return {wanted == Wanted::Rows ? Kind::Query : Kind::Update, s.text,
            parametersText(s.parameters)};
}

CallAnswer answerToSkippedUpdate()
{
    return {.columns = {u"id"_s}, .rows = {{Value(1)}}, .count = 1};
}

// Returns nothing if an exception is pending.
std::optional<CallAnswer> simulateStatement(JSContext *context, const Statement &s, Wanted wanted,
                                            const EndpointRule &rule)
{
    if (s.database->isClosed())
        return CallAnswer{u"The connection is closed"_s};

    const OutsideCall call = callOfStatement(s, wanted);
    const OutsideCall shown = noteSimulatedCall(context, call, s.database->secrets());
    if (const QString failure = simulatedFailure(rule); !failure.isEmpty())
        return CallAnswer{failure};
    if (wanted == Wanted::Rows)
        return requireRecordedAnswer(context, rule.endpoint, call, shown);
    return recordedAnswer(context, rule.endpoint, call).value_or(answerToSkippedUpdate());
}

CallAnswer answerWithRows(ScriptDatabase::Rows rows)
{
    const qint64 count = qint64(rows.values.size());
    return {.columns = QStringList(rows.columns.begin(), rows.columns.end()),
            .rows = std::move(rows.values),
            .count = count};
}

// Returns nothing if an exception is pending.
std::optional<CallAnswer> execute(JSContext *context, const Statement &s, Wanted wanted)
{
    if (!s.database->checkUse(context))
        return std::nullopt;
    if (const std::optional<EndpointRule> rule = s.database->simulation())
        return simulateStatement(context, s, wanted, *rule);

    Result<CallAnswer> answer = s.database->use(
        [&](ScriptDatabase &database) -> Result<CallAnswer> {
            if (wanted == Wanted::Count) {
                ASSIGN_OR_RETURN(const int count, database.update(s.text, s.parameters));
                return CallAnswer{.count = count};
            }
            ASSIGN_OR_RETURN(ScriptDatabase::Rows rows,
                             wanted == Wanted::Rows ? database.query(s.text, s.parameters)
                                                    : database.insertedKeys(s.text, s.parameters));
            return answerWithRows(std::move(rows));
        },
        s.timeout);
    return answer ? std::move(*answer) : CallAnswer{answer.error().message};
}

// Lets the test database of an isolated workspace answer a query of a preview. Returns nothing if
// there is none, or if it cannot be opened. A query can change data too, so it is rolled back.
std::optional<CallAnswer> queryRedirected(JSContext *context, const Statement &s)
{
    static const QRegularExpression isQuery(uR"(\A[\s(]*(select|with|values)\b[^;]*;?\s*\z)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    if (!Host::of(context).environment().access.isTrusted() || !s.text.contains(isQuery)
        || !s.database->isRedirected())
        return std::nullopt;

    Connection own = s.database->anotherForReading();
    own.setInitialCommit(ScriptDatabase::Commit::Manual);
    Result<CallAnswer> answer = own.use(
        [&s](ScriptDatabase &database) -> Result<CallAnswer> {
            Result<ScriptDatabase::Rows> rows = database.query(s.text, s.parameters);
            (void)database.rollback();
            return rows ? answerWithRows(std::move(*rows)) : CallAnswer{rows.error().message};
        },
        s.timeout);
    return answer ? std::optional(std::move(*answer)) : std::nullopt;
}

std::optional<CallAnswer> executeInPreview(JSContext *context, const Statement &s, Wanted wanted)
{
    using Kind = OutsideCall::Kind;
    const SideEffect effect = s.database->sideEffect();
    const OutsideCall call = callOfStatement(s, wanted);
    if (s.database->isClosed())
        return CallAnswer{u"The connection is closed"_s};
    if (call.kind == Kind::Query || !skipsWrites(context, effect)) {
        return answerCall(
            context, effect, call, [&] { return execute(context, s, wanted); }, {},
            [&] { return queryRedirected(context, s); });
    }

    // Such a statement changes only the session, and the queries that follow depend on it.
    static const QRegularExpression setsSession(uR"(\A\s*(set|use)\s)"_s,
                                                QRegularExpression::CaseInsensitiveOption);
    if (s.text.contains(setsSession)) {
        if (traceOf(Host::of(context))->calls().records(effect) && !execute(context, s, wanted))
            return std::nullopt;
        return CallAnswer();
    }

    listSkippedWrite(context, call);
    if (std::optional<CallAnswer> recorded = traceOf(Host::of(context))->calls().replay(call))
        return recorded;

    if (wanted == Wanted::Keys)
        reportAssumedAnswer(context, effect, call);
    return answerToSkippedUpdate();
}

// A condition may well have a missing key, and match nothing, so only the values that are written
// count. Returns false with a pending exception if `s` must not run.
bool admitStatement(JSContext *context, const Statement &s)
{
    static const QRegularExpression change(
        uR"(\A(?:\s|--.*|/\*(?s:.*?)\*/|[{?=])*+(?:insert|update|merge|replace|call|exec|execute))"
        uR"(\s+(?:(?:or\s+\w+|ignore|into)\s+)*([^\s(]*))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = change.match(s.text);
    if (!match.hasMatch())
        return true;

    static const QRegularExpression condition(uR"('[^']*'(*SKIP)(*FAIL)|\bwhere\b)"_s,
                                              QRegularExpression::CaseInsensitiveOption);
    const QString written = s.text.left(s.text.indexOf(condition));
    OwnOutput output{OwnOutput::Kind::Statement, match.captured(1), {written.toUtf8()}};
    const qsizetype count = written.size() < s.text.size() ? written.count(u'?')
                                                           : qsizetype(s.parameters.size());
    for (const Value &parameter : s.parameters | std::views::take(count)) {
        if (const QString *text = parameter.get<QString>())
            output.texts += text->toUtf8();
    }
    return admitOutput(context, output);
}

template<Wanted wanted>
JSValue runStatement(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    const std::optional<Statement> s = statement(context, self, argc, argv);
    if (!s || !admitStatement(context, *s))
        return JS_EXCEPTION;
    const std::optional<CallAnswer> answer = interceptsCalls(context, s->database->sideEffect())
        ? executeInPreview(context, *s, wanted)
        : execute(context, *s, wanted);
    if (!answer)
        return JS_EXCEPTION;
    if (!answer->error.isEmpty())
        return sqlException(context, {ErrorCode::Io, answer->error});
    return wanted == Wanted::Count ? JS_NewInt64(context, answer->count)
                                   : rowsToScript(context, *answer);
}

JSValue isValid(JSContext *context, JSValueConst self, int, JSValueConst *argv)
{
    Connection *database = databaseOf(context, self);
    if (!database)
        return JS_EXCEPTION;
    if (skipsWrites(context, database->sideEffect()) || database->simulation())
        return JS_NewBool(context, !database->isClosed());
    const auto count = database->use([](ScriptDatabase &d) { return d.update(u"SELECT 1"_s, {}); },
                                     timeoutOf(context, argv[0]));
    // A database that rejects the statement has answered, too.
    return JS_NewBool(context, count || count.error().code == ErrorCode::Invalid);
}

JSValue done(JSContext *context, const Result<void> &result)
{
    return result ? JS_UNDEFINED : sqlException(context, result.error());
}

// Returns whether the writes of `database` are skipped, so that the caller must do nothing.
//
// A query that it records may still change data, which the script may mean to roll back. So the
// connection follows the script into a transaction, which is rolled back however it is ended.
bool skipsTransaction(JSContext *context, Connection &database,
                      std::optional<ScriptDatabase::Commit> mode = {})
{
    if (!skipsWrites(context, database.sideEffect()) && !database.simulation())
        return false;
    if (!database.isOpen()) { // Only a query that is recorded opens it.
        if (mode)
            database.setInitialCommit(*mode);
    } else {
        (void)database.use([mode](ScriptDatabase &d) {
            if (mode != ScriptDatabase::Commit::Manual)
                (void)d.rollback();
            return mode ? d.setCommit(*mode) : Result<void>();
        });
    }
    return true;
}

JSValue setAutoCommit(JSContext *context, JSValueConst self, int, JSValueConst *argv)
{
    Connection *database = databaseOf(context, self);
    const auto mode = JS_ToBool(context, argv[0]) ? ScriptDatabase::Commit::Each
                                                  : ScriptDatabase::Commit::Manual;
    if (database && skipsTransaction(context, *database, mode))
        return JS_UNDEFINED;
    if (!database || !database->checkUse(context))
        return JS_EXCEPTION;
    return done(context, database->use([&](ScriptDatabase &d) { return d.setCommit(mode); }));
}

JSValue commit(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    Connection *database = databaseOf(context, self);
    if (database && skipsTransaction(context, *database))
        return JS_UNDEFINED;
    if (!database || !database->checkUse(context))
        return JS_EXCEPTION;
    return done(context, database->use([](ScriptDatabase &d) { return d.commit(); }));
}

// Rolling back and closing need no permission.
JSValue rollback(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    Connection *database = databaseOf(context, self);
    if (!database)
        return JS_EXCEPTION;
    if (!skipsTransaction(context, *database))
        return done(context, database->use([](ScriptDatabase &d) { return d.rollback(); }));
    skipWrite(context, database->sideEffect(), {OutsideCall::Kind::Rollback, {}});
    return JS_UNDEFINED;
}

JSValue closeDatabase(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    Connection *database = databaseOf(context, self);
    return database ? done(context, database->close()) : JS_EXCEPTION;
}

// interceptsDatabase(url): whether a preview or an isolated workspace must see the statements,
// which they cannot on a connection of the JVM.
JSValue interceptsDatabase(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    QString url;
    if (!js::toQString(context, argv[0], url))
        return JS_EXCEPTION;
    if (interceptsCalls(context, sideEffectOf(url)))
        return JS_TRUE;

    const EndpointGate gate = gateOfScript(context);
    gate.note(Endpoint::ofDatabase(url, gate.role()));
    return JS_NewBool(context, gate.isIsolated());
}

JSValue isIsolated(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewBool(context, Host::of(context).environment().access.gate().isIsolated());
}

// sqlDate(literal): [simple name of the class, text, milliseconds, nanoseconds]; see SqlDateValue.
JSValue sqlDate(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    static constexpr const char *classes[] = {"Date", "Time", "Timestamp", "LocalDateTime"};
    QString literal;
    if (!js::toQString(context, argv[0], literal))
        return JS_EXCEPTION;
    const Value value = SqlDateValue::of(literal);
    const SqlDateValue *date = SqlDateValue::in(value);
    if (!date)
        return JS_NULL;
    return js::newArray(
        context,
        {JS_NewString(context, classes[size_t(date->kind())]), js::newString(context, date->text()),
         JS_NewInt64(context, date->date().time), JS_NewInt32(context, date->nanos())});
}

// Throws and returns null if the run has none.
ScriptDatabases *databasesOf(JSContext *context)
{
    HostRun *run = Host::of(context).run();
    ScriptDatabases *databases = run ? run->context->services.databases : nullptr;
    if (!databases)
        JS_ThrowTypeError(context, "databases are not available in this context");
    return databases;
}

// jdbcSettings(url, flat properties): both with local paths, and the secrets in them.
JSValue jdbcSettings(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    QString url;
    const std::optional<TextPairs> properties = databasesOf(context)
        ? textPairsFromScript(context, argv[1])
        : std::nullopt;
    if (!properties || !js::toQString(context, argv[0], url))
        return JS_EXCEPTION;

    const PathMap &paths = Host::of(context).environment().access.pathMap();
    QStringList flat;
    for (const auto &[name, value] : *properties) {
        const Result<QString> local = isJdbcFileProperty(name) ? paths.toLocal(value) : value;
        if (!local)
            return sqlException(context, local.error());
        flat << name << *local;
    }

    const Result<QString> localUrl = withLocalJdbcPaths(url, paths);
    if (!localUrl)
        return sqlException(context, localUrl.error());

    return js::newArray(context,
                        {js::newString(context, *localUrl), textsToScript(context, flat),
                         textsToScript(context, jdbcSecrets(url, *properties))});
}

// Returns whether `address` gives a MySQL server another time zone than the local one.
bool namesAnotherTimeZone(const ScriptDatabases::Address &address)
{
    static const QRegularExpression setting(
        uR"([?&](?:serverTimezone|connectionTimeZone)=([^&]+))"_s);
    if (!address.url.startsWith("jdbc:mysql:"_L1))
        return false;

    QByteArray id = QByteArray::fromPercentEncoding(
        setting.match(address.url).captured(1).toUtf8());
    for (const auto &[name, value] : address.properties) {
        if (name == "serverTimezone"_L1 || name == "connectionTimeZone"_L1)
            id = value.toUtf8();
    }
    if (id.isEmpty() || id == "LOCAL")
        return false;

    // A zone has several names, so the offsets of both seasons are compared.
    const QTimeZone zone = zoneOfZoneId(id);
    if (!zone.isValid()) // That of the server can be any.
        return true;
    const auto differsAt = [&zone](const QDateTime &time) {
        return zone.offsetFromUtc(time) != time.offsetFromUtc();
    };
    const int year = QDate::currentDate().year();
    return differsAt(QDate(year, 1, 1).startOfDay()) || differsAt(QDate(year, 7, 1).startOfDay());
}

// connectDatabase(driver, url, user, password, flat properties)
JSValue connectDatabase(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    ScriptDatabases *databases = databasesOf(context);
    if (!databases)
        return JS_EXCEPTION;

    ScriptDatabases::Address address;
    std::optional<TextPairs> properties = argc < 5 ? std::nullopt
                                                   : textPairsFromScript(context, argv[4]);
    if (!properties || !js::toQString(context, argv[0], address.driver)
        || !js::toQString(context, argv[1], address.url)
        || !js::toQString(context, argv[2], address.user)
        || !js::toQString(context, argv[3], address.password))
        return JS_EXCEPTION;

    address.properties = std::move(*properties);
    address.maxResultBytes = Host::of(context).environment().memoryLimit;
    address.access = Host::of(context).environment().access;
    address.access.setGate(gateOfScript(context));
    address.jvm = Host::of(context).environment().drivers;
    auto connection = std::make_unique<Connection>(*databases, address);
    if (ScriptTrace *trace = traceOf(Host::of(context)))
        trace->calls().addLogin(address.url, connection->secrets());
    if (!skipsWrites(context, connection->sideEffect()) && !connection->simulation()) {
        if (!checkAccess(context, connection->accessKind(), address.url))
            return JS_EXCEPTION;
        if (const Result<void> opened = withRealmUnlocked([&] { return connection->open(); });
            !opened) {
            // A script that copes with an outage would hide this for good, although OIE's driver
            // may accept the settings.
            const auto &warn = Host::of(context).run()->context->warn;
            static const QRegularExpression urlOfOiesDriver(
                u"^jdbc:(derby|jtds|mariadb|mysql|oracle|postgresql|sqlite|sqlserver):"_s);
            if (opened.error().code == ErrorCode::Invalid && warn
                && address.url.contains(urlOfOiesDriver))
                warn(diagnostic("unavailable-in-script/database"_code));
            return sqlException(context, opened.error());
        }
    }

    const JSValue object = JS_NewObjectClass(context, int(connectionClass()));
    if (JS_IsException(object))
        return object;

    std::vector<std::weak_ptr<void>> &made = Host::of(context).run()->connections;
    std::erase_if(made, [](const std::weak_ptr<void> &each) { return each.expired(); });
    made.push_back(connection->whileOpen());
    JS_DefinePropertyValueStr(context, object, "database",
                              js::newString(context, connection->databaseName()), 0);
    JS_SetOpaque(object, connection.release());
    JS_DefinePropertyValueStr(context, object, "hasOwnZone",
                              JS_NewBool(context, namesAnotherTimeZone(address)), 0);
    const bool callsProcedures = address.url.contains("escapeSyntaxCallMode=call"_L1)
        || std::ranges::any_of(address.properties, [](const auto &property) {
                                     return property.first == "escapeSyntaxCallMode"_L1
                                         && property.second.startsWith("call"_L1);
                                 });
    JS_DefinePropertyValueStr(context, object, "callsProcedures",
                              JS_NewBool(context, callsProcedures), 0);
    return object;
}

} // namespace

void addDatabaseFunctions(JSContext *context, JSValueConst native)
{
    const JSClassID id = connectionClass();
    if (!JS_IsRegisteredClass(JS_GetRuntime(context), id)) {
        const JSClassDef definition{"Connection", finalizeConnection, nullptr, nullptr, nullptr};
        JS_NewClass(JS_GetRuntime(context), id, &definition);
    }

    const JSValue prototype = JS_NewObject(context);
    addNatives(context, prototype,
               {{"query", runStatement<Wanted::Rows>, 2},
                {"update", runStatement<Wanted::Count>, 2},
                {"insertedKeys", runStatement<Wanted::Keys>, 2},
                {"isValid", isValid, 1},
                {"setAutoCommit", setAutoCommit, 1},
                {"commit", commit, 0},
                {"rollback", rollback, 0},
                {"close", closeDatabase, 0}});
    reportResultsAsOutsideText(context, prototype, {"query"});
    JS_SetClassProto(context, id, prototype);
    addNatives(context, native,
               {{"connectDatabase", connectDatabase, 5},
                {"interceptsDatabase", interceptsDatabase, 1},
                {"isIsolated", isIsolated, 0},
                {"jdbcSettings", jdbcSettings, 2},
                {"sqlDate", sqlDate, 1}});
}

} // namespace millrace
