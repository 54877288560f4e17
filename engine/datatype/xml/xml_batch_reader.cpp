// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/xml/xml_batch_reader.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/text/byte_order_mark.h"

#include <algorithm>
#include <climits>

namespace millrace {

namespace {

// More lenient than XmlQualifiedName::isValid(): a local name may start with a digit.
bool hasMisplacedColon(const XmlQualifiedName &name)
{
    return name.qualified.starts_with(':') || name.local.empty()
        || name.local.find(':') != std::string_view::npos;
}

} // namespace

XmlBatchReader::XmlBatchReader(const SplitterInput &input) : m_input(input)
{
    libxml::initialize();
    m_document.reset(q_check_ptr(xmlNewDoc(nullptr)));
}

Result<bool> XmlBatchReader::nextElement()
{
    for (;;) {
        ASSIGN_OR_RETURN(const Token token, nextToken());
        if (token == Token::EndTag)
            closeElement();
        else if (token == Token::StartTag || token == Token::EndOfInput)
            return token == Token::StartTag;
    }
}

Result<xmlDoc *> XmlBatchReader::readElement()
{
    xmlNode *previous = xmlDocGetRootElement(m_document.get());
    xmlUnlinkNode(previous);
    xmlFreeNode(previous);
    m_elementBytes = m_tokenizer.end() - m_tokenizer.begin();
    Budget::addInput(m_elementBytes);
    std::string cdata;
    xmlNode *cdataParent = nullptr;
    for (const size_t outerDepth = m_open.size() - 1;;) {
        const bool isImplied = m_endPending;
        ASSIGN_OR_RETURN(const Token token, nextToken());
        const qsizetype bytes = isImplied ? 0 : m_tokenizer.end() - m_tokenizer.begin();
        m_elementBytes += bytes;
        if (m_input.isTooLong(m_elementBytes))
            return m_input.tooLong();
        Budget::addInput(bytes);
        if (token == Token::StartTag)
            Budget::charge(qint64(sizeof(xmlAttr) * m_tokenizer.attributes().size()));
        if (token != Token::EndTag)
            Budget::charge(sizeof(xmlNode));
        if (m_open.size() - outerDepth > size_t(maxDepth)) {
            return Error{ErrorCode::Invalid,
                         u"The XML of the batch is nested deeper than %1 elements"_s.arg(maxDepth)};
        }
        // Adjacent CDATA sections are one XPath text node; writers split them around "]]>".
        if (token == Token::CData) {
            cdataParent = m_open.back().node.get();
            cdata += m_decoded;
            continue;
        }
        if (cdataParent) {
            xmlAddChild(std::exchange(cdataParent, nullptr),
                        q_check_ptr(xmlNewCDataBlock(m_document.get(), BAD_CAST cdata.c_str(),
                                                     int(cdata.size()))));
            cdata.clear();
        }
        if (token == Token::StartTag)
            continue;
        xmlNode *node = token == Token::EndTag ? closeElement().release() : createLeaf(token);
        if (m_open.size() == outerDepth) {
            xmlDocSetRootElement(m_document.get(), node);
            return m_document.get();
        }
        xmlAddChild(m_open.back().node.get(), q_check_ptr(node));
    }
}

// A token that reaches the end of the buffer without a closing '>' may continue in the source.
Result<XmlBatchReader::Token> XmlBatchReader::nextCompleteToken()
{
    for (;; refill()) {
        const Token token = m_tokenizer.next();
        const bool mayContinue = token == Token::Text || token == Token::Error
            || token == Token::EndOfInput;
        if (!mayContinue || m_tokenizer.end() < m_buffer.size())
            return token;
        if (m_input.isTooLong(m_tokenizer.end() - m_tokenizer.begin()))
            return m_input.tooLong();
        if (m_sourceError)
            return *m_sourceError;
        if (m_sourceEnded)
            return token;
    }
}

// Restarts the tokenizer at the current token with more input. Doubling the input keeps the total
// work linear in the size of a long token.
void XmlBatchReader::refill()
{
    m_bufferStart.advance(QByteArrayView(m_buffer).first(m_tokenizer.begin()));
    m_buffer.remove(0, m_tokenizer.begin());
    const qsizetype wanted = 2 * m_buffer.size();
    while (!m_sourceEnded && m_buffer.size() <= wanted) {
        const Result<bool> more = readMore(m_input.payload, m_buffer);
        if (!more)
            m_sourceError = more.error();
        m_sourceEnded = !more || !*more;
    }
    m_tokenizer = XmlTokenizer(m_buffer);
}

// Returns the next token after checking it. An empty element gives StartTag and EndTag. A start tag
// is pushed on m_open, and the content of other tokens is stored in m_decoded.
Result<XmlBatchReader::Token> XmlBatchReader::nextToken()
{
    if (std::exchange(m_endPending, false))
        return Token::EndTag;
    const Result<Token> token = nextCompleteToken();
    if (!token)
        return token;
    RETURN_IF_ERROR(processToken(*token));
    m_markupSeen |= *token != Token::Text && *token != Token::EndOfInput;
    m_endPending = *token == Token::EmptyTag;
    return m_endPending ? Token::StartTag : *token;
}

Result<void> XmlBatchReader::processToken(Token token)
{
    const qsizetype begin = m_tokenizer.begin();
    if (token == Token::Doctype) {
        return Error{ErrorCode::Invalid,
                     u"The XML of the batch has a DOCTYPE, which is not allowed"_s};
    }

    QByteArrayView raw = QByteArrayView(m_buffer).sliced(begin, m_tokenizer.end() - begin);
    if (!raw.isValidUtf8())
        return malformed(begin, "the text is not valid UTF-8");

    if (m_open.empty() && (token == Token::Text || token == Token::CData)) {
        if (!m_markupSeen && raw.startsWith(byteOrderMark))
            raw = raw.sliced(byteOrderMark.size());
        if (!trimmed(raw).isEmpty())
            return malformed(begin, "text outside of the root element");
        return {};
    }

    switch (token) {
    case Token::StartTag:
    case Token::EmptyTag: return openElement();
    case Token::EndTag:
        if (m_open.empty() || QByteArrayView(m_open.back().qualifiedName) != m_tokenizer.name())
            return malformed(begin, "an end tag has no matching start tag");
        return {};
    case Token::Text: return decode(raw, XmlContent::Text);
    case Token::Instruction:
        if (m_tokenizer.name().isEmpty())
            return malformed(begin, "processing instruction without a name");
        if (m_markupSeen && m_tokenizer.name().compare("xml", Qt::CaseInsensitive) == 0)
            return malformed(begin, "an XML declaration must be at the start");
        [[fallthrough]];
    case Token::CData:
    case Token::Comment: return decode(m_tokenizer.content(), XmlContent::CData);
    case Token::EndOfInput:
        if (!m_open.empty() || (m_markupSeen && !m_rootSeen))
            return malformed(begin, "the document ends too early");
        return {};
    default: return malformed(m_tokenizer.error().offset, m_tokenizer.error().message);
    }
}

Result<void> XmlBatchReader::openElement()
{
    if (m_open.empty() && std::exchange(m_rootSeen, true))
        return malformed(m_tokenizer.begin(), "a second root element");
    const XmlQualifiedName name(m_tokenizer.name());
    xmlNode *element = q_check_ptr(xmlNewDocNode(
        m_document.get(), nullptr, BAD_CAST std::string(name.local).c_str(), nullptr));
    m_open.push_back(
        {libxml::Ptr<xmlNode>(element), m_tokenizer.name().toByteArray(), m_scope.size()});

    Budget::checkDepth(m_open.size());
    m_prefixedAttributes.clear();

    // Declarations come first, because they apply to all names in the tag. Names are in descending
    // order and get prepended, because libxml2 would walk the whole list to append each.
    std::vector<XmlTokenizer::Attribute> attributes = m_tokenizer.attributes();
    std::ranges::sort(attributes, std::greater<>(), [](const XmlTokenizer::Attribute &attribute) {
        const XmlQualifiedName key(attribute.name);
        return std::pair(key.isDeclaration(), key.qualified);
    });
    for (const XmlTokenizer::Attribute &attribute : attributes)
        RETURN_IF_ERROR(addAttribute(element, attribute));
    ASSIGN_OR_RETURN(xmlNs *const ns, namespaceOf(element, name));
    xmlSetNs(element, ns);
    return {};
}

Result<void> XmlBatchReader::addAttribute(xmlNode *element,
                                          const XmlTokenizer::Attribute &attribute)
{
    RETURN_IF_ERROR(decode(attribute.value, XmlContent::Attribute));
    const XmlQualifiedName name(attribute.name);
    const qsizetype offset = m_tokenizer.offsetOf(attribute.name);
    Budget::spend(64);
    const QByteArray local = QByteArrayView(name.local).toByteArray();
    const xmlChar *value = BAD_CAST m_decoded.c_str();
    if (name.isDeclaration()) {
        const bool isXmlPrefix = name.local == "xml";
        if (hasMisplacedColon(name) || name.qualified == "xmlns:xmlns"
            || (!name.prefix.empty() && m_decoded.empty())
            || (isXmlPrefix && !xmlStrEqual(value, XML_XML_NAMESPACE))) {
            return malformed(offset, "invalid namespace declaration");
        }
        const xmlChar *prefix = name.prefix.empty() ? nullptr : libxml::chars(local);
        if (!isXmlPrefix) {
            xmlNs *declared = q_check_ptr(xmlNewNs(nullptr, value, prefix));
            declared->next = std::exchange(element->nsDef, declared);
            m_scope.add(declared);
        }
        return {};
    }

    ASSIGN_OR_RETURN(xmlNs *const found, namespaceOf(element, name));
    xmlNs *ns = name.prefix.empty() ? nullptr : found;
    if (ns
        && !m_prefixedAttributes.emplace(name.local, reinterpret_cast<const char *>(ns->href))
                .second)
        return malformed(offset, "the attribute " + std::string(name.local) + " appears twice");

    xmlAttr *following = std::exchange(element->properties, nullptr);
    xmlAttr *added = q_check_ptr(xmlNewNsProp(element, ns, libxml::chars(local), value));
    added->next = following;
    if (following)
        following->prev = added;
    return {};
}

// Returns null for an unprefixed name if there is no default namespace.
Result<xmlNs *> XmlBatchReader::namespaceOf(xmlNode *element, const XmlQualifiedName &name) const
{
    const qsizetype offset = m_tokenizer.offsetOf(name.qualified);
    if (hasMisplacedColon(name))
        return malformed(offset, "a name is expected");
    if (name.prefix == "xml")
        return xmlSearchNs(m_document.get(), element, BAD_CAST "xml");
    xmlNs *found = m_scope.find(name.prefix);
    if (!found && !name.prefix.empty())
        return malformed(offset, "the prefix \"" + std::string(name.prefix) + "\" is not declared");
    return found && *found->href ? found : nullptr;
}

libxml::Ptr<xmlNode> XmlBatchReader::closeElement()
{
    libxml::Ptr<xmlNode> element = std::move(m_open.back().node);
    m_scope.truncate(m_open.back().outerScopeSize);
    m_open.pop_back();
    return element;
}

xmlNode *XmlBatchReader::createLeaf(Token token) const
{
    xmlDoc *document = m_document.get();
    const xmlChar *content = BAD_CAST m_decoded.c_str();
    switch (token) {
    case Token::Comment: return xmlNewDocComment(document, content);
    case Token::Instruction:
        return xmlNewDocPI(document, libxml::chars(m_tokenizer.name().toByteArray()), content);
    default: return xmlNewDocTextLen(document, content, int(m_decoded.size()));
    }
}

Result<void> XmlBatchReader::decode(QByteArrayView raw, XmlContent content)
{
    const qsizetype offset = m_tokenizer.offsetOf(raw);
    if (raw.size() >= INT_MAX)
        return malformed(offset, "the text is longer than 2 GB");
    m_decoded.clear();
    if (const auto error = appendDecodedXml(m_decoded, raw, content, UnpairedSurrogates::Keep))
        return malformed(offset + error->offset, error->message);
    if (m_decoded.find('\0') != std::string::npos || !QByteArrayView(m_decoded).isValidUtf8())
        return malformed(offset, "the text contains U+0000 or an unpaired surrogate");
    return {};
}

Error XmlBatchReader::malformed(qsizetype offset, const std::string &reason) const
{
    XmlPosition position = m_bufferStart;
    position.advance(QByteArrayView(m_buffer).first(offset));
    return Error{
        ErrorCode::Invalid,
        u"The XML of the batch is not well formed at line %1, column %2: %3"_s.arg(position.line)
            .arg(position.column)
            .arg(QString::fromStdString(reason))};
}

} // namespace millrace
