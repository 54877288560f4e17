// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Text for a deployed channel that differs from its saved revision, code templates or global
/// scripts. Both functions return an empty string if the deployment is up to date. UI thread only.

#include "engine/model/monitoring/channel_state.h"

namespace millrace::ui {

/// Returns a short tag such as "r14 ≠ r12" or "≠ code".
QString changeTag(const ChannelSnapshot &channel);
/// Returns an explanation with the suggested action.
QString changeText(const ChannelSnapshot &channel);

} // namespace millrace::ui
