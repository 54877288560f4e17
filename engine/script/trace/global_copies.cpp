// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/global_copies.h"

#include "engine/base/literals.h"
#include "engine/script/callable_object.h"
#include "engine/script/realm/map_values.h"
#include "engine/script/realm/realm_visit.h"
#include "engine/script/realm/script_realm.h"
#include "engine/script/realm/unshared_data.h"
#include "engine/script/trace/tracing.h"
#include "engine/script/undecoded_text.h"

namespace millrace {

namespace {

// The scripts of a realm wait while its part of an object is read, so that must be short.
constexpr int maxCopiedValues = 500'000;
constexpr std::chrono::seconds copyingTimeout{5};

// The data of an object, in a form that belongs to no realm. See copying.js.
struct ObjectSnapshot
{
    enum class Extent { Complete, Partial, Missing, Recreatable };
    // What lies in one realm, or XML, which lies in none.
    struct Part
    {
        ObjectPlace place; // Released after reading, except for XML.
        QByteArray tokens = {};
        std::vector<int> links = {}; // Indexes of parts.
    };

    bool isPresent() const { return extent <= Extent::Partial; }

    Extent extent = Extent::Missing;
    std::vector<Part> parts = {};
};

// An object can hold those of other realms. They are visited one after another, because a channel
// could not go on while the preview waited within its realm for another one.
class SnapshotReader
{
public:
    ObjectSnapshot read(const ObjectPlace &root)
    {
        const RunControl *script = RunControl::current();
        RunControl reading(nullptr, copyingTimeout);
        if (script) {
            reading.stopWith(*script);
            reading.restart(); // With its own time limit.
        }
        m_snapshot.extent = ObjectSnapshot::Extent::Complete;
        indexOf(root);
        for (size_t at = 0; at < m_snapshot.parts.size(); ++at) {
            if (m_snapshot.parts[at].place.realm && !readPart(at))
                return {};
        }
        for (ObjectSnapshot::Part &part : m_snapshot.parts) {
            if (part.place.realm)
                part.place = {};
        }
        return std::move(m_snapshot);
    }

private:
    int indexOf(const ObjectPlace &place)
    {
        const int next = int(m_snapshot.parts.size());
        const auto *object = std::get_if<PortableValue::Reference>(&place.value.content);
        const int index = object ? m_indexes.try_emplace(object->get(), next).first->second : next;
        if (index == next)
            m_snapshot.parts.push_back({place});
        return index;
    }

    bool readPart(size_t at)
    {
        const ObjectPlace place = m_snapshot.parts[at].place;
        const RealmVisit visit(*place.realm, RealmLock::Purpose::Access);
        if (!visit)
            return false;
        const bool isRead = readInRealm(at, *place.realm, place.value);
        if (!isRead)
            JS_FreeValue(place.realm->context(), JS_GetException(place.realm->context()));
        return isRead;
    }

    bool readInRealm(size_t at, ScriptRealm &realm, const PortableValue &value)
    {
        JSContext *context = realm.context();
        const js::Owned object(context, realm.exchange().unpack(value));
        if (object.isException())
            return false;
        const js::Owned result(
            context,
            realm.exchange().callHelper("snapshot", {object, JS_NewInt32(context, m_room)}));
        if (result.isException())
            return false;

        const auto item = [&](uint32_t index) {
            return js::Owned(context, JS_GetPropertyUint32(context, result, index));
        };
        const js::Owned text(context,
                             JS_JSONStringify(context, item(0), JS_UNDEFINED, JS_UNDEFINED));
        if (text.isException() || !js::toUtf8(context, text, m_snapshot.parts[at].tokens))
            return false;
        m_room = JS_VALUE_GET_INT(item(2).get());
        const auto extent = ObjectSnapshot::Extent(JS_VALUE_GET_INT(item(1).get()));
        if (extent != ObjectSnapshot::Extent::Complete)
            m_snapshot.extent = at == 0 ? extent : ObjectSnapshot::Extent::Partial;

        for (uint32_t index = 3; !JS_IsUndefined(item(index)); ++index) {
            const std::optional<PortableValue> link = realm.exchange().pack(item(index));
            if (!link)
                return false;
            const auto *other = std::get_if<PortableValue::Reference>(&link->content);
            const int linked = indexOf({*link, other ? (*other)->realm : nullptr});
            m_snapshot.parts[at].links.push_back(linked);
        }
        return true;
    }

