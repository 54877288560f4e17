// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/preview_options.h"

#include "app/cli/commands/console.h"
#include "app/cli/commands/engine_access.h"
#include "app/cli/message_selection.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

namespace millrace::commands {

Error badOption(const char *option, const QString &expected, const QString &value)
{
    return {ErrorCode::Invalid,
            u"%1 takes %2, not \"%3\""_s.arg(QLatin1String(option), expected, value)};
}

Result<SideEffects> allowOption(const CommandLine &line)
{
    SideEffects allowed;
    for (const QString &name : line.values(u"--allow"_s)) {
        const std::optional<SideEffect> effect = sideEffectFromName(name);
        if (!effect)
            return badOption("--allow", u"files, network, processes or jvm"_s, name);
        if (effect == SideEffect::Channels) {
            return Error{ErrorCode::Invalid,
                         u"--allow channels is not possible, because this command runs no other "
                         "channel; use the preview in the UI"_s};
        }
        allowed |= *effect;
    }
    return allowed;
}

Result<std::map<MetaDataId, SimulatedReply>> replyOptions(const CommandLine &line)
{
    using Kind = SimulatedReply::Kind;
    static const std::map<QString, Kind> kinds{
        {u"ack"_s, Kind::Ack}, {u"nack"_s, Kind::Nack}, {u"timeout"_s, Kind::Timeout}};
    std::map<MetaDataId, SimulatedReply> replies;
    for (const QString &option : line.values(u"--reply"_s)) {
        const MetaDataId destination = option.section(u'=', 0, 0).toInt();
        const QString answer = option.section(u'=', 1);
        if (destination <= 0 || !(kinds.contains(answer) || answer.startsWith(u'@')))
            return badOption("--reply", u"N=ack, N=nack, N=timeout or N=@FILE"_s, option);
        if (kinds.contains(answer)) {
            replies[destination] = {kinds.at(answer)};
            continue;
        }
        ASSIGN_OR_RETURN(const QByteArray text, readInput(answer.mid(1)));
        replies[destination] = {Kind::Text, text};
    }
    return replies;
}

Result<ValueMap> sourceMapValues(const CommandLine &line)
{
    ASSIGN_OR_RETURN(const QJsonObject entries, sourceMapOption(line));
    ValueMap map;
    for (auto entry = entries.begin(); entry != entries.end(); ++entry)
        map.insert(entry.key(), entry->toString());
    return map;
}

Result<ChannelConfig> channelToPreview(const CommandLine &line, const EngineServices &services)
{
    if (line.has(u"--channel"_s)) {
        const auto id = namedChannel(services.channels, line.value(u"--channel"_s));
        return id ? services.channels.channelConfig(*id) : id.error();
    }
    const QString path = line.value(u"--channel-file"_s);
    ASSIGN_OR_RETURN(const QByteArray xml, readExportInput(path));
    Result<ChannelConfig> channel = authoring::readChannelFile(xml);
    if (!channel)
        return Error{channel.error().code, u"%1: %2"_s.arg(path, channel.error().message)};
    return channel;
}

} // namespace millrace::commands
