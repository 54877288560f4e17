// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/template_items.h"

#include "engine/authoring/content/outline.h"
#include "engine/authoring/data_types.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/steps.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

QString listKey(Path list)
{
    list.back().index = PathPart::single;
    return pathText(withoutFirstIndexes(std::move(list)));
}

qsizetype likeness(const QByteArray &one, const QByteArray &other)
{
    return (std::ranges::mismatch(one, other).in1 - one.begin())
        + (std::mismatch(one.rbegin(), one.rend(), other.rbegin(), other.rend()).first
           - one.rbegin());
}

// Returns the new index of each earlier item. An unchanged item is known by its text. Edited ones
// keep their order or, if some have also come or gone, are known by what is left of their texts.
std::vector<int> newIndexes(const QByteArrayList &before, const QByteArrayList &after)
{
    std::vector<int> indexes(size_t(before.size()), -1);
    const auto pairWhere = [&](const auto &isSame) {
        for (int old = 0; old < before.size(); ++old) {
            for (int now = 0; now < after.size() && indexes[size_t(old)] < 0; ++now) {
                if (std::ranges::count(indexes, now) == 0 && isSame(old, now))
                    indexes[size_t(old)] = now;
            }
        }
    };

    pairWhere([&](int old, int now) { return old == now && before[old] == after[now]; });
    pairWhere([&](int old, int now) { return before[old] == after[now]; });
    if (before.size() != after.size()) {
        pairWhere([&](int old, int now) {
            const qsizetype own = likeness(before[old], after[now]);
            for (int other = 0; other < std::max(before.size(), after.size()); ++other) {
                if ((other < before.size() && indexes[size_t(other)] < 0
                     && likeness(before[other], after[now]) > own)
                    || (other < after.size() && std::ranges::count(indexes, other) == 0
                        && likeness(before[old], after[other]) > own))
                    return false;
            }
            return true;
        });
    }

    pairWhere([](int, int) { return true; });
    int end = int(after.size());
    for (int &index : indexes)
        index = index < 0 ? end++ : index;
    return indexes;
}

struct ItemFollower
{
    const TemplateItems &before;
    const TemplateItems &after;
    std::vector<Loop> loops = {}; // Those around the row, as they were.

    // Returns the index in the template that the last part of `target` has now.
    int follow(Path &target) const
    {
        const Path original = target;
        Path old;
        Path now;
        for (PathPart &part : target) {
            int index = std::max(part.index, 0);
            if (part.index == PathPart::current) {
                const auto loop = std::ranges::find(loops, firstParts(original, old.size() + 1),
                                                    &Loop::target);
                if (loop == loops.end() || !loop->templateItem)
                    return 0;
                index = *loop->templateItem;
            }
            old.push_back({part.name, index});
            now.push_back(old.back());
            // An item that a row adds stays behind those that the template had.
            if (const std::vector<int> indexes = newIndexes(before.of(old), after.of(now));
                index < std::ssize(indexes))
                now.back().index = indexes[size_t(index)];
            else if (!indexes.empty())
                now.back().index += std::ranges::max(indexes) + 1 - int(indexes.size());
            if (part.index != PathPart::current && now.back().index != index)
                part.index = now.back().index;
        }
        return now.empty() ? 0 : now.back().index;
    }

    void follow(std::vector<Row> &rows)
    {
        for (Row &row : rows) {
            if (!row.isGenerated)
                continue;
            if (auto *assignment = std::get_if<Assignment>(&row.content)) {
                follow(assignment->target);
            } else if (auto *loop = std::get_if<Loop>(&row.content)) {
                loops.push_back(*loop);
                follow(row.rows);
                if (const int index = follow(loop->target); loop->templateItem)
                    loop->templateItem = index;
                loops.pop_back();
            }
        }
    }
};

} // namespace

TemplateItems::TemplateItems(const PropertyTree &transformer)
{
    constexpr size_t maxNodes = 100'000;
    const QByteArray text = outboundTemplateOf(transformer);
    const Format format = readFormats(transformer).outbound;
    const PropertyTree *properties = transformer.child("outboundProperties");
    const Result<QByteArray> serialized = serialize(
        {transformer.trimmed("outboundDataType"), properties ? *properties : PropertyTree()}, text);
    if (text.isEmpty() || format.kind == Format::Kind::Other || !serialized)
        return;
    const bool isJson = format.kind == Format::Kind::Json;
    const Outline tree = outline(*serialized, isJson ? TextKind::Json : TextKind::Xml, maxNodes);
    m_isValid = !tree.error && !tree.isTruncated;
    if (!m_isValid)
        return;

    std::vector<Path> paths(tree.nodes.size());
    std::vector<size_t> segmentOf(tree.nodes.size());
    QHash<std::pair<int, QString>, int> counts;
    QStringList segments;
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        const OutlineNode &node = tree.nodes[at];
        if (!isJson && node.parent == 0)
            continue; // Paths begin below the root element.
        Path &path = paths[at] = paths[size_t(node.parent)];
        const QString name = isJson ? node.name : node.name.section(u':', -1);
        const int headerRows = path.empty() && format.hasHeader ? 1 : 0;
        const int index = counts[{node.parent, name}]++ - headerRows;
        if (path.empty() && format.kind == Format::Kind::Hl7)
            segments << name;
        segmentOf[at] = size_t(segments.size());
        if (tree.nodes[size_t(node.parent)].isArray && !path.empty() && path.back().index < 0)
            path.back().index = index;
        else
            path.push_back({name, node.isArray ? PathPart::single : index});
    }
    const std::vector<Path> groups = hl7SegmentPaths(hl7StructureOf(text), segments);
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        const Path &path = paths[at];
        if (path.empty() || path.back().index < 0 || (format.hasHeader && path.front().index < 0))
            continue;
        const OutlineNode &node = tree.nodes[at];
        const QByteArray item = serialized->mid(node.start, node.end - node.start).simplified();
        add(path, item);
        if (segmentOf[at] == 0)
            continue;
        Path grouped = groups[segmentOf[at] - 1];
        if (path.size() == 1)
            m_segments.emplace_back(grouped, path);
        if (grouped.size() > 1) {
            grouped.insert(grouped.end(), path.begin() + 1, path.end());
            add(grouped, item);
        }
    }
}

void TemplateItems::add(const Path &path, const QByteArray &text)
{
    m_lists[listKey(path)] << text;
}

QByteArrayList TemplateItems::of(const Path &list) const
{
    return m_lists.value(listKey(list));
}

std::vector<Path> TemplateItems::leavingWith(const Path &item) const
{
    std::vector<Path> items;
    for (const auto &[grouped, inMessage] : m_segments) {
        if (startsWith(withoutFirstIndexes(grouped), withoutFirstIndexes(item)))
            items.push_back(inMessage);
    }
    return items.empty() ? std::vector<Path>{item} : items;
}

void followTemplateItems(std::vector<Row> &rows, const TemplateItems &before,
                         const TemplateItems &after)
{
    if (before.isValid() && after.isValid())
        ItemFollower{before, after}.follow(rows);
}

} // namespace millrace::authoring::mapping
