// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/foreign_paths.h"

#include "engine/base/literals.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/model/jdbc_paths.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/analysis/script_tokens.h"
#include "engine/settings/property_values.h"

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

// Returns the outcome of mapping each of a connector's paths, with the key of its setting.
std::vector<std::pair<QByteArray, Result<QString>>> mapConnectorPaths(
    const ConnectorType &type, const PropertyTree &properties, const PathMap &paths)
{
    std::vector<std::pair<QByteArray, Result<QString>>> mapped;
    const bool isRemote = hasRemoteFolders(type, properties);
    for (const PropertySpec &spec : type.properties) {
        const bool isPath = spec.kind == PropertyKind::File
            || (spec.kind == PropertyKind::Folder && !isRemote);
        if (isPath && isInUse(spec, type, properties))
            mapped.emplace_back(spec.key, paths.toLocal(properties.trimmed(spec.key)));
    }
    if (type.externalResources) { // These include the paths in tables.
        for (const ExternalResource &resource : type.externalResources(properties)) {
            if (resource.kind == ExternalResource::Kind::ReadsFolder)
                mapped.emplace_back(resource.key, paths.toLocal(resource.target));
        }
    }
    if (const auto jdbc = type.jdbcSettings ? type.jdbcSettings(properties) : std::nullopt)
        mapped.emplace_back(jdbc->key, withLocalJdbcPaths(jdbc->url, paths));
    return mapped;
}

// Stricter than PathMap::isForeign(), since most strings are no paths: "\\d+", "//PID", "a:b".
Result<QString> mapStringLiteral(QByteArrayView literal, const PathMap &paths)
{
    static const QRegularExpression path(uR"(^([A-Za-z]:(/|\\\\)|\\{4}[\w.-]{2,}\\\\\w))"_s);
    QString text = QString::fromUtf8(literal).mid(1);
    text.chop(1);
    const bool isPath = text.contains(path);
    text.replace(u"\\\\"_s, u"\\"_s);
    return isPath                   ? paths.toLocal(text)
        : text.startsWith(u"jdbc:") ? withLocalJdbcPaths(text, paths)
                                    : text;
}

// One mapping serves all paths of a drive or share. An error about an unmapped path starts with it.
QString causeOfPathError(const Error &error)
{
    static const QRegularExpression root(u"^(?:/?[a-z]:|//+[^/]+/[^/ ]+)"_s);
    const QString start = root.match(error.message.toLower().replace(u'\\', u'/')).captured();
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
        for (const auto &[key, local] : mapConnectorPaths(*type, connector->properties, paths)) {
            if (local || !reported.insert(key).second)
                continue;
            const ConnectorResource setting{{.key = key}, connector, type};
            report
                .error(ProblemKind::Folder, setting.location(), setting.where(),
                       local.error().message + u'.')
                .cause = causeOfPathError(local.error());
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
        Result<QString> local = files.toLocal(
            script.element ? script.element->properties.trimmed("scriptPath") : QString());
        const QByteArray text = script.text.value_or(QByteArray());
        const ScriptTokens tokens(text);
        ProblemLocation location = script.location;
        for (size_t i = 0; local && i < tokens.size(); ++i) {
            if (!tokens[i].text.startsWith('"') && !tokens[i].text.startsWith('\''))
                continue;
            local = mapStringLiteral(tokens[i].text, strings);
            if (!local && (!script.element || hasOwnScript(*script.element)))
                location.line = 1 + int(text.first(tokens[i].start).count('\n'));
        }
        if (!local)
            report.warning(ProblemKind::File, location, script.where, local.error().message + u'.')
                .cause = causeOfPathError(local.error());
    }
    return report.take();
}

} // namespace millrace
