// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/metadata_columns.h"

#include "engine/base/literals.h"
#include "engine/model/values/live_object.h"
#include "engine/model/values/script_array.h"
#include "engine/model/values/script_date.h"
#include "engine/text/java/java_date_format.h"

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>
#include <QTimeZone>

#include <array>

namespace millrace {

namespace {

constexpr int longestText = 255;
constexpr double numberLimit = 1e16;

std::optional<Value> castNumber(const Value &value)
{
    bool ok = false;
    const double number = value.get<double>() ? *value.get<double>()
                                              : value.toText().trimmed().toDouble(&ok);
    if ((!ok && !value.get<double>()) || !(number < numberLimit))
        return std::nullopt;
    return Value(number);
}

std::optional<Value> castBoolean(const Value &value)
{
    const QString word = value.toText().trimmed().toLower();
    for (const char *yes : {"true", "yes", "y", "on", "1"}) {
        if (word == QLatin1String(yes))
            return Value(true);
    }
    for (const char *no : {"false", "no", "n", "off", "0"}) {
        if (word == QLatin1String(no))
            return Value(false);
    }
    if (const double *number = value.get<double>(); number && (*number == 0 || *number == 1))
        return Value(*number == 1);
    return std::nullopt;
}

// The timestamp formats that OIE accepts, except those with zone names, in Qt's syntax. Most
// specific first.
constexpr std::array timestampPatterns{
    "yyyy-MM-dd HH:mm:ss.zzz",
    "yyyy-MM-dd HH:mm:ss:zzz",
    "yyyy-MM-dd HH:mm:ss",
    "yyyy-MM-dd HH:mm",
    "dd-MMM-yyyy HH:mm:ss.zzz",
    "dd-MMM-yyyy HH:mm:ss:zzz",
    "dd-MMM-yyyy HH:mm:ss",
    "yyyy-MM-dd",
    "yyyy MM dd",
    "yyyy.MM.dd",
    "MM-dd-yyyy",
    "MM dd yyyy",
    "MM.dd.yyyy",
    "yyyyMMddHHmmsszzz",
    "yyyyMMddHHmmss",
    "yyyyMMddHHmm",
    "yyyyMMdd",
    "MMddyyyy",
    "HH:mm:ss",
    "hh:mm AP",
};

// The formats with zone names, in Java's syntax.
constexpr std::array zoneNamePatterns{
    "EEE MMM dd HH:mm:ss zzz yyyy",     "EEE MMM dd HH:mm:ss.SSS zzz yyyy",
    "EEE MMM dd HH:mm:ss:SSS zzz yyyy", "EEE MMM dd zzz yyyy",
    "EEE, dd MMM yyyy HH:mm:ss zzz",    "yyyy-MM-dd HH:mm:ss zzz",
};

// Reads the time stamps of HL7 v2 and of ISO 8601, with any fraction and offset.
QDateTime standardTime(const QString &text)
{
    static const QRegularExpression form(
        uR"(^(\d{4})-?(\d\d)-?(\d\d)(?:[T ]?(\d\d)(?::?(\d\d)(?::?(\d\d)(?:[.,](\d+))?)?)?)?)"
        R"( ?(Z|UTC|GMT|([+-])(\d\d)(?::?([0-5]\d))?)?$)"_s);
    const QRegularExpressionMatch match = form.match(text);
    const auto number = [&match](int group) { return match.capturedView(group).toInt(); };
    const QDate date(number(1), number(2), number(3));
    const QTime time(number(4), number(5), number(6),
                     match.captured(7).leftJustified(3, u'0', true).toInt());
    if (!date.isValid() || !time.isValid() || number(10) > 18)
        return {};
    if (!match.hasCaptured(8))
        return {date, time};
    const int offset = (number(10) * 60 + number(11)) * (match.capturedView(9) == u"-" ? -60 : 60);
    return QDateTime(date, time, QTimeZone::utc()).addSecs(-offset);
}

std::optional<Value> castTimestamp(const Value &value)
{
    if (const DateValue *date = value.get<DateValue>())
        return Value(*date);

    // OIE leaves the column empty for a JavaScript Date, whose text it cannot read.
    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    if (object && dynamic_cast<const ScriptDate *>(object->get()))
        return std::nullopt;

    const QString text = value.toText().trimmed();
    const QLocale english = QLocale::c();
    for (const char *pattern : timestampPatterns) {
        const QDateTime time = english.toDateTime(text, QLatin1String(pattern));
        if (time.isValid())
            return Value(DateValue{time.toMSecsSinceEpoch()});
    }

    if (const QDateTime time = standardTime(text); time.isValid())
        return Value(DateValue{time.toMSecsSinceEpoch()});
    for (const char *pattern : zoneNamePatterns) {
        const Result<ParsedDate> date = parseJavaDate(QString::fromLatin1(pattern), text,
                                                      QTimeZone::utc(), DateParsing::Strict);
        if (date && date->length == text.size())
            return Value(DateValue{date->time});
    }
    return std::nullopt;
}

// Returns the items of a list or a JavaScript array, or null for any other value.
const ValueList *itemsOf(const Value &value)
{
    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    const auto *array = object ? dynamic_cast<const ScriptArray *>(object->get()) : nullptr;
    return (array ? array->items() : value).list();
}

// A field that the message lacks is no mistake. Nor is "", which is HL7's null.
bool isBlankValue(const Value &value)
{
    const ValueList *items = itemsOf(value);
    if (items && (items->empty() || items->front().isNull()))
        return true;
    const QString text = (items ? items->front() : value).toText().trimmed();
    return text.isEmpty() || text == u"\"\"";
}

Value lookUp(const QString &name, const ConnectorMessage &message, const ScriptMaps &maps)
{
    for (const ValueMap *map : {&message.connectorMap, &message.channelMap, &message.sourceMap}) {
        const auto found = map->find(name);
        if (found != map->end())
            return LiveObject::dataOf(*found);
    }
    const Value shared = maps.shared(name);
    return shared.isNull() ? message.connectorMap.value(maps.fallbackKey(name)) : shared;
}

} // namespace

std::optional<Value> castMetaData(const Value &given, MetaDataColumnType type)
{
    // As in OIE, a list or an array stands for its first item.
    const ValueList *items = type == MetaDataColumnType::Timestamp ? nullptr : itemsOf(given);
    if (items && (items->empty() || items->front().isNull()))
        return std::nullopt;
    const Value &value = items ? items->front() : given;
    switch (type) {
    case MetaDataColumnType::String: return Value(value.toText().left(longestText));
    case MetaDataColumnType::Number: return castNumber(value);
    case MetaDataColumnType::Boolean: return castBoolean(value);
    case MetaDataColumnType::Timestamp: return castTimestamp(value);
    }
    return std::nullopt;
}

void castMetaDataColumns(ConnectorMessage &message, const std::vector<MetaDataColumn> &columns)
{
    for (const MetaDataColumn &column : columns) {
        const Value value = message.metaData.take(column.name);
        if (auto cast = value.isNull() ? std::nullopt : castMetaData(value, column.type))
            message.metaData.insert(column.name, std::move(*cast));
    }
}

void fillMetaDataColumns(ConnectorMessage &message, const std::vector<MetaDataColumn> &columns,
                         const ScriptMaps &maps)
{
    for (const MetaDataColumn &column : columns) {
        if (column.mappingName.isEmpty())
            continue;
        const Value value = lookUp(column.mappingName, message, maps);
        if (value.isNull())
            continue;
        if (auto cast = castMetaData(value, column.type)) {
            // PostgreSQL cannot store NUL. A channel gives the same result with each database.
            if (const QString *text = cast->get<QString>(); text && text->contains(QChar::Null)) {
                cast = Value(QString(*text).remove(QChar::Null));
                message.addWarning(diagnostic("metadata-value/nul"_code, {column.name}));
            }
            message.metaData.insert(column.name, *cast);
        } else if (!isBlankValue(value)) {
            message.addWarning(diagnostic("metadata-value/type"_code, {column.name}));
        }
    }
}

} // namespace millrace
