// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Implements the `__e4x` functions that the rewriter substitutes for E4X syntax; installE4x()
/// lists them. They report errors as JavaScript exceptions. Internal to the E4X runtime and used on
/// its thread.

#include "engine/script/e4x/e4x_state.h"

namespace millrace::e4x {

/// Defines `__e4x` and isXMLName() on `global`.
void defineOperators(JSContext *ctx, JSValueConst global);

/// Returns `a == b`, by E4X rules if either is XML, a QName or a Namespace. A failed conversion
/// counts as unequal.
bool xmlEquals(JSContext *ctx, JSValueConst a, JSValueConst b);

} // namespace millrace::e4x