    ObjectSnapshot m_snapshot;
    std::map<const ExportedObject *, int> m_indexes;
    int m_room = maxCopiedValues;
};

JSValue snapshotPartToScript(JSContext *context, const ObjectSnapshot::Part &part)
{
    if (part.tokens.isEmpty())
        return ObjectExchange::current().unpack(part.place.value);
    js::Owned tokens(
        context, JS_ParseJSON(context, part.tokens.constData(), size_t(part.tokens.size()), ""));
    if (tokens.isException())
        return JS_EXCEPTION;
    const JSValue links = JS_NewArray(context);
    uint32_t index = 0;
    for (const int link : part.links)
        JS_DefinePropertyValueUint32(context, links, index++, JS_NewInt32(context, link),
                                     JS_PROP_C_W_E);
    return js::newArray(context, {tokens.release(), links});
}

// Makes a new object in the realm of `host`. Returns nothing if an exception is pending.
std::optional<Value> restoredObject(Host &host, const ObjectSnapshot &snapshot)
{
    RunControl::current()->restart(2 * copyingTimeout);
    JSContext *context = host.context();
    const js::Owned parts(context, JS_NewArray(context));
    uint32_t index = 0;
    for (const ObjectSnapshot::Part &part : snapshot.parts) {
        const JSValue item = snapshotPartToScript(context, part);
        if (JS_IsException(item)
            || JS_DefinePropertyValueUint32(context, parts, index++, item, JS_PROP_C_W_E) < 0)
            return std::nullopt;
    }
    const js::Owned object(context, ObjectExchange::current().callHelper("restore", {parts}));
    return object.isException() ? std::nullopt : mapValueFromScript(host, object);
}

// The time for copying is not the script's.
void restartScriptTimeout()
{
    if (RunControl *run = RunControl::current())
        run->restart();
}

} // namespace

// An object of a deployed channel. It is read once, however often the preview starts over.
class GlobalCopies::Original
{
public:
    Original(Value value, QString name) : m_value(std::move(value)), m_name(std::move(name)) {}

    const QString &name() const { return m_name; }
    const Value &dataAsPut() const { return LiveObject::dataOf(m_value); }

    const ObjectSnapshot &snapshot()
    {
        if (!m_snapshot) {
            const std::optional<ObjectPlace> place = placeOfObject(m_value);
            m_snapshot = place ? SnapshotReader().read(*place) : ObjectSnapshot();
            restartScriptTimeout();
        }
        return *m_snapshot;
    }

    // Reading the data of an object that cannot be copied could run the user's code.
    const Value &dataForTemplates()
    {
        if (!m_data && snapshot().extent == ObjectSnapshot::Extent::Complete)
            m_data = unsharedValue(LiveObject::in(m_value)->currentData());
        else if (!m_data)
            m_data = snapshot().isPresent() ? unsharedValue(dataAsPut()) : Value();
        return *m_data;
    }

private:
    const Value m_value;
    const QString m_name;
    std::optional<ObjectSnapshot> m_snapshot;
    std::optional<Value> m_data;
};

// Stands for an Original in the preview's map.
class GlobalCopies::Copy final : public DeferredObject, public CallableObject
{
public:
    Copy(std::shared_ptr<Original> original, ScriptTrace &trace)
        : m_original(std::move(original)), m_trace(trace)
    {}

