// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes the awkward cases of a step: copies of a sample, each with one change to a field that the
/// step reads. The functions are thread-safe and cannot fail. See docs/reference/preview.md.

#include "engine/authoring/samples/read_fields.h"
#include "engine/model/config/channel_config.h"

namespace millrace::authoring {

/// A message to try a step on. A plain value.
struct StepCase
{
    enum class Kind {
        Sample, ///< Nothing is changed.
        Filled, ///< The field was empty or missing.
        Matching, ///< It has a value that a condition looks for.
        Other, ///< It has none of those.
        Below, ///< It is less than the value that a condition compares it with.
        Equal,
        Above,
        Empty,
        Absent,
        Repeated,
        RepeatedSegment,
        Null,
        Parts,
        Escaped,
        WithTime,
        WithoutSeconds,
        WithoutTime,
        OnlyYear,
        Unlisted,
        NoNumber,
    };

    Kind kind = Kind::Sample;
    QString field; ///< Such as "PID-3.1". Outside HL7 and X12, a name may be data.
    QString segment; ///< That of the field, in HL7 and X12.
    QStringList values; ///< Those that the field has in `message`. None if it is missing.
    QByteArray message;

    /// Returns a translated name without the field, such as "Two that differ" or "No PV1".
    QString label() const;
    /// Returns whether label() says enough even among the cases of other fields.
    bool isAboutSegment() const { return kind == Kind::Absent && !segment.isEmpty(); }
};

/// What a step reads, and in which form. A plain value.
struct CaseSubject
{
    /// The fields after these are not varied.
    static constexpr size_t maxFields = 12;
    /// A larger message has no cases, because each is a copy of it.
    static constexpr qsizetype maxBytes = 256 << 10;

    std::vector<ReadField> fields;
    DataTypeConfig type;
    mapping::Table formats; ///< Its rows are not used.
};

/// Returns `message` itself, followed by the cases of each field. No two have the same message.
/// There are none if `message` has no fields that can be varied, or the step reads none.
std::vector<StepCase> stepCases(const CaseSubject &subject, const QByteArray &message);

/// Returns the values that the first field of `subject` has in `message`.
QStringList firstFieldValues(const CaseSubject &subject, const QByteArray &message);

} // namespace millrace::authoring
