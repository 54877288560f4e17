// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/api/test_service.h"
#include "engine/runtime/jobs/message_files.h"
#include "engine/testing/channel_runner.h"

namespace millrace::oie {

/// The parts of the engine that the work with a server uses. All of them are thread-safe.
struct Workbench
{
    ChannelService &channels;
    ConfigurationService &configuration;
    TestService &tests;
    MessageStore &store;
    MessageFiles &messageFiles;
    OpenPreview openPreview;
};

} // namespace millrace::oie
