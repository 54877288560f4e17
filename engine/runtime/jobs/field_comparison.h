// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_reports.h"

namespace millrace {

/// Returns the differences between two sets of messages that chance does not explain, most
/// important first. See docs/reference/searching.md. The arguments are the complete
/// statistics of a FieldCounter. Uses nothing else, and cannot fail.
std::vector<FieldChange> compareFields(const std::vector<MessageTypeStatistics> &baseline,
                                       const std::vector<MessageTypeStatistics> &compared);

} // namespace millrace
