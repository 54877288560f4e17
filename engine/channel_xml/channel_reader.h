// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the files that OIE, Mirth Connect and their forks export: channels, channel groups, server
/// configurations, alerts, global scripts, tags, code template libraries and the configuration map.
/// See docs/reference/channel_files.md.
///
/// Files of version 2.0 and later are supported. A newer version than we know, or a missing
/// element, gives a warning, and missing values take their defaults. Connector and step types are
/// checked at deployment, not here. Unknown elements are preserved in ChannelConfig::document. All
/// functions are thread-safe.

#include "engine/base/result.h"
#include "engine/channel_xml/millrace_settings.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/monitoring/alert.h"

#include <QStringList>

#include <optional>

namespace millrace {

/// The contents of an export file. Members that the file does not contain are empty.
struct ImportFile
{
    std::vector<ChannelConfig> channels; ///< Still contain their libraries and tags.
    std::vector<Alert> alerts;
    std::vector<ChannelGroup> groups;
    std::vector<ChannelTag> tags;
    std::vector<CodeTemplateLibrary> libraries;
    std::vector<CodeTemplate> templates; ///< Those that are in no library.
    std::vector<LibraryResource> resources = {};
    std::optional<ConfigurationMap> configurationMap;
    std::optional<ChannelScripts> globalScripts;
    LookupTables lookupTables = {}; ///< Only in backups written by Millrace.
    /// Whether redeploying all channels clears the global map.
    std::optional<bool> clearGlobalMap;
    /// The default metadata columns of new channels.
    std::optional<std::vector<MetaDataColumn>> newChannelColumns;
    /// The settings of the mail server, by WorkspaceSetting::name. Empty if the file names none.
    std::map<QString, QString> smtpSettings = {};
    std::optional<MillraceSettings> settings; ///< Only in backups written by Millrace.
    QStringList warnings; ///< Messages for the user that name the channel.
    QStringList migration; ///< The report of migrateExport().
    int skipped = 0; ///< The number of unreadable items. Each has a warning.
    QStringList migratedItems = {}; ///< See migrateExport().
};

/// Parses an export file of any supported kind. An unreadable channel is skipped with a warning if
/// something else in the file is readable.
///
/// Fails with Invalid if the XML is malformed (with line and column), the root element is unknown,
/// the version is older than 2.0, or nothing is readable (with the first reason).
Result<ImportFile> readChannels(const QByteArray &xml);

/// A channel and the warnings from reading it.
struct ReadChannel
{
    ChannelConfig channel;
    QStringList warnings;
};
/// Reads one `<channel>` element, for example from the store or the editor. Fails with Invalid if
/// it is not a readable channel, or needs migrateExport().
Result<ReadChannel> readChannel(PropertyTree document);

} // namespace millrace
