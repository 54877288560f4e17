// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/js/native_function.h"

#include "engine/script/native_guard.h"

namespace millrace {

void addNatives(JSContext *context, JSValueConst native,
                const std::vector<NativeFunction> &functions)
{
    for (const NativeFunction &f : functions)
        JS_DefinePropertyValueStr(context, native, f.name,
                                  js::newFunction(context, f.function, f.name, f.length),
                                  JS_PROP_C_W_E);
}

} // namespace millrace
