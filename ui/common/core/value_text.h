// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Formats map values for display. The functions are thread-safe and accept every Value.

#include "engine/model/values/value.h"

namespace millrace::ui {

/// Returns the type's name as script authors know it, such as "Integer" or "List".
QString valueTypeLabel(const Value &value);
/// Returns `value` as text. Bytes appear as truncated hex, dates in local time, and responses with
/// their status.
QString valueText(const Value &value);

} // namespace millrace::ui
