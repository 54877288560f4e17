// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/monitoring/undelivered.h"

#include "engine/base/literals.h"

namespace millrace {

QString undeliveredStoreName(UndeliveredStore store)
{
    switch (store) {
    case UndeliveredStore::SourceQueue: return u"source_queue"_s;
    case UndeliveredStore::DestinationQueue: return u"destination_queue"_s;
    case UndeliveredStore::Broker: return u"broker"_s;
    case UndeliveredStore::DeadMessageQueue: return u"dead_message_queue"_s;
    case UndeliveredStore::OutboundStore: return u"outbound_store"_s;
    case UndeliveredStore::As4: return u"as4"_s;
    case UndeliveredStore::Unfinished: return u"unfinished"_s;
    }
    Q_UNREACHABLE();
}

qint64 UndeliveredWork::waiting() const
{
    qint64 sum = 0;
    for (const UndeliveredItem &item : items)
        sum += item.waiting;
    return sum;
}

qint64 UndeliveredWork::failed() const
{
    qint64 sum = 0;
    for (const UndeliveredItem &item : items)
        sum += item.failed;
    return sum;
}

qint64 UndeliveredWork::unresolved() const
{
    qint64 sum = failed();
    for (const ChannelAttention &channel : channels)
        sum += channel.failed - channel.failedInTransfer;
    return sum;
}

qint64 UndeliveredWork::warned() const
{
    qint64 sum = 0;
    for (const ChannelAttention &channel : channels)
        sum += channel.warned;
    return sum;
}

} // namespace millrace
