// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts the arguments and results of the services to JSON and back, without loss. See
/// docs/internals/formats.md for the forms. Everything here is reentrant.

#include "engine/base/blob.h"
#include "engine/base/literals.h"
#include "engine/model/workspace/original.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QMap>

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>

namespace millrace::rpc {

/// Converts what refers to the memory of one side. A value whose function is unset is an error.
struct References
{
    std::function<QJsonValue(const Blob &)> encodeBlob = {};
    std::function<Blob(const QString &handle, qint64 size)> decodeBlob = {};
    /// Returns a copy of the text that is never freed while the services exist.
    std::function<const char *(const QByteArray &)> intern = {};
};

/// The state of one conversion.
struct Conversion
{
    const References &references;
    QString problem = {}; ///< Why it failed.
    QString path = {}; ///< Where it failed, such as "[0].limit".

    /// Records the problem and returns false.
    bool fail(const QString &text);
    /// Records that the problem is inside an array element, and returns false.
    bool failAt(qsizetype index);
    Error error() const;
};

/// Converts one type. decode() returns false if `json` has another form, and keeps the members of a
/// structure that `json` lacks. types.cpp instantiates this template for structures and enums.
template<typename T>
struct Codec
{
    static QJsonValue encode(const T &value, Conversion &conversion);
    static bool decode(const QJsonValue &json, T &value, Conversion &conversion);
};

/// Converts a container to an array of its elements.
template<typename Container, typename Element = typename Container::value_type>
struct ArrayCodec
{
    static QJsonValue encode(const Container &values, Conversion &conversion)
    {
        QJsonArray array;
        for (const auto &value : values)
            array.append(Codec<Element>::encode(value, conversion));
        return array;
    }

    static bool decode(const QJsonValue &json, Container &values, Conversion &conversion)
    {
        if (!json.isArray())
            return conversion.fail(u"expected an array"_s);
        const QJsonArray array = json.toArray();
        values.clear();
        for (qsizetype index = 0; index < array.size(); ++index) {
            Element value{};
            if (!Codec<Element>::decode(array[index], value, conversion))
                return conversion.failAt(index);
            values.insert(values.end(), std::move(value));
        }
        return true;
    }
};

template<typename T>
struct Codec<std::vector<T>> : ArrayCodec<std::vector<T>>
{};
template<typename T>
struct Codec<QList<T>> : ArrayCodec<QList<T>>
{};
template<typename T>
struct Codec<std::set<T>> : ArrayCodec<std::set<T>>
{};
template<typename Key, typename T>
struct Codec<std::map<Key, T>> : ArrayCodec<std::map<Key, T>, std::pair<Key, T>>
{};

template<typename Key, typename T>
struct Codec<QMap<Key, T>>
{
    static QJsonValue encode(const QMap<Key, T> &map, Conversion &conversion)
    {
        return Codec<std::map<Key, T>>::encode(map.toStdMap(), conversion);
    }

    static bool decode(const QJsonValue &json, QMap<Key, T> &map, Conversion &conversion)
    {
        std::map<Key, T> entries;
        const bool isValid = Codec<std::map<Key, T>>::decode(json, entries, conversion);
        map = QMap<Key, T>(std::move(entries));
        return isValid;
    }
};

/// Converts several values to one array, such as the parameters of a method.
template<typename... T>
QJsonArray encodeAll(Conversion &conversion, const T &...values)
{
    QJsonArray array;
    (array.append(Codec<T>::encode(values, conversion)), ...);
    return array;
}

/// The inverse of encodeAll(). The array must have exactly these values.
template<typename... T>
bool decodeAll(const QJsonValue &json, Conversion &conversion, T &...values)
{
    const QJsonArray array = json.toArray();
    if (!json.isArray() || array.size() != qsizetype(sizeof...(T)))
        return conversion.fail(u"expected an array of %1 values"_s.arg(sizeof...(T)));
    qsizetype index = -1;
    return (Codec<T>::decode(array[++index], values, conversion) && ...)
        || conversion.failAt(index);
}

template<typename First, typename Second>
struct Codec<std::pair<First, Second>>
{
    static QJsonValue encode(const std::pair<First, Second> &pair, Conversion &conversion)
    {
        return encodeAll(conversion, pair.first, pair.second);
    }

    static bool decode(const QJsonValue &json, std::pair<First, Second> &pair,
                       Conversion &conversion)
    {
        return decodeAll(json, conversion, pair.first, pair.second);
    }
};

template<typename T>
struct Codec<std::optional<T>>
{
    static QJsonValue encode(const std::optional<T> &value, Conversion &conversion)
    {
        return value ? Codec<T>::encode(*value, conversion) : QJsonValue();
    }

    static bool decode(const QJsonValue &json, std::optional<T> &value, Conversion &conversion)
    {
        value.reset();
        return json.isNull() || Codec<T>::decode(json, value.emplace(T{}), conversion);
    }
};

/// Null for an unconditional save, or else an array with the item, if it has to exist.
template<typename T>
struct Codec<Original<T>>
{
    static QJsonValue encode(const Original<T> &value, Conversion &conversion)
    {
        if (!value.isRequired())
            return {};
        return value.item() ? encodeAll(conversion, *value.item()) : QJsonArray();
    }

    static bool decode(const QJsonValue &json, Original<T> &value, Conversion &conversion)
    {
        if (json.isNull() || (json.isArray() && json.toArray().isEmpty())) {
            value = json.isNull() ? Original<T>() : Original<T>::absent();
            return true;
        }
        T item{};
        const bool isValid = decodeAll(json, conversion, item);
        value = Original<T>(item);
        return isValid;
    }
};

} // namespace millrace::rpc
