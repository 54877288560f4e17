// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_source.h"
#include "engine/xml/libxml.h"
#include "engine/xml/xml_escaping.h"

namespace millrace {

/// Reads an XML batch from a stream and builds libxml2 trees for the elements that the caller
/// selects. It uses XmlTokenizer because libxml2's parser rejects control characters.
///
/// The input is UTF-8 regardless of its XML declaration. Reading fails with the source's error, or
/// with Invalid for a DOCTYPE, malformed XML or U+0000, which libxml2 strings cannot hold. The
/// reader must not be used after an error. Not thread-safe.
class XmlBatchReader
{
public:
    /// The maximum depth of a tree from readElement(), which callers may traverse recursively.
    static constexpr int maxDepth = 1000;

    /// `source` must outlive the reader.
    explicit XmlBatchReader(ByteSource &source);

    /// Advances to the next start tag. Returns false at the end of the document, or if the input is
    /// blank.
    Result<bool> nextElement();

    /// Returns the local name of the element that nextElement() found.
    QByteArrayView localName() const { return libxml::view(m_open.back().node->name); }
    /// Returns the number of ancestors of that element.
    qsizetype level() const { return qsizetype(m_open.size()) - 1; }

    /// Reads the rest of that element and returns a document that has it as its root, with
    /// attributes and namespace declarations sorted by name. The reader owns the document. It is
    /// valid until the next call of nextElement() or, at level 0, as long as the reader.
    Result<xmlDoc *> readElement();

private:
    using Token = XmlTokenizer::Token;

    struct OpenElement
    {
        libxml::Ptr<xmlNode> node; // Linked to its parent only when it is complete.
        QByteArray qualifiedName;
        size_t outerScopeSize = 0;
    };

    Result<Token> nextCompleteToken();
    void refill();
    Result<Token> nextToken();
    Result<void> processToken(Token token);
    Result<void> openElement();
    Result<void> addAttribute(xmlNode *element, const XmlTokenizer::Attribute &attribute);
    Result<xmlNs *> namespaceOf(xmlNode *element, const XmlQualifiedName &name) const;
    libxml::Ptr<xmlNode> closeElement();
    xmlNode *createLeaf(Token token) const;
    Result<void> decode(QByteArrayView raw, XmlContent content);
    Error malformed(qsizetype offset, const std::string &reason) const;

    ByteSource &m_source;
    bool m_sourceEnded = false;
    std::optional<Error> m_sourceError; // Reported after the tokens that precede it.
    QByteArray m_buffer;
    XmlPosition m_bufferStart;
    XmlTokenizer m_tokenizer{m_buffer};
    std::string m_decoded;
    bool m_markupSeen = false;
    bool m_rootSeen = false;
    bool m_endPending = false; // Whether the last token was an empty-element tag.
    libxml::Ptr<xmlDoc> m_document;
    std::vector<OpenElement> m_open;
    std::vector<xmlNs *> m_scope; // The declarations of the open elements, innermost last.
};

} // namespace millrace
