// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/xml_parser.h"

#include "engine/base/budget.h"
#include "engine/script/e4x/xml_list.h"
#include "engine/script/e4x/xml_list_cache.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/xml/narrative.h"
#include "engine/text/xml/original_value.h"
#include "engine/text/xml/xml_escaping.h"

#include <algorithm>

namespace millrace::e4x {

namespace {

constexpr size_t maxAttributes = 4096; // Per element. Keeping them sorted takes quadratic time.

class TreeBuilder
{
public:
    TreeBuilder(XmlPool &pool, std::string_view text, qsizetype offset, const XmlSettings &settings,
                const XmlSymbolRef &defaultUri)
        : m_pool(pool), m_settings(settings), m_text(text), m_tokenizer(text, offset),
          m_defaultUri(defaultUri)
    {}

    XmlParseResult build();

private:
    using Token = XmlTokenizer::Token;

    struct OpenElement
    {
        XmlNode *node;
        std::string_view name;
        size_t outerScopeSize;
        XmlSymbolRef outerDefaultUri; // Set only if the element has attributes.
        XmlSymbolRef originalValue = {}; // Applied after the content has been added.
        bool hasText = false;
        bool isIndented = false; // White space precedes its first child.
        bool isNarrative = false;
        bool isInline = false; // Only in a narrative.
        bool hasInlineChild = false;
    };

    bool process(Token token);
    bool addText();
    void dropWhiteSpace(std::string_view text);
    void keepLeadingSpace();
    void addCData();
    bool addInstruction();
    bool openElement();
    bool checkEndTag();
    void closeElement();
    bool declareNamespaces();
    bool addAttributes(XmlNode &element);
    bool resolvePrefix(const XmlQualifiedName &raw, XmlName &name);
    bool decode(QByteArrayView raw, XmlContent kind);
    void add(XmlNode *node);

    std::string_view content() const
    {
        return {m_tokenizer.content().data(), size_t(m_tokenizer.content().size())};
    }
    bool trimsText() const
    {
        return m_settings.rules == XmlLayoutRules::Standard && m_settings.ignoreWhitespace;
    }
    bool fail(const std::string &message) { return failAt(m_tokenizer.begin(), message); }
    bool failAt(qsizetype offset, const std::string &message);

