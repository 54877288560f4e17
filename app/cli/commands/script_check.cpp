// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/script_check.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"

namespace millrace::commands {

namespace {

// Returns "file:line", or nothing unless that is a line of the script.
QString scriptPlaceText(const std::optional<FilePlace> &place)
{
    return place && place->isInScript ? place->toString() : QString();
}

ProblemLocation scriptNamed(const QString &name)
{
    return {{}, ProblemPart::Scripts, name};
}

} // namespace

QString ScriptCheck::placeOf(const ChannelId &channel, ProblemLocation location, int line) const
{
    location.line = line;
    return m_workspace.project ? scriptPlaceText(m_workspace.project->placeOf(channel, location))
                               : QString();
}

QString ScriptCheck::placeOfTemplate(const QString &id, int line) const
{
    return m_workspace.project ? scriptPlaceText(m_workspace.project->placeOfTemplate(id, line))
                               : QString();
}

QString ScriptCheck::placeOf(const ChannelConfig &channel, const ScriptPosition &position) const
{
    const SourceLocation &at = position.location;
    if (at.kind == SourceLocation::Kind::CodeTemplate) {
        const auto libraries = m_workspace.services.configuration.codeTemplateLibraries();
        const auto code = findItemBy(codeTemplatesOf(libraries), &CodeTemplate::name, at.name);
        return code ? placeOfTemplate(code->id, at.line) : QString();
    }
    const ConnectorConfig *connector = channel.connector(position.connector);
    if (!connector)
        return {};
    const auto step = [&](ProblemPart part, const std::vector<ScriptElement> &steps) {
        return size_t(at.index) < steps.size()
            ? placeOf(channel.id,
                      {position.connector, part, steps[size_t(at.index)].sequenceNumber}, at.line)
            : QString();
    };
    if (at.kind == SourceLocation::Kind::Rule)
        return step(ProblemPart::Filter, connector->filter.rules);
    switch (at.context) {
    case CodeContext::SourceFilterTransformer:
    case CodeContext::DestinationFilterTransformer:
        return step(ProblemPart::Transformer, connector->transformer.steps);
    case CodeContext::ResponseTransformer:
        return connector->responseTransformer
            ? step(ProblemPart::ResponseTransformer, connector->responseTransformer->steps)
            : QString();
    case CodeContext::DestinationDispatcher:
        return placeOf(channel.id, {position.connector, ProblemPart::Properties, u"script"_s},
                       at.line);
    case CodeContext::Deploy: return placeOf(channel.id, scriptNamed(u"Deploy"_s), at.line);
    case CodeContext::Preprocessor:
        return placeOf(channel.id, scriptNamed(u"Preprocessor"_s), at.line);
    case CodeContext::Postprocessor:
        return placeOf(channel.id, scriptNamed(u"Postprocessor"_s), at.line);
    case CodeContext::GlobalDeploy: return placeOf({}, scriptNamed(u"Deploy"_s), at.line);
    case CodeContext::GlobalPreprocessor:
        return placeOf({}, scriptNamed(u"Preprocessor"_s), at.line);
    case CodeContext::GlobalPostprocessor:
        return placeOf({}, scriptNamed(u"Postprocessor"_s), at.line);
    default: return {};
    }
}

QStringList ScriptCheck::channelErrors(const ChannelConfig &channel) const
{
    const std::vector<ChannelProblem> problems =
        m_workspace.services.channels.checkChannel(channel).result();
    QStringList errors;
    for (const ChannelProblem &problem : problems) {
        if (!problem.isError()
            || (problem.kind != ProblemKind::Script && problem.kind != ProblemKind::Step))
            continue;
        const QString place = placeOf(channel.id, problem.location, problem.location.line);
        errors << (place.isEmpty() ? problem.sentence() : u"%1: %2"_s.arg(place, problem.text));
    }
    return errors;
}

QStringList ScriptCheck::sharedErrors() const
{
    QStringList errors;
    const auto check = [&errors](const QString &name, const QString &script,
                                 const std::function<QString(int line)> &placeOfLine) {
        const std::optional<ScriptProblem> problem = authoring::checkScript(script);
        if (!problem)
            return;
        const QString place = placeOfLine(problem->line);
        errors << u"%1: %2"_s.arg(
            place.isEmpty() ? u"%1:%2"_s.arg(name, QString::number(problem->line)) : place,
            problem->text);
    };
    const ConfigurationService &configuration = m_workspace.services.configuration;
    for (const CodeTemplate &code : codeTemplatesOf(configuration.codeTemplateLibraries()))
        check(code.name, QString::fromUtf8(code.code),
              [&](int line) { return placeOfTemplate(code.id, line); });
    const ChannelScripts scripts = configuration.globalScripts();
    for (const auto &[name, script] :
         {std::pair(u"Deploy"_s, scripts.deploy), std::pair(u"Undeploy"_s, scripts.undeploy),
          std::pair(u"Preprocessor"_s, scripts.preprocessing),
          std::pair(u"Postprocessor"_s, scripts.postprocessing)})
        check(
            u"Global "_s + name.toLower(), script,
            [this, location = scriptNamed(name)](int line) { return placeOf({}, location, line); });
    return errors;
}

QString ScriptCheck::thrownError(PreviewSetup setup, const ChannelTest &test) const
{
    if (!m_workspace.project || setup.allowed) // What really happens must not happen twice.
        return {};
    setup.replies = test.replies;
    setup.maps = PreviewMaps::Empty;
    RawMessage input;
    input.content = test.input;
    input.sourceMap = test.sourceMap;
    const Result<PreviewResult> result =
        m_workspace.services.preview.preview({setup, {input}}).result();
    if (!result || result->errors.empty())
        return {};
    const PreviewScriptError &error = result->errors.front();
    const QString place = placeOf(setup.channel, error.position);
    return place.isEmpty() ? QString() : u"%1: %2"_s.arg(place, error.text);
}

} // namespace millrace::commands
