// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Connects the engine's syntax spans to the theme and to DisplayText. The functions are
/// thread-safe and cannot fail.

#include "engine/authoring/content/syntax_spans.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/text/display_text.h"

#include <QTextCharFormat>

namespace millrace::ui {

/// Returns the color, weight and slant of `span`.
QTextCharFormat spanFormat(const SyntaxSpan &span, const Tokens &tokens);

/// Returns the state in which each line of `text` starts, so that lines can be highlighted in any
/// order as they become visible.
std::vector<LineState> lineStates(const DisplayText &text, TextKind kind);

} // namespace millrace::ui
