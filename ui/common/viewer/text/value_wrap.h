// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides where a line of message content may wrap. The functions accept any text, cannot fail and
/// are thread-safe.

#include "ui/common/viewer/text/display_text.h"

namespace millrace::ui {

/// Returns the characters that separate the values of HL7 v2 or of Records, judging by the start
/// of `text`. Other formats have none.
QString valueDelimiters(const DisplayText &text, const TextFormat &format);

/// Returns where the next row of `line` begins, if this one begins at `start` and has room up to
/// `limit`, which must lie inside the line. That is the last place between two values. A value that
/// fills the whole row wraps after its last space, or else at `limit`.
int wrapPosition(QStringView line, int start, int limit, TextKind kind, QStringView delimiters);

} // namespace millrace::ui
