// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie/server_tables.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>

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
    QString text = QStringList{global.preprocessing, global.postprocessing}.join(u'\n');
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

QString tableFingerprint(const LookupTable &table)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(writeLookupJson(table), QCryptographicHash::Sha256).toHex());
}

} // namespace

Result<void> pullLookupTables(const PullRequest &request, const std::vector<ChannelId> &channels,
                              const ServerState &server, Client &client, ServerRecords &records,
                              const Workbench &workbench, PullOutcome &outcome)
{
    QString code;
    for (const ChannelId &id : channels)
        code += codeWithLookups(*server.channel(id), server.libraries, server.globalScripts);
    if (!server.product.hasLookupTables || code.isEmpty())
        return {};

    ASSIGN_OR_RETURN(const TableIds ids, readTableIds(client));
    ASSIGN_OR_RETURN(const LookupTables before, workbench.configuration.lookupTables().result());
    QStringList used = namesUsedIn(code, ids.keys());
    if (request.configurationMap == PullRequest::ConfigurationMap::LeaveOut) {
        used.removeIf([&before](const QString &name) { return findLookupTable(before, name); });
        if (!used.isEmpty())
            outcome.warnings +=
                u"The channels use lookup tables that were not pulled: %1. To get them, pull the configuration map too."_s
                    .arg(used.join(u", "_s));
        return {};
    }

    ASSIGN_OR_RETURN(const ServerRecord record, records.read(client.name()));
    LookupTables tables = before;
    QMap<QString, Versions> pulled;
    for (const QString &name : std::as_const(used)) {
        ASSIGN_OR_RETURN(const LookupTable theirs, readServerTable(client, ids[name]));
        const QString key = u"lookup table "_s + name;
        const LookupTable *ours = findLookupTable(before, name);
        const bool isEdited = ours && *ours != theirs
            && tableFingerprint(*ours) != record.base.value(key).here;
        if (isEdited && request.localEdits == PullRequest::LocalEdits::Keep) {
            outcome.kept += u"Lookup table \"%1\" was changed here, and not replaced."_s.arg(name);
            continue;
        }
        putLookupTable(tables, theirs);
        const QString digest = tableFingerprint(theirs);
        pulled.insert(key, {digest, digest});
    }

    if (tables != before)
        RETURN_IF_ERROR(workbench.configuration.saveLookupTables(tables, before).result());
    return records.update(client.name(),
                          [&pulled](ServerRecord &stored) { stored.base.insert(pulled); });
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
    QStringList names = ids.keys();
    for (const LookupTable &table : tables)
        names += table.name;

    for (const QString &name : namesUsedIn(text, names)) {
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
