// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/portability_check.h"

#include "engine/base/literals.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/connectors/connector_portability.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/portability/script_portability.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

using portability::Environment;
using portability::ScriptRole;

portability::ScriptFindings findingsInTemplate(const QByteArray &code)
{
    Environment environment;
    return portability::checkScript(code, environment);
}

ScriptRole roleOfScript(const ChannelScript &script)
{
    return script.location.item == u"Preprocessor"_s ? ScriptRole::Preprocessor : ScriptRole::Other;
}

// Whether the other server has a plugin is one fact, however many scripts and connectors need it.
QString causeOfFinding(const Diagnostic &found)
{
    return found.is("oie-lookup-plugin"_code) || found.is("oie-no-tls"_code) ? found.text()
                                                                             : QString();
}

// Collects the findings of scripts that may define built-ins for each other.
class ScriptWarnings
{
public:
    void add(const ChannelScript &script, Environment &environment,
             ScriptRole role = ScriptRole::Other)
    {
        add(script,
            portability::checkScript(script.text.value_or(QByteArray()), environment, role));
    }

    void add(const ChannelScript &script, const portability::ScriptFindings &found)
    {
        m_provided += found.provided;
        const bool hasLines = !script.element || hasOwnScript(*script.element);
        for (const portability::Finding &finding : found.findings) {
            ChannelProblem problem{finding.diagnostic, script.location, script.where,
                                   causeOfFinding(finding.diagnostic)};
            if (hasLines && finding.line > 0) {
                problem.location.line = finding.line;
                problem.where += u", line %1"_s.arg(finding.line);
            }
            m_warnings.emplace_back(std::move(problem), finding.missingName);
        }
    }

    // Adds a script that shares no variables with others.
    void addAlone(const ChannelScript &script, ScriptRole role = ScriptRole::Other)
    {
        Environment environment;
        add(script, environment, role);
    }

    void addPolyfills(const portability::ScriptFindings &found) { m_provided += found.provided; }

    bool mayNeedPolyfills() const
    {
        return std::ranges::any_of(m_warnings,
                                   [](const auto &warning) { return !warning.second.isEmpty(); });
    }

    std::vector<ChannelProblem> problems() const
    {
        std::vector<ChannelProblem> problems;
        for (const auto &[problem, missingName] : m_warnings) {
            if (missingName.isEmpty() || !m_provided.contains(missingName))
                problems.push_back(problem);
        }
        return problems;
    }

private:
    std::vector<std::pair<ChannelProblem, QByteArray>> m_warnings;
    QSet<QByteArray> m_provided;
};

void addChannelScripts(const ChannelConfig &config, const ChannelServices &services,
                       ScriptWarnings &warnings)
{
    std::map<std::pair<MetaDataId, ProblemPart>, Environment> environments;
    for (const ChannelScript &script :
         scriptsOfChannel(config, services.connectors, services.scriptLimits.access)) {
        const ProblemLocation &location = script.location;
        if (!script.element) {
            warnings.addAlone(script, roleOfScript(script));
            continue;
        }
        if (location.part == ProblemPart::Filter) // Each rule is a function of its own.
            warnings.addAlone(script);
        else
            warnings.add(script, environments[{*location.connector, location.part}]);
    }
    if (const std::optional<ChannelScript> batch = batchScriptOf(config))
        warnings.addAlone(*batch);
}

bool differOnlyInCase(const QString &a, const QString &b)
{
    return a != b && a.compare(b, Qt::CaseInsensitive) == 0;
}

