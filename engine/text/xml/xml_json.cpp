// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_json.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/json_text.h"
#include "engine/text/json_tree.h"
#include "engine/text/xml/xml_escaping.h"
#include "engine/text/xml/xml_reader.h"

#include <QHash>
#include <QRegularExpression>

namespace millrace {

namespace {

QByteArray jsonQuoted(QByteArrayView text)
{
    QByteArray quoted;
    appendJsonString(quoted, text);
    return quoted;
}

class XmlToJsonConverter
{
public:
    XmlToJsonConverter(QByteArrayView xml, const XmlToJsonOptions &options)
        : m_reader(xml), m_options(options)
    {}

    Result<JsonNode> convert()
    {
        if (m_reader.next() != Token::Start)
            return m_reader.error();
        ASSIGN_OR_RETURN(JsonNode root, readElement());
        if (m_reader.next() != Token::EndOfDocument)
            return m_reader.error();
        JsonNode document{.kind = Kind::Object};
        document.children.push_back(std::move(root));
        return document;
    }

private:
    using Kind = JsonNode::Kind;
    using Token = XmlReader::Token;

    static JsonNode stringMember(QByteArrayView name, QByteArrayView text)
    {
        return {.name = jsonQuoted(name), .scalar = jsonQuoted(text)};
    }

    QByteArray inferScalar(const QByteArray &text) const
    {
        return m_options.autoPrimitive && isJsonLiteral(text) ? text : jsonQuoted(text);
    }

    // Creates the object for an element or attribute. It is empty unless it holds a prefix.
    JsonNode namedObject(const char *marker, QByteArrayView name) const
    {
        const qsizetype colon = m_options.normalizeNamespaces ? name.indexOf(':') : -1;
        const QByteArray key = marker + name.sliced(colon + 1).toByteArray();
        JsonNode node{.kind = Kind::Object, .name = jsonQuoted(key)};
        if (colon >= 0)
            node.children.push_back(stringMember("@xmlnsprefix", name.first(colon)));
        return node;
    }

    void addAttributes(JsonNode &element) const
    {
        std::vector<JsonNode> attributes; // They follow the namespace declarations.
        for (const auto &[name, value] : m_reader.attributes()) {
            const QByteArray key = '@' + name.toByteArray();
            if (name == "xmlns" || name.startsWith("xmlns:")) {
                element.children.push_back(stringMember(key, value));
            } else if (JsonNode prefixed = namedObject("@", name); !prefixed.children.empty()) {
                prefixed.children.push_back(
                    {.name = jsonQuoted("$"), .scalar = inferScalar(value)});
                attributes.push_back(std::move(prefixed));
            } else {
                attributes.push_back(stringMember(key, value));
            }
        }
        element.children.insert(element.children.end(), attributes.begin(), attributes.end());
    }

    // Groups by name even if the elements are not adjacent, so that JSON parsers lose none.
    void addChild(JsonNode &parent, JsonNode child, QHash<QByteArray, size_t> &indexByName) const
    {
        const auto wrapInArray = [](JsonNode &node) {
            JsonNode array{.kind = Kind::Array, .name = node.name};
            array.children.push_back(std::move(node));
            node = std::move(array);
        };
        if (m_options.autoArray && indexByName.contains(child.name)) {
            JsonNode &group = parent.children[indexByName.value(child.name)];
            if (group.kind != Kind::Array)
                wrapInArray(group);
            group.children.push_back(std::move(child));
            return;
        }
        if (m_options.autoArray && m_options.alwaysArray)
            wrapInArray(child);
        indexByName.insert(child.name, parent.children.size());
        parent.children.push_back(std::move(child));
    }

    // Lists text and elements in their order, each element as an object with one member.
    static JsonNode mixedContent(const QByteArrayList &texts, std::vector<JsonNode> children)
    {
        Budget::charge(qint64(2 * sizeof(JsonNode) * children.size()));
        JsonNode list{.kind = Kind::Array, .name = jsonQuoted("$")};
        for (size_t index = 0; const QByteArray &text : texts) {
            if (!text.isEmpty())
                list.children.push_back({.scalar = jsonQuoted(text)});
            if (index < children.size()) {
                list.children.push_back({.kind = Kind::Object});
                list.children.back().children.push_back(std::move(children[index++]));
            }
        }
        return list;
    }

