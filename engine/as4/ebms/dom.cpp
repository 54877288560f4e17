// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/dom.h"

#include "engine/text/xml/xml_encoding.h"
#include "engine/text/xml/xml_escaping.h"

#include <QDateTime>
#include <QUrl>

namespace millrace::as4::ebms {

namespace {

const xmlChar *xmlChars(const char *text)
{
    return reinterpret_cast<const xmlChar *>(text);
}

QString takeText(xmlChar *text)
{
    const libxml::Ptr<xmlChar> owned(text);
    return QString::fromUtf8(libxml::view(text));
}

// Refuses what makes libxml2 slow, and what makes the canonical form huge: that can repeat a
// namespace declaration for each name, and xmlsec's buffers overflow at 2 GiB.
Result<void> checkMarkup(const QByteArray &xml)
{
    using Token = XmlTokenizer::Token;
    constexpr size_t maxAttributes = 100;
    constexpr int maxDeclarationsInScope = 100;
    constexpr qsizetype maxPrefixListBytes = 200;
    constexpr qint64 maxRepeatedBytes = 64 << 20;
    const Error tooComplex{ErrorCode::Invalid, u"the XML has too many attributes or namespaces"_s};
    std::vector<int> scopes{0};
    qint64 names = 0;
    qint64 longestUri = 0;
    XmlTokenizer tokens(xml);
    for (Token token = tokens.next(); token != Token::EndOfInput; token = tokens.next()) {
        if (token == Token::Doctype)
            return Error{ErrorCode::Invalid, u"the XML has a document type declaration"_s};
        if (token == Token::Error) {
            return Error{ErrorCode::Invalid,
                         u"the XML is malformed in line %1"_s.arg(
                             xml.first(tokens.begin()).count('\n') + 1)};
        }
        if (token == Token::EndTag && scopes.size() > 1)
            scopes.pop_back();
        if (token != Token::StartTag && token != Token::EmptyTag)
            continue;
        int declarations = scopes.back();
        for (const auto &[name, value] : tokens.attributes()) {
            if (name.startsWith("xmlns")) {
                ++declarations;
                longestUri = std::max<qint64>(longestUri, value.size());
            } else if (name.endsWith("PrefixList") && value.size() > maxPrefixListBytes) {
                return tooComplex;
            }
        }
        names += 1 + std::ssize(tokens.attributes());
        if (tokens.attributes().size() > maxAttributes || declarations > maxDeclarationsInScope
            || names * longestUri > maxRepeatedBytes)
            return tooComplex;
        if (token == Token::StartTag)
            scopes.push_back(declarations);
    }
    return {};
}

} // namespace

QString uri(const char *base, const char *name)
{
    return QString::fromLatin1(base) + QLatin1StringView(name);
}

QString cidUrl(const QString &contentId)
{
    return "cid:"_L1 + QString::fromLatin1(QUrl::toPercentEncoding(contentId, "@=$!"));
}

QString contentIdOf(const QString &url)
{
    return url.startsWith("cid:"_L1) ? QUrl::fromPercentEncoding(url.mid(4).toUtf8()) : QString();
}

QString formatTime(Timestamp time)
{
    return QDateTime::fromMSecsSinceEpoch(time).toUTC().toString(Qt::ISODateWithMs);
}

std::optional<Timestamp> parseTime(const QString &text)
{
    QDateTime time = QDateTime::fromString(text.trimmed(), Qt::ISODateWithMs);
    if (time.timeSpec() == Qt::LocalTime)
        time = QDateTime::fromString(text.trimmed() + u'Z', Qt::ISODateWithMs);
    return time.isValid() ? std::optional(time.toMSecsSinceEpoch()) : std::nullopt;
}

bool isXmlText(const QString &text)
{
    return text.isValidUtf16() && std::ranges::all_of(text, [](QChar c) {
               return c < u' ' ? c == u'\t' || c == u'\n' || c == u'\r' : c.unicode() < 0xfffe;
           });
}

Result<libxml::Ptr<xmlDoc>> parseXml(const QByteArray &xml, const QByteArray &charset)
{
    ASSIGN_OR_RETURN(const QByteArray text, xmlToUtf8(xml, u"the XML"_s, charset));
    RETURN_IF_ERROR(checkMarkup(text));
    const libxml::ErrorCapture errors;
    libxml::Ptr<xmlDoc> document = libxml::parse(text, libxml::CData::AsText);
    // The parser's own message could quote content.
    if (!document || !errors.entries().empty()) {
        const int line = errors.entries().empty() ? 1 : errors.entries().front().line;
        return Error{ErrorCode::Invalid, u"the XML is malformed in line %1"_s.arg(line)};
    }
    if (document->intSubset)
        return Error{ErrorCode::Invalid, u"the XML has a document type declaration"_s};
    return document;
}

Element Element::rootOf(const libxml::Ptr<xmlDoc> &document)
{
    return xmlDocGetRootElement(document.get());
}

QString Element::name() const
{
    return m_node ? QString::fromUtf8(libxml::view(m_node->name)) : QString();
}

bool Element::is(const char *space, const char *name) const
{
    return m_node && m_node->ns && xmlStrEqual(m_node->name, xmlChars(name))
        && xmlStrEqual(m_node->ns->href, xmlChars(space));
}

std::vector<Element> Element::children() const
{
    std::vector<Element> found;
    for (xmlNode *node = xmlFirstElementChild(m_node); node; node = xmlNextElementSibling(node))
        found.emplace_back(node);
    return found;
}

std::vector<Element> Element::children(const char *space, const char *name) const
{
    std::vector<Element> found = children();
    std::erase_if(found, [&](Element element) { return !element.is(space, name); });
    return found;
}

Element Element::child(const char *space, const char *name) const
{
    const std::vector<Element> found = children(space, name);
    return found.size() == 1 ? found.front() : Element();
}

QString Element::attribute(const char *name, const char *space) const
{
    return takeText(xmlGetNsProp(m_node, xmlChars(name), xmlChars(space)));
}

QString Element::text() const
{
    return takeText(xmlNodeGetContent(m_node));
}

QByteArray Element::toXml() const
{
    const libxml::Ptr<xmlDoc> document(xmlNewDoc(nullptr));
    xmlNode *root = xmlDocCopyNode(m_node, document.get(), 1);
    xmlDocSetRootElement(document.get(), root);
    // A value such as that of xsi:type can use a prefix that no name does.
    for (const xmlNode *outer = m_node->parent; outer && outer->type == XML_ELEMENT_NODE;
         outer = outer->parent) {
        for (const xmlNs *space = outer->nsDef; space; space = space->next) {
            const bool isOfSoap = space == outer->ns || xmlStrEqual(space->href, xmlChars(ns::wsu));
            if (space->prefix && !isOfSoap && !xmlSearchNs(document.get(), root, space->prefix))
                xmlNewNs(root, space->href, space->prefix);
        }
    }
    xmlChar *text = nullptr;
    int size = 0;
    xmlDocDumpMemoryEnc(document.get(), &text, &size, "UTF-8");
    return takeText(text).toUtf8();
}

Result<IdIndex, Fault> indexIds(Element root)
{
    IdIndex index;
    for (std::vector<Element> pending{root}; !pending.empty();) {
        const Element element = pending.back();
        pending.pop_back();
        for (const QString &id : {element.attribute("Id", ns::wsu), element.attribute("Id")}) {
            if (id.isEmpty())
                continue;
            if (index.value(u'#' + id, element) != element)
                return Fault(EbmsCode::InvalidHeader, u"two elements have the same ID"_s);
            index.insert(u'#' + id, element);
        }
        std::ranges::copy(element.children(), std::back_inserter(pending));
    }
    return index;
}

Markup &Markup::open(const char *name, Attributes attributes)
{
    m_open.push_back(name);
    m_xml.append('<').append(name);
    for (const auto &[key, value] : attributes) {
        if (value.isEmpty())
            continue;
        m_xml.append(' ').append(key).append("=\"");
        m_xml.append(xmlAttributeEscaper.escaped(checked(value))).append('"');
    }
    return raw(">");
}

Markup &Markup::close(int count)
{
    for (; count > 0; --count) {
        m_xml.append("</").append(m_open.back()).append('>');
        m_open.pop_back();
    }
    return *this;
}

Markup &Markup::leaf(const char *name, const QString &text, Attributes attributes)
{
    open(name, attributes);
    return raw(xmlTextEscaper.escaped(checked(text))).close();
}

Markup &Markup::optionalLeaf(const char *name, const QString &text, Attributes attributes)
{
    return text.isEmpty() ? *this : leaf(name, text, attributes);
}

Markup &Markup::binaryLeaf(const char *name, const QByteArray &bytes, Attributes attributes)
{
    return open(name, attributes).raw(bytes.toBase64()).close();
}

Markup &Markup::raw(const QByteArray &xml)
{
    m_xml += xml;
    return *this;
}

void Markup::refuse(const QString &reason)
{
    if (m_problem.isEmpty())
        m_problem = reason;
}

Result<QByteArray> Markup::finish()
{
    if (!m_problem.isEmpty())
        return Error{ErrorCode::Invalid, m_problem};
    return close(int(m_open.size())).m_xml;
}

QByteArray Markup::checked(const QString &text)
{
    if (!isXmlText(text))
        refuse(u"%1 has a character that XML cannot hold"_s.arg(QLatin1StringView(m_open.back())));
    return text.toUtf8();
}

} // namespace millrace::as4::ebms
