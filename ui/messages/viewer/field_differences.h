// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares displayed texts field by field. An empty field equals a missing one.
/// The functions are thread-safe and cannot fail.

#include "ui/messages/viewer/field_map.h"

#include <QHash>

#include <array>
#include <memory>
#include <vector>

namespace millrace::ui {

/// A half-open range of a DisplayText.
struct TextRange
{
    int start = 0;
    int end = 0;

    bool operator==(const TextRange &) const = default;
};

/// The non-empty values of a message.
using FieldValues = QHash<FieldPath, QString>;
/// Returns the decoded values of `fields`, which must have been built from `text`.
FieldValues fieldValues(const DisplayText &text, TextKind kind, const FieldMap &fields);
/// Returns the sorted ranges of the fields in `text` whose values differ from `reference`.
std::vector<TextRange> fieldDifferences(const FieldValues &reference, const DisplayText &text,
                                        TextKind kind, const FieldMap &fields);

/// The fields of a displayed text that differ from those of another one.
struct ChangedRanges
{
    std::vector<TextRange> ranges; ///< Sorted.
    QHash<QString, FieldRange> byName; ///< With positions in the display text.
};
/// Returns the changed fields of each of two displayed texts.
std::array<ChangedRanges, 2> changedRanges(const std::array<DisplayText, 2> &texts,
                                           const std::array<TextFormat, 2> &formats);

/// One input of differencesFromFirst().
struct ComparedText
{
    DisplayText text;
    TextFormat format = {};
    std::shared_ptr<const FieldMap> fields; ///< Null excludes the text.
};
/// Returns each text's differences from the first. HL7 v2 is compared across ER7 and XML,
/// and any other format only with itself.
std::vector<std::vector<TextRange>> differencesFromFirst(const std::vector<ComparedText> &texts);

} // namespace millrace::ui
