// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/format_tree.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/base/literals.h"
#include "ui/editor/steps/fhir_tree.h"
#include "ui/editor/steps/x12_names.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

// Returns the definition of an element such as "PID.5.1".
Hl7Element hl7ElementNamed(const Hl7Names &names, const QString &name, const QString &valueType)
{
    const QStringList parts = name.split(u'.');
    return names.element(parts[0], parts.value(1).toInt(), parts.value(2).toInt(),
                         parts.value(3).toInt(), valueType);
}

// A time stamp counts as one value. Of the components, only identifiers are divided further.
bool hasHl7Parts(const Hl7Names &names, const QString &name, const QString &type,
                 const QString &valueType)
{
    if (name.count(u'.') > 1)
        return name.count(u'.') == 2 && (type == u"HD" || type == u"EI");
    return type != u"TS" && !hl7ElementNamed(names, name + u".2"_s, valueType).isEmpty();
}

// Adds what HL7 v2 defines and the message lacks.
class Hl7Completer
{
public:
    Hl7Completer(SampleTree &tree, const Hl7Names &names, TreeOptions::Absent absent)
        : m_tree(tree), m_names(names), m_absent(absent)
    {}

    void completeSegment(int segment)
    {
        m_valueType.clear();
        for (const int field : m_tree.nodes[size_t(segment)].children) {
            if (m_tree.nodes[size_t(field)].name == u"OBX.2")
                m_valueType = m_tree.nodes[size_t(field)].value;
        }
        addParts(segment);
    }

private:
    void addParts(int parent)
    {
        const QString prefix = m_tree.nodes[size_t(parent)].name + u'.';
        const std::vector<int> &present = m_tree.nodes[size_t(parent)].children;
        int number = present.empty()
            ? 0
            : m_tree.nodes[size_t(present.back())].name.section(u'.', -1).toInt();
        while (addPart(parent, prefix + QString::number(++number))) {
        }
        for (const int part : std::vector(m_tree.nodes[size_t(parent)].children))
            completePart(part);
    }

    // Returns false if HL7 defines no such part.
    bool addPart(int parent, const QString &name)
    {
        const Hl7Element element = hl7ElementNamed(m_names, name, m_valueType);
        if (element.isEmpty())
            return false;

        const qsizetype depth = name.count(u'.');
        QString path = m_tree.paths[size_t(parent)];
        if (m_tree.facts[size_t(parent)].isText && depth == 2)
            path.truncate(path.lastIndexOf(u'['));
        path += u"['%1']"_s.arg(name);
        NodeFacts facts{element.dataType, element.table};
        if (depth == 1 && element.repeats) {
            facts.item = {path, 0, 1};
            path += u"[0]"_s;
        }

        if (depth == 1)
            path += u"['%1.1']"_s.arg(name);
        if (facts.table == 0 && name.endsWith(u".1"))
            facts.table = m_tree.facts[size_t(parent)].table;
        const QString second = name + (depth == 1 ? u".1.2"_s : u".2"_s);
        facts.isFirstSubcomponent = depth == 3
            ? name.endsWith(u".1")
            : !hl7ElementNamed(m_names, second, m_valueType).isEmpty();
        facts.isAbsent = true;
        const auto at = size_t(m_tree.add(parent, name, {}, path));
        m_tree.nodes[at].label = element.name;
        m_tree.nodes[at].description = element.description();
        m_tree.facts[at] = facts;
        return true;
    }

    void completePart(int part)
    {
        const auto at = size_t(part);
        const QString name = m_tree.nodes[at].name;
        const bool isField = name.count(u'.') == 1;
        m_tree.facts[at].isRequired = isField
            && hl7ElementNamed(m_names, name, m_valueType).use == Hl7Element::Use::Required;
        if ((!isField && m_absent != TreeOptions::Absent::All)
            || !hasHl7Parts(m_names, name, m_tree.facts[at].type, m_valueType))
            return;
        // The tree has merged a lone first part into this row.
        m_tree.facts[at].isText = m_tree.nodes[at].children.empty();
        if (m_tree.facts[at].isText && addPart(part, name + u".1"_s)) {
            m_tree.nodes.back().value = m_tree.nodes[at].value;
            m_tree.facts.back().isAbsent = m_tree.facts[at].isAbsent;
        }
        addParts(part);
    }

