// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Parses the dates and times of the message filter, in local time. The functions are thread-safe.

#include "engine/base/ids.h"

#include <QDateTime>
#include <QString>

#include <optional>

namespace millrace {

/// The half-open interval that an expression covers, such as a whole day or minute. For an instant
/// such as "2h", `end` equals `start`.
struct FilterTimeSpan
{
    Timestamp start = 0;
    Timestamp end = 0;

    bool operator==(const FilterTimeSpan &) const = default;
};

/// Parses today, yesterday, now, 2026, 2026-11, 2026-11-30, "2026-11-30 10:15", a time of today
/// (10:15, 10:15:30.250), or a duration before `now` (30s, 15m, 2h, 7d, 4w). Returns nullopt for
/// anything else.
std::optional<FilterTimeSpan> readTimeSpan(const QString &text, const QDateTime &now);
/// Returns examples of the accepted forms, for error messages.
QString timeSpanExamples();

} // namespace millrace
