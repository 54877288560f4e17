// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/script_program.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

void ScriptProgram::append(const QByteArray &text)
{
    m_source += text;
    m_line += int(text.count('\n'));
}

void ScriptProgram::append(const std::vector<ScriptFragment> &fragments)
{
    for (const ScriptFragment &fragment : fragments) {
        m_sections.push_back({m_line, int(fragment.source.count('\n')) + 1, fragment.origin});
        append(fragment.source);
        append("\n;\n"); // ends a comment and a statement that the script left open
    }
}

void ScriptProgram::addShared(const std::vector<ScriptFragment> &fragments)
{
    if (fragments.empty())
        return;
    m_hasShared = true;
    m_source.clear();
    append("(function () {\n");
    append(fragments);
    append("return [");
}

void ScriptProgram::addFunction(const std::vector<ScriptFragment> &fragments)
{
    append("function () {\n");
    append(fragments);
    append("},\n");
    ++m_functionCount;
}

SourceLocation ScriptProgram::locationOf(int line) const
{
    const auto after = std::find_if(m_sections.begin(), m_sections.end(),
                                    [&](const Section &s) { return s.firstLine > line; });
    if (after == m_sections.begin())
        return {};
    const Section &section = *std::prev(after);
    SourceLocation location = section.origin;
    location.line = std::min(line - section.firstLine + 1, section.lineCount);
    return location;
}

} // namespace millrace
