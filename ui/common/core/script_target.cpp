// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/script_target.h"

#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"

namespace millrace::ui {

namespace {

// Locations identify a step by its index, but the editor uses its sequence number.
NavigationTarget stepTarget(const ChannelConfig &channel, MetaDataId connector,
                            const SourceLocation &location)
{
    const std::vector<ScriptElement> *elements = elementsAt(channel, connector, location);
    if (!elements)
        return {};

    const ScriptElement *element = listedElement(*elements, location.index);
    // It may have moved since. Its stored name may be truncated.
    const auto isMeant = [&location](const ScriptElement &one) {
        return one.name.startsWith(location.name);
    };

    if (!location.name.isEmpty() && (!element || !isMeant(*element))) {
        if (const auto named = std::ranges::find_if(*elements, isMeant); named != elements->end())
            element = &*named;
        else if (location.kind == SourceLocation::Kind::Rule)
            return {};
    }

    if (!element)
        return {};
    const StepPart part = location.kind == SourceLocation::Kind::Rule ? StepPart::Filter
        : location.context == CodeContext::ResponseTransformer ? StepPart::ResponseTransformer
                                                               : StepPart::Transformer;
    return {PageId::Steps, channel.id,
            StepPlace{connector, part, element->sequenceNumber, location.line}};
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
    const int line = location.line;
    if (location.kind == SourceLocation::Kind::CodeTemplate) {
        for (const CodeTemplate &one : codeTemplatesOf(libraries)) {
            if (one.name == location.name)
                return {PageId::CodeTemplates, {}, ScriptPlace{one.id, line}};
        }
        return {};
    }

    if (location.kind != SourceLocation::Kind::Script)
        return stepTarget(channel, connector, location);
    const auto own = [&](const QString &script) -> NavigationTarget {
        return {PageId::Channel, channel.id, ScriptPlace{script, line}};
    };

    const auto global = [&](const QString &script) -> NavigationTarget {
        return {PageId::GlobalScripts, {}, ScriptPlace{script, line}};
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
        return {PageId::Channel, channel.id, SummaryPlace{u"attachments"_s}};
    case CodeContext::Batch:
    case CodeContext::SourceReceiver:
        return {PageId::Channel, channel.id, ConnectorPlace{sourceMetaDataId}};
    case CodeContext::DestinationDispatcher:
        return {PageId::ConnectorText, channel.id, ConnectorPlace{connector, {}, line}};
    default: return {};
    }
}

} // namespace millrace::ui
