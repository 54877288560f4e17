// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/unshared_data.h"

#include "engine/model/live_object.h"
#include "engine/model/script_array.h"
#include "engine/script/e4x/e4x_runtime.h"

#include <algorithm>

namespace millrace {

namespace {

Value unshared(const Value &value)
{
    if (const ValueList *list = value.list()) {
        ValueList items;
        std::ranges::transform(*list, std::back_inserter(items), unshared);
        return items;
    }
    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>()) {
        ValueObject members;
        for (const auto &[name, member] : **object)
            members.emplace_back(name, unshared(member));
        return members;
    }

    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    if (!object)
        return value;
    if (const LiveObject *live = LiveObject::in(value))
        return unshared(live->data());

    using Object = std::shared_ptr<const ScriptObject>;
    if (const auto *array = dynamic_cast<const ScriptArray *>(object->get()))
        return Object(
            std::make_shared<ScriptArray>(*unshared(array->items()).list(), array->wholeNumbers()));
    if (const auto *record = dynamic_cast<const ScriptRecord *>(object->get()))
        return Object(std::make_shared<ScriptRecord>(
            **unshared(record->members()).get<std::shared_ptr<const ValueObject>>(),
            record->wholeNumbers()));
    return e4x::isXmlObject(**object) ? Value(value.toText()) : value;
}

} // namespace

ValueMap unsharedData(const ValueMap &map)
{
    ValueMap data = map;
    for (Value &value : data)
        value = unshared(value);
    return data;
}

} // namespace millrace
