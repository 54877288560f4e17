// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// The first patient that a message names. Unknown parts are empty.
struct PatientIdentity
{
    QString name;
    QString identifier; ///< The first one, which stays the same when a sender adds others.
    bool hasOthers = false; ///< Whether the message names further patients.
    /// The first that is not a social security number or the like.
    QString shownIdentifier = {};

    /// Returns the text of the Patient column, such as "Doe, Jane · 4711".
    QString text() const;
};

/// Reads the patient from HL7 v2 content, in ER7 or XML, from CDA, or from FHIR in JSON or XML.
/// Thread-safe.
PatientIdentity patientIn(const QByteArray &content);

} // namespace millrace
