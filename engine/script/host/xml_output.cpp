// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/xml_output.h"

#include "engine/base/budget.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/charset.h"
#include "engine/text/xml/xml_escaping.h"

#include <QHash>

#include <utility>

namespace millrace {

namespace {

constexpr int indentWidth = 4;

// libxslt marks the result of disable-output-escaping with this name.
bool isUnescaped(const xmlNode *node)
{
    return libxml::view(node->name) == "textnoenc";
}

bool isText(const xmlNode *node)
{
    return node->type == XML_TEXT_NODE || node->type == XML_CDATA_SECTION_NODE
        || node->type == XML_ENTITY_REF_NODE;
}

class TreeWriter
{
public:
    explicit TreeWriter(const XmlLayout &layout)
        : m_layout(layout), m_isUtf16(layout.encoding.toUpper().startsWith("UTF-16")),
          m_charset(Charset::find(QString::fromUtf8(layout.encoding)).value_or(Charset()))
    {}

    void node(const xmlNode *node, int depth)
    {
        Budget::charge(out.size() - std::exchange(m_charged, out.size()));
        switch (node->type) {
        case XML_ELEMENT_NODE: return element(node, depth);
        case XML_TEXT_NODE:
        case XML_CDATA_SECTION_NODE: return text(node, libxml::view(node->content));
        case XML_COMMENT_NODE:
            out += "<!--";
            out += libxml::view(node->content);
            out += "-->";
            return;
        case XML_PI_NODE:
            out += "<?";
            out += libxml::view(node->name);
            if (!libxml::view(node->content).isEmpty()) {
                out += ' ';
                out += libxml::view(node->content);
            }
            out += "?>";
            return;
        case XML_ENTITY_REF_NODE:
            out += '&';
            out += libxml::view(node->name);
            out += ';';
            return;
        default: return;
        }
    }

    QByteArray out;

private:
    enum class Place { Text, Attribute, CData };

    void name(const xmlNs *space, const xmlChar *local)
    {
        if (space && space->prefix) {
            out += libxml::view(space->prefix);
            out += ':';
        }
        out += libxml::view(local);
    }

    void element(const xmlNode *node, int depth)
    {
        out += '<';
        name(node->ns, node->name);
        for (const xmlNs *space = node->nsDef; space; space = space->next) {
            out += space->prefix ? " xmlns:" : " xmlns";
            out += libxml::view(space->prefix);
            out += "=\"";
            attributeText(libxml::view(space->href));
            out += '"';
        }

        for (const xmlAttr *attribute = node->properties; attribute; attribute = attribute->next) {
            out += ' ';
            name(attribute->ns, attribute->name);
            out += "=\"";
            for (const xmlNode *part = attribute->children; part; part = part->next) {
                if (part->type == XML_TEXT_NODE)
                    attributeText(libxml::view(part->content));
                else
                    this->node(part, depth);
            }
            out += '"';
        }

        if (!node->children) {
            const bool isXhtml = !m_layout.systemId.isEmpty()
                && m_layout.publicId.startsWith("-//W3C//DTD XHTML");
            out += isXhtml ? " />" : "/>";
            return;
        }

        out += '>';
        children(node, depth);
        out += "</";
        name(node->ns, node->name);
        out += '>';
    }

    // Text-only content stays inline; otherwise each child gets its own line.
    void children(const xmlNode *parent, int depth)
    {
        bool hasOthers = false;
        for (const xmlNode *child = parent->children; child; child = child->next)
            hasOthers |= !isText(child);
        if (!hasOthers || !isIndented(parent)) {
            for (const xmlNode *child = parent->children; child; child = child->next)
                node(child, depth + 1);
            return;
        }

        for (const xmlNode *child = parent->children; child; child = child->next) {
            const bool continuesText = isText(child) && child->prev && isText(child->prev);
            const bool startsLine = !continuesText && !isCData(child);
            if (startsLine)
                line(depth + 1);
            if (!startsLine || child->type != XML_TEXT_NODE) {
                node(child, depth + 1);
                continue;
            }
            QByteArrayView content = libxml::view(child->content);
            while (content.startsWith('\n'))
                content = content.sliced(1);
            text(child, content);
        }
        if (!isCData(parent->last))
            line(depth);
    }

