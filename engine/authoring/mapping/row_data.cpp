// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/row_data.h"

#include "engine/authoring/mapping/stored_data.h"
#include "engine/base/literals.h"

#include <type_traits>

namespace millrace::authoring::mapping {

namespace {

// The stored name of each enumerator, in their order. None may ever change.
QStringList storedNames(Quantifier)
{
    return {u"any"_s, u"every"_s};
}

QStringList storedNames(LetterCase)
{
    return {u"respected"_s, u"ignored"_s};
}

QStringList storedNames(ConditionTest)
{
    return u"is,is not,contains,not contains,starts,not starts,ends,not ends,matches,not matches,"
           "exactly,not exactly,less,not less,at most,not at most,greater,not greater,at least,"
           "not at least"_s.split(u',');
}

QStringList storedNames(Source::Kind)
{
    return u"field,variable,text,counter,script,removal,removal with notes"_s.split(u',');
}

QStringList storedNames(Source::Pick)
{
    return u"usual,only,first,all"_s.split(u',');
}

QStringList storedNames(Conversion::Kind)
{
    return u"date,upper,lower,trim,default,codes,number,boolean,script"_s.split(u',');
}

QStringList storedNames(Assignment::Copy)
{
    return {u"text"_s, u"whole"_s};
}

// Each of these calls `visit` with the stored name and the address of each member.
void visitStored(std::type_identity<Qualifier>, const auto &visit)
{
    visit("up", &Qualifier::up);
    visit("key", &Qualifier::key);
    visit("values", &Qualifier::values);
    visit("test", &Qualifier::test);
    visit("quantifier", &Qualifier::quantifier);
    visit("case", &Qualifier::letterCase);
}

void visitStored(std::type_identity<Source>, const auto &visit)
{
    visit("kind", &Source::kind);
    visit("field", &Source::field);
    visit("text", &Source::text);
    visit("pick", &Source::pick);
    visit("where", &Source::where);
    visit("ifAny", &Source::isMatchOptional);
}

void visitStored(std::type_identity<Conversion>, const auto &visit)
{
    visit("kind", &Conversion::kind);
    visit("from", &Conversion::from);
    visit("to", &Conversion::to);
    visit("codes", &Conversion::codes);
    visit("fallback", &Conversion::fallback);
    visit("script", &Conversion::expression);
    visit("keepsOthers", &Conversion::keepsOthers);
}

void visitStored(std::type_identity<Condition>, const auto &visit)
{
    visit("subject", &Condition::subject);
    visit("test", &Condition::test);
    visit("values", &Condition::values);
    visit("quantifier", &Condition::quantifier);
    visit("where", &Condition::where);
    visit("case", &Condition::letterCase);
    visit("and", &Condition::also);
}

void visitStored(std::type_identity<Assignment>, const auto &visit)
{
    visit("target", &Assignment::target);
    visit("sources", &Assignment::sources);
    visit("separator", &Assignment::separator);
    visit("conversions", &Assignment::conversions);
    visit("copy", &Assignment::copy);
    visit("variable", &Assignment::variable);
    visit("map", &Assignment::map);
    visit("if", &Assignment::condition);
    visit("every", &Assignment::isForEverySegment);
}

void visitStored(std::type_identity<Loop>, const auto &visit)
{
    visit("source", &Loop::source);
    visit("target", &Loop::target);
    visit("templateItem", &Loop::templateItem);
    visit("if", &Loop::condition);
}

template<typename T>
concept StoredList = requires(T list) { list.push_back(list.front()); };
template<typename T>
concept StoredOptional = requires(T value) { value.has_value(); };
template<typename T>
concept StoredPair = requires(T pair) { pair.second; };

template<typename T>
QJsonValue storedJson(const T &value)
{
    if constexpr (std::is_same_v<T, QString> || std::is_same_v<T, bool>) {
        return value;
    } else if constexpr (std::is_integral_v<T>) {
        return int(value);
    } else if constexpr (std::is_enum_v<T>) {
        return storedNames(value).at(int(value));
    } else if constexpr (std::is_same_v<T, Path>) {
        return pathData(value);
    } else if constexpr (StoredOptional<T>) {
        return value ? storedJson(*value) : QJsonValue();
    } else if constexpr (StoredPair<T>) {
        return QJsonArray{value.first, value.second};
    } else if constexpr (StoredList<T>) {
        QJsonArray items;
        for (const auto &item : value)
            items << storedJson(item);
        return items;
    } else {
        QJsonObject object;
        const T usual{};
        visitStored(std::type_identity<T>(), [&](const char *name, auto member) {
            if (value.*member != usual.*member)
                object[QLatin1String(name)] = storedJson(value.*member);
        });
        return object;
    }
}

// Reads leniently. rowOfData() notices what was not understood, by writing the result again.
template<typename T>
void readStoredJson(const QJsonValue &json, T &value)
{
    if constexpr (std::is_same_v<T, QString>) {
        value = json.toString();
    } else if constexpr (std::is_same_v<T, bool>) {
        value = json.toBool();
    } else if constexpr (std::is_integral_v<T>) {
        value = T(std::max(json.toInt(), 0));
    } else if constexpr (std::is_enum_v<T>) {
        value = T(std::max<qsizetype>(storedNames(value).indexOf(json.toString()), 0));
    } else if constexpr (std::is_same_v<T, Path>) {
        value = pathOfData(json);
    } else if constexpr (StoredOptional<T>) {
        value = typename T::value_type{};
        readStoredJson(json, *value);
    } else if constexpr (StoredPair<T>) {
        value = {json[0].toString(), json[1].toString()};
    } else if constexpr (StoredList<T>) {
        for (const QJsonValueConstRef item : json.toArray())
            readStoredJson(item, value.emplace_back());
    } else {
        visitStored(std::type_identity<T>(), [&](const char *name, auto member) {
            if (const QJsonValue stored = json[QLatin1String(name)]; !stored.isUndefined())
                readStoredJson(stored, value.*member);
        });
    }
}

} // namespace

QJsonObject rowData(const Row::Content &content)
{
    if (const auto *assignment = std::get_if<Assignment>(&content))
        return {{u"set"_s, storedJson(*assignment)}};
    if (const auto *loop = std::get_if<Loop>(&content))
        return {{u"loop"_s, storedJson(*loop)}};
    return {{u"removeEmptyValues"_s, true}};
}

Row::Content rowOfData(QJsonObject data)
{
    data.remove("version"_L1);
    Row::Content content = RemoveEmptyValues();
    if (data.contains("set"_L1)) {
        Assignment assignment;
        readStoredJson(data.value("set"_L1), assignment);
        content = assignment;
    } else if (data.contains("loop"_L1)) {
        Loop loop;
        readStoredJson(data.value("loop"_L1), loop);
        content = loop;
    }
    return rowData(content) == data ? content : Script();
}

} // namespace millrace::authoring::mapping
