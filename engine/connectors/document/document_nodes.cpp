// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/document/document_nodes.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/xml/xml_reader.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

class DocumentReader
{
public:
    DocumentReader(const QByteArray &xhtml, const LinkLoader &load) : m_reader(xhtml), m_load(load)
    {}

    Result<DocumentNodes> read()
    {
        for (Token token = m_reader.next(); token != Token::EndOfDocument;
             token = m_reader.next()) {
            if (token == Token::Bad)
                return m_reader.error();
            if (token == Token::Text)
                append({Kind::Text, m_reader.text().toByteArray()});
            else if (token == Token::End)
                append({Kind::End, m_reader.name().toByteArray().toLower()});
            else
                RETURN_IF_ERROR(startElement());
        }
        return std::move(m_nodes);
    }

private:
    using Token = XmlReader::Token;
    using Kind = DocumentNode::Kind;

    void append(DocumentNode node)
    {
        qsizetype size = qsizetype(sizeof node) + node.value.size();
        for (const QByteArray &value : std::as_const(node.attributes))
            size += value.size();
        Budget::charge(size);
        m_nodes.push_back(std::move(node));
    }

    // Skips the current element and returns its text.
    QByteArray takeElement()
    {
        QByteArray text;
        for (int open = 1; open > 0;) {
            switch (m_reader.next()) {
            case Token::Start: ++open; break;
            case Token::Text: text.append(m_reader.text()); break;
            default: --open; break;
            }
        }
        return text;
    }

    Result<void> startElement()
    {
        static const QRegularExpression noDisplay(uR"((?i)display\s*:\s*none)"_s);
        const QByteArray name = m_reader.name().toByteArray().toLower();
        QMap<QByteArray, QByteArray> attributes;
        for (const auto &[key, value] : m_reader.attributes())
            attributes.insert(key.toByteArray().toLower(), value);
        if (name == "script" || attributes.value("media") == "screen"
            || attributes.value("type") == "hidden"
            || (name == "link" && attributes.value("rel").toLower() != "stylesheet")
            || (m_reader.depth() > 1
                && QString::fromUtf8(attributes.value("style")).contains(noDisplay))) {
            takeElement();
            return {};
        }

        if (name == "style" || name == "link") {
            const QByteArray text = takeElement();
            ASSIGN_OR_RETURN(const QByteArray css,
                             name == "link" ? m_load(attributes.value("href")) : text);
            append({Kind::Start, "style", attributes});
            append({Kind::Text, css.startsWith("\xEF\xBB\xBF") ? css.mid(3) : css});
            append({Kind::End, "style"});
            return {};
        }

        if (name == "input" || name == "select" || name == "svg" || name == "object")
            return m_reader.errorHere(u"Unsupported element"_s, QString::fromUtf8(name));
        if (name == "img" && !attributes.value("src").startsWith("data:")) {
            ASSIGN_OR_RETURN(const QByteArray image, m_load(attributes.value("src")));
            attributes.insert("src", "data:;base64," + image.toBase64());
        }

        append({Kind::Start, name, attributes});
        return {};
    }

    XmlReader m_reader;
    const LinkLoader &m_load;
    DocumentNodes m_nodes;
};

} // namespace

qreal defaultPageMargin(QSizeF page)
{
    return std::min({36.0, page.width() / 8, page.height() / 8});
}

Result<DocumentNodes> readDocument(const QByteArray &xhtml, const LinkLoader &load)
{
    QByteArray whole = xhtml;
    if (!whole.contains("<html"))
        whole = "<html>" + (whole.contains("<body") ? whole : "<body>" + whole + "</body>")
            + "</html>";
    return DocumentReader(whole, load).read();
}

} // namespace millrace
