// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides what a push sends, and what must be said or refused first. The functions do no I/O,
/// cannot fail and are thread-safe.

#include "engine/oie_server/consequences.h"

namespace millrace::oie {

/// What a push is planned from.
struct PushFacts
{
    const PropertyTree &channel; ///< The workspace's.
    const ServerState &server;
    const ServerRecord &record;
    const Comparison &comparison;
    QStringList connectors; ///< The names of the connector types that the server has.
};

struct PushPlan
{
    PushReview review; ///< Lacks the checks and the warnings that need to run something.
    PushRecord record;
    bool changesNothing = false;
    std::vector<SharedTemplate> shared = {}; ///< The pushed templates that other channels get.
};

PushPlan planPush(const PushFacts &facts);

/// Returns `channel` with what a push must leave as it is on the server: the tags, dependencies,
/// author and revision of `current`, and whether that is enabled. A server erases what it is not
/// sent. `current` may be null or a stub.
PropertyTree withServerParts(PropertyTree channel, const PropertyTree *current);

/// Returns the `startEdit` that makes a server refuse a save if the channel has been saved since
/// `lastModified`. The server ignores a date of any other form, and then saves in any case.
QByteArray startEditParameter(Timestamp lastModified);

} // namespace millrace::oie
