// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/preview.h"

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
                      QString::fromLatin1(codeContextName(location.context)).toLower(),
                      location.toString()};
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

QString OieDifference::sentence(const ChannelConfig &channel) const
{
    return position.toString(channel) + u": "_s + text;
}

QString MissingKey::toString() const
{
    return u"%1('%2')"_s.arg(function, key);
}

QString BlockedCall::sentence() const
{
    if (reason == Reason::Blocked)
        return u"A script was not allowed to use %1"_s.arg(target);
    const QString missing = u"There is no recording of the call %1"_s.arg(target);
    return nearest.isEmpty() ? missing : u"%1. The nearest one is %2"_s.arg(missing, nearest);
}

} // namespace millrace
