// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_configuration_service.h"

#include "engine/base/literals.h"
#include "engine/channel/java/resource_files.h"
#include "engine/model/errors/warning_levels.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/global_scripts.h"
#include "engine/runtime/monitoring/alert_manager.h"
#include "engine/runtime/monitoring/workspace_mailer.h"
#include "engine/services/request_runner.h"
#include "engine/workspace/certificate_store.h"
#include "engine/workspace/workspace_repository.h"
#include "engine/workspace_files/workspace_files.h"

namespace millrace {

namespace {

std::map<QString, QString> valuesByName(const WorkspaceSettings &settings)
{
    std::map<QString, QString> values;
    for (const WorkspaceSetting &setting : workspaceSettingList())
        values[setting.name] = setting.shownText(settings);

    // An event names only the levels that have changed.
    values.erase(u"warningLevels"_s);
    for (const ChosenLevel &each : chosenLevels(settings.warningLevels)) {
        QString name = u"level of "_s + QString::fromUtf8(each.code);
        if (!each.channelId.isEmpty())
            name += u" in channel "_s + each.channelId;
        values[name] = diagnosticLevelName(each.level);
    }
    return values;
}

std::map<QString, QString> valuesByName(const ConfigurationMap &map)
{
    std::map<QString, QString> values;
    for (const ConfigurationEntry &entry : map)
        values[entry.key] = entry.value;
    return values;
}

std::map<QString, QString> valuesByName(const std::vector<LibraryResource> &resources)
{
    std::map<QString, QString> values;
    for (const LibraryResource &resource : resources)
        values[resource.name] = resource.directory;
    return values;
}

} // namespace

LocalConfigurationService::LocalConfigurationService(
    RequestRunner &runner, WorkspaceRepository &workspace, GlobalScripts &globalScripts,
    AlertManager &alerts, const WorkspaceMailer &mailer, CertificateStore &certificates,
    const WorkspaceFiles &files, const ChannelCompiler &compiler)
    : m_runner(runner), m_workspace(workspace), m_globalScripts(globalScripts), m_alerts(alerts),
      m_mailer(mailer), m_certificates(certificates), m_files(files), m_compiler(compiler)
{}

std::vector<ChannelGroup> LocalConfigurationService::channelGroups() const
{
    return m_workspace.groups();
}

QFuture<Result<void>> LocalConfigurationService::saveChannelGroups(
    const std::vector<ChannelGroup> &groups, const Original<std::vector<ChannelGroup>> &original)
{
    return m_runner.change(u"groups"_s, {u"Save channel groups"_s}, [this, groups, original] {
        return m_workspace.saveGroups(groups, original);
    });
}

std::vector<ChannelTag> LocalConfigurationService::channelTags() const
{
    return m_workspace.tags();
}

QFuture<Result<void>> LocalConfigurationService::saveChannelTags(
    const std::vector<ChannelTag> &tags, const Original<std::vector<ChannelTag>> &original)
{
    return m_runner.change(u"tags"_s, {u"Save channel tags"_s},
                           [this, tags, original] { return m_workspace.saveTags(tags, original); });
}

std::vector<CodeTemplateLibrary> LocalConfigurationService::codeTemplateLibraries() const
{
    return m_workspace.libraries();
}

QFuture<Result<void>> LocalConfigurationService::saveCodeTemplateLibraries(
    const std::vector<CodeTemplateLibrary> &libraries,
    const Original<std::vector<CodeTemplateLibrary>> &original)
{
    return m_runner.change(u"libraries"_s, {u"Save code templates"_s}, [this, libraries, original] {
        return m_workspace.saveLibraries(libraries, {}, original);
    });
}

QFuture<Result<QByteArray>> LocalConfigurationService::exportCodeTemplateLibrary(const QString &id)
{
    return m_runner.run([this, id] { return m_files.exportLibrary(id); });
}

ConfigurationMap LocalConfigurationService::configurationMap() const
{
    return m_workspace.configurationMap();
}

QFuture<Result<void>> LocalConfigurationService::saveConfigurationMap(
    const ConfigurationMap &map, const Original<ConfigurationMap> &original)
{
    const auto changes = [this, map] {
        return describeChanges(valuesByName(m_workspace.configurationMap()), valuesByName(map),
                               ChangedValues::Secret);
    };
    return m_runner.change(
        u"configurationMap"_s, {u"Save configuration map"_s, {}, changes},
        [this, map, original] { return m_workspace.saveConfigurationMap(map, original); });
}

QFuture<Result<LookupTables>> LocalConfigurationService::lookupTables()
{
    return m_runner.run(
        [this]() -> Result<LookupTables> { return m_workspace.lookups().tables(); });
}

QFuture<Result<void>> LocalConfigurationService::saveLookupTables(
    const LookupTables &tables, const Original<LookupTables> &original)
{
    const auto changes = [this, tables] {
        return describeLookupChanges(m_workspace.lookups().tables(), tables);
    };
    return m_runner.change(
        u"lookupTables"_s, {u"Save lookup tables"_s, {}, changes},
        [this, tables, original] { return m_workspace.lookups().save(tables, original); });
}

std::vector<LibraryResource> LocalConfigurationService::resources() const
{
    return m_workspace.resources();
}

QFuture<Result<void>> LocalConfigurationService::saveResources(
    const std::vector<LibraryResource> &resources,
    const Original<std::vector<LibraryResource>> &original)
{
    const auto changes = [this, resources] {
        return describeChanges(valuesByName(m_workspace.resources()), valuesByName(resources),
                               ChangedValues::Quoted);
    };
    return m_runner.change(
        u"resources"_s, {u"Save resources"_s, {}, changes},
        [this, resources, original] { return m_workspace.saveResources(resources, original); });
}

QFuture<Result<ResourceLibraries>> LocalConfigurationService::resourceLibraries(const QString &id)
{
    return m_runner.run([this, id]() -> Result<ResourceLibraries> {
        for (const LibraryResource &resource : m_workspace.locatedResources()) {
            if (resource.id == id)
                return listLibraries(resource);
        }
        return Error{ErrorCode::NotFound, u"There is no resource with the id %1"_s.arg(id)};
    });
}

std::vector<CertificateInfo> LocalConfigurationService::certificates() const
{
    return m_certificates.list();
}

QFuture<Result<void>> LocalConfigurationService::importCertificate(const CertificateImport &request)
{
    return m_runner.change(u"certificates"_s,
                           {u"Import certificate"_s, {{u"alias"_s, request.alias}}},
                           [this, request] { return m_certificates.add(request); });
}

QFuture<Result<void>> LocalConfigurationService::createCertificate(const QString &alias,
                                                                   const QStringList &hosts)
{
    return m_runner.change(
        u"certificates"_s, {u"Create certificate"_s, {{u"alias"_s, alias}}},
        [this, alias, hosts] { return m_certificates.createSelfSigned(alias, hosts); });
}

QFuture<Result<void>> LocalConfigurationService::removeCertificate(const QString &alias)
{
    return m_runner.change(u"certificates"_s, {u"Remove certificate"_s, {{u"alias"_s, alias}}},
                           [this, alias] { return m_certificates.remove(alias); });
}

std::vector<Alert> LocalConfigurationService::alerts() const
{
    return m_alerts.alerts();
}

QFuture<Result<void>> LocalConfigurationService::saveAlert(const Alert &alert,
                                                           const Original<Alert> &original)
{
    return m_runner.change(u"alert "_s + alert.id,
                           {u"Save alert"_s,
                            {{u"alertId"_s, alert.id},
                             {u"alertName"_s, alert.name},
                             {u"enabled"_s, alert.enabled ? u"true"_s : u"false"_s}}},
                           [this, document = alert.document, original] {
                               return m_alerts.saveEdited(document, original);
                           });
}

QFuture<Result<void>> LocalConfigurationService::setAlertEnabled(const QString &id, bool enabled)
{
    const QString name = enabled ? u"Enable alert"_s : u"Disable alert"_s;
    return m_runner.change(u"alert "_s + id, {name, {{u"alertId"_s, id}}},
                           [this, id, enabled] { return m_alerts.setEnabled(id, enabled); });
}

QFuture<Result<void>> LocalConfigurationService::removeAlert(const QString &id,
                                                             const Original<Alert> &original)
{
    return m_runner.change(u"alert "_s + id, {u"Remove alert"_s, {{u"alertId"_s, id}}},
                           [this, id, original] { return m_alerts.remove(id, original); });
}

QFuture<Result<QByteArray>> LocalConfigurationService::exportAlert(const QString &id)
{
    return m_runner.run([this, id] { return m_files.exportAlert(id); });
}

ChannelScripts LocalConfigurationService::globalScripts() const
{
    return m_globalScripts.texts();
}

QFuture<Result<QStringList>> LocalConfigurationService::saveGlobalScripts(
    const ChannelScripts &scripts, const Original<ChannelScripts> &original)
{
    return m_runner.change(
        u"globalScripts"_s, {u"Save global scripts"_s},
        [this, scripts, original] { return m_globalScripts.save(scripts, {}, original); });
}

WorkspaceSettings LocalConfigurationService::workspaceSettings() const
{
    return m_workspace.settings();
}

QFuture<Result<void>> LocalConfigurationService::saveWorkspaceSettings(
    const WorkspaceSettings &settings, const Original<WorkspaceSettings> &original)
{
    const auto changes = [this, settings] {
        const WorkspaceSettings old = m_workspace.settings();
        std::map<QString, QString> values = valuesByName(settings);
        if (settings.smtpPassword != old.smtpPassword) // Their masks are equal.
            values[u"smtpPassword"_s] = u"(changed)"_s;
        if (settings.smtpOAuthClientSecret != old.smtpOAuthClientSecret)
            values[u"smtpOAuthClientSecret"_s] = u"(changed)"_s;
        return describeChanges(valuesByName(old), values, ChangedValues::Quoted);
    };
    return m_runner.change(
        u"settings"_s, {u"Save settings"_s, {}, changes},
        [this, settings, original] { return m_workspace.saveSettings(settings, original); });
}

QFuture<Result<void>> LocalConfigurationService::sendTestEmail(const WorkspaceSettings &settings)
{
    return m_runner.runAudited({u"Send test email"_s, {{u"host"_s, settings.smtpHost}}},
                               [this, settings] { return m_mailer.sendTest(settings); });
}

QFuture<Result<QByteArray>> LocalConfigurationService::exportWorkspace()
{
    return m_runner.runAudited({u"Export workspace"_s},
                               [this] { return m_files.exportWorkspace(); });
}

QFuture<QStringList> LocalConfigurationService::checkPortability(
    const QByteArrayList &exportedFiles)
{
    return m_runner.run([this, exportedFiles] { return m_compiler.checkExports(exportedFiles); },
                        {});
}

int LocalConfigurationService::version() const
{
    return m_workspace.version() + m_globalScripts.version() + m_alerts.version()
        + m_certificates.version();
}

} // namespace millrace
