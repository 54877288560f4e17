// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/problem_places.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace::commands {

namespace {

ProblemLocation scriptNamed(const QString &name)
{
    return {{}, ProblemPart::Scripts, name};
}

} // namespace

std::optional<FilePlace> ProblemPlaces::placeOf(const ChannelId &channel, ProblemLocation location,
                                                int line) const
{
    location.line = line;
    return m_project ? m_project->placeOf(channel, location) : std::nullopt;
}

std::optional<FilePlace> ProblemPlaces::placeOfTemplate(const QString &name, int line) const
{
    if (!m_project)
        return std::nullopt;
    const auto libraries = m_services.configuration.codeTemplateLibraries();
    const auto code = findItemBy(codeTemplatesOf(libraries), &CodeTemplate::name, name);
    return code ? m_project->placeOfTemplate(code->id, line) : std::nullopt;
}

std::optional<FilePlace> ProblemPlaces::placeOf(const ChannelId &channel,
                                                const ChannelProblem &problem) const
{
    ProblemLocation location = problem.location;
    if (!m_project || location.part == ProblemPart::LinkedFolder)
        return std::nullopt;
    if (location.part == ProblemPart::CodeTemplate)
        return m_project->placeOfTemplate(location.item, location.line);
    if (location.part == ProblemPart::GlobalScripts)
        return placeOf({}, scriptNamed(location.item), location.line);
    // The window opens the transformer for a pair of data types that does not fit.
    if (problem.is("missing-conversion"_code)) {
        location = {location.connector, ProblemPart::DataTypes, u"outboundDataType"_s, 0,
                    location.part == ProblemPart::Transformer ? "transformer"
                                                              : "responseTransformer"};
    }
    // A connector may name the setting only in its text, as in "url: the port is missing".
    static const QRegularExpression keyInText(uR"(^([\w/]+):)"_s);
    if (location.part == ProblemPart::Properties && location.item.isEmpty())
        location.item = keyInText.match(problem.text()).captured(1);
    return placeOf(channel, location, location.line);
}

std::optional<FilePlace> ProblemPlaces::placeOf(const ChannelConfig &channel,
                                                const ScriptPosition &position) const
{
    const SourceLocation &at = position.location;
    if (at.kind == SourceLocation::Kind::CodeTemplate)
        return placeOfTemplate(at.name, at.line);

    const ConnectorConfig *connector = channel.connector(position.connector);
    if (!connector)
        return {};

    const auto step = [&](ProblemPart part, const std::vector<ScriptElement> &steps) {
        return size_t(at.index) < steps.size()
            ? placeOf(channel.id,
                      {position.connector, part, steps[size_t(at.index)].sequenceNumber}, at.line)
            : std::nullopt;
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
            : std::nullopt;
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

QString ProblemPlaces::thrownError(PreviewSetup setup, const ChannelTest &test) const
{
    if (!m_project || setup.allowed) // What really happens must not happen twice.
        return {};
    if (!test.calls.trimmed().isEmpty()) {
        setup.calls = test.calls;
        setup.savedCalls = SavedCalls::Ignored;
    }
    setup.globalMap = test.globalMap;
    setup.globalChannelMap = test.globalChannelMap;
    setup.replies = test.replies;
    setup.maps = PreviewMaps::Empty;
    RawMessage input;
    input.content = test.input;
    input.sourceMap = test.sourceMap;
    const Result<PreviewResult> result = m_services.preview.preview({setup, {input}}).result();
    if (!result || result->errors.empty())
        return {};
    const PreviewScriptError &error = result->errors.front();
    const std::optional<FilePlace> place = placeOf(setup.channel, error.position);
    return place && place->isInScript ? u"%1: %2"_s.arg(place->toString(), error.text) : QString();
}

} // namespace millrace::commands
