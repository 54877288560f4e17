// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/xml/xml_batch.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/datatype/xml/xml_batch_reader.h"
#include "engine/text/xml/narrative.h"
#include "engine/text/xml/xpath_query.h"

#include <deque>

namespace millrace {

namespace {

struct XmlBatchRule
{
    enum class Kind { ElementName, Level, Query };
    Kind kind = Kind::ElementName;
    QByteArray elementName; // Matches in any namespace.
    int level = 1; // The root element is level 0.
    std::optional<XPathQuery> query;
};

Error xmlPropertyError(const char *key, const QString &problem)
{
    return Error{ErrorCode::Invalid,
                 u"XML property batchProperties/%1: %2"_s.arg(QLatin1String(key), problem)};
}

Result<XmlBatchRule> xmlBatchRuleFrom(const PropertyTree &properties, const QString &splitType)
{
    XmlBatchRule rule;
    if (splitType == QLatin1String("Element_Name")) {
        rule.elementName = properties.trimmed("batchProperties/elementName").toUtf8();
        if (rule.elementName.isEmpty())
            return xmlPropertyError("elementName", u"no element name was set"_s);
        return rule;
    }

    if (splitType == QLatin1String("Level")) {
        rule.kind = XmlBatchRule::Kind::Level;
        rule.level = int(properties.number("batchProperties/level", 1));
        if (rule.level < 0 || rule.level >= XmlBatchReader::maxDepth)
            return xmlPropertyError("level",
                                    u"it must be from 0 to %1"_s.arg(XmlBatchReader::maxDepth - 1));
        return rule;
    }

    if (splitType == QLatin1String("XPath_Query")) {
        rule.kind = XmlBatchRule::Kind::Query;
        auto query = XPathQuery::parse(properties.string("batchProperties/query"));
        if (!query)
            return xmlPropertyError("query", query.error().message);
        rule.query = std::move(*query);
        return rule;
    }
    return xmlPropertyError("splitType", u"\"%1\" is not known"_s.arg(splitType));
}

// Writes one node in the layout that xmlBatchFormat() documents.
class XmlMessageWriter
{
public:
    QByteArray message(const xmlNode *node)
    {
        write(node, 0);
        if (node->type == XML_ELEMENT_NODE || node->type == XML_DOCUMENT_NODE)
            m_out += '\n';
        return std::move(m_out);
    }

private:
    static bool isBlank(const xmlNode *node)
    {
        return node->type == XML_TEXT_NODE && xmlIsBlankNode(node);
    }

    static bool isInline(const xmlNode *node)
    {
        const auto nameOf = [](const xmlNode *named) {
            return std::string_view(reinterpret_cast<const char *>(named->name));
        };
        if (node->type != XML_ELEMENT_NODE || !isInlineNarrative(nameOf(node)))
            return false;
        for (node = node->parent; node && node->type == XML_ELEMENT_NODE; node = node->parent) {
            if (isNarrativeBlock(nameOf(node)))
                return true;
        }
        return false;
    }

    static bool indentsChildren(const xmlNode *element)
    {
        bool hasMarkup = false;
        for (const xmlNode *child = element->children; child; child = child->next) {
            if (isInline(child)) // Indentation would split a word or a number.
                return false;
            if (child->type != XML_TEXT_NODE && child->type != XML_CDATA_SECTION_NODE)
                hasMarkup = true;
            else if (!isBlank(child))
                return false;
        }
        return hasMarkup;
    }

    void write(const xmlNode *node, int depth)
    {
        Budget::spend(1);
        switch (node->type) {
        case XML_ELEMENT_NODE: writeElement(node, depth); break;
        case XML_TEXT_NODE: xmlTextEscaper.append(m_out, libxml::view(node->content)); break;
        case XML_NAMESPACE_DECL:
            xmlTextEscaper.append(m_out, libxml::view(reinterpret_cast<const xmlNs *>(node)->href));
            break;
        case XML_CDATA_SECTION_NODE: m_out += xmlCDataSection(libxml::view(node->content)); break;
        case XML_COMMENT_NODE:
            m_out.append("<!--").append(libxml::view(node->content)).append("-->");
            break;
        case XML_PI_NODE:
            m_out.append("<?").append(libxml::view(node->name));
            if (const QByteArrayView data = libxml::view(node->content); !data.isEmpty())
                m_out.append(' ').append(data);
            m_out += "?>";
            break;
        default: // The document or an attribute.
            for (const xmlNode *child = node->children; child; child = child->next)
                write(child, depth);
        }
    }

    void writeElement(const xmlNode *element, int depth)
    {
        const size_t outerScopeSize = m_scope.size();
        const QByteArray name = libxml::qualifiedName(element->ns, element->name);
        m_out.append('<').append(name);
        for (xmlNs *ns = element->nsDef; ns; ns = ns->next)
            declare(ns);
        for (const xmlAttr *attribute = element->properties; attribute;
             attribute = attribute->next) {
            if (attribute->ns)
                declare(attribute->ns);
            writeAttribute(
                libxml::qualifiedName(attribute->ns, attribute->name),
                libxml::view(attribute->children ? attribute->children->content : nullptr));
        }

        if (element->ns)
            declare(element->ns);
        if (element->children) {
            m_out += '>';
            writeChildren(element, depth);
            m_out.append("</").append(name).append('>');
        } else {
            m_out += "/>";
        }
        m_scope.truncate(outerScopeSize);
    }

