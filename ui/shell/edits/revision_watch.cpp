// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/edits/revision_watch.h"

#include "engine/api/channel_service.h"
#include "ui/common/widgets/message_bar.h"

namespace millrace::ui {

RevisionWatch::RevisionWatch(ChannelService &service, const std::vector<ChannelId> &ids)
    : m_service(service)
{
    for (const ChannelId &id : ids) {
        if (const Result<ChannelConfig> channel = service.channelConfig(id))
            m_revisions[id] = channel->revision;
    }
}

bool RevisionWatch::checkUnchanged(MessageBar &notice) const
{
    for (const auto &[id, revision] : m_revisions) {
        const Result<ChannelConfig> now = m_service.channelConfig(id);
        if (now && now->revision != revision) {
            notice.show(MessageBar::Kind::Error,
                        tr("%1 was changed elsewhere. Check that change first.").arg(now->name));
            return false;
        }
    }
    return true;
}

} // namespace millrace::ui