    XmlPool &m_pool;
    const XmlSettings &m_settings;
    std::string_view m_text;
    XmlTokenizer m_tokenizer;
    std::vector<OpenElement> m_open;
    std::vector<XmlNamespace> m_scope;
    XmlSymbolRef m_defaultUri;
    std::vector<XmlTokenizer::Attribute> m_attributes;
    std::string m_decoded;
    XmlParseResult m_result;
};

XmlParseResult TreeBuilder::build()
{
    while (m_pool.state() == XmlPool::State::Ok) {
        if (!m_open.empty() && m_tokenizer.readEndTag(m_open.back().name))
            closeElement();
        else if (!process(m_tokenizer.next()))
            break;
    }
    return std::move(m_result);
}

// Returns false at the end of the input or after an error.
bool TreeBuilder::process(Token token)
{
    switch (token) {
    case Token::Text: return addText();
    case Token::StartTag:
    case Token::EmptyTag:
        if (!openElement())
            return false;
        if (token == Token::EmptyTag)
            closeElement();
        return true;
    case Token::EndTag:
        if (!checkEndTag())
            return false;
        closeElement();
        return true;
    case Token::CData: addCData(); return true;
    case Token::Comment:
        if (m_settings.rules == XmlLayoutRules::Oie || !m_settings.ignoreComments)
            add(m_pool.newNode(XmlKind::Comment, {}, content()));
        return true;
    case Token::Instruction: return addInstruction();
    case Token::Doctype: return fail("a DOCTYPE is not allowed");
    case Token::Error: return failAt(m_tokenizer.error().offset, m_tokenizer.error().message);
    case Token::EndOfInput:
        if (!m_open.empty())
            fail("<" + std::string(m_open.back().name) + "> is not closed");
    }
    return false;
}

bool TreeBuilder::failAt(qsizetype offset, const std::string &message)
{
    XmlPosition position;
    position.advance(m_text.substr(0, size_t(offset)));
    m_result.error = "line " + std::to_string(position.line) + ", column "
        + std::to_string(position.column) + ": " + message;
    return false;
}

inline void TreeBuilder::add(XmlNode *node)
{
    if (m_open.empty())
        m_result.nodes.emplace_back(node);
    else
        m_open.back().node->insert(node, nullptr);
}

bool TreeBuilder::decode(QByteArrayView raw, XmlContent kind)
{
    m_decoded.clear();
    const auto error = appendDecodedXml(m_decoded, raw, kind, UnpairedSurrogates::Keep);
    return !error || failAt(m_tokenizer.offsetOf(raw) + error->offset, error->message);
}

bool TreeBuilder::addText()
{
    std::string_view text = content();
    if (m_tokenizer.needsDecoding()) {
        if (!decode(text, XmlContent::Text))
            return false;
        text = m_decoded;
    }
    const bool isLeaf = !m_open.empty() && !m_open.back().node->firstChild()
        && m_text.substr(size_t(m_tokenizer.end())).starts_with("</");
    if (m_settings.ignoreWhitespace && !isLeaf && trimmedXml(text).empty()) {
        dropWhiteSpace(text);
        return true;
    }
    if (!m_open.empty())
        m_open.back().hasText = true;
    if (trimsText())
        text = trimmedXml(text);
    if (!text.empty())
        add(m_pool.newNode(XmlKind::Text, {}, text));
    return true;
}

// OIE turns `<b>no</b> <i>table</i>` into one word. White space between two elements is taken to
// separate words if text precedes it in the parent, or if it is one space and not indentation. In a
// narrative, the names of the elements tell.
void TreeBuilder::dropWhiteSpace(std::string_view text)
{
    if (m_open.empty() || m_settings.rules != XmlLayoutRules::Oie)
        return;
    OpenElement &open = m_open.back();
    XmlNode *previous = open.node->lastChild();
    if (!previous) {
        open.isIndented = true;
        keepLeadingSpace();
        return;
    }
    const bool isLast = m_text.substr(size_t(m_tokenizer.end())).starts_with("</");
    const bool followsWords = open.hasText || open.hasInlineChild
        || (text == " " && !open.isIndented);
    if (open.isInline || (followsWords && !isLast))
        previous->setFollowedBySpace();
}

// White space at the start of an inline element reads the same in front of it.
void TreeBuilder::keepLeadingSpace()
{
    for (auto open = m_open.rbegin(); open != m_open.rend() && open->isInline; ++open) {
        if (XmlNode *previous = open->node->previous())
            return previous->setFollowedBySpace();
    }
}

void TreeBuilder::addCData()
{
    decode(content(), XmlContent::CData);
    if (!m_open.empty() && m_open.back().isNarrative)
        m_open.back().hasText = true;
    add(m_pool.newNode(XmlKind::CData, {},
                       std::string(trimsText() ? trimmedXml(m_decoded) : m_decoded)));
}

bool TreeBuilder::addInstruction()
{
    const XmlQualifiedName target(m_tokenizer.name());
    if (target.qualified.empty() || !target.isValid())
        return fail("processing instruction without a name");
    if (m_tokenizer.name().compare("xml", Qt::CaseInsensitive) == 0 && !m_result.nodes.empty())
        return fail("an XML declaration must be at the start");
    if (target.qualified != "xml" && !m_settings.ignoreInstructions) {
        XmlName name{m_pool.intern(target.qualified), m_pool.empty(), m_pool.empty()};
        add(m_pool.newNode(XmlKind::Instruction, std::move(name), content()));
    }
    return true;
}

bool TreeBuilder::resolvePrefix(const XmlQualifiedName &raw, XmlName &name)
{
    if (!raw.isValid())
        return failAt(m_tokenizer.offsetOf(raw.local), "a name is expected");
    name.prefix = m_pool.intern(raw.prefix);
    if (raw.prefix == "xml") {
        name.uri = m_pool.xmlUri();
        return true;
    }
    Budget::spend(qint64(m_scope.size()));
    for (auto ns = m_scope.rbegin(); ns != m_scope.rend(); ++ns) {
        if (ns->prefix == name.prefix) {
            name.uri = ns->uri;
            return true;
        }
    }
    return failAt(m_tokenizer.offsetOf(raw.qualified),
                  "the prefix \"" + std::string(raw.prefix) + "\" is not declared");
}

bool TreeBuilder::declareNamespaces()
{
    if (m_tokenizer.attributes().size() > maxAttributes)
        return fail("more than " + std::to_string(maxAttributes) + " attributes");

    for (const XmlTokenizer::Attribute &attribute : m_tokenizer.attributes()) {
        if (attribute.name.front() != 'x') // Avoids splitting most names twice.
            continue;
        const XmlQualifiedName name(attribute.name);
        if (!name.isDeclaration())
            continue;
        if (!name.isValid())
            return failAt(m_tokenizer.offsetOf(name.local), "a name is expected");
        if (!decode(attribute.value, XmlContent::Attribute))
            return false;
        const bool isDefault = name.prefix.empty();
        if (!isDefault && m_decoded.empty())
            return fail("a prefix cannot be bound to an empty namespace");
        m_scope.push_back(
            {isDefault ? m_pool.empty() : m_pool.intern(name.local), m_pool.intern(m_decoded)});
        if (isDefault)
            m_defaultUri = m_scope.back().uri;
    }
    return true;
}

bool TreeBuilder::addAttributes(XmlNode &element)
{
    // In descending order, each attribute is inserted at the front of the sorted list.
    m_attributes = m_tokenizer.attributes();
    std::ranges::sort(m_attributes, std::greater<>(), [](const XmlTokenizer::Attribute &attribute) {
        return std::string_view(attribute.name.data(), size_t(attribute.name.size()));
    });

    for (const XmlTokenizer::Attribute &attribute : m_attributes) {
        const XmlQualifiedName raw(attribute.name);
        if (raw.isDeclaration())
            continue;
        XmlName name{m_pool.intern(raw.local), m_pool.empty(), m_pool.empty()};
        if (!decode(attribute.value, XmlContent::Attribute)
            || (raw.hasColon() && !resolvePrefix(raw, name)))
            return false;
        if (QByteArrayView(attribute.name) == originalValueAttribute) {
            m_open.back().originalValue = m_pool.intern(m_decoded);
            continue;
        }
        if (!raw.prefix.empty() && element.attribute(name))
            return fail("the attribute " + std::string(raw.qualified)
                        + " appears twice, with another prefix");
        element.insertAttribute(m_pool.newNode(XmlKind::Attribute, std::move(name), m_decoded));
    }
    return true;
}

bool TreeBuilder::openElement()
{
    if (int(m_open.size()) >= m_pool.limits().maxDepth)
        return fail("nested deeper than " + std::to_string(m_pool.limits().maxDepth) + " elements");

    const bool hasAttributes = !m_tokenizer.attributes().empty();
    const size_t outerScopeSize = m_scope.size();
    XmlSymbolRef outerDefaultUri = hasAttributes ? m_defaultUri : XmlSymbolRef();
    const XmlQualifiedName raw(m_tokenizer.name());
    if (hasAttributes && !declareNamespaces())
        return false;

    XmlName name{m_pool.intern(raw.local), m_defaultUri, m_pool.empty()};
    if (raw.hasColon() && !resolvePrefix(raw, name))
        return false;

    XmlNode *element = m_pool.newNode(XmlKind::Element, std::move(name));
    add(element);
    for (size_t i = outerScopeSize; i < m_scope.size(); ++i)
        element->declare(m_scope[i]);
    const bool isInNarrative = !m_open.empty() && m_open.back().isNarrative;
    const bool isInline = isInNarrative && isInlineNarrative(raw.local);
    if (isInline)
        m_open.back().hasInlineChild = true;
    m_open.push_back({element, raw.qualified, outerScopeSize, std::move(outerDefaultUri)});
    m_open.back().isNarrative = isInNarrative || isNarrativeBlock(raw.local);
    m_open.back().isInline = isInline;
    return !hasAttributes || addAttributes(*element);
}

bool TreeBuilder::checkEndTag()
{
    const std::string name(m_tokenizer.name().begin(), m_tokenizer.name().end());
    if (m_open.empty())
        return fail("</" + name + "> without a start tag");
    if (m_open.back().name != name)
        return fail("<" + std::string(m_open.back().name) + "> is closed by </" + name + ">");
    return true;
}

inline void TreeBuilder::closeElement()
{
    OpenElement &open = m_open.back();
    if (open.originalValue)
        open.node->setOriginalValue(std::move(open.originalValue));
    if (m_scope.size() != open.outerScopeSize) {
        m_scope.resize(open.outerScopeSize);
        m_defaultUri = std::move(open.outerDefaultUri);
    }
    m_open.pop_back();
}

} // namespace

XmlParseResult parseXml(XmlPool &pool, std::string_view text, XmlSource source,
                        const XmlSettings &settings, const XmlSymbolRef &defaultUri)
{
    if (pool.listCache && text.size() > 64 << 10) // The trees in it may be garbage by now.
        pool.listCache->clear();
    qsizetype offset = byteOrderMarkSize(QByteArrayView(text));
    if (source == XmlSource::Document)
        offset = trimmedXml(text.substr(size_t(offset))).data() - text.data();
    return TreeBuilder(pool, text, offset, settings, defaultUri).build();
}

} // namespace millrace::e4x
