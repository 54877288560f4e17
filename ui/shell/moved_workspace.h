// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "ui/common/widgets/message_bar.h"

namespace millrace {
struct FormerOutput;
}

namespace millrace::ui {

class ChannelCommands;

/// Examples and templates write into the workspace's folder `out`, by its absolute path. After the
/// workspace has moved, this bar offers to map the former paths to the present one.
///
/// The bar shows its own errors. UI thread only.
class MovedWorkspace : public MessageBar
{
    Q_OBJECT

public:
    /// The services and `commands` must outlive this object.
    MovedWorkspace(const EngineServices &services, ChannelCommands &commands, QWidget *owner);

private:
    void offerMapping(const FormerOutput &output);
    void map(FormerOutput output);

    ChannelService &m_channels;
    EndpointService &m_endpoints;
    ChannelCommands &m_commands;
};

} // namespace millrace::ui
