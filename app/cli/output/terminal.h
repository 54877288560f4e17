// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Measures and escapes text for a terminal.

#include <QString>

namespace millrace::commands {

/// Returns the width of the terminal at `descriptor`, or 80 if it is unknown.
int terminalColumns(int descriptor);
/// Returns the number of columns that `text` takes. East Asian characters take two.
int displayWidth(QStringView text);
/// Returns `text`, shortened to `width` columns with "..." if it takes more.
QString elided(QString text, int width);
/// Breaks the lines of `text` between words, so that they fit into `width` columns. Continued lines
/// are indented. A longer word stays whole, and so does a command that is there to be copied.
QString wrappedForTerminal(const QString &text, int width);
/// Replaces the characters that could control a terminal, hide text or change its direction with
/// their escape sequences in JSON. Backslashes stay as they are.
QString escapedForTerminal(QStringView text);
/// Like escapedForTerminal(), but keeps tabs and line feeds. CRLF becomes a line feed.
QString escapedLinesForTerminal(QString text);

} // namespace millrace::commands
