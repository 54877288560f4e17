// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/sample_tree.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "ui/common/hl7/hl7_codes.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/steps/mapping_table/row_text.h"

#include <QApplication>
#include <QHash>
#include <QLineEdit>
#include <QMimeData>
#include <QPainter>
#include <QRegularExpression>
#include <QSet>
#include <QTreeView>

#include <algorithm>

namespace millrace::ui {

namespace {

QString quotedKey(QString name)
{
    name.replace(QLatin1Char('\\'), QLatin1String("\\\\"));
    name.replace(QLatin1Char('\''), QLatin1String("\\'"));
    return u"['%1']"_s.arg(name);
}

// In E4X, a plain name matches only elements without a namespace.
QString memberOf(QStringView name, bool isInNamespace, bool isAttribute)
{
    static const QRegularExpression plain(u"^[A-Za-z_$][\\w$]*$"_s);
    const QString mark = isAttribute ? u"@"_s : QString();
    if (!isInNamespace)
        return quotedKey(mark + name.toString());
    return u".%1*::%2"_s.arg(
        mark, plain.match(name).hasMatch() ? name.toString() : quotedKey(name.toString()));
}

// Each path holds only the node's own accessor until completePaths() runs.
void addXmlNodes(SampleTree &tree, const Outline &outline)
{
    const auto add = [&tree](int parent, const QString &name, const QString &value,
                             const QString &member) {
        if (tree.nodes.size() < maxSampleNodes)
            return tree.add(parent, name, value, member);
        tree.isCut = true;
        return 0;
    };

    const auto localName = [](const QString &name) { return name.mid(name.indexOf(u':') + 1); };
    std::vector<int> indexes(outline.nodes.size()); // The document element is the tree's root.
    for (size_t i = 1; i < outline.nodes.size(); ++i) {
        const OutlineNode &element = outline.nodes[i];
        if (element.parent > 0) {
            const QString name = localName(element.name);
            indexes[i] = add(indexes[size_t(element.parent)], name, element.value,
                             memberOf(name, element.hasNamespace, false));
        }
        for (const auto &[name, value] : element.attributes) {
            if (name != u"xmlns" && !name.startsWith(u"xmlns:"))
                add(indexes[i], u'@' + name, value,
                    memberOf(localName(name), name.contains(u':'), true));
        }
    }
}

// "PID.5.1": segment, field, component, subcomponent.
struct ElementName
{
    explicit ElementName(const QString &name)
    {
        const QStringList parts = name.split(QLatin1Char('.'));
        segment = parts.front();
        for (int at = 1; at < int(parts.size()) && at < 4; ++at)
            numbers[at - 1] = parts[at].toInt();
    }
    QString segment;
    int numbers[3] = {};
};

// The messages of a channel differ, so one occurrence in the sample proves nothing. Senders also
// repeat fields that only later versions allow to.
bool mayRepeatInHl7(const QString &elementName, const Hl7Names &names)
{
    const ElementName name(elementName);
    if (name.numbers[0] == 0)
        return elementName.size() == 3 && mapping::hl7SegmentMayRepeat(elementName);
    return name.numbers[1] == 0
        && (names.element(name.segment, name.numbers[0]).repeats
            || Hl7Names().element(name.segment, name.numbers[0]).repeats);
}

// Turns each node's accessor into a full path, adding an index to repeated names.
void completePaths(SampleTree &tree, const std::optional<Hl7Names> &hl7)
{
    for (size_t at = 0; at < tree.nodes.size(); ++at) { // parents come before their children
        QHash<QString, int> counts;
        for (const int child : tree.nodes[at].children)
            ++counts[tree.nodes[size_t(child)].name];
        QHash<QString, int> seen;
        for (const int child : tree.nodes[at].children) {
            ContentNode &node = tree.nodes[size_t(child)];
            QString &path = tree.paths[size_t(child)];
            path.prepend(tree.paths[at]);
            const int count = counts.value(node.name);
            if (count == 1 && !(hl7 && mayRepeatInHl7(node.name, *hl7)))
                continue;
            const int number = seen[node.name]++;
            tree.facts[size_t(child)].item = {path, number, count};
            path += u"[%1]"_s.arg(number);
            if (count > 1)
                node.label = u"[%1]"_s.arg(number + 1); // HL7 names are appended later.
        }
    }
}

void nameHl7(SampleTree &tree, const Hl7Names &names)
{
    QString valueType; // OBX-2: the type of the segment's OBX-5
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        ContentNode &node = tree.nodes[at];
        const ElementName name(node.name);
        QString label;
        if (name.numbers[0] == 0) {
            label = names.segment(node.name);
            valueType.clear();
        } else {
            const Hl7Element element = names.element(name.segment, name.numbers[0], name.numbers[1],
                                                     name.numbers[2], valueType);
            label = element.name;
            node.description = element.description();
            tree.facts[at].type = element.dataType;
            tree.facts[at].isFirstSubcomponent = name.numbers[2] == 1
                || (name.numbers[1] > 0 && name.numbers[2] == 0
                    && !names.element(name.segment, name.numbers[0], name.numbers[1], 2, valueType)
                            .isEmpty());
            // The table of a coded field is that of its first component.
            const NodeFacts &outer = tree.facts[size_t(node.parent)];
            tree.facts[at].table = element.table == 0 && node.name.endsWith(u".1") ? outer.table
                                                                                   : element.table;
            if (outer.type == u"TS" && node.name.endsWith(u".1"))
                tree.facts[at].type = outer.type;
        }
        if (node.name == QLatin1String("OBX.2"))
            valueType = node.children.empty() ? node.value
                                              : tree.nodes[size_t(node.children.front())].value;
        node.label = node.label.isEmpty() ? label : node.label + QLatin1Char(' ') + label;
    }