std::vector<ChannelProblem> namesThatOieRefuses(const ChannelConfig &config)
{
    constexpr qsizetype maxChannelName = 40;
    static const QRegularExpression foreignToChannel(uR"([^\w\s-])"_s);
    static const QRegularExpression foreignToColumn(uR"(\W)"_s);

    std::vector<ChannelProblem> problems;
    const ProblemLocation name{{}, ProblemPart::Summary, u"name"_s};
    if (config.name.size() > maxChannelName)
        problems.push_back({diagnostic("oie-name/length"_code), name, {}});
    if (config.name.contains(foreignToChannel))
        problems.push_back({diagnostic("oie-name/characters"_code), name, {}});

    for (const MetaDataColumn &column : config.metaDataColumns) {
        if (column.name.contains(foreignToColumn)) {
            problems.push_back({diagnostic("oie-name/column"_code, {column.name}),
                                {{}, ProblemPart::Summary, u"metaDataColumns"_s},
                                {}});
        }
    }

    for (auto each = config.destinations.begin(); each != config.destinations.end(); ++each) {
        for (auto earlier = config.destinations.begin(); earlier != each; ++earlier) {
            if (differOnlyInCase(earlier->name, each->name)) {
                problems.push_back({diagnostic("oie-name/case"_code, {earlier->name, each->name}),
                                    {each->metaDataId, ProblemPart::Properties, u"name"_s},
                                    {}});
            }
        }
    }
    return problems;
}

} // namespace

bool cameFromOie(const ChannelConfig &config)
{
    const PropertyTree &document = config.document;
    return document.find("exportData/metadata/lastModified")
        || document.find("exportData/metadata/userId")
        || document.attribute("version") != writtenVersion;
}

bool isMadeForMillrace(const ChannelConfig &config, const ChannelServices &services)
{
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const ConnectorType *type = services.connectors.find(connector->transportName,
                                                             connector->mode);
        if (type && isMillraceOnly(*type, connector->properties))
            return true;
    }
    return false;
}

std::vector<ChannelProblem> checkChannelPortability(const ChannelConfig &config,
                                                    const ChannelServices &services)
{
    ScriptWarnings warnings;
    addChannelScripts(config, services, warnings);
    if (warnings.mayNeedPolyfills()) {
        for (const CodeTemplate &codeTemplate : services.codeTemplates)
            warnings.addPolyfills(
                *AnalysisCache::get(services.analyses, codeTemplate.code, findingsInTemplate));
    }

    std::vector<ChannelProblem> problems = warnings.problems();
    std::ranges::move(namesThatOieRefuses(config), std::back_inserter(problems));
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const ConnectorType *type = services.connectors.find(connector->transportName,
                                                             connector->mode);
        if (!type)
            continue;
        for (const SettingProblem &problem :
             connectorPortabilityProblems(*type, connector->properties)) {
            const ConnectorResource setting{{.key = problem.path}, connector, type};
            problems.push_back({problem.diagnostic, setting.location(), setting.where(),
                                causeOfFinding(problem.diagnostic)});
        }
    }
    return problems;
}

std::vector<ChannelProblem> checkSimilarNames(const ChannelConfig &config,
                                              const ValidationContext &context)
{
    std::vector<ChannelProblem> problems;
    for (const OtherChannel &other : context.otherChannels) {
        if (differOnlyInCase(config.name, other.config->name)) {
            problems.push_back({diagnostic("oie-name/case"_code, {config.name, other.config->name}),
                                {{}, ProblemPart::Summary, u"name"_s},
                                {}});
        }
    }
    return problems;
}

std::vector<ChannelProblem> checkSharedCodePortability(
    const std::vector<CodeTemplate> &templates, const ChannelScripts &globalScripts,
    const std::shared_ptr<AnalysisCache> &analyses)
{
    ScriptWarnings warnings;
    for (const CodeTemplate &codeTemplate : templates) {
        if (!codeTemplate.contexts.empty())
            warnings.add(scriptOfTemplate(codeTemplate),
                         *AnalysisCache::get(analyses, codeTemplate.code, findingsInTemplate));
    }
    for (const ChannelScript &script : globalScriptsOf(globalScripts))
        warnings.addAlone(script, roleOfScript(script));
    return warnings.problems();
}

} // namespace millrace
