// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/template_index.h"

#include "engine/script/analysis/script_tokens.h"

#include <algorithm>

namespace millrace {

namespace {

// Returns the top-level functions and variables, each with the names that its body uses.
std::map<QString, std::vector<NameUse>> definitionsIn(const QByteArray &code)
{
    const ScriptTokens tokens(code);
    std::map<QString, std::vector<NameUse>> definitions;
    for (size_t i = 0; i < tokens.size(); ++i) {
        if (tokens.is(i, "(") || tokens.is(i, "[") || tokens.is(i, "{")) {
            i = tokens.closing(i);
            continue;
        }
        const bool isFunction = tokens.is(i - 1, "function");
        const bool isVariable = tokens.is(i - 1, "var") || tokens.is(i - 1, "let")
            || tokens.is(i - 1, "const");
        if (tokens[i].kind != e4x::TokenKind::Name || (!isFunction && !isVariable))
            continue;
        std::vector<NameUse> &uses = definitions[QString::fromUtf8(tokens[i].text)];
        uses.clear();
        // `function name(…) {…}` or `var name = function (…) {…}`
        const size_t parameters = isFunction ? i + 1 : i + 3;
        if (!tokens.is(parameters, "(") || (isVariable && !tokens.is(i + 2, "function")))
            continue;
        const size_t open = tokens.closing(parameters) + 1;
        const size_t close = tokens.is(open, "{") ? tokens.closing(open) : tokens.size();
        if (close >= tokens.size())
            continue;
        const qsizetype start = tokens[open].start;
        uses = namesIn(code.mid(start, tokens[close].end - start)).uses;
        const auto linesBefore = int(QByteArrayView(code).first(start).count('\n'));
        for (NameUse &use : uses)
            use.line += linesBefore;
    }
    return definitions;
}

} // namespace

TemplateIndex::TemplateIndex(const ChannelId &channel, const std::vector<CodeTemplate> &enabled,
                             const std::vector<CodeTemplateLibrary> &libraries,
                             std::shared_ptr<AnalysisCache> analyses)
    : m_analyses(std::move(analyses))
{
    for (const CodeTemplate &codeTemplate : enabled)
        m_entries.push_back({codeTemplate});
    for (const CodeTemplateLibrary &library : libraries) {
        if (library.isEnabledFor(channel))
            continue;
        for (const CodeTemplate &codeTemplate : library.templates) {
            if (codeTemplate.type != CodeTemplateType::DragAndDropCode)
                m_entries.push_back({{codeTemplate.name, codeTemplate.code, {}}, library.name});
        }
    }
}

const TemplateIndex::Definition *TemplateIndex::find(const QString &name, CodeContext context)
{
    const QByteArray text = name.toUtf8();
    const Definition *first = nullptr;
    for (Entry &entry : m_entries) {
        if (!entry.definitions && entry.codeTemplate.code.contains(text))
            analyze(entry);
        if (!entry.definitions || !entry.definitions->contains(name))
            continue;
        const Definition *definition = &entry.definitions->at(name);
        if (entry.codeTemplate.contexts.contains(context))
            return definition;
        first = first ? first : definition;
    }
    return first;
}

void TemplateIndex::analyze(Entry &entry) const
{
    const auto found = AnalysisCache::get(m_analyses, entry.codeTemplate.code, definitionsIn);
    std::map<QString, Definition> &definitions = entry.definitions.emplace();
    for (const auto &[name, uses] : *found)
        definitions[name] = {&entry.codeTemplate, entry.disabledLibrary, uses};
}

} // namespace millrace
