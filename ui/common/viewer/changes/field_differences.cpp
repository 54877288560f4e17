// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/changes/field_differences.h"

#include <span>

namespace millrace::ui {

namespace {

using authoring::ContentAlignment;
using authoring::ContentPart;
using authoring::ContentStructure;
using authoring::PartChange;

// Sorts `ranges`, and joins those that overlap, such as a moved element and a change inside it.
void joinRanges(std::vector<TextRange> &ranges)
{
    std::ranges::sort(ranges, {}, &TextRange::start);
    std::vector<TextRange> apart;
    for (const TextRange &range : ranges) {
        if (!apart.empty() && range.start < apart.back().end)
            apart.back().end = std::max(apart.back().end, range.end);
        else
            apart.push_back(range);
    }
    ranges = std::move(apart);
}

// Collects the marks of one side of a comparison.
class PaneMarker
{
public:
    PaneMarker(const DisplayText &text, const NamedFields &fields)
        : m_text(text), m_fields(fields), m_lines(text.text)
    {}

    void add(int index, LineChange change)
    {
        if (index < 0)
            return;

        const ContentPart &part = m_fields.structure().part(index);
        const size_t first = m_lines.lineOf(part.start);
        const size_t last = m_lines.lineOf(part.end);
        const std::vector<NamedFields::Field> &all = m_fields.all();
        const auto next = size_t(part.lastField + 1);
        const bool sharesLine = (part.firstField > 0
                                 && m_lines.lineOf(all[size_t(part.firstField - 1)].range.start)
                                     == first)
            || (next < all.size() && m_lines.lineOf(all[next].range.start) == last);
        // Only in JSON does a value take its name with it.
        const bool leavesMarkup = part.isValue() && m_fields.kind() != TextKind::Json;
        if (change == LineChange::None || sharesLine || leavesMarkup)
            return m_marks.ranges.push_back({part.start, part.end});

        m_marks.lines.resize(m_text.ends.size());
        std::ranges::fill(std::span(m_marks.lines).subspan(first, last - first + 1), change);
    }