    const Value &data() const override { return m_original->dataAsPut(); }
    qint64 memoryUse() const override { return sizeof(*this); }
    Value made() const override { return m_copy; }

    bool isAvailable(Host &host) const override
    {
        if (!isComplete())
            m_trace.addUncopiedObject(m_original->name(), currentPosition(host));
        return m_original->snapshot().isPresent();
    }

    std::optional<Value> make(Host &host) const override
    {
        if (!isAvailable(host) || !m_copy.isNull())
            return m_copy;
        const std::optional<Value> copy = restoredObject(host, m_original->snapshot());
        restartScriptTimeout();
        m_copy = copy.value_or(Value());
        return copy;
    }

    void noteReplaced() const override
    {
        if (m_wasRead && m_original->snapshot().extent == ObjectSnapshot::Extent::Recreatable)
            m_trace.removeUncopiedObject(m_original->name());
    }

    Value currentData() const override
    {
        if (!isComplete())
            m_trace.addUncopiedObject(m_original->name(), {});
        const LiveObject *copy = LiveObject::in(m_copy);
        return copy ? copy->currentData() : m_original->dataForTemplates();
    }

    // A method needs a copy in a realm, which only a script can make.
    Result<std::optional<Value>> call(const QByteArray &method,
                                      const ValueList &arguments) const override
    {
        if (const auto *copy = dynamic_cast<const CallableObject *>(LiveObject::in(m_copy)))
            return copy->call(method, arguments);
        if (method != "getClass")
            m_trace.addUncopiedObject(m_original->name(), {});
        return std::optional<Value>();
    }

    Value shownData() const
    {
        if (const LiveObject *copy = LiveObject::in(m_copy))
            return copy->currentData();
        if (!m_wasRead)
            return u"(an object that this run has not read)"_s;
        return isComplete() ? m_original->dataForTemplates()
                            : Value(u"(an object that could not be copied)"_s);
    }

private:
    bool isComplete() const
    {
        m_wasRead = true;
        return m_original->snapshot().extent == ObjectSnapshot::Extent::Complete;
    }

    const std::shared_ptr<Original> m_original;
    ScriptTrace &m_trace;
    // A preview runs one script or template at a time.
    mutable Value m_copy;
    mutable bool m_wasRead = false;
};

GlobalCopies::GlobalCopies(SharedMap &real, const QString &function)
    : m_ordinary(sectionOf(real, function)),
      m_synchronized(sectionOf(real.synchronized(), function))
{}

GlobalCopies::Section GlobalCopies::sectionOf(const ValueStore &real, const QString &function)
{
    Section section;
    const ValueMap entries = real.entries();
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        const QString &key = entry.key();
        if (UndecodedText::isIn(*entry))
            section.plain.insert(key, *entry);
        else if (LiveObject::in(*entry))
            section.objects[key] = std::make_shared<Original>(*entry,
                                                              MissingKey{function, key}.toString());
        else
            section.plain.insert(key, unsharedValue(*entry));
    }
    return section;
}

void GlobalCopies::putInto(SharedMap &map, ScriptTrace &trace) const
{
    const auto put = [&trace](const Section &section, ValueStore &store) {
        for (auto entry = section.plain.begin(); entry != section.plain.end(); ++entry)
            store.put(entry.key(), *entry);
        for (auto entry = section.objects.begin(); entry != section.objects.end(); ++entry)
            store.put(entry.key(),
                      std::shared_ptr<const ScriptObject>(std::make_shared<Copy>(*entry, trace)));
    };
    put(m_ordinary, map);
    put(m_synchronized, map.synchronized());
}

ValueMap GlobalCopies::dataOf(const SharedMap &map)
{
    ValueMap data = map.entries();
    for (Value &value : data) {
        const LiveObject *object = LiveObject::in(value);
        if (const auto *copy = dynamic_cast<const Copy *>(object))
            value = copy->shownData();
        else if (object)
            value = object->currentData();
    }
    return unsharedData(data);
}

} // namespace millrace
