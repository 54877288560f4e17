// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/foreign_paths.h"

#include "engine/base/literals.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/model/jdbc_paths.h"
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

using ScriptFileChange = std::function<QString(const QString &file)>;

ScriptFileChange mappingWith(const PathMap &paths)
{
    return [&paths](const QString &file) {
        const Result<QString> local = paths.toLocal(file);
        return local ? *local : file;
    };
}

void changeScriptFiles(PropertyTree &tree, const ScriptFileChange &change)
{
    if (tree.name == "scriptPath")
        tree.text = change(QString::fromUtf8(tree.text).trimmed()).toUtf8();
    for (PropertyTree &child : tree.children)
        changeScriptFiles(child, change);
}

void changeScriptFiles(std::vector<ScriptElement> &elements, const ScriptFileChange &change)
{
    for (ScriptElement &element : elements)
        changeScriptFiles(element.properties, change);
}

ChannelConfig withScriptFiles(ChannelConfig config, const ScriptFileChange &change)
{
    const auto apply = [&change](ConnectorConfig &connector) {
        changeScriptFiles(connector.filter.rules, change);
        changeScriptFiles(connector.transformer.steps, change);
        if (connector.responseTransformer)
            changeScriptFiles(connector.responseTransformer->steps, change);
    };
    apply(config.source);
    std::ranges::for_each(config.destinations, apply);
    return config;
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
            report.error(ProblemKind::Folder, setting.location(), setting.where(),
                         local.error().message + u'.');
        }
    }
    return report.take();
}

std::vector<ChannelProblem> checkScriptPaths(const ChannelConfig &config,
                                             const ConnectorRegistry &connectors,
                                             const PathMap &paths)
{
    // Importing must not open the files that a channel names, and a Windows path is never opened.
    const ChannelConfig closed = withScriptFiles(config, [](const QString &file) {
        return PathMap::isForeign(file) ? file : u"/dev/null"_s;
    });
    ProblemReport report;
    for (const ChannelScript &script : scriptsOfChannel(closed, connectors)) {
        Result<QString> local = paths.toLocal(
            script.element ? script.element->properties.trimmed("scriptPath") : QString());
        const QByteArray text = script.text.value_or(QByteArray());
        const ScriptTokens tokens(text);
        for (size_t i = 0; local && i < tokens.size(); ++i) {
            if (tokens[i].text.startsWith('"') || tokens[i].text.startsWith('\''))
                local = mapStringLiteral(tokens[i].text, paths);
        }
        if (!local)
            report.warning(ProblemKind::File, script.location, script.where,
                           local.error().message + u'.');
    }
    return report.take();
}

void mapScriptFiles(std::vector<ScriptElement> &elements, const PathMap &paths)
{
    changeScriptFiles(elements, mappingWith(paths));
}

ChannelConfig withMappedScriptFiles(ChannelConfig config, const PathMap &paths)
{
    return withScriptFiles(std::move(config), mappingWith(paths));
}

} // namespace millrace
