// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/map_read_cache.h"

#include "engine/script/native_guard.h"

namespace millrace {

namespace {

JSClassID readCacheClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

std::shared_ptr<MapReadCache> *readCacheIn(JSValueConst object)
{
    return static_cast<std::shared_ptr<MapReadCache> *>(JS_GetOpaque(object, readCacheClass()));
}

JSValue clearReadCache(JSContext *, JSValueConst self, int, JSValueConst *)
{
    if (const auto *cache = readCacheIn(self))
        (*cache)->clear();
    return JS_UNDEFINED;
}

// Returns bytes that no other values have, or none unless all values are plain and short.
QByteArray bytesOfPlainValues(std::span<const PortableValue> values)
{
    constexpr qsizetype maxLength = 4096;
    QByteArray bytes;
    bytes.reserve(64);
    for (const PortableValue &value : values) {
        const auto appendHead = [&](int tag, auto number) {
            bytes.append(char(tag)).append(char(value.box ? int(*value.box) : javaKindCount));
            bytes.append(reinterpret_cast<const char *>(&number), sizeof number);
        };
        const auto *text = std::get_if<QByteArray>(&value.content);
        const auto *primitive = std::get_if<JSValue>(&value.content);
        const int tag = primitive ? JS_VALUE_GET_NORM_TAG(*primitive) : int(JS_TAG_OBJECT);
        if (text && text->size() <= maxLength) {
            appendHead(JS_TAG_STRING, text->size());
            bytes += *text;
        } else if (tag == JS_TAG_FLOAT64) {
            appendHead(tag, JS_VALUE_GET_FLOAT64(*primitive));
        } else if (tag == JS_TAG_INT || tag == JS_TAG_BOOL || tag == JS_TAG_NULL) {
            appendHead(tag, JS_VALUE_GET_INT(*primitive));
        } else {
            return {};
        }
    }
    return bytes;
}

} // namespace

JSValue MapReadCache::newObject(JSContext *context)
{
    JSRuntime *runtime = JS_GetRuntime(context);
    if (!JS_IsRegisteredClass(runtime, readCacheClass())) {
        const auto finalize = [](JSRuntime *, JSValue object) { delete readCacheIn(object); };
        const JSClassDef definition{"MapReadCache", finalize, nullptr, nullptr, nullptr};
        if (JS_NewClass(runtime, readCacheClass(), &definition) < 0)
            return JS_ThrowOutOfMemory(context);
    }

    js::Owned object(context, JS_NewObjectClass(context, int(readCacheClass())));
    js::Owned method(context, js::newFunction(context, clearReadCache, "clear", 0));
    if (object.isException() || method.isException()
        || JS_DefinePropertyValueStr(context, object, "clear", method.release(), 0) < 0)
        return JS_EXCEPTION;
    JS_SetOpaque(object, new std::shared_ptr<MapReadCache>(std::make_shared<MapReadCache>()));
    return object.release();
}

std::shared_ptr<MapReadCache> MapReadCache::of(JSValueConst object)
{
    const auto *cache = readCacheIn(object);
    return cache ? *cache : nullptr;
}

std::optional<PortableValue> MapReadCache::find(std::span<const PortableValue> call) const
{
    const QByteArray key = bytesOfPlainValues(call);
    const std::lock_guard lock(m_mutex);
    const auto found = m_results.constFind(key);
    return found == m_results.cend() ? std::nullopt : std::optional(*found);
}

void MapReadCache::add(std::span<const PortableValue> call, const PortableValue &result)
{
    // Messages can ask for any number of keys that the map lacks.
    constexpr qsizetype maxBytes = 2 << 20;
    constexpr qsizetype bytesPerEntry = 160;
    const QByteArray key = bytesOfPlainValues(call);
    const qsizetype resultSize = bytesOfPlainValues({&result, 1}).size();
    if (key.isEmpty() || resultSize == 0)
        return;

    const std::lock_guard lock(m_mutex);
    if (m_bytes > maxBytes) {
        m_results.clear();
        m_bytes = 0;
    }
    m_results.insert(key, result);
    m_bytes += key.size() + resultSize + bytesPerEntry;
}

void MapReadCache::clear()
{
    const std::lock_guard lock(m_mutex);
    m_results.clear();
    m_bytes = 0;
}

} // namespace millrace
