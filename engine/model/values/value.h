// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"

#include <QByteArray>
#include <QMap>
#include <QString>

#include <memory>
#include <variant>
#include <vector>

class QJsonValue;

namespace millrace {

class Value;
struct Response;

/// A message map. Implicitly shared, so copying it for a destination is cheap.
using ValueMap = QMap<QString, Value>;
using ValueList = std::vector<Value>;
/// The members of a JavaScript object, in insertion order.
using ValueObject = std::vector<std::pair<QString, Value>>;

/// A java.util.Date.
struct DateValue
{
    Timestamp time = 0;
    bool operator==(const DateValue &) const = default;
};

/// An opaque object of the script engine, such as an XML node, held in a map. Implementations must
/// be immutable or thread-safe.
class ScriptObject
{
public:
    virtual ~ScriptObject() = default;
    /// Returns the form in which the object is stored and displayed.
    virtual QString text() const = 0;
    /// Returns the approximate number of bytes that the object holds.
    virtual qint64 memoryUse() const { return 2 * text().size(); }
};

/// The text of a script object at one moment. Unlike the object, it can leave the engine.
class ScriptObjectSnapshot final : public ScriptObject
{
public:
    explicit ScriptObjectSnapshot(QString text) : m_text(std::move(text)) {}
    QString text() const override { return m_text; }

private:
    QString m_text;
};

/// A value in a map, independent of the script engine. Cheap to copy; copies may be used from
/// different threads. See docs/reference/scripting.md.
///
/// get(), response() and list() return null if the value has another type.
class Value
{
public:
    using Variant =
        std::variant<std::monostate, bool, qint32, qint64, double, QString, QByteArray, DateValue,
                     std::shared_ptr<const Response>, std::shared_ptr<const ValueList>,
                     std::shared_ptr<const ValueObject>, std::shared_ptr<const ScriptObject>>;

    Value() = default; ///< Null.
    Value(bool v) : m_v(v) {}
    Value(qint32 v) : m_v(v) {} ///< A java.lang.Integer.
    Value(qint64 v) : m_v(v) {} ///< A java.lang.Long.
    Value(double v) : m_v(v) {} ///< A JavaScript number.
    Value(QString v) : m_v(std::move(v)) {}
    Value(const char *) = delete;
    Value(QByteArray v) : m_v(std::move(v)) {} ///< A Java byte array.
    Value(DateValue v) : m_v(v) {}
    Value(Response v);
    Value(ValueList v) : m_v(std::make_shared<const ValueList>(std::move(v))) {}
    Value(ValueObject v) : m_v(std::make_shared<const ValueObject>(std::move(v))) {}
    Value(std::shared_ptr<const ScriptObject> v) : m_v(std::move(v)) {}

    bool isNull() const { return std::holds_alternative<std::monostate>(m_v); }
    const Variant &variant() const { return m_v; }
    template<typename T>
    const T *get() const
    {
        return std::get_if<T>(&m_v);
    }
    const Response *response() const;
    const ValueList *list() const;

    /// Converts the value like Java's String.valueOf(): the double 5 is "5.0", the integer 5 is "5"
    /// and null is "null". Lists and objects yield JSON, bytes Base64, and a Response its message.
    QString toText() const;
    /// Returns the approximate number of bytes that the value holds, including nested values.
    qint64 memoryUse() const;

private:
    Variant m_v;
};

/// Returns the approximate number of bytes that an entry of a map holds.
qint64 entryMemoryUse(const QString &key, const Value &value);

/// Returns the form that the database stores: a JSON object whose values carry type tags.
QByteArray mapToStored(const ValueMap &map);
/// Parses the output of mapToStored(). Fails with Corrupt if it is not a JSON object. A value with
/// an unknown tag is returned as its JSON text.
Result<ValueMap> mapFromStored(const QByteArray &stored);

/// Returns the JSON that `millrace messages` prints: numbers without ".0", dates as "1970-01-01
/// 00:00:00.0 UTC", bytes as Base64 and a Response as an object.
QJsonValue valueToPlainJson(const Value &value);

} // namespace millrace
