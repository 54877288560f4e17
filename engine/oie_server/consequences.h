// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Says what else happens on a server when one version of a channel replaces another. A push, a
/// deployment and a rollback all show this list. The functions do no I/O, cannot fail and are
/// thread-safe.

#include "engine/oie_server/server_state.h"

namespace millrace::oie {

/// A code template that changes, and the other channels that get it.
struct SharedTemplate
{
    QString name;
    QMap<ChannelId, QString> users = {}; ///< Their names.
};

/// What a step replaces on a server.
struct Replacement
{
    QByteArray from = {}; ///< The XML of the channel that has run last. Empty if there is none.
    QByteArray to = {}; ///< The XML of the one that is to run. Empty if nothing is deployed.
    bool ranOtherVersion = false; ///< Whether the server runs an earlier version than `from`.
    std::vector<SharedTemplate> templates = {};
};

/// Returns those of `templates` that a channel other than `id` gets. `channels` and `libraries`
/// are the server's.
std::vector<SharedTemplate> sharedTemplates(const std::vector<PushedItem> &templates,
                                            const ChannelId &id,
                                            const std::vector<PropertyTree> &channels,
                                            const std::vector<CodeTemplateLibrary> &libraries);

/// Returns a few sentences for each consequence.
QStringList consequencesOf(const Replacement &replacement, const ChannelStatus &status);

/// Returns the `consequences` that are not among the `accepted` ones. The length of a queue may
/// have changed since.
QStringList unaccepted(QStringList consequences, QStringList accepted);

} // namespace millrace::oie