    Error failure(const QString &detail) const
    {
        return m_reader.errorHere(u"The XML cannot be converted to JSON"_s, detail);
    }

    Result<JsonNode> readElement()
    {
        m_nodeCount += 1 + qsizetype(m_reader.attributes().size());
        if (m_reader.depth() > JsonNode::maxDepth || m_nodeCount > JsonNode::maxNodes)
            return failure(u"it is too large or too deeply nested"_s);

        Budget::charge(qint64(sizeof(JsonNode) * (1 + m_reader.attributes().size())));
        JsonNode element = namedObject("", m_reader.name());
        addAttributes(element);
        std::vector<JsonNode> children;
        QByteArrayList texts(1); // The text before each child, and after the last.
        for (Token token = m_reader.next(); token != Token::End; token = m_reader.next()) {
            if (token == Token::Text) {
                texts.back() += m_reader.text();
                continue;
            }
            Result<JsonNode> child = token == Token::Start ? readElement() : m_reader.error();
            if (!child)
                return child.error();
            children.push_back(std::move(*child));
            texts.emplace_back();
        }

        const QByteArray text = texts.join();
        if (!children.empty() && !text.trimmed().isEmpty()) {
            element.children.push_back(mixedContent(texts, std::move(children)));
        } else if (!children.empty()) {
            QHash<QByteArray, size_t> indexByName;
            for (JsonNode &child : children)
                addChild(element, std::move(child), indexByName);
        } else if (element.children.empty() && !m_options.alwaysExpandObjects) {
            element.kind = Kind::Scalar;
            element.scalar = text.isEmpty() ? "null" : inferScalar(text);
        } else if (!text.isEmpty()) {
            element.children.push_back({.name = jsonQuoted("$"), .scalar = inferScalar(text)});
        }
        return element;
    }

    XmlReader m_reader;
    const XmlToJsonOptions m_options;
    qsizetype m_nodeCount = 0;
};

class JsonToXmlConverter
{
public:
    explicit JsonToXmlConverter(const JsonToXmlOptions &options) : m_options(options) {}

    Result<QByteArray> convert(const JsonNode &root)
    {
        writeElement(textOf(root.name), root, 0);
        newLine(0);
        if (!m_problem.isEmpty())
            return Error{ErrorCode::Invalid,
                         u"The JSON cannot be converted to XML: "_s + m_problem};
        return m_xml;
    }

private:
    using Kind = JsonNode::Kind;

    static constexpr XmlEscaper textEscaper{"&<>"};

    static QByteArray textOf(const QByteArray &scalar)
    {
        if (!scalar.startsWith('"'))
            return scalar == "null" ? QByteArray() : scalar;
        return scalar.contains('\\') ? unquoteJson(scalar)->toUtf8() : scalar.sliced(1).chopped(1);
    }

    QByteArray valueOf(const JsonNode &node)
    {
        if (node.kind != Kind::Scalar)
            m_problem = u"%1 must have a simple value"_s.arg(QString::fromUtf8(node.name));
        return textOf(node.scalar);
    }

    QByteArray qualifiedName(QByteArray name, const JsonNode &node)
    {
        static const QRegularExpression legalName(
            uR"(\A([\p{L}_][-.\p{L}\p{N}_\xB7]*)(:(?1))?\z)"_s);
        for (const JsonNode &member : node.children) {
            if (textOf(member.name) == "@xmlnsprefix") {
                Budget::spend(name.size() / 64);
                name.prepend(':').prepend(valueOf(member));
            }
        }
        if (const QString text = QString::fromUtf8(name); !legalName.match(text).hasMatch())
            m_problem = u"\"%1\" is not a valid XML name"_s.arg(text);
        return name;
    }

