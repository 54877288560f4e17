// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes the numbers of forms, which can have a unit. The functions are thread-safe.

#include <QString>

#include <optional>

namespace millrace::ui {

/// What a stored number counts.
enum class Unit { Count, Bytes, Milliseconds, Seconds, Minutes, Hours, Days };

/// Reads a text such as "1.5 MB" or "2 min" as a number of `unit`, which is also that of a bare
/// number. Sizes are in powers of 1024. Returns nothing unless it is a whole number from 0 up.
std::optional<qint64> parseQuantity(const QString &text, Unit unit);
/// Returns `value` with the largest unit in which it is whole, such as "256 MB".
QString quantityText(qint64 value, Unit unit);

} // namespace millrace::ui
