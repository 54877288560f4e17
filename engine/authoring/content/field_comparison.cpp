// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/field_comparison.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/text/json_tree.h"

#include <QHash>
#include <QSet>

#include <algorithm>
#include <cstdint>

namespace millrace::authoring {

namespace {

using ContentFields = std::vector<ContentField>;

ContentField namedField(const QString &name, const QString &value, qsizetype start, qsizetype end)
{
    return {{FieldPath{name}, int(start), int(end), int(start), int(end)}, value};
}

QString numbered(const QString &name, int number)
{
    return number > 1 ? name + u'[' + QString::number(number) + u']' : name;
}

// Unlike a split, gives no empty line after the last line end.
std::vector<QByteArrayView> linesOf(QByteArrayView text)
{
    std::vector<QByteArrayView> lines;
    while (!text.isEmpty()) {
        const qsizetype size = findAnyOf(text, "\r\n");
        lines.push_back(text.first(size));
        text = text.sliced(size);
        text = text.sliced(text.startsWith("\r\n") ? 2 : std::min<qsizetype>(1, text.size()));
    }
    return lines;
}

ContentFields lineFields(const QByteArray &content)
{
    const std::vector<QByteArrayView> lines = linesOf(content);
    ContentFields fields;
    for (const QByteArrayView line : lines) {
        const qsizetype start = line.data() - content.data();
        fields.push_back(
            namedField(lines.size() > 1 ? u"line %1"_s.arg(fields.size() + 1) : QString(),
                       QString::fromUtf8(line), start, start + line.size()));
    }
    return fields;
}

// A line without any value is an empty segment, or text that is not a segment. It counts as one
// field, so that no change goes unnoticed.
ContentFields er7Fields(const QByteArray &content, const TextFormat &format)
{
    std::vector<FieldRange> ranges = hl7Fields(content, format);
    ContentFields fields;
    fields.reserve(ranges.size());
    auto range = ranges.begin();
    int otherLines = 0;
    for (const QByteArrayView line : linesOf(content)) {
        const qsizetype start = line.data() - content.data();
        const qsizetype end = start + line.size();
        const size_t first = fields.size();
        bool hasValue = false;
        for (; range != ranges.end() && range->start <= end; ++range) {
            const QByteArrayView value(content.data() + range->start, range->end - range->start);
            hasValue = hasValue || !value.isEmpty();
            fields.push_back({std::move(*range), QString::fromUtf8(value)});
        }
        if (hasValue || trimmed(line).isEmpty())
            continue;
        if (first == fields.size()) {
            fields.push_back(namedField(numbered(u"(text)"_s, ++otherLines),
                                        QString::fromUtf8(line), start, end));
        } else {
            const FieldPath path = fields[first].range.path;
            fields.push_back(
                namedField(numbered(path.segment, path.occurrence), path.segment, start, end));
        }
    }
    return fields;
}

QString jsonLeafValue(const QByteArray &content, const OutlineNode &node)
{
    const QByteArrayView text = trimmed(QByteArrayView(content).first(node.end).sliced(node.start));
    if (text.startsWith('{') || text.startsWith('['))
        return node.isArray ? u"[]"_s : u"{}"_s;
    if (const std::optional<QString> string = unquoteJson(text))
        return u'"' + *string + u'"';
    return QString::fromUtf8(text);
}

ContentFields treeFields(const QByteArray &content, TextKind kind, const Outline &tree)
{
    const std::vector<OutlineNode> &nodes = tree.nodes;
    std::vector<QString> paths(nodes.size());
    QHash<std::pair<int, QString>, int> counts; // By parent and name.
    ContentFields fields;
    for (size_t at = 1; at < nodes.size(); ++at) {
        const OutlineNode &node = nodes[at];
        const QString &parent = paths[size_t(node.parent)];
        const int number = ++counts[{node.parent, node.name}];
        QString &path = paths[at];
        if (nodes[size_t(node.parent)].isArray)
            path = parent + u'[' + QString::number(number - 1) + u']';
        else
            path = (parent.isEmpty() ? parent : parent + u'/') + numbered(node.name, number);

        const bool isLeaf = at + 1 == nodes.size() || nodes[at + 1].parent != int(at);
        QString value = node.value;
        if (kind == TextKind::Json && isLeaf)
            value = jsonLeafValue(content, node);
        else if (kind == TextKind::Xml && isLeaf && value.isEmpty() && node.attributes.empty())
            value = u"<%1/>"_s.arg(node.name);
        if (!value.isEmpty())
            fields.push_back(namedField(path, value, node.start, node.end));

        std::vector<OutlineAttribute> attributes = node.attributes;
        std::ranges::sort(attributes, {}, &OutlineAttribute::name);
        for (const OutlineAttribute &attribute : attributes)
            fields.push_back(namedField(path + u"/@"_s + attribute.name,
                                        attribute.value.isEmpty() ? u"\"\""_s : attribute.value,
                                        node.start, node.end));
    }
    return fields;
}

// Returns nothing if the content has no structure to rely on.
std::optional<ContentFields> structuredFields(const QByteArray &content, const TextFormat &format)
{
    if (format.kind == TextKind::Plain || !content.isValidUtf8())
        return std::nullopt;
    if (format.kind == TextKind::Hl7)
        return er7Fields(content, format);
    const Outline tree = outline(content, format, SIZE_MAX);
    // Text outside the root element means that this is not a document.
    if (tree.error || tree.isTruncated || tree.nodes.size() == 1
        || !tree.nodes.front().value.isEmpty())
        return std::nullopt;
    return treeFields(content, format.kind, tree);
}

QString lineEndsOf(const QByteArray &content)
{
    const qsizetype pairs = content.count("\r\n");
    QStringList names;
    if (content.count('\r') > pairs)
        names += u"CR"_s;
    if (content.count('\n') > pairs)
        names += u"LF"_s;
    if (pairs > 0)
        names += u"CRLF"_s;
    return names.join(u", "_s);
}

void addChanges(std::vector<ContentDifference> &differences, const ContentFields &before,
                const ContentFields &after)
{
    for (const FieldChange &change : changedFields(before, after)) {
        const QString was = change.before ? change.before->name() : QString();
        const QString is = change.after ? change.after->name() : QString();
        // "PID-5.1" says more than "PID-5".
        differences.push_back({was.size() > is.size() ? was : is,
                               change.before ? change.before->value : QString(),
                               change.after ? change.after->value : QString()});
    }
}

// Reports the first place at which the values that both contents have are in a different order.
void addOrderChange(std::vector<ContentDifference> &differences, const ContentFields &before,
                    const ContentFields &after)
{
    const auto samePath = [](const ContentField &a, const ContentField &b) {
        return a.range.path == b.range.path;
    };
    if (std::ranges::equal(before, after, samePath))
        return;
    const auto shared = [](const ContentFields &fields, const ContentFields &others) {
        QSet<FieldPath> paths;
        for (const ContentField &other : others) {
            if (!other.value.isEmpty())
                paths.insert(other.range.path);
        }
        ContentFields both;
        for (const ContentField &field : fields) {
            if (!field.value.isEmpty() && paths.contains(field.range.path))
                both.push_back(field);
        }
        return both;
    };
    const ContentFields was = shared(before, after);
    const ContentFields is = shared(after, before);
    const auto [first, second] = std::ranges::mismatch(was, is, samePath);
    if (first != was.end() && second != is.end())
        differences.push_back({u"(order)"_s, first->name(), second->name()});
}

} // namespace

std::vector<ContentField> contentFields(const QByteArray &content, const TextFormat &format)
{
    std::optional<ContentFields> fields = structuredFields(content, format);
    return fields ? std::move(*fields) : lineFields(content);
}

std::vector<FieldChange> changedFields(const std::vector<ContentField> &before,
                                       const std::vector<ContentField> &after)
{
    // Usually most fields have kept their position, and need no lookup.
    std::vector<FieldChange> changes;
    size_t first = 0;
    for (const size_t common = std::min(before.size(), after.size());
         first < common && before[first].range.path == after[first].range.path; ++first) {
        if (before[first].value != after[first].value)
            changes.push_back({&before[first], &after[first]});
    }
    QHash<FieldPath, const ContentField *> unmatched;
    for (size_t at = first; at < before.size(); ++at)
        unmatched.insert(before[at].range.path, &before[at]);
    for (size_t at = first; at < after.size(); ++at) {
        const ContentField *match = unmatched.take(after[at].range.path);
        if (after[at].value != (match ? match->value : QString()))
            changes.push_back({match, &after[at]});
    }
    for (size_t at = first; at < before.size(); ++at) {
        if (!before[at].value.isEmpty() && unmatched.contains(before[at].range.path))
            changes.push_back({&before[at], nullptr});
    }
    return changes;
}

std::vector<ContentDifference> compareContents(const QByteArray &before, const QByteArray &after,
                                               TextFormat format)
{
    if (before == after)
        return {};
    const auto whole = [&] {
        return std::vector<ContentDifference>{
            {{}, QString::fromUtf8(before), QString::fromUtf8(after)}};
    };
    format.kind = textKindOf(before, format.dataType.name);
    if (before.isEmpty() || after.isEmpty()
        || format.kind != textKindOf(after, format.dataType.name))
        return whole();

    std::vector<ContentDifference> differences;
    const std::optional<ContentFields> was = structuredFields(before, format);
    const std::optional<ContentFields> is = structuredFields(after, format);
    const bool isStructured = was && is;
    if (isStructured) {
        addChanges(differences, *was, *is);
        if (format.kind != TextKind::Json)
            addOrderChange(differences, *was, *is);
        if (format.kind == TextKind::Json || format.kind == TextKind::Xml)
            return differences;
    } else {
        const ContentFields oldLines = lineFields(before);
        const ContentFields newLines = lineFields(after);
        if (oldLines.size() != newLines.size())
            return whole();
        addChanges(differences, oldLines, newLines);
    }
    const QString oldEnds = lineEndsOf(before);
    const QString newEnds = lineEndsOf(after);
    if (oldEnds != newEnds && !oldEnds.isEmpty() && !newEnds.isEmpty())
        differences.push_back({u"(line ends)"_s, oldEnds, newEnds});
    return differences.empty() && !isStructured ? whole() : differences;
}

} // namespace millrace::authoring
