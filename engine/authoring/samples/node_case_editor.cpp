// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/outline.h"
#include "engine/authoring/samples/case_editor.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <map>
#include <ranges>

namespace millrace::authoring {

namespace {

// What the formats with an Outline share. A node is an index of Outline::nodes.
class NodeCaseEditor : public CaseEditor
{
public:
    NodeCaseEditor(QByteArray message, Outline outline)
        : m_message(std::move(message)), m_nodes(std::move(outline.nodes)),
          m_children(m_nodes.size())
    {
        for (size_t at = 1; at < m_nodes.size(); ++at)
            m_children[size_t(m_nodes[at].parent)].push_back(int(at));
    }

    QStringList values(const mapping::Path &field) const override
    {
        QStringList found;
        for (const int at : nodesAt(field))
            found << (hasText(at, field) ? textAt(at, field) : field.back().name);
        return found;
    }

    QString firstText(const mapping::Path &field) const override
    {
        for (const int at : nodesAt(field)) {
            if (hasText(at, field) && !textAt(at, field).isEmpty())
                return textAt(at, field);
        }
        return {};
    }

    std::optional<QByteArray> changed(const mapping::Path &field, Change change,
                                      const QString &text) const override
    {
        std::map<qsizetype, Edit> edits;
        for (const int at : nodesAt(field)) {
            if (const std::optional<Edit> edit = editOf(at, field, change, text))
                edits.emplace(edit->start, *edit);
        }
        if (edits.empty())
            return std::nullopt;

        QByteArray result;
        qsizetype done = 0;
        for (const Edit &edit : edits | std::views::values) {
            if (edit.start < done)
                continue;
            result += m_message.sliced(done, edit.start - done) + edit.text;
            done = edit.end;
        }
        return result + m_message.sliced(done);
    }

protected:
    using Nodes = std::vector<int>;
    struct Edit
    {
        qsizetype start = 0;
        qsizetype end = 0;
        QByteArray text = {};
    };

    virtual Nodes nodesAt(const mapping::Path &field) const = 0;
    virtual bool hasText(int at, const mapping::Path &) const { return childrenOf(at).empty(); }
    virtual QString textAt(int at, const mapping::Path &) const { return node(at).value; }
    virtual Edit replacement(int at, const mapping::Path &field, const QString &text) const = 0;
    virtual std::optional<Edit> removal(int, const mapping::Path &) const { return std::nullopt; }
    virtual std::optional<Edit> nullAt(int) const { return std::nullopt; }
    // Returns the node around `at` that may repeat, or -1, and what precedes a copy of it.
    virtual std::pair<int, QByteArray> itemAround(int at, const mapping::Path &field) const = 0;

    const OutlineNode &node(int at) const { return m_nodes[size_t(at)]; }
    const Nodes &childrenOf(int at) const { return m_children[size_t(at)]; }
    const QByteArray &message() const { return m_message; }
    QByteArray bytesOf(int at) const
    {
        return m_message.sliced(node(at).start, node(at).end - node(at).start);
    }

    static Nodes itemsAt(const Nodes &items, int index)
    {
        if (index < 0)
            return items;
        return size_t(index) < items.size() ? Nodes{items[size_t(index)]} : Nodes();
    }

private:
    std::optional<Edit> editOf(int at, const mapping::Path &field, Change change,
                               const QString &text) const
    {
        if (change == Change::Absent)
            return removal(at, field);
        if (change == Change::Repeated)
            return repetition(at, field, text);
        if (change == Change::Null)
            return nullAt(at);
        if (change == Change::RepeatedSegment || change == Change::Parts || !hasText(at, field))
            return std::nullopt;
        return replacement(at, field, change == Change::Escaped ? text + uR"(, "A" & B)"_s : text);
    }

    std::optional<Edit> repetition(int at, const mapping::Path &field, const QString &text) const
    {
        const auto [item, separator] = itemAround(at, field);
        if (item < 0)
            return std::nullopt;
        QByteArray copy = bytesOf(item);
        if (hasText(at, field)) {
            const Edit edit = replacement(at, field, text);
            copy.replace(edit.start - node(item).start, edit.end - edit.start, edit.text);
        }
        return Edit{node(item).end, node(item).end, separator + copy};
    }

    const QByteArray m_message;
    const std::vector<OutlineNode> m_nodes;
    std::vector<Nodes> m_children;
};

class JsonCaseEditor final : public NodeCaseEditor
{
public:
    using NodeCaseEditor::NodeCaseEditor;

private:
    Nodes nodesAt(const mapping::Path &field) const override
    {
        Nodes reached{0};
        for (const mapping::PathPart &part : field) {
            Nodes next;
            for (const int parent : reached) {
                for (const int at : part.name.isEmpty() ? Nodes{parent} : childrenOf(parent)) {
                    if (part.name.isEmpty() || withoutJsonEscapes(node(at).name) == part.name)
                        next.append_range(node(at).isArray ? itemsAt(childrenOf(at), part.index)
                                                           : Nodes{at});
                }
            }
            reached = next;
        }
        std::erase(reached, 0);
        return reached;
    }

