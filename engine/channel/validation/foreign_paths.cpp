// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/foreign_paths.h"

#include "engine/base/literals.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/model/secrets/jdbc_paths.h"
#include "engine/model/settings/property_values.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/analysis/script_tokens.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// The folders of a connector with another protocol than its default are on a server.
bool hasRemoteFolders(const ConnectorType &type, const PropertyTree &properties)
{
    return std::ranges::any_of(type.properties, [&](const PropertySpec &spec) {
        const auto protocol = std::ranges::find(type.properties, spec.protocolKey,
                                                &PropertySpec::key);
        return protocol != type.properties.end()
            && properties.value(protocol->key, protocol->defaultValue)
                   .trimmed()
                   .compare(protocol->defaultValue, Qt::CaseInsensitive)
            != 0;
    });
}

// Returns each of a connector's paths and JDBC URLs, with the key of its setting.
std::vector<std::pair<QByteArray, QString>> pathsOfConnector(const ConnectorType &type,
                                                             const PropertyTree &properties)
{
    std::vector<std::pair<QByteArray, QString>> paths;
    const bool isRemote = hasRemoteFolders(type, properties);
    for (const PropertySpec &spec : type.properties) {
        const bool isPath = spec.kind == PropertyKind::File
            || (spec.kind == PropertyKind::Folder && !isRemote);
        if (isPath && isInUse(spec, type, properties))
            paths.emplace_back(spec.key, properties.trimmed(spec.key));
    }
    if (type.externalResources) { // These include the paths in tables.
        for (const ExternalResource &resource : type.externalResources(properties)) {
            if (resource.kind == ExternalResource::Kind::ReadsFolder)
                paths.emplace_back(resource.key, resource.target);
        }
    }
    if (const auto jdbc = type.jdbcSettings ? type.jdbcSettings(properties) : std::nullopt)
        paths.emplace_back(jdbc->key, jdbc->url);
    return paths;
}

Result<QString> mapPathOrUrl(const QString &text, const PathMap &paths)
{
    return text.startsWith(u"jdbc:", Qt::CaseInsensitive) ? withLocalJdbcPaths(text, paths)
                                                          : paths.toLocal(text);
}

// Stricter than PathMap::isForeign(), since most strings are no paths: "\\d+", "//PID", "a:b".
QString pathInStringLiteral(QByteArrayView literal)
{
    static const QRegularExpression path(uR"(^([A-Za-z]:(/|\\\\)|\\{4}[\w.-]{2,}\\\\\w))"_s);
    QString text = QString::fromUtf8(literal).mid(1);
    text.chop(1);
    const bool isPath = text.contains(path);
    text.replace(u"\\\\"_s, u"\\"_s);
    return isPath || text.startsWith(u"jdbc:") ? text : QString();
}

// One mapping serves all paths of a drive or share.
QString causeOfPathError(const QString &pathOrUrl, const Error &error)
{
    static const QRegularExpression root(uR"(^[a-z]:|^//+[^/]+/[^/ ]+|\b[a-z]:(?=/))"_s);
    const QString start = root.match(pathOrUrl.toLower().replace(u'\\', u'/')).captured();
    return start.isEmpty() ? error.message : u"paths of %1"_s.arg(start);
}

} // namespace

std::vector<ChannelProblem> checkConnectorPaths(const ChannelConfig &config,
                                                const ConnectorRegistry &connectors,
                                                const PathMap &paths)
{
    ProblemReport report;
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const ConnectorType *type = connectors.find(connector->transportName, connector->mode);
        if (!type)
            continue;
        std::set<QByteArray> reported;
        for (const auto &[key, path] : pathsOfConnector(*type, connector->properties)) {
            const Result<QString> local = mapPathOrUrl(path, paths);
            if (local || !reported.insert(key).second)
                continue;
            const ConnectorResource setting{{.key = key}, connector, type};
            report
                .add(diagnostic("windows-path"_code, {local.error().message}), setting.location(),
                     setting.where())
                .cause = causeOfPathError(path, local.error());
        }
    }
    return report.take();
}

std::vector<ChannelProblem> checkScriptPaths(const ChannelConfig &config,
                                             const ConnectorRegistry &connectors,
                                             const PathMap &files, const PathMap &strings)
{
    ScriptAccess access; // Importing must not open the files that a channel names.
    access.limitScriptFiles({});
    access.setPathMap(files);
    ProblemReport report;
    for (const ChannelScript &script : scriptsOfChannel(config, connectors, access)) {
        QString path = script.element ? script.element->properties.trimmed("scriptPath")
                                      : QString();
        Result<QString> local = files.toLocal(path);
        const QByteArray text = script.text.value_or(QByteArray());
        const ScriptTokens tokens(text);
        ProblemLocation location = script.location;
        for (size_t i = 0; local && i < tokens.size(); ++i) {
            if (!tokens[i].text.startsWith('"') && !tokens[i].text.startsWith('\''))
                continue;
            path = pathInStringLiteral(tokens[i].text);
            local = mapPathOrUrl(path, strings);
            if (!local && (!script.element || hasOwnScript(*script.element)))
                location.line = 1 + int(text.first(tokens[i].start).count('\n'));
        }
        if (!local)
            report
                .add(diagnostic("unmapped-path"_code, {local.error().message}), location,
                     script.where)
                .cause = causeOfPathError(path, local.error());
    }
    return report.take();
}

} // namespace millrace
