// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"

namespace millrace {

class AlertManager;
class CertificateStore;
class ChannelCompiler;
class GlobalScripts;
class RequestRunner;
class WorkspaceFiles;
class WorkspaceMailer;
class WorkspaceRepository;

/// Implements ConfigurationService for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalConfigurationService final : public ConfigurationService
{
public:
    /// The arguments must outlive this object.
    LocalConfigurationService(RequestRunner &runner, WorkspaceRepository &workspace,
                              GlobalScripts &globalScripts, AlertManager &alerts,
                              const WorkspaceMailer &mailer, CertificateStore &certificates,
                              const WorkspaceFiles &files, const ChannelCompiler &compiler);

    std::vector<ChannelGroup> channelGroups() const override;
    QFuture<Result<void>> saveChannelGroups(
        const std::vector<ChannelGroup> &groups,
        const Original<std::vector<ChannelGroup>> &original) override;
    std::vector<ChannelTag> channelTags() const override;
    QFuture<Result<void>> saveChannelTags(
        const std::vector<ChannelTag> &tags,
        const Original<std::vector<ChannelTag>> &original) override;
    std::vector<CodeTemplateLibrary> codeTemplateLibraries() const override;
    QFuture<Result<void>> saveCodeTemplateLibraries(
        const std::vector<CodeTemplateLibrary> &libraries,
        const Original<std::vector<CodeTemplateLibrary>> &original) override;
    QFuture<Result<QByteArray>> exportCodeTemplateLibrary(const QString &id) override;
    ConfigurationMap configurationMap() const override;
    QFuture<Result<void>> saveConfigurationMap(const ConfigurationMap &map,
                                               const Original<ConfigurationMap> &original) override;
    QFuture<Result<LookupTables>> lookupTables() override;
    QFuture<Result<void>> saveLookupTables(const LookupTables &tables,
                                           const Original<LookupTables> &original) override;
    std::vector<LibraryResource> resources() const override;
    QFuture<Result<void>> saveResources(
        const std::vector<LibraryResource> &resources,
        const Original<std::vector<LibraryResource>> &original) override;
    QFuture<Result<ResourceLibraries>> resourceLibraries(const QString &id) override;
    std::vector<CertificateInfo> certificates() const override;
    QFuture<Result<void>> importCertificate(const CertificateImport &request) override;
    QFuture<Result<void>> createCertificate(const QString &alias,
                                            const QStringList &hosts) override;
    QFuture<Result<void>> removeCertificate(const QString &alias) override;
    std::vector<Alert> alerts() const override;
    QFuture<Result<void>> saveAlert(const Alert &alert, const Original<Alert> &original) override;
    QFuture<Result<void>> setAlertEnabled(const QString &id, bool enabled) override;
    QFuture<Result<void>> removeAlert(const QString &id, const Original<Alert> &original) override;
    QFuture<Result<QByteArray>> exportAlert(const QString &id) override;
    ChannelScripts globalScripts() const override;
    QFuture<Result<QStringList>> saveGlobalScripts(
        const ChannelScripts &scripts, const Original<ChannelScripts> &original) override;
    WorkspaceSettings workspaceSettings() const override;
    QFuture<Result<void>> saveWorkspaceSettings(
        const WorkspaceSettings &settings, const Original<WorkspaceSettings> &original) override;
    QFuture<Result<void>> sendTestEmail(const WorkspaceSettings &settings) override;
    QFuture<Result<QByteArray>> exportWorkspace() override;
    QFuture<QStringList> checkPortability(const QByteArrayList &exportedFiles) override;

    /// Returns a counter that increases whenever the result of a getter changes.
    int version() const;

private:
    RequestRunner &m_runner;
    WorkspaceRepository &m_workspace;
    GlobalScripts &m_globalScripts;
    AlertManager &m_alerts;
    const WorkspaceMailer &m_mailer;
    CertificateStore &m_certificates;
    const WorkspaceFiles &m_files;
    const ChannelCompiler &m_compiler;
};

} // namespace millrace
