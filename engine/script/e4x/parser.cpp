// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/parser.h"

#include "engine/base/literals.h"
#include "engine/base/nesting.h"
#include "engine/script/e4x/xml_methods.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <utility>

namespace millrace::e4x {

// --- Tokens and statements ---

namespace {

using Binding = Scopes::Binding;

// Rhino reads \x and \u without their digits, as in 'C:\users', as the letter. Returns nothing if
// the string literal has no such escape.
std::optional<QByteArray> withoutMalformedEscapes(QByteArrayView literal)
{
    static const QRegularExpression malformed(
        uR"((\\\\)|\\(?=x(?![[:xdigit:]]{2})|u(?![[:xdigit:]]{4}|\{[[:xdigit:]]+\})))"_s);
    if (!literal.contains('\\'))
        return std::nullopt;
    const QByteArray repaired =
        QString::fromLatin1(literal).replace(malformed, u"\\1"_s).toLatin1();
    return repaired.size() < literal.size() ? std::optional(repaired) : std::nullopt;
}

// Rhino reads a count that has nothing to repeat, as in /{0}/ or the second in /x{2}{3}/, as text.
// Returns nothing if the regular expression literal has no such count.
std::optional<QByteArray> withStrayCountsEscaped(QByteArrayView literal)
{
    // Group 1 is what cannot be repeated, and group 2 is a count.
    static const QRegularExpression part(
        uR"((\\[bB]|\(\?(?:<?[=!]|:)|[(|^$*+?])|(\{\d+(?:,\d*)?\})|\\.|\[(?:\\.|[^\]])*+\]|.)"_s,
        QRegularExpression::DotMatchesEverythingOption);
    const QByteArrayView flags = literal.sliced(literal.lastIndexOf('/'));
    if (!literal.contains('{') || flags.contains('u') || flags.contains('v')) // Not in Rhino.
        return std::nullopt;
    QByteArray repaired = literal.toByteArray();
    bool hasOperand = false;
    for (auto parts = part.globalMatch(QString::fromLatin1(literal), 1); parts.hasNext();) {
        const QRegularExpressionMatch match = parts.next();
        const bool isCount = match.capturedLength(2) > 0;
        if (isCount && !hasOperand)
            repaired.insert(match.capturedStart() + repaired.size() - literal.size(), '\\');
        hasOperand = isCount ? !hasOperand : match.capturedLength(1) == 0;
    }
    return repaired.size() > literal.size() ? std::optional(repaired) : std::nullopt;
}

bool isUseStrict(const Token &token)
{
    return token.text == "'use strict'" || token.text == "\"use strict\"";
}

bool isBuiltInName(QByteArrayView name)
{
    static constexpr QByteArrayView names[] = {
        "Array", "ArrayBuffer", "BigInt", "Boolean", "Date",   "Error", "Function", "JSON",  "Map",
        "Math",  "Number",      "Object", "Reflect", "RegExp", "Set",   "String",   "Symbol"};
    return std::ranges::find(names, name) != std::end(names);
}

bool isComparison(const Token &token)
{
    return token.is("instanceof") || token.is("in") || token.is("==") || token.is("===")
        || token.is("!=") || token.is("!==");
}

bool mayLeadToBuiltIn(QByteArrayView member)
{
    return member == "prototype" || member == "__proto__" || member == "constructor"
        || isBuiltInName(member);
}

} // namespace

void ScriptParser::parse()
{
    moveTo(0);
    if (isUseStrict(m_token)) {
        m_scopes.setStrict();
        statement();
    }
    const qsizetype start = m_lastEnd == 0 ? 0 : m_token.start;
    while (m_token.kind != TokenKind::End)
        statement();
    if (m_probeOptions.element)
        m_edits.open(start, ";__probe.element(" + addSite(ProbeSite::Kind::Element, 0) + ");");
}

ScriptProbes ScriptParser::probes() const
{
    return {m_sites,
            m_probeOptions.statements ? m_scopes.variableRanges() : std::vector<VariableRange>()};
}

// Returns the number of the new site.
QByteArray ScriptParser::addSite(ProbeSite::Kind kind, qsizetype position, QByteArrayView name)
{
    constexpr qsizetype maxNameLength = 80;
    m_sites.push_back(
        {kind, position, QString::fromUtf8(name).simplified().left(maxNameLength).toUtf8()});
    return QByteArray::number(m_probeOptions.firstSite + int(m_sites.size()) - 1);
}

// A label must stay in front of its loop, and a directive at the start of its function.
void ScriptParser::probeStatement(const Token &first, Placement placement)
{
    const bool isDeclaration = m_lastFunction == std::pair(first.start, m_lastEnd);
    if (placement == Placement::AfterLabel || isDeclaration || first.is("{") || first.is(";")
        || isUseStrict(first))
        return;

    const auto mayStartLoop = [&] {
        return first.is("while") || first.is("for") || first.is("do")
            || (first.kind == TokenKind::Name && m_lexer.next(first.end).is(":"));
    };

    QByteArray probe;
    if (m_probeOptions.statements) {
        const auto kind = first.is("debugger") ? ProbeSite::Kind::DebuggerStatement
                                               : ProbeSite::Kind::Statement;
        probe = "__probe.statement(" + addSite(kind, first.start) + ",(__code)=>eval(__code))";
    } else if (m_probeOptions.coverage) {
        probe = "__probe.reach(" + addSite(ProbeSite::Kind::Statement, first.start) + ")";
        m_sites.back().end = m_lastEnd;
    } else if (m_probeOptions.basics && mayStartLoop()) {
        probe = "__probe.loop()";
    } else {
        return;
    }

    // This form needs no closing brace, and a following `else` still finds its own `if`.
    m_edits.open(first.start,
                 placement == Placement::Body ? "if (" + probe + ") {} else " : probe + ';');
}

void ScriptParser::probeValue(const Expression &value, QByteArrayView name)
{
    // A function would no longer be named after its variable.
    if (!m_probeOptions.values || value.form == Form::Literal
        || m_lastFunction == std::pair(value.start, value.end))
        return;
    m_edits.open(value.start,
                 "__probe.value(" + addSite(ProbeSite::Kind::Value, value.start, name) + ",(");
    m_edits.close(value.end, "))");
}

// What a call such as channelMap.put() is given says more than what it returns.
void ScriptParser::probeExpressionStatement(const Expression &statement)
{
    if (statement.targetEnd > 0)
        probeValue(statement,
                   m_source.sliced(statement.start, statement.targetEnd - statement.start));
    else if (m_probedCall.end == statement.end && m_probedCall.argument)
        probeValue(*m_probedCall.argument, m_probedCall.callee);
}

QByteArray ScriptParser::withoutFormatCharacters() const
{
    QByteArray result;
    qsizetype done = 0;
    for (const auto &[start, end] : m_lexer.formatCharacters()) {
        result.append(m_source.sliced(done, start - done));
        done = end;
    }
    return result.append(m_source.sliced(done));
}

QByteArray ScriptParser::rewritten(SourceMap &map) const
{
    map = m_map;
    map.source = m_source.toByteArray();
    return m_edits.render(0, m_source.size(), 0, &map.pieces);
}

void ScriptParser::advance()
{
    if (const auto text = m_changes.tokens.constFind(m_token.start);
        text != m_changes.tokens.constEnd())
        m_edits.replace(m_token.start, m_token.end, *text);
    moveTo(m_token.end);
}

void ScriptParser::checkStack(qsizetype position) const
{
    constexpr qint64 maxStackBytes = 1 << 20;
    if (isNestedTooDeeply(qint64(m_stackStart - quintptr(__builtin_frame_address(0))),
                          maxStackBytes))
        throw ScriptSyntaxError{position, u"the script is nested too deeply"_s};
}

// Every recursion reads a token, so checking here covers all rules of the grammar.
void ScriptParser::moveTo(qsizetype position)
{
    checkStack(position);
    m_lastEnd = m_token.end;
    m_token = m_lexer.next(position);
    if (m_observer)
        m_observer(position, m_token);
}

bool ScriptParser::take(const char *text)
{
    if (!at(text))
        return false;
    advance();
    return true;
}

void ScriptParser::expect(const char *text)
{
    if (!take(text)) {
        const QString found = m_token.kind == TokenKind::End
            ? u"the end"_s
            : QLatin1Char('\'') + QString::fromUtf8(m_token.text) + QLatin1Char('\'');
        throw ScriptSyntaxError{m_token.start,
                                u"expected '%1', found %2"_s.arg(QLatin1String(text), found)};
    }
}

void ScriptParser::semicolon()
{
    if (take(";") || at("}") || m_token.kind == TokenKind::End)
        return;
    if (!m_token.newlineBefore)
        unexpected();
    m_edits.endStatement(m_lastEnd, m_token.start);
}

void ScriptParser::unexpected()
{
    if (m_token.kind == TokenKind::End)
        throw ScriptSyntaxError{m_token.start, u"unexpected end of the script"_s};
    throw ScriptSyntaxError{m_token.start,
                            u"unexpected '%1'"_s.arg(QString::fromUtf8(m_token.text))};
}

void ScriptParser::statement(Placement placement)
{
    const Token first = m_token;
    if (at("{")) {
        block();
    } else if (take(";") || (atName() && keywordStatement())) {
        addNode(NodeKind::Statement, first.start, first.text);
    } else {
        m_statementStart = m_token.start;
        probeExpressionStatement(expression());
        semicolon();
        addNode(NodeKind::ExpressionStatement, first.start);
    }
    // Unlike Rhino, QuickJS needs braces around a function that is the body of a loop.
    if (placement == Placement::Body && first.is("function")
        && m_lastFunction == std::pair(first.start, m_lastEnd)) {
        m_edits.open(first.start, "{");
        m_edits.close(m_lastEnd, "}");
    }
    probeStatement(first, placement);
    if (m_statementObserver)
        m_statementObserver(first.start, m_lastEnd);
}

void ScriptParser::condition(const Token &keyword)
{
    expect("(");
    probeValue(expression(), keyword.text);
    expect(")");
}

// Parses a statement that starts with a keyword or a label. Returns false for an expression
// statement.
bool ScriptParser::keywordStatement()
{
    const Token word = m_token;
    const Token after = peek();
    if (after.is(":")) { // a label
        advance();
        advance();
        branch(Placement::AfterLabel);
    } else if (word.is("var") || word.is("const")
               || (word.is("let")
                   && (after.kind == TokenKind::Name || after.is("[") || after.is("{")))) {
        variables(In::Allowed,
                  word.is("var")       ? Binding::Var
                      : word.is("let") ? Binding::Let
                                       : Binding::Const);
        semicolon();
    } else if (word.is("let") && after.is("(")) {
        letBindings({});
        statement(Placement::Body);
        m_scopes.close(m_lastEnd);
    } else if (word.is("if")) {
        ifStatement();
    } else if (word.is("for")) {
        forStatement();
    } else if (word.is("with")) {
        withStatement();
    } else if (word.is("while")) {
        advance();
        condition(word);
        statement(Placement::Body);
    } else if (word.is("do")) {
        advance();
        statement(Placement::Body);
        const Token keyword = m_token;
        expect("while");
        condition(keyword);
        take(";");
    } else if (word.is("return") || word.is("throw")) {
        advance();
        if (!at(";") && !at("}") && m_token.kind != TokenKind::End && !m_token.newlineBefore) {
            const Expression value = expression();
            if (word.is("throw")) {
                m_edits.open(value.start, "__rhino.noteThrow((");
                m_edits.close(value.end, "))");
            } else {
                noteTailCall(word.start);
                probeValue(value, word.text);
            }
        }
        semicolon();
    } else if (word.is("break") || word.is("continue")) {
        advance();
        if (atName() && !m_token.newlineBefore)
            advance();
        semicolon();
    } else if (word.is("try")) {
        tryStatement();
    } else if (word.is("switch")) {
        switchStatement();
    } else if (word.is("function") && !after.is("::")) {
        functionDefinition(word.start, Scopes::Kind::FunctionDeclaration);
    } else if (word.is("async") && after.is("function") && !after.newlineBefore) {
        advance();
        functionDefinition(word.start, Scopes::Kind::FunctionDeclaration);
    } else if (word.is("class")) {
        const size_t name = m_scopes.mark();
        m_scopes.use(after);
        m_scopes.declare(name, Binding::Local);
        classDefinition();
    } else if (word.is("debugger")) {
        advance();
        semicolon();
    } else if (word.is("default")) {
        return defaultNamespace();
    } else {
        return false;
    }

    observe(Construct::KeywordStatement, word.start);
    return true;
}

void ScriptParser::block()
{
    const qsizetype start = m_token.start;
    m_scopes.open(Scopes::Kind::Block, m_token.start);
    braces();
    m_scopes.close(m_lastEnd);
    addNode(NodeKind::Statement, start, "{");
}

void ScriptParser::braces()
{
    expect("{");
    while (!at("}")) {
        if (m_token.kind == TokenKind::End)
            unexpected();
        statement();
    }
    advance();
}

// What `var`, `let`, a parameter or a catch binds: a name or a pattern.
void ScriptParser::bindingTarget()
{
    const Token first = m_token;
    if (at("[")) {
        arrayLiteral();
    } else if (at("{")) {
        objectLiteral();
    } else if (atName()) {
        m_declaresYield |= at("yield");
        m_scopes.use(m_token);
        advance();
    } else {
        unexpected();
    }
    addNode(NodeKind::Binding, first.start, first.text);
}

void ScriptParser::declaredTarget(Binding binding)
{
    const size_t names = m_scopes.mark();
    bindingTarget();
    m_scopes.declare(names, binding);
}

void ScriptParser::variables(In in, Binding binding)
{
    const Token keyword = m_token;
    advance();
    do {
        observe(Construct::Variable, keyword.start);
        const size_t names = m_scopes.mark();
        const qsizetype start = m_token.start;
        bindingTarget();
        const QByteArrayView target = m_source.sliced(start, m_lastEnd - start);
        const size_t initializer = m_scopes.mark();
        if (take("="))
            probeValue(assignment(in), target);
        else if (keyword.is("const") && in == In::Allowed) // Rhino takes `const x;`
            m_edits.close(m_lastEnd, " = undefined");
        m_scopes.forget(initializer);
        m_scopes.declare(names, binding, keyword.start, m_lastEnd);
        addNode(NodeKind::Variable, start);
    } while (take(","));
}

// If the body uses a bare @a, the object needs a name: with ({__scope: object}) with (__scope).
void ScriptParser::withStatement()
{
    advance();
    expect("(");
    const Expression object = expression();
    expect(")");
    if (object.mayBeBuiltIn) { // The body may assign to its members.
        m_edits.open(object.start, "__rhino.changing(");
        m_edits.close(object.end, ")");
    }

    const bool outer = std::exchange(m_usesScope, false);
    const bool inPredicate = std::exchange(m_inPredicate, false);
    ++m_predicates;
    m_scopes.open(Scopes::Kind::With, m_token.start);
    branch();
    m_scopes.close(m_lastEnd);
    --m_predicates;
    m_inPredicate = inPredicate;
    if (m_usesScope) {
        m_edits.open(object.start, "{__scope: ");
        m_edits.close(object.end, "}) with (__scope");
    }
    m_usesScope |= outer;
}

// Rewrites Rhino's `let (a = 1, b)` to `with ({__proto__: null, a: 1, b: void 0})`, and opens its
// scope.
void ScriptParser::letBindings(const QByteArray &prefix)
{
    const qsizetype start = m_token.start;
    m_edits.replace(start, peek().end, prefix + "with ({__proto__: null, ");
    advance();
    do {
        advance();
        if (!atName())
            unexpected();
        const Token name = m_token;
        advance();
        addNode(NodeKind::Binding, name.start, name.text);
        if (at("=")) {
            m_edits.replace(m_token.start, m_token.end, ":");
            advance();
            assignment();
        } else {
            m_edits.close(m_lastEnd, ": void 0");
        }
    } while (at(","));
    m_edits.replace(m_token.start, m_token.end, "})");
    expect(")");
    m_scopes.open(Scopes::Kind::With, m_token.start);
}

void ScriptParser::letExpression()
{
    letBindings("(() => {");
    const Expression value = assignment();
    m_scopes.close(m_lastEnd);
    m_edits.open(value.start, "return ");
    m_edits.close(value.end, "})()");
}

void ScriptParser::ifStatement()
{
    const Token keyword = m_token;
    advance();
    condition(keyword);
    branch();
    if (take("else"))
        branch();
}

// Rhino takes `if (a) const b = 1;`; the constant then belongs to the function. With `let`, the
// variable belongs to the enclosing block.
void ScriptParser::branch(Placement placement)
{
    if (!at("const") && !at("let"))
        return statement(placement);
    m_scopes.open(Scopes::Kind::Unbraced, m_token.start);
    statement(placement);
    m_scopes.close(m_lastEnd);
}

void ScriptParser::forStatement()
{
    advance();
    Token each;
    if (at("each")) {
        each = m_token;
        advance();
    } else {
        take("await");
    }
    expect("(");
    m_scopes.open(Scopes::Kind::Loop, m_token.start);
    forHead(each, LoopVariable::Assigned);
    expect(")");
    statement(Placement::Body);
    m_scopes.close(m_lastEnd);
}

// `each` is the optional keyword after `for` that makes the loop iterate over values.
void ScriptParser::forHead(const Token &each, LoopVariable variable)
{
    const qsizetype start = m_token.start;
    const bool isEach = each.kind == TokenKind::Name;
    const Token after = peek();
    if (at("var") || at("const")
        || (at("let") && (after.kind == TokenKind::Name || after.is("[") || after.is("{")))) {
        variables(In::Forbidden, at("var") ? Binding::Var : Binding::Local);
    } else if (!at(";")) {
        const size_t names = m_scopes.mark();
        const Expression target = expression(In::Forbidden);
        if (variable == LoopVariable::Declared) {
            m_scopes.declare(names, Binding::Local);
        } else if (at("in") || at("of")) {
            assignTo(target, names);
        }
    }

    if (at("in")) {
        const Token inToken = m_token;
        advance();
        const Expression list = expression();
        if (isEach) {
            m_edits.replace(each.start, each.end, {});
            m_edits.replace(inToken.start, inToken.end,
                            m_probeOptions.basics ? "of __probe.each(" : "of __e4x.values(");
            m_edits.close(list.end, ")");
        } else if (m_changes.usesIterator) {
            m_edits.replace(inToken.start, inToken.end, "of __rhino.keys((");
            m_edits.close(list.end, "))");
        }
        addNode(NodeKind::LoopHead, start, isEach ? "each" : "in");
        return;
    }

    if (isEach && !at(";"))
        throw ScriptSyntaxError{each.start, u"'for each' needs 'in'"_s};
    if (isEach) // Rhino ignores the keyword in a loop with three clauses.
        m_edits.replace(each.start, each.end, {});
    if (take("of")) {
        const Expression items = assignment();
        if (m_probeOptions.basics) {
            m_edits.open(items.start, " __probe.iterable(");
            m_edits.close(items.end, ")");
        }
        addNode(NodeKind::LoopHead, start, "of");
        return;
    }

    addNode(NodeKind::Other, start);
    for (const char *end : {";", ")"}) {
        expect(";");
        const qsizetype clause = m_token.start;
        if (!at(end))
            expression();
        addNode(NodeKind::Other, clause);
    }
    addNode(NodeKind::LoopHead, start, ";");
}

void ScriptParser::tryStatement()
{
    advance();
    block();
    if (at("catch")) {
        m_scopes.open(Scopes::Kind::Block, m_token.start);
        catchClauses();
        m_scopes.close(m_lastEnd);
    }
    if (take("finally"))
        block();
}

// Rewrites `catch (e if c) {A} catch (f) {B}` to `catch (e) { if (c) {A} else { let f = e; {B} }
// }`. Without an unconditional clause, the error is rethrown.
void ScriptParser::catchClauses()
{
    advance();
    if (at("{")) // catch without a name
        return block();

    expect("(");
    const qsizetype nameStart = m_token.start;
    const bool isPattern = !atName();
    declaredTarget(Binding::Local);
    const QByteArray name = m_source.sliced(nameStart, m_lastEnd - nameStart).toByteArray();
    const QByteArray explain = isPattern ? QByteArray() : "__rhino.explain(" + name + ");";
    if (!at("if")) {
        expect(")");
        if (at("{") && !peek().is("}"))
            m_edits.close(m_token.end, explain);
        return block();
    }

    m_edits.replace(m_token.start, m_token.end, ") {" + explain + " if (");
    QByteArray closing = "}";
    while (true) {
        advance(); // Skip `if`.
        expression();
        expect(")");
        block();
        if (!at("catch")) {
            m_edits.close(m_lastEnd, " else throw " + name + ";" + closing);
            return;
        }
        const qsizetype clauseStart = m_token.start;
        advance();
        expect("(");
        const QByteArray other = m_token.text.toByteArray();
        declaredTarget(Binding::Local);
        const QByteArray prefix = " else { "
            + (other == name ? QByteArray() : "let " + other + " = " + name + "; ");
        closing += "}";
        if (at("if")) {
            m_edits.replace(clauseStart, m_token.end, prefix + "if (");
            continue;
        }
        expect(")");
        m_edits.replace(clauseStart, m_lastEnd, prefix);
        block();
        m_edits.close(m_lastEnd, closing);
        return;
    }
}

void ScriptParser::switchStatement()
{
    const Token keyword = m_token;
    m_scopes.open(Scopes::Kind::Switch, keyword.start);
    advance();
    condition(keyword);
    m_scopes.startCases(m_token.start);
    expect("{");
    while (!take("}")) {
        if (at("default") && peek().is(":")) {
            advance();
            advance();
        } else if (take("case")) {
            addNode(NodeKind::Case, expression().start);
            expect(":");
        } else if (m_token.kind == TokenKind::End) {
            unexpected();
        } else {
            statement();
        }
    }
    m_scopes.close(m_lastEnd);
}

void ScriptParser::functionDefinition(qsizetype start, Scopes::Kind kind)
{
    const size_t firstEdit = m_edits.count();
    expect("function");
    const qsizetype keywordEnd = m_lastEnd;
    const bool hasStar = take("*");
    const bool outerHasYield = std::exchange(m_hasYield, false);
    if (kind == Scopes::Kind::FunctionDeclaration && atName())
        declaredTarget(Binding::Var);
    m_scopes.open(kind, start);
    if (kind == Scopes::Kind::Function && atName())
        declaredTarget(Binding::Var);
    functionRest();
    m_scopes.close(m_lastEnd);
    // In Rhino, `yield` alone makes a function a generator.
    if (std::exchange(m_hasYield, outerHasYield) && !hasStar && !m_declaresYield)
        m_edits.close(keywordEnd, "*");
    recordFunctionSource(start, firstEdit);
    addNode(NodeKind::Function, start);
}

void ScriptParser::method()
{
    const qsizetype start = m_token.start;
    m_scopes.open(Scopes::Kind::Function, m_token.start);
    const bool outerHasYield = m_hasYield;
    functionRest();
    m_hasYield = outerHasYield;
    m_scopes.close(m_lastEnd);
    addNode(NodeKind::Function, start);
}

// Saves the original source of the function that ends here, for its toString().
void ScriptParser::recordFunctionSource(qsizetype start, size_t firstEdit)
{
    m_lastFunction = {start, m_lastEnd};
    if (m_edits.count() == firstEdit || m_functionBytes > maxFunctionBytes)
        return;
    const QByteArray original = m_source.sliced(start, m_lastEnd - start).toByteArray();
    const QByteArray changed = m_edits.render(start, m_lastEnd, firstEdit);
    if (changed == original)
        return;
    m_functionBytes += original.size() + changed.size();
    m_functions.insert(changed, original);
}

void ScriptParser::functionRest()
{
    observe(Construct::Parameters, m_token.start);
    expect("(");
    while (!at(")")) {
        take("...");
        declaredTarget(Binding::Var);
        if (take("="))
            assignment();
        if (!take(","))
            break;
    }
    expect(")");
    if (at("{"))
        return functionBody();
    const Expression value = assignment(); // function (x) x * 2
    noteTailCall(value.start);
    m_edits.open(value.start, "{return ");
    m_edits.close(value.end, "}");
}

void ScriptParser::functionBody()
{
    const qsizetype start = m_token.end;
    m_hasDefaultNamespace.push_back(false);
    const int predicates = std::exchange(m_predicates, 0);
    const bool inPredicate = std::exchange(m_inPredicate, false);
    if (isUseStrict(peek()))
        m_scopes.setStrict();
    braces();
    m_predicates = predicates;
    m_inPredicate = inPredicate;
    if (m_hasDefaultNamespace.back()) { // The default namespace is local to its function.
        m_edits.open(start, "__e4x.pushNamespace();try{");
        m_edits.close(m_lastEnd - 1, "}finally{__e4x.popNamespace();}");
    }
    m_hasDefaultNamespace.pop_back();
}

void ScriptParser::classDefinition()
{
    const qsizetype start = m_token.start;
    expect("class");
    if (atName() && !at("extends"))
        advance();
    if (take("extends"))
        postfix();
    expect("{");
    while (!take("}")) {
        if (m_token.kind == TokenKind::End)
            unexpected();
        classMember();
    }
    m_lastFunction = {start, m_lastEnd};
}

void ScriptParser::classMember()
{
    if (take(";"))
        return;

    const auto isModifier = [this](const char *word) {
        if (!at(word))
            return false;
        const Token after = peek();
        return !after.is("(") && !after.is("=") && !after.is(";") && !after.is("}");
    };

    if (isModifier("static"))
        advance();
    if (at("{"))
        return block(); // static { … }

    if (isModifier("async"))
        advance();
    take("*");
    if (isModifier("get") || isModifier("set"))
        advance();
    if (!propertyName())
        unexpected();
    if (at("("))
        return method();

    if (take("="))
        assignment();
    semicolon();
}

// default xml namespace = …;
bool ScriptParser::defaultNamespace()
{
    const qsizetype start = m_token.start;
    const Token xml = peek();
    const Token name = m_lexer.next(xml.end);
    const Token equals = m_lexer.next(name.end);
    if (!xml.is("xml") || !name.is("namespace") || !equals.is("="))
        return false;
    m_usesE4x = true;
    m_hasDefaultNamespace.back() = true;
    moveTo(equals.end);
    const Expression value = expression();
    m_edits.replace(start, equals.end, "__e4x.setDefaultNamespace(");
    m_edits.close(value.end, ")");
    semicolon();
    return true;
}

// --- Expressions ---

namespace {

struct BinaryOperator
{
    const char *text;
    int precedence;
};

constexpr std::array<BinaryOperator, 25> binaryOperators{{
    {"\?\?", 1},       {"||", 2},  {"&&", 3},  {"|", 4},   {"^", 5},   {"&", 6},  {"==", 7},
    {"!=", 7},         {"===", 7}, {"!==", 7}, {"<", 8},   {">", 8},   {"<=", 8}, {">=", 8},
    {"instanceof", 8}, {"in", 8},  {"<<", 9},  {">>", 9},  {">>>", 9}, {"+", 10}, {"-", 10},
    {"*", 11},         {"/", 11},  {"%", 11},  {"**", 12},
}};

int precedenceOf(const Token &token)
{
    for (const BinaryOperator &op : binaryOperators) {
        if (token.is(op.text))
            return op.precedence;
    }
    return 0;
}

bool isAssignmentOperator(const Token &token)
{
    static constexpr std::array operators{"=",   "+=",   "-=", "*=", "/=", "%=",  "**=", "<<=",
                                          ">>=", ">>>=", "&=", "|=", "^=", "&&=", "||=", "\?\?="};
    return token.kind == TokenKind::Punctuator
        && std::any_of(operators.begin(), operators.end(),
                       [&](const char *op) { return token.is(op); });
}

// Returns whether `function` is known never to return XML.
bool returnsNoXml(QByteArrayView function)
{
    static constexpr std::array names{
        QByteArrayView("toString"),    QByteArrayView("toXMLString"), QByteArrayView("String"),
        QByteArrayView("Number"),      QByteArrayView("parseInt"),    QByteArrayView("parseFloat"),
        QByteArrayView("Boolean"),     QByteArrayView("isNaN"),       QByteArrayView("indexOf"),
        QByteArrayView("toUpperCase"), QByteArrayView("toLowerCase"), QByteArrayView("trim"),
        QByteArrayView("substring"),   QByteArrayView("substr"),      QByteArrayView("charAt"),
        QByteArrayView("join"),        QByteArrayView("split"),       QByteArrayView("localName"),
        QByteArrayView("childIndex"),  QByteArrayView("toFixed"),     QByteArrayView("padStart"),
        QByteArrayView("slice"),       QByteArrayView("getTime"),     QByteArrayView("stringify"),
    };
    return std::find(names.begin(), names.end(), function) != names.end();
}

// RegExp.$1 …
bool isLegacyRegExp(QByteArrayView name)
{
    static constexpr std::array names{QByteArrayView("lastMatch"), QByteArrayView("lastParen"),
                                      QByteArrayView("leftContext"), QByteArrayView("rightContext"),
                                      QByteArrayView("input")};
    return name.startsWith('$') || std::find(names.begin(), names.end(), name) != names.end();
}

// Whether `new name()` is known not to be XML.
bool constructsNoXml(QByteArrayView name)
{
    static constexpr std::array<QByteArrayView, 11> names{"Array",    "Boolean", "Date",   "Error",
                                                          "Map",      "Number",  "Object", "RegExp",
                                                          "Response", "Set",     "String"};
    return std::find(names.begin(), names.end(), name) != names.end();
}

} // namespace

ScriptParser::Expression ScriptParser::expression(In in)
{
    Expression result = assignment(in);
    while (take(",")) {
        const qsizetype start = result.start;
        result = assignment(in);
        result.start = start;
        result.form = Form::Other;
        result.targetEnd = 0;
        addNode(NodeKind::Other, start);
    }
    return result;
}

ScriptParser::Expression ScriptParser::assignment(In in)
{
    if (at("yield") && !peek().is("=>") && !peek().is("=")) {
        Expression result;
        result.start = m_token.start;
        m_hasYield = true;
        advance();
        take("*");
        if (!m_token.newlineBefore && !at(")") && !at("]") && !at("}") && !at(",") && !at(";")
            && !at(":") && m_token.kind != TokenKind::End)
            assignment(in);
        result.end = m_lastEnd;
        addNode(NodeKind::Other, result.start);
        return result;
    }

    const size_t firstEdit = m_edits.count();
    const size_t targets = m_scopes.mark();
    Expression left = conditional(in);
    if (at("=>") && !m_token.newlineBefore) {
        left = arrowBody(left.start, targets);
        recordFunctionSource(left.start, firstEdit);
        return left;
    }
    if (!isAssignmentOperator(m_token))
        return left;

    const Token operatorToken = m_token;
    assignTo(left, targets);
    advance();
    const size_t value = m_scopes.mark();
    const Expression right = assignment(in);
    m_scopes.forget(value);
    addNode(NodeKind::Assignment, left.start, operatorToken.text);
    if (operatorToken.is("+=") && mayMeetXml())
        rewriteAddAssign(left, operatorToken, right);
    Expression result;
    result.start = left.start;
    result.end = right.end;
    result.mayBeXml = right.mayBeXml;
    result.targetEnd = left.end;
    return result;
}

// `names` is the mark of the scopes in front of the target.
void ScriptParser::assignTo(const Expression &target, size_t names)
{
    m_scopes.assign(names);
    redirectChange(target);
    // Rhino refuses `f() = 1` only when it gets there, and does not make the call.
    if (target.callEnd == target.end) {
        m_edits.open(target.start, "__rhino.assignToCall(0 && ");
        m_edits.close(target.end, ").value");
    }
}

// Lets host/built_in_changes.js see a change to a member of what may be a built-in. That takes a
// call, so other objects get it only in scripts that pass built-ins around.
void ScriptParser::redirectChange(const Expression &target)
{
    if (target.form != Form::Member || target.isReplaced || target.objectEnd <= target.start)
        return;
    if (!target.objectMayBeBuiltIn && !m_changes.aliasesBuiltIn)
        return;
    const QByteArrayView object = m_source.sliced(target.start, target.objectEnd - target.start);
    if (object == "super" || object.contains("?.")) // Neither can become an argument.
        return;

    m_edits.open(target.start,
                 target.objectMayBeBuiltIn ? "__rhino.changing(" : "__rhino.reaching(");
    m_edits.close(target.objectEnd, ")");
}

ScriptParser::Expression ScriptParser::arrowBody(qsizetype start, size_t parameters)
{
    m_scopes.open(Scopes::Kind::Function, start);
    m_scopes.declare(parameters, Binding::Var);
    expect("=>");
    if (at("{"))
        functionBody();
    else
        assignment();
    m_scopes.close(m_lastEnd);
    addNode(NodeKind::Function, start, "=>");
    Expression result;
    result.start = start;
    result.end = m_lastEnd;
    result.mayBeXml = false;
    return result;
}

ScriptParser::Expression ScriptParser::conditional(In in)
{
    Expression test = binary(1, in);
    if (!at("?"))
        return test;
    advance();
    const Expression first = assignment();
    expect(":");
    const Expression second = assignment(in);
    addNode(NodeKind::Conditional, test.start);
    Expression result;
    result.start = test.start;
    result.end = second.end;
    result.mayBeXml = first.mayBeXml || second.mayBeXml;
    return result;
}

ScriptParser::Expression ScriptParser::binary(int minimum, In in)
{
    Expression left = unary();
    while (true) {
        const Token op = m_token;
        const int precedence = precedenceOf(op);
        if (precedence < minimum || precedence == 0 || (op.is("in") && in == In::Forbidden))
            return left;
        advance();
        const bool hadAlias = m_aliasesBuiltIn;
        const Expression right = binary(op.is("**") ? precedence : precedence + 1, in);
        addNode(NodeKind::Binary, left.start, op.text);
        if (right.mayBeBuiltIn && isComparison(op)) // `x instanceof Array` passes nothing on.
            m_aliasesBuiltIn = hadAlias;
        if (op.is("==") || op.is("!="))
            rewriteEquality(left, op, right);
        else if (op.is("+"))
            rewriteAddition(left, op, right);
        const bool passesOn = op.is("||") || op.is("&&") || op.is("\?\?");
        Expression result;
        result.start = left.start;
        result.end = right.end;
        result.mayBeXml = passesOn ? left.mayBeXml || right.mayBeXml
                                   : op.is("+") && left.mayBeXml && right.mayBeXml;
        left = result;
    }
}

ScriptParser::Expression ScriptParser::unary()
{
    Expression result;
    result.start = m_token.start;
    result.mayBeXml = false;
    const Token op = m_token;
    const size_t targets = m_scopes.mark();
    const bool isUpdate = op.is("++") || op.is("--");
    const bool isWord = op.is("typeof") || op.is("delete") || op.is("void")
        || (op.is("await") && !peek().is("=>") && !peek().is("="));
    if (isUpdate || isWord || op.is("!") || op.is("-") || op.is("+") || op.is("~")) {
        advance();
        const Expression operand = unary();
        addNode(NodeKind::Unary, op.start, op.text);
        result.end = operand.end;
        if (isUpdate)
            assignTo(operand, targets);
        if (op.is("delete"))
            redirectChange(operand);
        if (op.is("await"))
            result.mayBeXml = true;
        if (op.is("delete") && operand.form == Form::Descendants) {
            m_edits.replace(op.start, op.end, "__e4x.deleteDescendants(");
            m_edits.setText(operand.openEdit, {});
        }
        if (op.is("typeof") && operand.mayBeXml
            && (mayMeetXml() || m_values == XmlValues::InMaps)) {
            if (operand.name.isEmpty()) {
                m_edits.replace(op.start, op.end, "__e4x.typeOf(");
                m_edits.close(operand.end, ")");
            } else { // typeof must not throw for an undeclared name.
                m_edits.replace(op.start, op.end,
                                "(typeof " + operand.name.toByteArray()
                                    + " === 'undefined' ? 'undefined' : __e4x.typeOf(");
                m_edits.close(operand.end, "))");
            }
        }
        return result;
    }

    result = postfix();
    if ((at("++") || at("--")) && !m_token.newlineBefore) {
        const QByteArrayView update = m_token.text;
        assignTo(result, targets);
        result.end = m_token.end;
        result.form = Form::Other;
        result.name = {};
        result.mayBeXml = false;
        advance();
        addNode(NodeKind::Unary, result.start, update);
    }
    return result;
}

ScriptParser::Expression ScriptParser::postfix()
{
    const size_t targets = m_scopes.mark();
    const Token first = m_token;
    Expression left = at("new") ? newExpression() : primary();
    addOperand(first);
    const qsizetype primaryEnd = m_lastEnd;
    left.mayBeBuiltIn = isBuiltInName(left.name);
    suffixes(left);
    m_aliasesBuiltIn |= left.mayBeBuiltIn && !at("=") && !isComparison(m_token);
    // `a.b = c` does not assign to `a`, but `async (a) =>` declares it.
    if (m_lastEnd != primaryEnd && !at("=>"))
        m_scopes.forget(targets);
    return left;
}

void ScriptParser::suffixes(Expression &left)
{
    while (true) {
        if (e4xMember(left))
            continue;
        if (at(".") || (at("?.") && !peek().is("[") && !peek().is("("))) {
            advance();
            member(left);
        } else if (at("[") || at("?.")) {
            const bool isOptional = take("?.");
            if (isOptional && at("(")) {
                arguments(Arguments::Values);
                addNode(NodeKind::Call, left.start);
                left.end = m_lastEnd;
                left.form = Form::Other;
                continue;
            }
            computedMember(left);
        } else if (at("(")) {
            const QByteArrayView callee = left.form == Form::Member ? left.memberName : left.name;
            const bool noXml = returnsNoXml(callee);
            if (m_inPredicate && left.form == Form::Name
                && left.end - left.start == left.name.size()
                && xmlMethodNumber({left.name.data(), size_t(left.name.size())}) >= 0)
                methodOfScope(left);
            call(left);
            addNode(NodeKind::Call, left.start);
            left.end = m_lastEnd;
            left.callEnd = m_lastEnd;
            left.form = Form::Other;
            left.name = {};
            left.mayBeXml = !noXml;
            left.mayBeBuiltIn = callee == "getPrototypeOf";
            if (at("=>")) // async (a) => …
                return;
        } else if (at("`")) {
            templateLiteral();
            addNode(NodeKind::Other, left.start);
            left.end = m_lastEnd;
            left.form = Form::Other;
        } else {
            return;
        }
    }
}

// Parses x.name, starting at the name.
void ScriptParser::member(Expression &left)
{
    if (m_token.kind != TokenKind::Name && m_token.kind != TokenKind::PrivateName)
        unexpected();
    const QByteArrayView name = m_token.text;
    const QByteArrayView object = left.form == Form::Member ? left.memberName : left.name;
    m_usesLegacyRegExp |= object == "RegExp" && isLegacyRegExp(name);
    left.objectMayBeBuiltIn = std::exchange(left.mayBeBuiltIn, mayLeadToBuiltIn(name));
    left.objectEnd = left.end;
    left.form = m_token.kind == TokenKind::Name ? Form::Member : Form::Other;
    left.key = "\"" + name.toByteArray() + "\"";
    left.memberName = name;
    left.isComputed = false;
    left.isReplaced = false;
    left.name = {};
    left.mayBeXml = true;
    left.end = m_token.end;
    if (name == "__proto__" && m_source[m_lastEnd - 1] == '.') { // See host/realm_reuse.js.
        const bool isOptional = m_source[m_lastEnd - 2] == '?';
        m_edits.replace(isOptional ? m_lastEnd : m_lastEnd - 1, left.end, "[__rhino.proto]");
        left.form = Form::Other;
    }
    advance();
    addNode(NodeKind::Member, left.start, name);
}

// Parses x[key], starting at the bracket.
void ScriptParser::computedMember(Expression &left)
{
    m_usesLegacyRegExp |= left.name == "RegExp";
    left.objectEnd = left.end;
    expect("[");
    left.keyStart = m_token.start;
    m_subscript = m_token.start;
    const Expression key = expression();
    const bool leadsToBuiltIn = key.isTextLiteral
        && mayLeadToBuiltIn(m_source.sliced(key.start + 1, key.end - key.start - 2));
    left.objectMayBeBuiltIn = std::exchange(left.mayBeBuiltIn, leadsToBuiltIn);
    left.keyEnd = key.end;
    left.end = m_token.end;
    expect("]");
    addNode(NodeKind::Index, left.start);
    left.form = Form::Member;
    left.isComputed = true;
    left.isReplaced = false;
    left.key = {};
    left.memberName = {};
    left.name = {};
    left.mayBeXml = true;
}

ScriptParser::Expression ScriptParser::newExpression()
{
    Expression result;
    result.start = m_token.start;
    advance();
    if (take(".")) { // new.target
        advance();
        result.end = m_lastEnd;
        return result;
    }

    const Token first = m_token;
    Expression callee = at("new") ? newExpression() : primary();
    addOperand(first);
    while (true) {
        const bool isE4x = at("..") || (at(".") && !peek().is("("));
        if (isE4x && e4xMember(callee)) {
            continue;
        } else if (at(".")) {
            advance();
            member(callee);
        } else if (at("[")) {
            computedMember(callee);
        } else {
            break;
        }
    }

    if (at("("))
        call(callee);
    result.end = m_lastEnd;
    result.mayBeXml = callee.form != Form::Name || !constructsNoXml(callee.name);
    return result;
}

ScriptParser::Arguments ScriptParser::argumentsOf(const Expression &callee)
{
    if (callee.form == Form::Name && callee.name == "eval")
        return Arguments::FirstIsScript;
    if (callee.form == Form::Name && callee.name == "Function")
        return Arguments::LastIsScript;
    if (callee.form == Form::Member
        && (callee.memberName == "executeCachedQuery"
            || callee.memberName.startsWith("executeUpdate")))
        return Arguments::Sql;
    return Arguments::Values;
}

void ScriptParser::call(const Expression &callee)
{
    const qsizetype open = m_token.start;
    const bool isMethod = callee.form == Form::Member && !callee.memberName.isEmpty();
    m_map.calls.insert(open,
                       {callee.start, isMethod ? callee.objectEnd : callee.start,
                        isMethod ? callee.end - callee.memberName.size() : callee.start,
                        callee.end});
    QByteArrayView name = isMethod ? callee.memberName : callee.name;
    // What is put into a map is named by its key. The quotes tell that from a variable.
    const bool mayPut = isMethod ? name == "put" : name.startsWith('$') && name.size() <= 4;
    if (m_probeOptions.values && mayPut) {
        if (const Token key = peek();
            key.kind == TokenKind::String && m_lexer.next(key.end).is(","))
            name = key.text;
    }
    std::optional<Expression> argument = arguments(argumentsOf(callee));
    if (m_probeOptions.values)
        m_probedCall = {m_lastEnd, name, std::move(argument)};
    m_lastCall = open;
}

// QuickJS reports the call in `return f()` at the keyword.
void ScriptParser::noteTailCall(qsizetype returnPosition)
{
    if (m_lastCall > returnPosition)
        m_map.calls.insert(returnPosition, m_map.calls.value(m_lastCall));
}

// Parses call arguments, starting at the parenthesis. An argument that is source code is rewritten
// at run time.
std::optional<ScriptParser::Expression> ScriptParser::arguments(Arguments kind)
{
    expect("(");
    std::optional<Expression> shown;
    Expression script;
    while (!at(")")) {
        const bool isSpread = take("...");
        const Expression argument = assignment();
        if (isSpread)
            kind = Arguments::Values; // The position of the script is unknown.
        else if (argument.form != Form::Literal
                 && m_lastFunction != std::pair(argument.start, argument.end))
            shown = argument;
        if (script.end == 0 || kind == Arguments::LastIsScript)
            script = argument;
        // Rhino binds a literal number as a Double for certain; see warnOfDivision().
        if (kind == Arguments::Sql && m_lastArray == std::pair(argument.start, argument.end)
            && !m_literalIndexes.isEmpty()) {
            m_edits.open(argument.start, "__rhino.withLiterals(");
            m_edits.close(argument.end, m_literalIndexes + ")");
        }
        if (!take(","))
            break;
    }

    expect(")");
    if (script.end > 0 && (kind == Arguments::FirstIsScript || kind == Arguments::LastIsScript)) {
        m_edits.open(script.start, "__e4x.script(");
        m_edits.close(script.end, ")");
    }
    return shown;
}

ScriptParser::Expression ScriptParser::primary()
{
    observe(Construct::Primary, m_token.start);
    Expression result;
    result.start = m_token.start;
    result.mayBeXml = false;
    switch (m_token.kind) {
    case TokenKind::Name: return identifier();
    case TokenKind::PrivateName: // #x in object
    case TokenKind::Number:
        result.form = Form::Literal;
        advance();
        break;
    case TokenKind::String:
        result.form = Form::Literal;
        result.isTextLiteral = m_token.text.size() > 2 && !m_token.text.contains('<');
        if (m_token.start != m_subscript)
            m_map.strings.emplace_back(m_token.start + 1, m_token.end - 1);
        if (const auto repaired = withoutMalformedEscapes(m_token.text))
            m_edits.replace(m_token.start, m_token.end, *repaired);
        advance();
        break;
    case TokenKind::Punctuator:
        if (at("("))
            return parenthesized();
        if (at("<"))
            return xmlLiteral();
        if (at("["))
            arrayLiteral();
        else if (at("{"))
            objectLiteral();
        else if (at("`"))
            templateLiteral();
        else if (at("/") || at("/="))
            regularExpression();
        else if (at("@"))
            return bareQualified(result);
        else if (at("*"))
            return bareQualified(result);
        else
            unexpected();
        break;
    case TokenKind::End: unexpected();
    }

    result.end = m_lastEnd;
    return result;
}

ScriptParser::Expression ScriptParser::identifier()
{
    Expression result;
    result.start = m_token.start;
    if (at("function") && peek().is("::") && m_lexer.next(peek().end).kind == TokenKind::Name) {
        const qsizetype start = m_token.start;
        const size_t firstEdit = m_edits.count();
        skipFunctionQualifier();
        result.start = m_token.start;
        if (m_inPredicate) { // Call the method on the current item.
            m_edits.dropReplacements(start, result.start, firstEdit);
            m_edits.replace(start, result.start, "__scope.");
            m_usesScope = true;
            result.start = start;
            advance();
            result.end = m_lastEnd;
            return result;
        }
    }

    const Token name = m_token;
    if (name.is("function") && !peek().is("::")) {
        functionDefinition(name.start);
        result.mayBeXml = false;
    } else if (name.is("async") && peek().is("function") && !peek().newlineBefore) {
        advance();
        functionDefinition(name.start);
        result.mayBeXml = false;
    } else if (name.is("let") && peek().is("(")) {
        letExpression();
    } else if (name.is("class")) {
        classDefinition();
        result.mayBeXml = false;
    } else {
        static constexpr std::array reserved{
            "else",     "catch", "finally", "case",   "in",      "instanceof", "of_",    "if",
            "for",      "while", "do",      "return", "throw",   "try",        "switch", "break",
            "continue", "var",   "const",   "with",   "extends", "default"};
        if (std::any_of(reserved.begin(), reserved.end(),
                        [&](const char *word) { return name.is(word); }))
            unexpected();
        advance();
        if (at("::"))
            return bareQualified(result);
        if (name.is("async") && atName() && peek().is("=>") && !m_token.newlineBefore)
            bindingTarget(); // async x => …
        else
            m_scopes.use(name);
        result.form = Form::Name;
        result.name = name.text;
        static constexpr std::array simple{"null", "true", "false", "undefined", "NaN", "Infinity"};
        if (std::any_of(simple.begin(), simple.end(),
                        [&](const char *word) { return name.is(word); })) {
            result.mayBeXml = false;
            result.form = Form::Literal;
            result.name = {};
        }
    }

    result.end = m_lastEnd;
    return result;
}

// (a, b), and the parameters of an arrow function, which look like it.
ScriptParser::Expression ScriptParser::parenthesized()
{
    Expression result;
    result.start = m_token.start;
    expect("(");
    Expression inner;
    bool isList = at(")");
    while (!at(")")) {
        isList |= take("...");
        inner = assignment();
        if (!take(","))
            break;
        isList = true;
    }

    expect(")");
    result.end = m_lastEnd;
    if (!isList) {
        result.mayBeXml = inner.mayBeXml;
        result.isTextLiteral = inner.isTextLiteral;
        result.name = inner.name;
        if (inner.callEnd == inner.end)
            result.callEnd = result.end;
    } else {
        result.mayBeXml = inner.mayBeXml;
    }
    return result;
}

// --- Array, object, template and regular expression literals ---

void ScriptParser::arrayLiteral()
{
    const Token open = m_token;
    expect("[");
    if (at("for") && peek().is("(")) // [for (x of list) x * x]
        return comprehension(open, {});

    bool isFirst = true;
    const size_t firstEdit = m_edits.count();
    QByteArray literalIndexes;
    bool hasSpread = false;
    for (int index = 0; !at("]"); ++index) {
        if (take(","))
            continue;
        hasSpread |= take("...");
        const Token first = m_token;
        const Expression item = assignment();
        if (first.kind == TokenKind::Number && item.end == first.end && !hasSpread)
            literalIndexes += "," + QByteArray::number(index);
        if (isFirst && at("for")) { // [x * x for (x of list)]
            return comprehension(open, m_edits.cut(item.start, item.end, firstEdit));
        }
        isFirst = false;
        if (!take(","))
            break;
    }

    expect("]");
    m_lastArray = {open.start, m_lastEnd};
    m_literalIndexes = literalIndexes;
}

// Rewrites a Rhino array comprehension, from its first `for`, as a function that fills an array.
// `item` is the element expression if it came first.
void ScriptParser::comprehension(const Token &open, const QByteArray &item)
{
    m_edits.replace(open.start, open.end, "(()=>{const __list=[];");
    m_scopes.open(Scopes::Kind::Function, open.start);
    while (at("for") || at("if")) {
        if (take("if")) {
            expect("(");
            expression();
            expect(")");
            continue;
        }
        advance();
        Token each;
        if (at("each")) {
            each = m_token;
            advance();
        }
        expect("(");
        if (atName() && !at("var") && !at("let") && !at("const"))
            m_edits.open(m_token.start, "let ");
        forHead(each, LoopVariable::Declared);
        expect(")");
    }

    if (item.isEmpty()) {
        const Expression last = assignment();
        m_edits.open(last.start, "__list.push(");
        m_edits.close(last.end, ")");
    }

    const qsizetype end = m_token.start;
    expect("]");
    m_scopes.close(m_lastEnd);
    m_edits.replace(end, end + 1,
                    (item.isEmpty() ? QByteArray() : "__list.push(" + item + ")")
                        + ";return __list;})()");
}

void ScriptParser::objectLiteral()
{
    expect("{");
    while (!at("}")) {
        propertyDefinition();
        if (!take(","))
            break;
    }
    expect("}");
}

void ScriptParser::propertyDefinition()
{
    if (take("...")) {
        assignment();
        return;
    }

    const auto isModifier = [this](const char *word) {
        const Token after = peek();
        return at(word) && !after.is(":") && !after.is(",") && !after.is("}") && !after.is("(")
            && !after.is("=");
    };

    if (isModifier("async"))
        advance();
    take("*");
    if (isModifier("get") || isModifier("set"))
        advance();
    const Token key = m_token;
    const bool isName = atName();
    if (!propertyName())
        unexpected();
    if (take(":")) {
        assignment();
    } else if (at("(")) {
        method();
    } else if (isName) { // shorthand; with a default in a pattern
        m_scopes.use(key, Scopes::Spelling::ShorthandProperty);
        addNode(NodeKind::Name, key.start, key.text);
        const size_t value = m_scopes.mark();
        if (take("="))
            assignment();
        m_scopes.forget(value);
    } else {
        unexpected();
    }
}

bool ScriptParser::propertyName()
{
    if (at("[")) {
        advance();
        const size_t key = m_scopes.mark();
        assignment();
        m_scopes.forget(key);
        expect("]");
        return true;
    }
    if (m_token.kind == TokenKind::End || m_token.kind == TokenKind::Punctuator)
        return false;
    advance();
    return true;
}

void ScriptParser::templateLiteral()
{
    qsizetype position = m_token.start + 1;
    while (position < m_source.size() && m_source[position] != '`') {
        if (m_source[position] == '\\') {
            position += 2;
        } else if (m_source.sliced(position).startsWith("${")) {
            moveTo(position + 2);
            expression();
            if (!at("}"))
                unexpected();
            position = m_token.end;
        } else {
            ++position;
        }
    }
    if (position >= m_source.size())
        throw ScriptSyntaxError{m_token.start, u"unterminated template"_s};
    m_token.end = position + 1;
    advance();
}

void ScriptParser::regularExpression()
{
    m_token.end = m_lexer.regularExpressionEnd(m_token.start);
    const QByteArrayView literal = m_source.sliced(m_token.start, m_token.end - m_token.start);
    if (const auto repaired = withStrayCountsEscaped(literal))
        m_edits.replace(m_token.start, m_token.end, *repaired);
    advance();
}

// --- E4X members, predicates, literals and operators ---

namespace {

QByteArray quoted(QByteArrayView text)
{
    QByteArray result = "\"";
    for (const char c : text) {
        switch (c) {
        case '\\': result += "\\\\"; break;
        case '"': result += "\\\""; break;
        case '\n': result += "\\n"; break;
        case '\r': result += "\\r"; break;
        default: result += c;
        }
    }
    return result + '"';
}

} // namespace

// Splits an XML literal such as <a b={x}>{y}</a> into text and embedded expressions (holes).
class XmlLiteralScanner
{
public:
    XmlLiteralScanner(ScriptParser &parser, qsizetype start)
        : m_parser(parser), m_source(parser.m_source), m_position(start)
    {}

