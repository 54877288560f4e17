// SPDX-License-Identifier: GPL-3.0-or-later
// Gives JavaScript's Date the time zone of a SimulatedClock. QuickJS has no setting for that: it
// asks localtime_r() for each offset. Changing the variable TZ would affect the deployed channels
// too, so the linker redirects that call here; see CMakeLists.txt.
#include "engine/base/wall_clock.h"

#include <ctime>

// NOLINTBEGIN(bugprone-reserved-identifier, readability-identifier-naming)
extern "C" std::tm *__real_localtime_r(const std::time_t *time, std::tm *fields);
extern "C" std::tm *__wrap_localtime_r(const std::time_t *time, std::tm *fields);

[[gnu::used]] std::tm *__wrap_localtime_r(const std::time_t *time, std::tm *fields)
{
    const QTimeZone zone = millrace::fixedTimeZone();
    if (!zone.isValid())
        return __real_localtime_r(time, fields);
    const int offset = zone.offsetFromUtc(QDateTime::fromSecsSinceEpoch(*time, Qt::UTC));
    const std::time_t local = *time + offset;
    std::tm *result = gmtime_r(&local, fields);
    fields->tm_gmtoff = offset;
    return result;
}
// NOLINTEND(bugprone-reserved-identifier, readability-identifier-naming)
