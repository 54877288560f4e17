// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/function_text.h"

#include "engine/script/e4x/parser.h"

#include <algorithm>

namespace millrace::e4x {

namespace {

// Prints the tokens that ScriptParser reports. Throws ScriptSyntaxError if it cannot.
class FunctionPrinter
{
public:
    FunctionPrinter(const QByteArray &source, FunctionLayout layout)
        : m_source('(' + source + "\n)"), m_layout(layout)
    {}

    QByteArray print()
    {
        ScriptParser parser(m_source, XmlValues::None);
        parser.setTokenObserver([this](qsizetype from, const Token &next) { add(from, next); });
        parser.setStatementObserver(
            [this](qsizetype start, qsizetype end) { m_statementEnds[start] = end; });
        parser.parse();
        m_index = 1;
        expressionUntil(m_source.size() - 1);
        return m_layout == FunctionLayout::Lines ? '\n' + m_out + '\n' : m_out;
    }

private:
    static constexpr qsizetype maxOutput = 4 << 20;
    static constexpr int step = 4;

    // A regular expression, or the text of an XML or template literal up to the next embedded
    // expression, is one token that ends at `from`.
    void add(qsizetype from, const Token &next)
    {
        while (!m_tokens.empty() && m_tokens.back().start >= from)
            m_tokens.pop_back();
        if (!m_tokens.empty() && m_tokens.back().end != from) {
            Token &last = m_tokens.back();
            last.text = QByteArrayView(m_source).sliced(last.start, from - last.start);
            last.initial = 0;
        }
        m_tokens.push_back(next);
    }

    const Token &token() const { return m_tokens[m_index]; }
    bool at(const char *text) const { return token().is(text); }
    bool atAny(std::initializer_list<const char *> texts) const
    {
        return std::ranges::any_of(texts, [this](const char *text) { return at(text); });
    }
    bool atStatement() const { return m_statementEnds.contains(token().start); }
    [[noreturn]] void giveUp() const { throw ScriptSyntaxError{token().start, {}}; }

    void write(QByteArrayView text)
    {
        if (m_out.size() > maxOutput || token().kind == TokenKind::End)
            giveUp();
        m_out += text;
    }
    void space()
    {
        if (!m_out.endsWith(' '))
            write(" ");
    }
    void copy()
    {
        write(token().text);
        ++m_index;
    }
    void newLine(int outdent = 0)
    {
        if (m_layout == FunctionLayout::Lines)
            write('\n' + QByteArray(m_indent - outdent, ' '));
        m_isAfterOperand = false;
    }

    // Prints the statements between braces, or a single one, in braces.
    void body()
    {
        space();
        write("{");
        m_indent += step;
        if (at("{"))
            statementsInBraces();
        else
            statement();
        m_indent -= step;
        newLine();
        write("}");
        m_isAfterOperand = true;
    }

    void statementsInBraces()
    {
        ++m_index;
        while (!at("}")) {
            if (atStatement())
                statement();
            else
                caseLabel();
        }
        ++m_index;
    }

    void caseLabel()
    {
        if (!atAny({"case", "default"}))
            giveUp();
        newLine(step / 2);
        for (int conditions = 0; !at(":") || conditions > 0;)
            item(conditions);
        copy();
    }

    // Returns whether the block that starts here would lose a scope without its braces.
    bool blockDeclaresNames(qsizetype end) const
    {
        for (size_t i = m_index; m_tokens[i].start < end; ++i) {
            if (m_tokens[i].is("let") || m_tokens[i].is("const"))
                return true;
        }
        return false;
    }

    void statement()
    {
        if (!atStatement())
            giveUp();
        const qsizetype end = m_statementEnds.take(token().start);
        if (at(";")) {
            ++m_index;
        } else if (at("{") && !blockDeclaresNames(end)) {
            statementsInBraces();
        } else if (token().kind == TokenKind::Name && m_tokens[m_index + 1].is(":")) {
            newLine(step);
            copy();
            copy();
            labeledStatement();
        } else {
            newLine();
            if (atAny({"{", "if", "for", "while", "do", "with", "switch", "try"})
                || (at("let") && m_tokens[m_index + 1].is("(")))
                return compoundStatement(end);
            const bool isDeclaration = at("function") && m_source[end - 1] == '}';
            expressionUntil(m_source[end - 1] == ';' ? end - 1 : end);
            if (!isDeclaration)
                write(";");
            m_index += token().start < end;
        }
    }

    // A label needs one statement, and `continue` needs the label directly on its loop.
    void labeledStatement()
    {
        if (atAny({"{", ";"}))
            body();
        else
            statement();
    }

    void compoundStatement(qsizetype end)
    {
        const bool isDoLoop = at("do");
        for (int conditions = 0; token().start < end;) {
            if (atStatement() || at("{")) {
                body();
            } else if (at(";")) {
                ++m_index;
            } else {
                if (atAny({"catch", "finally"}))
                    newLine();
                item(conditions);
            }
        }
        if (isDoLoop)
            write(";");
    }

