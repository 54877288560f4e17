// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace {

/// Compiles a regular expression of a message search, for both the store and the UI's highlighting.
/// The syntax is PCRE2, case is ignored, and `^` and `$` match at each line, including HL7 segments
/// that end in CR. The result is not valid if `pattern` has a syntax error. Thread-safe.
inline QRegularExpression compileSearchPattern(const QString &pattern)
{
    return QRegularExpression(u"(*ANYCRLF)"_s + pattern,
                              QRegularExpression::CaseInsensitiveOption
                                  | QRegularExpression::MultilineOption);
}

} // namespace millrace
