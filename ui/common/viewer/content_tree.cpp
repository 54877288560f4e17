// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_tree.h"

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"
#include "ui/common/viewer/text/x12_names.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace millrace::ui {

namespace {

QString shownName(const ContentNode &node)
{
    return node.label.isEmpty() ? node.name : node.name + QLatin1Char(' ') + node.label;
}

class NodeBuilder
{
public:
    NodeBuilder() : m_nodes(1) {}
    bool isFull() const { return m_nodes.size() >= maxContentNodes; }
    int add(int parent, ContentNode node)
    {
        const int at = int(m_nodes.size());
        node.parent = parent;
        node.row = int(m_nodes[size_t(parent)].children.size());
        m_nodes[size_t(parent)].children.push_back(at);
        m_nodes.push_back(std::move(node));
        return at;
    }
    ContentNode &operator[](int at) { return m_nodes[size_t(at)]; }
    ContentNodes take() { return std::move(m_nodes); }

private:
    ContentNodes m_nodes;
};

// Caches HL7 names, because a message can have thousands of segments of one kind.
class PartNames
{
public:
    struct Name
    {
        QString label;
        QString description;
    };

    explicit PartNames(const Hl7Names &names) : m_names(names) {}
    QString segment(const QString &segment) const { return m_names.segment(segment); }
    const Name &of(const FieldPath &path, int component, int subcomponent, const QString &valueType)
    {
        const auto [known, isNew] = m_known.try_emplace(
            {path.field, component, subcomponent, path.segment, valueType});
        if (isNew) {
            const Hl7Element element = m_names.element(path.segment, path.field, component,
                                                       subcomponent, valueType);
            known->second = {element.name, element.description()};
        }
        return known->second;
    }

private:
    Hl7Names m_names;
    std::map<std::tuple<int, int, int, QString, QString>, Name> m_known;
};

// Merges a lone component or subcomponent into its parent's row. A parent of several shows the
// first one's value.
void foldSingles(ContentNodes &nodes)
{
    for (size_t i = nodes.size(); i-- > 1;) {
        ContentNode &node = nodes[i];
        const bool isSegment = node.parent == 0;
        if (isSegment || node.children.empty())
            continue;
        const ContentNode &first = nodes[size_t(node.children.front())];
        if (node.children.size() == 1 && first.children.empty()
            && first.name == node.name + u".1"_s)
            node.children.clear();
        else
            node.value += u" …"_s;
    }
}

ContentNodes fieldNodes(const DisplayText &text, TextKind kind, const FieldMap &fields)
{
    NodeBuilder nodes;
    PartNames names(Hl7Names::ofMessage(text.text));
    const auto addPart = [&nodes](int parent, const QString &name, const PartNames::Name &part,
                                  const FieldRange &range) {
        return nodes.add(
            parent,
            {name, part.label, {}, range.outerStart, range.outerEnd, 0, 0, {}, part.description});
    };

    QString valueType; // OBX-2: the type of the segment's OBX-5
    QString segment;
    int occurrence = 0;
    int segmentNode = 0;
    int fieldNode = 0;
    int componentNode = 0;
    FieldPath last;
    for (const FieldRange &range : fields.ranges()) {
        if (nodes.isFull())
            break;
        const FieldPath &path = range.path;
        QString value =
            text.text.mid(range.start, range.end - range.start).remove(QLatin1Char('\n'));
        if (kind == TextKind::Xml)
            value = authoring::plainXmlText(value);
        const bool newSegment = path.segment != segment || path.occurrence != occurrence;
        if (newSegment) {
            segment = path.segment;
            occurrence = path.occurrence;
            const QString name = occurrence > 1 ? u"%1[%2]"_s.arg(segment).arg(occurrence)
                                                : segment;
            segmentNode = nodes.add(
                0,
                {name, names.segment(segment), {}, range.outerStart, range.outerEnd, 0, 0, {}, {}});
            valueType.clear();
        }
        if (path.field == 2 && segment == QLatin1String("OBX"))
            valueType = value;
        const bool newField = newSegment || path.field != last.field
            || path.repetition != last.repetition;
        const bool newComponent = newField || path.component != last.component;
        last = path;
        if (value.isEmpty() && !range.hasComponents)
            continue; // an empty field is not worth a row
        const QString prefix = path.repetition > 1
            ? u"%1-%2[%3]"_s.arg(segment).arg(path.field).arg(path.repetition)
            : u"%1-%2"_s.arg(segment).arg(path.field);
        if (newField)
            fieldNode = addPart(segmentNode, prefix, names.of(path, 0, 0, valueType), range);
        if (!range.hasComponents && !range.hasSubcomponents) {
            nodes[fieldNode].value = value;
        } else if (!value.isEmpty()) {
            if (newComponent || componentNode == 0 || nodes[componentNode].parent != fieldNode)
                componentNode = addPart(fieldNode, prefix + u".%1"_s.arg(path.component),
                                        names.of(path, path.component, 0, valueType), range);
            const int valueNode = range.hasSubcomponents
                ? addPart(componentNode, range.name(),
                          names.of(path, path.component, path.subcomponent, valueType), range)
                : componentNode;
            nodes[valueNode].value = value;
            if (nodes[fieldNode].value.isEmpty())
                nodes[fieldNode].value = value;
        }
        for (const int at : {segmentNode, fieldNode, componentNode})
            nodes[at].end = std::max(nodes[at].end, nodes[at].parent < 0 ? 0 : range.outerEnd);
    }

    ContentNodes tree = nodes.take();
    foldSingles(tree);
    return tree;
}

ContentNodes outlineNodes(const DisplayText &text, const TextFormat &format)
{
    const OutlineSource source(text, format.kind);
    const Outline outline = authoring::outline(source.bytes(), format, maxContentNodes);
    NodeBuilder nodes;
    for (size_t i = 1; i < outline.nodes.size(); ++i) {
        const OutlineNode &part = outline.nodes[i];
        QStringList attributes;
        for (const OutlineAttribute &attribute : part.attributes)
            attributes += u"%1=\"%2\""_s.arg(attribute.name, attribute.value);
        ContentNode node;
        node.name = part.name;
        if (outline.nodes[size_t(part.parent)].isArray)
            node.name = u"[%1]"_s.arg(nodes[part.parent].children.size());
        const bool isSegment = format.kind == TextKind::Records
            && format.dataType.name == ediTypeName && part.parent == 0;
        node.label = isSegment ? x12SegmentName(part.name) : attributes.join(u' ');
        node.value = format.kind == TextKind::Xml ? part.value.trimmed() : part.value;
        node.start = source.positionOf(part.start);
        node.end = source.positionOf(part.end);
        nodes.add(part.parent, std::move(node));
    }
    return nodes.take();
}

} // namespace

