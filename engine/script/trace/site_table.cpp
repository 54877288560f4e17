// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/site_table.h"

#include <algorithm>

namespace millrace {

void SiteTable::add(const SourceLocation &origin, const QByteArray &source,
                    e4x::ScriptProbes probes)
{
    using Kind = e4x::ProbeSite::Kind;
    std::vector<qsizetype> lineStarts{0};
    for (qsizetype at = 0; (at = source.indexOf('\n', at) + 1) > 0;)
        lineStarts.push_back(at);
    const auto variables = std::make_shared<const std::vector<e4x::VariableRange>>(
        std::move(probes.variables));

    const auto lineAt = [&lineStarts](qsizetype position) {
        return int(std::ranges::upper_bound(lineStarts, position) - lineStarts.begin());
    };
    if (std::ranges::any_of(probes.sites, [](const auto &probe) { return probe.end > 0; }))
        m_scripts.push_back({source, size(), size() + int(probes.sites.size())});

    std::vector<Site *> statements;
    for (e4x::ProbeSite &probe : probes.sites) {
        Site &site = m_sites.emplace_back(Site{std::move(probe), origin, 0, variables});
        if (site.probe.kind == Kind::Element)
            continue;
        site.location.line = lineAt(site.probe.position);
        site.lastLine = lineAt(site.probe.end - 1);
        if (site.probe.kind != Kind::Value)
            statements.push_back(&site);
    }
    std::ranges::sort(statements, {}, [](const Site *site) { return site->probe.position; });
    for (size_t i = 1; i < statements.size(); ++i)
        statements[i]->previousLine = statements[i - 1]->location.line;
}

ScriptCoverage SiteTable::coverage(const std::set<int> &reached) const
{
    // A code template is compiled once for each script that gets it.
    std::map<QByteArray, std::map<qsizetype, CoveredStatement>> byPosition;
    for (const Script &script : m_scripts) {
        std::map<qsizetype, CoveredStatement> &statements = byPosition[script.source];
        for (int number = script.firstSite; number < script.endSite; ++number) {
            const Site &site = m_sites[size_t(number)];
            if (site.lastLine == 0)
                continue;
            CoveredStatement &statement = statements[site.probe.position];
            statement = {site.location.line, site.lastLine,
                         statement.wasReached || reached.contains(number)};
        }
    }

    ScriptCoverage result;
    for (const auto &[source, statements] : byPosition) {
        std::vector<CoveredStatement> &list = result[source];
        for (const auto &entry : statements)
            list.push_back(entry.second);
    }
    return result;
}

const SiteTable::Site *SiteTable::find(int number) const
{
    return number >= 0 && number < size() ? &m_sites[size_t(number)] : nullptr;
}

std::pair<QByteArrayList, QByteArrayList> SiteTable::variablesAt(const Site &site)
{
    QByteArrayList local, topLevel;
    for (const e4x::VariableRange &variable : *site.variables) {
        if (variable.isTopLevel)
            topLevel << variable.name;
        else if (variable.start <= site.probe.position && site.probe.position < variable.end)
            local << variable.name;
    }
    return {local, topLevel};
}

} // namespace millrace
