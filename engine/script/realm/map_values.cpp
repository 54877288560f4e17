// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/map_values.h"

#include "engine/base/budget.h"
#include "engine/model/values/live_object.h"
#include "engine/model/values/script_array.h"
#include "engine/model/values/stored_object.h"
#include "engine/script/callable_object.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/map_object.h"
#include "engine/script/realm/method_call.h"
#include "engine/script/realm/outside_text.h"
#include "engine/script/realm/realm_visit.h"
#include "engine/script/realm/response_object.h"
#include "engine/script/realm/script_program.h"
#include "engine/script/realm/script_realm.h"
#include "engine/script/realm/values.h"
#include "engine/script/undecoded_text.h"

#include <bit>

namespace millrace {

namespace {

// Bounds the reading of an object from outside a script, which may call the user's toString().
constexpr std::chrono::seconds readingTimeout{60};

// Returns nullopt, without an exception, only if the run has to stop.
std::optional<Value> dataInRealm(Host &host, JSValueConst value)
{
    if (std::optional<Value> data = valueFromScript(host, value))
        return data;
    JS_FreeValue(host.context(), JS_GetException(host.context()));
    return RunControl::shouldStop() ? std::nullopt : std::optional(Value(u"[object Object]"_s));
}

std::optional<Value> dataOfExported(const ExportedObject &object)
{
    std::optional<RunControl> reading;
    if (!RunControl::current())
        reading.emplace(nullptr, readingTimeout);
    const RealmVisit visit(*object.realm, RealmLock::Purpose::Access);
    return visit ? dataInRealm(object.realm->host(), object.value) : std::nullopt;
}

bool isXml(const Value &value)
{
    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    return object && e4x::isXmlObject(**object);
}

class SharedValue final : public LiveObject, public CallableObject
{
public:
    SharedValue(PortableValue portable, Value data, qint64 realmBytes,
                std::shared_ptr<ScriptRealm> realm = {})
        : m_portable(std::move(portable)), m_data(std::move(data)),
          m_bytes(m_data.memoryUse() + realmBytes), m_realm(std::move(realm))
    {}

    static const SharedValue *of(const Value &value)
    {
        return dynamic_cast<const SharedValue *>(LiveObject::in(value));
    }
    const PortableValue &portable() const { return m_portable; }
    const std::shared_ptr<ScriptRealm> &realm() const { return m_realm; }
    const Value &data() const override { return m_data; }
    qint64 memoryUse() const override { return m_bytes; }

    Value currentData() const override
    {
        if (const auto *state = std::get_if<PortableValue::State>(&m_portable.content))
            return (*state)->current()->data;
        if (isXml(m_data))
            return e4x::currentXmlObject(*m_data.get<std::shared_ptr<const ScriptObject>>());
        const auto *object = std::get_if<PortableValue::Reference>(&m_portable.content);
        if (!object)
            return m_data;
        if (const std::optional<Value> data = dataOfExported(**object))
            return *data;
        // A message must fail rather than use old data. Without a budget, it is only displayed.
        if (Budget *budget = Budget::current()) {
            budget->fail(u"An object in a global map could not be read within the script limits"_s);
            throw std::bad_alloc();
        }
        return m_data;
    }

