// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/budget.h"
#include "engine/model/message/message.h"

namespace millrace {

/// Returns a streamed attachment in the form that binary attachments have, with its content in
/// memory as Base64, and any other one unchanged. Fails with Exhausted if it is larger than the
/// memory of `limits`, and with Corrupt or Io if it cannot be read. Thread-safe.
Result<Attachment> loadIntoMemory(Result<Attachment> attachment, const BudgetLimits &limits = {});

} // namespace millrace
