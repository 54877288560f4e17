// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/batch_splitter.h"
#include "engine/datatype/xml/namespace_scope.h"
#include "engine/text/xml/libxml.h"
#include "engine/text/xml/xml_escaping.h"

#include <set>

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

    /// Reading fails if a token or a selected element exceeds the size limit of `input`.
    explicit XmlBatchReader(const SplitterInput &input);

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
    /// Returns the size of that element in the input.
    qint64 elementBytes() const { return m_elementBytes; }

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

    const SplitterInput m_input;
    qint64 m_elementBytes = 0;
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
    NamespaceScope m_scope;
    // The local names and namespaces of the current tag's prefixed attributes.
    std::set<std::pair<std::string_view, std::string_view>> m_prefixedAttributes;
};

} // namespace millrace
