// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

/// The attributes that identify an alert in the event "Alert Dispatched".
namespace millrace::AlertAttribute {

inline constexpr QLatin1String name{"alertName"};
inline constexpr QLatin1String subject{"subject"};
inline constexpr QLatin1String protocol{"protocol"};
/// The value of `protocol` that asks each window on the workspace to show a notification.
inline constexpr QLatin1String desktopProtocol{"Desktop"};

} // namespace millrace::AlertAttribute