    void writeChildren(const xmlNode *element, int depth)
    {
        const bool indents = indentsChildren(element);
        for (const xmlNode *child = element->children; child; child = child->next) {
            if (indents && isBlank(child))
                continue;
            if (indents)
                startLine(depth + 1);
            write(child, depth + 1);
        }
        if (indents)
            startLine(depth);
    }

    void writeAttribute(const QByteArray &name, QByteArrayView value)
    {
        Budget::charge(name.size() + value.size()); // Siblings repeat an inherited namespace.
        m_out.append(' ').append(name).append("=\"");
        xmlAttributeEscaper.append(m_out, value);
        m_out += '"';
    }

    // Writes a namespace declaration unless it is already in effect in the output.
    void declare(xmlNs *ns)
    {
        const QByteArray prefix = libxml::view(ns->prefix).toByteArray();
        const xmlNs *current = m_scope.find(prefix);
        if (current == ns || prefix == "xml")
            return;
        const QByteArrayView uri = libxml::view(ns->href);
        Budget::spend(uri.size() / 64);
        if (uri == libxml::view(current ? current->href : nullptr))
            return;
        m_scope.add(ns);
        writeAttribute((prefix.isEmpty() ? "xmlns" : "xmlns:") + prefix, uri);
    }

    void startLine(int depth)
    {
        Budget::charge(qint64(depth) * 4);
        m_out.append('\n').append(qsizetype(depth) * 4, ' ');
    }

    QByteArray m_out;
    NamespaceScope m_scope;
};

class XmlSplitter final : public BatchSplitter
{
public:
    XmlSplitter(const SplitterInput &input, XmlBatchRule rule)
        : m_rule(std::move(rule)), m_reader(input)
    {}

    Result<std::optional<QByteArray>> next() override
    {
        if (!m_pending.empty())
            Budget::addInput(m_reader.elementBytes());
        while (m_pending.empty()) {
            ASSIGN_OR_RETURN(const bool found, m_reader.nextElement());
            if (!found)
                return std::optional<QByteArray>();
            RETURN_IF_ERROR(readMessages());
        }
        const xmlNode *node = m_pending.front();
        m_pending.pop_front();
        // Nested matches and inherited namespaces repeat the input in message after message.
        Budget::charge(std::max<qint64>(0, m_excessBytes));
        QByteArray message = XmlMessageWriter().message(node);
        m_excessBytes += message.size();
        return std::optional(std::move(message));
    }

private:
    using Kind = XmlBatchRule::Kind;

    bool isMessageName(QByteArrayView name) const { return name.compare(m_rule.elementName) == 0; }

    // Reads the current element if the rule selects it.
    Result<void> readMessages()
    {
        if ((m_rule.kind == Kind::ElementName && !isMessageName(m_reader.localName()))
            || (m_rule.kind == Kind::Level && m_reader.level() != m_rule.level)) {
            return {};
        }
        ASSIGN_OR_RETURN(xmlDoc *const document, m_reader.readElement());
        m_excessBytes -= Budget::inputFactor * m_reader.elementBytes();
        if (m_rule.kind == Kind::Query)
            return collectByQuery(*document);
        if (m_rule.kind == Kind::Level)
            m_pending.push_back(xmlDocGetRootElement(document));
        else
            collectByName(xmlDocGetRootElement(document));
        return {};
    }

    Result<void> collectByQuery(xmlDoc &document)
    {
        // Check the text after the root element before returning any message.
        RETURN_IF_ERROR(m_reader.nextElement());
        ASSIGN_OR_RETURN(auto selection, m_rule.query->select(document));
        m_selection = std::move(selection);
        if (const xmlNodeSet *nodes = m_selection->nodesetval)
            m_pending.assign(nodes->nodeTab, nodes->nodeTab + nodes->nodeNr);
        return {};
    }

    // A matching element inside another is also a message of its own.
    void collectByName(const xmlNode *element)
    {
        if (isMessageName(libxml::view(element->name)))
            m_pending.push_back(element);
        for (const xmlNode *child = element->children; child; child = child->next) {
            if (child->type == XML_ELEMENT_NODE)
                collectByName(child);
        }
    }

    const XmlBatchRule m_rule;
    XmlBatchReader m_reader;
    libxml::Ptr<xmlXPathObject> m_selection; // Owns the namespace nodes in m_pending.
    std::deque<const xmlNode *> m_pending;
    qint64 m_excessBytes = 0; // All output so far, less the allowance for its input.
};

} // namespace

Result<BatchFormat> xmlBatchFormat(const PropertyTree &properties)
{
    const QString splitType = properties.trimmed("batchProperties/splitType", u"Element_Name"_s);
    if (splitType == QLatin1String("JavaScript"))
        return scriptBatchFormat(properties);
    auto rule = xmlBatchRuleFrom(properties, splitType);
    if (!rule)
        return rule.error();
    BatchFormat format;
    format.createSplitter = [rule = std::move(*rule)](const SplitterInput &input) {
        return std::make_unique<XmlSplitter>(input, rule);
    };
    return format;
}

} // namespace millrace