    void expressionUntil(qsizetype end)
    {
        for (int conditions = 0; token().start < end;)
            item(conditions);
    }

    // Prints a token, or brackets with their content. `conditions` counts the open `?` operators.
    void item(int &conditions)
    {
        const Token &previous = m_tokens[m_index - 1];
        if (at("{") && (previous.is(")") || previous.is("=>")))
            body();
        else if (atAny({"(", "[", "{"}))
            brackets();
        else if (token().kind == TokenKind::Name)
            word(previous);
        else if (token().kind == TokenKind::Punctuator && token().initial)
            punctuator(conditions);
        else
            literal();
    }

    void brackets()
    {
        m_isAfterOperand = false;
        copy();
        for (int conditions = 0; !atAny({")", "]", "}"});) {
            const Token &next = m_tokens[m_index + (token().kind != TokenKind::End)];
            if (at(",") && m_isAfterOperand && (next.is("]") || next.is("}")))
                ++m_index;
            else
                item(conditions);
        }
        copy();
        m_isAfterOperand = true;
    }

    void word(const Token &previous)
    {
        const bool isKey = previous.is(".") || previous.is("..") || previous.is("@")
            || previous.is("::") || previous.is("?.")
            || (m_tokens[m_index + 1].is(":") && !at("case"));
        if (!isKey && at("class"))
            giveUp();
        const bool isKeyword = !isKey
            && (atAny({"case",    "catch", "const",    "delete", "do",  "else",
                       "finally", "for",   "function", "if",     "in",  "instanceof",
                       "let",     "new",   "switch",   "throw",  "try", "typeof",
                       "var",     "void",  "while",    "with"})
                || (atAny({"return", "yield", "await"}) && !m_tokens[m_index + 1].is(";")
                    && !m_tokens[m_index + 1].is("}") && !m_tokens[m_index + 1].newlineBefore)
                || (at("each") && previous.is("for")) || (at("of") && m_isAfterOperand));
        if (m_isAfterOperand)
            space();
        if (token().initial) {
            copy();
        } else {
            write("default xml namespace = ");
            ++m_index;
        }

        if (isKeyword)
            space();
        m_isAfterOperand = !m_out.endsWith(' ');
    }

    void punctuator(int &conditions)
    {
        const bool isPostfix = m_isAfterOperand && atAny({"++", "--"});
        const bool isWildcard = !m_isAfterOperand && at("*");
        const bool endsKey = at(":") && conditions == 0;
        const bool isSeparator = endsKey || atAny({",", ";"});
        const bool isBinary = m_isAfterOperand && !isPostfix && !isSeparator
            && !atAny({".", "..", "::", "?.", "!", "~", "@"});
        conditions += int(at("?")) - int(at(":") && !endsKey);
        const Token &previous = m_tokens[m_index - 1];
        const bool wouldJoin = token().initial == '.' // 1 .a and - -a
            ? previous.kind == TokenKind::Number && !previous.text.contains('.')
            : atAny({"+", "-", "++", "--"}) && m_out.endsWith(token().initial);
        if (isBinary || wouldJoin)
            space();
        copy();
        if (isBinary || isSeparator)
            space();
        m_isAfterOperand = isPostfix || isWildcard;
    }

    void literal()
    {
        const QByteArrayView text = token().text;
        if (m_isAfterOperand && !text.startsWith('}') && !text.startsWith('`'))
            space();
        if (token().kind == TokenKind::String) {
            write(doubleQuoted(text));
            ++m_index;
        } else {
            copy();
        }
        m_isAfterOperand = !text.endsWith('{');
    }

    static QByteArray doubleQuoted(QByteArrayView text)
    {
        QByteArray result = "\"";
        for (qsizetype i = 1; i + 1 < text.size(); ++i) {
            const bool isEscaped = text[i] == '\\';
            i += isEscaped;
            if (text[i] == '"' || (isEscaped && text[i] != '\''))
                result += '\\';
            result += text[i];
        }
        return result + '"';
    }

    const QByteArray m_source;
    const FunctionLayout m_layout;
    std::vector<Token> m_tokens;
    QHash<qsizetype, qsizetype> m_statementEnds; // By start, for those not yet printed.
    size_t m_index = 0;
    QByteArray m_out;
    int m_indent = 0;
    bool m_isAfterOperand = false;
};

} // namespace

QByteArray formattedFunction(const QByteArray &source, FunctionLayout layout)
{
    constexpr qsizetype maxSource = 256 << 10; // The tokens do not count toward any memory limit.
    try {
        return source.size() > maxSource ? source : FunctionPrinter(source, layout).print();
    } catch (const ScriptSyntaxError &) {
        return source;
    }
}

} // namespace millrace::e4x
