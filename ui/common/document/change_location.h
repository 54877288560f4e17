// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace::ui {

/// Where the editor shows a change of a channel.
struct ChangeLocation
{
    /// `field` is the changed element of a step. For a data type, `part` is the transformer that
    /// has it, `item` is empty, and `field` is a path such as "inboundDataType" or
    /// "outboundProperties/deserializationProperties/columnDelimiter".
    ProblemLocation location;
    /// The changed text, which may be a script, in both versions.
    QString textBefore = {};
    QString textAfter = {};
};

/// Returns the place in `after` that shows how it differs from `before`. If an edit has changed
/// several things, this is the first, which the others have followed. For something that was
/// removed, it is the nearest place that remains. Reentrant.
ChangeLocation locateChange(const ChannelConfig &before, const ChannelConfig &after);

} // namespace millrace::ui
