// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/viewer/text/display_text.h"

#include <QHash>

namespace millrace::ui {

/// An index of the HL7 v2 values in a DisplayText, by position and by path. ER7 and XML give the
/// same paths, so a field selected in one pane can be found in the others.
///
/// Ranges are positions in the display text. Malformed content gives the fields that can be
/// recognized, and other formats give none. Immutable, and usable from any thread.
class FieldMap
{
public:
    FieldMap() = default;
    FieldMap(const DisplayText &text, const TextFormat &format);

    /// Returns the field that contains or ends at `position`, or null.
    const FieldRange *at(int position) const;
    /// Returns the field at `path`, or null.
    const FieldRange *find(const FieldPath &path) const;
    /// Returns all fields in text order.
    const std::vector<FieldRange> &ranges() const { return m_ranges; }

private:
    std::vector<FieldRange> m_ranges;
    QHash<std::pair<QString, int>, size_t> m_segmentStarts; ///< By name and occurrence.
};

} // namespace millrace::ui
