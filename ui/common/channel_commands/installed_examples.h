// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the channels of the examples in a workspace, by their IDs alone. Cannot fail.

#include "engine/model/monitoring/attention.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/queries/message_query.h"

#include <map>
#include <set>

namespace millrace::ui {

/// A channel that an example has installed.
struct InstalledExample
{
    /// Why the user may want to keep it.
    enum class Use {
        None,
        Edited,
        Messages, ///< It has received more than the example itself has sent, or has undelivered
                  ///< ones.
        Needed, ///< Another channel sends to it, or a part of the same example is kept.
    };

    ChannelId id;
    QString name;
    Use use = Use::None;
    qint64 received = 0;
    qint64 undelivered = 0; ///< Waiting or failed.
    QString neededBy = {}; ///< The name of a channel, for Needed.
};

/// Returns the search for the messages that the links of an example have sent to its channel `id`
/// after the first ones, if it has such links.
std::optional<MessageQuery> laterExampleMessages(const ChannelId &id);

/// Returns the examples among `channels`, each sender before its receivers. `edited` has the
/// channels that the user has changed, and `later` the numbers of their laterExampleMessages().
std::vector<InstalledExample> installedExamples(const std::vector<ChannelSnapshot> &channels,
                                                const Attention &attention,
                                                const std::set<ChannelId> &edited = {},
                                                const std::map<ChannelId, qint64> &later = {});

} // namespace millrace::ui
