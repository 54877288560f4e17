// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/field_ranges.h"

#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/base/literals.h"
#include "ui/common/document/table_edits.h"

namespace millrace::ui {

namespace {

std::vector<TextRange> hl7RangesOf(const FieldMap &fields, const mapping::Path &target,
                                   const mapping::Format &format)
{
    QStringList segments;
    std::vector<size_t> segmentOfField;
    const FieldPath *previous = nullptr;
    for (const FieldRange &field : fields.ranges()) {
        if (!previous || previous->segment != field.path.segment
            || previous->occurrence != field.path.occurrence)
            segments << field.path.segment;
        segmentOfField.push_back(size_t(segments.size() - 1));
        previous = &field.path;
    }

    const std::vector<mapping::Path> paths = mapping::hl7SegmentPaths(format.structure, segments);
    std::vector<TextRange> ranges;
    for (size_t at = 0; at < segmentOfField.size(); ++at) {
        const FieldRange &field = fields.ranges()[at];
        mapping::Path path = paths[segmentOfField[at]];
        const auto addPart = [&path](int number, int index) {
            path.push_back({path.back().name + u'.' + QString::number(number), index});
        };
        addPart(field.path.field, field.path.repetition - 1);
        addPart(field.path.component, mapping::PathPart::single);
        addPart(field.path.subcomponent, mapping::PathPart::single);
        if (field.end > field.start && touches(target, path, format.kind))
            ranges.push_back({field.start, field.end});
    }
    return ranges;
}

// Returns the path of each node. Those of the root and of an XML document element are empty.
std::vector<mapping::Path> pathsIn(const Outline &outline, const mapping::Format &format)
{
    using Kind = mapping::Format::Kind;
    std::vector<mapping::Path> paths(outline.nodes.size());
    QHash<std::pair<int, QString>, int> counts;
    QStringList titles;
    for (size_t at = 1; at < paths.size(); ++at) {
        const OutlineNode &node = outline.nodes[at];
        if (format.kind == Kind::Xml && node.parent == 0)
            continue;
        mapping::Path &path = paths[at] = paths[size_t(node.parent)];
        QString name = format.kind == Kind::Xml ? node.name.section(u':', -1) : node.name;
        int index = counts[{node.parent, name}]++;
        if (format.hasHeader && node.parent == 0) {
            name = index-- == 0 ? QString() : name; // The header is not counted.
        } else if (format.hasHeader) {
            if (node.parent == 1)
                titles << node.value.trimmed();
            name = titles.value(counts[{node.parent, {}}]++, name);
        }
        if (outline.nodes[size_t(node.parent)].isArray && !path.empty() && path.back().index < 0)
            path.back().index = index;
        else
            path.push_back({name, node.isArray ? mapping::PathPart::single : index});
    }
    return paths;
}

} // namespace

std::vector<TextRange> rangesOfTarget(const ContentText &text, mapping::Path target,
                                      const mapping::Format &format)
{
    if (!target.empty() && target.back().name.startsWith(u'@'))
        target.pop_back(); // An outline has no places for attributes.
    if (target.empty())
        return {};
    if (format.kind == mapping::Format::Kind::Hl7)
        return hl7RangesOf(text.fields(), target, format);

    constexpr size_t maxNodes = 20000;
    const OutlineSource source(text.content(), text.kind());
    const Outline outline = authoring::outline(source.bytes(), text.format(), maxNodes);
    const std::vector<mapping::Path> paths = pathsIn(outline, format);
    std::vector<TextRange> ranges;
    for (size_t at = 1; at < paths.size(); ++at) {
        const OutlineNode &node = outline.nodes[at];
        const TextRange range{source.positionOf(node.start), source.positionOf(node.end)};
        const bool isListOfTarget = node.isArray
            && target.back().index != mapping::PathPart::single;
        if (paths[at].size() == target.size() && !isListOfTarget && range.end > range.start
            && (ranges.empty() || ranges.back().end <= range.start)
            && touches(target, paths[at], format.kind))
            ranges.push_back(range);
    }
    return ranges;
}

} // namespace millrace::ui
