// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the patients of a message: from HL7 v2 in ER7 or XML, CDA, FHIR in JSON or XML, X12 and
/// DICOM. Relatives and doctors are not patients. The functions are thread-safe and cannot fail.

#include "engine/model/matching/patient_search.h"

namespace millrace {

/// Returns each patient that has a name or an identifier. `dataType` is that of the stored content.
std::vector<Patient> patientsIn(const QByteArray &content, const QString &dataType);
/// Returns the text of the Patient column, such as "Doe, Jane · 4711". Of several patients, it
/// names the first that matches one of the `patient:` terms `searched`, or else the first.
QString patientCellText(const QByteArray &content, const QString &dataType,
                        const QStringList &searched = {});
/// Returns the first identifier of the first patient that is not confidential, which stays the same
/// when a sender adds others. It is empty for X12 and DICOM, where one claim or image does not
/// replace another.
QString firstPatientIdentifier(const QByteArray &content);

} // namespace millrace