    // The strict parser names components after their data type, as in "XPN.1".
    const bool isDefaultParser = std::ranges::any_of(
        tree.nodes, [](const ContentNode &node) { return node.name.count(u'.') == 2; });

    // From the leaves up, merge a lone part into its parent's row and join several as in ER7.
    for (size_t at = tree.nodes.size(); at-- > 1;) {
        ContentNode &node = tree.nodes[at];
        const int depth = int(node.name.count(QLatin1Char('.')));
        // Where an empty field has a value in another message, that is in a component.
        if (depth == 1 && node.children.empty() && node.value.isEmpty() && isDefaultParser) {
            const ElementName name(node.name);
            tree.paths[at] += quotedKey(node.name + u".1"_s);
            tree.facts[at].isFirstSubcomponent =
                !names.element(name.segment, name.numbers[0], 1, 2).isEmpty();
        }
        if (depth == 0 || node.children.empty())
            continue;
        const ContentNode &first = tree.nodes[size_t(node.children.front())];
        if (node.children.size() == 1 && first.children.empty()
            && first.name == node.name + QLatin1String(".1")) {
            node.value = first.value;
            tree.facts[at].isFirstSubcomponent =
                tree.facts[size_t(node.children.front())].isFirstSubcomponent;
            tree.paths[at] = tree.paths[size_t(node.children.front())];
            node.children.clear();
            continue;
        }
        QStringList values;
        for (const int child : node.children)
            values << tree.nodes[size_t(child)].value;
        node.value = values.join(QLatin1Char(depth == 1 ? '^' : '&'));
    }
}

// The message's type says which segments are required. It is read from the joined value of MSH-9.
void markRequiredHl7(SampleTree &tree, const Hl7Names &names)
{
    const auto field = std::ranges::find(tree.nodes, u"MSH.9"_s, &ContentNode::name);
    const QString type = field == tree.nodes.end() ? QString() : field->value.section(u'^', 0, 1);
    QStringList segments;
    if (mapping::hl7MessageTypes(names.version()).contains(type))
        segments = mapping::hl7SegmentsOf(mapping::emptyHl7Message(names.version(), type));
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        const ElementName name(tree.nodes[at].name);
        tree.facts[at].isInEveryMessage = name.numbers[0] == 0
            ? segments.contains(name.segment)
            : names.element(name.segment, name.numbers[0]).use == Hl7Element::Use::Required;
    }
}

