// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What reading and writing mirthSync's layout have in common. Internal to MirthSyncLayout. The
/// functions are thread-safe, and block if they take a FolderTree.

#include "engine/workspace_files/folder_layout.h"

namespace millrace::mirth_sync {

inline const QString channelsFolder = QStringLiteral("Channels");
inline const QString templatesFolder = QStringLiteral("CodeTemplates");
inline const QString alertsFolder = QStringLiteral("Alerts");
inline const QString globalScriptsFile = QStringLiteral("GlobalScripts/globalScripts.xml");
inline const QString configurationMapFile = QStringLiteral("ConfigurationMap.xml");
inline const QString resourcesFile = QStringLiteral("Resources.xml");
inline const QString ownFolder = QStringLiteral("Millrace");
/// The folder of the channels that are in no group.
inline const QString defaultGroupFolder = QStringLiteral("Channels/Default Group");

/// Returns the XML files in `folder` and in its subfolders, but no deeper. Fails with Io.
Result<QStringList> xmlFilesIn(const FolderTree &tree, const QString &folder);
/// Returns whether `path` is the file of a group or library.
bool isIndexFile(const QString &path);
/// Returns the folder for the tests of a channel, which need not exist. Fails with Invalid if there
/// are several, or with Io.
Result<QString> testsFolderOf(const FolderTree &tree, const ChannelId &id, const QString &name);
/// Returns a FoundItem that has only the places of the channel in the file `path`.
FoundItem channelInFile(const ChannelId &id, const QString &path);
/// Returns the file or folder by which the user knows a kind of item other than Channel.
QString pathOf(FolderItemKind kind);

/// Returns whether a member of a group or library is complete, as in the disk mode "groups", and
/// not only an ID.
bool isEmbedded(const PropertyTree &member);
/// Returns the members of a `<channelGroup>` or `<codeTemplateLibrary>`.
std::vector<PropertyTree> membersOf(const PropertyTree &index);

/// Returns a `<channel>` as a workspace has it, and its tags.
FolderItem channelItem(PropertyTree document);
/// Returns a `<channelGroup>`, `<codeTemplateLibrary>`, `<codeTemplate>` or `<alertModel>` as a
/// workspace has it. Fails with Invalid.
Result<PropertyTree> asInWorkspace(const PropertyTree &document);

/// Returns a sentence for each template that a library lists, but that has no file.
QStringList missingTemplates(const FolderTree &tree);
/// Reads the items that OIE has. Fails with Io.
Result<std::vector<FoundItem>> readItems(const FolderTree &tree);

} // namespace millrace::mirth_sync
