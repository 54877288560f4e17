// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Channel groups, tags, the configuration map and workspace settings. The types are plain values
/// and the functions are reentrant.

#include "engine/base/ids.h"
#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/diagnostics/diagnostic_levels.h"

#include <QString>

#include <map>
#include <set>
#include <variant>
#include <vector>

namespace millrace {

/// Channels that are displayed together. A channel belongs to at most one group.
struct ChannelGroup
{
    QString id;
    QString name;
    QString description;
    int revision = 1;
    std::vector<ChannelId> channels;
    PropertyTree document = {}; ///< The original element; preserves unknown settings.

    bool operator==(const ChannelGroup &) const = default;
};

/// An RGBA color with components from 0 to 255.
struct TagColor
{
    int red = 0;
    int green = 0;
    int blue = 0;
    int alpha = 255;

    bool operator==(const TagColor &) const = default;
};

/// A label that can be attached to any number of channels.
struct ChannelTag
{
    QString id;
    QString name;
    TagColor color;
    std::set<ChannelId> channels;
    std::vector<ChannelId> fileOrder = {}; ///< The order in which `channels` were read.

    bool operator==(const ChannelTag &other) const
    {
        return id == other.id && name == other.name && color == other.color
            && channels == other.channels;
    }
};

/// A value that all scripts can read with `configurationMap.get(key)`.
struct ConfigurationEntry
{
    QString key;
    QString value;
    QString comment;

    bool operator==(const ConfigurationEntry &) const = default;
};
using ConfigurationMap = std::vector<ConfigurationEntry>; ///< In the order entered by the user.

/// A folder of Java libraries that channels can use, as OIE's Directory resource.
struct LibraryResource
{
    QString id;
    QString name;
    QString description = {};
    QString directory = {}; ///< Absolute, or relative to the workspace.
    bool includesSubdirectories = true;
    bool isIncludedWithGlobalScripts = false;
    bool loadsParentFirst = false;

    bool operator==(const LibraryResource &) const = default;
};

/// Settings that apply to all channels of a workspace.
struct WorkspaceSettings
{
    bool deployAtStart = true; ///< Restores the last run's deployments at startup.
    bool clearGlobalMapAtRedeploy = true; ///< Applies to Redeploy All.
    bool portabilityWarnings = true; ///< Warns about what does not work on OIE.
    // Script permissions and limits take effect when a channel is next deployed.
    bool scriptsMayUseFiles = true;
    bool scriptsMayUseNetwork = true;
    bool scriptsMayRunPrograms = true;
    int scriptSeconds = 0; ///< The script timeout. Zero means none.
    int scriptMegabytes = 256; ///< The memory limit per script runtime, at least 16.
    int messageSeconds = 120; ///< The processor time per stage of a message. Zero means no limit.
    int messageMegabytes = 64; ///< See BudgetLimits::memoryBytes. At least 1.
    int messageSizeMegabytes = 256; ///< See BudgetLimits::inputBytes. From 1 to 2,000.
    int inFlightMegabytes = 0; ///< The size of the InFlightBudget. Zero means automatic.
    /// The default custom metadata columns of new channels.
    std::vector<MetaDataColumn> newChannelColumns = {
        {u"SOURCE"_s, MetaDataColumnType::String, u"mirth_source"_s},
        {u"TYPE"_s, MetaDataColumnType::String, u"mirth_type"_s}};
    // The mail server for alerts and scripts. Texts may use the global and configuration maps.
    QString smtpHost = {};
    QString smtpPort = u"25"_s;
    QString smtpTimeout = u"5000"_s; ///< In milliseconds.
    QString smtpFrom = {};
    QString smtpSecure = u"none"_s; ///< "none", "tls" (STARTTLS) or "ssl".
    bool smtpAuth = false;
    QString smtpUsername = {};
    QString smtpPassword = {};
    /// "OAUTH" to log in with a token, regardless of `smtpAuth`. Otherwise empty.
    QString smtpAuthType = {};
    QString smtpOAuthTokenEndpointUrl = {};
    QString smtpOAuthClientId = {};
    QString smtpOAuthClientSecret = {};
    QString smtpOAuthScope = {};
    QString environmentName = {}; ///< Tells workspaces apart in the window, such as "Test".
    QString environmentColor = {}; ///< "#rrggbb", or empty for none.
    QString pathMappings = {}; ///< Local folders for Windows paths; see PathMap::parse().
    QString warningLevels = {}; ///< See chosenLevels(). A change applies at once.