ContentNodes contentNodes(const DisplayText &text, const TextFormat &format, const FieldMap &fields)
{
    if (!fields.ranges().empty())
        return fieldNodes(text, format.kind, fields);
    return format.kind == TextKind::Plain ? ContentNodes(1) : outlineNodes(text, format);
}

ContentNodes filterNodes(const ContentNodes &nodes, const QString &text)
{
    // Parents precede their children.
    std::vector<bool> isKept(nodes.size());
    for (size_t at = 1; at < nodes.size(); ++at) {
        const ContentNode &node = nodes[at];
        const auto above = size_t(node.parent);
        if (nodes[above].children.empty())
            continue; // Merged into its parent's row.
        isKept[at] = isKept[above] || shownName(node).contains(text, Qt::CaseInsensitive)
            || node.value.contains(text, Qt::CaseInsensitive);
    }

    for (size_t at = nodes.size(); at-- > 1;) {
        if (isKept[at])
            isKept[size_t(nodes[at].parent)] = true;
    }

    NodeBuilder found;
    std::vector<int> newIndexes(nodes.size());
    for (size_t at = 1; at < nodes.size(); ++at) {
        if (!isKept[at])
            continue;
        ContentNode node = nodes[at];
        node.children.clear();
        newIndexes[at] = found.add(newIndexes[size_t(nodes[at].parent)], std::move(node));
    }
    return found.take();
}

int levelsToExpand(const ContentNodes &nodes, int rowLimit)
{
    constexpr int maxExpanded = 100; // rows
    int opened = 0;
    int level = 0;
    for (std::vector<int> rows = nodes.front().children; level < rowLimit && !rows.empty();
         ++level) {
        std::vector<int> below;
        for (const int row : rows) {
            const std::vector<int> &children = nodes[size_t(row)].children;
            opened += children.empty() ? 0 : 1;
            if (opened > maxExpanded)
                return level;
            below.insert(below.end(), children.begin(), children.end());
        }
        rows = std::move(below);
    }
    return level;
}

void ContentTreeModel::setNodes(std::shared_ptr<const ContentNodes> nodes)
{
    beginResetModel();
    m_nodes = std::move(nodes);
    endResetModel();
}

const ContentNode *ContentTreeModel::node(const QModelIndex &index) const
{
    return index.isValid() ? &(*m_nodes)[size_t(index.internalId())] : nullptr;
}

QModelIndex ContentTreeModel::indexAt(int position) const
{
    int at = 0;
    for (bool deeper = true; deeper;) {
        deeper = false;
        for (const int child : (*m_nodes)[size_t(at)].children) {
            const ContentNode &node = (*m_nodes)[size_t(child)];
            if (position >= node.start && position <= node.end) {
                at = child;
                deeper = true;
                break;
            }
        }
    }
    return at == 0 ? QModelIndex() : createIndex((*m_nodes)[size_t(at)].row, 0, quintptr(at));
}

QModelIndex ContentTreeModel::index(int row, int column, const QModelIndex &parent) const
{
    const auto &children = (*m_nodes)[size_t(nodeOf(parent))].children;
    if (row < 0 || size_t(row) >= children.size() || column < 0 || column > 1)
        return {};
    return createIndex(row, column, quintptr(children[size_t(row)]));
}

QModelIndex ContentTreeModel::parent(const QModelIndex &index) const
{
    const int parent = index.isValid() ? (*m_nodes)[size_t(index.internalId())].parent : -1;
    return parent <= 0 ? QModelIndex()
                       : createIndex((*m_nodes)[size_t(parent)].row, 0, quintptr(parent));
}

int ContentTreeModel::rowCount(const QModelIndex &parent) const
{
    return parent.column() > 0 ? 0 : int((*m_nodes)[size_t(nodeOf(parent))].children.size());
}

QVariant ContentTreeModel::data(const QModelIndex &index, int role) const
{
    const ContentNode *at = node(index);
    if (!at)
        return {};
    if (role == Qt::DisplayRole || role == Qt::EditRole) {
        if (index.column() == 1)
            return at->value.left(500);
        return shownName(*at);
    }
    if (role == Qt::ToolTipRole)
        return index.column() == 1 ? at->value.left(2000) : at->description;
    return {};
}

QVariant ContentTreeModel::headerData(int section, Qt::Orientation, int role) const
{
    if (role != Qt::DisplayRole)
        return {};
    return section == 0 ? tr("Field") : tr("Value");
}

} // namespace millrace::ui

#include "moc_content_tree.cpp"
