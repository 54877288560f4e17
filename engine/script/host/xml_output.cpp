// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/xml_output.h"

#include "engine/base/budget.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/charset.h"
#include "engine/xml/xml_escaping.h"

#include <QHash>

#include <utility>

namespace millrace {

namespace {

constexpr int indentWidth = 4;

bool isBlank(const xmlNode *node)
{
    return (node->type == XML_TEXT_NODE || node->type == XML_CDATA_SECTION_NODE)
        && libxml::view(node->content).trimmed().isEmpty();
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
        : m_indents(layout.indent),
          m_charset(Charset::find(QString::fromUtf8(layout.encoding)).value_or(Charset()))
    {}

    void node(const xmlNode *node, int depth)
    {
        Budget::charge(out.size() - std::exchange(m_charged, out.size()));
        switch (node->type) {
        case XML_ELEMENT_NODE: return element(node, depth);
        case XML_TEXT_NODE: return text(libxml::view(node->content));
        case XML_CDATA_SECTION_NODE:
            out += "<![CDATA[";
            encodable(libxml::view(node->content).toByteArray(), "]]>", "<![CDATA[");
            out += "]]>";
            return;
        case XML_COMMENT_NODE:
            out += "<!--";
            out += libxml::view(node->content);
            out += "-->";
            return;
        case XML_PI_NODE:
            out += "<?";
            out += libxml::view(node->name);
            if (node->content) {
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
            out += "/>";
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
        if (!m_indents || !hasOthers) {
            for (const xmlNode *child = parent->children; child; child = child->next)
                node(child, depth + 1);
            return;
        }
        for (const xmlNode *child = parent->children; child; child = child->next) {
            if (isBlank(child))
                continue;
            line(depth + 1);
            if (child->type == XML_TEXT_NODE)
                text(libxml::view(child->content).trimmed());
            else
                node(child, depth + 1);
        }
        line(depth);
    }

    void line(int depth)
    {
        out += '\n';
        out += QByteArray(qsizetype(depth) * indentWidth, ' ');
    }

    void text(QByteArrayView content) { encodable(xmlTextEscaper.escaped(content)); }
    void attributeText(QByteArrayView content) { encodable(xmlAttributeEscaper.escaped(content)); }

    // Writes each character that the encoding lacks as a reference between `before` and `after`.
    void encodable(const QByteArray &utf8, const char *before = "", const char *after = "")
    {
        for (qsizetype at = 0; at < utf8.size();) {
            if (uchar(utf8[at]) < 0x80) {
                out += utf8[at++];
                continue;
            }
            const qsizetype start = at++;
            while (at < utf8.size() && (uchar(utf8[at]) & 0xc0) == 0x80)
                ++at;
            const QByteArray character = utf8.sliced(start, at - start);
            auto lacking = m_lacking.find(character);
            if (lacking == m_lacking.end()) {
                qsizetype count = 0;
                m_charset.fromUtf8(character, &count);
                lacking = m_lacking.insert(character, count > 0);
            }
            if (*lacking) {
                const uint code = stringWithByteOrderMark(character).toUcs4().value(0);
                out += before + ("&#" + QByteArray::number(code) + ';') + after;
            } else {
                out += character;
            }
        }
    }

    const bool m_indents;
    const Charset m_charset;
    QHash<QByteArray, bool> m_lacking; // Whether m_charset lacks a character.
    qsizetype m_charged = 0;
};

} // namespace

QByteArray writeXmlTree(const xmlDoc *document, const XmlLayout &layout)
{
    TreeWriter writer(layout);
    if (layout.declaration) {
        writer.out += "<?xml version=\"1.0\" encoding=\"" + layout.encoding + '"';
        if (!layout.standalone.isEmpty())
            writer.out += " standalone=\"" + layout.standalone + '"';
        writer.out += "?>";
    }
    for (const xmlNode *child = document->children; child; child = child->next) {
        if (isBlank(child) || child->type == XML_DTD_NODE)
            continue;
        writer.node(child, 0);
        if (layout.indent)
            writer.out += '\n';
    }
    return writer.out;
}

} // namespace millrace
