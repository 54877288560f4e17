// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/overwritten_variables.h"

#include "engine/base/literals.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/step_generator.h"

#include <QRegularExpression>

namespace millrace {

namespace {

QString mappedVariableOf(const ScriptElement &step)
{
    const bool isMapper = step.enabled && elementKind(step) == "MapperStep";
    return isMapper ? step.properties.string("variable") : QString();
}

bool haveSameSetting(const ScriptElement &a, const ScriptElement &b, const char *key,
                     const QString &defaultValue = {})
{
    return a.properties.trimmed(key, defaultValue) == b.properties.trimmed(key, defaultValue);
}

// Matches a call that takes the name, as in $('name'), and any use of a map with an unknown key.
QRegularExpression possibleReadOf(const QString &variable)
{
    return QRegularExpression(
        uR"([(,]\s*['"`]%1['"`])"
        uR"(|(\$\w*|Map\s*\.\s*get)\s*\(\s*(?!['"][^'"]*['"]\s*[,)]))"
        uR"(|Map\b(?!\s*\.\s*(get|put)\b))"_s.arg(QRegularExpression::escape(variable)));
}

// After a `return`, the earlier value is the one that stays.
bool mayUseValue(const PropertyTree &step, const QRegularExpression &read)
{
    const QString text = QString::fromUtf8(step.text);
    return step.name == "scriptPath" || text.contains(read) || text.contains("return"_L1)
        || std::ranges::any_of(step.children,
                               [&](const PropertyTree &each) { return mayUseValue(each, read); });
}

// Returns the index of the Mapper whose value is lost to the step at `index`.
std::optional<size_t> overwrittenMapper(const std::vector<ScriptElement> &steps, size_t index)
{
    const ScriptElement &mapper = steps[index];
    const QString variable = mappedVariableOf(mapper);
    if (variable.isEmpty())
        return std::nullopt;

    for (size_t earlier = index; earlier-- > 0;) {
        if (mappedVariableOf(steps[earlier]) != variable
            || !haveSameSetting(steps[earlier], mapper, "scope", u"CHANNEL"_s))
            continue;
        if (haveSameSetting(steps[earlier], mapper, "mapping"))
            return std::nullopt;

        const QRegularExpression read = possibleReadOf(variable);
        for (size_t later = earlier + 1; later <= index; ++later) {
            if (steps[later].enabled && mayUseValue(steps[later].properties, read))
                return std::nullopt;
        }
        return earlier;
    }
    return std::nullopt;
}

void findOverwrites(const std::vector<ScriptElement> &steps, const ChannelProblem &owner,
                    std::vector<ChannelProblem> &problems)
{
    for (size_t index = 0; index < steps.size(); ++index) {
        if (!steps[index].enabled)
            continue;
        ChannelProblem problem = owner;
        problem.location.item = steps[index].sequenceNumber;
        problem.where += u", "_s + elementName(ElementList::Steps, index, steps);
        findOverwrites(childElements(steps[index]), problem, problems);
        if (const std::optional<size_t> earlier = overwrittenMapper(steps, index)) {
            problem.diagnostic = diagnostic(
                "overwritten-variable"_code,
                {mappedVariableOf(steps[index]), QString::number(*earlier + 1)});
            problem.location.field = "variable";
            problems.push_back(std::move(problem));
        }
    }
}

} // namespace

std::vector<ChannelProblem> checkOverwrittenVariables(const ChannelConfig &config,
                                                      const std::vector<CodeTemplate> &templates)
{
    std::vector<ChannelProblem> problems;
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const MetaDataId id = connector->metaDataId;
        const QString where = describeConnector(*connector);
        findOverwrites(connector->transformer.steps, {{}, {id, ProblemPart::Transformer}, where},
                       problems);
        if (connector->responseTransformer) {
            findOverwrites(connector->responseTransformer->steps,
                           {{}, {id, ProblemPart::ResponseTransformer}, u"Response of "_s + where},
                           problems);
        }
    }

    std::erase_if(problems, [&templates](const ChannelProblem &problem) {
        const QRegularExpression name(uR"([(,]\s*['"`]%1['"`])"_s.arg(
            QRegularExpression::escape(problem.diagnostic.arguments.first())));
        return std::ranges::any_of(templates, [&name](const CodeTemplate &each) {
            return QString::fromUtf8(each.code).contains(name);
        });
    });
    return problems;
}

} // namespace millrace
