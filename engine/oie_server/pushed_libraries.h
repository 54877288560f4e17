// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a push changes in a server's code template libraries. It only adds to them, so that no
/// other channel loses a template. The functions do no I/O and are thread-safe. Calling one a
/// second time changes nothing, which is how a push finds out whether a step is done.

#include "engine/model/config/code_template.h"

namespace millrace::oie {

/// What a push does to one library.
struct PushedLibrary
{
    QString id;
    QString name;
    bool isCreated = false; ///< The server did not have it. It is enabled for no other channel.
    bool isEnabled = false; ///< The push enables it for the channel.
    QStringList newTemplates = {}; ///< The IDs of the code templates that the push adds to it.
};

/// Applies `pushed` to a server's `libraries`. New templates are added as references. Fails with
/// Conflict if a library that the push does not create is missing.
Result<void> addToLibraries(std::vector<CodeTemplateLibrary> &libraries,
                            const std::vector<PushedLibrary> &pushed, const ChannelId &channel);

/// Undoes addToLibraries(), except for the templates: deleting one removes it from its library. A
/// created library stays if it is not empty. Cannot fail.
void restoreLibraries(std::vector<CodeTemplateLibrary> &libraries,
                      const std::vector<PushedLibrary> &pushed, const ChannelId &channel);

/// Returns the names of the channels that may need the code template `id`, which a push of
/// `channel` has added: they get it, and have been saved or given its library since. `channels`
/// and `libraries` are the server's. If `added` is zero, the template's own date counts. Cannot
/// fail.
QStringList laterUsers(const QString &id, Timestamp added, const std::vector<PushedLibrary> &pushed,
                       const ChannelId &channel, const std::vector<PropertyTree> &channels,
                       const std::vector<CodeTemplateLibrary> &libraries);

} // namespace millrace::oie
