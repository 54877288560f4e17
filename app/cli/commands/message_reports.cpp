// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that sum up the messages that match a search.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/listing.h"
#include "app/cli/commands/message_queries.h"
#include "app/cli/commands/progress_line.h"
#include "engine/base/literals.h"
#include "engine/model/message_json.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

QJsonObject errorGroupJson(const ErrorGroup &group, const QString &channelName)
{
    return {{u"channel"_s, channelName},
            {u"channelId"_s, group.channelId},
            {u"metaDataId"_s, group.metaDataId},
            {u"connectorName"_s, group.connectorName},
            {u"cause"_s, group.cause},
            {u"location"_s, group.location.toString()},
            {u"error"_s, group.example},
            {u"newestId"_s, group.newestId},
            {u"count"_s, group.count},
            {u"unresolved"_s, group.unresolved},
            {u"first"_s, timestampToJson(group.first)},
            {u"last"_s, timestampToJson(group.last)}};
}

QJsonObject fieldStatisticJson(const MessageTypeStatistics &type, const FieldStatistic &field)
{
    QJsonArray values;
    for (const ValueCount &each : field.frequentValues)
        values.append(QJsonObject{{u"value"_s, each.value}, {u"messages"_s, each.messages}});
    return {{u"type"_s, type.name},
            {u"path"_s, field.path},
            {u"messages"_s, type.messages},
            {u"filled"_s, field.filled},
            {u"minLength"_s, field.minLength},
            {u"maxLength"_s, field.maxLength},
            {u"maxRepetitions"_s, field.maxRepetitions},
            {u"distinctValues"_s, field.distinctValues},
            {u"hasUncountedValues"_s, field.hasUncountedValues},
            {u"mostFrequent"_s,
             field.frequentValues.empty() ? QString() : field.frequentValues.front().value},
            {u"frequentValues"_s, values}};
}

QJsonObject fieldStatisticsJson(const FieldStatistics &statistics)
{
    QJsonArray fields;
    for (const MessageTypeStatistics &type : statistics.types) {
        for (const FieldStatistic &field : type.fields)
            fields.append(fieldStatisticJson(type, field));
    }
    QJsonArray volume;
    for (const VolumeInterval &interval : statistics.volume) {
        volume.append(QJsonObject{{u"start"_s, timestampToJson(interval.start)},
                                  {u"end"_s, timestampToJson(interval.end)},
                                  {u"messages"_s, interval.messages},
                                  {u"errors"_s, interval.errors}});
    }
    return {{u"messages"_s, statistics.messages},
            {u"hasMore"_s, statistics.hasMore},
            {u"unreadable"_s, statistics.unreadable},
            {u"fields"_s, fields},
            {u"volume"_s, volume}};
}

Result<ExitCode> listErrorGroups(const CommandLine &line, EngineAccess &engine)
{
    if (const Result<void> named = checkSearchedChannels(line); !named)
        return misused(named.error());
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ASSIGN_OR_RETURN(const auto queries, searchQueries(line, services));
    ASSIGN_OR_RETURN(const auto groups,
                     resultWithProgress("Reading", services.messages.errorGroups(queries)));
    engine.flushEvents();
    QHash<ChannelId, QString> names;
    for (const ChannelSnapshot &channel : services.channels.snapshots())
        names.insert(channel.id, channel.name);
    Listing listing(line);
    for (const ErrorGroup &group : groups)
        listing.print(errorGroupJson(group, names.value(group.channelId)));
    return ExitCode::Done;
}

Result<ExitCode> listFieldStatistics(const CommandLine &line, EngineAccess &engine)
{
    if (const Result<void> named = checkSearchedChannels(line); !named)
        return misused(named.error());
    FieldStatisticsRequest request;
    const auto limit = line.number(u"--limit"_s, request.maxMessages, 1, 10'000'000);
    if (!limit)
        return misused(limit.error());
    request.maxMessages = int(*limit);
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ASSIGN_OR_RETURN(request.queries, searchQueries(line, services));
    ASSIGN_OR_RETURN(const FieldStatistics statistics,
                     resultWithProgress("Reading", services.messages.fieldStatistics(request)));
    engine.flushEvents();
    if (statistics.hasMore)
        printError(u"warning: only the newest %1 messages were read; see --limit"_s.arg(*limit),
                   LogLevel::Warning);
    Listing(line, printJson).print(fieldStatisticsJson(statistics));
    return ExitCode::Done;
}

} // namespace

void addMessageReportCommands(CommandList &list)
{
    list.add(Topic::Message, "errors", listErrorGroups, "List the errors of messages by cause")
        .searchedChannels();
    list.add(Topic::Message, "fields", listFieldStatistics,
             "Print statistics of the fields of stored messages")
        .searchedChannels()
        .option("--limit", "N", "Read the newest N messages (default: 10000)");
}

} // namespace millrace::commands
