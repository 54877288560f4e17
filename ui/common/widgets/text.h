// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Formats numbers and times for display. No operation can fail. Thread-safe.

#include "engine/base/ids.h"

#include <QString>

namespace millrace::ui {

/// Groups the digits with narrow no-break spaces: "12 040".
QString grouped(qint64 number);
/// Formats a size in units of 1024: "4.1 KB".
QString byteSize(qint64 bytes);
/// Formats an exact size: "1 byte", "4 200 bytes".
QString byteCount(qint64 bytes);
/// Formats a duration as "18 ms", or from ten seconds on in the largest whole unit: "9 min".
QString durationText(qint64 milliseconds);
/// Formats the time elapsed, such as "2 s" or "3 d". Returns a dash if `time` is 0.
QString age(Timestamp time, Timestamp now);
/// Formats the local time of day: "10:15:02.418".
QString clockTime(Timestamp time);
/// Formats the local date and time, followed by the UTC time.
QString dateAndTime(Timestamp time);
/// Appends a shortcut unless it is empty: "Deploy (F9)".
QString withKey(const QString &text, const QString &key);

} // namespace millrace::ui
