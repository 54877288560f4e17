// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/model/diagnostics/diagnostic.h"

namespace millrace {

/// A stored warning that needs no more attention. A plain value.
struct ResolvedWarning
{
    Diagnostic warning;
    MessageId copy = 0; ///< The copy that was sent without it, or 0 if a user has resolved it.

    bool operator==(const ResolvedWarning &) const = default;
};
using ResolvedWarnings = QList<ResolvedWarning>;

} // namespace millrace