    bool hasText(int at, const mapping::Path &) const override
    {
        return !QByteArrayView("{[").contains(message()[node(at).start]);
    }

    QString textAt(int at, const mapping::Path &) const override
    {
        return withoutJsonEscapes(node(at).value);
    }

    // A number stays one.
    Edit replacement(int at, const mapping::Path &, const QString &text) const override
    {
        static const QRegularExpression literal(uR"(^(-?(0|[1-9]\d*)(\.\d+)?|true|false)$)"_s);
        if (!bytesOf(at).startsWith('"') && text.contains(literal))
            return {node(at).start, node(at).end, text.toUtf8()};
        const QByteArray array = QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact);
        return {node(at).start, node(at).end, array.sliced(1).chopped(1)};
    }

    // The range of a member lacks its name, so this starts at the end of what precedes it.
    std::optional<Edit> removal(int at, const mapping::Path &) const override
    {
        while (at > 0 && node(node(at).parent).isArray)
            at = node(at).parent;
        if (at == 0)
            return std::nullopt;
        const Nodes &members = childrenOf(node(at).parent);
        if (at != members.front())
            return Edit{node(*std::prev(std::ranges::find(members, at))).end, node(at).end};
        return Edit{message().indexOf('{', node(node(at).parent).start) + 1,
                    members.size() == 1 ? node(at).end : message().indexOf(',', node(at).end) + 1};
    }

    std::optional<Edit> nullAt(int at) const override
    {
        return Edit{node(at).start, node(at).end, "null"};
    }

    std::pair<int, QByteArray> itemAround(int at, const mapping::Path &) const override
    {
        while (at > 0 && !node(node(at).parent).isArray)
            at = node(at).parent;
        return {at > 0 ? at : -1, ", "};
    }
};

class XmlCaseEditor final : public NodeCaseEditor
{
public:
    using NodeCaseEditor::NodeCaseEditor;

private:
    static QString localName(const QString &name) { return name.section(u':', -1); }
    static bool isAttribute(const mapping::Path &field)
    {
        return field.back().name.startsWith(u'@');
    }

    Nodes childrenCalled(int parent, const QString &name) const
    {
        Nodes found = childrenOf(parent);
        std::erase_if(found, [&](int at) { return localName(node(at).name) != localName(name); });
        return found;
    }

    // Has one character for each byte.
    QString startTagOf(int at) const
    {
        static const QRegularExpression tag(uR"(^<(?:[^>"']++|"[^"]*"|'[^']*')*+>)"_s);
        return tag.match(QString::fromLatin1(bytesOf(at))).captured();
    }