    PaneMarks take()
    {
        joinRanges(m_marks.ranges);
        return std::move(m_marks);
    }

private:
    const DisplayText &m_text;
    const NamedFields &m_fields;
    const LineIndex m_lines;
    PaneMarks m_marks;
};

// Leaves out what follows the last equal value if a text is cut, because the cut may be its cause.
std::vector<PartChange> changesBeforeCut(const ContentAlignment &alignment,
                                         const ContentStructure &before,
                                         const ContentStructure &after)
{
    int last = int(before.parts.size()) - 1;
    while (last > 0
           && (before.valueOf(last).isEmpty()
               || before.valueOf(last) != after.valueOf(alignment.later(last))))
        --last;

    std::vector<PartChange> changes = alignment.changes();
    std::erase_if(changes, [&](const PartChange &change) {
        return change.before > last || change.after > alignment.later(last);
    });
    return changes;
}

} // namespace

std::array<ChangedRanges, 2> changedRanges(const std::array<DisplayText, 2> &texts,
                                           const std::array<TextFormat, 2> &formats)
{
    std::vector<OutlineSource> sources;
    std::array<ContentStructure, 2> contents;
    for (const size_t side : {0u, 1u}) {
        using enum authoring::ContentExtent;
        DisplayText text = texts[side];
        if (!text.unmasked.isEmpty())
            text.text = text.unmasked;
        sources.emplace_back(text, formats[side].kind);
        contents[side] = authoring::contentStructure(sources[side].bytes(), formats[side],
                                                     text.isCut ? Start : Whole);
    }

    if (contents[0].isLines != contents[1].isLines) {
        for (const size_t side : {0u, 1u})
            contents[side] = authoring::contentStructure(sources[side].bytes(), TextKind::Plain);
    }

    const ContentAlignment alignment(contents[0], contents[1], authoring::ReplacedItems::ByValue);
    const bool isCut = texts[0].isCut || texts[1].isCut;
    std::array<ChangedRanges, 2> changed;
    const auto add = [&](size_t side, int part, const QString &name) {
        if (part < 0)
            return;
        FieldRange range = contents[side].part(part).isValue() ? contents[side].fieldOf(part).range
                                                               : FieldRange();
        range.start = sources[side].positionOf(contents[side].part(part).start);
        range.end = sources[side].positionOf(contents[side].part(part).end);
        changed[side].ranges.push_back({range.start, range.end});
        changed[side].byName.insert(name, range);
    };
    for (const PartChange &change :
         isCut ? changesBeforeCut(alignment, contents[0], contents[1]) : alignment.changes()) {
        const QString name = authoring::nameOfChange(change, contents[0], contents[1]);
        for (const auto &[before, after] : change.pairs()) {
            add(0, before, name);
            add(1, after, name);
        }
    }

    for (ChangedRanges &side : changed)
        joinRanges(side.ranges);
    return changed;
}

LineIndex::LineIndex(const QString &text)
{
    for (qsizetype at = text.indexOf(u'\n'); at >= 0; at = text.indexOf(u'\n', at + 1))
        m_breaks.push_back(int(at));
}

size_t LineIndex::lineOf(int position) const
{
    return size_t(std::ranges::lower_bound(m_breaks, position) - m_breaks.begin());
}

PaneComparison::PaneComparison(const std::vector<ComparedText> &texts) : m_marks(texts.size())
{
    for (const ComparedText &each : texts) {
        const auto same = std::ranges::find_if(texts, [&each](const ComparedText &other) {
            return other.text.text == each.text.text && other.text.unmasked == each.text.unmasked
                && other.format.kind == each.format.kind;
        });
        m_fields.push_back(&*same == &each ? std::make_shared<const NamedFields>(
                                                 NamedFields::unmasked(each.text, each.format))
                                           : m_fields[size_t(same - texts.begin())]);
    }

    for (size_t pane = 1; pane < texts.size(); ++pane) {
        for (size_t earlier = 0; earlier < pane; ++earlier) {
            if (areComparable(earlier, pane))
                m_alignments.try_emplace({&fields(earlier), &fields(pane)},
                                         fields(earlier).structure(), fields(pane).structure());
        }
        if (!texts[pane].isReply && areComparable(0, pane))
            mark(texts, pane);
    }
}

void PaneComparison::mark(const std::vector<ComparedText> &texts, size_t pane)
{
    const ContentAlignment &alignment = m_alignments.at({&fields(0), &fields(pane)});
    const std::vector<PartChange> changes = texts[0].text.isCut || texts[pane].text.isCut
        ? changesBeforeCut(alignment, fields(0).structure(), fields(pane).structure())
        : alignment.changes();

    PaneMarker first(texts[0].text, fields(0));
    PaneMarker own(texts[pane].text, fields(pane));
    for (const PartChange &change : changes) {
        const LineChange ofBoth = change.kind == PartChange::Kind::Moved ? LineChange::Moved
                                                                         : LineChange::None;
        for (const auto &[before, after] : change.pairs()) {
            first.add(before, after < 0 ? LineChange::Removed : ofBoth);
            own.add(after, before < 0 ? LineChange::Added : ofBoth);
        }
    }
    m_marks[0] = first.take();
    m_marks[pane] = own.take();

    if (!changes.empty())
        m_firstChange = changes[0].after < 0 ? PanePart{0, changes[0].before}
                                             : PanePart{pane, changes[0].after};
}

bool PaneComparison::areComparable(size_t pane, size_t other) const
{
    return !fields(pane).all().empty() && !fields(other).all().empty()
        && fields(pane).isComparableTo(fields(other));
}

int PaneComparison::counterpart(PanePart from, size_t pane) const
{
    if (from.pane == pane)
        return from.part;

    const auto found = m_alignments.find(
        {&fields(std::min(from.pane, pane)), &fields(std::max(from.pane, pane))});
    if (found == m_alignments.end())
        return -1;
    return from.pane < pane ? found->second.later(from.part) : found->second.earlier(from.part);
}

int PaneComparison::nearest(PanePart from, size_t pane) const
{
    if (!areComparable(from.pane, pane))
        return -1;

    for (int part = from.part; part > 0; --part) {
        const int found = counterpart({from.pane, part}, pane);
        if (found >= 0)
            return found;
    }
    return -1;
}

} // namespace millrace::ui