    SampleTree &m_tree;
    const Hl7Names &m_names;
    const TreeOptions::Absent m_absent;
    QString m_valueType; // OBX-2
};

QStringList segmentsOfTree(const SampleTree &tree)
{
    QStringList names;
    for (const int segment : tree.nodes.front().children)
        names << tree.nodes[size_t(segment)].name;
    return names;
}

// Puts the segments of `structure` that the tree lacks in their places. Notes may come many times.
void addAbsentSegments(SampleTree &tree, const QString &structure, const Hl7Names &names)
{
    static const QRegularExpression word(uR"(\w+)"_s);
    QStringList order = segmentsOfTree(tree);
    QSet<QString> seen;
    qsizetype place = 0;
    for (auto words = word.globalMatch(structure); words.hasNext();) {
        const QString name = words.next().captured();
        if (name == u"NTE" && order.value(place) == name) {
            while (order.value(place) == name)
                ++place;
            continue;
        }
        if (name == u"NTE" ? order.value(place - 1) == name : seen.contains(name))
            continue;
        seen << name;
        if (name != u"NTE" && order.contains(name)) {
            place = std::max(place, order.lastIndexOf(name) + 1);
            continue;
        }
        QString path = u"['%1']"_s.arg(name);
        if (mapping::hl7SegmentMayRepeat(name))
            path += u"[%1]"_s.arg(order.count(name));
        const auto at = size_t(tree.add(0, name, {}, path));
        tree.nodes[at].label = names.segment(name);
        tree.facts[at].isAbsent = true;
        std::vector<int> &segments = tree.nodes.front().children;
        std::rotate(segments.begin() + place, segments.end() - 1, segments.end());
        order.insert(place++, name);
    }

    int row = 0;
    for (const int segment : tree.nodes.front().children)
        tree.nodes[size_t(segment)].row = row++;
}

// Gives the segments that have none their paths.
void addSegmentPaths(SampleTree &tree, const QString &structure)
{
    const std::vector<mapping::Path> paths = mapping::hl7SegmentPaths(structure,
                                                                      segmentsOfTree(tree));
    for (size_t row = 0; row < paths.size(); ++row) {
        NodeFacts &facts = tree.facts[size_t(tree.nodes.front().children[row])];
        if (!std::exchange(facts.isSegment, true))
            facts.field = paths[row];
    }
}

QString jsonKeyOf(const QString &escaped)
{
    return escaped.contains(u'\\')
        ? QJsonDocument::fromJson("[\"" + escaped.toUtf8() + "\"]")[0].toString()
        : escaped;
}

// Gives the nodes that have none their paths. Parents come before their children.
void addFieldPaths(SampleTree &tree)
{
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        NodeFacts &facts = tree.facts[at];
        if (!facts.field.empty())
            continue;
        const ContentNode &node = tree.nodes[at];
        facts.field = tree.facts[size_t(node.parent)].field;
        const bool isArrayItem = !tree.isXml && facts.item.isSet();
        if (!isArrayItem)
            facts.field.push_back({tree.isXml ? node.name : jsonKeyOf(node.name)});
        else if (facts.field.empty() || facts.field.back().index >= 0)
            facts.field.emplace_back();
        if (facts.item.isSet())
            facts.field.back().index = facts.item.index;
    }
}

