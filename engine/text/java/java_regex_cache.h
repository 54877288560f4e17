// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/text/java/java_regex.h"

namespace millrace {

/// Like JavaRegex::compile(), for callers that have nowhere to keep the result. Each thread keeps
/// the last few dozen patterns that it has used.
Result<JavaRegex> cachedJavaRegex(const QString &pattern);

} // namespace millrace
