// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"
#include "engine/model/workspace/lookup_table.h"
#include "engine/model/workspace/pruner_settings.h"
#include "engine/model/workspace/workspace.h"

#include <optional>

namespace millrace {

/// The settings in a backup that have no equivalent in OIE. They are stored as an entry of
/// `<pluginProperties>`, where OIE accepts unknown content. The functions below are thread-safe.
struct MillraceSettings
{
    WorkspaceSettings workspace;
    PrunerSettings pruner;
};
/// Reads the settings from `<pluginProperties>`. Returns nullopt if it has no Millrace entry, or
/// if a value is invalid. Invalid and unknown settings are reported in `warnings`.
std::optional<MillraceSettings> readMillraceSettings(const PropertyTree &pluginProperties,
                                                     QStringList &warnings);
/// Returns the element that readMillraceSettings() reads. Cannot fail.
PropertyTree writeMillraceSettings(const MillraceSettings &settings);

/// Reads the lookup tables from `<pluginProperties>`. One that is invalid is reported in
/// `warnings`.
LookupTables readLookupTables(const PropertyTree &pluginProperties, QStringList &warnings);
/// Returns the entry of `<pluginProperties>` that readLookupTables() reads. Cannot fail.
PropertyTree writeLookupTables(const LookupTables &tables);

/// Returns all settings of the mail server in OIE's `<serverSettings>`, by name. Missing ones get
/// their defaults, so that an import cannot combine its server with the workspace's password.
std::map<QString, QString> readSmtpSettings(const PropertyTree &serverSettings);

} // namespace millrace
