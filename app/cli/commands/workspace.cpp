// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that read the workspace directly, whether or not an engine is running.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/message_queries.h"
#include "app/cli/message_json.h"
#include "app/cli/message_selection.h"
#include "app/cli/monitor_json.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "app/cli/output/record_text.h"
#include "engine/api/message_search.h"
#include "engine/authoring/content/attachment_file.h"
#include "engine/authoring/sent_request.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/list_columns.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/value_lists.h"
#include "engine/services/engine.h"

#include <QEventLoop>
#include <QJsonArray>

#include <limits>

namespace millrace::commands {

namespace {

// Sent content is stored as all settings of the connector. A reader wants the request.
void describeRequests(const Message &message, QJsonObject &json)
{
    QJsonArray rows = json[u"connectorMessages"].toArray();
    for (qsizetype at = 0; at < rows.size(); ++at) {
        const ConnectorMessage &connector = message.connectorMessages[size_t(at)];
        if (!connector.sent)
            continue;

        const authoring::SentRequest request = authoring::sentRequest(connector);
        QJsonArray fields;
        for (const auto &[label, name, value] : request.fields)
            fields << u"%1: %2"_s.arg(u"%1 %2"_s.arg(label, name).trimmed(), value);

        QJsonObject row = rows[at].toObject();
        QJsonObject content = row[u"content"].toObject();
        content[u"sent"] = QJsonObject{{u"address"_s, request.address},
                                       {u"fields"_s, fields},
                                       {u"content"_s, QString::fromUtf8(request.content)},
                                       {u"error"_s, request.error}};
        row[u"content"] = content;
        rows[at] = row;
    }
    json[u"connectorMessages"] = rows;
}

// Returns the layout for messageToJson().
RecordLayout storedMessageLayout()
{
    using enum MemberFormat;
    return {{u"chainId"_s, Hidden},
            {u"orderId"_s, Hidden},
            {u"errorCode"_s, Hidden},
            {u"receivedDate"_s, Time},
            {u"sendDate"_s, Time},
            {u"responseDate"_s, Time},
            {u"time"_s, Time},
            {u"raw"_s, Content},
            {u"processedRaw"_s, Content},
            {u"transformed"_s, Content},
            {u"encoded"_s, Content},
            {u"sent"_s, Content},
            {u"responseTransformed"_s, Content},
            {u"maps"_s, UserData},
            {u"metaData"_s, UserData}};
}

MessageSummary summaryWithId(MessageId id)
{
    MessageSummary summary;
    summary.messageId = id;
    return summary;
}

// Needs nothing of `match`, unless the search names destinations.
Result<void> printLoaded(const EngineAccess &engine, const Message &message,
                         const MessageSummary &match, Listing &listing,
                         const QString &channelName = {})
{
    engine.flushEvents(); // A closed pipe ends the process, so record the access first.
    QJsonObject json = messageToJson(message, printedCredentials(engine.line()));
    applySearchedOutcome(match, json);
    if (!channelName.isEmpty()) {
        json.insert(u"channel"_s, channelName);
        json.insert(u"channelId"_s, message.channelId);
    }
    if (listing.printsParagraphs())
        describeRequests(message, json);
    listing.print(json);
    if (const QString damage = message.damage(); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, u"message %1: %2"_s.arg(message.messageId).arg(damage)};
    return {};
}

Result<void> printMessage(const EngineAccess &engine, const EngineServices &services,
                          const ChannelId &channel, const MessageSummary &match, Listing &listing,
                          const QString &channelName = {})
{
    ASSIGN_OR_RETURN(const auto message,
                     services.messages.loadMessage(channel, match.messageId).result());
    return printLoaded(engine, message, match, listing, channelName);
}

// Returns what printLoaded() needs of the matches `ids`, in their ascending order.
Result<std::vector<MessageSummary>> summariesToPrint(const EngineServices &services,
                                                     const MessageQuery &search,
                                                     std::span<const MessageId> ids)
{
    std::vector<MessageSummary> summaries;
    if (search.destinations().empty()) {
        std::ranges::transform(ids, std::back_inserter(summaries), summaryWithId);
        return summaries;
    }

    MessageQuery query;
    query.channelId = search.channelId;
    query.connectors = search.connectors;
    query.ids.assign(ids.begin(), ids.end());
    query.limit = int(ids.size());
    ASSIGN_OR_RETURN(const MessagePage page, services.messages.findMessages(query).result());
    summaries.assign(page.messages.rbegin(), page.messages.rend());
    return summaries;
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

// A message that was removed concurrently is not an error, and a damaged one ends nothing.
Result<void> countIfDamaged(const Result<void> &printed, qint64 &damaged)
{
    if (printed || printed.error().code == ErrorCode::NotFound)
        return {};
    if (printed.error().code != ErrorCode::Corrupt)
        return printed;
    printError(printed.error().message);
    ++damaged;
    return {};
}

Result<void> failIfDamaged(qint64 damaged)
{
    return damaged == 0 ? Result<void>()
                        : Error{ErrorCode::Corrupt, u"damaged messages: %1"_s.arg(damaged)};
}

using MatchPrinter =
    std::function<Result<void>(const MessageSearch::Match &, const QString &channelName)>;

// Prints the matches of several channels, newest first.
Result<void> printNewestFirst(const EngineServices &services,
                              const std::vector<MessageQuery> &queries, const MatchPrinter &print)
{
    constexpr size_t messagesPerStep = 200;
    QHash<ChannelId, QString> names;
    for (const ChannelSnapshot &channel : services.channels.snapshots())
        names.insert(channel.id, channel.name);
    MessageSearch search(services.messages, queries);
    QEventLoop loop;
    Result<void> searched;
    QObject::connect(&search, &MessageSearch::finished, &loop, &QEventLoop::quit);
    QObject::connect(&search, &MessageSearch::failed, &loop,
                     [&](const QString &id, const Error &error) {
                         searched = Error{error.code, names.value(id) + u": "_s + error.message};
                     });
    qint64 damaged = 0;
    do {
        search.fetch(messagesPerStep);
        if (search.isRunning())
            loop.exec();
        if (search.isRunning())
            return Error{ErrorCode::Stopped, u"the command was interrupted"_s};
        const size_t count = std::min(messagesPerStep, search.matches().size());
        for (const MessageSearch::Match &match : std::span(search.matches()).first(count))
            RETURN_IF_ERROR(countIfDamaged(print(match, names.value(match.channelId)), damaged));
        search.discard(count);
    } while (!search.isComplete() || !search.matches().empty());
    return searched ? failIfDamaged(damaged) : searched;
}

Result<void> printMessageCsv(const EngineAccess &engine, const EngineServices &services,
                             std::vector<MessageQuery> queries, const QStringList &chosenFields)
{
    std::vector<ChannelConfig> channels;
    for (const MessageQuery &query : queries) {
        ASSIGN_OR_RETURN(channels.emplace_back(), services.channels.channelConfig(query.channelId));
    }
    MessageCsv csv{combinedChannel(channels).metaDataColumns, {}};
    if (!queries.empty())
        csv.fields = automaticFields(channels, csv.metaData, queries.front());
    csv.fields += chosenFields;
    csv.fields.removeDuplicates();
    for (MessageQuery &query : queries)
        query.fields = csv.fields;

    RETURN_IF_ERROR(writeOut(csv.header()));
    QHash<QString, bool> hasValue;
    const auto print = [&](const auto &match, const QString &channelName) {
        for (qsizetype at = 0; at < csv.fields.size(); ++at)
            hasValue[csv.fields[at]] |= !match.message.fields.value(at).isEmpty();
        engine.flushEvents();
        return writeOut(csv.record(channelName, match.message));
    };
    RETURN_IF_ERROR(printNewestFirst(services, queries, print));

    for (const QString &field : chosenFields) {
        if (hasValue.value(field, true))
            continue;
        const QString advice = FieldSelector::parse(StagedField::parse(field).path)
            ? u"; a field means Raw unless it has a stage, as in sent:PID-3"_s
            : u"; write a path such as PID-5.1, CLM-1, $.name.family or //row/column1"_s;
        printError(u"warning: the column \"%1\" is empty in all rows%2"_s.arg(field, advice),
                   LogLevel::Warning);
    }
    return {};
}

Result<void> warnOfUnmatchedValues(const EngineServices &services,
                                   const std::vector<MessageQuery> &queries)
{
    if (queries.empty() || !listsValues(queries.front()))
        return {};
    std::vector<MessageSelection> searches;
    for (const MessageQuery &query : queries)
        searches.push_back({query});

    ASSIGN_OR_RETURN(const QStringList values,
                     awaitResult(services.messages.unmatchedValues(searches)));
    if (!values.isEmpty())
        printError(u"warning: none found for "_s + values.join(u", "_s), LogLevel::Warning);
    return {};
}

// Prints `matches`, which are ascending, and adds those that are damaged to `damaged`.
Result<void> printInPages(const EngineAccess &engine, const EngineServices &services,
                          const ChannelId &channel, std::span<const MessageSummary> matches,
                          Listing &listing, qint64 &damaged)
{
    while (!matches.empty()) {
        std::vector<MessageId> ids;
        std::ranges::transform(matches, std::back_inserter(ids), &MessageSummary::messageId);
        const auto page = services.messages.loadMessages(channel, ids).result();
        if (!page) {
            RETURN_IF_ERROR(countIfDamaged(page.error(), damaged));
            matches = matches.subspan(1);
            continue;
        }
        for (const Message &message : *page) {
            RETURN_IF_ERROR(
                countIfDamaged(printLoaded(engine, message, matches.front(), listing), damaged));
            matches = matches.subspan(1);
        }
    }
    return {};
}

enum class Listed { All, Matches };

// Prints messages in ascending order, one page at a time to bound memory use. The listing ends with
// the page that has the newest message of its start, or it would never end on a busy channel.
Result<void> printMessages(const EngineAccess &engine, const EngineServices &services,
                           MessageQuery query, Listed listed, Listing &listing)
{
    const ChannelId &channel = query.channelId;
    MessageQuery noMessages;
    noMessages.channelId = channel;
    noMessages.before = 1;
    ASSIGN_OR_RETURN(const MessagePage start, services.messages.findMessages(noMessages).result());

    for (qint64 damaged = 0;;) {
        const auto ids = listed == Listed::Matches
            ? matchingIds(services, query)
            : services.messages.messageIds(channel, *query.since, 1000).result();
        if (!ids)
            return ids.error();
        for (std::span<const MessageId> rest(*ids); !rest.empty();) {
            const auto some = rest.first(std::min(rest.size(), size_t(query.limit)));
            rest = rest.subspan(some.size());
            ASSIGN_OR_RETURN(const auto matches, summariesToPrint(services, query, some));
            RETURN_IF_ERROR(printInPages(engine, services, channel, matches, listing, damaged));
        }

        if (listed == Listed::Matches || ids->empty() || ids->back() >= start.newestId)
            return failIfDamaged(damaged);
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
    if (const Result<void> named = checkSearchedChannels(line); !named)
        return misused(named.error());
    const bool hasOneChannel = line.has(u"--channel"_s);
    if (!hasOneChannel && (line.has(u"--id"_s) || line.has(u"--since"_s)))
        return misused({ErrorCode::Invalid, u"--id and --since go with --channel"_s});
    if (line.has(u"--column"_s) && !line.has(u"--csv"_s))
        return misused({ErrorCode::Invalid, u"--column goes with --csv"_s});
    const auto id = messageIdOption(line, u"--id"_s, 0);
    const auto since = messageIdOption(line, u"--since"_s, 1);
    if (!id || !since)
        return misused(id ? since.error() : id.error());
    const auto fields = fieldConditions(line);
    if (!fields)
        return misused(fields.error());
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ASSIGN_OR_RETURN(std::vector<MessageQuery> queries, searchQueries(line, services));
    for (MessageQuery &query : queries) {
        query.since = std::max(*since, query.since.value_or(0));
        std::ranges::copy(*fields, std::back_inserter(query.contents));
        addStageFormats(services, query);
        if (line.has(u"--warnings"_s))
            query.hasWarning = true;
    }
    std::optional<Listing> listing;
    if (!line.has(u"--csv"_s))
        listing.emplace(line, printJsonLine, storedMessageLayout());

    Result<void> printed;
    if (!listing) {
        printed = printMessageCsv(engine, services, queries, line.values(u"--column"_s));
    } else if (!hasOneChannel || queries.empty()) {
        printed = printNewestFirst(services, queries, [&](const auto &match, const QString &name) {
            return printMessage(engine, services, match.channelId, match.message, *listing, name);
        });
    } else if (line.has(u"--id"_s)) {
        printed = printMessage(engine, services, queries.front().channelId, summaryWithId(*id),
                               *listing);
    } else {
        const bool filters = line.has(u"--query"_s) || queries.front().isSearch();
        printed = printMessages(engine, services, queries.front(),
                                filters ? Listed::Matches : Listed::All, *listing);
    }
    if (printed)
        printed = warnOfUnmatchedValues(services, queries);
    if (printed)
        printed = listPeople(services, queries);
    warnOfSearchGaps(services, queries);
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
    if (printsText(line))
        printOut(traceLines(traceJson(*traced)).join(u'\n').toUtf8());
    else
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

    const std::optional<QByteArray> decoded = authoring::decodedAttachment(*read);
    const bool decodes = decoded && line.has(u"--decode"_s);
    if (decoded && !decodes)
        printError(u"warning: the attachment is Base64 text; pass --decode for the document"_s,
                   LogLevel::Warning);
    const auto written = read->streamed
        ? read->streamed->copyTo([](QByteArrayView bytes) { return writeOut(bytes.toByteArray()); })
        : writeOut(decodes ? *decoded : read->content);
    return written ? ExitCode::Done : failed(written.error());
}

} // namespace

void addWorkspaceCommands(CommandList &list)
{
    list.add(Topic::Message, "messages", messages, "Print stored messages")
        .searchedChannels()
        .option("--id", "N", "Only the message with this ID")
        .option("--since", "N", "Start at this ID")
        .field()
        .flag("--warnings", "Only messages that have an open warning")
        .flag("--csv", "Print one row for each message, newest first, without masking")
        .option("--column", "FIELD", "With --csv, add a field such as ORC-2 (repeatable)")
        .flag("--include-credentials", "Do not mask headers such as Authorization")
        .exclusive("--include-credentials", "--csv")
        .exclusive("--id", "--csv")
        .exclusive("--id", "--warnings")
        .exclusive("--id", "--since")
        .exclusive("--id", "--query")
        .exclusive("--id", "--field")
        .example("messages --channel ADT --field PID-3.1=12345")
        .example("messages --all-channels --query 'outcome:failed'");
    list.add(Topic::Message, "trace", trace, "Print the path of a message through all channels")
        .channel()
        .option("--id", "N", "The message ID (required)")
        .example("trace --channel ADT --id 42");
    list.add(Topic::Message, "attachment", attachment, "Write an attachment to standard output")
        .channel()
        .option("--id", "N", "The message ID (required)")
        .option("--attachment", "ID", "The ID that \"messages\" prints (required)")
        .flag("--decode", "Decode a document that is stored as Base64")
        .example("attachment --channel Lab --id 42 --attachment 3f2a9c --decode > a.pdf");
}

} // namespace millrace::commands
