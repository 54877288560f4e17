// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <functional>
#include <vector>

namespace millrace::ui {

class MessageBar;
class Previews;

/// Calls `deploy`, unless the list of samples of a deployed channel among `ids` shows a new failure
/// of its saved version, or messages that a destination would no longer get. Then `bar` asks first.
/// The saved versions run, so the user must have reviewed those that were imported.
///
/// Nothing is called after `previews` is destroyed, which `bar` must outlive. UI thread only.
void whenSamplesPass(Previews &previews, MessageBar *bar, const std::vector<ChannelId> &ids,
                     const std::function<void()> &deploy);

} // namespace millrace::ui
