// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/model/monitoring/channel_state.h"

namespace millrace::test {

/// Returns the name in upper case, such as "WAITING_FOR_RESPONSE".
inline QString connectionStateName(ConnectionState state)
{
    switch (state) {
    case ConnectionState::Idle: return u"IDLE"_s;
    case ConnectionState::Connecting: return u"CONNECTING"_s;
    case ConnectionState::Connected: return u"CONNECTED"_s;
    case ConnectionState::Receiving: return u"RECEIVING"_s;
    case ConnectionState::Sending: return u"SENDING"_s;
    case ConnectionState::WaitingForResponse: return u"WAITING_FOR_RESPONSE"_s;
    case ConnectionState::Disconnected: return u"DISCONNECTED"_s;
    case ConnectionState::Failure: return u"FAILURE"_s;
    }
    return {};
}

} // namespace millrace::test
