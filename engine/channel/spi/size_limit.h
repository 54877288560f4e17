// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/budget.h"
#include "engine/base/literals.h"

namespace millrace {

/// Returns the end of a sentence about input of `bytes` that exceeds BudgetLimits::inputBytes. It
/// follows a subject such as "The file ". Thread-safe.
inline QString exceededSizeText(qint64 bytes, const BudgetLimits &limits)
{
    return u"has %1 bytes, more than the Message size limit (messageSizeMegabytes) of %2 MB. "
           "Split or stream such input, or raise the limit and redeploy the channel."_s.arg(bytes)
               .arg(limits.inputBytes >> 20);
}

} // namespace millrace