void addJsonNodes(SampleTree &tree, const Outline &outline, const QByteArray &json)
{
    for (size_t i = 1; i < outline.nodes.size(); ++i) {
        const OutlineNode &node = outline.nodes[i];
        const auto parent = size_t(node.parent);
        QString name = node.name;
        // Keys keep their JSON escapes, which are also valid in JavaScript.
        QString member = u"['%1']"_s.arg(QString(name).replace(u'\'', u"\\'"_s));
        if (outline.nodes[parent].isArray)
            name = member = u"[%1]"_s.arg(tree.nodes[parent].children.size());
        tree.add(node.parent, name, node.value, tree.paths[parent] + member);

        // The names of the types are those of FHIR. Only true and false end with an e.
        const char last = node.end > 0 && node.end <= json.size() ? json[node.end - 1] : ' ';
        if (last == 'e')
            tree.facts.back().type = u"boolean"_s;
        else if (QChar::fromLatin1(last).isDigit())
            tree.facts.back().type = u"decimal"_s;
    }
    for (size_t i = 1; i < tree.nodes.size(); ++i) {
        const auto parent = size_t(tree.nodes[i].parent);
        if (outline.nodes[parent].isArray)
            tree.facts[i].item = {tree.paths[parent], tree.nodes[i].row,
                                  int(tree.nodes[parent].children.size())};
    }
}

QString labelWithoutIndex(const ContentNode &node)
{
    static const QRegularExpression indexPrefix(QStringLiteral(R"re(^\[\d+\] ?)re"));
    return QString(node.label).remove(indexPrefix);
}

// Only HL7 nodes have a label besides their index. Their repetitions count from 1, as in the list
// of steps.
QString captionOf(const ContentNode &node, const FieldList &item)
{
    const QString label = labelWithoutIndex(node);
    if (label.isEmpty())
        return node.name + node.label.trimmed();
    return node.name.section(u'.', -1) + (item.size > 1 ? u"[%1]"_s.arg(item.index + 1) : QString())
        + u' ' + label;
}

void collectFields(const PropertyTree &element, QSet<QString> &fields)
{
    static const QRegularExpression field(
        uR"(\b(?:msg|tmp)(?:\[(?:'[^']*'|"[^"]*"|[\w$]+)\]\)?|\.(?:@?\*::)?[A-Za-z_$][\w$]*+(?!\())+)"_s);
    if (!element.flag("enabled", true) || mapping::isHelperStep(element))
        return;
    for (auto matches = field.globalMatch(QString::fromUtf8(element.text)); matches.hasNext();)
        fields.insert(matches.next().captured());
    for (const PropertyTree &child : element.children)
        collectFields(child, fields);
}

} // namespace

QString outputKey(const mapping::Path &field)
{
    return pathText(withoutFirstIndexes(field));
}

