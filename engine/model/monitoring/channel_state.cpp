// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/monitoring/channel_state.h"

#include "engine/base/literals.h"

namespace millrace {

QString channelStateName(ChannelState state)
{
    switch (state) {
    case ChannelState::Undeployed: return u"UNDEPLOYED"_s;
    case ChannelState::Deploying: return u"DEPLOYING"_s;
    case ChannelState::Undeploying: return u"UNDEPLOYING"_s;
    case ChannelState::Starting: return u"STARTING"_s;
    case ChannelState::Started: return u"STARTED"_s;
    case ChannelState::Pausing: return u"PAUSING"_s;
    case ChannelState::Paused: return u"PAUSED"_s;
    case ChannelState::Stopping: return u"STOPPING"_s;
    case ChannelState::Stopped: return u"STOPPED"_s;
    }
    return {};
}

void ByteExcerpt::append(QByteArrayView bytes)
{
    size += bytes.size();
    const qsizetype toHead = qMin(bytes.size(), maxPartBytes - head.size());
    head.append(bytes.first(toHead));
    tail.append(bytes.last(qMin(bytes.size() - toHead, maxPartBytes)));
    tail = tail.right(maxPartBytes);
}

} // namespace millrace
