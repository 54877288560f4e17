// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/monitoring/alert.h"
#include "engine/model/secrets/certificate.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/model/workspace/lookup_table.h"
#include "engine/model/workspace/original.h"
#include "engine/model/workspace/workspace.h"

#include <QFuture>
#include <QObject>

namespace millrace {

/// Reads and saves the configuration that channels share.
///
/// Methods are thread-safe and do not block; see EngineServices. A save replaces the whole list
/// and fails with Invalid if a check in model/workspace.h or model/code_template.h rejects it. An
/// unknown ID fails with NotFound. Running scripts see a new configuration map on their next run;
/// code templates, global scripts and script limits apply from a channel's next deployment. For
/// concurrent saves, see Original.
class ConfigurationService : public QObject
{
    Q_OBJECT

public:
    virtual std::vector<ChannelGroup> channelGroups() const = 0;
    virtual QFuture<Result<void>> saveChannelGroups(
        const std::vector<ChannelGroup> &groups,
        const Original<std::vector<ChannelGroup>> &original) = 0;

    virtual std::vector<ChannelTag> channelTags() const = 0;
    virtual QFuture<Result<void>> saveChannelTags(
        const std::vector<ChannelTag> &tags, const Original<std::vector<ChannelTag>> &original) = 0;

    virtual std::vector<CodeTemplateLibrary> codeTemplateLibraries() const = 0;
    virtual QFuture<Result<void>> saveCodeTemplateLibraries(
        const std::vector<CodeTemplateLibrary> &libraries,
        const Original<std::vector<CodeTemplateLibrary>> &original) = 0;
    /// Returns a library and its templates as XML.
    virtual QFuture<Result<QByteArray>> exportCodeTemplateLibrary(const QString &id) = 0;

    virtual ConfigurationMap configurationMap() const = 0;
    virtual QFuture<Result<void>> saveConfigurationMap(
        const ConfigurationMap &map, const Original<ConfigurationMap> &original) = 0;

    /// Returns all lookup tables, sorted by name. They can be large, so an attached client does not
    /// hold a copy.
    virtual QFuture<Result<LookupTables>> lookupTables() = 0;
    /// Replaces all tables. Running scripts see them with their next call. Fails with Invalid if
    /// checkLookupTables() rejects them.
    virtual QFuture<Result<void>> saveLookupTables(const LookupTables &tables,
                                                   const Original<LookupTables> &original) = 0;

    /// Returns the library resources, which always include the default one. A channel loads their
    /// libraries when it is deployed.
    virtual std::vector<LibraryResource> resources() const = 0;
    /// Fails with Invalid if checkResources() rejects the list.
    virtual QFuture<Result<void>> saveResources(
        const std::vector<LibraryResource> &resources,
        const Original<std::vector<LibraryResource>> &original) = 0;
    /// Lists the JAR files that are in a resource's directory now. Fails with Io if it cannot be
    /// read, or with Invalid if it has too many files.
    virtual QFuture<Result<ResourceLibraries>> resourceLibraries(const QString &id) = 0;

    /// Returns the certificate store, sorted by alias. Connectors read it when they start.
    virtual std::vector<CertificateInfo> certificates() const = 0;
    /// Fails with Invalid if the file cannot be read or the alias is in use.
    virtual QFuture<Result<void>> importCertificate(const CertificateImport &request) = 0;
    /// Adds a self-signed certificate for development. Fails with Invalid for a bad alias or host.
    virtual QFuture<Result<void>> createCertificate(const QString &alias,
                                                    const QStringList &hosts) = 0;
    /// Removes an entry and its private key.
    virtual QFuture<Result<void>> removeCertificate(const QString &alias) = 0;

    /// Returns all alerts, sorted by name.
    virtual std::vector<Alert> alerts() const = 0;
    /// Adds or replaces the alert that `alert.document` describes. Fails with Invalid if its name
    /// is empty or taken, its regular expression is invalid or an action has no recipient.
    virtual QFuture<Result<void>> saveAlert(const Alert &alert,
                                            const Original<Alert> &original) = 0;
    virtual QFuture<Result<void>> setAlertEnabled(const QString &id, bool enabled) = 0;
    virtual QFuture<Result<void>> removeAlert(const QString &id,
                                              const Original<Alert> &original) = 0;
    /// Returns an alert as XML.
    virtual QFuture<Result<QByteArray>> exportAlert(const QString &id) = 0;

    virtual ChannelScripts globalScripts() const = 0;
    /// Saves the global scripts, even if they are invalid. Returns one message per problem.
    virtual QFuture<Result<QStringList>> saveGlobalScripts(
        const ChannelScripts &scripts, const Original<ChannelScripts> &original) = 0;

    virtual WorkspaceSettings workspaceSettings() const = 0;
    virtual QFuture<Result<void>> saveWorkspaceSettings(
        const WorkspaceSettings &settings, const Original<WorkspaceSettings> &original) = 0;
    /// Sends an email to the From address of `settings`, which need not be saved, through their
    /// mail server. Fails with Invalid, Io or Timeout.
    virtual QFuture<Result<void>> sendTestEmail(const WorkspaceSettings &settings) = 0;

    /// Returns the channels and the configuration, without messages, as an OIE backup file.
    virtual QFuture<Result<QByteArray>> exportWorkspace() = 0;
    /// Returns a sentence for everything in these exported channels, groups, libraries or backups
    /// that works here but not in OIE. Returns none if the workspace has these warnings turned off.
    virtual QFuture<QStringList> checkPortability(const QByteArrayList &exportedFiles) = 0;

Q_SIGNALS:
    /// Emitted after the result of any getter, the lookup tables or the Data Pruner's settings may
    /// have changed.
    void workspaceChanged();
};

/// The methods of ConfigurationService that work over a socket; see EngineServices.
#define MILLRACE_CONFIGURATION_SERVICE_METHODS(X)                                                  \
    X(saveChannelGroups, 2, Everything)                                                            \
    X(saveChannelTags, 2, Everything)                                                              \
    X(saveCodeTemplateLibraries, 2, Everything)                                                    \
    X(exportCodeTemplateLibrary, 1, Nothing)                                                       \
    X(saveConfigurationMap, 2, Everything)                                                         \
    X(lookupTables, 0, Nothing)                                                                    \
    X(saveLookupTables, 2, Everything)                                                             \
    X(saveResources, 2, Everything)                                                                \
    X(resourceLibraries, 1, Nothing)                                                               \
    X(importCertificate, 1, Everything)                                                            \
    X(createCertificate, 2, Everything)                                                            \
    X(removeCertificate, 1, Everything)                                                            \
    X(saveAlert, 2, Everything)                                                                    \
    X(setAlertEnabled, 2, Everything)                                                              \
    X(removeAlert, 2, Everything)                                                                  \
    X(exportAlert, 1, Nothing)                                                                     \
    X(saveGlobalScripts, 2, Everything)                                                            \
    X(saveWorkspaceSettings, 2, Everything)                                                        \
    X(sendTestEmail, 1, Nothing)                                                                   \
    X(exportWorkspace, 0, Nothing)                                                                 \
    X(checkPortability, 1, Nothing)

} // namespace millrace
