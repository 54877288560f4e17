// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A file name or control ID can identify a patient, so a warning is logged without it.

#include "engine/model/duplicate_warning.h"

#include <QString>

namespace millrace {

/// Separates a warning from the name of the file that it is about.
inline constexpr QLatin1String warningFileLabel(" File: ");
/// Separates a warning from the control ID of the message that it is about.
inline constexpr QLatin1String warningControlIdLabel(" Control ID: ");

/// Begins a warning about what an earlier attempt has done to a file.
inline constexpr QLatin1String interruptedWriteWarning("An interrupted write ");
/// Begins the warning that a message takes the place of another one's file.
inline constexpr QLatin1String replacedFileWarning("The message replaces a file ");

/// Returns whether `warning` stays true when the message is rendered and sent again.
inline bool outlastsAttempt(const QString &warning)
{
    return warning.startsWith(interruptedWriteWarning) || warning.startsWith(replacedFileWarning)
        || warning.startsWith(duplicateWarningLeadIn);
}

/// Returns the part of `warning` that may be logged.
inline QString withoutIdentifier(const QString &warning)
{
    return warning.section(warningFileLabel, 0, 0).section(warningControlIdLabel, 0, 0);
}

} // namespace millrace