    bool isIndented(const xmlNode *element) const
    {
        return m_layout.indent
            && !(m_layout.obeysXmlSpace && xmlNodeGetSpacePreserve(element) == 1);
    }

    bool isCData(const xmlNode *node) const
    {
        if (node->type != XML_TEXT_NODE)
            return node->type == XML_CDATA_SECTION_NODE;
        return m_layout.hasCData && node->parent->type == XML_ELEMENT_NODE
            && m_layout.hasCData(*node->parent);
    }

    void line(int depth)
    {
        out += '\n';
        out += QByteArray(qsizetype(depth) * indentWidth, ' ');
    }

    void text(const xmlNode *node, QByteArrayView content)
    {
        if (isCData(node))
            encodable(xmlCDataSection(content), Place::CData);
        else if (isUnescaped(node))
            out += content;
        else
            encodable(xmlTextEscaper.escaped(content), Place::Text);
    }

    void attributeText(QByteArrayView content)
    {
        encodable(xmlAttributeEscaper.escaped(content), Place::Attribute);
    }

    void encodable(const QByteArray &utf8, Place place)
    {
        for (qsizetype at = 0; at < utf8.size();) {
            if (uchar(utf8[at]) < 0x7f) {
                out += utf8[at++];
                continue;
            }

            const qsizetype start = at++;
            while (at < utf8.size() && (uchar(utf8[at]) & 0xc0) == 0x80)
                ++at;
            const QByteArray character = utf8.sliced(start, at - start);
            if (!needsReference(character, place)) {
                out += character;
                continue;
            }

            const uint code = stringWithByteOrderMark(character).toUcs4().value(0);
            const QByteArray reference = "&#" + QByteArray::number(code) + ';';
            if (place == Place::CData)
                out += "]]>" + reference + "<![CDATA[";
            else
                out += reference;
        }
    }

    // `character` is the UTF-8 of U+007F or a higher one.
    bool needsReference(const QByteArray &character, Place place)
    {
        const bool isControl = character < "\xc2\xa0";
        const bool isSupplementary = character.size() == 4;
        if (isControl && place == Place::Text)
            return true;
        if (isSupplementary && place != Place::CData && !m_isUtf16)
            return true;

        auto lacking = m_lacking.find(character);
        if (lacking == m_lacking.end()) {
            qsizetype count = 0;
            m_charset.fromUtf8(character, &count);
            lacking = m_lacking.insert(character, count > 0);
        }
        return *lacking;
    }

    const XmlLayout &m_layout;
    const bool m_isUtf16;
    const Charset m_charset;
    QHash<QByteArray, bool> m_lacking; // Whether m_charset lacks a character.
    qsizetype m_charged = 0;
};

} // namespace

QByteArray doctypeLine(const QByteArray &root, const XmlLayout &layout)
{
    QByteArray line = "<!DOCTYPE " + root;
    if (layout.publicId.isEmpty())
        line += " SYSTEM";
    else
        line += " PUBLIC \"" + layout.publicId + '"';
    if (!layout.systemId.isEmpty())
        line += " \"" + layout.systemId + '"';
    return line + ">\n";
}

QByteArray writeXmlTree(const xmlDoc *document, const XmlLayout &layout)
{
    TreeWriter writer(layout);
    if (layout.declaration) {
        writer.out += "<?xml version=\"" + layout.version + "\" encoding=\"" + layout.encoding
            + '"';
        if (!layout.standalone.isEmpty())
            writer.out += " standalone=\"" + layout.standalone + '"';
        writer.out += "?>";
        const bool isPlain = layout.standalone.isEmpty() && layout.publicId.isEmpty()
            && layout.systemId.isEmpty();
        if (layout.indent && !isPlain)
            writer.out += '\n';
    }

    const xmlNode *root = xmlDocGetRootElement(document);
    for (const xmlNode *child = document->children; child; child = child->next) {
        if (child == root && !layout.systemId.isEmpty())
            writer.out += doctypeLine(libxml::qualifiedName(root->ns, root->name), layout);
        writer.node(child, 0);
    }
    if (layout.indent && document->last && !isText(document->last))
        writer.out += '\n';
    return writer.out;
}

} // namespace millrace