    QRegularExpressionMatch attributeOf(int at, const mapping::Path &field) const
    {
        static const QRegularExpression attribute(uR"(\s+([^\s=]+)\s*=\s*("[^"]*"|'[^']*'))"_s);
        for (const QRegularExpressionMatch &match : attribute.globalMatch(startTagOf(at))) {
            if (localName(QString::fromUtf8(match.captured(1).toLatin1()))
                == field.back().name.mid(1))
                return match;
        }
        return {};
    }

    // For an attribute, these are the elements that have it.
    Nodes nodesAt(const mapping::Path &field) const override
    {
        Nodes reached = childrenOf(0);
        for (const mapping::PathPart &part :
             field | std::views::take(field.size() - isAttribute(field))) {
            Nodes next;
            for (const int parent : reached)
                next.append_range(itemsAt(childrenCalled(parent, part.name), part.index));
            reached = next;
        }
        if (isAttribute(field))
            std::erase_if(reached, [&](int at) { return !attributeOf(at, field).hasMatch(); });
        return reached;
    }

    bool hasText(int at, const mapping::Path &field) const override
    {
        return isAttribute(field) || childrenOf(at).empty();
    }

    QString textAt(int at, const mapping::Path &field) const override
    {
        if (!isAttribute(field))
            return node(at).value;
        const QString quoted = attributeOf(at, field).captured(2);
        return plainXmlText(QString::fromUtf8(quoted.sliced(1).chopped(1).toLatin1()));
    }

    Edit replacement(int at, const mapping::Path &field, const QString &text) const override
    {
        const QByteArray escaped = text.toHtmlEscaped().toUtf8();
        const qsizetype start = node(at).start;
        if (isAttribute(field)) {
            const QRegularExpressionMatch match = attributeOf(at, field);
            return {start + match.capturedStart(2), start + match.capturedEnd(2),
                    '"' + escaped + '"'};
        }
        const QString tag = startTagOf(at);
        return {start + tag.size() - (tag.endsWith(u"/>") ? 2 : 1), node(at).end,
                '>' + escaped + "</" + node(at).name.toUtf8() + '>'};
    }

    std::optional<Edit> removal(int at, const mapping::Path &field) const override
    {
        if (!isAttribute(field))
            return Edit{node(at).start, node(at).end};
        const QRegularExpressionMatch match = attributeOf(at, field);
        return Edit{node(at).start + match.capturedStart(), node(at).start + match.capturedEnd()};
    }

    // Without a schema, a list is what repeats already, or else the group that has the value. The
    // columns of a database row are thus left alone.
    std::pair<int, QByteArray> itemAround(int at, const mapping::Path &field) const override
    {
        const auto isBelowRoot = [this](int one) { return node(one).parent > 0; };
        for (int one = at; isBelowRoot(one); one = node(one).parent) {
            if (childrenCalled(node(one).parent, node(one).name).size() > 1)
                return {one, {}};
        }
        const bool isList = field.back().index != mapping::PathPart::single || isAttribute(field)
            || !childrenOf(at).empty();
        const int item = isList ? at : node(at).parent;
        return {isBelowRoot(item) ? item : -1, {}};
    }
};

class CsvCaseEditor final : public NodeCaseEditor
{
public:
    CsvCaseEditor(QByteArray message, Outline outline, const DataTypeConfig &type,
                  const mapping::Table &formats)
        : NodeCaseEditor(std::move(message), std::move(outline)),
          m_quote(type.properties.value("serializationProperties/quoteToken", "\"")),
          m_hasHeader(formats.inbound.hasHeader),
          m_isSplit(formats.arrival == mapping::Arrival::Split)
    {}

private:
    qsizetype columnCalled(const QString &name) const
    {
        const Nodes &cells = childrenOf(childrenOf(0).front());
        const auto cell = std::ranges::find_if(cells, [&](int at) {
            return node(at).name == name || (m_hasHeader && node(at).value.trimmed() == name);
        });
        return cell == cells.end() ? -1 : cell - cells.begin();
    }

    Nodes nodesAt(const mapping::Path &field) const override
    {
        const bool namesRows = field.front().name == u"row";
        const Nodes rows = itemsAt(childrenOf(0) | std::views::drop(m_hasHeader ? 1 : 0)
                                       | std::ranges::to<Nodes>(),
                                   namesRows ? field.front().index : mapping::PathPart::single);
        if (namesRows && field.size() == 1)
            return rows;
        const qsizetype column = columnCalled(field.back().name);
        Nodes cells;
        for (const int row : column < 0 ? Nodes() : rows)
            cells.append_range(itemsAt(childrenOf(row), int(column)));
        return cells;
    }

    Edit replacement(int at, const mapping::Path &, const QString &text) const override
    {
        static const QRegularExpression plain(uR"(^[\w ./-]*$)"_s);
        const QByteArray quoted = m_quote + text.toUtf8().replace(m_quote, m_quote + m_quote)
            + m_quote;
        return {node(at).start, node(at).end, text.contains(plain) ? text.toUtf8() : quoted};
    }

    std::pair<int, QByteArray> itemAround(int at, const mapping::Path &) const override
    {
        const int row = node(at).parent == 0 ? at : node(at).parent;
        return {m_isSplit ? -1 : row, message().contains("\r\n") ? "\r\n" : "\n"};
    }

    const QByteArray m_quote;
    const bool m_hasHeader;
    const bool m_isSplit;
};

} // namespace

std::unique_ptr<CaseEditor> nodeCaseEditor(const QByteArray &message, const DataTypeConfig &type,
                                           const mapping::Table &formats)
{
    constexpr size_t maxNodes = 50'000;
    TextFormat format(textKindOf(message, type.name));
    format.dataType = type;
    Outline nodes = outline(message, format, maxNodes);
    if (nodes.error || nodes.isTruncated || nodes.nodes.size() < 2)
        return nullptr;
    if (format.kind == TextKind::Json)
        return std::make_unique<JsonCaseEditor>(message, std::move(nodes));
    if (format.kind == TextKind::Xml)
        return std::make_unique<XmlCaseEditor>(message, std::move(nodes));
    if (format.records() == RecordLayout::Rows)
        return std::make_unique<CsvCaseEditor>(message, std::move(nodes), type, formats);
    return nullptr;
}

} // namespace millrace::authoring
