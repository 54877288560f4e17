// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/template/template_parser.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/nesting.h"

#include <algorithm>
#include <limits>

namespace millrace {

namespace {

bool isLetter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

bool isWordPart(char c)
{
    return isLetter(c) || (c >= '0' && c <= '9');
}

bool endsBlock(const QByteArray &name)
{
    return name == "end" || name == "else" || name == "elseif";
}

bool isMacroCall(const QByteArray &name)
{
    static const QByteArrayList others = {"foreach", "macro", "define", "evaluate",
                                          "include", "parse", "break",  "stop"};
    return !others.contains(name);
}

bool hasBody(const QByteArray &name)
{
    return name == "foreach" || name == "macro" || name == "define" || name.startsWith('@');
}

void appendText(TemplateBlock &block, QByteArrayView text)
{
    if (text.isEmpty())
        return;
    if (block.empty() || block.back().kind != TemplateStatement::Kind::Text)
        block.push_back({.kind = TemplateStatement::Kind::Text});
    block.back().text += text;
}

using Kind = TemplateExpression::Kind;

struct Operator
{
    const char *written;
    Kind kind;
    int level; // Higher levels bind more tightly.
};

// An operator must precede any operator that is its prefix.
constexpr Operator operators[] = {
    {"||", Kind::Or, 0},           {"or", Kind::Or, 0},       {"&&", Kind::And, 1},
    {"and", Kind::And, 1},         {"==", Kind::Equal, 2},    {"eq", Kind::Equal, 2},
    {"!=", Kind::NotEqual, 2},     {"ne", Kind::NotEqual, 2}, {"<=", Kind::LessEqual, 3},
    {">=", Kind::GreaterEqual, 3}, {"<", Kind::Less, 3},      {">", Kind::Greater, 3},
    {"lt", Kind::Less, 3},         {"gt", Kind::Greater, 3},  {"le", Kind::LessEqual, 3},
    {"ge", Kind::GreaterEqual, 3}, {"+", Kind::Add, 4},       {"-", Kind::Subtract, 4},
    {"*", Kind::Multiply, 5},      {"/", Kind::Divide, 5},    {"%", Kind::Modulo, 5},
};
constexpr int tightestLevel = 5;

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

bool isNameStart(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

bool startsWithOperator(QByteArrayView rest, const char *written)
{
    const QByteArrayView word(written);
    if (!rest.startsWith(word))
        return false;
    const bool isWord = isNameStart(written[0]);
    return !isWord || rest.size() == word.size()
        || !(isNameStart(rest[word.size()]) || isDigit(rest[word.size()]));
}

// Expands Unicode escapes. Other backslashes are literal.
QByteArray withUnicodeEscapes(const QByteArray &text)
{
    QByteArray out;
    qsizetype copied = 0;
    for (qsizetype at = text.indexOf("\\u"); at >= 0; at = text.indexOf("\\u", at)) {
        bool ok = false;
        const ushort unit = text.mid(at + 2, 4).toUShort(&ok, 16);
        if (!ok || at + 6 > text.size()) {
            at += 2;
            continue;
        }
        out += text.mid(copied, at - copied) + QString(QChar(unit)).toUtf8();
        copied = at += 6;
    }
    return out + text.mid(copied);
}

} // namespace

// Tracks the nesting depth of blocks, expressions and strings for the duration of a scope.
class TemplateParser::Nesting
{
public:
    explicit Nesting(TemplateParser &parser) : m_parser(parser)
    {
        m_isAllowed = !isNestedTooDeeply(++parser.m_depth, maxDepth)
            || parser.fail(u"it is nested too deep"_s);
    }
    ~Nesting() { --m_parser.m_depth; }
    Nesting(const Nesting &) = delete;
    Nesting &operator=(const Nesting &) = delete;
    explicit operator bool() const { return m_isAllowed; }

private:
    static constexpr int maxDepth = 200; ///< Keeps recursion within a thread's stack.

