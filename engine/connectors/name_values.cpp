// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/name_values.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/model/values/live_object.h"
#include "engine/model/values/multi_map.h"
#include "engine/model/values/script_array.h"
#include "engine/model/values/stored_object.h"

#include <algorithm>

namespace millrace {

namespace {

const ValueObject *membersOfMap(const Value &value)
{
    if (const StoredObject *stored = StoredObject::in(value))
        return membersOfMap(stored->content());
    if (const LiveObject *live = LiveObject::in(value))
        return membersOfMap(live->data());
    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>())
        return object->get();
    if (const MultiMap *map = MultiMap::in(value))
        return membersOfMap(map->entries());
    const auto *script = value.get<std::shared_ptr<const ScriptObject>>();
    const auto *record = script ? dynamic_cast<const ScriptRecord *>(script->get()) : nullptr;
    return record ? membersOfMap(record->members()) : nullptr;
}

const ValueList *itemsOfList(const Value &value)
{
    const auto *script = value.get<std::shared_ptr<const ScriptObject>>();
    const auto *array = script ? dynamic_cast<const ScriptArray *>(script->get()) : nullptr;
    return array ? array->items().list() : value.list();
}

} // namespace

HttpHeaders nameValues(const PropertyTree *table)
{
    HttpHeaders pairs;
    if (!table)
        return pairs;
    for (const PropertyTree &entry : table->children) {
        if (entry.children.size() != 2)
            continue;
        const PropertyTree &values = entry.children[1];
        if (values.children.empty() && values.name != "list" && values.name != "null")
            pairs.emplace_back(entry.children[0].text, values.text);
        for (const PropertyTree &value : values.children)
            pairs.emplace_back(entry.children[0].text, value.text);
    }
    return pairs;
}

HttpHeaders nameValues(const Value &map)
{
    HttpHeaders pairs;
    const ValueObject *members = membersOfMap(map);
    if (!members)
        return pairs;
    for (const auto &[name, member] : *members) {
        const ValueList *items = itemsOfList(member);
        for (const Value &item : items ? *items : ValueList(1, member)) {
            if (!item.isNull())
                pairs.emplace_back(name.toUtf8(), item.toText().toUtf8());
        }
    }
    return pairs;
}

Result<HttpHeaders> nameValues(const ConnectorContext &context, const OutgoingMessage &message,
                               const TableKeys &keys)
{
    const PropertyTree &properties = *message.properties;
    if (!properties.flag(keys.usesVariable, false))
        return nameValues(properties.find(keys.table));

    const QString name = properties.trimmed(keys.variable);
    const Value map = context.variable(*message.message, name);
    const QString table = QString::fromLatin1(keys.table);
    // A script may set the variable only for some messages.
    const bool isUnset = map.isNull() || (!membersOfMap(map) && map.toText().isEmpty());
    if (isUnset && !name.isEmpty()) {
        Log::warning("connector", u"The %1 variable is not set"_s.arg(table),
                     {{"channel", context.channelName()},
                      {"message", QString::number(message.message->messageId)}});
    } else if (!isUnset && !membersOfMap(map)) {
        RETURN_IF_ERROR(message.warn(diagnostic("variable-not-a-map"_code, {table})));
    }
    return nameValues(map);
}

Result<void> checkHeaders(const HttpHeaders &headers, HeaderOrigin origin)
{
    // Values from a variable bypass the checks of templates.
    const bool isFromVariable = origin == HeaderOrigin::Variable;
    const auto isForbidden = [](char c) { return (uchar(c) < ' ' && c != '\t') || c == '\x7f'; };
    for (const auto &header : headers) {
        if (!isHttpToken(header.first))
            return Error{ErrorCode::Invalid, u"a header name is empty or has invalid characters"_s};
        if (isFromVariable && std::ranges::any_of(header.second.trimmed(), isForbidden))
            return Error{ErrorCode::Invalid, u"a header value contains a control character"_s};
    }
    return {};
}

Result<HttpHeaders> outgoingHeaders(const ConnectorContext &context, const OutgoingMessage &message,
                                    const TableKeys &keys)
{
    ASSIGN_OR_RETURN(HttpHeaders headers, nameValues(context, message, keys));
    const bool isFromVariable = message.properties->flag(keys.usesVariable, false);
    RETURN_IF_ERROR(
        checkHeaders(headers, isFromVariable ? HeaderOrigin::Variable : HeaderOrigin::Table));
    return headers;
}

bool isTableUnset(const ConnectorContext &context, const OutgoingMessage &message,
                  const TableKeys &keys)
{
    const PropertyTree &properties = *message.properties;
    return properties.flag(keys.usesVariable, false)
        && context.variable(*message.message, properties.trimmed(keys.variable)).isNull();
}

} // namespace millrace
