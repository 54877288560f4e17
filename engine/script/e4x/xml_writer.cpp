// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/xml_writer.h"

#include "engine/base/budget.h"
#include "engine/text/xml/original_value.h"
#include "engine/text/xml/xml_escaping.h"

#include <algorithm>
#include <optional>

namespace millrace::e4x {

namespace {

constexpr XmlEscaper attributeEscaper("&<>\"\t\n\r", XmlEscaper::Range::Supplementary);

// Appends many small pieces to a string with less overhead than std::string::append().
class Sink
{
public:
    explicit Sink(std::string &out)
        : m_out(out), m_start(out.size()), m_at(out.data() + out.size()), m_end(m_at)
    {}
    Sink(const Sink &) = delete;
    Sink &operator=(const Sink &) = delete;
    ~Sink()
    {
        Budget::refund(m_end - m_at);
        m_out.resize(size());
    }

    size_t size() const { return size_t(m_at - m_out.data()); }
    char &back() { return m_at[-1]; }
    [[gnu::always_inline]] void append(std::string_view text) // Called for each part of a tag.
    {
        need(text.size());
        m_at = std::copy(text.begin(), text.end(), m_at);
    }
    void append(const char *text, qsizetype length) { append({text, size_t(length)}); }
    void append(size_t count, char c)
    {
        need(count);
        m_at = std::fill_n(m_at, count, c);
    }
    void push_back(char c)
    {
        need(1);
        *m_at++ = c;
    }

private:
    void need(size_t count)
    {
        if (size_t(m_end - m_at) < count)
            grow(count);
    }
    void grow(size_t count)
    {
        const size_t written = size();
        // Only a slice is initialized; the string's capacity still grows geometrically. A list is
        // written item by item, so spare space in proportion to the output would take quadratic
        // time.
        const size_t wanted = written + count
            + std::clamp<size_t>(3 * (written - m_start), 256, 65536);
        Budget::charge(qint64(wanted - m_out.size()));
        m_out.resize(wanted);
        m_at = m_out.data() + written;
        m_end = m_out.data() + m_out.size();
    }

    std::string &m_out; // Includes spare space after the output.
    const size_t m_start;
    char *m_at;
    char *m_end;
};

class Writer
{
public:
    enum class OriginalValues { Omit, Write };

    Writer(XmlPool &pool, std::string &out, std::optional<int> indent,
           OriginalValues originalValues = OriginalValues::Omit)
        : m_pool(pool), m_out(out), m_indent(indent), m_originalValues(originalValues)
    {}
    void write(const XmlNode &node);

private:
    struct Tag
    {
        XmlSymbolRef prefix;
        std::vector<XmlNamespace> declarations; // Without those already in scope.
        bool isDeclared = false; // with the element's own namespace at the end
    };
    Tag tagOf(const XmlNode &element);
    struct Open // an element whose end tag is yet to come
    {
        const XmlNode *element;
        XmlSymbolRef prefix;
        size_t startTagEnd; // in m_out
        size_t outerScope;
    };
    void openElement(const XmlNode &element);
    void closeElement();
    // Returns whether the children of `element` are indented.
    bool isIndented(const XmlNode &element) const;
    void startLine(size_t depth);
    void writeLeaf(const XmlNode &node);
    void writeSpaceAfter(const XmlNode &node);
    void writeName(const XmlSymbolRef &prefix, const XmlSymbolRef &local);
    void writeAttributes(const XmlNode &element, const std::vector<XmlNamespace> &declarations);
    void writeDeclaration(const XmlNamespace &ns);
    void writeAttribute(const XmlNode &attribute);
    bool isBound(const XmlSymbolRef &prefix, const XmlSymbolRef &uri) const;
    XmlSymbolRef uriOf(const XmlSymbolRef &prefix) const; // "" where the prefix is not bound
    XmlSymbolRef prefixFor(const XmlSymbolRef &uri) const; // null where none is bound
    XmlSymbolRef newPrefix() const;

