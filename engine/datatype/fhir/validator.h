// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Checks FHIR R4 resources in JSON (https://hl7.org/fhir/R4/json.html). See
/// docs/reference/fhir.md. The functions are thread-safe.

#include <QString>

#include <vector>

namespace millrace::fhir {

/// A place at which a resource violates the standard.
struct Problem
{
    QString path; ///< For example "Patient.name[0].family". Empty for the content as a whole.
    QString text; ///< May quote the start of the value.

    /// Returns the path, a colon and the text.
    QString sentence() const;
    bool operator==(const Problem &) const = default;
};

/// The most problems that validate() returns.
inline constexpr size_t maxProblems = 200;

/// Checks structure, cardinality, choice types, the formats of values, required value sets, and
/// the invariants of the data types and of Bundle. Those of other resources, profiles and
/// references are not checked. Malformed JSON is a Problem too.
std::vector<Problem> validate(QByteArrayView json);

/// Returns the `resourceType` of `json`, or an empty string unless it names a resource of R4.
QString resourceTypeOf(QByteArrayView json);

} // namespace millrace::fhir
