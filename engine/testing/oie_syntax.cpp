// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/oie_syntax.h"

#include "engine/authoring/scripts.h"
#include "engine/script/portability/script_portability.h"
#include "engine/testing/code_units.h"
#include "engine/testing/script_lists.h"

namespace millrace {
namespace {

// One use of something that OIE lacks.
struct WarnedUse
{
    OieDifference difference;
    QByteArray statement; // Identifies the use in another version, where its line may have moved.
    QByteArray missingName;
};

// Returns the tokens of the statements that begin on `line`, or else of the one that extends to it.
QByteArray statementAt(const std::vector<CodeUnit> &units, int line)
{
    const auto onLine = std::ranges::equal_range(units, line, {}, &CodeUnit::line);
    if (onLine.empty() && onLine.begin() != units.begin())
        return std::prev(onLine.begin())->tokens;
    QByteArray tokens;
    for (const CodeUnit &unit : onLine)
        tokens += unit.tokens;
    return tokens;
}

void addWarnedUses(const ListedScript &script, const portability::Finding &finding,
                   std::vector<WarnedUse> &uses)
{
    const std::vector<CodeUnit> units = codeUnitsOf(script.text);
    std::vector<int> lines = finding.otherLines;
    lines.insert(lines.begin(), finding.line);
    for (const int line : lines) {
        ScriptPosition position = script.position;
        position.location.line = script.hasOwnLines ? line : 0;
        uses.push_back(
            {{finding.diagnostic, position}, statementAt(units, line), finding.missingName});
    }
}

std::vector<WarnedUse> warnedUsesIn(const ChannelCode &code)
{
    using portability::ScriptRole;
    const ChannelParts parts = channelPartsOf(code);
    std::vector<WarnedUse> uses;
    QSet<QByteArray> provided;
    for (const auto &[key, list] : parts.scripts) {
        portability::Environment environment;
        for (const ListedScript &script : list.scripts) {
            if (list.kind != ScriptList::Kind::Steps)
                environment = {};
            const CodeContext context = script.position.location.context;
            const bool isPreprocessor = context == CodeContext::Preprocessor
                || context == CodeContext::GlobalPreprocessor;
            const portability::ScriptFindings checked = portability::checkScript(
                script.text, environment,
                isPreprocessor ? ScriptRole::Preprocessor : ScriptRole::Other);

            provided += checked.provided;
            for (const portability::Finding &finding : checked.findings)
                addWarnedUses(script, finding, uses);
        }
    }
    std::erase_if(uses, [&provided](const WarnedUse &use) {
        return !use.missingName.isEmpty() && provided.contains(use.missingName);
    });
    return uses;
}

bool needsLookupPlugin(const WarnedUse &use)
{
    return use.difference.diagnostic.is("oie-lookup-plugin"_code);
}

} // namespace

void addIntroducedWarnings(HistoryCheckReport &report, const ChannelCode &before,
                           const ChannelCode &after)
{
    std::vector<WarnedUse> uses = warnedUsesIn(after);
    if (uses.empty())
        return;
    std::vector<WarnedUse> former = warnedUsesIn(before);
    // A server whose own version uses the plugin has it.
    if (std::ranges::any_of(former, needsLookupPlugin))
        std::erase_if(uses, needsLookupPlugin);

    for (const WarnedUse &use : uses) {
        const auto same = std::ranges::find_if(former, [&use](const WarnedUse &each) {
            return each.difference.diagnostic == use.difference.diagnostic
                && each.statement == use.statement;
        });
        if (same != former.end()) {
            former.erase(same);
            continue;
        }
        auto &known = report.oieDifferences;
        auto entry = std::ranges::find(known, use.difference, &RepeatedOieDifference::difference);
        if (entry == known.end())
            entry = known.insert(entry, {use.difference});
        entry->matters = true;
    }
}

QStringList findSyntaxThatOieRejects(const ChannelCode &code, const ChannelCode &present)
{
    const ChannelParts presentParts = channelPartsOf(present);
    QSet<QByteArray> known;
    for (const auto &entry : presentParts.scripts) {
        for (const ListedScript &script : entry.second.scripts)
            known.insert(script.text);
    }

    const ChannelParts parts = channelPartsOf(code);
    QStringList found;
    for (const auto &entry : parts.scripts) {
        const ScriptList &list = entry.second;
        portability::Environment environment;
        for (const ListedScript &script : list.scripts) {
            const bool isNew = !known.contains(script.text);
            if (!isNew && list.kind == ScriptList::Kind::CodeTemplates)
                continue;
            const auto add = [&found, &script](int line, const QString &text) {
                const QString where = script.hasOwnLines ? u", line %1"_s.arg(line) : QString();
                found += u"%1%2: %3"_s.arg(script.place, where, text);
            };
            if (const auto problem = isNew ? authoring::checkScript(QString::fromUtf8(script.text))
                                           : std::nullopt)
                add(problem->line, problem->text);
            if (list.kind != ScriptList::Kind::Steps)
                environment = {};
            const portability::ScriptFindings checked = portability::checkScript(script.text,
                                                                                 environment);
            for (const portability::Finding &finding : checked.findings) {
                if (finding.isRejected)
                    add(finding.line, OieDifference{finding.diagnostic, {}}.textWithCode());
            }
        }
    }
    return found;
}

} // namespace millrace
