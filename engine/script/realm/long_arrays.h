// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <quickjs/quickjs.h>

namespace millrace {

/// Makes the methods of arrays observe a halt and the time limits. QuickJS does not check for
/// those while it steps through the holes of an array, and `a[4e9] = 1` makes billions of them.
/// Call it before any script can keep a reference to a method. Returns false if memory runs out.
bool guardLongArrays(JSContext *context);

} // namespace millrace
