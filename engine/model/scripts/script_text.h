// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Returns whether `script` contains only comments, whitespace and at most a `return;` or `return
/// message;`. Such scripts are not run. Returns false for an unterminated comment. Thread-safe.
bool isEmptyScript(const QString &script);

} // namespace millrace
