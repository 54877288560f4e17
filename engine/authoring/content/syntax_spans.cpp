// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/syntax_spans.h"

#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/text/json_tokenizer.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <algorithm>

namespace millrace {

namespace {

class LineClassifier
{
public:
    LineClassifier(QStringView line, std::vector<SyntaxSpan> *spans) : m_line(line), m_spans(spans)
    {}

    void readHl7(LineState state, QStringView delimiters)
    {
        qsizetype at = 0;
        while (state != LineState::Continued && at < 3 && at < m_line.size()
               && m_line[at].isLetterOrNumber())
            ++at;
        add(0, at, Role::Keyword);
        for (; at < m_line.size(); ++at) {
            const qsizetype start = at;
            while (at < m_line.size() && delimiters.contains(m_line[at]))
                ++at;
            add(start, at, Role::Delimiter);
        }
    }

    void readJson()
    {
        using Kind = JsonTokenizer::Token;
        encode({});
        JsonTokenizer tokens(m_bytes);
        for (Kind kind = tokens.next(); kind != Kind::EndOfInput; kind = tokens.next()) {
            Role role = Role::Delimiter;
            if (kind == Kind::String)
                role = tokens.peek() == Kind::Colon ? Role::Name : Role::String;
            else if (kind == Kind::Literal)
                role = m_line[tokens.begin()].isLetter() ? Role::Keyword : Role::Number;
            add(tokens.begin(), tokens.end(), role);
        }
    }

    LineState readXml(LineState state)
    {
        using Kind = XmlTokenizer::Token;
        encode(openingOf(state));
        state = LineState::Normal;
        XmlTokenizer tokens(m_bytes);
        for (Kind kind = tokens.next(); kind != Kind::EndOfInput; kind = tokens.next()) {
            const QByteArrayView rest = QByteArrayView(m_bytes).sliced(tokens.begin());
            state = LineState::Normal;
            if (kind == Kind::Text) {
                addReferences(tokens.content(), tokens.begin());
            } else if (rest.startsWith(openingOf(LineState::XmlComment))) {
                add(tokens.begin(), tokens.end(), Role::Comment);
                if (kind == Kind::Error)
                    state = LineState::XmlComment;
            } else if (rest.startsWith(openingOf(LineState::XmlCData))) {
                add(tokens.begin(), tokens.end(), Role::String);
                if (kind == Kind::Error)
                    state = LineState::XmlCData;
            } else {
                state = addTag(tokens);
            }
        }
        return state;
    }

private:
    using Role = SyntaxSpan::Role;

    // Returns the text that puts the tokenizer into `state`.
    static QByteArrayView openingOf(LineState state)
    {
        switch (state) {
        case LineState::XmlTag: return "<a ";
        case LineState::XmlComment: return "<!--";
        case LineState::XmlCData: return "<![CDATA[";
        default: return {};
        }
    }

    // The tokenizers treat all non-ASCII bytes alike. Giving them one byte per code unit makes
    // their offsets valid in the UTF-16 line.
    void encode(QByteArrayView prefix)
    {
        m_prefixSize = prefix.size();
        m_bytes.resize(m_prefixSize + m_line.size());
        char *out = std::copy(prefix.begin(), prefix.end(), m_bytes.data());
        for (const QChar c : m_line)
            *out++ = char(std::min<char16_t>(c.unicode(), 0x80));
    }

    LineState addTag(const XmlTokenizer &tag)
    {
        qsizetype at = tag.begin();
        for (const auto &[name, value] : tag.attributes()) {
            const qsizetype nameEnd = tag.offsetOf(name) + name.size();
            const qsizetype quote = tag.offsetOf(value) - 1;
            add(at, tag.offsetOf(name), Role::Name);
            add(tag.offsetOf(name), nameEnd, Role::Attribute);
            add(nameEnd, quote, Role::Name);
            at = quote + value.size() + 2;
            add(quote, at, Role::String);
        }
        const qsizetype bracket = QByteArrayView(m_bytes).first(tag.end()).indexOf('>', at);
        add(at, bracket < 0 ? tag.end() : bracket + 1, Role::Name);
        return bracket < 0 ? LineState::XmlTag : LineState::Normal;
    }

    void addReferences(QByteArrayView text, qsizetype offset)
    {
        qsizetype start = -1;
        for (qsizetype at = 0; at < text.size(); ++at) {
            if (text[at] == ';' && start >= 0)
                add(offset + start, offset + at + 1, Role::Number);
            if (text[at] == '&')
                start = at;
            else if (text[at] == ';' || text[at] == ' ')
                start = -1;
        }
    }

    void add(qsizetype start, qsizetype end, Role role)
    {
        start = std::max(start, m_prefixSize);
        if (m_spans && end > start)
            m_spans->push_back({int(start - m_prefixSize), int(end - start), role});
    }

    const QStringView m_line;
    std::vector<SyntaxSpan> *m_spans;
    QByteArray m_bytes;
    qsizetype m_prefixSize = 0;
};

} // namespace

Hl7Delimiters Hl7Delimiters::of(QStringView message)
{
    const QByteArray utf8 = message.toUtf8();
    const Er7Delimiters found = findEr7Delimiters(utf8);
    QString all;
    for (const QByteArrayView delimiter :
         {found.field, found.component, found.repetition, found.escape, found.subcomponent})
        all += QString::fromUtf8(delimiter);
    return {all};
}

LineState authoring::syntaxSpans(QStringView line, TextKind kind, LineState state,
                                 const Hl7Delimiters &delimiters, std::vector<SyntaxSpan> *spans)
{
    LineClassifier classifier(line, spans);
    if (kind == TextKind::Xml)
        return classifier.readXml(state);
    if (kind == TextKind::Hl7)
        classifier.readHl7(state, delimiters.characters);
    else if (kind == TextKind::Json)
        classifier.readJson();
    return LineState::Normal;
}

} // namespace millrace
