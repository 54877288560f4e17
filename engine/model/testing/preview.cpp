// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/testing/preview.h"

#include "engine/base/literals.h"

#include <array>

namespace millrace {

namespace {

constexpr std::array<std::pair<SideEffect, const char *>, 5> namesOfSideEffects{{
    {SideEffect::Files, "files"},
    {SideEffect::Network, "network"},
    {SideEffect::Processes, "processes"},
    {SideEffect::Channels, "channels"},
    {SideEffect::Jvm, "jvm"},
}};

QString scriptLabelOf(const SourceLocation &location)
{
    using enum CodeContext;
    switch (location.context) {
    case None: return {};
    case GlobalDeploy: return u"global deploy script"_s;
    case GlobalUndeploy: return u"global undeploy script"_s;
    case GlobalPreprocessor: return u"global preprocessor"_s;
    case GlobalPostprocessor: return u"global postprocessor"_s;
    case Deploy: return u"deploy script"_s;
    case Undeploy: return u"undeploy script"_s;
    case Preprocessor: return u"preprocessor"_s;
    case Postprocessor: return u"postprocessor"_s;
    case Attachment: return u"attachment script"_s;
    case Batch: return u"batch script"_s;
    case SourceReceiver:
    case DestinationDispatcher: return u"script"_s;
    case ResponseTransformer: return u"response transformer"_s;
    case SourceFilterTransformer:
    case DestinationFilterTransformer: break;
    }

    if (location.kind == SourceLocation::Kind::Rule)
        return u"filter"_s;
    return location.kind == SourceLocation::Kind::Step ? u"transformer"_s
                                                       : u"filter or transformer"_s;
}

} // namespace

QStringList sideEffectNames(SideEffects effects)
{
    QStringList names;
    for (const auto &[effect, name] : namesOfSideEffects) {
        if (effects.testFlag(effect))
            names << QLatin1String(name);
    }
    return names;
}

std::optional<SideEffect> sideEffectFromName(QStringView name)
{
    for (const auto &[effect, known] : namesOfSideEffects) {
        if (name == QLatin1String(known))
            return effect;
    }
    return std::nullopt;
}

QString ScriptPosition::toString(const ChannelConfig &channel) const
{
    const ConnectorConfig *owner = channel.connector(connector);
    QStringList parts{owner && !owner->isSource() ? owner->name : u"Source"_s,
                      scriptLabelOf(location), location.toString()};
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

QString OieDifference::textWithCode() const
{
    return u"%1 [%2]"_s.arg(diagnostic.text(), QString::fromUtf8(diagnostic.code));
}

QString OieDifference::sentence(const ChannelConfig &channel) const
{
    return position.toString(channel) + u": "_s + textWithCode();
}

QString MissingKey::toString() const
{
    return u"%1('%2')"_s.arg(function, key);
}

QString scriptNotRunText(const ScriptPosition &script, const ChannelConfig &channel)
{
    const CodeContext context = script.location.context;
    const bool wasStarted = context == CodeContext::Deploy || context == CodeContext::GlobalDeploy;
    return (wasStarted ? u"Not run to its end: %1"_s : u"Not run: %1"_s)
        .arg(script.toString(channel));
}

bool PreviewResult::isCausedByMissingReply(const ScriptPosition &error) const
{
    const auto isItsReply = [&error](const BlockedCall &call) {
        return call.reason == BlockedCall::Reason::NoReply
            && call.position.connector == error.connector;
    };
    return error.location.context == CodeContext::ResponseTransformer
        && std::ranges::any_of(blocked, isItsReply);
}

QString BlockedCall::sentence() const
{
    if (reason == Reason::NoReply)
        return u"No sample reply for %1"_s.arg(target);
    if (reason == Reason::AfterSkippedWrite)
        return u"This query cannot find a row that the preview did not write: %1"_s.arg(target);
    if (reason == Reason::Variable) {
        return u"A preview reads the environment variable %1 only if it is set on the Endpoints "
               "page, and only in a channel that has been reviewed"_s.arg(target);
    }
    if (reason == Reason::UncopiedObject)
        return u"%1 holds an object that the preview could not copy"_s.arg(target);
    if (reason == Reason::Blocked)
        return u"A script was not allowed to use %1"_s.arg(target);
    const QString missing = u"There is no recording of the call %1"_s.arg(target);
    return nearest.isEmpty() ? missing : u"%1. The nearest one is %2"_s.arg(missing, nearest);
}

} // namespace millrace