    TemplateParser &m_parser;
    bool m_isAllowed;
};

Result<TemplateTree> TemplateParser::parse()
{
    TemplateTree tree;
    std::optional<Word> terminator;
    if (parseStatements(tree.statements, terminator) && terminator)
        fail(u"#%1 is outside a block"_s.arg(QString::fromUtf8(terminator->name)));
    if (m_error)
        return *m_error;
    tree.macros = std::move(m_macros);
    return tree;
}

bool TemplateParser::parseStatements(TemplateBlock &block, std::optional<Word> &terminator)
{
    const Nesting nesting(*this);
    if (!nesting)
        return false;
    terminator.reset();
    while (m_at < m_text.size()) {
        const qsizetype start = m_isAfterNewline ? skipBlanks(m_at) : m_at;
        if (const std::optional<Word> word = wordAt(start)) {
            if (endsBlock(word->name)) {
                m_at = word->begin;
                terminator = word;
                return true;
            }
            if (!parseDirective(block, *word, m_at))
                return false;
        } else if (!parseStatement(block)) {
            return false;
        }
    }
    return true;
}

bool TemplateParser::parseStatement(TemplateBlock &block)
{
    switch (peek(m_at)) {
    case '$': return parseDollar(block, 0);
    case '#': return parseHash(block);
    case '\\': return parseBackslashes(block);
    default: parseText(block); return true;
    }
}

// Consumes text up to the end of the line or the next special character.
void TemplateParser::parseText(TemplateBlock &block)
{
    const auto isSpecial = [](char c) {
        return c == '$' || c == '#' || c == '\\' || c == '\n' || c == '\r';
    };
    const qsizetype end = std::find_if(m_text.begin() + m_at, m_text.end(), isSpecial)
        - m_text.begin();
    const qsizetype next = lineEnd(end);
    m_isAfterNewline = next > end;
    appendText(block, QByteArrayView(m_text).sliced(m_at, next - m_at));
    m_at = next;
}

bool TemplateParser::parseDollar(TemplateBlock &block, int backslashes)
{
    m_isAfterNewline = false;
    TemplateStatement statement{.kind = TemplateStatement::Kind::Reference,
                                .backslashes = backslashes};
    switch (parseReference(statement.target)) {
    case Found::Bad: return false;
    case Found::Yes: block.push_back(std::move(statement)); return true;
    case Found::No:
        appendText(block, QByteArray(backslashes, '\\') + '$');
        ++m_at;
        return true;
    }
    return false;
}

// A '#' that begins no directive.
bool TemplateParser::parseHash(TemplateBlock &block)
{
    const char next = peek(m_at + 1);
    if (next == '#' || next == '*')
        return skipComment();
    m_isAfterNewline = false;
    if (next == '[' && peek(m_at + 2) == '[') {
        const qsizetype end = m_text.indexOf("]]#", m_at + 3);
        if (end < 0)
            return fail(u"#[[ is not closed by ]]#"_s);
        appendText(block, QByteArrayView(m_text).sliced(m_at + 3, end - m_at - 3));
        m_at = end + 3;
        return true;
    }
    appendText(block, "#");
    ++m_at;
    return true;
}

bool TemplateParser::skipComment()
{
    if (peek(m_at + 1) == '#') {
        while (m_at < m_text.size() && lineEnd(m_at) == m_at)
            ++m_at;
        m_at = lineEnd(m_at);
        m_isAfterNewline = true;
        return true;
    }
    const qsizetype end = m_text.indexOf("*#", m_at + 2);
    if (end < 0)
        return fail(u"#* is not closed by *#"_s);
    m_at = end + 2;
    m_isAfterNewline = false;
    return true;
}

// Backslashes are special only before a reference or directive: each pair yields one backslash, and
// a remaining one escapes it.
bool TemplateParser::parseBackslashes(TemplateBlock &block)
{
    qsizetype end = m_at;
    while (peek(end) == '\\')
        ++end;
    const int count = int(std::min<qsizetype>(end - m_at, 1 << 20));
    m_isAfterNewline = false;
    if (end - m_at == count && peek(end) == '$') {
        m_at = end;
        return parseDollar(block, count);
    }
    const std::optional<Word> word = wordAt(end);
    const bool isDirective = word && isDirectiveName(word->name);
    appendText(block, QByteArrayView(m_text).sliced(m_at, isDirective ? count / 2 : end - m_at));
    m_at = end;
    if (word && count % 2 == 1) {
        appendText(block, QByteArrayView(m_text).sliced(word->begin, word->end - word->begin));
        m_at = word->end;
    }
    return true;
}

bool TemplateParser::isDirectiveName(const QByteArray &name) const
{
    static const QByteArrayList names = {"if",      "else",  "elseif", "end",      "set",
                                         "foreach", "macro", "define", "evaluate", "include",
                                         "parse",   "break", "stop"};
    Budget::spend(qint64(m_macros.size()));
    return names.contains(name)
        || std::any_of(m_macros.begin(), m_macros.end(),
                       [&name](const TemplateMacro &macro) { return macro.name == name; });
}

std::optional<TemplateParser::Word> TemplateParser::wordAt(qsizetype at) const
{
    if (peek(at) != '#')
        return std::nullopt;
    const bool isBraced = peek(at + 1) == '{';
    const qsizetype start = at + (isBraced ? 2 : 1);
    qsizetype end = start;
    if (isLetter(peek(end)) || peek(end) == '@') {
        do
            ++end;
        while (isWordPart(peek(end)));
    }
    if (end == start || (isBraced && peek(end) != '}'))
        return std::nullopt;
    return Word{m_text.mid(start, end - start), at, end + (isBraced ? 1 : 0)};
}

// `begin` is the start of the leading white space that the directive consumes.
bool TemplateParser::parseDirective(TemplateBlock &block, const Word &word, qsizetype begin)
{
    if (word.name == "if")
        return parseIf(block, word);
    if (word.name == "set" && peek(skipBlanks(word.end)) == '(')
        return parseSet(block, word);
    return parseNamed(block, word, begin);
}

bool TemplateParser::parseIf(TemplateBlock &block, const Word &word)
{
    const bool newlineAtStart = m_isAfterNewline;
    TemplateStatement statement{.kind = TemplateStatement::Kind::If};
    Word part = word;
    for (;;) {
        m_at = part.end;
        TemplateBranch branch;
        if (part.name != "else") {
            m_at = skipWhiteSpace(m_at);
            branch.condition.emplace();
            if (!expect('(') || !parseExpression(*branch.condition) || !expect(')'))
                return false;
        } else if (!statement.branches.back().condition) {
            return fail(u"#if has two #else"_s);
        }
        if (gobbleLineEnd())
            m_isAfterNewline = true;
        std::optional<Word> next;
        if (!parseStatements(branch.block, next))
            return false;
        statement.branches.push_back(std::move(branch));
        if (!next)
            return fail(u"#if has no #end"_s);
        if (next->name == "elseif" && part.name == "else")
            return fail(u"#elseif follows #else"_s);
        if (next->name == "end") {
            m_at = next->end;
            break;
        }
        part = *next;
    }

    m_isAfterNewline = newlineAtStart && gobbleLineEnd();
    block.push_back(std::move(statement));
    return true;
}

bool TemplateParser::parseSet(TemplateBlock &block, const Word &word)
{
    TemplateStatement statement{.kind = TemplateStatement::Kind::Set};
    m_at = skipWhiteSpace(skipBlanks(word.end) + 1);
    if (parseReference(statement.target) != Found::Yes)
        return fail(u"#set needs a reference to set"_s);
    m_at = skipWhiteSpace(m_at);
    statement.arguments.emplace_back();
    if (!expect('=') || !parseExpression(statement.arguments.front()) || !expect(')'))
        return false;
    m_isAfterNewline = m_isAfterNewline && gobbleLineEnd();
    block.push_back(std::move(statement));
    return true;
}

// #foreach, #macro, #stop …, and the call of a macro, which may turn out to be text.
bool TemplateParser::parseNamed(TemplateBlock &block, const Word &word, qsizetype begin)
{
    const bool newlineAtStart = m_isAfterNewline;
    const bool isBlock = hasBody(word.name);
    m_at = word.end;
    std::vector<Argument> arguments;
    if (const qsizetype open = skipWhiteSpace(m_at); peek(open) == '(') {
        m_at = open + 1;
        if (!parseArguments(arguments, word))
            return false;
    }
    const bool takesLineEnd = isBlock || newlineAtStart || word.name == "include"
        || word.name == "parse";
    m_isAfterNewline = takesLineEnd && gobbleLineEnd();
    TemplateStatement statement;
    if (isBlock && !parseBody(statement, newlineAtStart))
        return false;
    Budget::charge(qint64(sizeof(TemplateStatement)) + m_at - begin);
    if (isMacroCall(word.name))
        statement.text = m_text.mid(begin, m_at - begin);
    return finishNamed(block, std::move(statement), std::move(arguments), word);
}

bool TemplateParser::parseBody(TemplateStatement &statement, bool newlineAtStart)
{
    std::optional<Word> terminator;
    for (;;) {
        statement.branches.emplace_back();
        if (!parseStatements(statement.branches.back().block, terminator))
            return false;
        if (!terminator || terminator->name == "elseif"
            || (terminator->name == "else" && statement.branches.size() > 1))
            return fail(u"a block has no #end"_s);
        m_at = terminator->end;
        if (terminator->name == "end")
            break;
        if (gobbleLineEnd())
            m_isAfterNewline = true;
    }
    m_isAfterNewline = newlineAtStart && gobbleLineEnd();
    return true;
}

bool TemplateParser::finishNamed(TemplateBlock &block, TemplateStatement statement,
                                 std::vector<Argument> arguments, const Word &word)
{
    using Kind = TemplateStatement::Kind;
    const QByteArray &name = word.name;
    const auto is = [&arguments](size_t i, Argument::Kind kind) {
        return i < arguments.size() && arguments[i].kind == kind;
    };

    if (statement.branches.size() > 1 && name != "foreach")
        return fail(u"#else has no matching #if"_s);
    if (name == "macro")
        return addMacro(std::move(statement), std::move(arguments));

    if (name == "foreach") {
        if (arguments.size() < 3 || !is(0, Argument::Kind::Reference)
            || !is(1, Argument::Kind::Word) || is(2, Argument::Kind::Word))
            return fail(u"#foreach needs ($name in $list)"_s);
        statement.kind = Kind::Foreach;
        statement.target = std::move(arguments[0].expression.reference);
        statement.arguments.push_back(std::move(arguments[2].expression));
    } else if (name == "define") {
        if (arguments.size() != 1 || !is(0, Argument::Kind::Reference))
            return fail(u"#define needs ($name)"_s);
        statement.kind = Kind::Define;
        statement.target = std::move(arguments[0].expression.reference);
        statement.block = std::make_shared<const TemplateBlock>(
            std::move(statement.branches[0].block));
        statement.branches.clear();
    } else if (name == "evaluate") {
        if (arguments.size() != 1 || is(0, Argument::Kind::Word))
            return fail(u"#evaluate needs one value"_s);
        statement.kind = Kind::Evaluate;
        statement.arguments.push_back(std::move(arguments[0].expression));
    } else if (name == "include" || name == "parse") {
        statement.kind = Kind::Include;
    } else if (name == "break" || name == "stop") {
        statement.kind = name == "break" ? Kind::Break : Kind::Stop;
    } else {
        statement.kind = Kind::Call;
        statement.name = name.startsWith('@') ? name.mid(1) : name;
        for (Argument &argument : arguments) {
            statement.hasWordArguments |= argument.kind == Argument::Kind::Word;
            statement.arguments.push_back(std::move(argument.expression));
        }
    }

    block.push_back(std::move(statement));
    return true;
}

bool TemplateParser::addMacro(TemplateStatement statement, std::vector<Argument> arguments)
{
    if (arguments.empty() || arguments[0].kind != Argument::Kind::Word)
        return fail(u"#macro needs a name"_s);
    TemplateMacro macro{.name = arguments[0].word};
    for (size_t i = 1; i < arguments.size(); ++i) {
        Argument &argument = arguments[i];
        if (argument.kind != Argument::Kind::Reference && argument.kind != Argument::Kind::Default)
            return fail(u"a parameter of #macro must be a reference"_s);
        if (!argument.defaultValue && !macro.parameters.empty()
            && macro.parameters.back().defaultValue)
            return fail(u"a parameter with a default must be among the last of #macro"_s);
        macro.parameters.push_back(
            {argument.expression.reference.root, std::move(argument.defaultValue)});
    }
    macro.body = std::make_shared<const TemplateBlock>(std::move(statement.branches[0].block));
    m_macros.push_back(std::move(macro));
    return true;
}

bool TemplateParser::parseArguments(std::vector<Argument> &arguments, const Word &word)
{
    for (;;) {
        m_at = skipWhiteSpace(m_at);
        if (peek(m_at) == ')') {
            ++m_at;
            return true;
        }
        if (peek(m_at) == ',' && !arguments.empty())
            m_at = skipWhiteSpace(m_at + 1);
        arguments.emplace_back();
        if (!parseArgument(arguments.back(), word))
            return false;
    }
}

bool TemplateParser::parseArgument(Argument &argument, const Word &word)
{
    const qsizetype start = m_at;
    while (isWordPart(peek(m_at)) && (m_at > start || isLetter(peek(m_at))))
        ++m_at;
    const QByteArray text = m_text.mid(start, m_at - start);
    static const QByteArrayList operators = {"and", "or", "not", "eq", "ne",
                                             "lt",  "gt", "le",  "ge"};
    if (operators.contains(text))
        return fail(u"#%1 takes no expression"_s.arg(QString::fromUtf8(word.name)));
    if (!text.isEmpty() && text != "true" && text != "false") {
        argument.kind = Argument::Kind::Word;
        argument.word = text;
        return true;
    }

    m_at = start;
    if (peek(m_at) == '(' || !parsePrimary(argument.expression))
        return fail(u"#%1 takes no such argument"_s.arg(QString::fromUtf8(word.name)));
    if (argument.expression.kind != TemplateExpression::Kind::Reference)
        return true;

    argument.kind = Argument::Kind::Reference;
    if (const qsizetype equals = skipWhiteSpace(m_at);
        word.name == "macro" && peek(equals) == '=') {
        m_at = skipWhiteSpace(equals + 1);
        TemplateExpression defaultValue;
        if (!parsePrimary(defaultValue))
            return false;
        argument.kind = Argument::Kind::Default;
        argument.defaultValue = std::make_shared<const TemplateExpression>(std::move(defaultValue));
    }
    return true;
}

qsizetype TemplateParser::skipBlanks(qsizetype at) const
{
    while (peek(at) == ' ' || peek(at) == '\t')
        ++at;
    return at;
}

qsizetype TemplateParser::skipWhiteSpace(qsizetype at) const
{
    while (peek(at) == ' ' || peek(at) == '\t' || peek(at) == '\n' || peek(at) == '\r')
        ++at;
    return at;
}

qsizetype TemplateParser::lineEnd(qsizetype at) const
{
    if (peek(at) == '\r')
        return peek(at + 1) == '\n' ? at + 2 : at + 1;
    return peek(at) == '\n' ? at + 1 : at;
}

bool TemplateParser::gobbleLineEnd()
{
    const qsizetype end = skipBlanks(m_at);
    const qsizetype next = lineEnd(end);
    if (next == end)
        return false;
    m_at = next;
    return true;
}

bool TemplateParser::expect(char c)
{
    if (peek(m_at) != c)
        return fail(u"'%1' is missing"_s.arg(QLatin1Char(c)));
    ++m_at;
    return true;
}

bool TemplateParser::fail(const QString &what)
{
    if (!m_error) {
        const qsizetype line = 1
            + std::count(m_text.begin(), m_text.begin() + std::min(m_at, m_text.size()), '\n');
        m_error = Error{ErrorCode::Invalid, u"line %1 of the template: %2"_s.arg(line).arg(what)};
    }
    return false;
}

qsizetype TemplateParser::nameEnd(qsizetype at) const
{
    if (!isNameStart(peek(at)))
        return at;
    while (isNameStart(peek(at)) || isDigit(peek(at)) || peek(at) == '-')
        ++at;
    return at;
}

// Starts at a '$'. After "$name" or "${name" there is no backtracking.
TemplateParser::Found TemplateParser::parseReference(TemplateReference &reference)
{
    if (peek(m_at) != '$')
        return Found::No;

    const Nesting nesting(*this);
    if (!nesting)
        return Found::Bad;

    const qsizetype start = m_at;
    qsizetype name = start + 1;
    reference.isQuiet = peek(name) == '!';
    if (reference.isQuiet)
        ++name;
    const bool isBraced = peek(name) == '{';
    if (isBraced)
        ++name;
    const qsizetype end = nameEnd(name);

    // Attachment tokens such as ${ATTACH:id} are replaced later.
    if (end == name || (isBraced && peek(end) == ':'))
        return Found::No;

    reference.root = m_text.mid(name, end - name);
    m_at = end;
    for (bool isStep = true; isStep;) {
        if (!parseStep(reference, isStep))
            return Found::Bad;
    }

    if (isBraced) {
        if (peek(m_at) == '|') {
            ++m_at;
            TemplateExpression alternate;
            if (!parseExpression(alternate))
                return Found::Bad;
            reference.alternate = std::make_shared<const TemplateExpression>(std::move(alternate));
        }
        if (!expect('}'))
            return Found::Bad;
    }

    Budget::charge(qint64(sizeof(TemplateStatement)) + m_at - start);
    reference.written = m_text.mid(start, m_at - start);
    return Found::Yes;
}

bool TemplateParser::parseStep(TemplateReference &reference, bool &isStep)
{
    isStep = false;
    TemplateStep step;
    if (peek(m_at) == '[') {
        ++m_at;
        step.kind = TemplateStep::Kind::Index;
        step.arguments.emplace_back();
        if (!parseExpression(step.arguments.front()) || !expect(']'))
            return false;
    } else if (peek(m_at) == '.' && isNameStart(peek(m_at + 1))) {
        const qsizetype end = nameEnd(m_at + 1);
        step.name = m_text.mid(m_at + 1, end - m_at - 1);
        m_at = end;
        if (peek(m_at) == '(') {
            step.kind = TemplateStep::Kind::Method;
            if (!parseCallArguments(step.arguments))
                return false;
        }
    } else {
        return true;
    }

    isStep = true;
    reference.steps.push_back(std::move(step));
    return true;
}

bool TemplateParser::parseCallArguments(std::vector<TemplateExpression> &arguments)
{
    m_at = skipWhiteSpace(m_at + 1);
    if (peek(m_at) == ')') {
        ++m_at;
        return true;
    }
    for (;;) {
        arguments.emplace_back();
        if (!parseExpression(arguments.back()))
            return false;
        if (peek(m_at) != ',')
            return expect(')');
        ++m_at;
    }
}

// Also consumes trailing white space.
bool TemplateParser::parseExpression(TemplateExpression &expression, int level)
{
    if (level > tightestLevel)
        return parseUnary(expression);
    if (!parseExpression(expression, level + 1))
        return false;

    for (bool isChain = false;; isChain = true) {
        const QByteArrayView rest = QByteArrayView(m_text).sliced(std::min(m_at, m_text.size()));
        const Operator *found = std::find_if(std::begin(operators), std::end(operators),
                                             [rest](const Operator &candidate) {
                                                 return startsWithOperator(rest, candidate.written);
                                             });
        if (found == std::end(operators) || found->level != level)
            return true;
        if (!isChain) {
            TemplateExpression chain;
            chain.kind = Kind::Chain;
            chain.operands.push_back(std::move(expression));
            expression = std::move(chain);
        }
        m_at += qsizetype(qstrlen(found->written));
        expression.operators.push_back(found->kind);
        expression.operands.emplace_back();
        if (!parseExpression(expression.operands.back(), level + 1))
            return false;
    }
}

bool TemplateParser::parseUnary(TemplateExpression &expression)
{
    const Nesting nesting(*this);
    if (!nesting)
        return false;

    m_at = skipWhiteSpace(m_at);
    const qsizetype start = m_at;
    const QByteArrayView rest = QByteArrayView(m_text).sliced(std::min(m_at, m_text.size()));
    const bool isNot = (peek(m_at) == '!' && peek(m_at + 1) != '=')
        || startsWithOperator(rest, "not");
    const bool isNegation = peek(m_at) == '-' && !isDigit(peek(m_at + 1)) && peek(m_at + 1) != '.';
    if (!isNot && !isNegation) {
        if (!parsePrimary(expression))
            return false;
    } else {
        m_at += isNot && peek(m_at) != '!' ? 3 : 1;
        expression.kind = isNot ? Kind::Not : Kind::Negate;
        expression.operands.emplace_back();
        if (!parseUnary(expression.operands.front()))
            return false;
    }

    Budget::charge(qint64(sizeof(TemplateExpression)) + m_at - start);
    expression.written = m_text.mid(start, m_at - start);
    m_at = skipWhiteSpace(m_at);
    return true;
}

bool TemplateParser::parsePrimary(TemplateExpression &expression)
{
    const QByteArrayView rest = QByteArrayView(m_text).sliced(std::min(m_at, m_text.size()));
    const char c = peek(m_at);
    if (c == '"' || c == '\'')
        return parseString(expression);
    if (c == '[')
        return parseList(expression);
    if (c == '{')
        return parseMap(expression);
    if (c == '$') {
        expression.kind = Kind::Reference;
        return parseReference(expression.reference) == Found::Yes
            || fail(u"'$' is not followed by a reference"_s);
    }
    if (c == '(') {
        ++m_at;
        return parseExpression(expression) && expect(')');
    }
    if (isDigit(c) || c == '-' || c == '.')
        return parseNumber(expression);

    for (const auto &[word, value] : {std::pair("true", true), std::pair("false", false)}) {
        if (startsWithOperator(rest, word)) {
            expression.constant = value;
            m_at += qsizetype(qstrlen(word));
            return true;
        }
    }
    return fail(u"a value is missing"_s);
}

// [a, b] or [1..3].
bool TemplateParser::parseList(TemplateExpression &expression)
{
    const Nesting nesting(*this);
    if (!nesting)
        return false;

    expression.kind = Kind::List;
    m_at = skipWhiteSpace(m_at + 1);
    if (peek(m_at) == ']') {
        ++m_at;
        return true;
    }

    for (;;) {
        expression.operands.emplace_back();
        if (!parseExpression(expression.operands.back()))
            return false;
        if (expression.operands.size() == 1 && peek(m_at) == '.' && peek(m_at + 1) == '.') {
            expression.kind = Kind::Range;
            m_at += 2;
            expression.operands.emplace_back();
            return parseExpression(expression.operands.back()) && expect(']');
        }
        if (peek(m_at) != ',')
            return expect(']');
        ++m_at;
    }
}

bool TemplateParser::parseMap(TemplateExpression &expression)
{
    const Nesting nesting(*this);
    if (!nesting)
        return false;

    expression.kind = Kind::Map;
    m_at = skipWhiteSpace(m_at + 1);
    if (peek(m_at) == '}') {
        ++m_at;
        return true;
    }

    for (;;) {
        for (const bool isKey : {true, false}) {
            expression.operands.emplace_back();
            if (!parseExpression(expression.operands.back()))
                return false;
            if (isKey && !expect(':'))
                return false;
        }
        if (peek(m_at) != ',')
            return expect('}');
        ++m_at;
    }
}

// A quote is escaped by doubling it. Only double-quoted strings are interpolated.
bool TemplateParser::parseString(TemplateExpression &expression)
{
    const char quote = peek(m_at);
    QByteArray content;
    qsizetype start = m_at + 1;
    for (;;) {
        const qsizetype end = m_text.indexOf(quote, start);
        if (end < 0)
            return fail(u"a string has no closing quote"_s);
        content += QByteArrayView(m_text).sliced(start, end - start);
        start = end + 1;
        if (peek(start) != quote)
            break;
        content += quote;
        ++start;
    }

    if (quote == '"')
        content = withUnicodeEscapes(content);
    if (quote == '"' && (content.contains('$') || content.contains('#'))) {
        const Nesting nesting(*this);
        if (!nesting)
            return false;
        Result<TemplateTree> tree = TemplateParser(content, m_depth).parse();
        if (!tree)
            return fail(u"in a quoted string: "_s + tree.error().message);
        expression.kind = Kind::Interpolated;
        expression.block = std::make_shared<const TemplateBlock>(std::move(tree->statements));
        for (TemplateMacro &macro : tree->macros)
            m_macros.push_back(std::move(macro));
    } else {
        expression.constant = content;
    }

    m_at = start;
    return true;
}

bool TemplateParser::parseNumber(TemplateExpression &expression)
{
    const qsizetype start = m_at;
    const auto skipDigits = [this] {
        while (isDigit(peek(m_at)))
            ++m_at;
    };

    if (peek(m_at) == '-')
        ++m_at;
    skipDigits();
    bool isWhole = true;
    if (peek(m_at) == '.' && peek(m_at + 1) != '.') { // "1..3" is a range
        isWhole = false;
        ++m_at;
        skipDigits();
    }

    if (peek(m_at) == 'e' || peek(m_at) == 'E') {
        const qsizetype digits = m_at + (peek(m_at + 1) == '+' || peek(m_at + 1) == '-' ? 2 : 1);
        if (isDigit(peek(digits))) {
            isWhole = false;
            m_at = digits;
            skipDigits();
        }
    }

    const QByteArray written = m_text.mid(start, m_at - start);
    bool ok = false;
    if (const qint64 value = written.toLongLong(&ok); isWhole && ok) {
        const bool isInteger = value >= std::numeric_limits<qint32>::min()
            && value <= std::numeric_limits<qint32>::max();
        expression.constant = isInteger ? TemplateValue(qint32(value)) : TemplateValue(value);
        return true;
    }

    expression.constant = written.toDouble(&ok);
    return ok || fail(u"'%1' is not a number"_s.arg(QString::fromUtf8(written)));
}

} // namespace millrace
