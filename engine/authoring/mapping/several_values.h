// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a row does if its source has several values. This decides what is known beforehand, and
/// MappingTable.choose() in functions.js does the rest. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// What HL7 says about the values of a field.
enum class ValueType {
    Text, ///< Its repetitions are lines.
    Value, ///< Any other known type.
    ByResultType, ///< OBX-2 decides.
    Unknown,
};

/// Returns the type of the field, or the part of one, at `path`.
ValueType valueTypeOf(const Path &path, Format::Kind kind);

/// Returns whether `path` leads into an HL7 field without an index that may repeat or is unknown.
bool keepsRepetitionsApart(const Path &path, Format::Kind kind);

/// Returns whether Source::pick applies to `source`, which is one of those of `assignment`.
bool takesPick(const Source &source, const Assignment &assignment, const Table &table);

/// Returns whether HL7 allows only one value without parts at `path`, as in PID-7.
bool isSingleValue(const Path &path, Format::Kind kind);

/// The result of keptPartLevels() for a variable or JavaScript, which takes any parts as one text.
inline constexpr int anyPartLevels = 3;

/// Returns how many levels of an HL7 value's parts `assignment` can take: 2 for components and
/// subcomponents, 1 for only the latter, or 0.
int keptPartLevels(const Assignment &assignment, const Table &table);

/// What Source::Pick::Usual means for a source. Except for Lines, segments that differ fail.
enum class UsualPick {
    Only, ///< As Source::Pick::Only.
    FirstRepetition, ///< The first name, address or phone number that is not empty.
    Repetitions, ///< All of them, because the target can repeat.
    Lines, ///< All lines of a text.
    ByResultType, ///< Lines if OBX-2 says that the result is text, and otherwise Only.
};

/// Returns that meaning for `source`, which is one of those of `assignment`.
UsualPick usualPickOf(const Source &source, const Assignment &assignment, const Table &table);

/// Returns the component that tells which repetition of a phone number has a value for the HL7
/// `field`, such as the local number for an area code. Returns an empty string if any part does.
QString leadingComponentOf(const Path &field);

/// Returns the whole path of the field that `qualifier` compares to select the items of `field`.
Path qualifierField(const Path &field, const Qualifier &qualifier);
/// Likewise, for the qualifier of `source`.
Path qualifierField(const Source &source);
/// Returns the qualifier that selects the items of `field` in which `key` is `value`.
Qualifier qualifierFor(const Path &field, const Path &key, const QString &value);
/// Returns a qualifier with the test of `like` that selects the items of `field` by `key`.
Qualifier qualifierFor(const Path &field, const Path &key, Qualifier like);

} // namespace millrace::authoring::mapping
