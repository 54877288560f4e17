// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace millrace::e4x {

/// The forms in which Rhino prints a function.
enum class FunctionLayout {
    Lines, ///< That of toString(): an indented line per statement.
    OneLine, ///< That of toSource().
};

/// Returns the UTF-8 `source` of a function as Rhino 1.7.13 prints it: without comments, with fixed
/// spacing, and with all optional braces and semicolons. The result has the same meaning as the
/// source. Returns `source` if it is not a function expression, has a class or is too large.
/// Thread-safe.
QByteArray formattedFunction(const QByteArray &source, FunctionLayout layout);

} // namespace millrace::e4x
