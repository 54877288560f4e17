// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/script_program.h"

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
        m_sections.push_back({m_line, int(fragment.source.count('\n')) + 1, m_source.size(),
                              fragment.origin, fragment.map, fragment.isGenerated});
        append(fragment.source);
        append("\n;"); // ends a comment and a statement that the script left open
        const bool isBetweenSteps = fragment.origin.kind == SourceLocation::Kind::Step
            && &fragment != &fragments.back();
        append(isBetweenSteps ? "__steps.next();\n" : "\n");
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
}

const ScriptProgram::Section *ScriptProgram::sectionAt(int line) const
{
    const auto after = std::find_if(m_sections.begin(), m_sections.end(),
                                    [&](const Section &s) { return s.firstLine > line; });
    return after == m_sections.begin() ? nullptr : &*std::prev(after);
}

SourceLocation ScriptProgram::locationOf(int line) const
{
    const Section *section = sectionAt(line);
    if (!section)
        return {};
    SourceLocation location = section->origin;
    location.line = std::min(line - section->firstLine + 1, section->lineCount);
    return location;
}

SourcePosition ScriptProgram::positionOf(int line, int column) const
{
    const Section *section = sectionAt(line);
    if (!section || !section->map || line >= section->firstLine + section->lineCount)
        return {};
    const qsizetype offset = e4x::positionOf(QByteArrayView(m_source).sliced(section->start),
                                             line - section->firstLine + 1, column);
    return {section->map.get(), section->map->originalPosition(offset), section->isGenerated};
}

bool ScriptProgram::isFirstReport(const QByteArray &problem) const
{
    const std::lock_guard lock(m_reports->mutex);
    return m_reports->problems.insert(problem).second;
}

} // namespace millrace
