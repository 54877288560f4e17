// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/msh_options.h"

namespace millrace {

/// The methods of as4::Msh that the connectors call. They are null if there is no workspace.
struct As4Access
{
    QString workspaceId = {}; ///< Keeps the message IDs of different workspaces apart.
    std::function<Result<as4::TransferId>(const as4::Submission &)> submit = {};
    std::function<void(as4::Consumer)> attach = {};
    std::function<void(const ChannelId &)> detach = {};
    std::function<void(const as4::Request &)> handle = {};
};

} // namespace millrace
