// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/field_map.h"

#include <algorithm>

namespace millrace::ui {

namespace {

bool inSameSegment(const FieldPath &a, const FieldPath &b)
{
    return a.occurrence == b.occurrence && a.segment == b.segment;
}

} // namespace

FieldMap::FieldMap(const DisplayText &text, const TextFormat &format)
{
    if (format.kind != TextKind::Hl7 && format.kind != TextKind::Xml)
        return;
    const OutlineSource source(text, format.kind);
    m_ranges = authoring::hl7Fields(source.bytes(), format);
    // Backward, so that the first run wins if XML interleaves the fields of several segments.
    for (size_t i = m_ranges.size(); i-- > 0;) {
        FieldRange &range = m_ranges[i];
        for (int *offset : {&range.start, &range.end, &range.outerStart, &range.outerEnd})
            *offset = source.positionOf(*offset);
        if (i == 0 || !inSameSegment(range.path, m_ranges[i - 1].path))
            m_segmentStarts.insert({range.path.segment, range.path.occurrence}, i);
    }
}

const FieldRange *FieldMap::at(int position) const
{
    const auto found = std::ranges::lower_bound(m_ranges, position, {}, &FieldRange::outerEnd);
    return found != m_ranges.end() && found->outerStart <= position ? &*found : nullptr;
}

const FieldRange *FieldMap::find(const FieldPath &path) const
{
    size_t i = m_segmentStarts.value({path.segment, path.occurrence}, m_ranges.size());
    for (; i < m_ranges.size() && inSameSegment(m_ranges[i].path, path); ++i) {
        if (m_ranges[i].path == path)
            return &m_ranges[i];
    }
    return nullptr;
}

} // namespace millrace::ui
