// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/script_indentation.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/script_scanner.h"

#include <QRegularExpression>

namespace millrace::ui {

namespace {

// Returns the line without comments, and with underscores in place of its literals.
QString codeOf(QByteArray line, const std::vector<ScriptStyle> &styles)
{
    for (qsizetype at = 0; at < line.size(); ++at) {
        const ScriptStyle style = styles[size_t(at)];
        if (style == ScriptStyle::Comment)
            line[at] = ' ';
        else if (style != ScriptStyle::Text && style != ScriptStyle::Keyword)
            line[at] = '_';
    }
    return QString::fromLatin1(line.trimmed());
}

// Follows the brackets and statements of a script, line by line.
class Indenter
{
public:
    int levelOf(const QString &code) const
    {
        static const QRegularExpression closing(uR"(^[)\]}])"_s);
        static const QRegularExpression leadingOperator(uR"(^([.?:]|&&|\|\||\+(?!\+)))"_s);
        const Block &block = m_blocks.back();
        if (code.contains(closing))
            return std::max(0, block.level - 1);
        if (isCaseLabel(code))
            return block.level;
        const int level = block.level + (block.hasCases ? 1 : 0) + block.bodies;
        if (code.startsWith(u'{') && block.bodies > 0)
            return level - 1;
        return level + (block.isContinued || code.contains(leadingOperator) ? 1 : 0);
    }

    void add(const QString &code, int level)
    {
        static const QRegularExpression head(uR"(^(\}\s*)?(else\s+)?(if|for|while)\b)"_s);
        static const QRegularExpression bareElse(uR"(\b(else|do)$)"_s);
        static const QRegularExpression trailingOperator(uR"(([=?&|*]|(?<!\+)\+|(?<!-)-)$)"_s);
        m_blocks.back().hasCases |= isCaseLabel(code);
        m_blocks.back().isInHead |= code.contains(head);
        for (const QChar c : code) {
            if (c == u'(' || c == u'[' || c == u'{') {
                m_blocks.push_back({level + 1});
            } else if ((c == u')' || c == u']' || c == u'}') && m_blocks.size() > 1) {
                // In "    b) {", the brace belongs to the line on which the parenthesis opened.
                level = std::min(level, m_blocks.back().level - 1);
                m_blocks.pop_back();
            }
        }

        Block &block = m_blocks.back();
        block.isContinued = code.contains(trailingOperator) && !block.isFirstLine;
        const bool opensBody = (block.isInHead && code.endsWith(u')')) || code.contains(bareElse);
        if (!block.isContinued) {
            block.bodies = opensBody ? block.bodies + 1 : 0;
            block.isInHead = false;
        }
        block.isFirstLine = false;
    }

private:
    struct Block
    {
        int level = 0; // That of its statements.
        int bodies = 0; // Of the statements such as `if` that wait for one without braces.
        bool hasCases = false;
        bool isInHead = false; // Between a keyword such as `if` and the end of its condition.
        bool isContinued = false; // The last line ended with an operator.
        bool isFirstLine = level > 0;
    };

    static bool isCaseLabel(const QString &code)
    {
        static const QRegularExpression label(uR"(^(case\s.*|default\s*):)"_s);
        return code.contains(label);
    }

    std::vector<Block> m_blocks{Block()};
};

} // namespace

std::vector<std::optional<int>> indentationLevels(const QByteArray &script)
{
    std::vector<std::optional<int>> levels;
    Indenter indenter;
    ScriptState state;
    bool continuesString = false;
    for (const QByteArray &line :
         QByteArray(script).replace("\r\n", "\n").replace('\r', '\n').split('\n')) {
        const bool startsInCode = state.levels.size() == 1 && !continuesString;
        continuesString = line.endsWith('\\');
        std::vector<ScriptStyle> styles;
        state = scanScriptLine(line, std::move(state), styles).state;
        const QString code = codeOf(line, styles);
        const int level = indenter.levelOf(code);
        levels.push_back(startsInCode ? std::optional(level) : std::nullopt);
        if (!code.isEmpty())
            indenter.add(code, level);
    }
    return levels;
}

} // namespace millrace::ui
