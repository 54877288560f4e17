// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"

/// \file
/// Parses channel files and their parts for editors, without storing anything. The functions are
/// thread-safe. They fail with Invalid, giving the line and column if the XML is malformed.

#include <map>

namespace millrace::authoring {

/// Parses a `<channel>` element.
Result<ChannelConfig> readChannel(PropertyTree document);

/// Parses a file that must contain exactly one channel.
Result<ChannelConfig> readChannelFile(const QByteArray &xml);

/// Parses any XML element, as it is written.
Result<PropertyTree> readElement(const QByteArray &xml);

/// Parses any file that OIE exports, converts an old one to the current format, and appends the
/// migration report to `report`.
Result<PropertyTree> readExport(const QByteArray &xml, QStringList &report);

/// A file that is ready for ChannelService::importUntrusted().
struct PreparedImport
{
    QByteArray xml;
    std::map<ChannelId, QString> channels; ///< The names of its readable channels.
    std::optional<Error> refusal = {}; ///< Why it cannot be read as an export, if that is so.
};
/// Finds the channels in a file. One whose name ends with ".properties" is a configuration map and
/// is converted to XML. Errors in XML files are left for the import to report.
Result<PreparedImport> prepareImport(const QString &fileName, const QByteArray &content);

/// Parses a `<codeTemplate>` or a list of them. Returns an empty list for any other file,
/// including a library.
Result<std::vector<CodeTemplate>> readCodeTemplates(const QByteArray &xml);

/// Serializes libraries that are being edited. One without a name is named after its ID.
QByteArray writeLibraries(std::vector<CodeTemplateLibrary> libraries);
/// Parses the result of writeLibraries(), skipping what is unreadable.
std::vector<CodeTemplateLibrary> readLibraries(const QByteArray &xml);

} // namespace millrace::authoring
