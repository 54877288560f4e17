// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/unshared_data.h"

#include "engine/model/values/live_object.h"
#include "engine/model/values/script_array.h"
#include "engine/script/e4x/e4x_runtime.h"

#include <algorithm>

namespace millrace {

Value unsharedValue(const Value &value)
{
    if (const ValueList *list = value.list()) {
        ValueList items;
        std::ranges::transform(*list, std::back_inserter(items), unsharedValue);
        return items;
    }
    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>()) {
        ValueObject members;
        for (const auto &[name, member] : **object)
            members.emplace_back(name, unsharedValue(member));
        return members;
    }

    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    if (!object)
        return value;
    if (const LiveObject *live = LiveObject::in(value))
        return unsharedValue(live->data());

    using Object = std::shared_ptr<const ScriptObject>;
    if (const auto *array = dynamic_cast<const ScriptArray *>(object->get()))
        return Object(std::make_shared<ScriptArray>(*unsharedValue(array->items()).list(),
                                                    array->wholeNumbers()));
    if (const auto *record = dynamic_cast<const ScriptRecord *>(object->get()))
        return Object(std::make_shared<ScriptRecord>(
            **unsharedValue(record->members()).get<std::shared_ptr<const ValueObject>>(),
            record->wholeNumbers()));
    return e4x::isXmlObject(**object) ? Value(value.toText()) : value;
}

ValueMap unsharedData(const ValueMap &map)
{
    ValueMap data = map;
    for (Value &value : data)
        value = unsharedValue(value);
    return data;
}

} // namespace millrace
