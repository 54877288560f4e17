// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_code.h"
#include "engine/model/testing/channel_test.h"

namespace millrace {

/// Returns a sentence for each piece of syntax in `code` that OIE cannot compile. Only scripts in
/// use count. So do only those code templates and plain syntax errors that are not in `present`,
/// the server's version, because OIE may never compile them alone. Thread-safe; cannot fail.
QStringList findSyntaxThatOieRejects(const ChannelCode &code, const ChannelCode &present);

/// Adds to `report`, as differences that matter, the portability warnings about statements that
/// `after` has and `before` lacks. Leaves out those that it has already. Thread-safe; cannot fail.
void addIntroducedWarnings(HistoryCheckReport &report, const ChannelCode &before,
                           const ChannelCode &after);

} // namespace millrace
