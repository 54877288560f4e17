// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/script_check.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"

namespace millrace::commands {

namespace {

QString errorAtLine(const QString &place, int line, const QString &text)
{
    return u"%1:%2: %3"_s.arg(place, QString::number(line), text);
}

ProblemLocation scriptNamed(const QString &name)
{
    return {{}, ProblemPart::Scripts, name};
}

} // namespace

QString ScriptCheck::fileOf(const ChannelId &channel, const ProblemLocation &location,
                            const QString &templateId) const
{
    if (!m_workspace.scriptFiles)
        return {};
    for (const ScriptFile &file : *m_workspace.scriptFiles) {
        const ProblemLocation &own = file.location;
        if (file.channel == channel && file.templateId == templateId
            && (!templateId.isEmpty()
                || (own.connector == location.connector && own.part == location.part
                    && own.item == location.item)))
            return file.path;
    }
    return {};
}

QString ScriptCheck::fileOf(const ChannelConfig &channel, const ScriptPosition &position) const
{
    const SourceLocation &at = position.location;
    if (at.kind == SourceLocation::Kind::CodeTemplate) {
        const auto libraries = m_workspace.services.configuration.codeTemplateLibraries();
        const auto code = findItemBy(codeTemplatesOf(libraries), &CodeTemplate::name, at.name);
        return code ? fileOf({}, {}, code->id) : QString();
    }
    const ConnectorConfig *connector = channel.connector(position.connector);
    if (!connector)
        return {};
    const auto step = [&](ProblemPart part, const std::vector<ScriptElement> &steps) {
        return size_t(at.index) < steps.size()
            ? fileOf(channel.id, {position.connector, part, steps[size_t(at.index)].sequenceNumber})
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
        return fileOf(channel.id, {position.connector, ProblemPart::Properties, u"script"_s});
    case CodeContext::Deploy: return fileOf(channel.id, scriptNamed(u"Deploy"_s));
    case CodeContext::Preprocessor: return fileOf(channel.id, scriptNamed(u"Preprocessor"_s));
    case CodeContext::Postprocessor: return fileOf(channel.id, scriptNamed(u"Postprocessor"_s));
    case CodeContext::GlobalDeploy: return fileOf({}, scriptNamed(u"Deploy"_s));
    case CodeContext::GlobalPreprocessor: return fileOf({}, scriptNamed(u"Preprocessor"_s));
    case CodeContext::GlobalPostprocessor: return fileOf({}, scriptNamed(u"Postprocessor"_s));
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
        const int line = problem.location.line;
        const QString file = line > 0 ? fileOf(channel.id, problem.location) : QString();
        errors << (file.isEmpty() ? problem.sentence() : errorAtLine(file, line, problem.text));
    }
    return errors;
}

QStringList ScriptCheck::sharedErrors() const
{
    QStringList errors;
    const auto check = [&errors](const QString &file, const QString &name, const QString &script) {
        if (const std::optional<ScriptProblem> problem = authoring::checkScript(script))
            errors << errorAtLine(file.isEmpty() ? name : file, problem->line, problem->text);
    };
    const ConfigurationService &configuration = m_workspace.services.configuration;
    for (const CodeTemplate &code : codeTemplatesOf(configuration.codeTemplateLibraries()))
        check(fileOf({}, {}, code.id), code.name, QString::fromUtf8(code.code));
    const ChannelScripts scripts = configuration.globalScripts();
    for (const auto &[name, script] :
         {std::pair(u"Deploy"_s, scripts.deploy), std::pair(u"Undeploy"_s, scripts.undeploy),
          std::pair(u"Preprocessor"_s, scripts.preprocessing),
          std::pair(u"Postprocessor"_s, scripts.postprocessing)})
        check(fileOf({}, scriptNamed(name)), u"Global "_s + name.toLower(), script);
    return errors;
}

QString ScriptCheck::thrownError(PreviewSetup setup, const ChannelTest &test) const
{
    if (!m_workspace.scriptFiles || setup.allowed) // What really happens must not happen twice.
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
    const QString file = fileOf(setup.channel, error.position);
    return file.isEmpty() ? QString() : errorAtLine(file, error.position.location.line, error.text);
}

} // namespace millrace::commands
