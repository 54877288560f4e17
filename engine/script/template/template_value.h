// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QByteArray>
#include <QHash>

#include <memory>
#include <optional>
#include <variant>
#include <vector>

namespace millrace {

class TemplateValue;
class TemplateObject;
struct TemplateList;
struct TemplateMap;
using TemplateArguments = std::vector<TemplateValue>;

/// A java.util.Date.
struct TemplateDate
{
    Timestamp time = 0;
};

/// A Java value in a template: null, Boolean, Integer, Long, Double, String, Date, List, Map or an
/// object. Strings are UTF-8, so content passes through a template byte for byte.
///
/// Copies share lists, maps and objects, as Java references do, so a value belongs to one rendering
/// thread. get(), list(), map() and object() return null for a value of another type.
class TemplateValue
{
public:
    using Variant = std::variant<std::monostate, bool, qint32, qint64, double, QByteArray,
                                 TemplateDate, std::shared_ptr<TemplateList>,
                                 std::shared_ptr<TemplateMap>, std::shared_ptr<TemplateObject>>;

    TemplateValue() = default; ///< Constructs null.
    TemplateValue(bool v) : m_v(v) {}
    TemplateValue(qint32 v) : m_v(v) {}
    TemplateValue(qint64 v) : m_v(v) {}
    TemplateValue(double v) : m_v(v) {}
    TemplateValue(QByteArray v) : m_v(std::move(v)) {}
    TemplateValue(const QString &v) : m_v(v.toUtf8()) {}
    TemplateValue(const char *) = delete;
    TemplateValue(TemplateDate v) : m_v(v) {}
    TemplateValue(std::shared_ptr<TemplateList> v) : m_v(std::move(v)) {}
    TemplateValue(std::shared_ptr<TemplateMap> v) : m_v(std::move(v)) {}
    TemplateValue(std::shared_ptr<TemplateObject> v) : m_v(std::move(v)) {}

    bool isNull() const { return std::holds_alternative<std::monostate>(m_v); }
    bool isNumber() const { return get<qint32>() || get<qint64>() || get<double>(); }
    const Variant &variant() const { return m_v; }
    template<typename T>
    const T *get() const
    {
        return std::get_if<T>(&m_v);
    }
    TemplateList *list() const;
    TemplateMap *map() const;
    TemplateObject *object() const;

    /// Returns the text that Java's String.valueOf() gives.
    QByteArray text() const;
    /// Returns the truth value for #if: false for null, false, zero and empty values.
    bool isTrue() const;
    QByteArray className() const;
    /// Returns the cost of scanning the value once, in TemplateLimits steps.
    qint64 size() const;
    /// Returns the number of nested values at any depth.
    qint64 weight() const;
    /// Returns the value as a number, parsing text if necessary, or nullopt if it is not numeric.
    std::optional<TemplateValue> number() const;
    double toDouble() const; ///< Requires isNumber().
    qint64 toLong() const; ///< Requires isNumber(). Truncates.

private:
    Variant m_v;
};

/// Compares as Java's equals() does, so numbers of different classes are unequal.
bool equalValues(const TemplateValue &left, const TemplateValue &right);

/// A Java list or JavaScript array. Nested containers are inserted by deepCopy(), which rules out
/// cycles.
struct TemplateList
{
    enum class Kind { Java, JavaScript };
    std::vector<TemplateValue> items;
    Kind kind = Kind::Java;
};

/// A Java map or JavaScript object. Modify it only through put() and remove().
struct TemplateMap
{
    enum class Kind { Java, JavaScript };
    std::vector<std::pair<TemplateValue, TemplateValue>> entries; ///< In insertion order.
    Kind kind = Kind::Java;

    /// Returns the value for `key`, or null if there is none.
    const TemplateValue *find(const TemplateValue &key) const;
    /// Sets the value for `key` and returns the previous value, if any.
    TemplateValue put(const TemplateValue &key, TemplateValue value);
    TemplateValue remove(const TemplateValue &key);

private:
    QHash<QByteArray, size_t> m_indexByKey;
};

/// Copies a list or map recursively. Returns any other value unchanged.
TemplateValue deepCopy(const TemplateValue &value);

/// The result of a method call. NoSuchMethod outputs the reference literally; Failed and
/// Unsupported abort the rendering with the reason in `failure`. Unsupported means that Java could
/// have made the call.
struct TemplateCall
{
    enum class Outcome { NoSuchMethod, Done, Failed, Unsupported };
    Outcome outcome = Outcome::NoSuchMethod;
    TemplateValue value;
    QString failure;

    static TemplateCall done(TemplateValue value) { return {Outcome::Done, std::move(value), {}}; }
    static TemplateCall failed(QString why) { return {Outcome::Failed, {}, std::move(why)}; }
    static TemplateCall unsupported(QString why)
    {
        return {Outcome::Unsupported, {}, std::move(why)};
    }
};

/// An object exposed to templates. A property `x` is read by calling getX(), get("x") and isX().
class TemplateObject
{
public:
    virtual ~TemplateObject() = default;
    virtual QByteArray className() const = 0;
    virtual QByteArray text() const { return className(); }
    /// Returns the text, number or date that operators use in place of the object, or null.
    virtual TemplateValue data() const { return {}; }
    virtual TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) = 0;
};

} // namespace millrace
