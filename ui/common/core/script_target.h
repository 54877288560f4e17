// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/scripts/source_location.h"
#include "ui/common/core/navigation_target.h"

namespace millrace::ui {

/// Returns the rules or steps of `connector` to which the index of `location` refers, or null if
/// there are none. The pointer refers into `channel`. Thread-safe.
const std::vector<ScriptElement> *elementsAt(const ChannelConfig &channel, MetaDataId connector,
                                             const SourceLocation &location);

/// Returns the target that opens `location` in its editor, or a null target if the script no longer
/// exists. Thread-safe.
NavigationTarget scriptTarget(const ChannelConfig &channel,
                              const std::vector<CodeTemplateLibrary> &libraries,
                              MetaDataId connector, const SourceLocation &location);

} // namespace millrace::ui
