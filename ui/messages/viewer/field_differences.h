// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares HL7 v2 messages field by field, across ER7 and XML. An empty field equals a missing
/// one. The functions are thread-safe and cannot fail.

#include "ui/messages/viewer/field_map.h"

#include <QHash>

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

/// One input of differencesFromFirst().
struct ComparedText
{
    DisplayText text;
    TextKind kind = TextKind::Plain;
    std::shared_ptr<const FieldMap> fields; ///< Null excludes the text.
};
/// Returns each text's differences from the first. All are empty if the first has no fields.
std::vector<std::vector<TextRange>> differencesFromFirst(const std::vector<ComparedText> &texts);

} // namespace millrace::ui
