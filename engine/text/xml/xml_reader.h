// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/text/xml/xml_escaping.h"

#include <QByteArray>

#include <utility>
#include <vector>

namespace millrace {

/// A pull parser for a UTF-8 XML document in memory.
///
/// It checks that the document is well formed, except that it accepts control characters and
/// surrogate pairs written as two references, which OIE produces. A DOCTYPE is an error. Namespaces
/// are not resolved. On an error, next() returns Token::Bad from then on and error() gives the
/// reason. Not thread-safe.
class XmlReader
{
public:
    enum class Token { Start, End, Text, EndOfDocument, Bad };

    /// `document` must outlive the reader.
    explicit XmlReader(QByteArrayView document);

    /// Reads the next token. An empty element gives Start and End. All text and CDATA between two
    /// tags is one Text token, with references replaced and line breaks converted to LF. Comments
    /// and processing instructions are skipped.
    Token next();

    /// Returns the qualified name of a Start or End token, as a view into the document.
    QByteArrayView name() const { return m_name; }
    /// Returns the text of a Text token. The view is valid until the next call of next().
    QByteArrayView text() const { return m_text; }
    /// Returns the names and decoded values of the attributes of a Start token.
    const std::vector<std::pair<QByteArrayView, QByteArray>> &attributes() const
    {
        return m_attributes;
    }
    /// Returns the number of open elements, including one that has just started.
    qsizetype depth() const { return qsizetype(m_open.size()); }

    /// Ignores white space before a start tag and after an end tag, as OIE's data types do.
    void dropWhiteSpaceAroundElements() { m_dropWhiteSpace = true; }

    /// Returns an Invalid error with line and column. Call it only after Token::Bad.
    Error error() const;
    /// Returns the Invalid error "<problem> at line L, column C: <detail>" for the current
    /// position. Columns count bytes.
    Error errorHere(const QString &problem, const QString &detail) const;

private:
    Token readContent(XmlTokenizer::Token token);
    Token readMarkup(XmlTokenizer::Token token);
    Token startElement();
    Token endElement();
    bool readAttributes();
    void readText();
    void appendText(QByteArrayView raw, XmlContent content);
    bool atEndOfText() const;
    Token fail(qsizetype offset, std::string_view message);

    QByteArrayView m_document;
    XmlTokenizer m_tokenizer;
    std::vector<QByteArrayView> m_open;
    QByteArrayView m_name;
    QByteArrayView m_text;
    std::string m_buffer; // Holds m_text if it differs from the document's bytes.
    std::vector<std::pair<QByteArrayView, QByteArray>> m_attributes;
    std::optional<XmlSyntaxError> m_failure;
    bool m_dropWhiteSpace = false;
    bool m_afterElement = false; // Whether the last token closed an element.
    bool m_endPending = false; // Whether the last token was an empty-element tag.
    bool m_rootSeen = false;
};

} // namespace millrace