void describeHl7(SampleTree &tree, const QByteArray &content, const TreeOptions &options)
{
    const Hl7Names names = Hl7Names::ofMessage(QString::fromUtf8(content.left(4096)));
    addSegmentPaths(tree, options.format.structure);
    if (options.absent == TreeOptions::Absent::All) {
        addAbsentSegments(tree, options.format.structure, names);
        addSegmentPaths(tree, options.format.structure);
    }

    Hl7Completer completer(tree, names, options.absent);
    QSet<QString> completed;
    for (const int segment : std::vector(tree.nodes.front().children)) {
        const QString name = tree.nodes[size_t(segment)].name;
        if (options.absent == TreeOptions::Absent::None || tree.nodes.size() >= maxSampleNodes
            || (options.absent == TreeOptions::Absent::Fields && completed.contains(name)))
            continue;
        completed << name;
        completer.completeSegment(segment);
    }

    addFieldPaths(tree);
    // Setting a whole field would remove the components that other messages have.
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        const ContentNode &node = tree.nodes[at];
        NodeFacts &facts = tree.facts[at];
        if (node.children.empty() && node.name.count(u'.') == 1
            && hasHl7Parts(names, node.name, facts.type, facts.type))
            facts.field.push_back({node.name + u".1"_s});
    }
}

// From the leaves up, gives each element the value of its components, and each segment its first
// values, which tell one NM1 from another.
void describeX12(SampleTree &tree)
{
    constexpr qsizetype valuesOfSegment = 4;
    for (size_t at = tree.nodes.size(); at-- > 1;) {
        ContentNode &node = tree.nodes[at];
        const QString name = x12Name(node.name);
        if (!name.isEmpty())
            node.label = QString(node.label + u' ' + name).trimmed();

        QStringList values;
        for (const int child : node.children)
            values << tree.nodes[size_t(child)].value.trimmed();
        if (node.parent == 0)
            values.removeAll(QString());
        if (!values.isEmpty())
            node.value = node.parent == 0 ? values.mid(0, valuesOfSegment).join(u' ')
                                          : values.join(u':');
    }
}

// Returns a tree with one of the rows. If there is none, the titles give it its columns.
SampleTree csvRowTree(const SampleTree &all, const TreeOptions &options)
{
    std::vector<int> rows = all.nodes.front().children;
    QStringList titles;
    if (options.format.hasHeader) {
        for (const int column : all.nodes[size_t(rows.front())].children)
            titles << all.nodes[size_t(column)].value.trimmed();
        rows.erase(rows.begin());
    }
    const int index = std::clamp(options.csvRow, 0, std::max(int(rows.size()) - 1, 0));
    const auto shown = size_t(rows.empty() ? 0 : rows[size_t(index)]);
    const std::vector<int> columns = shown ? all.nodes[shown].children : std::vector<int>();

    SampleTree tree;
    tree.kind = all.kind;
    tree.isCut = all.isCut;
    const int row = tree.add(0, u"row"_s, {}, shown ? all.paths[shown] : u"['row'][1]"_s);
    NodeFacts &facts = tree.facts.back();
    facts.item = {u"['row']"_s, index, int(rows.size())};
    facts.field = {{u"row"_s, index}};
    facts.isPaged = rows.size() > 1;
    for (qsizetype at = 0; at < std::max<qsizetype>(titles.size(), std::ssize(columns)); ++at) {
        const ContentNode *cell = at < std::ssize(columns) ? &all.nodes[size_t(columns[size_t(at)])]
                                                           : nullptr;
        const QString element = cell ? cell->name : u"column%1"_s.arg(at + 1);
        const QString title = titles.value(at);
        const bool isTitled = !title.isEmpty() && titles.indexOf(title) == at;
        const QString name = isTitled  ? title
            : options.format.hasHeader ? u"column%1"_s.arg(at + 1)
                                       : element;
        tree.add(row, name, cell ? cell->value : QString(),
                 tree.paths[size_t(row)] + u"['%1']"_s.arg(element));
        const auto valueIn = [&](int other) {
            const std::vector<int> &cells = all.nodes[size_t(other)].children;
            return at < std::ssize(cells) ? all.nodes[size_t(cells[size_t(at)])].value : QString();
        };
        tree.facts.back().differsByRow = std::ranges::any_of(rows, [&](int other) {
            return !valueIn(other).isEmpty() && valueIn(other) != valueIn(rows.front());
        });
    }
    return tree;
}

