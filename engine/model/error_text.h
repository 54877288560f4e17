// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Shortens a stored error to one line for lists and the log, such as "Transformer error: no ward
/// for this patient". Text without an "ERROR MESSAGE:" label yields its first line. Thread-safe.
QString errorSummary(const QString &error);

/// Returns the start of an errorSummary() that names the stage and the exception class and quotes
/// nothing, such as "Transformer error: TypeError". It may be empty. Thread-safe.
QString errorCategory(const QString &summary);

} // namespace millrace