    /// Returns the levels of a channel, whose own choices override those of the workspace. An empty
    /// ID gives those of the workspace.
    DiagnosticLevels levelsFor(const ChannelId &channel) const;
    bool usesSmtpOAuth() const { return smtpAuthType == u"OAUTH"_s; }
    bool operator==(const WorkspaceSettings &) const = default;
};

/// Gives access to one member of WorkspaceSettings as text: "true" or "false", a number, a string,
/// or columns as `[{"mapping":"mirth_type","name":"TYPE","type":"STRING"}]`.
struct WorkspaceSetting
{
    using Flag = bool WorkspaceSettings::*;
    using Number = int WorkspaceSettings::*;
    using Text = QString WorkspaceSettings::*;
    using Columns = std::vector<MetaDataColumn> WorkspaceSettings::*;

    QString name; ///< The name on the command line.
    QString storedName; ///< The name in the database and in backups; OIE's if it has one.
    std::variant<Flag, Number, Text, Columns> value;

    bool isFlag() const { return std::holds_alternative<Flag>(value); }
    bool isNumber() const { return std::holds_alternative<Number>(value); }
    /// Returns whether this describes the mail server. `name` is then also OIE's element name.
    bool isSmtp() const { return name.startsWith(u"smtp"_s); }
    /// Returns whether this is one of the mail server's settings that only BridgeLink has.
    bool isSmtpOAuth() const
    {
        return name == u"smtpAuthType"_s || name.startsWith(u"smtpOAuth"_s);
    }
    QString text(const WorkspaceSettings &settings) const;
    /// Like text(), but masks a password.
    QString shownText(const WorkspaceSettings &settings) const;
    /// Parses `text` into `settings`. Returns false and changes nothing if it is malformed.
    bool set(WorkspaceSettings &settings, const QString &text) const;
};
/// Returns all settings.
const std::vector<WorkspaceSetting> &workspaceSettingList();

/// Returns the settings as text, by stored name.
std::map<QString, QString> settingValues(const WorkspaceSettings &settings);
/// The inverse of settingValues(). Missing or invalid values are taken from `known`.
WorkspaceSettings settingsFrom(const std::map<QString, QString> &values,
                               WorkspaceSettings known = {});
/// Fails with Invalid if a time limit is negative, a memory limit is below its minimum, an SMTP
/// setting is malformed, or a column name is invalid, reserved or not unique (ignoring case).
Result<void> checkSettings(const WorkspaceSettings &settings);

/// Returns a pointer to the group that contains `channel`, or null.
const ChannelGroup *groupOf(const std::vector<ChannelGroup> &groups, const ChannelId &channel);
/// Moves `channels` to a group. An empty or unknown `groupId` leaves them in no group.
void moveToGroup(std::vector<ChannelGroup> &groups, const std::vector<ChannelId> &channels,
                 const QString &groupId);
/// Merges the imported groups `others` into `groups`. A group with the same ID or name is updated
/// and keeps its channels.
void mergeGroups(std::vector<ChannelGroup> &groups, const std::vector<ChannelGroup> &others);

/// Returns the tags attached to `channel`.
std::vector<ChannelTag> tagsOf(const std::vector<ChannelTag> &tags, const ChannelId &channel);
/// Merges imported tags like mergeGroups(). A tag keeps its name if the new one is taken.
void mergeTags(std::vector<ChannelTag> &tags, const std::vector<ChannelTag> &others);

/// Adds `others` to `map`, replacing entries with the same key.
void mergeConfiguration(ConfigurationMap &map, const ConfigurationMap &others);
/// Returns `map` as the Java properties file that OIE imports, with each comment above its entry.
QByteArray writeConfigurationFile(const ConfigurationMap &map);
/// Parses a Java properties file in UTF-8. Fails with Invalid, giving the line number.
Result<ConfigurationMap> readConfigurationFile(const QByteArray &text);

/// Fails with Invalid if a name is empty or not unique (ignoring case), or if a channel is in two
/// groups.
Result<void> checkGroups(const std::vector<ChannelGroup> &groups);
/// Fails with Invalid if a name is empty or not unique (ignoring case).
Result<void> checkTags(const std::vector<ChannelTag> &tags);
/// Fails with Invalid if a key is empty or not unique.
Result<void> checkConfiguration(const ConfigurationMap &map);

} // namespace millrace
