// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/sample_tree.h"

#include "engine/base/literals.h"
#include "ui/hl7/hl7_names.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"

#include <QApplication>
#include <QHash>
#include <QMimeData>
#include <QPainter>
#include <QRegularExpression>
#include <QSet>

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

int addSampleNode(SampleTree &tree, int parent, const QString &name, const QString &value,
                  const QString &path)
{
    const int index = int(tree.nodes.size());
    std::vector<int> &siblings = tree.nodes[size_t(parent)].children;
    ContentNode node;
    node.name = name;
    node.value = value;
    node.parent = parent;
    node.row = int(siblings.size());
    siblings.push_back(index);
    tree.nodes.push_back(std::move(node));
    tree.paths.push_back(path);
    return index;
}

// Each path holds only the node's own accessor until completePaths() runs.
void addXmlNodes(SampleTree &tree, const Outline &outline)
{
    const auto add = [&tree](int parent, const QString &name, const QString &value,
                             const QString &member) {
        if (tree.nodes.size() < maxSampleNodes)
            return addSampleNode(tree, parent, name, value, member);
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

// Turns each node's accessor into a full path, adding an index to repeated names.
void completePaths(SampleTree &tree)
{
    for (size_t at = 0; at < tree.nodes.size(); ++at) { // parents come before their children
        QHash<QString, int> counts;
        for (const int child : tree.nodes[at].children)
            ++counts[tree.nodes[size_t(child)].name];
        QHash<QString, int> seen;
        for (const int child : tree.nodes[at].children) {
            ContentNode &node = tree.nodes[size_t(child)];
            QString index;
            if (counts.value(node.name) > 1) {
                const int number = seen[node.name]++;
                index = u"[%1]"_s.arg(number);
                node.label = index; // HL7 names are appended later.
            }
            tree.paths[size_t(child)] = tree.paths[at] + tree.paths[size_t(child)] + index;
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

void nameHl7(SampleTree &tree, const QString &xml)
{
    const Hl7Names names = Hl7Names::ofMessage(xml);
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
        }
        if (node.name == QLatin1String("OBX.2"))
            valueType = node.children.empty() ? node.value
                                              : tree.nodes[size_t(node.children.front())].value;
        node.label = node.label.isEmpty() ? label : node.label + QLatin1Char(' ') + label;
    }
    // From the leaves up, merge a lone part into its parent's row and join several as in ER7.
    for (size_t at = tree.nodes.size(); at-- > 1;) {
        ContentNode &node = tree.nodes[at];
        const int depth = int(node.name.count(QLatin1Char('.')));
        if (depth == 0 || node.children.empty())
            continue;
        const ContentNode &first = tree.nodes[size_t(node.children.front())];
        if (node.children.size() == 1 && first.children.empty()
            && first.name == node.name + QLatin1String(".1")) {
            node.value = first.value;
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

void addJsonNodes(SampleTree &tree, const Outline &outline)
{
    for (size_t i = 1; i < outline.nodes.size(); ++i) {
        const OutlineNode &node = outline.nodes[i];
        const auto parent = size_t(node.parent);
        QString name = node.name;
        // Keys keep their JSON escapes, which are also valid in JavaScript.
        QString member = u"['%1']"_s.arg(QString(name).replace(u'\'', u"\\'"_s));
        if (outline.nodes[parent].isArray)
            name = member = u"[%1]"_s.arg(tree.nodes[parent].children.size());
        addSampleNode(tree, node.parent, name, node.value, tree.paths[parent] + member);
    }
}

QString labelWithoutIndex(const ContentNode &node)
{
    static const QRegularExpression indexPrefix(QStringLiteral(R"re(^\[\d+\] ?)re"));
    return QString(node.label).remove(indexPrefix);
}

} // namespace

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
        addJsonNodes(tree, outline);
        return tree;
    }
    addXmlNodes(tree, outline);
    completePaths(tree);
    if (serialized.left(1000).contains("<HL7Message"))
        nameHl7(tree, QString::fromUtf8(serialized));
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
    m_isXml = tree.isXml;
    m_side = side;
    setNodes(std::move(tree.nodes));
}

FieldDrag SampleTreeModel::field(const QModelIndex &index) const
{
    FieldDrag drag;
    const ContentNode *at = node(index);
    drag.side = m_side;
    drag.path = (m_side == TemplateSide::Inbound ? u"msg"_s : u"tmp"_s)
        + (at ? m_paths[size_t(index.internalId())] : QString());
    drag.isXml = m_isXml;
    drag.isText = at && at->children.empty();
    drag.label = at ? labelWithoutIndex(*at) : QString();
    return drag;
}

QVariant SampleTreeModel::data(const QModelIndex &index, int role) const
{
    const ContentNode *at = node(index);
    if (at && role == NameRole)
        return index.column() == 0 ? at->name : QString();
    if (at && role == LabelRole)
        return index.column() == 0 ? at->label : QString();
    if (at && role == Qt::ToolTipRole && index.column() == 0) {
        const QString path = field(index).path;
        return at->description.isEmpty() ? path : at->description + QLatin1Char('\n') + path;
    }
    return ContentTreeModel::data(index, role);
}

Qt::ItemFlags SampleTreeModel::flags(const QModelIndex &index) const
{
    return index.isValid() ? Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsDragEnabled
                           : Qt::NoItemFlags;
}

QMimeData *SampleTreeModel::mimeData(const QModelIndexList &indexes) const
{
    return indexes.isEmpty() ? nullptr : fieldMimeData(field(indexes.front())).release();
}

void SampleDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                           const QModelIndex &index) const
{
    QStyleOptionViewItem row = option;
    initStyleOption(&row, index);
    const QString text = row.text;
    row.text.clear();
    const QStyle *style = row.widget ? row.widget->style() : QApplication::style();
    style->drawControl(QStyle::CE_ItemViewItem, &row, painter, row.widget);
    const Tokens &tokens = Tokens::of(row.palette);
    const int padding = scaled(4, row.font);
    QRect rect = row.rect.adjusted(padding, 0, -padding, 0);
    const auto draw = [&](const QFont &font, Token ink, const QString &part) {
        painter->setFont(font);
        painter->setPen(tokens[ink]);
        const QString elided = QFontMetrics(font).elidedText(part, Qt::ElideRight, rect.width());
        painter->drawText(rect, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, elided);
        rect.setLeft(rect.left() + QFontMetrics(font).horizontalAdvance(elided)
                     + scaled(6, row.font));
    };
    painter->save();
    const QFont code = editorFont();
    if (index.column() == 0) {
        draw(code, Token::Text, index.data(SampleTreeModel::NameRole).toString());
        draw(row.font, Token::Text2, index.data(SampleTreeModel::LabelRole).toString());
    } else {
        draw(code, Token::Text, text);
    }
    painter->restore();
}

QSize SampleDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const QString name = index.data(SampleTreeModel::NameRole).toString();
    const int width = QFontMetrics(editorFont()).horizontalAdvance(name)
        + QFontMetrics(option.font)
              .horizontalAdvance(index.data(SampleTreeModel::LabelRole).toString());
    return {width + scaled(20, option.font), scaled(24, option.font)};
}

} // namespace millrace::ui

#include "moc_sample_tree.cpp"
