// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Resolves conflicts between the channels of a file and those of the workspace. The functions are
/// thread-safe and cannot fail: an unreadable file is left for the import to report.

#include "engine/authoring/documents.h"

#include <QStringList>

#include <functional>

namespace millrace::authoring {

/// The names of channels by their IDs.
using ChannelNames = std::map<ChannelId, QString>;

/// Returns the channels of `files` that have the ID of an `existing` one, or else its name. Each is
/// mapped from its own ID to that of the existing channel.
std::map<ChannelId, ChannelId> conflictingChannels(const std::vector<PreparedImport> &files,
                                                   const ChannelNames &existing);

/// Gives each conflicting channel the ID of the existing one, which keeps its messages and links.
/// References in all of `files` follow. Appends to the migration `report` for an old file.
void prepareReplacements(std::vector<PreparedImport> &files, const ChannelNames &existing,
                         QStringList &report);

/// Returns a name for a copy of the channel `name` for which `isTaken` is false.
using CopyNamer = std::function<QString(const QString &name,
                                        const std::function<bool(const QString &)> &isTaken)>;
/// Like prepareReplacements(), but gives each conflicting channel a new ID and name.
void prepareCopies(std::vector<PreparedImport> &files, const ChannelNames &existing,
                   const CopyNamer &copyName, QStringList &report);

/// Puts the single code templates among `files` into a new library for the channels of those files.
/// A file is left alone if one of the `existing` libraries, or another file, has a template of it.
void prepareSingleTemplates(std::vector<PreparedImport> &files,
                            const std::vector<CodeTemplateLibrary> &existing);

} // namespace millrace::authoring
