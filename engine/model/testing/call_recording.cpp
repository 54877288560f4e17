// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/testing/call_recording.h"

#include "engine/model/message/message_status.h"
#include "engine/model/values/decimal_value.h"
#include "engine/model/values/sql_date_value.h"
#include "engine/text/json_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <map>

namespace millrace {

namespace {

using CallKind = OutsideCall::Kind;

// The names that the file has for the members of one kind of call. Null if the kind lacks one.
struct CallForm
{
    CallKind kind;
    const char *content = nullptr;
    const char *requestHeaders = nullptr;
    const char *status = nullptr;
    const char *statusMessage = nullptr;
    const char *lines = nullptr;
    const char *body = nullptr;
    const char *count = nullptr;
    const char *modified = nullptr;
    const char *exception = nullptr;

    bool isSql() const { return kind == CallKind::Query || kind == CallKind::Update; }
};

constexpr CallForm callForms[] = {
    {.kind = CallKind::Query, .content = "parameters"},
    {.kind = CallKind::Update, .content = "parameters", .count = "count"},
    {.kind = CallKind::Http,
     .content = "body",
     .requestHeaders = "requestHeaders",
     .status = "status",
     .lines = "headers",
     .body = "response",
     .exception = "exception"},
    {.kind = CallKind::Read, .body = "content"},
    {.kind = CallKind::Exists, .status = "type", .count = "size", .modified = "modified"},
    {.kind = CallKind::List, .lines = "names"},
    {.kind = CallKind::Route,
     .content = "message",
     .status = "status",
     .statusMessage = "statusMessage",
     .body = "response"},
};

QByteArray quotedJson(const QString &text)
{
    QByteArray json;
    appendJsonString(json, QStringView(text));
    return escapeByteOrderMarks(json);
}

// Writes one item per line, so that git shows which have changed. `depth` is that of the brackets.
QByteArray jsonBlock(char open, const QByteArrayList &items, char close, int depth)
{
    if (items.isEmpty())
        return QByteArray(1, open) + close;
    const QByteArray indent(4 * depth, ' ');
    const QByteArray inner = '\n' + indent + "    ";
    return open + inner + items.join(QByteArray(',' + inner)) + '\n' + indent + close;
}

QByteArray taggedJson(const char *tag, const QByteArray &json)
{
    return "{\"" + QByteArray(tag) + "\": " + json + '}';
}

QByteArrayList quotedJsonList(const QStringList &texts)
{
    QByteArrayList items;
    for (const QString &text : texts)
        items += quotedJson(text);
    return items;
}

// A text of several lines becomes a list of them, each with its line end.
QByteArray contentJson(const QByteArray &content)
{
    const QString text = QString::fromUtf8(content);
    if (text.toUtf8() != content || content.contains('\0'))
        return taggedJson("base64", '"' + content.toBase64() + '"');
    static const QRegularExpression afterLineEnd(uR"((?<=\n)|(?<=\r)(?!\n))"_s);
    const QStringList lines = text.split(afterLineEnd, Qt::SkipEmptyParts);
    return lines.size() > 1 ? jsonBlock('[', quotedJsonList(lines), ']', 3) : quotedJson(text);
}

// A number without a fraction is an integer, so a double without one needs a tag.
QByteArray cellJson(const Value &cell)
{
    if (const SqlDateValue *date = SqlDateValue::in(cell))
        return taggedJson("date", quotedJson(date->literal()));
    if (const DecimalValue *decimal = DecimalValue::in(cell))
        return taggedJson("decimal", quotedJson(decimal->text()));
    if (const QByteArray *bytes = cell.get<QByteArray>())
        return taggedJson("base64", '"' + bytes->toBase64() + '"');
    if (const double *number = cell.get<double>()) {
        if (!std::isfinite(*number) || *number == std::trunc(*number))
            return taggedJson("double", quotedJson(cell.toText()));
        QByteArray json;
        appendJsonNumber(json, *number);
        return json;
    }
    const bool isLiteral = cell.isNull() || cell.get<bool>() || cell.get<qint32>()
        || cell.get<qint64>();
    return isLiteral ? cell.toText().toLatin1() : quotedJson(cell.toText());
}

QByteArray callJson(const RecordedCall &recorded)
{
    const auto &[call, answer] = recorded;
    const CallForm &form = *std::ranges::find(callForms, call.kind, &CallForm::kind);
    QByteArrayList members{quotedJson(callKindName(call.kind)) + ": " + quotedJson(call.target)};
    const auto add = [&members](const char *name, bool isSet, const QByteArray &json) {
        if (name && isSet)
            members += '"' + QByteArray(name) + "\": " + json;
    };

    add(form.requestHeaders, !call.headers.isEmpty(),
        jsonBlock('[', quotedJsonList(call.headers), ']', 3));
    if (call.content)
        add(form.content, true, form.isSql() ? *call.content : contentJson(*call.content));
    add(form.status, !answer.status.isEmpty(), quotedJson(answer.status));
    add(form.statusMessage, !answer.statusMessage.isEmpty(), quotedJson(answer.statusMessage));
    add(form.lines, !answer.lines.isEmpty(), jsonBlock('[', quotedJsonList(answer.lines), ']', 3));
    add(form.body, !answer.body.isEmpty(), contentJson(answer.body));
    add(form.count, answer.error.isEmpty() && (form.isSql() || answer.count != 0),
        QByteArray::number(answer.count));
    add(form.modified, answer.modified != 0, QByteArray::number(answer.modified));
    QByteArrayList rows;
    for (const ValueList &row : answer.rows) {
        QByteArrayList cells;
        for (const Value &cell : row)
            cells += cellJson(cell);
        rows += '[' + cells.join(", ") + ']';
    }

    add("columns", !answer.columns.isEmpty(),
        '[' + quotedJsonList(answer.columns).join(", ") + ']');
    add("rows", !answer.columns.isEmpty(), jsonBlock('[', rows, ']', 3));
    add(form.exception, !answer.exception.isEmpty(), quotedJson(answer.exception));
    add("error", !answer.error.isEmpty(), quotedJson(answer.error));
    return jsonBlock('{', members, '}', 2);
}

// Takes each member out of the object as it reads it, so that the unknown ones remain. Notes the
// first problem and reads on.
class CallReader
{
public:
    explicit CallReader(QJsonObject members) : m_members(std::move(members)) {}

