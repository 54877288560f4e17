// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <functional>
#include <vector>

namespace millrace::ui {

class MessageBar;
class Previews;

/// Calls `deploy`, unless the saved version of a running channel among `ids` fails a test or sample
/// that its deployed version does not fail. Then `bar` asks first. Code that needs consent is not
/// run, since the review of imports asks anyway.
///
/// Nothing is called after `previews` is destroyed, which `bar` must outlive. UI thread only.
void whenSamplesPass(Previews &previews, MessageBar *bar, const std::vector<ChannelId> &ids,
                     const std::function<void()> &deploy);

} // namespace millrace::ui
