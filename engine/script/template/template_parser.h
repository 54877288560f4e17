// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/script/template/template_tree.h"

#include <optional>

namespace millrace {

/// Parses Velocity 2.3 syntax into a TemplateTree. Names may contain hyphens, and white space
/// follows Velocity's "lines" mode: a directive alone on a line produces no line. Create one parser
/// per template. Not thread-safe.
class TemplateParser
{
public:
    /// `text` is UTF-8. `depth` is the nesting depth so far when parsing an interpolated string.
    explicit TemplateParser(QByteArray text, int depth = 0)
        : m_text(std::move(text)), m_depth(depth)
    {}

    /// Parses the text. Fails with ErrorCode::Invalid, giving the line and what was expected there.
    Result<TemplateTree> parse();

private:
    /// A directive name: `#name`, `#{name}` or `#@name`.
    struct Word
    {
        QByteArray name;
        qsizetype begin = 0; ///< The offset of the '#'.
        qsizetype end = 0;
    };
    /// A directive argument, which may be a bare word such as `in`.
    struct Argument
    {
        enum class Kind { Reference, Word, Value, Default };
        Kind kind = Kind::Value;
        QByteArray word;
        TemplateExpression expression;
        std::shared_ptr<const TemplateExpression> defaultValue; ///< For Kind::Default.
    };
    enum class Found { No, Yes, Bad };
    class Nesting;

    /// Parses up to the end of the text or an unconsumed #end, #else or #elseif.
    bool parseStatements(TemplateBlock &block, std::optional<Word> &terminator);
    bool parseStatement(TemplateBlock &block);
    bool parseDirective(TemplateBlock &block, const Word &word, qsizetype begin);
    bool parseIf(TemplateBlock &block, const Word &word);
    bool parseSet(TemplateBlock &block, const Word &word);
    bool parseNamed(TemplateBlock &block, const Word &word, qsizetype begin);
    bool parseBody(TemplateStatement &statement, bool newlineAtStart);
    bool finishNamed(TemplateBlock &block, TemplateStatement statement,
                     std::vector<Argument> arguments, const Word &word);
    bool addMacro(TemplateStatement statement, std::vector<Argument> arguments);
    bool parseArguments(std::vector<Argument> &arguments, const Word &word);
    bool parseArgument(Argument &argument, const Word &word);
    bool parseDollar(TemplateBlock &block, int backslashes);
    bool parseHash(TemplateBlock &block);
    bool parseBackslashes(TemplateBlock &block);
    bool skipComment();
    void parseText(TemplateBlock &block);
    std::optional<Word> wordAt(qsizetype at) const;
    bool isDirectiveName(const QByteArray &name) const;

    Found parseReference(TemplateReference &reference);
    bool parseStep(TemplateReference &reference, bool &isStep);
    bool parseExpression(TemplateExpression &expression, int level = 0);
    bool parseUnary(TemplateExpression &expression);
    bool parsePrimary(TemplateExpression &expression);
    bool parseList(TemplateExpression &expression);
    bool parseMap(TemplateExpression &expression);
    bool parseString(TemplateExpression &expression);
    bool parseNumber(TemplateExpression &expression);
    bool parseCallArguments(std::vector<TemplateExpression> &arguments);

    char peek(qsizetype at) const { return at < m_text.size() ? m_text[at] : '\0'; }
    qsizetype skipBlanks(qsizetype at) const; ///< Skips spaces and tabs.
    qsizetype skipWhiteSpace(qsizetype at) const; ///< Also skips line breaks.
    qsizetype lineEnd(qsizetype at) const; ///< Skips one line break, if there is one.
    qsizetype nameEnd(qsizetype at) const; ///< Skips an identifier.
    bool gobbleLineEnd();
    bool expect(char c);
    bool fail(const QString &what); ///< Records the error and returns false.

    const QByteArray m_text;
    qsizetype m_at = 0;
    int m_depth;
    bool m_isAfterNewline = true; ///< Only white space precedes m_at on this line.
    std::vector<TemplateMacro> m_macros;
    std::optional<Error> m_error;
};

} // namespace millrace
