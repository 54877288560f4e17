// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/core/script_target.h"

#include "engine/base/literals.h"

namespace millrace::ui {

namespace {

// Locations identify a step by its index, but the editor uses its sequence number.
NavigationTarget stepTarget(const ChannelConfig &channel, MetaDataId connector,
                            const SourceLocation &location)
{
    const std::vector<ScriptElement> *elements = elementsAt(channel, connector, location);
    if (!elements)
        return {};
    auto element = size_t(location.index) < elements->size() ? elements->begin() + location.index
                                                             : elements->end();
    // A rule may have moved since. Its stored name may be truncated.
    const auto isMeant = [&location](const ScriptElement &rule) {
        return rule.name.startsWith(location.name);
    };
    if (location.kind == SourceLocation::Kind::Rule && !location.name.isEmpty()
        && (element == elements->end() || !isMeant(*element)))
        element = std::ranges::find_if(*elements, isMeant);
    if (element == elements->end())
        return {};
    const QString part = location.kind == SourceLocation::Kind::Rule ? u"filter"_s
        : location.context == CodeContext::ResponseTransformer       ? u"response"_s
                                                                     : u"transformer"_s;
    return {u"steps"_s,
            channel.id,
            {QString::number(connector), part, element->sequenceNumber,
             QString::number(location.line)}};
}

} // namespace

const std::vector<ScriptElement> *elementsAt(const ChannelConfig &channel, MetaDataId connector,
                                             const SourceLocation &location)
{
    const ConnectorConfig *config = channel.connector(connector);
    if (config && location.kind == SourceLocation::Kind::Rule)
        return &config->filter.rules;
    if (!config || location.kind != SourceLocation::Kind::Step)
        return nullptr;
    if (location.context != CodeContext::ResponseTransformer)
        return &config->transformer.steps;
    return config->responseTransformer ? &config->responseTransformer->steps : nullptr;
}

NavigationTarget scriptTarget(const ChannelConfig &channel,
                              const std::vector<CodeTemplateLibrary> &libraries,
                              MetaDataId connector, const SourceLocation &location)
{
    const QString line = QString::number(location.line);
    if (location.kind == SourceLocation::Kind::CodeTemplate) {
        for (const CodeTemplate &one : codeTemplatesOf(libraries)) {
            if (one.name == location.name)
                return {u"codeTemplates"_s, {}, {one.id, line}};
        }
        return {};
    }
    if (location.kind != SourceLocation::Kind::Script)
        return stepTarget(channel, connector, location);
    const auto own = [&](const QString &script) -> NavigationTarget {
        return {u"channel"_s, channel.id, {u"scripts"_s, script, line}};
    };
    const auto global = [&](const QString &script) -> NavigationTarget {
        return {u"globalScripts"_s, {}, {script, line}};
    };
    switch (location.context) {
    case CodeContext::Deploy: return own(u"deploy"_s);
    case CodeContext::Undeploy: return own(u"undeploy"_s);
    case CodeContext::Preprocessor: return own(u"preprocessor"_s);
    case CodeContext::Postprocessor: return own(u"postprocessor"_s);
    case CodeContext::GlobalDeploy: return global(u"deploy"_s);
    case CodeContext::GlobalUndeploy: return global(u"undeploy"_s);
    case CodeContext::GlobalPreprocessor: return global(u"preprocessor"_s);
    case CodeContext::GlobalPostprocessor: return global(u"postprocessor"_s);
    case CodeContext::Attachment:
        return {u"channel"_s, channel.id, {u"summary"_s, u"attachments"_s}};
    case CodeContext::Batch:
    case CodeContext::SourceReceiver: return {u"channel"_s, channel.id, {u"source"_s}};
    case CodeContext::DestinationDispatcher:
        return {u"connectorText"_s, channel.id, {QString::number(connector), {}, line}};
    default: return {};
    }
}

} // namespace millrace::ui
