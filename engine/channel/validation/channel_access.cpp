// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/channel_access.h"

#include "engine/base/literals.h"
#include "engine/channel/java/java_plan.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/model/credentials.h"

#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace millrace {

namespace {

class AccessFinder
{
public:
    explicit AccessFinder(const PathMap &paths) : m_paths(paths) {}

    void addResource(const ConnectorResource &resource)
    {
        if (resource.use.kind == ExternalResource::Kind::Subscribes) // The connection is listed.
            return;
        m_found.push_back({kindOf(resource.use.kind),
                           targetOf(resource) + mappingOf(resource.use.target),
                           describeConnector(*resource.connector)});
    }

    void addLibrary(const QString &path)
    {
        m_found.push_back({Kind::HiddenCode, path, u"Resources"_s});
    }

    void addScript(const QString &script, const QString &where)
    {
        constexpr qsizetype excerptLead = 60;
        constexpr qsizetype excerptLength = 240;
        for (const QString &line : script.split(u'\n', Qt::SkipEmptyParts)) {
            for (const auto &[kind, pattern] : m_patterns) {
                const QRegularExpressionMatch match = pattern.match(line);
                if (!match.hasMatch())
                    continue;
                const qsizetype start = std::max<qsizetype>(0, match.capturedStart() - excerptLead);
                m_found.push_back({kind, line.mid(start, excerptLength).simplified(), where});
            }
        }
    }

    // Searches all text, because the fields of most rules and steps are JavaScript too.
    void addTree(const PropertyTree &tree, const QString &where)
    {
        if (tree.name == "name" || tree.name == "inboundTemplate"
            || tree.name == "outboundTemplate")
            return;
        if (tree.name == "scriptPath") {
            const QString path = QString::fromUtf8(tree.text);
            m_found.push_back({Kind::HiddenCode, path + mappingOf(path.trimmed()), where});
        }
        addScript(QString::fromUtf8(tree.text), where);
        for (const PropertyTree &child : tree.children)
            addTree(child, where);
    }

    void addConnector(const ConnectorConfig &connector)
    {
        const QString where = describeConnector(connector);
        addTree(connector.properties, where);
        addTree(connector.transformer.inbound.properties, where); // Holds the batch script.
        addElements(connector.filter.rules, where + u", filter"_s);
        addElements(connector.transformer.steps, where + u", transformer"_s);
        if (connector.responseTransformer)
            addElements(connector.responseTransformer->steps, where + u", response transformer"_s);
    }

    void addScripts(const ChannelScripts &scripts, const QString &owner)
    {
        addScript(scripts.deploy, owner + u" deploy script"_s);
        addScript(scripts.undeploy, owner + u" undeploy script"_s);
        addScript(scripts.preprocessing, owner + u" preprocessor"_s);
        addScript(scripts.postprocessing, owner + u" postprocessor"_s);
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
        const PropertyTree &properties = resource.connector->properties;
        QString setting = properties.trimmed(use.key);
        if (use.kind == ExternalResource::Kind::Connects)
            setting = QString::fromUtf8(maskedUrl(setting.toUtf8()));
        const QString summary = resource.type->summary ? resource.type->summary(properties)
                                                       : QString();
        return summary.contains(setting) && use.kind != ExternalResource::Kind::MovesFiles
            ? summary
            : setting;
    }

    // Returns the text to append to a Windows path that is mapped, and nothing for anything else.
    QString mappingOf(const QString &path) const
    {
        const Result<QString> local = m_paths.toLocal(path);
        return local && *local != path ? u" → %1"_s.arg(*local) : QString();
    }

    void addElements(const std::vector<ScriptElement> &elements, const QString &where)
    {
        for (const ScriptElement &element : elements) {
            if (element.enabled)
                addTree(element.properties, where);
        }
    }

    // Addresses and paths match on their own, since scripts often keep them in variables.
    const std::vector<std::pair<Kind, QRegularExpression>> m_patterns{
        {Kind::RunsPrograms,
         QRegularExpression(uR"(\b(Runtime|getRuntime|ProcessBuilder)\b|\.exec\(\[?['"])"_s)},
        {Kind::HiddenCode,
         QRegularExpression(uR"(\beval\b|\b(Function|forName|constructor)\s*\(|)"
                            uR"(\b(Packages|java|lang|io|net|globalThis)\s*\[)"_s)},
        {Kind::DeletesFiles,
         QRegularExpression(uR"(\b(delete(File|Quietly|Directory|IfExists|OnExit)|)"
                            uR"(forceDelete|cleanDirectory)\b|[.'"]delete\b['"\]]*\()"_s)},
        {Kind::UsesFiles,
         QRegularExpression(uR"(\b(FileUtils?|Files|Paths)[.\[]|\bio\.File|)"
                            uR"(\b(File(Reader|Writer|InputStream|OutputStream)?|)"
                            uR"(RandomAccessFile|PrintWriter)\(|)"
                            uR"(['"](/[\w.-]++/|[A-Za-z]:[\\/]|file:))"_s)},
        {Kind::UsesDatabase,
         QRegularExpression(uR"(\b(DatabaseConnectionFactory|DriverManager)\b|\bjdbc:)"_s)},
        {Kind::Connects,
         QRegularExpression(uR"(\b(URL|Socket)\(|\b(SMTPConnection|HttpClient)|)"
                            uR"(\bopen(Connection|Stream)\b|)"
                            uR"(['"](https?|s?ftp|smb)://(?!www\.w3\.org/))"_s)},
        {Kind::UsesChannels,
         QRegularExpression(uR"(\brouteMessage|)"
                            uR"(\b(start|stop|pause|resume|halt|(un)?deploy)Channel\b)"_s)},
    };
    const PathMap &m_paths;
    std::vector<ChannelAccess> m_found;
};

} // namespace

std::vector<ChannelAccess> findChannelAccesses(const ChannelConfig &config,
                                               const ChannelServices &services)
{
    AccessFinder finder(services.scriptLimits.access.pathMap());
    for (const ConnectorResource &resource : connectorResources(config, services.connectors))
        finder.addResource(resource);
    for (const ConnectorConfig *connector : runningConnectors(config))
        finder.addConnector(*connector);
    for (const QString &setting : config.attachmentHandler.properties)
        finder.addScript(setting, u"Attachment handler"_s);
    finder.addScripts(config.scripts, u"Channel"_s);
    finder.addScripts(services.globalScripts, u"Global"_s);
    for (const CodeTemplate &codeTemplate : services.codeTemplates)
        finder.addScript(QString::fromUtf8(codeTemplate.code), codeTemplate.name);
    if (const std::optional<ClassPath> jvm = planJava(config, services).jvm) {
        for (const QString &path : jvm->files)
            finder.addLibrary(path);
    }
    return finder.take();
}

} // namespace millrace
