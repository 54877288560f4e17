// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the message structures of HL7 v2 say about templates and samples. Messages are in ER7.
/// Thread-safe.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"
#include "engine/model/matching/hl7_repetition.h"

namespace millrace::authoring::mapping {

/// Returns the versions that have structures, oldest first.
QStringList hl7Versions();
/// Returns the sorted message types of `version`, such as "ORU^R01", or none if that is unknown.
QStringList hl7MessageTypes(const QString &version);
/// Returns a message of one of those types with an MSH and the required segments, all empty.
QByteArray emptyHl7Message(const QString &version, const QString &type);

/// Returns the type and version in the MSH, such as "ORU^R01 2.5.1", or an empty string if HL7 does
/// not define them.
QString hl7TypeOf(const QByteArray &message);
/// Returns the names of the segments in `message`.
QStringList hl7SegmentsOf(const QByteArray &message);

/// Returns the Format::structure for the type in the MSH, or an empty string if there is none.
QString hl7StructureOf(const QByteArray &message);
/// Returns the groups that an empty Format::structure stands for, unless a message has a specimen
/// before its first order. Then the orders belong to the specimens.
QString commonHl7Structure();

using millrace::hl7SegmentMayRepeat;
/// Returns the path of each of the `segments` of a message, such as OBR[1]/OBX[0] for the first
/// result of the second order.
std::vector<Path> hl7SegmentPaths(const QString &structure, const QStringList &segments);

/// How a message differs from the structure of its type.
struct SegmentProblems
{
    QStringList missing; ///< Required segments.
    QStringList misplaced; ///< Segments for which the structure has a place, but elsewhere.
};
/// Finds none if hl7TypeOf() is empty.
SegmentProblems checkHl7Segments(const QByteArray &message);

} // namespace millrace::authoring::mapping
