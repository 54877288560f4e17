// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/hosting/connector_actions.h"

#include "engine/base/literals.h"
#include "engine/channel/hosting/channel_connector_context.h"
#include "engine/channel/settings/setting_variables.h"
#include "engine/channel/validation/setting_check.h"
#include "engine/model/settings/property_values.h"

#include <algorithm>

namespace millrace {

namespace {

bool isNeededToConnect(const PropertySpec &spec)
{
    switch (targetOf(spec)) {
    case TemplateTarget::Url:
    case TemplateTarget::RemoteFolder:
    case TemplateTarget::Host:
    case TemplateTarget::Port:
    case TemplateTarget::UserName:
    case TemplateTarget::Password: return true;
    default: return resolvesAtStart(spec);
    }
}

} // namespace

Result<ActionOutcome> runConnectorAction(const ChannelConfig &channel, const ActionCall &call,
                                         const ConnectorRegistry &connectors,
                                         const ScriptMaps &maps,
                                         const std::optional<ClassPath> &jvm, std::stop_token stop)
{
    const ConnectorConfig *config = channel.connector(call.connector);
    if (!config)
        return Error{ErrorCode::NotFound, u"There is no connector %1."_s.arg(call.connector)};
    const ConnectorType *type = connectors.find(config->transportName, config->mode);
    const auto isCalled = [&](const ConnectorActionInfo &action) {
        return action.id == call.action && isActionAvailable(*type, action, config->properties);
    };
    if (!type || std::ranges::none_of(type->actions, isCalled)) {
        return Error{ErrorCode::NotFound,
                     u"This %1 has no action \"%2\"."_s.arg(config->transportName,
                                                            QString::fromUtf8(call.action))};
    }
    if (std::ranges::any_of(call.answers, [](const QStringList &each) { return each.isEmpty(); }))
        return Error{ErrorCode::Invalid, u"An answer is empty."_s};
    // Otherwise a password could be sent without the protection that the settings ask for.
    const std::vector<ChannelProblem> problems = checkConnectorSettings(*config, *type);
    if (const ChannelProblem *problem = firstError(problems))
        return Error{ErrorCode::Invalid, problem->sentence()};

    const ChannelConnectorContext configured(channel, *config, connectors.limits(), jvm);
    PropertyTree properties = config->properties;
    QString hints;
    for (const PropertySpec &spec : editableSpecs(*type, config->properties)) {
        if (spec.use != PropertyUse::Template || spec.kind == PropertyKind::MultiLine
            || !isInUse(spec, *type, config->properties))
            continue;
        const Result<void> resolved = resolveSetting(spec, properties, configured, maps);
        if (!resolved && isSecuritySetting(spec))
            return resolved.error();
        if (!resolved && isNeededToConnect(spec))
            hints += u"\n"_s + resolved.error().message;
    }
    if (type->isolateSettings && configured.limits().gate.isIsolated())
        type->isolateSettings(properties);
    const auto context = configured.withProperties(std::move(properties));
    Result<ActionOutcome> outcome = type->actionHandlers.at(call.action)(
        {*context, context->config().properties, call.answers, std::move(stop)});
    if (!outcome)
        return Error{outcome.error().code, outcome.error().message + hints};
    return outcome;
}

} // namespace millrace