    void newLine(int depth)
    {
        if (m_options.prettyPrint)
            m_xml.append('\n').append(depth, '\t');
    }

    // An attribute with a namespace prefix is an object.
    void writeAttribute(const QByteArray &name, const JsonNode &node)
    {
        m_xml += ' ' + qualifiedName(name, node) + "=\"";
        if (node.kind != Kind::Object)
            xmlAttributeEscaper.append(m_xml, valueOf(node));
        for (const JsonNode &member : node.children) {
            if (textOf(member.name) == "$")
                xmlAttributeEscaper.append(m_xml, valueOf(member));
            else if (textOf(member.name) != "@xmlnsprefix")
                m_problem = u"%1 must have a simple value"_s.arg(QString::fromUtf8(node.name));
        }
        m_xml += '"';
    }

    void writeChildren(const QByteArray &name, const JsonNode &member, int depth)
    {
        if (member.kind != Kind::Array)
            return writeElement(name, member, depth);
        if (m_options.multiplePI) {
            newLine(depth);
            m_xml += "<?xml-multiple " + qualifiedName(name, {}) + "?>";
        }
        for (const JsonNode &item : member.children)
            writeElement(name, item, depth);
    }

    // Indentation would change the text.
    void writeMixedContent(const JsonNode &list, int depth)
    {
        const bool prettyPrint = std::exchange(m_options.prettyPrint, false);
        for (const JsonNode &item : list.children) {
            if (item.kind != Kind::Object)
                textEscaper.append(m_xml, valueOf(item));
            for (const JsonNode &member : item.children)
                writeChildren(textOf(member.name), member, depth);
        }
        m_options.prettyPrint = prettyPrint;
    }

    void writeElement(const QByteArray &name, const JsonNode &node, int depth)
    {
        if (node.kind == Kind::Array)
            m_problem = u"the array \"%1\" is nested or the root"_s.arg(QString::fromUtf8(name));
        if (m_xml.size() > JsonNode::maxOutputBytes)
            m_problem = u"the result is too large"_s;
        if (!m_problem.isEmpty())
            return;

        const QByteArray tag = qualifiedName(name, node);
        Budget::charge(2 * (tag.size() + depth)); // Each item of an array repeats the name.
        newLine(depth);
        m_xml += '<' + tag;
        for (const JsonNode &member : node.children) {
            const QByteArray key = textOf(member.name);
            if (key.startsWith('@') && key != "@xmlnsprefix")
                writeAttribute(key.sliced(1), member);
        }

        m_xml += '>';
        textEscaper.append(m_xml, textOf(node.scalar));
        bool hasChildren = false;
        for (const JsonNode &member : node.children) {
            const QByteArray key = textOf(member.name);
            if (key == "$" && member.kind == Kind::Array) {
                writeMixedContent(member, depth + 1);
            } else if (key == "$") {
                textEscaper.append(m_xml, valueOf(member));
            } else if (!key.startsWith('@')) {
                hasChildren = true;
                writeChildren(key, member, depth + 1);
            }
        }

        if (hasChildren)
            newLine(depth);
        m_xml += "</" + tag + '>';
    }

    JsonToXmlOptions m_options;
    QByteArray m_xml = "<?xml version=\"1.0\" ?>";
    QString m_problem;
};

} // namespace

Result<QByteArray> xmlToJson(QByteArrayView xml, const XmlToJsonOptions &options)
{
    ASSIGN_OR_RETURN(const JsonNode document, XmlToJsonConverter(xml, options).convert());
    return writeJson(document, options.prettyPrint ? JsonLayout::Tabs : JsonLayout::Compact);
}

Result<QByteArray> jsonToXml(QByteArrayView json, const JsonToXmlOptions &options)
{
    ASSIGN_OR_RETURN(const JsonNode document, parseJson(json));
    if (document.kind != JsonNode::Kind::Object || document.children.size() != 1)
        return Error{ErrorCode::Invalid, u"The JSON must be an object with exactly one member"_s};
    return JsonToXmlConverter(options).convert(document.children.front());
}

} // namespace millrace
