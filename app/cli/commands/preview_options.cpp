// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/preview_options.h"

#include "app/cli/commands/engine_access.h"
#include "app/cli/commands/report_file.h"
#include "app/cli/message_selection.h"
#include "app/cli/output/console.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "engine/base/target_file.h"
#include "engine/model/testing/call_recording.h"

#include <QSaveFile>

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

Result<void> readCallOptions(const CommandLine &line, PreviewSetup &setup)
{
    setup.isFromFile = line.has(u"--channel-file"_s);
    const QString path = line.value(u"--calls"_s);
    if (line.has(u"--record-calls"_s)) {
        if (path.isEmpty())
            return Error{ErrorCode::Invalid, u"--record-calls needs --calls FILE"_s};
        // An existing file is replaced only if it can be read as a recording, below.
        RETURN_IF_ERROR(checkNotRedirected(path));
        setup.recorded = recordableEffects;
    }
    if (path.isEmpty() || (setup.recorded && !QFile::exists(path)))
        return {};
    ASSIGN_OR_RETURN(setup.calls, readInput(path));
    const Result<CallRecording> read = CallRecording::read(setup.calls);
    return read ? Result<void>()
                : Error{ErrorCode::Invalid, u"%1: %2"_s.arg(path, read.error().message)};
}

Result<void> saveCallsFile(const CommandLine &line, const PreviewSetup &setup,
                           const QByteArray &recording)
{
    if (!setup.recorded)
        return {};
    ASSIGN_OR_RETURN(CallRecording all, CallRecording::read(recording));
    ASSIGN_OR_RETURN(const CallRecording older, CallRecording::read(setup.calls));
    all.addOlder(older);
    RETURN_IF_ERROR(checkTargetFile(line.value(u"--calls"_s), ExistingFile::Replace));
    QSaveFile file(line.value(u"--calls"_s));
    if (!file.open(QIODevice::WriteOnly) || file.write(all.text()) < 0 || !file.commit())
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(file.fileName(), file.errorString())};
    printRecordingNotice(recording);
    return {};
}

void printRecordingNotice(const QByteArray &recording)
{
    const Result<CallRecording> read = CallRecording::read(recording);
    if (!read || read->calls.empty())
        return;
    for (const auto &[call, answer] : read->calls) {
        if (!answer.error.isEmpty())
            printError(u"recorded as failing: %1: %2"_s.arg(call.name(), answer.error),
                       LogLevel::Warning);
    }
    printError(u"a recording is not pruned, and can be kept in git; remove any patient data from "
               "it, and any credential that is not masked"_s,
               LogLevel::Warning);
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