ScriptPath parseScriptPath(const QString &code)
{
    static const QRegularExpression part(
        uR"re(^(msg|tmp)|'([^']*)'|"([^"]*)"|\.(?:@?\*::)?([A-Za-z_$][\w$]*)|\[(\d+)\])re"_s);
    constexpr int indexGroup = 5;
    ScriptPath path;
    for (const QRegularExpressionMatch &match : part.globalMatch(code)) {
        if (match.lastCapturedIndex() != indexGroup)
            path.push_back({match.captured(match.lastCapturedIndex())});
        else if (!path.empty() && !path.back().index)
            path.back().index = match.captured(indexGroup).toInt();
    }
    return path;
}

bool leadsThrough(const ScriptPath &path, const ScriptPath &field)
{
    const auto mayBeSame = [](const ScriptPathPart &a, const ScriptPathPart &b) {
        return a.name == b.name && (!a.index || !b.index || a.index == b.index);
    };
    return std::ranges::mismatch(field, path, mayBeSame).in1 == field.end();
}

std::vector<ScriptPath> fieldsInScripts(const PropertyTree &document, const StepList &list)
{
    QSet<QString> fields;
    const PropertyTree *holder = stepHolder(document, list);
    if (const PropertyTree *elements = holder ? holder->child("elements") : nullptr)
        collectFields(*elements, fields);

    QStringList sorted = fields.values();
    sorted.sort();
    std::vector<ScriptPath> paths;
    std::ranges::transform(sorted, std::back_inserter(paths), parseScriptPath);
    return paths;
}

int SampleTree::add(int parent, const QString &name, const QString &value, const QString &path)
{
    const int index = int(nodes.size());
    std::vector<int> &siblings = nodes[size_t(parent)].children;
    ContentNode node;
    node.name = name;
    node.value = value;
    node.parent = parent;
    node.row = int(siblings.size());
    siblings.push_back(index);
    nodes.push_back(std::move(node));
    paths.push_back(path);
    facts.emplace_back();
    return index;
}

SampleTree sampleTree(const QByteArray &serialized)
{
    const TextKind kind = authoring::textKindOf(serialized, u"JSON"_s);
    if (kind != TextKind::Xml && kind != TextKind::Json)
        return {};

    SampleTree tree;
    tree.isXml = kind == TextKind::Xml;
    const Outline outline = authoring::outline(serialized, kind,
                                               tree.isXml ? maxSampleNodes + 1 : maxContentNodes);
    tree.isCut = outline.isTruncated;
    if (outline.error)
        tree.error = outline.error->message;
    if (!tree.isXml) {
        addJsonNodes(tree, outline, serialized);
        return tree;
    }

    addXmlNodes(tree, outline);
    std::optional<Hl7Names> hl7;
    if (serialized.left(1000).contains("<HL7Message"))
        hl7 = Hl7Names::ofMessage(QString::fromUtf8(serialized));
    completePaths(tree, hl7);
    if (hl7) {
        nameHl7(tree, *hl7);
        markRequiredHl7(tree, *hl7);
    }
    return tree;
}

MessageFields messageFields(const SampleTree &tree, const QString &variable)
{
    MessageFields fields;
    QSet<QStringList> known;
    std::vector<QStringList> paths(tree.nodes.size(), QStringList{variable});
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        const ContentNode &node = tree.nodes[at];
        paths[at] = paths[size_t(node.parent)];
        if (!tree.isXml && node.name.startsWith(u'['))
            continue; // An item of an array.
        if (known.contains(paths[at] << node.name))
            continue;
        known.insert(paths[at]);
        const QString label = labelWithoutIndex(node);
        fields[paths[size_t(node.parent)]].push_back({node.name, label, node.value});
        // The tree has merged a lone component into its field.
        const QString first = node.name + u".1"_s;
        if (tree.paths[at].endsWith(quotedKey(first))
            && !known.contains(paths[at] + QStringList{first})) {
            known.insert(paths[at] + QStringList{first});
            fields[paths[at]].push_back({first, label, node.value});
        }
    }
    return fields;
}

void SampleTreeModel::setTree(SampleTree tree, TemplateSide side)
{
    m_paths = std::move(tree.paths);
    m_facts = std::move(tree.facts);
    m_isXml = tree.isXml;
    m_kind = tree.kind;
    m_side = side;
    setNodes(std::move(tree.nodes));
}

void SampleTreeModel::setMapped(const MappedFields &fields)
{
    if (std::exchange(m_mapped, fields) != fields)
        announceChange();
}

void SampleTreeModel::setValues(const OutputValues &values)
{
    if (std::exchange(m_values, values) != values)
        announceChange();
}

// A view repaints all of its rows after a change to a range.
void SampleTreeModel::announceChange()
{
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, 1));
}

