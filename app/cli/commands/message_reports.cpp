// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that sum up the messages that match a search.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/message_queries.h"
#include "app/cli/message_json.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "app/cli/output/progress_line.h"
#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/matching/field_change_terms.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

QJsonObject errorGroupJson(const ErrorGroup &group, const QString &channelName)
{
    QJsonObject json{{u"channel"_s, channelName},
                     {u"channelId"_s, group.channelId},
                     {u"metaDataId"_s, group.metaDataId},
                     {u"connectorName"_s, group.connectorName},
                     {u"cause"_s, group.cause},
                     {u"location"_s, group.location.toString()},
                     {u"error"_s, group.warning ? group.example : errorReason(group.example)},
                     {u"newestId"_s, group.newestId},
                     {u"count"_s, group.count},
                     {u"unresolved"_s, group.unresolved},
                     {u"first"_s, timestampToJson(group.first)},
                     {u"last"_s, timestampToJson(group.last)}};
    if (group.warning) {
        json.insert(u"code"_s, QString::fromUtf8(group.warning->code));
    } else {
        json.insert(u"texts"_s, group.texts);
        json.insert(u"ended"_s, group.hasEnded);
    }
    return json;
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

QJsonObject fieldChangeJson(const FieldChange &change)
{
    static constexpr std::array kinds{"new", "missing", "more_frequent", "less_frequent"};
    static constexpr std::array parts{"type", "segment", "field", "value"};
    return {{u"change"_s, QLatin1String(kinds[size_t(change.kind)])},
            {u"part"_s, QLatin1String(parts[size_t(change.part)])},
            {u"path"_s, change.path},
            {u"value"_s, change.value},
            {u"type"_s, change.type},
            {u"inBaseline"_s, change.inBaseline},
            {u"baselineMessages"_s, change.baselineMessages},
            {u"inCompared"_s, change.inCompared},
            {u"comparedMessages"_s, change.comparedMessages},
            {u"query"_s, fieldChangeTerms(change)}};
}

QJsonObject fieldComparisonJson(const FieldStatistics &statistics)
{
    QJsonArray changes;
    for (const FieldChange &change : statistics.changes)
        changes.append(fieldChangeJson(change));
    return {{u"messages"_s, statistics.messages},
            {u"baselineMessages"_s, statistics.baselineMessages},
            {u"hasMore"_s, statistics.hasMore},
            {u"unreadable"_s, statistics.unreadable},
            {u"changes"_s, changes}};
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
    const bool compares = line.has(u"--baseline"_s);
    if (compares) {
        ASSIGN_OR_RETURN(request.baseline, searchQueries(line, services, u"--baseline"_s));
    }

    ASSIGN_OR_RETURN(const FieldStatistics statistics,
                     resultWithProgress("Reading", services.messages.fieldStatistics(request)));
    engine.flushEvents();
    if (statistics.hasMore)
        printError(
            withCount(
                *limit,
                u"warning: only the newest %1 {message was|messages were} read; see --limit"_s),
            LogLevel::Warning);
    if (compares && std::min(statistics.messages, statistics.baselineMessages) == 0) {
        printError(u"warning: nothing was compared, because no message matches %1"_s.arg(
                       statistics.messages == 0 ? u"--query"_s : u"--baseline"_s),
                   LogLevel::Warning);
    }

    Listing(line, printJson)
        .print(compares ? fieldComparisonJson(statistics) : fieldStatisticsJson(statistics));
    return ExitCode::Done;
}

Result<ExitCode> listVolume(const CommandLine &line, EngineAccess &engine)
{
    const QStringList periods{u"6h"_s, u"24h"_s, u"7d"_s, u"30d"_s}; // As in VolumePeriod.
    const qsizetype period = line.has(u"--period"_s) ? periods.indexOf(line.value(u"--period"_s))
                                                     : qsizetype(VolumePeriod::Day);
    if (period < 0)
        return misused({ErrorCode::Invalid, u"--period must be one of "_s + periods.join(u", "_s)});

    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    const std::vector<ChannelSnapshot> channels = services.channels.snapshots();
    VolumeRequest request{
        volumeBoundaries(VolumePeriod(period), QDateTime::currentMSecsSinceEpoch()), {}};
    if (line.has(u"--channel"_s)) {
        ASSIGN_OR_RETURN(const ChannelId id,
                         namedChannel(services.channels, line.value(u"--channel"_s)));
        request.channels = request.withConnectors = {id};
    } else {
        for (const ChannelSnapshot &channel : channels)
            request.channels.insert(channel.id);
    }

    ASSIGN_OR_RETURN(const auto all, awaitResult(services.monitor.volume(request)));
    Listing listing(line);
    for (const ChannelSnapshot &channel : channels) {
        for (const VolumeSeries &series : all) {
            if (series.channelId != channel.id)
                continue;
            QJsonObject row{{u"channel"_s, channel.name}, {u"channelId"_s, channel.id}};
            if (series.metaDataId != wholeChannel)
                row.insert(u"metaDataId"_s, series.metaDataId);
            for (const VolumeInterval &interval : series.intervals) {
                row.insert(u"start"_s, timestampToJson(interval.start));
                row.insert(u"end"_s, timestampToJson(interval.end));
                row.insert(u"messages"_s, interval.messages);
                const auto ifKnown = [&interval](qint64 count) {
                    return interval.lacksResults ? QJsonValue() : QJsonValue(count);
                };
                row.insert(u"filtered"_s, ifKnown(interval.filtered));
                row.insert(u"sent"_s, ifKnown(interval.sent));
                row.insert(u"errors"_s, interval.errors);
                row.insert(u"waiting"_s, interval.waiting);
                row.insert(u"outage"_s, interval.hasOutage);
                row.insert(u"deployments"_s, interval.deployments);
                listing.print(row);
            }
        }
    }
    return ExitCode::Done;
}

} // namespace

void addMessageReportCommands(CommandList &list)
{
    list.add(Topic::Message, "errors", listErrorGroups,
             "List errors and warnings of messages by cause")
        .searchedChannels()
        .example("errors --all-channels");
    list.add(Topic::Message, "fields", listFieldStatistics,
             "Print statistics of the fields of stored messages")
        .searchedChannels()
        .option("--limit", "N", "Read the newest N messages (default: 10000)")
        .option("--baseline", "SEARCH", "Print how the messages differ from those of this search")
        .example("fields --channel ADT --limit 500");
    list.add(Topic::Channel, "volume", listVolume,
             "Print the history of messages, errors, backlogs and deployments")
        .option("--channel", "NAME", "Print only this channel, and its connectors")
        .option("--period", "PERIOD", "6h, 24h (default), 7d or 30d")
        .choices("6h 24h 7d 30d")
        .example("volume --channel ADT --period 7d");
}

} // namespace millrace::commands
