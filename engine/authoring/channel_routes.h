// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"

namespace millrace::authoring {

/// A place where a channel passes messages to another one.
struct ChannelRoute
{
    enum class By { Id, Name };

    std::optional<MetaDataId> connector; ///< Unset for one of the channel's own scripts.
    By by = By::Id;
    QString target; ///< It need not exist.

    bool leadsTo(const ChannelId &id, const QString &name) const
    {
        return target == (by == By::Id ? id : name);
    }
};

/// Returns the enabled Channel Writers of `channel`, and the calls of `router` with a literal
/// target in its enabled parts. Code templates are not searched. Cannot fail. Thread-safe.
std::vector<ChannelRoute> channelRoutes(const ChannelConfig &channel);

} // namespace millrace::authoring
