// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Changes to the configuration, shared by the control server and by commands that open the
/// workspace themselves. Main thread only.

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"

#include <QJsonObject>

namespace millrace {

/// Applies "enable", "disable" or "remove" to the alert called `name`. Fails with NotFound.
QFuture<Result<void>> changeAlert(ConfigurationService &configurationService,
                                  const QString &actionName, const QString &name);
/// Saves settings given as strings, with the keys of settingsJson(). Fails with Invalid, saving
/// nothing, if a name or value is not valid.
QFuture<Result<void>> changeSettings(ConfigurationService &configurationService,
                                     const QJsonObject &values);
/// Applies the control request "import-certificate", "create-certificate" or "remove-certificate".
QFuture<Result<void>> changeCertificates(ConfigurationService &configurationService,
                                         const QJsonObject &request);

/// Applies the control request "add-resource" or "remove-resource". Fails with NotFound or Invalid.
QFuture<Result<void>> changeResources(ConfigurationService &configurationService,
                                      const QJsonObject &request);
/// Applies the control request "java" to the saved channel. Fails with NotFound or Invalid.
QFuture<Result<void>> changeChannelJava(ChannelService &channelService,
                                        const ConfigurationService &configurationService,
                                        const QJsonObject &request);
/// Returns the names of the Java settings on the command line, in the order of JavaMode.
QStringList javaModeNames();

/// These return the output of `millrace settings`, `alerts` and `events`.
QJsonObject settingsJson(const WorkspaceSettings &settings);
QJsonObject alertJson(const Alert &alert);
QJsonObject serverEventJson(const ServerEvent &event);

/// Returns an import's warnings, and one for each change that it held back. Values are omitted
/// because they may be secret.
QStringList importWarnings(const ImportOutcome &outcome);

} // namespace millrace
