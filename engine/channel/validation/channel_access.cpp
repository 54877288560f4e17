// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/channel_access.h"

#include "engine/base/literals.h"
#include "engine/channel/java/java_plan.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/model/secrets/credentials.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/analysis/outside_uses.h"

#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace millrace {

namespace {

class AccessFinder
{
public:
    AccessFinder(const QString &channelName, const ChannelServices &services)
        : m_channelName(channelName), m_services(services)
    {}

    void addResource(const ConnectorResource &resource)
    {
        if (resource.use.kind == ExternalResource::Kind::Subscribes) // The connection is listed.
            return;
        m_found.push_back({kindOf(resource.use.kind),
                           targetOf(resource) + mappingOf(resource.use.target),
                           inChannel(describeConnector(*resource.connector))});
    }

    void addLibrary(const QString &path)
    {
        m_found.push_back({Kind::HiddenCode, path, u"Resources"_s});
    }

    void addScriptFile(const QString &path)
    {
        m_found.push_back(
            {Kind::HiddenCode, path + mappingOf(path), inChannel(u"External Script"_s)});
    }

    void addScript(const ChannelScript &script)
    {
        const QString where = script.location.isInChannel() ? inChannel(script.where)
                                                            : script.where;
        const bool hasLines = !script.element || hasOwnScript(*script.element);
        const auto uses = AnalysisCache::get(m_services.analyses,
                                             script.text.value_or(QByteArray()), findOutsideUses);
        for (const OutsideUse &use : *uses)
            m_found.push_back(
                {use.kind, use.name,
                 hasLines ? u"%1, line %2"_s.arg(where, QString::number(use.line)) : where});
    }

    // On the JVM, a template can reach any class by its name.
    void addTemplates(const PropertyTree &settings, const ConnectorConfig &connector)
    {
        static const QRegularExpression loadsClass(uR"(\$!?\{?[\w.()]+\.(forName|loadClass)\()"_s);
        if (const auto match = loadsClass.match(QString::fromUtf8(settings.text)); match.hasMatch())
            m_found.push_back(
                {Kind::HiddenCode, match.captured(1), inChannel(describeConnector(connector))});
        for (const PropertyTree &child : settings.children)
            addTemplates(child, connector);
    }

    std::vector<ChannelAccess> take()
    {
        std::sort(
            m_found.begin(), m_found.end(), [](const ChannelAccess &a, const ChannelAccess &b) {
                return std::tie(a.kind, a.where, a.target) < std::tie(b.kind, b.where, b.target);
            });
        m_found.erase(std::unique(m_found.begin(), m_found.end()), m_found.end());
        return std::move(m_found);
    }

private:
    using Kind = ChannelAccess::Kind;

    static Kind kindOf(ExternalResource::Kind kind)
    {
        switch (kind) {
        case ExternalResource::Kind::Listens: return Kind::Listens;
        case ExternalResource::Kind::Subscribes:
        case ExternalResource::Kind::Connects: return Kind::Connects;
        case ExternalResource::Kind::ReadsFolder: return Kind::ReadsFiles;
        case ExternalResource::Kind::WritesFolder: return Kind::WritesFiles;
        case ExternalResource::Kind::DeletesFiles: return Kind::DeletesFiles;
        case ExternalResource::Kind::MovesFiles: return Kind::MovesFiles;
        case ExternalResource::Kind::SendsTo: return Kind::UsesChannels;
        }
        return Kind::Connects;
    }

    // A setting that contains variables is shown as written.
    static QString targetOf(const ConnectorResource &resource)
    {
        const ExternalResource &use = resource.use;
        if (!use.host.isEmpty() && use.port != 0)
            return u"%1:%2"_s.arg(use.host, QString::number(use.port));
        if (use.kind == ExternalResource::Kind::SendsTo)
            return resource.connector->transportName;

        const PropertyTree &properties = resource.connector->properties;
        QString setting = properties.trimmed(use.key);
        if (use.kind == ExternalResource::Kind::Connects)
            setting = QString::fromUtf8(maskedUrl(setting.toUtf8()));
        const bool isLocalFolder = !use.target.isEmpty() && use.target == setting;
        if (isLocalFolder)
            return setting;

        const QString summary = resource.type->summary ? resource.type->summary(properties)
                                                       : QString();
        return summary.contains(setting) && use.kind != ExternalResource::Kind::MovesFiles
            ? summary
            : setting;
    }

    // Returns the text to append to a path that is mapped, and nothing for anything else.
    QString mappingOf(const QString &path) const
    {
        const Result<QString> local = m_services.scriptLimits.access.pathMap().unconfined().toLocal(
            path);
        return local && *local != path ? u" → %1"_s.arg(*local) : QString();
    }

    QString inChannel(const QString &place) const { return u"%1: %2"_s.arg(m_channelName, place); }

    const QString m_channelName;
    const ChannelServices &m_services;
    std::vector<ChannelAccess> m_found;
};

} // namespace

std::vector<ChannelAccess> findChannelAccesses(const ChannelConfig &config,
                                               const ChannelServices &services)
{
    AccessFinder finder(config.name, services);
    for (const ConnectorResource &resource : connectorResources(config, services.connectors))
        finder.addResource(resource);
    for (const ConnectorConfig *connector : runningConnectors(config))
        finder.addTemplates(connector->properties, *connector);

    for (const ChannelScript &script :
         scriptsOfChannel(config, services.connectors, services.scriptLimits.access))
        finder.addScript(script);
    if (const std::optional<ChannelScript> script = batchScriptOf(config))
        finder.addScript(*script);
    for (const ChannelScript &script : globalScriptsOf(services.globalScripts))
        finder.addScript(script);
    for (const CodeTemplate &codeTemplate : services.codeTemplates)
        finder.addScript(scriptOfTemplate(codeTemplate));

    for (const QString &path : scriptFilesOfChannel(config))
        finder.addScriptFile(path);
    if (const std::optional<ClassPath> jvm = planJava(config, services).jvm) {
        for (const QString &path : jvm->files)
            finder.addLibrary(path);
    }
    return finder.take();
}

} // namespace millrace