// For each entry of a Bundle in the output, returns the index of the template's entry that it came
// from, or -1 if an earlier one came from that too.
std::vector<int> entriesInTemplate(const SampleTree &output, const QByteArray &outboundTemplate)
{
    QStringList resources;
    for (const QJsonValue entry : QJsonDocument::fromJson(outboundTemplate)[u"entry"].toArray())
        resources << entry[u"resource"][u"resourceType"].toString();
    std::vector<int> indexes;
    for (size_t at = 1; at < output.nodes.size() && !resources.isEmpty(); ++at) {
        const mapping::Path &path = output.facts[at].field;
        if (path.size() != 3 || path[0].name != u"entry" || path[0].index < 0
            || path[2].name != u"resourceType")
            continue;
        const QString name = QString(output.nodes[at].value).remove(u'"');
        const qsizetype index = resources.indexOf(name);
        indexes.resize(size_t(path[0].index) + 1, -1);
        indexes.back() = int(index);
        if (index >= 0)
            resources[index].clear();
    }
    return indexes;
}

} // namespace

void describeFormat(SampleTree &tree, const QByteArray &content, const TreeOptions &options)
{
    using Kind = mapping::Format::Kind;
    tree.kind = options.format.kind;
    if (tree.nodes.size() < 2)
        return;
    if (tree.kind == Kind::Hl7)
        return describeHl7(tree, content, options);

    if (options.format.records == RecordLayout::Segments)
        describeX12(tree);
    if (tree.kind == Kind::Csv)
        tree = csvRowTree(tree, options);
    addFhirElements(tree,
                    options.absent == TreeOptions::Absent::All ? FhirElements::All
                                                               : FhirElements::Present,
                    options.targets);
    if (tree.kind != Kind::Other)
        addFieldPaths(tree);

    // An ISO date is the only value that tells its type.
    static const QRegularExpression isoDate(uR"(^"?\d{4}-\d\d-\d\d(T[\d:.+Z-]+)?"?$)"_s);
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        if (tree.facts[at].type.isEmpty() && tree.nodes[at].value.contains(isoDate))
            tree.facts[at].type = u"dateTime"_s;
    }
}

void addVariables(SampleTree &tree, const QMap<QString, QString> &variables)
{
    if (variables.isEmpty())
        return;
    const int branch = tree.add(0, SampleTreeModel::tr("Variables"), {}, {});
    for (const auto &[name, value] : variables.asKeyValueRange()) {
        const QString quoted = QString(name).replace(u'\\', uR"(\\)"_s).replace(u'\'', uR"(\')"_s);
        tree.add(branch, name, value, u"$('%1')"_s.arg(quoted));
        tree.facts.back().variable = name;
    }
}

OutputValues outputValues(const SampleTree &output, const QByteArray &outboundTemplate)
{
    const std::vector<int> entries = output.isXml ? std::vector<int>()
                                                  : entriesInTemplate(output, outboundTemplate);
    OutputValues values;
    for (size_t at = 1; at < output.nodes.size(); ++at) {
        const ContentNode &node = output.nodes[at];
        const NodeFacts &facts = output.facts[at];
        mapping::Path path = facts.field;
        if (path.empty())
            continue;
        if (int &index = path[0].index;
            !entries.empty() && path[0].name == u"entry" && index >= 0) {
            index = size_t(index) < entries.size() ? entries[size_t(index)] : -1;
            if (index < 0)
                continue;
        }
        const auto insert = [&](const mapping::Path &field, const QString &text) {
            values.texts.insert(outputKey(field), text);
            if (!text.isEmpty() || !node.children.empty() || facts.isSegment)
                values.filled.insert(outputKey(field));
        };
        const bool isFirstOfSeveral = facts.item.index == 0 && facts.item.size > 1;
        insert(path,
               facts.isSegment && isFirstOfSeveral ? u"× %1"_s.arg(facts.item.size) : node.value);
        if (output.kind != mapping::Format::Kind::Hl7 || facts.isSegment || !node.children.empty())
            continue;
        // The template may show more or fewer levels of an HL7 value that has no parts.
        if (path.back().name != node.name)
            insert(firstParts(path, path.size() - 1), node.value);
        while (path.back().name.count(u'.') < 3) {
            path.push_back({path.back().name + u".1"_s});
            insert(path, node.value);
        }
    }
    return values;
}

} // namespace millrace::ui
