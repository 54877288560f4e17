// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/channel_state.h"

namespace millrace {

/// What one thread is doing for a channel. A thread that delivers to another channel has an
/// activity in both.
struct ThreadActivity
{
    enum class State {
        InStage, ///< The only state in which ChannelWork::kind has a meaning.
        BetweenStages, ///< It stores the message, or waits for the message's other chains.
        WaitingForRetry, ///< It holds a queued message until the next attempt.
        WaitingForTurn, ///< It has a new message, and the channel is busy with earlier ones.
    };

    State state = State::InStage;
    ChannelWork work = {};
    QString sender = {}; ///< For WaitingForTurn, the peer's address if it is known.
    ChannelId channelId = {};
    QString thread = {}; ///< Its name, which need not be unique.
    qint64 milliseconds = 0; ///< How long it has been working or waiting.
};

} // namespace millrace
