// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/names.h"

#include "app/cli/commands/engine_access.h"
#include "app/cli/output/console.h"
#include "engine/base/literals.h"

namespace millrace::commands {

namespace {

template<typename T>
Result<T> namedCollection(const std::vector<T> &all, const QString &kind, const QString &name)
{
    QStringList names;
    for (const T &each : all) {
        if (each.name == name)
            return each;
        names << each.name;
    }
    return Error{
        ErrorCode::NotFound,
        u"there is no %1 \"%2\"%3"_s.arg(kind, name, suggestionOrList(name, names, u"channels"_s))};
}

} // namespace

Result<ChannelGroup> namedGroup(const EngineServices &services, const QString &name)
{
    return namedCollection(services.configuration.channelGroups(), u"group"_s, name);
}

Result<ChannelTag> namedTag(const EngineServices &services, const QString &name)
{
    return namedCollection(services.configuration.channelTags(), u"tag"_s, name);
}

bool selectsSeveralChannels(const CommandLine &line)
{
    return line.has(u"--group"_s) || line.has(u"--tag"_s) || line.values(u"--channel"_s).size() > 1;
}

void warnOfDisabledChannel(const QString &name)
{
    printError(u"warning: channel \"%1\" is skipped because it is disabled"_s.arg(name),
               LogLevel::Warning);
}

Result<std::vector<ChannelId>> selectedChannels(const CommandLine &line,
                                                const EngineServices &services,
                                                DisabledMembers disabled)
{
    std::set<ChannelId> named;
    for (const QString &name : line.values(u"--channel"_s)) {
        ASSIGN_OR_RETURN(const ChannelId id, namedChannel(services.channels, name));
        named.insert(id);
    }

    std::set<ChannelId> members;
    for (const QString &name : line.values(u"--group"_s)) {
        ASSIGN_OR_RETURN(const ChannelGroup group, namedGroup(services, name));
        members.insert(group.channels.begin(), group.channels.end());
    }

    for (const QString &name : line.values(u"--tag"_s)) {
        ASSIGN_OR_RETURN(const ChannelTag tag, namedTag(services, name));
        members.insert(tag.channels.begin(), tag.channels.end());
    }

    std::vector<ChannelId> ids;
    for (const ChannelSnapshot &channel : services.channels.snapshots()) {
        if (named.contains(channel.id)
            || (members.contains(channel.id)
                && (channel.enabled || disabled == DisabledMembers::Included)))
            ids.push_back(channel.id);
        else if (members.contains(channel.id))
            warnOfDisabledChannel(channel.name);
    }

    if (ids.empty()) {
        return Error{ErrorCode::NotFound,
                     disabled == DisabledMembers::Included
                         ? u"the group or tag has no channels"_s
                         : u"the group or tag has no enabled channels"_s};
    }
    return ids;
}

} // namespace millrace::commands
