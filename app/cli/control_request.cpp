// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/control_request.h"

#include "app/cli/history_requests.h"
#include "app/cli/publisher_requests.h"
#include "app/cli/workspace_actions.h"
#include "engine/base/literals.h"
#include "engine/model/message_status.h"

#include <QJsonArray>

#include <algorithm>
#include <functional>
#include <map>
#include <vector>

namespace millrace {

namespace {

using JsonTest = std::function<bool(const QJsonValue &)>;

struct RequestMember
{
    enum Presence { Optional, Required };

    const char *path; // Members of a nested object follow its name and a dot.
    JsonTest isValid;
    Presence presence = Optional;
};
using RequestMembers = std::vector<RequestMember>;

JsonTest nonEmptyListOf(const JsonTest &isItem)
{
    return [isItem](const QJsonValue &value) {
        const QJsonArray items = value.toArray();
        for (qsizetype i = 0; i < items.size(); ++i) {
            if (!isItem(items.at(i)))
                return false;
        }
        return !items.isEmpty();
    };
}

bool isTextMap(const QJsonValue &value)
{
    const QJsonObject map = value.toObject();
    for (const QString &key : map.keys()) {
        if (!map.value(key).isString())
            return false;
    }
    return value.isObject();
}

bool isBase64Text(const QJsonValue &value)
{
    return value.isString()
        && QByteArray::fromBase64Encoding(value.toString().toLatin1(),
                                          QByteArray::AbortOnBase64DecodingErrors);
}

std::map<QString, RequestMembers> membersByCommand()
{
    constexpr auto required = RequestMember::Required;
    const JsonTest flag = [](const QJsonValue &value) { return value.isBool(); };
    const JsonTest object = [](const QJsonValue &value) { return value.isObject(); };
    const JsonTest text = [](const QJsonValue &value) { return value.isString(); };
    const JsonTest name = [](const QJsonValue &value) { return !value.toString().isEmpty(); };
    // The conversions return their argument for anything but an integer in range.
    const JsonTest int32 = [](const QJsonValue &value) { return value.toInt(0) == value.toInt(1); };
    const JsonTest int64 = [](const QJsonValue &value) {
        return value.toInteger(0) == value.toInteger(1);
    };
    const JsonTest days = [int32](const QJsonValue &value) {
        return value.isNull() || int32(value);
    };
    const JsonTest verb = [](const QJsonValue &value) {
        return QStringList{u"enable"_s, u"disable"_s, u"remove"_s}.contains(value.toString());
    };
    const JsonTest javaMode = [](const QJsonValue &value) {
        return javaModeNames().contains(value.toString());
    };
    const JsonTest field = [name](const QJsonValue &value) {
        return value.toObject().size() == 2 && name(value[u"path"]) && name(value[u"value"]);
    };
    const JsonTest connectors = nonEmptyListOf(int32);
    const JsonTest statuses = nonEmptyListOf(
        [](const QJsonValue &value) { return statusFromName(value.toString()).has_value(); });

    const RequestMember channel{"channel", text, required};
    const RequestMembers selection{channel,
                                   {"all", flag},
                                   {"destinations", connectors},
                                   {"messages", object},
                                   {"messages.ids", nonEmptyListOf(int64)},
                                   {"messages.since", int64},
                                   {"messages.from", int64},
                                   {"messages.before", int64},
                                   {"messages.text", name},
                                   {"messages.fields", nonEmptyListOf(field)},
                                   {"messages.statuses", statuses},
                                   {"messages.connectors", connectors}};
    const auto withSelection = [&selection](RequestMembers members) {
        members.insert(members.end(), selection.begin(), selection.end());
        return members;
    };
    std::map<QString, RequestMembers> table;
    const auto add = [&table](const char *command, RequestMembers members) {
        table[QString::fromLatin1(command)] = std::move(members);
    };
    for (const char *command : {"status", "threads", "queues", "redeploy", "prune", "halt-pruner"})
        add(command, {});
    for (const char *command : {"deploy", "undeploy", "pause", "halt"})
        add(command, {channel});
    for (const char *command : {"start", "stop", "readdress"})
        add(command, {channel, {"destination", int32}});
    add("retry", {channel, {"destination", int32, required}});
    add("connector-action",
        {channel,
         {"connector", int32, required},
         {"action", text},
         {"answers", nonEmptyListOf(text)},
         {"save", flag}});
    add("send",
        {channel,
         {"content", isBase64Text, required},
         {"sourceMap", isTextMap},
         {"destinations", connectors}});
    add("import", {{"xml", isBase64Text, required}, {"accept", nonEmptyListOf(name)}});
    add("alert", {{"verb", verb, required}, {"name", text, required}});
    add("import-certificate",
        {{"alias", name, required},
         {"files", nonEmptyListOf(isBase64Text), required},
         {"password", text},
         {"keyPassword", text},
         {"entry", text},
         {"replace", flag}});
    add("create-certificate",
        {{"alias", name, required}, {"hosts", nonEmptyListOf(name), required}});
    add("remove-certificate", {{"alias", name, required}});
    add("add-resource",
        {{"name", name, required},
         {"directory", name, required},
         {"description", text},
         {"subdirectories", flag},
         {"globalScripts", flag},
         {"parentFirst", flag},
         {"replace", flag}});
    add("remove-resource", {{"name", name, required}});
    add("java",
        {channel,
         {"mode", javaMode},
         {"add", nonEmptyListOf(name)},
         {"remove", nonEmptyListOf(name)}});
    const JsonTest subjectKind = [](const QJsonValue &value) {
        return historyKindNames().contains(value.toString());
    };
    add("revert",
        {{"kind", subjectKind, required}, {"id", text, required}, {"revision", int64, required}});
    add("clear-history", {{"kind", subjectKind, required}, {"id", text, required}});
    for (const char *command : {"synchronize-folder", "unlink-folder"})
        add(command, {});
    for (const char *command : {"link-folder", "take-folder", "keep-folder"})
        add(command, {{"argument", name, required}});
    for (const char *command : {"as4", "broker", "index"})
        add(command, {{"arguments", nonEmptyListOf(text), required}, {"content", isBase64Text}});
    const auto among = [](const QStringList &names) -> JsonTest {
        return [names](const QJsonValue &value) { return names.contains(value.toString()); };
    };
    const RequestMember named{"name", name, required};
    add("publisher-publish",
        {{"type", name, required}, {"content", isBase64Text, required}, {"recipient", text}});
    for (const char *command : {"publisher-types", "publisher-connections", "publisher-status"})
        add(command, {});
    add("publisher-save-type",
        {named,
         {"format", among(documentFormatNames())},
         {"schema", text},
         {"storage", among(storageTypeNames())},
         {"timeToLive", int64},
         {"connection", name}});
    add("publisher-save-connection",
        {named,
         {"url", text},
         {"user", text},
         {"password", text},
         {"trustedCertificate", text},
         {"storeCapacity", int64},
         {"batchSize", int32}});
    for (const char *command : {"publisher-remove-type", "publisher-remove-connection"})
        add(command, {named});
    add("publisher-documents", {named, {"after", int64}, {"limit", int32}});
    add("publisher-document", {named, {"number", int64, required}});
    add("publisher-audit",
        {{"status", among(auditStatusNames())},
         {"type", name},
         {"before", int64},
         {"limit", int32}});
    for (const char *command : {"publisher-show", "publisher-resubmit", "publisher-delete"})
        add(command, {{"entry", int64, required}});
    add("publisher-resubmit-all", {{"type", name}});
    add("record-event", {{"name", name, required}, {"attributes", isTextMap, required}});
    add("settings", {{"values", isTextMap, required}});
    add("pruner-settings",
        {{"changes", object},
         {"changes.enabled", flag},
         {"changes.schedule", text},
         {"changes.blockSize", int32},
         {"changes.archives", flag},
         {"changes.archiveFolder", text},
         {"changes.eventDays", days}});
    add("reprocess", withSelection({{"overwrite", flag}}));
    add("delete-messages",
        withSelection({{"restart", flag}, {"clearStatistics", flag}, {"dryRun", flag}}));
    add("import-messages",
        {channel, {"files", nonEmptyListOf(text), required}, {"password", text}});
    add("clear-statistics",
        {channel, {"lifetime", flag}, {"connectors", connectors}, {"statuses", statuses}});
    return table;
}

// Returns the first problem, or an empty string.
QString memberProblem(const QJsonObject &object, const RequestMembers &members,
                      const QString &prefix)
{
    for (const QString &key : object.keys()) {
        const QString path = prefix + key;
        if (path == "command"_L1)
            continue;
        const auto member = std::ranges::find_if(members, [&path](const RequestMember &each) {
            return path == QLatin1String(each.path);
        });
        if (member == members.end() || key.contains(u'.'))
            return u"unknown member \"%1\""_s.arg(path);
        if (!member->isValid(object.value(key)))
            return u"invalid value of \"%1\""_s.arg(path);
        const QString inner = path + u'.';
        const bool hasMembers = std::ranges::any_of(members, [&inner](const RequestMember &each) {
            return QString::fromLatin1(each.path).startsWith(inner);
        });
        if (!hasMembers)
            continue;
        if (QString problem = memberProblem(object.value(key).toObject(), members, inner);
            !problem.isEmpty())
            return problem;
    }
    return {};
}

// Rejects combinations in which the engine would disregard a restriction.
QString selectionProblem(const QString &command, const QJsonObject &request)
{
    const QJsonObject filters = request.value("messages"_L1).toObject();
    const bool isAll = request.value("all"_L1).toBool();
    const bool narrows = filters.size() > (filters.contains("connectors"_L1) ? 1 : 0);
    if (narrows == isAll)
        return u"either \"all\" or a filter in \"messages\" is required, but not both"_s;
    if (filters.contains("ids"_L1) && filters.size() > 1)
        return u"\"ids\" can't be combined with filters"_s;
    if (isAll && command == "delete-messages"_L1
        && (!filters.isEmpty() || request.contains("destinations"_L1)))
        return u"\"all\" can't be limited to connectors"_s;
    if (!isAll
        && (request.value("restart"_L1).toBool() || request.value("clearStatistics"_L1).toBool()))
        return u"\"restart\" and \"clearStatistics\" require \"all\""_s;
    return {};
}

} // namespace

Result<QJsonObject> parseControlRequest(const QJsonValue &params)
{
    static const std::map<QString, RequestMembers> table = membersByCommand();
    if (!params.isObject())
        return Error{ErrorCode::Invalid, u"the request is not a JSON object"_s};
    const QJsonObject request = params.toObject();
    const QString command = request.value("command"_L1).toString();
    const auto found = table.find(command);
    if (found == table.end())
        return Error{ErrorCode::Invalid, u"unknown command \"%1\""_s.arg(command)};

    QString problem = memberProblem(request, found->second, {});
    for (const RequestMember &member : found->second) {
        const QLatin1String path(member.path);
        if (!problem.isEmpty())
            break;
        if (member.presence == RequestMember::Required && !request.contains(path))
            problem = u"\"%1\" is missing"_s.arg(path);
        else if (path == "messages"_L1)
            problem = selectionProblem(command, request);
    }
    if (!problem.isEmpty())
        return Error{ErrorCode::Invalid, u"%1: %2"_s.arg(command, problem)};
    return request;
}

} // namespace millrace
