// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/server_tables.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace millrace::oie {
namespace {

constexpr char groupsPath[] = "/v1/lookups/groups";

// The IDs of a server's tables, by name.
using TableIds = QMap<QString, qint64>;

Result<TableIds> readTableIds(Client &client)
{
    ASSIGN_OR_RETURN(const QByteArray json, client.getJson(groupsPath));
    const QJsonDocument groups = QJsonDocument::fromJson(json);
    if (!groups.isArray())
        return client.malformed(groupsPath, u"it is not a JSON array"_s);
    TableIds ids;
    for (const QJsonValue group : groups.array())
        ids.insert(group[u"name"].toString(), group[u"id"].toInteger());
    return ids;
}

Result<LookupTable> readServerTable(Client &client, qint64 id)
{
    const QByteArray path = groupsPath + ('/' + QByteArray::number(id)) + "/export";
    ASSIGN_OR_RETURN(const QByteArray json, client.getJson(path));
    Result<LookupTable> table = readLookupJson(json);
    return table ? std::move(table) : client.malformed(path, table.error().message);
}

void appendAllText(QString &text, const PropertyTree &tree)
{
    text += QString::fromUtf8(tree.text) + u'\n';
    for (const PropertyTree &child : tree.children)
        appendAllText(text, child);
}

// Returns a channel's settings and its shared code, or nothing if they do not use lookup tables.
QString codeWithLookups(const PropertyTree &channel,
                        const std::vector<CodeTemplateLibrary> &libraries,
                        const ChannelScripts &global)
{
    QString text = QStringList{global.deploy, global.preprocessing, global.postprocessing}.join(
        u'\n');
    appendAllText(text, channel);
    for (const CodeTemplate &code : codeTemplatesOf(channel.trimmed("id"), libraries))
        text += QString::fromUtf8(code.code) + u'\n';
    return text.contains(u"LookupHelper") ? text : QString();
}

// The name need not be an argument of LookupHelper, because sites wrap that in their own functions.
QStringList namesUsedIn(const QString &code, QStringList names)
{
    names.removeIf([&code](const QString &name) {
        return !code.contains(u'\'' + name + u'\'') && !code.contains(u'"' + name + u'"');
    });
    names.removeDuplicates();
    return names;
}

bool computesTableName(const QString &code)
{
    static const QRegularExpression call(
        uR"(LookupHelper\s*\.\s*\w+\s*\((?!\s*(['"])[^'"]*\1\s*[,)]))"_s);
    return code.contains(call);
}

} // namespace

Result<void> pullLookupTables(const PullRequest &request, const std::vector<ChannelId> &channels,
                              const ServerState &server, Client &client, const Workbench &workbench,
                              PullOutcome &outcome)
{
    QString code;
    for (const ChannelId &id : channels)
        code += codeWithLookups(*server.channel(id), server.libraries, server.globalScripts);
    if (!server.product.hasLookupTables || code.isEmpty())
        return {};

    ASSIGN_OR_RETURN(const TableIds ids, readTableIds(client));
    ASSIGN_OR_RETURN(const LookupTables before, workbench.configuration.lookupTables().result());
    QStringList used = namesUsedIn(code, ids.keys());
    // The rows can identify patients, and cannot be de-identified.
    const bool isDeidentified = request.content == PullRequest::Content::Deidentified;
    if (isDeidentified || request.configurationMap == PullRequest::ConfigurationMap::LeaveOut) {
        used.removeIf([&before](const QString &name) { return findLookupTable(before, name); });
        if (!used.isEmpty())
            outcome.warnings +=
                u"The channels use lookup tables that were not pulled: %1. They come with the configuration map, unless the pull de-identifies."_s
                    .arg(used.join(u", "_s));
        return {};
    }

    LookupTables tables = before;
    for (const QString &name : std::as_const(used)) {
        ASSIGN_OR_RETURN(const LookupTable theirs, readServerTable(client, ids[name]));
        // Running channels would get the new rows at once, and tables have no history.
        const LookupTable *ours = findLookupTable(before, name);
        if (!ours || request.localEdits == PullRequest::LocalEdits::Overwrite)
            putLookupTable(tables, theirs);
        else if (ours->values != theirs.values)
            outcome.kept += u"Lookup table \"%1\" has other rows here, and was not replaced."_s.arg(
                name);
    }
    if (tables == before)
        return {};
    return workbench.configuration.saveLookupTables(tables, before).result();
}

Result<QStringList> differingLookupTables(Client &client, const Workbench &workbench)
{
    QStringList names;
    ASSIGN_OR_RETURN(const LookupTables tables, workbench.configuration.lookupTables().result());
    if (tables.empty())
        return names;

    ASSIGN_OR_RETURN(const TableIds ids, readTableIds(client));
    for (const LookupTable &ours : tables) {
        if (!ids.contains(ours.name))
            continue;
        ASSIGN_OR_RETURN(const LookupTable theirs, readServerTable(client, ids[ours.name]));
        if (theirs.values != ours.values)
            names += ours.name;
    }
    return names;
}

Result<QStringList> compareLookupTables(const ChannelCode &code, Client &client,
                                        const Workbench &workbench)
{
    QStringList differences;
    const QString text = codeWithLookups(code.channel.document, code.libraries, code.globalScripts);
    if (text.isEmpty())
        return differences;

    ASSIGN_OR_RETURN(const TableIds ids, readTableIds(client));
    ASSIGN_OR_RETURN(const LookupTables tables, workbench.configuration.lookupTables().result());
    QStringList ourNames;
    for (const LookupTable &table : tables)
        ourNames += table.name;
    QStringList names = namesUsedIn(text, ids.keys() + ourNames);
    if (computesTableName(text)) // Then the checks may have read any table of the workspace.
        names += ourNames;
    names.removeDuplicates();

    for (const QString &name : std::as_const(names)) {
        const LookupTable *ours = findLookupTable(tables, name);
        if (!ids.contains(name)) {
            differences +=
                u"The server does not have the lookup table \"%1\", and a push does not send it."_s
                    .arg(name);
        } else if (!ours) {
            differences +=
                u"The checks have run without the server's lookup table \"%1\". Pull it with the configuration map."_s
                    .arg(name);
        } else {
            ASSIGN_OR_RETURN(const LookupTable theirs, readServerTable(client, ids[name]));
            if (theirs.values != ours->values)
                differences +=
                    u"The lookup table \"%1\" has other rows on the server, and a push does not send it."_s
                        .arg(name);
        }
    }
    return differences;
}

} // namespace millrace::oie
