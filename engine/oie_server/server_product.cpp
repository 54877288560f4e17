// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/server_product.h"

#include "engine/model/config/bridgelink.h"
#include "engine/testing/script_lists.h"

#include <QRegularExpression>
#include <QVersionNumber>

namespace millrace::oie {
namespace {

// A line of a script or of a setting.
struct CodeLine
{
    QString text;
    ScriptPosition position;
};

std::vector<CodeLine> linesOfCode(const ChannelCode &code)
{
    std::vector<CodeLine> lines;
    const ChannelParts parts = channelPartsOf(code);
    for (const auto &[key, list] : parts.scripts) {
        for (const ListedScript &script : list.scripts) {
            ScriptPosition position = script.position;
            for (const QByteArray &line : script.text.split('\n')) {
                position.location.line += script.hasOwnLines ? 1 : 0;
                lines.push_back({QString::fromUtf8(line).trimmed(), position});
            }
        }
    }
    for (const authoring::DocumentField &field : parts.settings) {
        if (field.kind != authoring::DocumentField::Kind::Text)
            continue;
        const ScriptPosition position{field.location.connector.value_or(sourceMetaDataId)};
        for (const QString &line : field.text.split(u'\n'))
            lines.push_back({line.trimmed(), position});
    }
    return lines;
}

// Matches the reads that reach the connector map, such as $('name') and ${name}, but not a field or
// a key of the channel map that happens to have this name.
QRegularExpression readOf(QStringView name)
{
    return QRegularExpression(
        uR"((?:\$|\$co|[cC]onnectorMap(?:\(\))?\.get|maps\.get)\(\s*['"]%1['"]\s*\)|\$!?\{?%1\b)"_s
            .arg(name));
}

bool setsVariable(const std::vector<CodeLine> &lines, QStringView name)
{
    const QRegularExpression put(uR"((?:\$\w+|\.put)\(\s*['"]%1['"]\s*,)"_s.arg(name));
    return std::ranges::any_of(lines,
                               [&put](const CodeLine &line) { return line.text.contains(put); });
}

// Returns the names whose values differ between Millrace and the server, each with the reason.
std::map<QStringView, Diagnostic> differingVariables(const ServerProduct &server,
                                                     const ChannelConfig &channel,
                                                     const std::vector<CodeLine> &lines)
{
    const bool hasBothNamesHere = isBridgeLinkChannel(channel.document);
    std::map<QStringView, Diagnostic> reasons;
    for (const HeaderVariable &variable : headerVariables) {
        const QString oie = variable.inOie.toString();
        const QString bridgeLink = variable.inBridgeLink.toString();
        const bool isHeaderHere = hasBothNamesHere && !setsVariable(lines, bridgeLink);
        if (server.isBridgeLink)
            reasons[variable.inOie] = diagnostic("oie-header-variable"_code, {oie, bridgeLink});
        if (server.isBridgeLink && !isHeaderHere)
            reasons[variable.inBridgeLink] = diagnostic("oie-header-variable/taken"_code,
                                                        {bridgeLink});
        if (!server.isBridgeLink && isHeaderHere)
            reasons[variable.inBridgeLink] = diagnostic("oie-header-variable"_code,
                                                        {bridgeLink, oie});
    }
    return reasons;
}

void undoMigration(PropertyTree &stored, const PropertyTree &sent)
{
    const bool isRenamed = stored.name == "mappingName"
        && oieVariableName(QString::fromUtf8(stored.text)).toUtf8() == sent.text;
    if (isRenamed)
        stored.text = sent.text;
    if (sent.children.empty()) // No migration adds items to an empty list.
        return;

    std::erase_if(stored.children,
                  [&sent](const PropertyTree &child) { return !sent.child(child.name); });

    // The server may reorder settings, but not the items of a list, which have the same name.
    std::map<QByteArray, std::vector<const PropertyTree *>> unmatched;
    for (auto child = sent.children.rbegin(); child != sent.children.rend(); ++child)
        unmatched[child->name].push_back(&*child);
    for (PropertyTree &child : stored.children) {
        std::vector<const PropertyTree *> &namesakes = unmatched[child.name];
        if (namesakes.empty())
            continue;
        undoMigration(child, *namesakes.back());
        namesakes.pop_back();
    }
}

} // namespace

void adjustDifferences(HistoryCheckReport &report, const ServerProduct &server,
                       const ChannelCode *before, const ChannelCode &after)
{
    std::vector<RepeatedOieDifference> &differences = report.oieDifferences;
    std::erase_if(differences, [&server](const RepeatedOieDifference &each) {
        return server.hasLookupTables && each.difference.diagnostic.is("oie-lookup-plugin"_code);
    });

    const std::vector<CodeLine> lines = linesOfCode(after);
    const std::vector<CodeLine> oldLines = before ? linesOfCode(*before) : std::vector<CodeLine>();
    for (const auto &[name, reason] : differingVariables(server, after.channel, lines)) {
        const QRegularExpression read = readOf(name);
        // A read that the server's version has too is no edit, unless its meaning has changed.
        const bool differedBefore = before
            && differingVariables(server, before->channel, oldLines).contains(name);
        QStringList known;
        for (const CodeLine &line : oldLines) {
            if (differedBefore && line.text.contains(read))
                known += line.text;
        }
        for (const CodeLine &line : lines) {
            if (line.text.contains(read) && !known.removeOne(line.text))
                differences.push_back({.difference = {reason, line.position}, .matters = true});
        }
    }
}

QStringList applicableWarnings(QStringList warnings, const ServerProduct &server)
{
    const QString aboutMail = diagnostic("oie-no-oauth/mail"_code).text();
    warnings.removeIf([&](const QString &warning) {
        return (server.hasLookupTables && warning.endsWith(u"[oie-lookup-plugin]"))
            || (server.isBridgeLink && warning.contains(aboutMail));
    });
    return warnings;
}

PropertyTree withoutMigration(PropertyTree stored, const PropertyTree &sent)
{
    const auto versionOf = [](const PropertyTree &channel) {
        return QVersionNumber::fromString(QLatin1String(channel.attribute("version")));
    };
    if (versionOf(stored) > versionOf(sent))
        undoMigration(stored, sent);
    return stored;
}

} // namespace millrace::oie