    // Advances past the literal.
    void scan()
    {
        if (starts("<>")) {
            m_isList = true;
            m_position += 2;
            m_textStart = m_position;
            while (!starts("</>"))
                contentItem();
            endText();
            m_position += 3;
            return;
        }
        m_textStart = m_position;
        // A declaration, comments and processing instructions may precede the element.
        bool isComplete = false;
        while (!isComplete && markup())
            isComplete = !skipToTag();
        if (!isComplete)
            element();
        endText();
    }

    qsizetype position() const { return m_position; }

    // Replaces everything around the holes, which stay in place.
    void rewrite(qsizetype start) const
    {
        QByteArray text = (m_isList ? "__e4x.list([" : "__e4x.xml([") + m_texts.join(',') + "],[";
        for (size_t i = 0; i < m_holes.size(); ++i) {
            m_parser.m_edits.replace(start, m_holes[i].first, text);
            start = m_holes[i].second;
            text = i + 1 < m_holes.size() ? "," : "";
        }
        m_parser.m_edits.replace(start, m_position, text + "],[" + m_kinds.join(',') + "])");
    }

private:
    bool starts(const char *text) const { return m_source.sliced(m_position).startsWith(text); }
    char here() const { return m_position < m_source.size() ? m_source[m_position] : '\0'; }