    Result<RecordedCall> read()
    {
        const auto form = std::ranges::find_if(callForms, [this](const CallForm &each) {
            return m_members.contains(callKindName(each.kind));
        });
        if (form == std::end(callForms)) {
            return Error{ErrorCode::Invalid,
                         u"it needs one of the members \"query\", \"update\", \"http\", \"read\", "
                         "\"exists\", \"list\" and \"route\""_s};
        }
        const RecordedCall recorded{readCall(*form), readAnswer(*form)};
        if (!m_members.isEmpty())
            fail(u"\"%1\" is not known for this kind of call"_s.arg(m_members.begin().key()));
        return m_problem.isEmpty() ? Result<RecordedCall>(recorded)
                                   : Error{ErrorCode::Invalid, m_problem};
    }

private:
    OutsideCall readCall(const CallForm &form)
    {
        OutsideCall call{form.kind, text(callKindName(form.kind).toLatin1().constData())};
        static const QRegularExpression request(uR"(\A([A-Z]+ |\{\{any\}\}))"_s);
        if (form.kind == CallKind::Http && !call.target.contains(request))
            fail(u"\"http\" must be a method and a URL, such as \"GET https://lab.test/\""_s);
        call.headers = texts(form.requestHeaders);
        if (has(form.content)) {
            call.content = form.isSql() ? parametersText(cells(form.content, take(form.content)))
                                        : content(form.content);
        }
        return call;
    }

    CallAnswer readAnswer(const CallForm &form)
    {
        CallAnswer answer{.error = text("error"), .exception = text(form.exception)};
        if (answer.error.isEmpty() || has(form.status))
            answer.status = status(form);
        answer.statusMessage = text(form.statusMessage);
        answer.body = content(form.body);
        answer.lines = texts(form.lines);
        answer.count = has(form.count) ? number(form.count) : form.isSql() ? 1 : 0;
        answer.modified = number(form.modified);
        if (!form.isSql())
            return answer;

        answer.columns = texts("columns");
        const QJsonValue rows = take("rows");
        if (!rows.isUndefined() && !rows.isArray())
            fail(u"\"rows\" must be a list of lists"_s);
        for (const QJsonValue &row : rows.toArray()) {
            answer.rows.push_back(cells("rows", row));
            if (qsizetype(answer.rows.back().size()) != answer.columns.size())
                fail(u"row %1 must have one value for each of \"columns\""_s.arg(
                    answer.rows.size()));
        }
        return answer;
    }