FieldDrag SampleTreeModel::field(const QModelIndex &index) const
{
    return fieldOfNode(index.isValid() ? size_t(index.internalId()) : 0);
}

FieldDrag SampleTreeModel::fieldOfNode(size_t at) const
{
    const QString root = m_side == TemplateSide::Inbound ? u"msg"_s : u"tmp"_s;
    if (at == 0)
        return {m_side, root, false, m_isXml, {}};

    const ContentNode &own = nodes()[at];
    const NodeFacts &facts = m_facts[at];
    FieldDrag drag{m_side,
                   root + m_paths[at],
                   own.children.empty() || facts.isText,
                   m_isXml,
                   labelWithoutIndex(own),
                   facts.type,
                   facts.table,
                   facts.codes,
                   facts.isFirstSubcomponent,
                   facts.field,
                   facts.variable,
                   !own.children.empty()};
    if (!facts.variable.isEmpty()) {
        drag.path = m_paths[at];
        drag.label = facts.variable;
        drag.isXml = false;
        return drag;
    }

    // A whole element that is alone in the sample stands for all of them, as an Iterator needs.
    if (!drag.isText && m_isXml && facts.item.size == 1)
        drag.path = root + facts.item.path;
    drag.isList = !facts.field.empty()
        && (facts.field.back().index >= 0 || m_kind == mapping::Format::Kind::Xml
            || (drag.hasParts && !m_isXml && m_facts[size_t(own.children.front())].item.isSet()));
    drag.isAbsent = facts.isAbsent;
    bool hasIndex = false;
    for (size_t outer = at; outer > 0; outer = size_t(nodes()[outer].parent)) {
        const NodeFacts &around = m_facts[outer];
        hasIndex |= around.item.isSet() || (around.isSegment && around.isAbsent);
        drag.hasOptionalItem |= hasIndex && (!around.isInEveryMessage || around.item.index > 0);
        drag.isRepeated |= m_facts[outer].item.size > 1;
        // An Iterator over the rows of CSV would include the header.
        const bool isLoopItem = m_kind == mapping::Format::Kind::Hl7
            ? m_facts[outer].isSegment
            : m_kind != mapping::Format::Kind::Csv;
        if (isLoopItem && m_facts[outer].item.size > 1)
            drag.repeatedList = root + m_facts[outer].item.path;
        if (outer != at && m_facts[size_t(nodes()[outer].parent)].isSegment)
            drag.fieldLabel = labelWithoutIndex(nodes()[outer]);
    }
    return drag;
}

std::optional<FieldDrag> SampleTreeModel::textAt(const QModelIndex &index) const
{
    auto at = size_t(index.internalId());
    if (!index.isValid() || m_facts[at].isSegment)
        return std::nullopt;

    while (!nodes()[at].children.empty()) {
        const std::vector<int> &children = nodes()[at].children;
        const auto isAttribute = [this](int child) {
            return m_isXml && nodes()[size_t(child)].name.startsWith(u'@');
        };
        if (std::ranges::all_of(children, isAttribute))
            break;
        const bool hasValue = m_facts[at].type == u"Identifier"
            || m_facts[at].type == u"ContactPoint";
        const auto next = std::ranges::find_if(children, [&](int child) {
            const QString &name = nodes()[size_t(child)].name;
            return name == u"[0]" || name == nodes()[at].name + u".1"_s
                || (hasValue && name == u"value");
        });
        if (next == children.end())
            return std::nullopt;
        at = size_t(*next);
    }
    return fieldOfNode(at);
}