    [[noreturn]] void fail(const char *message) const
    {
        throw ScriptSyntaxError{m_position, QString::fromLatin1(message)};
    }

    void skipPast(const char *text, qsizetype from)
    {
        m_position = from;
        while (m_position < m_source.size() && !starts(text))
            ++m_position;
        if (m_position >= m_source.size())
            fail("the XML literal is not closed");
        m_position += qsizetype(qstrlen(text));
    }

    void skipBlanks()
    {
        while (here() == ' ' || here() == '\t' || here() == '\n' || here() == '\r')
            ++m_position;
    }

    // Skips blanks and returns true if a tag follows them.
    bool skipToTag()
    {
        const qsizetype start = m_position;
        skipBlanks();
        const char next = m_position + 1 < m_source.size() ? m_source[m_position + 1] : '\0';
        if (here() == '<' && (isNameStart(next) || next == '?' || next == '!'))
            return true;
        m_position = start;
        return false;
    }

    void endText()
    {
        m_texts.push_back(quoted(m_source.sliced(m_textStart, m_position - m_textStart)));
    }

    // {expression}
    void hole(const char *kind)
    {
        endText();
        const qsizetype start = m_position + 1;
        m_parser.moveTo(start);
        m_parser.expression();
        if (!m_parser.at("}"))
            m_parser.unexpected();
        m_holes.emplace_back(start, m_parser.m_token.start);
        m_kinds.push_back(quoted(kind));
        m_position = m_parser.m_token.end;
        m_textStart = m_position;
    }

