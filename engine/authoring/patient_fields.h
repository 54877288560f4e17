// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells what the values of an HL7 v2 message can reveal. Mask and De-identify share this rule.

#include "engine/authoring/hl7_names.h"
#include "engine/model/message/outline.h"

#include <QDate>
#include <QStringList>

#include <span>
#include <vector>

namespace millrace::authoring {

/// What a value holds.
enum class FieldContent {
    Code, ///< Also a number or a time.
    CodeText, ///< The words that accompany a code, such as "Glucose".
    Label, ///< The name of a system or a place.
    Reference, ///< The number of a message, an order, a specimen or the like.
    FreeText, ///< Also anything of an unknown type, or that lacks the form of its type.
    Personal, ///< A part of a name, an address, a phone number or an identifier.
    PersonalDate,
    PersonalCode, ///< A code in a personal field, such as the assigning authority.
    Misplaced, ///< A value of a damaged segment, which can be anything.
};

/// A value of an HL7 v2 message that has no parts. It refers to the caller's data.
struct Hl7Value
{
    const FieldPath &path;
    QStringView text;
};

/// Returns what each of the `values` of a message holds. They must be in the order of the message,
/// whose version is `names`.
///
/// The data type of a position decides first. A field is personal if it has such a type in any
/// version of HL7, because senders keep using withdrawn fields and adopt new ones early.
///
/// One missing or extra separator moves a name into the place of a code, so the position is not
/// enough. Two further rules apply:
///
/// - A segment is damaged if another one is attached to it, or if it has personal fields and a
///   date or a set ID is none. Its values are Misplaced.
/// - Not all damage shows. So in and beside personal fields, a value is taken for a code only if
///   it cannot be mistaken for anything else, as with `F` or `2106-3^White^CDCREC`.
///
/// Thread-safe; cannot fail.
std::vector<FieldContent> classifyValues(const Hl7Names &names, std::span<const Hl7Value> values);

/// Like classifyValues(), for the `values` of one field whose message is not at hand, as in a
/// column. Its segment may be damaged, so the last of those rules applies to every field but those
/// that say what the message is and who has sent it.
std::vector<FieldContent> classifyLoneField(std::span<const Hl7Value> values);

/// Returns whether `name` is that of a Z segment, or of a segment in any version. Thread-safe.
bool isSegmentName(const QString &name);

/// Returns whether a field identifies a person. Thread-safe.
bool isPersonalField(const QString &segment, int field);

/// Returns `date` in the formats that scripts commonly use, always in the same order.
QStringList dateSpellings(QDate date);

} // namespace millrace::authoring
