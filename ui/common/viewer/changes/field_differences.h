// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares displayed texts field by field. An empty field equals a missing one.
/// The functions are thread-safe and cannot fail.

#include "engine/authoring/content/content_alignment.h"
#include "ui/common/viewer/text/field_map.h"
#include "ui/common/viewer/text/named_fields.h"

#include <QHash>

#include <array>
#include <map>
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

/// What has happened to all that a line contains.
enum class LineChange : char { None, Removed, Added, Moved };

/// The differences that one pane shows.
struct PaneMarks
{
    std::vector<TextRange> ranges; ///< Sorted.
    std::vector<LineChange> lines; ///< By line. Empty if no line has changed as a whole.
};

/// Finds the line of a position.
class LineIndex
{
public:
    explicit LineIndex(const QString &text);
    /// Lines count from 0.
    size_t lineOf(int position) const;

private:
    std::vector<int> m_breaks;
};

/// A part of the content of a pane. Panes count from 0.
struct PanePart
{
    size_t pane = 0;
    int part = -1; ///< -1 stands for none.
};

/// Knows what corresponds in the panes. Each is marked where it differs from the first, and the
/// first where it differs from the last that is comparable to it. Immutable.
class PaneComparison
{
public:
    explicit PaneComparison(const std::vector<ComparedText> &texts);

    /// The names and values are not masked.
    const NamedFields &fields(size_t pane) const { return *m_fields[pane]; }
    const PaneMarks &marks(size_t pane) const { return m_marks[pane]; }
    /// Returns whether both panes have fields, and in the same format.
    bool areComparable(size_t pane, size_t other) const;
    /// Returns the part that corresponds to `from` in `pane`, or -1.
    int counterpart(PanePart from, size_t pane) const;
    /// Like counterpart(), but falls back on the nearest earlier part that has one.
    int nearest(PanePart from, size_t pane) const;
    PanePart firstChange() const { return m_firstChange; }

private:
    void mark(const std::vector<ComparedText> &texts, size_t pane);

    std::vector<std::shared_ptr<const NamedFields>> m_fields; ///< Shared by equal texts.
    std::map<std::pair<const NamedFields *, const NamedFields *>, authoring::ContentAlignment>
        m_alignments;
    std::vector<PaneMarks> m_marks;
    PanePart m_firstChange;
};

} // namespace millrace::ui