    // A comment, CDATA section or processing instruction.
    bool markup()
    {
        if (starts("<!--"))
            skipPast("-->", m_position + 4);
        else if (starts("<![CDATA["))
            skipPast("]]>", m_position + 9);
        else if (starts("<?\?>"))
            fail("expected a name in the XML literal");
        else if (starts("<?"))
            skipPast("?>", m_position + 2);
        else
            return false;
        return true;
    }

    void contentItem()
    {
        if (m_position >= m_source.size())
            fail("the XML literal is not closed");
        if (here() == '{')
            hole("text");
        else if (here() != '<')
            ++m_position;
        else if (!markup())
            element();
    }

    void name()
    {
        const qsizetype start = m_position;
        while (true) {
            if (here() == '{') // All or part of a name can be computed: <p:{name}>
                hole("name");
            else if (isNamePart(here()) || here() == ':' || here() == '-' || here() == '.')
                ++m_position;
            else
                break;
        }
        if (m_position == start)
            fail("expected a name in the XML literal");
    }

    void attributes()
    {
        while (true) {
            skipBlanks();
            if (here() == '>' || starts("/>"))
                return;
            name();
            const bool isComputed = m_source[m_position - 1] == '}';
            skipBlanks();
            if (isComputed && here() != '=') // <a {attributes}/>
                continue;
            if (here() != '=')
                fail("expected '=' in the XML literal");
            ++m_position;
            skipBlanks();
            if (here() == '{') {
                hole("attribute");
            } else if (here() == '"' || here() == '\'') {
                const char quote[] = {here(), '\0'};
                skipPast(quote, m_position + 1);
            } else {
                fail("expected an attribute's value in the XML literal");
            }
        }
    }

