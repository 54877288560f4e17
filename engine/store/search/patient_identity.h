// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// The first patient that a message names. Unknown parts are empty.
struct PatientIdentity
{
    QString name;
    QString identifier;
    bool hasOthers = false; ///< Whether the message names further patients.
    /// Whether `identifier` is a social security number or the like, for lack of another. It tells
    /// patients apart, but text() leaves it out.
    bool isConfidential = false;

    /// Returns the text of the Patient column, such as "Doe, Jane · 4711".
    QString text() const;
};

/// Reads the patient from HL7 v2 content, in ER7 or XML, from CDA, or from FHIR in JSON or XML.
/// Thread-safe.
PatientIdentity patientIn(const QByteArray &content);

} // namespace millrace
