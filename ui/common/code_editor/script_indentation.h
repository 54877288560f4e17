// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <optional>
#include <vector>

namespace millrace::ui {

/// Returns how many levels each line of a UTF-8 script should be indented. Lines that start inside
/// a comment, string or XML literal have no level, because their white space is content. Any text
/// is accepted. Thread-safe.
std::vector<std::optional<int>> indentationLevels(const QByteArray &script);

} // namespace millrace::ui
