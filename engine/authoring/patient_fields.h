// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Knows where HL7 v2 messages identify a patient, for masking and de-identification. The functions
/// are thread-safe and cannot fail.

#include <QDate>
#include <QStringList>

#include <optional>

namespace millrace::authoring {

/// The kind of value in a field that identifies a patient or a related person.
enum class PatientData { Identifier, Name, Address, Phone, Date, Other };

/// Returns what a field holds, or nothing if it identifies nobody.
std::optional<PatientData> patientData(const QString &segment, int field);

/// Returns `date` in the formats that scripts commonly use, always in the same order.
QStringList dateSpellings(QDate date);

} // namespace millrace::authoring
