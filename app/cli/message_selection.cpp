// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/message_selection.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/search_text.h"

#include <QDateTime>

#include <map>
#include <utility>

namespace millrace {

namespace {

Error badValue(const QString &option, const QString &wanted, const QString &value)
{
    return {ErrorCode::Invalid, u"%1 takes %2, not \"%3\""_s.arg(option, wanted, value)};
}

template<typename Number>
Result<std::vector<Number>> numbers(const CommandLine &line, const QString &option)
{
    std::vector<Number> found;
    for (const QString &text : line.values(option)) {
        bool ok = false;
        const qint64 number = text.toLongLong(&ok);
        found.push_back(Number(number));
        if (!ok || !std::in_range<Number>(number))
            return badValue(option, u"a number"_s, text);
    }
    return found;
}

// Parses ISO 8601. A time without an offset is local time.
Result<std::optional<Timestamp>> time(const CommandLine &line, const QString &option)
{
    if (!line.has(option))
        return std::optional<Timestamp>();
    const QDateTime parsed = QDateTime::fromString(line.value(option), Qt::ISODate);
    if (!parsed.isValid())
        return badValue(option, u"a time such as 2026-11-30 or 2026-11-30T08:00:00Z"_s,
                        line.value(option));
    return std::optional(Timestamp(parsed.toMSecsSinceEpoch()));
}

std::optional<ContentType> contentTypeFromName(const QString &name)
{
    static const std::map<QString, ContentType> names{
        {u"raw"_s, ContentType::Raw},
        {u"processedRaw"_s, ContentType::ProcessedRaw},
        {u"transformed"_s, ContentType::Transformed},
        {u"encoded"_s, ContentType::Encoded},
        {u"sent"_s, ContentType::Sent},
        {u"response"_s, ContentType::Response},
        {u"responseTransformed"_s, ContentType::ResponseTransformed},
        {u"processedResponse"_s, ContentType::ProcessedResponse},
        {u"sourceMap"_s, ContentType::SourceMap},
        {u"channelMap"_s, ContentType::ChannelMap},
        {u"connectorMap"_s, ContentType::ConnectorMap},
        {u"responseMap"_s, ContentType::ResponseMap}};
    const auto found = names.find(name);
    return found == names.end() ? std::nullopt : std::optional(found->second);
}

} // namespace

Result<std::vector<MetaDataId>> connectorNumbers(const CommandLine &line, const QString &option)
{
    return numbers<MetaDataId>(line, option);
}

Result<QJsonObject> sourceMapOption(const CommandLine &line)
{
    QJsonObject sourceMap;
    for (const QString &pair : line.values(u"--source-map"_s)) {
        const qsizetype equals = pair.indexOf(u'=');
        if (equals < 1)
            return Error{ErrorCode::Invalid,
                         u"--source-map takes KEY=VALUE, not \"%1\""_s.arg(pair)};
        sourceMap.insert(pair.left(equals), pair.mid(equals + 1));
    }
    return sourceMap;
}

Result<std::vector<MessageStatus>> statusNames(const CommandLine &line)
{
    std::vector<MessageStatus> statuses;
    for (const QString &text : line.values(u"--status"_s)) {
        const auto status = statusFromName(text.toUpper());
        if (!status)
            return badValue(u"--status"_s, u"a status such as SENT"_s, text);
        statuses.push_back(*status);
    }
    return statuses;
}

Result<std::vector<ContentCondition>> fieldConditions(const CommandLine &line)
{
    std::vector<ContentCondition> conditions;
    for (const QString &option : line.values(u"--field"_s)) {
        const auto [text, types, connector] = StagedField::parse(option);
        if (!connector.isEmpty())
            return badValue(u"--field"_s, u"a stage without a connector (--query takes one)"_s,
                            option);

        const qsizetype length = FieldSelector::pathLength(text);
        if (length == 0 || text.mid(length, 1) != u'=' || text.size() == length + 1
            || text[length + 1] == u'=')
            return badValue(u"--field"_s, u"a path and a value, such as PID-5.1=Smith"_s, text);
        conditions.push_back(
            {.text = text.sliced(length + 1), .types = types, .field = text.first(length)});
    }
    return conditions;
}

Result<ExportRequest::Archive> archiveFormat(const CommandLine &line)
{
    using enum ExportRequest::Archive;
    if (!line.has(u"--archive"_s))
        return None;
    static const std::map<QString, ExportRequest::Archive> formats{
        {u"zip"_s, Zip}, {u"tar.gz"_s, TarGz}, {u"tar.bz2"_s, TarBz2}};
    const auto found = formats.find(line.value(u"--archive"_s));
    if (found == formats.end())
        return badValue(u"--archive"_s, u"zip, tar.gz or tar.bz2"_s, line.value(u"--archive"_s));
    return found->second;
}

Result<MessageSelection> messageSelection(const CommandLine &line)
{
    const auto ids = numbers<MessageId>(line, u"--id"_s);
    const auto since = numbers<MessageId>(line, u"--since"_s);
    const auto connectors = connectorNumbers(line, u"--connector"_s);
    const auto statuses = statusNames(line);
    const auto from = time(line, u"--from"_s);
    const auto before = time(line, u"--before"_s);
    if (!ids || !since)
        return ids ? since.error() : ids.error();
    if (!connectors || !statuses)
        return connectors ? statuses.error() : connectors.error();
    if (!from || !before)
        return from ? before.error() : from.error();
    ASSIGN_OR_RETURN(const auto fields, fieldConditions(line));

    MessageSelection selection;
    MessageQuery &query = selection.query;
    query.statuses = *statuses;
    query.contents = fields;
    query.receivedFrom = *from;
    query.receivedBefore = *before;
    if (const QString text = line.value(u"--text"_s); !text.isEmpty())
        query.contents.push_back({text});
    else if (line.has(u"--text"_s))
        return badValue(u"--text"_s, u"text to search for"_s, text);
    query.connectors = *connectors;
    if (!since->empty())
        query.since = since->back();
    if (!ids->empty())
        selection.ids = *ids;
    bool hasFilter = query.since || !query.statuses.empty() || query.receivedFrom
        || query.receivedBefore || !query.contents.empty();
    // With --content, --connector chooses the content instead of filtering.
    const bool filtersByConnector = !connectors->empty() && !line.has(u"--content"_s);
    if (line.has(u"--query"_s)) {
        if (hasFilter || filtersByConnector)
            return Error{ErrorCode::Invalid, u"--query cannot be combined with other filters"_s};
        // An unset shell variable must not select all messages.
        if (splitSearch(line.value(u"--query"_s)).empty())
            return badValue(u"--query"_s, u"a search"_s, line.value(u"--query"_s));
        hasFilter = true;
    }
    if (selection.ids && (hasFilter || filtersByConnector))
        return Error{ErrorCode::Invalid, u"--id cannot be combined with filters"_s};
    if ((selection.ids || hasFilter) == line.has(u"--all"_s))
        return Error{ErrorCode::Invalid,
                     u"%1: say which messages (--id, --since, --status, --from, "
                     "--before, --text, --field, --query), or --all"_s.arg(line.command)};
    return selection;
}

Result<std::optional<ExportRequest::SingleContent>> oneContent(const CommandLine &line)
{
    if (!line.has(u"--content"_s)) {
        if (line.has(u"--name"_s))
            return Error{ErrorCode::Invalid,
                         u"--name goes with --content: it names the files that one "
                         "content each is written to"_s};
        return std::optional<ExportRequest::SingleContent>();
    }

    const auto type = contentTypeFromName(line.value(u"--content"_s));
    if (!type)
        return badValue(u"--content"_s,
                        u"raw, encoded, sent, channelMap … as `messages` prints them"_s,
                        line.value(u"--content"_s));

    ASSIGN_OR_RETURN(const auto connectors, connectorNumbers(line, u"--connector"_s));
    if (connectors.size() > 1)
        return Error{ErrorCode::Invalid,
                     u"--content goes with one --connector: a file holds one content"_s};

    ExportRequest::SingleContent content;
    content.type = *type;
    if (!connectors.empty())
        content.connector = connectors.front();
    if (line.has(u"--name"_s))
        content.fileName = line.value(u"--name"_s);
    return std::optional(std::move(content));
}

} // namespace millrace
