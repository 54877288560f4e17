// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QTimeZone>

namespace millrace {

/// Returns the time zone for a Java zone ID: an IANA name, "UTC", "GMT", "Z" or an offset such as
/// "GMT+02:00". Returns an invalid zone for an unknown name. Thread-safe.
QTimeZone zoneNamed(const QByteArray &name);

} // namespace millrace