    Result<std::optional<Value>> call(const QByteArray &method,
                                      const ValueList &arguments) const override
    {
        if (!m_realm)
            return std::optional<Value>();
        std::optional<RunControl> calling;
        if (!RunControl::current())
            calling.emplace(nullptr, readingTimeout);
        return callInRealm(*m_realm, m_portable, method, arguments);
    }

private:
    const PortableValue m_portable;
    const Value m_data;
    const qint64 m_bytes;
    const std::shared_ptr<ScriptRealm> m_realm; // Runs the methods, if any.
};

Value sharedValue(PortableValue portable, Value data, qint64 realmBytes = 0,
                  std::shared_ptr<ScriptRealm> realm = {})
{
    return Value(std::shared_ptr<const ScriptObject>(std::make_shared<SharedValue>(
        std::move(portable), std::move(data), realmBytes, std::move(realm))));
}

// Returns what stands for the identity of the Java object for `value`, or nullopt if `value` is
// not boxed. A number has none, so the same number under the same key counts as the same object.
std::optional<size_t> boxIdentity(const Value &value, const QString &key = {})
{
    if (const auto *text = value.get<QString>())
        return text->isEmpty() ? 0 : size_t(text->constData());
    if (const auto *flag = value.get<bool>())
        return *flag ? 1 : 2;
    if (const auto *number = value.get<double>())
        return qHashMulti(0, key, std::bit_cast<quint64>(*number));
    if (const std::optional<qint64> integer = integerOfValue(value))
        return qHashMulti(value.variant().index(), key, *integer);
    return std::nullopt;
}

// Converts a value that needs no sharing. A string keeps its identity.
std::optional<Value> plainFromScript(Host &host, JSValueConst value)
{
    ObjectExchange &exchange = ObjectExchange::current();
    if (JS_IsString(value))
        return exchange.sharedText(value);
    JavaKind kind;
    JSValueConst primitive;
    if (!javaBox(value, kind, primitive) || kind != JavaKind::String)
        return valueFromScript(host, value);
    if (const Value known = JavaBoxTable::valueOf(value); !known.isNull())
        return known;
    const std::optional<Value> text = valueFromScript(host, value);
    if (text)
        exchange.boxes().add(value, *boxIdentity(*text), *text);
    return text;
}

// The script has worked for each message that stayed in memory, and now finds no members.
void warnOfStoredContainer(const HostRun *run, const QString &key)
{
    if (!run || !run->program || !run->context->warn)
        return;

    const QByteArray source = run->program->source();
    // If such a script gets the test wrong, reading a member of the text still fails.
    const bool testsTheType = source.contains("instanceof") || source.contains("typeof");
    if (testsTheType && source.contains("JSON.parse"))
        return;

    // Warnings are logged, and a computed key can come from the message.
    const bool isLiteral = source.contains(u"'%1'"_s.arg(key).toUtf8())
        || source.contains(u"\"%1\""_s.arg(key).toUtf8());
    run->context->warn(isLiteral ? diagnostic("object-became-text"_code, {key})
                                 : diagnostic("object-became-text/unnamed"_code));
}

} // namespace

std::optional<ObjectPlace> placeOfObject(const Value &value)
{
    const SharedValue *shared = SharedValue::of(value);
    return shared ? std::optional(ObjectPlace{shared->portable(), shared->realm()}) : std::nullopt;
}

bool checkShareable(Host &host, const QString &key, JSValueConst value)
{
    if (!JS_IsSymbol(value) && (!isLiveInMap(value) || e4x::isXmlValue(value)))
        return true;
    JSContext *context = host.context();
    const js::Owned refusal(context, ObjectExchange::current().callHelper("refusal", {value}));
    if (JS_IsUndefined(refusal))
        return true;
    if (QString name; !refusal.isException() && js::toQString(context, refusal, name))
        throwJava(context, "java.lang.IllegalArgumentException",
                  u"Cannot put '%1' into a map: a %2 is valid only until its script ends"_s.arg(
                      key, name));
    return false;
}

std::optional<Value> mapValueFromScript(Host &host, JSValueConst value)
{
    if (!isLiveInMap(value))
        return plainFromScript(host, value);
    if (hasPlaceholderResponse(value)) // Sharing it would read it.
        return valueFromScript(host, value);
    if (e4x::isXmlValue(value)) {
        const std::optional<Value> xml = valueFromScript(host, value);
        return xml ? std::optional(sharedValue({*xml}, *xml)) : std::nullopt;
    }

    JSContext *context = host.context();
    ScriptRealm &realm = *RunControl::current()->realm();
    if (isMapObject(value)) { // It would show the map of whichever run uses it.
        const js::Owned copy(context, realm.exchange().callHelper("copyOfMap", {value}));
        return copy.isException() ? std::nullopt : mapValueFromScript(host, copy);
    }

    const js::Owned isPlain(context, realm.exchange().callHelper("isPlainValue", {value}));
    if (isPlain.isException())
        return std::nullopt;
    if (JS_ToBool(context, isPlain))
        return valueFromScript(host, value);

    std::optional<PortableValue> portable = realm.exchange().pack(value);
    if (!portable)
        return std::nullopt;

    const auto *object = std::get_if<PortableValue::Reference>(&portable->content);
    const bool isForeign = object && (*object)->realm.get() != &realm;
    const bool isProxy = isForeign && !(*object)->memory.data();
    std::optional<Value> data = isProxy ? dataOfExported(**object) : valueFromScript(host, value);
    if (!data) {
        if (isProxy)
            throwInterrupted(context);
        return std::nullopt;
    }

    const qint64 realmBytes = isForeign ? 0 : realm.takeRetainedBytes();
    std::shared_ptr<ScriptRealm> owner = object ? (*object)->realm : realm.shared_from_this();
    return sharedValue(std::move(*portable), std::move(*data), realmBytes, std::move(owner));
}

JSValue mapValueToScript(Host &host, const Value &value, const QString &key)
{
    if (const StoredObject *stored = StoredObject::in(value)) {
        if (ScriptContainer::in(stored->content()))
            warnOfStoredContainer(host.run(), key);
        return mapValueToScript(host, stored->data(), key);
    }

    if (UndecodedText::isIn(value)) {
        reportLostBytes(host.context());
        return mapValueToScript(host, LiveObject::dataOf(value), key);
    }

    const ScriptContainer *container = ScriptContainer::in(LiveObject::dataOf(value));
    if (container && container->wholeNumbers() == WholeNumbers::Integers && host.run())
        host.run()->hasReadJson = true;

    if (const std::optional<size_t> id = boxIdentity(value, key)) {
        JavaBoxTable &boxes = ObjectExchange::current().boxes();
        js::Owned box(host.context(), boxes.find(host.context(), *id, value));
        if (JS_IsUndefined(box))
            box = js::Owned(host.context(), valueToScript(host, value));
        if (!box.isException())
            boxes.add(box, *id, value);
        return box.release();
    }
    if (const SharedValue *shared = SharedValue::of(value))
        return ObjectExchange::current().unpack(shared->portable());
    const DeferredObject *deferred = DeferredObject::in(value);
    if (!deferred)
        return valueToScript(host, value);
    const std::optional<Value> made = deferred->make(host);
    return made ? mapValueToScript(host, *made, key) : JS_EXCEPTION;
}

std::optional<Value> sharedMember(Host &host, JSValueConst map, const QString &key,
                                  const Value &data)
{
    JSContext *context = host.context();
    const js::Owned name(context, js::newString(context, key));
    const js::Owned member(context, ObjectExchange::current().callHelper("memberOf", {map, name}));
    if (member.isException() || !checkShareable(host, key, member))
        return std::nullopt;
    return isLiveInMap(member) ? mapValueFromScript(host, member) : data;
}

bool isCopied(const Value &value)
{
    const SharedValue *shared = SharedValue::of(value);
    return shared ? std::holds_alternative<PortableValue::Recipe>(shared->portable().content)
                  : !DeferredObject::in(value);
}

bool isReference(const Value &value)
{
    const SharedValue *shared = SharedValue::of(value);
    return shared && std::holds_alternative<PortableValue::Reference>(shared->portable().content);
}

} // namespace millrace
