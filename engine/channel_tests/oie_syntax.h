// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_code.h"

namespace millrace {

/// Returns a sentence for each piece of syntax in `code` that OIE cannot compile. Only scripts in
/// use count. So do only those code templates and plain syntax errors that are not in `present`,
/// the server's version, because OIE may never compile them alone. Thread-safe; cannot fail.
QStringList findSyntaxThatOieRejects(const ChannelCode &code, const ChannelCode &present);

} // namespace millrace
