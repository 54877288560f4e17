// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

/// The attributes that identify an alert in the event "Alert Dispatched".
namespace millrace::AlertAttribute {

inline constexpr QLatin1String name{"alertName"};
inline constexpr QLatin1String subject{"subject"};

} // namespace millrace::AlertAttribute