    // Without one, the call succeeds.
    QString status(const CallForm &form)
    {
        if (!form.status)
            return {};
        const QJsonValue value = take(form.status);
        const QString given = value.isDouble() ? QString::number(value.toInt()) : value.toString();
        if (form.kind == CallKind::Http) {
            static const QRegularExpression code(uR"(\A[1-9]\d\d( |\z))"_s);
            if (!value.isUndefined() && !given.contains(code))
                fail(u"\"status\" must be a code such as 200 or \"404 Not Found\""_s);
            return value.isUndefined() ? u"200 OK"_s : given;
        }
        if (form.kind == CallKind::Exists) {
            if (given != u"file" && given != u"folder" && given != u"none")
                fail(u"\"type\" must be \"file\", \"folder\" or \"none\""_s);
            return given;
        }
        if (!value.isUndefined() && given != u"none" && !statusFromName(given))
            fail(u"\"status\" must be a status such as \"SENT\" or \"ERROR\", or \"none\""_s);
        return value.isUndefined() ? u"SENT"_s : given;
    }

    ValueList cells(const char *name, const QJsonValue &list)
    {
        ValueList values;
        bool isValid = list.isArray();
        for (const QJsonValue &item : list.toArray()) {
            const std::optional<Value> value = cell(item);
            isValid = isValid && value;
            values.push_back(value.value_or(Value()));
        }
        if (!isValid) {
            fail(u"\"%1\" must have lists of texts, numbers, true, false, null, or objects with "
                 "\"date\", \"decimal\", \"double\" or \"base64\""_s.arg(QLatin1String(name)));
        }
        return values;
    }

    static std::optional<Value> cell(const QJsonValue &json)
    {
        if (json.isNull())
            return Value();
        if (json.isBool())
            return Value(json.toBool());
        if (json.isString())
            return Value(json.toString());
        if (json.isDouble()) {
            const qint64 whole = json.toInteger();
            if (double(whole) != json.toDouble())
                return Value(json.toDouble());
            return whole == qint32(whole) ? Value(qint32(whole)) : Value(whole);
        }

        const QJsonObject tagged = json.toObject();
        if (tagged.size() != 1 || !tagged.begin().value().isString())
            return std::nullopt;

        const QString tag = tagged.begin().key();
        const QString given = tagged.begin().value().toString();
        bool isNumber = false;
        const double number = QString(given).replace(u"Infinity"_s, u"inf"_s).toDouble(&isNumber);
        if (tag == u"date")
            return SqlDateValue::of(given);
        if (tag == u"decimal" && isNumber)
            return DecimalValue::of(given);
        if (tag == u"double" && isNumber)
            return Value(number);

        const std::optional<QByteArray> bytes = tag == u"base64" ? decoded(given) : std::nullopt;
        return bytes ? std::optional(Value(*bytes)) : std::nullopt;
    }

    static std::optional<QByteArray> decoded(const QString &base64)
    {
        const auto bytes = QByteArray::fromBase64Encoding(base64.toLatin1(),
                                                          QByteArray::AbortOnBase64DecodingErrors);
        return bytes ? std::optional(*bytes) : std::nullopt;
    }

    QByteArray content(const char *name)
    {
        if (!has(name) || m_members.value(QLatin1String(name)).isString())
            return text(name).toUtf8();
        if (m_members.value(QLatin1String(name)).isArray())
            return texts(name).join(QString()).toUtf8();
        const QJsonValue value = take(name);
        const QJsonValue base64 = value[u"base64"];
        const std::optional<QByteArray> bytes = base64.isString() ? decoded(base64.toString())
                                                                  : std::nullopt;
        if (!bytes) {
            fail(u"\"%1\" must be a text, a list of lines, or an object with \"base64\""_s.arg(
                QLatin1String(name)));
        }
        return bytes.value_or(QByteArray());
    }

    QString text(const char *name)
    {
        const QJsonValue value = take(name);
        if (!value.isUndefined() && !value.isString())
            fail(u"\"%1\" must be a text"_s.arg(QLatin1String(name)));
        return value.toString();
    }

