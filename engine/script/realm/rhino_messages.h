// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Returns OIE's wording for an error message of QuickJS or the E4X runtime, or `message` if none
/// is known. Scripts see this wording, because they test it and pass it on to other systems.
/// Thread-safe.
QString rhinoMessage(const QString &message);

} // namespace millrace
