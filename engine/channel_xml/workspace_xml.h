// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts channel groups, tags, code template libraries, resources and the configuration map to
/// and from OIE's XML (see docs/reference/channel_files.md). The write functions cannot fail. All
/// functions are reentrant.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/workspace/workspace.h"

#include <QStringList>

#include <optional>

namespace millrace {

/// The OIE version that is written on newly created elements.
inline constexpr char writtenVersion[] = "4.5.2";

/// Reads a `<channelGroup>`. Fails with Invalid if it has no ID or no name.
Result<ChannelGroup> readChannelGroup(PropertyTree document);
/// Returns a `<channelGroup>` that lists only the ID and revision of each channel.
PropertyTree writeChannelGroup(const ChannelGroup &group);
/// Reads a `<channelTag>`. Fails with Invalid if it has no ID or no name.
Result<ChannelTag> readChannelTag(const PropertyTree &tree);
PropertyTree writeChannelTag(const ChannelTag &tag);
/// Reads a `<codeTemplate>`. Fails with Invalid if it has no ID.
Result<CodeTemplate> readCodeTemplate(PropertyTree document);
/// Reads a `<codeTemplateLibrary>`. Fails with Invalid if it has no ID or no name.
Result<CodeTemplateLibrary> readCodeTemplateLibrary(PropertyTree document);
PropertyTree writeCodeTemplateLibrary(const CodeTemplateLibrary &library);

/// Reads a Directory resource. Fails with Invalid for another type, or if it has no ID or no name.
Result<LibraryResource> readResource(const PropertyTree &tree);
PropertyTree writeResource(const LibraryResource &resource);

/// Reads a custom metadata column. An unknown type is read as a string column.
MetaDataColumn readMetaDataColumn(const PropertyTree &tree);
PropertyTree writeMetaDataColumn(const MetaDataColumn &column);

/// Reads `<entry>` elements that each hold a key and a ConfigurationProperty. The name of the
/// enclosing element is ignored. Returns nullopt if `map` has another shape.
std::optional<ConfigurationMap> readConfigurationMap(const PropertyTree &map);
PropertyTree writeConfigurationMap(const QByteArray &elementName, const ConfigurationMap &map);

/// The code template libraries and tags that an exported channel carries with it.
struct BundledParts
{
    /// Each is enabled for the channel unless it lists the channel as disabled.
    std::vector<CodeTemplateLibrary> libraries;
    std::vector<ChannelTag> tags;
    /// One message for each item that is unreadable and therefore remains in the document.
    QStringList unread;

    bool isEmpty() const { return libraries.empty() && tags.empty(); }
};
/// Removes the readable libraries and tags from the channel's document and returns them, so that
/// they can be stored in the workspace.
BundledParts takeBundledParts(ChannelConfig &channel);
/// Returns `libraries` merged with any that remain in the channel's document because they could not
/// be stored.
std::vector<CodeTemplateLibrary> withBundledLibraries(const ChannelConfig &channel,
                                                      std::vector<CodeTemplateLibrary> libraries);
/// Returns the channel's document as OIE exports it, with the libraries enabled for it and its
/// tags.
PropertyTree withBundledParts(ChannelConfig channel, std::vector<CodeTemplateLibrary> libraries,
                              std::vector<ChannelTag> tags);

/// A workspace list that is stored as one XML document. Unreadable items survive a load and save.
template<typename T>
struct StoredList
{
    std::vector<T> items;
    std::vector<PropertyTree> unread = {}; ///< Written back unchanged, after the items.
    QStringList problems = {}; ///< One message for each unreadable item.
};
/// These overloads return the UTF-8 document to store.
QByteArray writeStored(const StoredList<ChannelGroup> &groups);
QByteArray writeStored(const StoredList<ChannelTag> &tags);
QByteArray writeStored(const StoredList<CodeTemplateLibrary> &libraries);
QByteArray writeStored(const StoredList<LibraryResource> &resources);
QByteArray writeStored(const StoredList<ConfigurationEntry> &entries);
/// These functions parse the output of writeStored(). They do not fail: a malformed document
/// becomes a single unreadable item.
StoredList<ChannelGroup> readStoredGroups(const QByteArray &xml);
StoredList<ChannelTag> readStoredTags(const QByteArray &xml);
StoredList<CodeTemplateLibrary> readStoredLibraries(const QByteArray &xml);
StoredList<LibraryResource> readStoredResources(const QByteArray &xml);
StoredList<ConfigurationEntry> readStoredConfiguration(const QByteArray &xml);

} // namespace millrace
