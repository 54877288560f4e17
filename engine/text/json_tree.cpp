// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/json_tree.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/nesting.h"
#include "engine/text/json_text.h"
#include "engine/text/json_tokenizer.h"

#include <QRegularExpression>

#include <charconv>

namespace millrace {

namespace {

class JsonTreeParser
{
public:
    explicit JsonTreeParser(QByteArrayView json) : m_tokens(json) {}

    Result<JsonNode> parse()
    {
        JsonNode root;
        if (readValue(root, 0) && m_tokens.next() == Token::EndOfInput)
            return root;
        return Error{ErrorCode::Invalid,
                     u"The JSON is %1 at byte %2"_s.arg(m_problem).arg(m_tokens.begin())};
    }

private:
    using Token = JsonTokenizer::Token;

    bool takeString(QByteArray &quoted) const
    {
        const std::optional<QString> text = unquoteJson(m_tokens.text());
        if (text && m_tokens.text().contains('\\'))
            appendJsonString(quoted, QStringView(*text));
        else
            quoted = m_tokens.text().toByteArray();
        return text.has_value();
    }

    bool readName(QByteArray &name)
    {
        return m_tokens.next() == Token::String && takeString(name)
            && m_tokens.next() == Token::Colon;
    }

    bool readValue(JsonNode &node, int depth)
    {
        if (isNestedTooDeeply(depth, JsonNode::maxDepth) || ++m_nodeCount > JsonNode::maxNodes) {
            m_problem = u"too large or too deeply nested"_s;
            return false;
        }

        const Token token = m_tokens.next();
        if (token == Token::String)
            return takeString(node.scalar);
        if (token != Token::Open) {
            node.scalar = m_tokens.text().toByteArray();
            return isJsonLiteral(node.scalar);
        }

        const bool isObject = m_tokens.text() == "{";
        node.kind = isObject ? JsonNode::Kind::Object : JsonNode::Kind::Array;
        Token separator = m_tokens.peek() == Token::Close ? m_tokens.next() : Token::Comma;
        for (; separator == Token::Comma; separator = m_tokens.next()) {
            Budget::charge(sizeof(JsonNode));
            JsonNode &child = node.children.emplace_back();
            if ((isObject && !readName(child.name)) || !readValue(child, depth + 1))
                return false;
        }
        return m_tokens.text() == (isObject ? "}" : "]");
    }

    JsonTokenizer m_tokens;
    qsizetype m_nodeCount = 0;
    QString m_problem = u"malformed"_s;
};

void appendJsonNode(QByteArray &out, const JsonNode &node, JsonLayout layout, qsizetype depth)
{
    if (node.kind == JsonNode::Kind::Scalar) {
        out += node.scalar;
        return;
    }

    const bool isObject = node.kind == JsonNode::Kind::Object;
    const auto addSpace = [&](qsizetype level) {
        if (layout == JsonLayout::Compact)
            return;
        Budget::charge(2 * level);
        if (node.children.empty() || (layout == JsonLayout::Tabs && !isObject))
            out += ' ';
        else if (layout == JsonLayout::Tabs)
            out.append('\n').append(level, '\t');
        else
            out.append('\n').append(2 * level, ' ');
    };

    out += isObject ? '{' : '[';
    for (const JsonNode &child : node.children) {
        if (out.size() > JsonNode::maxOutputBytes)
            return;
        Budget::charge(child.name.size() + child.scalar.size());
        if (&child != &node.children.front())
            out += ',';
        addSpace(depth + 1);
        if (isObject)
            out.append(child.name).append(layout == JsonLayout::Compact ? ":" : " : ");
        appendJsonNode(out, child, layout, depth + 1);
    }

    addSpace(depth);
    out += isObject ? '}' : ']';
}

} // namespace

Result<JsonNode> parseJson(QByteArrayView json)
{
    return JsonTreeParser(json).parse();
}

Result<QByteArray> writeJson(const JsonNode &node, JsonLayout layout)
{
    QByteArray json;
    appendJsonNode(json, node, layout, 0);
    if (json.size() > JsonNode::maxOutputBytes)
        return Error{ErrorCode::Invalid, u"The resulting JSON is too large"_s};
    return json;
}

std::optional<QString> unquoteJson(QByteArrayView quoted)
{
    if (!quoted.startsWith('"'))
        return std::nullopt;

    const QString source = QString::fromUtf8(quoted);
    QString text;
    qsizetype i = 1;
    for (; i < source.size() - 1 && source[i] >= u' ' && source[i] != u'"'; ++i) {
        if (source[i] != u'\\') {
            text += source[i];
        } else if (const qsizetype index = "\"\\/bfnrt"_L1.indexOf(source[++i]); index >= 0) {
            text += u"\"\\/\b\f\n\r\t"[index];
        } else {
            const QByteArray hex = QStringView(source).mid(i + 1, 4).toLatin1();
            quint16 unit = 0;
            const char *end = std::from_chars(hex.begin(), hex.end(), unit, 16).ptr;
            if (source[i] != u'u' || end - hex.begin() != 4)
                return std::nullopt;
            text += QChar(unit);
            i += 4;
        }
    }
    return i == source.size() - 1 && source[i] == u'"' ? std::optional(text) : std::nullopt;
}

bool isJsonLiteral(QByteArrayView text)
{
    static const QRegularExpression literal(
        uR"(\A(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?)\z)"_s);
    return literal.match(QString::fromLatin1(text)).hasMatch();
}

} // namespace millrace
