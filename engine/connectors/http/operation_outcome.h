// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace millrace {

/// Returns, as one line, the text of the first error in a FHIR OperationOutcome in JSON or XML.
/// Returns an empty string for any other `body`. The text may quote patient data. Thread-safe.
QString operationOutcomeReason(const QByteArray &body);

} // namespace millrace
