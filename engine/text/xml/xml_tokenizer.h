// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace millrace {

/// Describes malformed XML.
struct XmlSyntaxError
{
    qsizetype offset = 0; ///< In bytes from the start of the text that was passed in.
    std::string message; ///< A UTF-8 clause such as "a name is expected".
};

/// Splits UTF-8 XML into tokens and reports their byte offsets.
///
/// Every byte of the input belongs to exactly one token. Malformed markup gives an Error token and
/// tokenizing continues after it, so the class also serves viewers of incomplete documents. Unlike
/// XML 1.0, it accepts control characters, which are common in HL7 messages, and any non-ASCII
/// character in a name.
///
/// The tokenizer does not match end tags to start tags, resolve namespaces or replace references
/// (see appendDecodedXml()). A byte order mark is ordinary text. Use XmlReader to read a
/// well-formed document.
///
/// All views point into the input, which must outlive them. Not thread-safe.
class XmlTokenizer
{
public:
    enum class Token {
        Text, ///< Character data up to the next '<'.
        StartTag, ///< `<a b="c">`
        EmptyTag, ///< `<a b="c"/>`
        EndTag, ///< `</a>`
        CData, ///< `<![CDATA[content]]>`
        Comment, ///< `<!--content-->`
        Instruction, ///< `<?name content?>`, including the XML declaration. The name may be empty.
        Doctype, ///< `<!DOCTYPE ...>` with its internal subset, or the rest of the input.
        /// Malformed markup up to the next '<'. A comment, CDATA section or processing instruction
        /// that is not closed extends to the end of the input.
        Error,
        EndOfInput,
    };

    struct Attribute
    {
        QByteArrayView name; ///< Includes the prefix.
        QByteArrayView value; ///< As written, without the quotes.
    };

    /// A tag with more attributes is an Error, as in Java's XML parsers.
    static constexpr size_t maxAttributes = 10'000;

    /// Starts tokenizing at `offset`, which must be within `input` or at its end.
    explicit XmlTokenizer(QByteArrayView input, qsizetype offset = 0)
        : m_input(input.data()), m_limit(m_input + input.size()), m_begin(m_input + offset),
          m_at(m_begin)
    {}

    /// Reads the next token. The other functions describe it until the next call.
    Token next();

    /// Reads the next token and returns true if it is exactly `</name>`; otherwise does nothing.
    /// This is faster than next() for a caller that knows which element is open.
    bool readEndTag(QByteArrayView name)
    {
        const size_t size = size_t(name.size());
        if (size_t(m_limit - m_at) < size + 3 || m_at[1] != '/' || m_at[0] != '<'
            || m_at[size + 2] != '>'
            || std::string_view(m_at + 2, size) != std::string_view(name.data(), size)) {
            return false;
        }
        m_begin = m_at;
        m_name = QByteArrayView(m_at + 2, size);
        m_at += size + 3;
        return true;
    }

    /// Returns the offset of the token's first byte.
    qsizetype begin() const { return m_begin - m_input; }
    /// Returns the offset just past the token's last byte.
    qsizetype end() const { return m_at - m_input; }
    /// Returns the offset of a name, a value or content that this tokenizer returned.
    qsizetype offsetOf(QByteArrayView part) const { return part.data() - m_input; }

    /// Returns the qualified name of a tag or the target of an Instruction. After an Error, returns
    /// the name of the malformed tag, which may be empty.
    QByteArrayView name() const { return m_name; }
    /// Returns the attributes of a StartTag or EmptyTag, or those that precede an Error in a tag.
    const std::vector<Attribute> &attributes() const { return m_attributes; }
    /// Returns the content of Text, CData, a Comment or an Instruction, as written.
    QByteArrayView content() const { return m_content; }
    /// Returns whether a Text token contains a reference or a carriage return. If it does not,
    /// appendDecodedXml() would copy it unchanged.
    bool needsDecoding() const { return m_needsDecoding; }
    /// Returns the reason for an Error token.
    const XmlSyntaxError &error() const { return m_error; }

private:
    Token readText();
    Token finishStartTag();
    Token finishEndTag();
    Token readDeclaration();
    Token readDoctype();
    Token readInstruction();
    Token readSection(Token token, std::string_view opening, std::string_view closing,
                      const char *unclosedMessage);
    bool readAttribute(const char *separator);
    bool isDuplicate(QByteArrayView name);
    QByteArrayView readName();
    void skipWhiteSpace();
    bool skip(char c);
    Token fail(const char *position, std::string_view message);
    std::string_view rest() const { return {m_at, size_t(m_limit - m_at)}; }

    const char *m_input;
    const char *m_limit;
    const char *m_begin;
    const char *m_at;
    QByteArrayView m_name;
    QByteArrayView m_content;
    bool m_needsDecoding = false;
    std::vector<Attribute> m_attributes;
    std::unordered_set<std::string_view> m_attributeNames; // Only for tags with many attributes.
    XmlSyntaxError m_error;
};

/// Returns whether `name` is a name without a colon (an NCName), by the rules of XmlTokenizer.
bool isXmlName(QByteArrayView name);

/// A qualified name and its parts, as views into the same text.
struct XmlQualifiedName
{
    /// Splits a name from XmlTokenizer at its first colon.
    explicit XmlQualifiedName(QByteArrayView name)
        : qualified(name.data(), size_t(name.size())), local(qualified)
    {
        if (const size_t colon = qualified.find(':'); colon != std::string_view::npos) {
            prefix = qualified.substr(0, colon);
            local = qualified.substr(colon + 1);
        }
    }

    bool hasColon() const { return local.size() != qualified.size(); }
    /// Returns false for a misplaced or repeated colon (Namespaces in XML 1.0, section 4).
    bool isValid() const { return !hasColon() || (!prefix.empty() && isXmlName(local)); }
    /// Returns whether an attribute with this name declares a namespace.
    bool isDeclaration() const { return prefix == "xmlns" || qualified == "xmlns"; }

    std::string_view qualified;
    std::string_view prefix;
    std::string_view local;
};

/// A position in UTF-8 text. Both numbers start at 1, and columns count characters.
struct XmlPosition
{
    /// Moves the position past `text`.
    void advance(QByteArrayView text);

    qint64 line = 1;
    qint64 column = 1;
};

/// Returns `text` without leading and trailing spaces, tabs, line feeds and carriage returns.
std::string_view trimmedXml(std::string_view text);

} // namespace millrace