std::optional<FieldDrag> SampleTreeModel::wholeTextAt(const QModelIndex &index) const
{
    const auto at = size_t(index.internalId());
    if (!index.isValid() || m_facts[at].isSegment)
        return std::nullopt;
    const ContentNode &own = nodes()[at];
    if (!own.children.empty() && nodes()[size_t(own.children.front())].name != own.name + u".1"_s)
        return textAt(index);
    FieldDrag drag = fieldOfNode(at);
    if (m_kind == mapping::Format::Kind::Hl7 && drag.field.back().name != own.name)
        drag.field.pop_back();
    return drag;
}

std::vector<size_t> SampleTreeModel::repeatedLevels(const QModelIndex &index) const
{
    std::vector<size_t> levels;
    for (auto at = size_t(index.internalId()); at > 0; at = size_t(nodes()[at].parent)) {
        const NodeFacts &own = m_facts[at];
        if (m_kind == mapping::Format::Kind::Csv ? !own.differsByRow : own.item.size <= 1)
            continue;
        const auto list = std::find_if(
            own.field.rbegin(), own.field.rend(),
            [](const mapping::PathPart &part) { return part.index >= 0; });
        if (list != own.field.rend())
            levels.push_back(size_t(own.field.rend() - list) - 1);
    }
    return levels;
}

QModelIndex SampleTreeModel::indexOf(const mapping::Path &field) const
{
    size_t found = 0;
    for (size_t parent = 0;; parent = found) {
        const std::vector<int> &children = nodes()[parent].children;
        const auto child = std::ranges::find_if(children, [&](int at) {
            mapping::Path path = m_facts[size_t(at)].field;
            if (!m_isXml && !path.empty() && path.size() <= field.size() && path.back().index < 0)
                path.back().index = field[path.size() - 1].index;
            return touches(field, path, m_kind);
        });
        // An array in JSON has the path of its items, but for the index.
        const mapping::Path &reached = m_facts[parent].field;
        const bool isThere = parent > 0 && reached.back().name == field.back().name
            && (m_kind == mapping::Format::Kind::Hl7 || reached.size() == field.size())
            && (m_isXml || reached.back().index >= 0
                || field.back().index == mapping::PathPart::single);
        if (isThere || child == children.end())
            break;
        found = size_t(*child);
    }
    return found == 0 ? QModelIndex() : createIndex(nodes()[found].row, 0, quintptr(found));
}

std::vector<mapping::Path> SampleTreeModel::fields() const
{
    std::vector<mapping::Path> all;
    for (const NodeFacts &facts : m_facts) {
        if (!facts.field.empty())
            all.push_back(facts.field);
    }
    return all;
}

bool SampleTreeModel::isMapped(size_t at) const
{
    const QString root = m_side == TemplateSide::Inbound ? u"msg"_s : u"tmp"_s;
    const ScriptPath own = parseScriptPath(root + m_paths[at]);
    const auto isInScript = [&own](const ScriptPath &path) { return leadsThrough(path, own); };
    const auto isInRow = [&](const mapping::Path &path) {
        // The text of an element does not include attributes.
        const mapping::Path &field = m_facts[at].field;
        return touches(path, field, m_kind)
            && (path.size() >= field.size() || !field.back().name.startsWith(u'@'));
    };
    return std::ranges::any_of(m_mapped.rows, isInRow)
        || (!m_paths[at].isEmpty() && std::ranges::any_of(m_mapped.scripts, isInScript));
}

// A required part is not missed while the output lacks what would contain it.
bool SampleTreeModel::isMissing(size_t at) const
{
    const auto isFilled = [this](size_t node) {
        return node == 0 ? !m_values.filled.isEmpty()
                         : m_values.filled.contains(outputKey(m_facts[node].field));
    };
    if (!isFilled(at))
        return m_facts[at].isRequired && isFilled(size_t(nodes()[at].parent));
    return std::ranges::any_of(nodes()[at].children,
                               [this](int child) { return isMissing(size_t(child)); });
}

