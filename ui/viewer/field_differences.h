// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares displayed texts field by field. An empty field equals a missing one.
/// The functions are thread-safe and cannot fail.

#include "ui/viewer/field_map.h"
#include "ui/viewer/named_fields.h"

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

/// The fields of a displayed text that differ from those of another one.
struct ChangedRanges
{
    std::vector<TextRange> ranges; ///< Sorted.
    QHash<QString, FieldRange> byName; ///< With positions in the display text.
};
/// Returns the changed fields of each of two displayed texts.
std::array<ChangedRanges, 2> changedRanges(const std::array<DisplayText, 2> &texts,
                                           const std::array<TextFormat, 2> &formats);

/// The text of one pane.
struct ComparedText
{
    DisplayText text; ///< An empty one takes no part.
    TextFormat format = {};
    bool isReply = false; ///< Its fields are found, but they are no changes of the message.
};

/// What comparePanes() has found in one pane.
struct ComparedPane
{
    NamedFields fields;
    std::vector<TextRange> differences = {}; ///< Sorted.
    std::optional<int> firstChange = {}; ///< The position of the same field in each pane.
};

/// Compares each text with the first, and the first with the last that is comparable to it.
std::vector<ComparedPane> comparePanes(const std::vector<ComparedText> &texts);

} // namespace millrace::ui
