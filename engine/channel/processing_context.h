// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/channel/message_trail.h"
#include "engine/channel/pending_commits.h"
#include "engine/channel/scripts/script_clock.h"
#include "engine/channel/warnings/late_warnings.h"
#include "engine/model/message/message.h"
#include "engine/store/message_store.h"

#include <atomic>
#include <stop_token>
#include <vector>

namespace millrace {

/// State that accompanies one message through its channel.
struct ProcessingContext
{
    MessageId messageId = 0;
    StorageSettings storage; ///< The channel's, or those of storageToFinish().
    std::shared_ptr<const MessageTrail> trail; ///< Ends in this channel.
    std::stop_token stop; ///< Requested when the channel is halted.
    Durability durability = Durability::Durable; ///< For all commits after the first.
    /// For the files that connectors and scripts write, here and in the channels routed to.
    Durability outputDurability = Durability::Durable;
    /// Set if the postprocessor does not follow, so a destination's result can complete the
    /// message.
    bool mayBeProcessed = false;
    /// The source's Raw content, while the chains run. A destination's queue does not load it.
    std::optional<QByteArray> received = {};
    std::shared_ptr<LateWarnings> lateWarnings; ///< Set together with `messageId`.
    std::shared_ptr<ScriptClock::Reservation> millisecond =
        std::make_shared<ScriptClock::Reservation>();
    /// Set once a script has sent something by itself; see OwnOutputGuard.
    std::shared_ptr<std::atomic<bool>> hasScriptSent = std::make_shared<std::atomic<bool>>();
    /// Set once a script other than a writer's has done anything that may have an effect outside.
    std::shared_ptr<std::atomic<bool>> hasScriptReachedOut = std::make_shared<std::atomic<bool>>();
};

} // namespace millrace
