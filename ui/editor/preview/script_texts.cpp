// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/script_texts.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/scripts.h"
#include "engine/model/config/hidden_steps.h"
#include "engine/model/settings/property_values.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/script_target.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct ScriptNames
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ScriptNames)
};

bool isGlobalContext(CodeContext context)
{
    return context >= CodeContext::GlobalDeploy && context <= CodeContext::GlobalPostprocessor;
}

// Returns null for the scripts of connectors.
QString ChannelScripts::*scriptMemberOf(CodeContext context)
{
    using enum CodeContext;
    switch (context) {
    case GlobalDeploy:
    case Deploy: return &ChannelScripts::deploy;
    case GlobalUndeploy:
    case Undeploy: return &ChannelScripts::undeploy;
    case GlobalPreprocessor:
    case Preprocessor: return &ChannelScripts::preprocessing;
    case GlobalPostprocessor:
    case Postprocessor: return &ChannelScripts::postprocessing;
    default: return nullptr;
    }
}

QString ownerName(const ChannelConfig &channel, const ScriptPosition &position)
{
    const ConnectorConfig *connector = channel.connector(position.connector);
    const QString label = connectorLabel(position.connector,
                                         connector ? connector->name : QString());
    using enum CodeContext;
    switch (position.location.context) {
    case GlobalDeploy: return ScriptNames::tr("Global deploy script");
    case GlobalUndeploy: return ScriptNames::tr("Global undeploy script");
    case GlobalPreprocessor: return ScriptNames::tr("Global preprocessor");
    case GlobalPostprocessor: return ScriptNames::tr("Global postprocessor");
    case Deploy: return ScriptNames::tr("Deploy script");
    case Undeploy: return ScriptNames::tr("Undeploy script");
    case Preprocessor: return ScriptNames::tr("Preprocessor");
    case Postprocessor: return ScriptNames::tr("Postprocessor");
    case ResponseTransformer: return ScriptNames::tr("Response of %1").arg(label);
    default: return label;
    }
}

} // namespace

std::optional<QString> connectorScript(const ConnectorConfig &connector)
{
    const std::vector<ConnectorTypeInfo> &types = authoring::connectorTypes();
    const ConnectorTypeInfo *type = findConnectorType(types, connector.transportName,
                                                      connector.mode);
    if (!type)
        return std::nullopt;
    for (const PropertySpec &spec : effectiveSpecs(type->properties, connector.properties)) {
        if (spec.kind == PropertyKind::Script)
            return connector.properties.string(spec.key);
    }
    return std::nullopt;
}

bool isSharedScript(const ScriptPosition &position)
{
    return position.location.kind == SourceLocation::Kind::CodeTemplate
        || isGlobalContext(position.location.context);
}

bool isSameScript(const ScriptPosition &first, const ScriptPosition &second)
{
    const SourceLocation &one = first.location;
    const SourceLocation &other = second.location;
    if (one.kind != other.kind)
        return false;
    if (one.kind == SourceLocation::Kind::CodeTemplate)
        return one.name == other.name;
    return one.context == other.context
        && (scriptMemberOf(one.context) || first.connector == second.connector)
        && (one.kind == SourceLocation::Kind::Script || one.index == other.index);
}

QString positionText(const ChannelConfig &channel, const ScriptPosition &position)
{
    const QString place = position.location.toString();
    if (position.location.kind == SourceLocation::Kind::CodeTemplate)
        return place;
    return ownerName(channel, position) + (place.isEmpty() ? QString() : u", "_s + place);
}

std::vector<ScriptText> scriptsAround(const ScriptPosition &position, const PreviewSetup &setup)
{
    ScriptPosition at = position;
    at.location.line = 0;
    const CodeContext context = at.location.context;
    std::vector<ScriptText> scripts;
    if (at.location.kind == SourceLocation::Kind::CodeTemplate && setup.libraries) {
        for (const CodeTemplate &codeTemplate : codeTemplatesOf(*setup.libraries)) {
            at.location.name = codeTemplate.name;
            scripts.push_back({at, QString::fromUtf8(codeTemplate.code)});
        }
    } else if (const auto *elements = elementsAt(setup.channel, at.connector, at.location)) {
        for (const ScriptElement &element : *elements) {
            at.location.index = listedIndex(*elements, scripts.size());
            const Result<QByteArray> script = authoring::generatedScript(
                element,
                setup.allowed.testFlag(SideEffect::Files) ? authoring::ScriptFiles::Read
                                                          : authoring::ScriptFiles::Withheld);
            scripts.push_back({at, script ? QString::fromUtf8(*script) : QString()});
        }
    } else if (const auto member = scriptMemberOf(context)) {
        const ChannelScripts texts = isGlobalContext(context)
            ? setup.globalScripts.value_or(ChannelScripts())
            : setup.channel.scripts;
        scripts.push_back({at, texts.*member});
    } else if (context == CodeContext::DestinationDispatcher) {
        const ConnectorConfig *connector = setup.channel.connector(at.connector);
        if (const auto script = connector ? connectorScript(*connector) : std::nullopt)
            scripts.push_back({at, *script});
    }
    return scripts;
}

} // namespace millrace::ui