    XmlPool &m_pool;
    Sink m_out;
    const std::optional<int> m_indent; // Unset for single-line output.
    const OriginalValues m_originalValues;
    std::vector<XmlNamespace> m_scope; // Outermost first.
    std::vector<Open> m_open;
    std::optional<XmlNamespace>
        m_undeclared; // That of the element whose start tag is being written.
};

XmlSymbolRef Writer::uriOf(const XmlSymbolRef &prefix) const
{
    Budget::spend(qint64(m_scope.size()));
    for (auto ns = m_scope.rbegin(); ns != m_scope.rend(); ++ns) {
        if (ns->prefix == prefix)
            return ns->uri;
    }
    return prefix.text() == "xml" ? m_pool.xmlUri() : m_pool.empty();
}

bool Writer::isBound(const XmlSymbolRef &prefix, const XmlSymbolRef &uri) const
{
    return uriOf(prefix) == uri;
}

XmlSymbolRef Writer::prefixFor(const XmlSymbolRef &uri) const
{
    if (uri == m_pool.xmlUri())
        return m_pool.intern("xml");
    for (auto ns = m_scope.rbegin(); ns != m_scope.rend(); ++ns) {
        if (ns->uri == uri && !ns->prefix.isEmpty() && isBound(ns->prefix, uri))
            return ns->prefix;
    }
    return {};
}

XmlSymbolRef Writer::newPrefix() const
{
    for (int i = 0;; ++i) {
        XmlSymbolRef prefix = m_pool.intern("ns" + std::to_string(i));
        if (uriOf(prefix).isEmpty())
            return prefix;
    }
}

void Writer::writeDeclaration(const XmlNamespace &ns)
{
    m_out.append(" xmlns");
    if (!ns.prefix.isEmpty()) {
        m_out.push_back(':');
        m_out.append(ns.prefix.text());
    }
    m_out.append("=\"");
    attributeEscaper.append(m_out, ns.uri.text());
    m_out.push_back('"');
}

void Writer::writeAttribute(const XmlNode &attribute)
{
    XmlSymbolRef prefix = attribute.name().prefix;
    const XmlSymbolRef &uri = attribute.name().uri;
    if (!uri.isEmpty() && (prefix.isEmpty() || !isBound(prefix, uri))) {
        // An attribute's namespace is declared directly before it.
        const XmlSymbolRef bound = prefixFor(uri);
        if (bound) {
            prefix = bound;
        } else {
            if (prefix.isEmpty() || !uriOf(prefix).isEmpty())
                prefix = newPrefix();
            m_scope.push_back({prefix, uri});
            writeDeclaration(m_scope.back());
        }
    }

    if (m_undeclared && !uri.isEmpty() && m_undeclared->prefix == prefix)
        writeDeclaration(*std::exchange(m_undeclared, std::nullopt));
    m_out.push_back(' ');
    writeName(prefix, attribute.name().local);
    m_out.append("=\"");
    attributeEscaper.append(m_out, attribute.text());
    m_out.push_back('"');
}

// As in OIE, namespace declarations precede all attributes.
void Writer::writeAttributes(const XmlNode &element, const std::vector<XmlNamespace> &declarations)
{
    for (const XmlNamespace &ns : declarations)
        writeDeclaration(ns);
    for (const XmlNode *attribute = element.firstAttribute(); attribute;
         attribute = attribute->next())
        writeAttribute(*attribute);
    if (element.originalValue() && m_originalValues == OriginalValues::Write) {
        m_out.push_back(' ');
        m_out.append(originalValueAttribute.data(), originalValueAttribute.size());
        m_out.append("=\"");
        attributeEscaper.append(m_out, element.originalValue().text());
        m_out.push_back('"');
    }
}

// Determines the element's prefix and adds a declaration if the prefix is not in scope.
Writer::Tag Writer::tagOf(const XmlNode &element)
{
    const XmlSymbolRef &uri = element.name().uri;
    Tag tag{element.name().prefix, element.declarations(), false};
    std::erase_if(tag.declarations,
                  [this](const XmlNamespace &ns) { return isBound(ns.prefix, ns.uri); });
    m_scope.insert(m_scope.end(), tag.declarations.begin(), tag.declarations.end());
    if (!tag.prefix)
        tag.prefix = isBound(m_pool.empty(), uri) ? m_pool.empty() : prefixFor(uri);
    if (!tag.prefix || uri.isEmpty())
        tag.prefix = m_pool.empty();
    if (!isBound(tag.prefix, uri)) {
        tag.isDeclared = true; // in place of a declaration of the same prefix
        m_scope.push_back({tag.prefix, uri});
        std::erase_if(tag.declarations,
                      [&](const XmlNamespace &ns) { return ns.prefix == tag.prefix; });
    } else if (m_open.empty()) { // OIE declares the prefix of the outermost element first.
        std::ranges::stable_partition(
            tag.declarations, [&](const XmlNamespace &ns) { return ns.prefix == tag.prefix; });
    }
    return tag;
}

void Writer::writeName(const XmlSymbolRef &prefix, const XmlSymbolRef &local)
{
    if (!prefix.isEmpty()) {
        m_out.append(prefix.text());
        m_out.push_back(':');
    }
    m_out.append(local.text());
}

void Writer::openElement(const XmlNode &element)
{
    const size_t outerScope = m_scope.size();
    m_out.push_back('<');
    XmlSymbolRef prefix;
    if (outerScope == 0 && element.name().uri.isEmpty() && element.declarations().empty()) {
        m_out.append(element.name().local.text());
        if (element.firstAttribute() || element.originalValue())
            writeAttributes(element, {});
    } else {
        const Tag tag = tagOf(element);
        prefix = tag.prefix;
        writeName(prefix, element.name().local);
        if (tag.isDeclared)
            m_undeclared = XmlNamespace{prefix, element.name().uri};
        writeAttributes(element, tag.declarations);
        if (m_undeclared)
            writeDeclaration(*std::exchange(m_undeclared, std::nullopt));
    }
    m_open.push_back({&element, std::move(prefix), m_out.size(), outerScope});
    m_out.push_back('>');
}

void Writer::closeElement()
{
    const Open open = std::move(m_open.back());
    m_open.pop_back();
    if (isIndented(*open.element))
        startLine(m_open.size());
    if (m_out.size() == open.startTagEnd + 1) { // nothing inside, or nothing but empty text
        m_out.back() = '/';
    } else {
        m_out.append("</");
        writeName(open.prefix, open.element->name().local);
    }
    m_out.push_back('>');
    writeSpaceAfter(*open.element);
    m_scope.resize(open.outerScope);
}

void Writer::writeSpaceAfter(const XmlNode &node)
{
    if (!node.isFollowedBySpace() || m_open.empty())
        return;
    m_out.push_back(' ');
    m_pool.noteDifference("oie-xml-writing/space"_code);
}

// ECMA-357 10.2.1: an only child that is text is not indented.
bool Writer::isIndented(const XmlNode &element) const
{
    const XmlNode *child = element.firstChild();
    return m_indent && child && (child->next() || !child->isText());
}

void Writer::startLine(size_t depth)
{
    m_out.push_back('\n');
    m_out.append(depth * size_t(std::clamp(*m_indent, 0, 100)), ' ');
}

// Iterative, so that deeply nested XML cannot overflow the stack.
void Writer::write(const XmlNode &top)
{
    const XmlNode *node = &top;
    for (;;) {
        if (!m_open.empty() && isIndented(*m_open.back().element))
            startLine(m_open.size());
        if (node->isElement()) {
            openElement(*node);
            if (node->firstChild()) {
                node = node->firstChild();
                continue;
            }
            closeElement();
        } else {
            writeLeaf(*node);
            writeSpaceAfter(*node);
        }
        while (!m_open.empty() && !node->next()) {
            node = m_open.back().element;
            closeElement();
        }
        if (m_open.empty())
            return;
        node = node->next();
    }
}

void Writer::writeLeaf(const XmlNode &node)
{
    switch (node.kind()) {
    case XmlKind::Element: break;
    case XmlKind::Text:
        e4xTextEscaper.append(m_out, m_indent ? trimmedXml(node.text()) : node.text());
        break;
    case XmlKind::CData: m_out.append(xmlCDataSection(node.text()).toStdString()); break;
    case XmlKind::Attribute:
        attributeEscaper.append(m_out, node.text());
        if (!node.text().empty())
            m_pool.noteDifference("oie-xml-attribute/markup"_code);
        break;
    case XmlKind::Comment:
        m_out.append("<!--");
        m_out.append(node.text());
        m_out.append("-->");
        break;
    case XmlKind::Instruction:
        m_out.append("<?");
        m_out.append(node.name().local.text());
        if (!node.text().empty()) {
            m_out.push_back(' ');
            m_out.append(node.text());
        }
        m_out.append("?>");
        break;
    }
}

// Scripts can give an element a name with which the markup is malformed.
bool isOrdinaryName(std::string_view name)
{
    const auto isLetter = [](char c) { return (c | 0x20) >= 'a' && (c | 0x20) <= 'z'; };
    return !name.empty() && name.size() <= LazyXml::maxNameBytes && isLetter(name.front())
        && std::ranges::all_of(name, [&](char c) {
               return (c >= '0' && c <= '9') || c == '.' || isLetter(c) || c == '_' || c == '-';
           });
}

bool addToLazyXml(const XmlNode &node, int depth, LazyXml &out)
{
    constexpr int maxDepth = 64; // Bounds the recursion.
    const std::string_view name = node.name().local.text();
    if (!node.isElement() || depth > maxDepth || node.firstAttribute() || node.originalValue()
        || node.isFollowedBySpace() || !node.name().uri.isEmpty() || !node.declarations().empty())
        return false;
    if (const auto *view = node.deferredView()) {
        out.addPart(name, *view, node.deferredPart());
        return true;
    }
    if (!isOrdinaryName(name))
        return false;

    const XmlNode *child = node.firstChild();
    if (!child || (child->kind() == XmlKind::Text && !child->next())) {
        const QByteArrayView text = child ? child->text() : std::string_view();
        out.addLeaf(name, text);
        return !text.contains('\0') && text.isValidUtf8();
    }

    out.start(name);
    for (; child; child = child->next()) {
        const bool isEmptyText = child->kind() == XmlKind::Text && child->text().empty();
        if (!isEmptyText && !addToLazyXml(*child, depth + 1, out))
            return false;
    }

    out.end();
    return true;
}

} // namespace

std::optional<LazyXml> toLazyXml(const XmlNode &node)
{
    LazyXml xml;
    return addToLazyXml(node, 0, xml) ? std::optional(std::move(xml)) : std::nullopt;
}

void appendMarkup(const XmlNode &node, std::string &out)
{
    Writer(node.pool(), out, {}).write(node);
}

void appendMarkup(const XmlNode &node, std::string &out, const XmlSettings &settings)
{
    const bool isPretty = settings.rules == XmlLayoutRules::Standard && settings.prettyPrinting;
    Writer(node.pool(), out, isPretty ? std::optional(settings.prettyIndent) : std::nullopt)
        .write(node);
}

void appendCompleteMarkup(const XmlNode &node, std::string &out)
{
    Writer(node.pool(), out, {}, Writer::OriginalValues::Write).write(node);
}

bool hasSimpleContent(const XmlNode &node)
{
    switch (node.kind()) {
    case XmlKind::Comment:
    case XmlKind::Instruction: return false;
    case XmlKind::Element:
        for (const XmlNode *child = node.firstChild(); child; child = child->next()) {
            if (child->isElement())
                return false;
        }
        return true;
    default: return true;
    }
}

void appendPlainText(const XmlNode &node, std::string &out)
{
    appendPlainText(node, out, {});
}

void appendPlainText(const XmlNode &node, std::string &out, const XmlSettings &settings)
{
    if (!hasSimpleContent(node)) {
        appendMarkup(node, out, settings);
    } else if (node.isElement()) {
        for (const XmlNode *child = node.firstChild(); child; child = child->next()) {
            if (child->isText())
                out.append(child->text());
        }
    } else {
        out.append(node.text());
    }
}

void escapeText(std::string_view text, std::string &out)
{
    e4xTextEscaper.append(out, text);
}

void escapeAttribute(std::string_view text, std::string &out)
{
    attributeEscaper.append(out, text);
}

} // namespace millrace::e4x
