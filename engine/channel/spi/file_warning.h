// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A file name can identify a patient, so a warning that names one is logged without it.

#include <QString>

namespace millrace {

/// Separates a warning from the name of the file that it is about.
inline constexpr QLatin1String warningFileLabel(" File: ");

/// Returns the part of `warning` that may be logged.
inline QString withoutFileName(const QString &warning)
{
    return warning.section(warningFileLabel, 0, 0);
}

} // namespace millrace