QVariant SampleTreeModel::data(const QModelIndex &index, int role) const
{
    const ContentNode *at = node(index);
    if (!at)
        return {};

    const auto id = size_t(index.internalId());
    const bool isName = index.column() == 0;
    if (role == NameRole)
        return isName ? at->name : QString();
    if (role == LabelRole)
        return isName ? at->label : hl7CodeMeaning(m_facts[id].table, index.data().toString());
    if (role == CaptionRole)
        return QString(
            captionOf(*at, m_facts[id].item)
            + (m_facts[id].isRequired && m_side == TemplateSide::Outbound ? u" *"_s : QString()));
    if (role == AbsentRole)
        return m_facts[id].isAbsent && !m_values.filled.contains(outputKey(m_facts[id].field));
    if (role == MissingRole)
        return isMissing(id);
    if (const FieldList &item = m_facts[id].item; role == NoteRole && m_facts[id].isPaged)
        return tr("‹ %1 of %2 ›").arg(item.index + 1).arg(item.size);
    if (role == NoteRole && m_facts[id].isSegment)
        return m_values.texts.value(outputKey(m_facts[id].field));
    if (role == Qt::AccessibleDescriptionRole && isName && isMissing(id))
        return tr("Required and empty");
    if (role == MappedRole)
        return isName && isMapped(id);
    if (role == PathRole)
        return m_paths[id];
    if (role == Qt::AccessibleDescriptionRole && isName && isMapped(id))
        return tr("Mapped");

    if (role == Qt::DisplayRole && !isName && !m_values.texts.isEmpty()) {
        if (const QString key = outputKey(m_facts[id].field); m_values.texts.contains(key))
            return m_values.texts.value(key);
    }

    if (role == Qt::ToolTipRole && isName) {
        const QModelIndex value = index.siblingAtColumn(1);
        QStringList lines{at->description.isEmpty() ? at->label : at->description,
                          field(index).path, value.data().toString(),
                          value.data(LabelRole).toString()};
        lines.removeAll(QString());
        return lines.join(u'\n');
    }
    return ContentTreeModel::data(index, role);
}

bool SampleTreeModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::EditRole || value.toString().trimmed().isEmpty())
        return false;
    Q_EMIT valueTyped(field(index), value.toString());
    return true;
}

Qt::ItemFlags SampleTreeModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return Qt::NoItemFlags;
    const NodeFacts &own = facts(index);
    Qt::ItemFlags flags = Qt::ItemIsEnabled | Qt::ItemIsSelectable;
    const bool isTarget = m_areTargets && !own.field.empty();
    flags.setFlag(Qt::ItemIsDragEnabled, !m_paths[index.internalId()].isEmpty());
    flags.setFlag(Qt::ItemIsEditable, isTarget && textAt(index));
    return flags.setFlag(Qt::ItemIsDropEnabled, isTarget);
}

// Rows without a target accept the drag too, so that the view expands them under the pointer.
bool SampleTreeModel::canDropMimeData(const QMimeData *data, Qt::DropAction, int, int,
                                      const QModelIndex &) const
{
    const std::optional<FieldDrag> source = draggedField(*data);
    return m_areTargets && source && source->side == TemplateSide::Inbound;
}

bool SampleTreeModel::dropMimeData(const QMimeData *data, Qt::DropAction action, int row,
                                   int column, const QModelIndex &parent)
{
    if (!canDropMimeData(data, action, row, column, parent) || !parent.isValid() || row >= 0)
        return false;
    // In place, a drag that ends where it began was probably a click.
    if (const FieldDrag source = *draggedField(*data); source.path != field(parent).path)
        Q_EMIT dropped(source, field(parent));
    return true;
}

