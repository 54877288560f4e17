// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QCoreApplication>

#include <map>
#include <vector>

namespace millrace {
class ChannelService;
}

namespace millrace::ui {

class MessageBar;

/// Remembers the revisions of channels while a question about them is open, so that the answer does
/// not destroy a version that the user has not seen. UI thread only.
class RevisionWatch
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::RevisionWatch)

public:
    /// `service` must outlive this object and its copies.
    RevisionWatch(ChannelService &service, const std::vector<ChannelId> &ids);

    /// Returns whether the channels are still as they were, and otherwise says so in `notice`.
    bool checkUnchanged(MessageBar &notice) const;

private:
    ChannelService &m_service;
    std::map<ChannelId, int> m_revisions;
};

} // namespace millrace::ui
