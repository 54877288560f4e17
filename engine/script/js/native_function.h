// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

#include <quickjs/quickjs.h>

namespace millrace {

/// A function to register. `length` is its number of declared arguments.
struct NativeFunction
{
    const char *name;
    JSCFunction *function;
    int length;
};
/// Defines each of `functions` as a property of `native`.
void addNatives(JSContext *context, JSValueConst native,
                const std::vector<NativeFunction> &functions);

} // namespace millrace
