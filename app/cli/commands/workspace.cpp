// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that read the workspace directly, whether or not an engine is running.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/listing.h"
#include "app/cli/message_selection.h"
#include "app/cli/monitor_json.h"
#include "engine/base/literals.h"
#include "engine/model/message_json.h"
#include "engine/services/engine.h"

#include <limits>

namespace millrace::commands {

namespace {

Result<void> printMessage(const EngineAccess &engine, const EngineServices &services,
                          const ChannelId &channel, MessageId id, Listing &listing)
{
    ASSIGN_OR_RETURN(const auto message, services.messages.loadMessage(channel, id).result());
    engine.flushEvents(); // A closed pipe ends the process, so record the access first.
    listing.print(messageToJson(message));
    if (const QString damage = message.damage(); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, u"message %1: %2"_s.arg(id).arg(damage)};
    return {};
}

// Returns the IDs of all matches in ascending order.
Result<std::vector<MessageId>> matchingIds(const EngineServices &services, MessageQuery query)
{
    std::vector<MessageId> ids;
    for (;; query.before = ids.back()) {
        ASSIGN_OR_RETURN(const auto page, services.messages.findMessages(query).result());
        for (const MessageSummary &message : page.messages)
            ids.push_back(message.messageId);
        if (!page.more)
            return std::vector(ids.rbegin(), ids.rend());
    }
}

// Prints messages in ascending order, one page at a time to bound memory use.
Result<void> printMessages(const EngineAccess &engine, const EngineServices &services,
                           MessageQuery query, Listing &listing)
{
    const ChannelId &channel = query.channelId;
    for (qint64 damaged = 0;;) {
        const auto ids = query.isSearch()
            ? matchingIds(services, query)
            : services.messages.messageIds(channel, *query.since, 1000).result();
        if (!ids)
            return ids.error();
        for (const MessageId id : *ids) {
            const auto printed = printMessage(engine, services, channel, id, listing);
            // A message that was removed concurrently is not an error.
            if (printed || printed.error().code == ErrorCode::NotFound)
                continue;
            if (printed.error().code != ErrorCode::Corrupt)
                return printed;
            printError(printed.error().message);
            ++damaged;
        }
        if (ids->empty() && damaged > 0)
            return Error{ErrorCode::Corrupt, u"damaged messages: %1"_s.arg(damaged)};
        if (ids->empty())
            return {};
        query.since = ids->back() + 1;
    }
}

Result<MessageId> messageIdOption(const CommandLine &line, const QString &option,
                                  std::optional<MessageId> defaultValue = std::nullopt)
{
    return line.number(option, defaultValue, 0, std::numeric_limits<MessageId>::max());
}

Result<ExitCode> messages(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    const auto id = messageIdOption(line, u"--id"_s, 0);
    const auto since = messageIdOption(line, u"--since"_s, 1);
    if (!id || !since)
        return misused(id ? since.error() : id.error());
    const auto fields = fieldConditions(line);
    if (!fields)
        return misused(fields.error());
    MessageQuery query;
    query.channelId = channel;
    query.since = *since;
    query.contents = *fields;
    if (line.has(u"--warnings"_s))
        query.hasWarning = true;
    Listing listing(line);
    const auto printed = line.has(u"--id"_s) ? printMessage(engine, services, channel, *id, listing)
                                             : printMessages(engine, services, query, listing);
    return printed ? ExitCode::Done : failed(printed.error());
}

Result<ExitCode> trace(const CommandLine &line, EngineAccess &engine)
{
    const auto id = line.number(u"--id"_s, std::nullopt, 1, std::numeric_limits<MessageId>::max());
    if (!id)
        return misused(id.error());
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    const Result<MessageTrace> traced = services.monitor.trace(channel, *id).result();
    if (!traced)
        return failed(traced.error());
    printJsonLine(traceJson(*traced));
    return ExitCode::Done;
}

Result<ExitCode> attachment(const CommandLine &line, EngineAccess &engine)
{
    if (!line.has(u"--id"_s) || !line.has(u"--attachment"_s)) {
        printError(u"attachment needs --id N and --attachment ID"_s);
        return ExitCode::Usage;
    }
    const auto id = messageIdOption(line, u"--id"_s);
    if (!id)
        return misused(id.error());
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    const auto read =
        services.messages.attachment(channel, *id, line.value(u"--attachment"_s)).result();
    if (!read)
        return failed(read.error());
    engine.flushEvents();
    const auto written = read->streamed
        ? read->streamed->copyTo([](QByteArrayView bytes) { return writeOut(bytes.toByteArray()); })
        : writeOut(read->content);
    return written ? ExitCode::Done : failed(written.error());
}

Result<ExitCode> exportChannel(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, openCheckedWorkspace(line, engine));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    const auto xml = services.channels.exportChannel(channel).result();
    if (!xml)
        return failed(xml.error());
    engine.flushEvents();
    printOut(xml->trimmed());
    const QStringList warnings = services.configuration.checkPortability({*xml}).result();
    for (const QString &warning : warnings)
        printError(u"warning: "_s + warning);
    return ExitCode::Done;
}

} // namespace

void addWorkspaceCommands(CommandList &list)
{
    list.add(Topic::Channel, "export", exportChannel, "Print a channel as XML")
        .channel()
        .ignoreFiles();
    list.add(Topic::Message, "messages", messages, "Print stored messages")
        .channel()
        .option("--id", "N", "Only the message with this ID")
        .option("--since", "N", "Start at this ID")
        .field()
        .flag("--warnings", "Only messages that have a warning")
        .exclusive("--id", "--warnings")
        .exclusive("--id", "--since")
        .exclusive("--id", "--field");
    list.add(Topic::Message, "trace", trace, "Print the path of a message through all channels")
        .channel()
        .option("--id", "N", "The message ID (required)");
    list.add(Topic::Message, "attachment", attachment, "Write an attachment to standard output")
        .channel()
        .option("--id", "N", "The message ID (required)")
        .option("--attachment", "ID", "The ID that \"messages\" prints (required)");
}

} // namespace millrace::commands