    void element()
    {
        m_parser.checkStack(m_position);
        ++m_position; // <
        name();
        attributes();
        if (starts("/>")) {
            m_position += 2;
            return;
        }
        ++m_position; // >
        while (!starts("</"))
            contentItem();
        m_position += 2;
        name();
        skipBlanks();
        if (here() != '>')
            fail("expected '>' in the XML literal");
        ++m_position;
    }

    ScriptParser &m_parser;
    QByteArrayView m_source;
    qsizetype m_position;
    qsizetype m_textStart = 0;
    bool m_isList = false;
    QByteArrayList m_texts; // The text around the embedded expressions, as string literals.
    std::vector<std::pair<qsizetype, qsizetype>> m_holes;
    QByteArrayList m_kinds;
};

ScriptParser::Expression ScriptParser::xmlLiteral()
{
    m_usesE4x = true;
    Expression result;
    result.start = m_token.start;
    XmlLiteralScanner scanner(*this, m_token.start);
    scanner.scan();
    scanner.rewrite(result.start);
    m_token.end = scanner.position();
    advance();
    result.end = m_lastEnd;
    return result;
}

// x.@a, x..a, x.*, x.(p), x.ns::a. False where none of them follows.
bool ScriptParser::e4xMember(Expression &left)
{
    const Token dot = m_token;
    if (at("..")) {
        advance();
        const NameKind kind = take("@") ? NameKind::Attribute : NameKind::Element;
        const QByteArray key = memberName(kind);
        left.openEdit = m_edits.open(left.start, "__e4x.descendants(");
        m_edits.replace(dot.start, m_lastEnd, ", " + key + ")");
        left.form = Form::Descendants;
    } else if (at(".") && peek().is("(")) {
        predicate(left);
        left.form = Form::Other;
    } else if (at(".")) {
        const Token name = peek();
        const bool isQualified = name.kind == TokenKind::Name && m_lexer.next(name.end).is("::");
        if (isQualified && name.is("function")
            && m_lexer.next(m_lexer.next(name.end).end).kind == TokenKind::Name) {
            // x.function::name selects the method, as x.name does in this implementation.
            advance();
            skipFunctionQualifier();
            member(left);
            m_usesE4x = true;
            return true;
        }
        if (!name.is("@") && !name.is("*") && !isQualified)
            return false;
        advance();
        const NameKind kind = take("@") ? NameKind::Attribute : NameKind::Element;
        const QByteArray key = memberName(kind);
        left.memberEdit = m_edits.count();
        m_edits.replace(dot.start, m_lastEnd, "[" + key + "]");
        left.form = Form::Member;
        left.objectEnd = left.end;
        left.key = key;
        left.memberName = {};
        left.isComputed = false;
        left.isReplaced = true;
    } else {
        return false;
    }

    addNode(NodeKind::XmlQuery, left.start, m_source.sliced(dot.start, m_lastEnd - dot.start));
    m_usesE4x = true;
    left.end = m_lastEnd;
    left.mayBeXml = true;
    left.name = {};
    return true;
}

// Parses a computed name, [expression], and returns the rewritten expression.
QByteArray ScriptParser::bracketedName()
{
    expect("[");
    const qsizetype start = m_token.start;
    const size_t firstEdit = m_edits.count();
    const Expression name = expression();
    const QByteArray text = m_edits.render(start, name.end, firstEdit);
    m_edits.drop(start, name.end, firstEdit);
    expect("]");
    return "(" + text + ")";
}

QByteArray ScriptParser::memberName(NameKind kind)
{
    const bool isAttribute = kind == NameKind::Attribute;
    const QByteArray keyFunction = isAttribute ? "__e4x.attributeKey(" : "__e4x.key(";
    if (isAttribute && at("["))
        return keyFunction + bracketedName() + ")";
    if (!atName() && !at("*"))
        unexpected();
    const QByteArray name = m_token.text.toByteArray();
    advance();
    if (!take("::"))
        return quoted(isAttribute ? "@" + name : name);
    const QByteArray space = name == "*" ? QByteArray("null") : name;
    if (at("["))
        return keyFunction + space + ", " + bracketedName() + ")";
    if (!atName() && !at("*"))
        unexpected();
    const QByteArray local = m_token.text.toByteArray();
    advance();
    return keyFunction + space + ", " + quoted(local) + ")";
}

// Skips `function::`, which selects a method instead of a child.
void ScriptParser::skipFunctionQualifier()
{
    const qsizetype start = m_token.start;
    advance();
    m_edits.replace(start, m_token.end, {});
    expect("::");
}

// In a predicate, name() calls the item's method unless the script has a function of that name
// (ECMA-357).
void ScriptParser::methodOfScope(const Expression &name)
{
    static constexpr std::array ofEveryObject{"hasOwnProperty", "propertyIsEnumerable",
                                              "toLocaleString", "toString", "valueOf"};
    const QByteArray own = name.name.toByteArray();
    const char *item = m_probeOptions.basics ? "__probe.itemOfPredicate(__scope)." : "__scope.";
    if (std::any_of(ofEveryObject.begin(), ofEveryObject.end(),
                    [&](const char *other) { return own == other; }))
        m_edits.replace(name.start, name.end, "__scope." + own);
    else
        m_edits.replace(name.start, name.end,
                        "(typeof " + own + " === 'function' ? " + own + " : " + item + own + ")");
    m_usesScope = true;
}

// x.(condition): the condition sees the names of each item.
void ScriptParser::predicate(Expression &left)
{
    const Token dot = m_token;
    advance();
    m_edits.open(left.start, "__e4x.filter(");
    m_edits.replace(dot.start, m_token.end, ", (__scope) => { with (__scope) { return (");
    m_usesE4x = true;
    expect("(");
    const bool outer = std::exchange(m_inPredicate, true);
    ++m_predicates;
    expression();
    --m_predicates;
    m_inPredicate = outer;
    const Token closing = m_token;
    expect(")");
    m_edits.replace(closing.start, closing.end, "); } })");
}

// Parses @a, *, ns::a or *::a without an object. In a predicate it refers to the current item;
// elsewhere it throws at run time.
ScriptParser::Expression ScriptParser::bareQualified(Expression left)
{
    moveTo(left.start);
    const NameKind kind = take("@") ? NameKind::Attribute : NameKind::Element;
    const QByteArray key = memberName(kind);
    m_edits.replace(left.start, m_lastEnd,
                    m_predicates > 0 ? "__scope[" + key + "]" : "__e4x.nameAlone(" + key + ")");
    left.end = m_lastEnd;
    left.mayBeXml = true;
    m_usesE4x = true;
    m_usesScope |= m_predicates > 0;
    return left;
}

void ScriptParser::rewriteEquality(const Expression &left, const Token &operatorToken,
                                   const Expression &right)
{
    // A non-empty string literal needs no special comparison unless it could be markup. Java
    // strings from maps do, because equal ones can be distinct objects.
    const bool bothMayBeJava = m_values == XmlValues::InMaps && left.mayBeXml && right.mayBeXml;
    if ((!mayMeetXml() && !bothMayBeJava) || left.isTextLiteral || right.isTextLiteral
        || !(left.mayBeXml || right.mayBeXml))
        return;
    m_edits.open(left.start, operatorToken.is("!=") ? "!__e4x.equals(" : "__e4x.equals(");
    m_edits.replace(operatorToken.start, operatorToken.end, ",");
    m_edits.close(right.end, ")");
}

void ScriptParser::rewriteAddition(const Expression &left, const Token &operatorToken,
                                   const Expression &right)
{
    if (!mayMeetXml() || !left.mayBeXml || !right.mayBeXml)
        return;
    m_edits.open(left.start, QByteArrayLiteral("__e4x.add("));
    m_edits.replace(operatorToken.start, operatorToken.end, QByteArrayLiteral(","));
    m_edits.close(right.end, QByteArrayLiteral(")"));
}

// Rewrites x += y to x = add(x, y), evaluating the object and key of a member only once.
void ScriptParser::rewriteAddAssign(const Expression &left, const Token &operatorToken,
                                    const Expression &right)
{
    if (!right.mayBeXml)
        return;
    if (left.form == Form::Name) {
        m_edits.replace(operatorToken.start, operatorToken.end,
                        "= __e4x.add(" + left.name.toByteArray() + ",");
        m_edits.close(right.end, ")");
    } else if (left.form == Form::Member) {
        m_edits.open(left.start,
                     left.start == m_statementStart ? "__rhino.addTo(" : "__rhino.assignSum(");
        if (left.isComputed) {
            m_edits.replace(left.objectEnd, left.keyStart, ", (");
            m_edits.replace(left.keyEnd, operatorToken.end, "), ");
        } else {
            m_edits.dropReplacements(left.objectEnd, left.end,
                                     left.isReplaced ? left.memberEdit : m_edits.count());
            m_edits.replace(left.objectEnd, operatorToken.end, ", " + left.key + ", ");
        }
        m_edits.close(right.end, ")");
    }
}

} // namespace millrace::e4x
