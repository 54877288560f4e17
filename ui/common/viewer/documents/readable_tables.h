// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the parts of a content that are hard to read as text into tables. The functions are
/// thread-safe and cannot fail. Each `mask` hides patient data, and may be null.

#include "engine/authoring/content/dicom_view.h"
#include "engine/authoring/content/http_head.h"
#include "engine/datatype/fhir/validator.h"
#include "ui/common/viewer/text/field_map.h"

namespace millrace::ui {

class PatientMask;

/// A table of texts, whose rows may be nested.
struct ReadableTable
{
    struct Row
    {
        QStringList cells;
        int depth = 0;
        bool isAlarming = false;
    };
    QString name; ///< The object name of its view.
    QStringList headings;
    std::vector<Row> rows = {};
};

/// The result of checking a FHIR resource.
struct FhirCheck
{
    QString resourceType;
    std::vector<fhir::Problem> problems;

    /// Returns nothing unless `json` is a FHIR resource.
    static std::optional<FhirCheck> of(const QByteArray &json);
    /// Returns a few words, such as "FHIR Patient, 2 problems".
    QString summary() const;
};

/// Returns whether a text has a row for observationTable().
bool hasObservations(const FieldMap &fields);
/// Returns one row per OBX segment of `text`, which is shown as it is.
ReadableTable observationTable(const DisplayText &text, TextKind kind, const FieldMap &fields);
ReadableTable httpTable(const authoring::HttpHead &head, const PatientMask *mask);
ReadableTable fhirTable(const FhirCheck &check, const PatientMask *mask);
ReadableTable dicomTable(const Result<authoring::DicomListing> &listing, const PatientMask *mask);

} // namespace millrace::ui