QMimeData *SampleTreeModel::mimeData(const QModelIndexList &indexes) const
{
    if (indexes.isEmpty())
        return nullptr;
    FieldDrag dragged = field(indexes.front());
    if (dragged.isCode() && dragged.isText && !isMaskOn())
        dragged.shownValue = node(indexes.front())->value;
    std::unique_ptr<QMimeData> data = fieldMimeData(dragged);
    if (m_dragText)
        data->setText(m_dragText(dragged));
    return data.release();
}

void SampleDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                           const QModelIndex &index) const
{
    QStyleOptionViewItem row = option;
    initStyleOption(&row, index);
    row.text.clear();
    const QStyle *style = row.widget ? row.widget->style() : QApplication::style();
    style->drawControl(QStyle::CE_ItemViewItem, &row, painter, row.widget);
    const Tokens &tokens = Tokens::of(row.palette);
    const int padding = scaled(4, row.font);
    QRect rect = row.rect.adjusted(padding, 0, -2 * padding, 0);
    painter->save();
    if (index.data(SampleTreeModel::MappedRole).toBool()) {
        const double radius = scaled(6, row.font) / 2.0;
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(tokens[Token::Accent]);
        painter->drawEllipse(QPointF(rect.right() - radius, QRectF(rect).center().y()), radius,
                             radius);
        rect.setRight(rect.right() - scaled(10, row.font));
    }

    painter->setFont(secondaryFont(row.font));
    if (index.data(SampleTreeModel::MissingRole).toBool()) {
        painter->setPen(tokens[Token::Warning]);
        painter->drawText(rect, Qt::AlignRight | Qt::AlignVCenter, u"!"_s);
        rect.setRight(rect.right() - scaled(10, row.font));
    }

    const QFontMetrics metrics = painter->fontMetrics();
    const QString caption = index.data(SampleTreeModel::CaptionRole).toString();
    const QModelIndex cell = index.siblingAtColumn(1);
    const bool isBranch = row.state & QStyle::State_Children;

    // The rows of an expanded branch show its value.
    QString value = isBranch && (row.state & QStyle::State_Open)
        ? QString()
        : cell.data().toString().simplified();
    if (const QString note = index.data(SampleTreeModel::NoteRole).toString(); !note.isEmpty())
        value = note;
    const int gap = scaled(8, row.font);
    int room = rect.width() - metrics.horizontalAdvance(caption) - gap - 1;
    const QString meaning = cell.data(SampleTreeModel::LabelRole).toString();
    const QString explained = u"%1 (%2)"_s.arg(value, meaning);
    if (!value.isEmpty() && !meaning.isEmpty() && metrics.horizontalAdvance(explained) < room)
        value = explained;

    // The name gives way to the value, down to its number and first letters.
    room = std::max(room,
                    rect.width() - gap - std::max(rect.width() * 2 / 5, scaled(48, row.font)));
    value = metrics.elidedText(value, Qt::ElideRight, room);
    painter->setPen(tokens[Token::Accent]);
    painter->drawText(rect, Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine, value);
    if (!value.isEmpty())
        rect.setRight(rect.right() - metrics.horizontalAdvance(value) - gap);
    const bool isAbsent = index.data(SampleTreeModel::AbsentRole).toBool();
    painter->setPen(tokens[isAbsent ? Token::Text2 : Token::Text]);
    painter->drawText(rect, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                      metrics.elidedText(caption, Qt::ElideRight, rect.width()));
    painter->restore();
}

QWidget *SampleDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem &,
                                      const QModelIndex &) const
{
    auto *editor = new QLineEdit(parent);
    editor->setObjectName(u"fieldValueEditor"_s);
    editor->setAccessibleName(tr("Source or value"));
    editor->setPlaceholderText(editor->accessibleName());
    editor->setToolTip(sourceHelp());
    return editor;
}

QSize SampleDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const
{
    return {scaled(100, option.font), scaled(22, option.font)};
}

} // namespace millrace::ui

#include "moc_sample_tree.cpp"