    QStringList texts(const char *name)
    {
        const QJsonValue value = take(name);
        bool isValid = value.isUndefined() || value.isArray();
        QStringList found;
        for (const QJsonValue &item : value.toArray()) {
            isValid = isValid && item.isString();
            found += item.toString();
        }
        if (!isValid)
            fail(u"\"%1\" must be a list of texts"_s.arg(QLatin1String(name)));
        return found;
    }

    qint64 number(const char *name)
    {
        const QJsonValue value = take(name);
        if (!value.isUndefined() && !value.isDouble())
            fail(u"\"%1\" must be a number"_s.arg(QLatin1String(name)));
        return value.toInteger();
    }

    bool has(const char *name) const { return name && m_members.contains(QLatin1String(name)); }
    QJsonValue take(const char *name)
    {
        return has(name) ? m_members.take(QLatin1String(name)) : QJsonValue(QJsonValue::Undefined);
    }
    void fail(const QString &problem)
    {
        if (m_problem.isEmpty())
            m_problem = problem;
    }

    QJsonObject m_members;
    QString m_problem;
};

} // namespace

Result<CallRecording> CallRecording::read(const QByteArray &json)
{
    CallRecording recording;
    if (json.trimmed().isEmpty())
        return recording;

    const auto invalid = [](const QString &text) { return Error{ErrorCode::Invalid, text}; };
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(json, &error);
    if (document.isNull()) {
        return invalid(
            u"line %1: %2"_s.arg(json.left(error.offset).count('\n') + 1).arg(error.errorString()));
    }

    QJsonObject members = document.object();
    const QJsonValue calls = members.take(u"calls");
    const QJsonValue entries = members.take(u"configuration");
    if (!calls.isArray())
        return invalid(u"it must be an object with the list \"calls\""_s);
    if (!members.isEmpty())
        return invalid(u"\"%1\" is not known"_s.arg(members.begin().key()));
    if (!entries.isUndefined() && !entries.isObject())
        return invalid(u"\"configuration\" must be an object"_s);

    const QJsonObject map = entries.toObject();
    for (auto entry = map.begin(); entry != map.end(); ++entry) {
        if (!entry.value().isString())
            return invalid(u"\"%1\" of \"configuration\" must be a text"_s.arg(entry.key()));
        recording.configuration.insert(entry.key(), entry.value().toString());
    }

    for (const QJsonValue &item : calls.toArray()) {
        Result<RecordedCall> call = CallReader(item.toObject()).read();
        if (!call) {
            return invalid(
                u"call %1: %2"_s.arg(recording.calls.size() + 1).arg(call.error().message));
        }
        recording.calls.push_back(std::move(*call));
    }
    return recording;
}

QByteArray CallRecording::text() const
{
    if (calls.empty() && configuration.isEmpty())
        return {};
    QByteArrayList entries;
    for (auto entry = configuration.begin(); entry != configuration.end(); ++entry)
        entries += quotedJson(entry.key()) + ": " + quotedJson(entry.value());
    QByteArrayList items;
    for (const RecordedCall &call : calls)
        items += callJson(call);
    QByteArrayList members{"\"calls\": " + jsonBlock('[', items, ']', 1)};
    if (!entries.isEmpty())
        members.prepend("\"configuration\": " + jsonBlock('{', entries, '}', 1));
    return jsonBlock('{', members, '}', 0) + '\n';
}

void CallRecording::addOlder(const CallRecording &older)
{
    const std::vector<RecordedCall> newer = calls;
    for (const RecordedCall &old : older.calls) {
        if (std::ranges::find(newer, old.call, &RecordedCall::call) == newer.end())
            calls.push_back(old);
    }
    QMap<QString, QString> entries = older.configuration;
    entries.insert(configuration);
    configuration = entries;
}

void CallRecording::removeRepetitions()
{
    // The last answer of a call is repeated in a replay, so those that equal it and directly
    // precede it add nothing: of the answers 1, 1, 2, 2, 2, the first three are needed.
    std::map<QByteArray, std::optional<QByteArray>> lastAnswers; // Unset once another was seen.
    std::vector<RecordedCall> kept;
    for (auto each = calls.rbegin(); each != calls.rend(); ++each) {
        const QByteArray answer = callJson(*each);
        const auto [last, isNew] = lastAnswers.try_emplace(callJson({each->call, {}}), answer);
        if (!isNew && last->second == answer)
            continue;
        if (!isNew)
            last->second.reset();
        kept.push_back(std::move(*each));
    }
    calls.assign(kept.rbegin(), kept.rend());
}

} // namespace millrace
