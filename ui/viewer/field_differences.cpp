// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/viewer/field_differences.h"
#include "engine/authoring/content/field_comparison.h"

#include <span>

namespace millrace::ui {

std::array<ChangedRanges, 2> changedRanges(const std::array<DisplayText, 2> &texts,
                                           const std::array<TextFormat, 2> &formats)
{
    const std::array sources{OutlineSource(texts[0], formats[0].kind),
                             OutlineSource(texts[1], formats[1].kind)};
    const auto before = authoring::contentFields(sources[0].bytes(), formats[0]);
    const auto after = authoring::contentFields(sources[1].bytes(), formats[1]);
    std::array<ChangedRanges, 2> changed;
    for (const authoring::FieldChange &change : authoring::changedFields(before, after)) {
        for (const size_t side : {0u, 1u}) {
            const authoring::ContentField *field = side == 0 ? change.before : change.after;
            if (!field)
                continue;
            FieldRange range = field->range;
            range.start = sources[side].positionOf(range.start);
            range.end = sources[side].positionOf(range.end);
            changed[side].ranges.push_back({range.start, range.end});
            changed[side].byName.insert(field->name(), range);
        }
    }
    for (ChangedRanges &side : changed)
        std::ranges::sort(side.ranges, {}, &TextRange::start);
    return changed;
}

std::vector<ComparedPane> comparePanes(const std::vector<ComparedText> &texts)
{
    std::vector<ComparedPane> panes;
    for (const ComparedText &each : texts)
        panes.push_back({NamedFields(each.text, each.format)});
    if (panes.empty() || panes.front().fields.all().empty())
        return panes;
    ComparedPane &first = panes.front();
    const NamedFields *owner = nullptr;
    const NamedFields::Field *firstChange = nullptr;
    for (size_t at = 1; at < panes.size(); ++at) {
        ComparedPane &pane = panes[at];
        if (texts[at].isReply || pane.fields.all().empty()
            || !pane.fields.isComparableTo(first.fields))
            continue;
        const auto changes = authoring::changedFields(first.fields.all(), pane.fields.all());
        first.differences.clear();
        for (const auto &[before, after] : changes) {
            if (before)
                first.differences.push_back({before->range.start, before->range.end});
            if (after)
                pane.differences.push_back({after->range.start, after->range.end});
        }
        if (!changes.empty()) {
            owner = changes.front().after ? &pane.fields : &first.fields;
            firstChange = changes.front().after ? changes.front().after : changes.front().before;
        }
    }
    for (size_t at = 0; at < panes.size(); ++at) {
        if (texts[at].isReply)
            continue;
        ComparedPane &pane = panes[at];
        std::ranges::sort(pane.differences, {}, &TextRange::start);
        if (const auto *field = owner ? pane.fields.counterpart(*owner, *firstChange) : nullptr)
            pane.firstChange = field->range.start;
    }
    return panes;
}

} // namespace millrace::ui
